#pragma once
// Submits commands, and drops the responses of all but the last one. UI thread.

#include "ui/core/panes/cluster_context.h"

namespace ui {

class LatestRequest {
public:
    void submit(ClusterContext& cluster, api::Command command, SessionBridge::ResponseCallback onResponse);
    void discard() { ++sequence_; }

private:
    QObject context_;
    std::uint64_t sequence_ = 0;
};

} // namespace ui
