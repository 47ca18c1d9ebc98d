#include "features/pipelines/lambda/mapping_monitor.h"

#include <algorithm>
#include <utility>

namespace pipelines {

void MappingMonitor::add_batch(BatchSummary batch, BatchContent content) {
    const std::lock_guard lock(mutex_);
    std::vector<BatchSummary>& batches = status_.batches;
    batch.id = batches.empty() ? 1 : batches.back().id + 1;
    if (!batches.empty() && !batch.error.empty() && !batches.back().error.empty() &&
        batches.back().offsets == batch.offsets) {
        batch.id = batches.back().id;
        batches.pop_back();
    }

    batch.can_replay = true;
    last_call_failed_ = !batch.error.empty();
    contents_[batch.id] = std::make_shared<const BatchContent>(std::move(content));
    batches.push_back(std::move(batch));
    forget_old_batches();
}

void MappingMonitor::forget_old_batches() {
    std::vector<BatchSummary>& batches = status_.batches;
    const auto succeeded = [](const BatchSummary& batch) { return batch.error.empty(); };

    if (batches.size() > max_batches) {
        const bool mostly_succeeded = std::ranges::count_if(batches, succeeded) > std::ssize(batches) / 2;
        const auto oldest = std::ranges::find(batches, mostly_succeeded, succeeded);
        contents_.erase(oldest->id);
        batches.erase(oldest);
    }

    std::size_t failed_bytes = 0, other_bytes = 0;
    for (auto batch = batches.rbegin(); batch != batches.rend(); ++batch) {
        if (!batch->can_replay) continue;
        const BatchContent& content = *contents_.at(batch->id);
        std::size_t& bytes = succeeded(*batch) ? other_bytes : failed_bytes;
        bytes += content.event.size() + content.response.size() + content.log.size();
        batch->can_replay = bytes <= (succeeded(*batch) ? max_kept_bytes / 4 : max_kept_bytes);
        if (!batch->can_replay) contents_.erase(batch->id);
    }
}

void MappingMonitor::add_records(std::int64_t delivered, std::int64_t given_up, std::int64_t retrying) {
    const std::lock_guard lock(mutex_);
    status_.delivered_records += delivered;
    status_.failed_records += given_up + retrying - std::exchange(retrying_, retrying);
}

void MappingMonitor::add_log(base::TimestampMs time, std::string_view text) {
    const std::lock_guard lock(mutex_);
    status_.add_log(time, text);
}

void MappingMonitor::set_problem(base::TimestampMs time, const std::optional<MappingProblem>& problem) {
    const std::lock_guard lock(mutex_);
    if (problem == problem_) return;
    problem_ = problem;
    status_.problem = problem ? problem->reason + ": " + problem->cause : std::string();
    status_.fix = problem ? problem->fix : std::string();
    status_.add_log(time, status_.problem);
}

void MappingMonitor::set_progress(std::optional<std::int64_t> lag, std::size_t buffered_bytes,
                                  base::TimestampMs next_flush) {
    const std::lock_guard lock(mutex_);
    status_.lag = lag;
    status_.buffered_bytes = static_cast<std::int64_t>(buffered_bytes);
    status_.next_flush = next_flush;
}

std::string MappingMonitor::found_cluster_id() const {
    const std::lock_guard lock(mutex_);
    return found_cluster_id_;
}

void MappingMonitor::set_found_cluster_id(std::string id) {
    const std::lock_guard lock(mutex_);
    found_cluster_id_ = std::move(id);
}

std::string MappingMonitor::pinned_cluster_id() const {
    const std::lock_guard lock(mutex_);
    return pinned_cluster_id_;
}

void MappingMonitor::pin_cluster_id(std::string id) {
    const std::lock_guard lock(mutex_);
    pinned_cluster_id_ = std::move(id);
}

PipelineStatus MappingMonitor::status() const {
    const std::lock_guard lock(mutex_);
    return status_;
}

std::string MappingMonitor::last_result() const {
    const std::lock_guard lock(mutex_);
    if (problem_) return "PROBLEM: " + problem_->reason;
    if (last_call_failed_) return "PROBLEM: Function call failed";
    return status_.delivered_records + status_.failed_records > 0 ? "OK" : "No records processed";
}

std::shared_ptr<const BatchContent> MappingMonitor::content(std::int64_t batch_id) const {
    const std::lock_guard lock(mutex_);
    const auto found = contents_.find(batch_id);
    return found == contents_.end() ? nullptr : found->second;
}

} // namespace pipelines
