#pragma once
// Removes the remote segments of deleted topics, if this is the active broker with the lowest id.
// Thread: the node's loop.

#include "io/net/loop.h"
#include "kafka/broker/tiered/step_runner.h"
#include "kafka/tiering/deleted_topics_task.h"

namespace broker {

class DeletedTopicsCleaner {
public:
    explicit DeletedTopicsCleaner(const TieringContext& context);

    bool is_responsible() const;
    /// Works until nothing is left to remove, and retries after failures.
    void run();

private:
    void on_step_done(const tiering::Step& step, tiering::StepResult result);

    const TieringContext& context_;
    tiering::DeletedTopicsTask task_;
    StepRunner runner_;
    base::Instant last_step_at_{};
    net::Timer timer_;
};

} // namespace broker
