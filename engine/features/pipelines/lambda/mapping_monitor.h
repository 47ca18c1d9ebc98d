// What is known about a running event source mapping: its counters, its problem, its log and its latest
// batches. It outlives the mapping's pollers. All methods are thread-safe.
#pragma once

#include "features/pipelines/api/status.h"

#include <map>
#include <memory>
#include <mutex>

namespace pipelines {

struct MappingProblem {
    std::string reason; ///< Lambda's words for it, such as "Function call failed".
    std::string cause, fix;

    bool operator==(const MappingProblem&) const = default;
};

/// The texts of one invocation.
struct BatchContent {
    std::string event, response, log;
};

class MappingMonitor {
public:
    static constexpr std::size_t max_batches = 50;
    /// The content of failed batches may use this much memory. That of other batches may use a quarter of it.
    static constexpr std::size_t max_kept_bytes = 32 << 20;

    /// A failure for the same offsets as the latest batch replaces it. Successful batches are forgotten
    /// first, so that a busy mapping still shows its failures.
    void add_batch(BatchSummary batch, BatchContent content);
    /// `retrying` replaces its previous value. Those records count as failed until they are delivered.
    void add_records(std::int64_t delivered, std::int64_t given_up, std::int64_t retrying);
    void add_log(base::TimestampMs time, std::string_view text);
    /// Logs the problem if it is new. nullopt means that there is none.
    void set_problem(base::TimestampMs time, const std::optional<MappingProblem>& problem);
    void set_progress(std::optional<std::int64_t> lag, std::size_t buffered_bytes,
                      base::TimestampMs next_flush);

    /// The poller of a self-managed mapping reports the first cluster that has its topics. Empty until then.
    std::string found_cluster_id() const;
    void set_found_cluster_id(std::string id);
    /// The poller's owner pins that ID once it has stored it. The poller reads nothing while it is empty.
    std::string pinned_cluster_id() const;
    void pin_cluster_id(std::string id);

    /// The members that come from the mapping's configuration are empty.
    PipelineStatus status() const;
    /// Lambda's LastProcessingResult.
    std::string last_result() const;
    /// Returns null if the batch is no longer kept.
    std::shared_ptr<const BatchContent> content(std::int64_t batch_id) const;

private:
    void forget_old_batches();

    mutable std::mutex mutex_;
    PipelineStatus status_;
    std::string found_cluster_id_;
    std::string pinned_cluster_id_;
    std::int64_t retrying_ = 0; ///< The part of `status_.failed_records` that is not final.
    std::optional<MappingProblem> problem_;
    bool last_call_failed_ = false; ///< Unlike `problem_`, it stays while the mapping is disabled.
    std::map<std::int64_t, std::shared_ptr<const BatchContent>> contents_;
};

} // namespace pipelines
