#include "kafka/broker/log/log_creator.h"

#include "kafka/broker/replication/partition.h"
#include "kafka/node/disk_pool.h"

#include <mutex>
#include <utility>

namespace broker {
namespace {

/// A batch runs sequentially, because the kernel locks the parent directory for each creation.
constexpr std::size_t batch_size = 32;

} // namespace

struct LogCreator::Job {
    Partition* partition; ///< Accessed only on the loop.
    std::mutex mutex;
    std::function<base::Result<storage::NewFolder>()> make; ///< Empty once run or cancelled.
    std::optional<base::Result<storage::NewFolder>> made;

    void run() {
        const std::lock_guard lock(mutex);
        if (const auto job = std::exchange(make, {})) made = job();
    }
    /// Cancels the job if it has not run, and returns its result if it has.
    std::optional<base::Result<storage::NewFolder>> end() {
        const std::lock_guard lock(mutex);
        make = {};
        return std::exchange(made, {});
    }
};

LogCreator::LogCreator(net::Loop& loop, node::DiskPool& disk_pool, std::function<void(Partition&)> done)
    : loop_(loop), disk_pool_(disk_pool), done_(std::move(done)) {}

LogCreator::~LogCreator() {
    for (const auto& [partition, job] : jobs_) (void)job->end();
}

void LogCreator::create(Partition& partition, base::LeaderEpoch first) {
    const auto [at, fresh] = jobs_.try_emplace(&partition);
    if (!fresh) return;
    at->second = std::make_shared<Job>();
    at->second->partition = &partition;
    at->second->make = partition.log()->folder_job(first);
    waiting_.push_back(at->second);
    if (!batch_running_) start_batch();
}

void LogCreator::cancel_job(Partition& partition) {
    const auto job = jobs_.extract(&partition);
    if (job.empty()) return;
    if (auto made = job.mapped()->end()) partition.log()->on_folder_created(std::move(*made));
}

void LogCreator::start_batch() {
    Batch batch;
    for (; !waiting_.empty() && batch.size() < batch_size; waiting_.pop_front())
        batch.push_back(std::move(waiting_.front()));

    batch_running_ = !batch.empty();
    if (!batch_running_) return;

    disk_pool_.run([this, batch = std::move(batch), alive = std::weak_ptr(alive_), &loop = loop_] {
        for (const auto& job : batch) job->run();
        loop.post([this, batch, alive] {
            if (!alive.expired()) finish(batch);
        });
    });
}

void LogCreator::finish(const Batch& batch) {
    start_batch();
    for (const auto& job : batch) {
        const auto found = jobs_.find(job->partition);
        if (found == jobs_.end() || found->second != job) continue; // The job was cancelled.
        jobs_.erase(found);
        job->partition->log()->on_folder_created(std::move(*job->end()));
        done_(*job->partition);
    }
}

} // namespace broker
