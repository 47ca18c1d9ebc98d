#pragma once
// HistoryService saves the cluster's events in its data folder, so that the timeline, the rebalance history
// and the denied requests survive a restart. It registers no commands. Thread: control.

#include "session/local/cluster_context.h"
#include "session/local/history/event_history_file.h"

namespace local {

class HistoryService final : public ClusterService {
public:
    /// Puts the saved events into the feed, so that they are part of the session's first batch.
    explicit HistoryService(ClusterContext& cluster);

    void register_commands(router::CommandRouter&) override {}
    void on_opened() override;
    void tick() override;
    void on_stopped() override;

    /// Saves the events that have occurred since the last call. While the cluster is stopped, the folder is
    /// not locked, so they wait for the next start.
    void save_new_events();
    /// The retained events of this run and of earlier ones, oldest first. REQUIRES: after on_opened().
    std::vector<api::Event> events();

private:
    void flush_in_background();

    ClusterContext& cluster_;
    EventHistory history_;
    std::shared_ptr<EventHistoryFile> file_; ///< Null while the cluster is stopped.
    std::uint64_t next_event_ = 0;
    int seconds_since_retry_ = 0;
};

} // namespace local
