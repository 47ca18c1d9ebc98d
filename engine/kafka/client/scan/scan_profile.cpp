#include "kafka/client/scan/scan_profile.h"

#include "kafka/client/scan/scan.h"
#include "kafka/client/scan/schema_resolver.h"
#include "kafka/wire/coordinator_json.h"
#include "platform/thread.h"
#include "profile/profiler.h"

#include <boost/asio/post.hpp>
#include <boost/asio/thread_pool.hpp>

#include <algorithm>
#include <atomic>
#include <condition_variable>
#include <latch>
#include <mutex>
#include <thread>

namespace client {
namespace {

/// The scan's one thread cannot feed more.
constexpr unsigned max_profile_threads = 8;
constexpr std::size_t queued_bytes_per_thread = 1 << 20;
constexpr int profile_niceness = 5; // The window and the brokers come first.

constexpr base::Duration first_result_delay = std::chrono::milliseconds(30);
constexpr base::Duration result_interval = std::chrono::milliseconds(250);
/// Results are further apart if they would otherwise take more than this part of the time.
constexpr int max_result_share = 10;

/// The calling thread takes part, so `helpers` has one thread fewer than `threads`.
void run_in_parallel(boost::asio::thread_pool& helpers, std::size_t threads, std::size_t count,
                     const std::function<void(std::size_t)>& task) {
    std::atomic<std::size_t> next = 0;
    const auto take_tasks = [&] {
        for (std::size_t index = next++; index < count; index = next++) task(index);
    };

    const std::ptrdiff_t helper_count =
        static_cast<std::ptrdiff_t>(std::clamp<std::size_t>(count, 1, threads)) - 1;
    const auto done = std::make_shared<std::latch>(helper_count);
    for (std::ptrdiff_t i = 0; i < helper_count; ++i) {
        boost::asio::post(helpers, [&take_tasks, done] {
            take_tasks();
            done->count_down();
        });
    }

    take_tasks();
    // ThreadSanitizer sees try_wait(), but not the loads that wait() makes inside libstdc++.
    while (!done->try_wait()) done->wait();
}

} // namespace

struct ScanProfile::State {
    /// The body of `thread`.
    void run(std::stop_token stop, profile::Profiler profiler);

    const std::size_t threads;
    const bool wants_partial_results;
    const std::shared_ptr<SchemaResolver> schemas; ///< The other threads use only its cache.

    std::mutex mutex; ///< For all of the following.
    std::condition_variable_any has_work;
    std::function<void()> on_change;
    std::vector<profile::RecordChunk> queue;
    std::size_t queued_bytes = 0;
    bool is_flushing = false;
    std::shared_ptr<profile::Result> result;
    std::optional<serde::Decoded> first_undecodable;
    std::optional<base::Error> failure;

    std::jthread thread;
};

void ScanProfile::State::run(std::stop_token stop, profile::Profiler profiler) {
    platform::set_thread_name("profile");
    platform::set_niceness(profile_niceness);
    boost::asio::thread_pool helpers(threads - 1);
    const profile::ParallelFor in_parallel = std::bind_front(run_in_parallel, std::ref(helpers), threads);

    base::Instant result_due = std::chrono::steady_clock::now() + first_result_delay;
    bool owes_result = false;

    for (std::unique_lock lock(mutex); !failure;) {
        const auto is_needed = [this] { return !queue.empty() || is_flushing; };
        owes_result ? has_work.wait_until(lock, stop, result_due, is_needed)
                    : has_work.wait(lock, stop, is_needed);

        std::vector<profile::RecordChunk> chunks = std::exchange(queue, {});
        const bool flushes = is_flushing;
        if (std::exchange(queued_bytes, 0) >= threads * queued_bytes_per_thread && on_change) on_change();
        lock.unlock();

        const base::Result<> added = profiler.add(chunks, in_parallel, stop);
        if (stop.stop_requested()) return;
        owes_result = wants_partial_results && (owes_result || !chunks.empty());
        chunks.clear();

        const base::Instant now = std::chrono::steady_clock::now();
        std::shared_ptr<profile::Result> newer;
        if (added && (flushes || (owes_result && now >= result_due))) {
            newer = std::make_shared<profile::Result>(profiler.result(in_parallel));
            result_due =
                now + std::max(result_interval, (std::chrono::steady_clock::now() - now) * max_result_share);
            owes_result = false;
        }

        lock.lock();
        if (added && !newer) continue;
        if (!added) failure = added.error();
        if (flushes) is_flushing = false;
        result = std::move(newer);
        first_undecodable = profiler.first_undecodable();
        if (on_change) on_change();
    }
}

base::Result<std::shared_ptr<ScanProfile>> ScanProfile::create(profile::Query query, const ScanQuery& scan,
                                                               serde::Decoder key, serde::Decoder value) {
    const std::size_t threads = std::clamp(std::thread::hardware_concurrency(), 1U, max_profile_threads);
    auto state = std::make_unique<State>(threads, query.wants_partial_results, scan.schemas);

    profile::Selection selection{.conditions = {scan.key_search, scan.where, scan.contains},
                                 .key_decoder = std::move(key),
                                 .value_decoder = std::move(value),
                                 .schemas = scan.schemas ? &scan.schemas->cache() : nullptr,
                                 .topic_decoder = wire::coordinator_decoder(scan.topic)};
    auto profiler = profile::Profiler::create(std::move(query), std::move(selection), threads);
    if (!profiler) return profiler.error();

    state->thread = std::jthread(std::bind_front(&State::run, state.get()), std::move(*profiler));
    return std::make_shared<ScanProfile>(std::move(state));
}

ScanProfile::ScanProfile(std::unique_ptr<State> state) : state_(std::move(state)) {}
ScanProfile::~ScanProfile() = default;

std::shared_ptr<const profile::Result> ScanProfile::take_result() {
    const std::lock_guard lock(state_->mutex);
    if (state_->result && state_->first_undecodable && state_->schemas)
        state_->result->undecodable_reason = state_->schemas->explain(*state_->first_undecodable);
    return std::exchange(state_->result, nullptr);
}

void ScanProfile::listen(std::function<void()> on_change) {
    const std::lock_guard lock(state_->mutex);
    state_->on_change = std::move(on_change);
}

void ScanProfile::add(profile::RecordChunk chunk, std::size_t bytes) {
    const std::lock_guard lock(state_->mutex);
    state_->queue.push_back(std::move(chunk));
    state_->queued_bytes += bytes;
    state_->has_work.notify_one();
}

void ScanProfile::flush() {
    const std::lock_guard lock(state_->mutex);
    state_->is_flushing = true;
    state_->has_work.notify_one();
}

bool ScanProfile::is_full() const {
    const std::lock_guard lock(state_->mutex);
    return state_->queued_bytes >= state_->threads * queued_bytes_per_thread;
}

bool ScanProfile::is_flushing() const {
    const std::lock_guard lock(state_->mutex);
    return state_->is_flushing && !state_->failure;
}

bool ScanProfile::has_result() const {
    const std::lock_guard lock(state_->mutex);
    return state_->result != nullptr;
}

std::optional<base::Error> ScanProfile::failure() const {
    const std::lock_guard lock(state_->mutex);
    return state_->failure;
}

} // namespace client
