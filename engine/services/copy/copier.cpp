#include "services/copy/copier.h"
#include "api/commands/schema_commands.h"

#include "services/copy/pipeline.h"
#include "services/copy/record_filter.h"
#include "services/copy/selection.h"
#include "services/copy/steps.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace replication {
namespace {

using namespace std::chrono_literals;
using api::CopyPhase;
using ProgressCallback = std::function<void(const api::CopyProgress&)>;

/// Without `follow`, the copy fails if a step makes no progress for this long.
constexpr auto retry_timeout = 5min;
/// The time for writes in flight to complete, and for restoring configs after a stop.
constexpr auto cleanup_timeout = 3s;
constexpr auto rate_window = 5s;
constexpr auto target_check_interval = 1s;

class Copier {
public:
    Copier(client::ClusterOptions source, client::ClusterOptions target, const api::CopyOptions& options,
           const std::stop_token& stop, const ProgressCallback& on_progress, CopyHooks hooks,
           MaskSettings masking)
        : on_progress_(on_progress), hooks_(std::move(hooks)),
          forward_stop_(stop, [this] { stop_.request_stop(); }),
          loop_(stop_.get_token(), [this] { on_tick(); }), source_(loop_, "source", std::move(source)),
          target_(loop_, "target", std::move(target)), state_{options, source_, target_, {}, {}},
          filter_(state_, std::move(masking)) {}
    ~Copier() {
        // Running coroutines finish once their connections are closed.
        source_.client().close();
        target_.client().close();
        loop_.context().poll();
    }
    Copier(const Copier&) = delete;
    Copier& operator=(const Copier&) = delete;

    api::CopyProgress run();

private:
    void on_tick();
    /// Stops the copy and records the failure if the target may no longer be written.
    void check_write_access();
    void run_steps();
    void check_clusters();
    /// The partition count of each source topic that matches the patterns.
    std::map<std::string, std::size_t> matching_topics() const;
    void select_topics();
    void connect_ahead();
    /// Fails if a topic was recreated, because this run's offsets and configs are those of the old one.
    void refresh_metadata();
    /// Runs `step` until it ends without a retriable error. It refreshes the metadata before each repetition.
    void with_retries(const std::function<void()>& step);
    void prepare_to_write();
    /// Returns when the records are copied, or with `follow` when the source's topics have changed.
    void copy_records();
    void follow();
    void drain(Pipeline& pipeline);
    void verify();
    void clean_up_after_stop();
    api::CopyProgress progress();

    const ProgressCallback& on_progress_;
    CopyHooks hooks_;
    std::stop_source stop_;
    std::stop_callback<std::function<void()>> forward_stop_;
    base::Instant next_target_check_{};
    std::string access_failure_;
    EventLoop loop_;
    Cluster source_, target_;
    CopyState state_;
    RecordFilter filter_;
    CheckpointStore store_{target_};
    GroupSync groups_{state_};
    std::optional<base::Instant> failing_since_;
    std::deque<std::pair<base::Instant, std::int64_t>> byte_samples_;
};

api::CopyProgress Copier::run() {
    api::CopyProgress& result = state_.progress;

    try {
        run_steps();
        result.phase = CopyPhase::finished;
    } catch (const Stopped&) {
        check_write_access(); // The caller may have stopped the copy for this reason.
        clean_up_after_stop();
        result.phase = CopyPhase::stopped;
        result.failure = access_failure_;
    } catch (const CopyError& error) {
        result.failure = error.message;
    } catch (const std::exception& error) {
        result.failure = fmt::format("The copy failed: {}. Run it again to resume.", error.what());
    }

    if (!result.failure.empty()) result.phase = CopyPhase::failed;
    result.wrote_checkpoints = store_.run() >= 0;
    result.retrying.clear();
    filter_.summarize();

    for (auto& [name, topic] : state_.topics) {
        if (topic.verification == api::Verification::pending) topic.verification = api::Verification::skipped;
        if (store_.overridden_configs().contains(name)) {
            state_.warn(fmt::format("Topic {} keeps a temporary timestamp configuration on the target until "
                                    "a copy of it finishes.",
                                    name));
        }
    }

    return progress();
}

void Copier::on_tick() {
    if (loop_.now() >= next_target_check_) check_write_access();
    on_progress_(progress());
}

void Copier::check_write_access() {
    next_target_check_ = loop_.now() + target_check_interval;
    if (!hooks_.check_target || !access_failure_.empty()) return;
    const auto allowed = hooks_.check_target();
    if (allowed) return;
    access_failure_ = "The copy was stopped, and can be resumed. " + allowed.error().detail;
    stop_.request_stop();
}

void Copier::run_steps() {
    check_clusters();
    do with_retries([this] { copy_records(); });
    while (state_.options.follow);
    with_retries([this] { restore_configs(state_, store_); });

    filter_.check_any_copied();

    if (state_.options.groups) {
        state_.progress.phase = CopyPhase::groups;
        with_retries([this] {
            refresh_metadata(); // It shows whether a coordinator is offline.
            groups_.sync_offsets();
        });
    }
    if (state_.options.verify) verify();

    // ACLs come last, because the first ACL on a topic can deny the copier's own access to it.
    if (state_.options.acls) with_retries([this] { groups_.sync_acls(); });
}

void Copier::check_clusters() {
    const api::CopyOptions& options = state_.options;
    if (const auto valid = check_patterns(options.topic_patterns); !valid)
        throw CopyError{valid.error().detail, false};

    refresh_metadata();
    if (hooks_.check_clusters) {
        const auto allowed =
            hooks_.check_clusters(source_.metadata().cluster_id, target_.metadata().cluster_id);
        if (!allowed) throw CopyError{allowed.error().detail, false};
    }
    select_topics();

    // Container images often share a fixed cluster id, so the id alone proves nothing.
    const bool same_id = source_.metadata().cluster_id == target_.metadata().cluster_id;
    const auto is_shared = [this](const client::Topic& topic) {
        const client::Topic* other = target_.find(topic.name);
        return other && other->id == topic.id;
    };
    const auto is_shared_node = [this](const client::Node& node) {
        return std::ranges::count(target_.metadata().nodes, node.endpoint, &client::Node::endpoint) > 0;
    };
    if (same_id && (std::ranges::any_of(source_.metadata().topics, is_shared) ||
                    std::ranges::any_of(source_.metadata().nodes, is_shared_node)))
        throw CopyError{"The source and the target are the same cluster. Choose another target.", false};

    connect_ahead();

    std::optional<std::string> hidden;
    with_retries([&] { hidden = hidden_topics_warning(state_); });
    if (hidden) state_.warn(*hidden);

    for (const std::string& pattern : options.topic_patterns) {
        if (std::ranges::none_of(state_.topics,
                                 [&](const auto& topic) { return is_selected(topic.first, {pattern}); }))
            state_.warn(fmt::format("No topic on the source matches '{}'.", pattern));
    }
    if (state_.topics.empty() && !options.follow) {
        state_.progress.warnings.clear();
        throw CopyError{fmt::format("No topic on the source matches '{}'. A pattern is a regular expression "
                                    "for the whole name, such as 'orders.*'.{}",
                                    fmt::join(options.topic_patterns, "', '"), hidden ? " " + *hidden : ""),
                        false};
    }
}

std::map<std::string, std::size_t> Copier::matching_topics() const {
    std::map<std::string, std::size_t> topics;
    for (const client::Topic& topic : source_.metadata().topics) {
        if (!is_internal_topic(topic.name, topic.internal) && !topic.partitions.empty() &&
            is_selected(topic.name, state_.options.topic_patterns))
            topics[topic.name] = topic.partitions.size();
    }
    return topics;
}

void Copier::select_topics() {
    if (!state_.options.schemas && source_.find(std::string(api::schemas_topic))) {
        state_.warn("The source has a schema registry, and its schemas are not copied. In another registry, "
                    "the IDs in the records can mean other schemas. To copy them, add --schemas.");
    }

    const auto matching = matching_topics();
    for (auto it = state_.topics.begin(); it != state_.topics.end();) {
        if (matching.contains(it->first)) {
            ++it;
            continue;
        }

        state_.warn(fmt::format("Topic {} no longer exists on the source. Its copy is kept.", it->first));
        it = state_.topics.erase(it);
    }

    for (const auto& [name, partitions] : matching) state_.topics[name].partitions.resize(partitions);
}

void Copier::connect_ahead() {
    std::map<std::string, std::size_t> topics = matching_topics();
    // A new cluster has no coordinators yet, and they will be spread over all brokers.
    if (state_.options.groups) topics["__consumer_offsets"] = max_offset;
    source_.connect_ahead(topics);

    topics[std::string(checkpoint_topic)] = 1;
    target_.connect_ahead(topics);
}

void Copier::refresh_metadata() {
    const Pending<void> await_target = target_.start_refresh();
    source_.refresh();
    await_target();

    for (const Cluster* cluster : {&source_, &target_}) {
        for (const auto& [name, topic] : state_.topics) {
            const Checkpoint& checkpoint = topic.partitions.front().checkpoint;
            const base::TopicId id = cluster == &source_ ? checkpoint.source_id : checkpoint.target_id;
            const client::Topic* now = cluster->find(name);
            if (now && !id.is_zero() && !now->id.is_zero() && now->id != id) {
                throw CopyError{
                    fmt::format("Topic {} was deleted and recreated on the {} during the copy. {}", name,
                                cluster->role(), start_over),
                    false};
            }
        }
    }
}

void Copier::with_retries(const std::function<void()>& step) {
    base::Duration pause{};
    failing_since_.reset();

    for (bool is_repeated = false;; is_repeated = true) {
        const std::int64_t bytes_before = state_.progress.bytes;
        const base::Instant started = loop_.now();

        try {
            if (is_repeated) refresh_metadata();
            step();
            state_.progress.retrying.clear();
            return;
        } catch (const CopyError& error) {
            if (!error.retriable) throw;

            if (!failing_since_ || state_.progress.bytes != bytes_before ||
                loop_.now() - started > retry_timeout / 2) {
                failing_since_ = loop_.now();
                pause = 25ms;
            }

            const base::Duration failing_for = loop_.now() - *failing_since_;
            if (failing_for > retry_timeout && !state_.options.follow) {
                throw CopyError{error.message + " The copy gave up after 5 minutes. Run it again to resume.",
                                false};
            }
            // A new topic or leader takes a moment to appear, which is not worth reporting.
            if (failing_for > 1s) state_.progress.retrying = error.message;
        }

        loop_.sleep(pause);
        pause = std::min<base::Duration>(pause * 2, 1s);
    }
}

/// A copy that is refused must leave the target as it is, so the checks precede the run's first write and
/// each new topic or partition.
void Copier::prepare_to_write() {
    const auto needs_partitions = [this](const auto& topic) {
        const client::Topic* copy = target_.find(topic.first);
        return !copy || copy->partitions.size() < topic.second.partitions.size();
    };
    const bool has_written = store_.run() >= 0;
    if (has_written && std::ranges::none_of(state_.topics, needs_partitions))
        return read_source_configs(state_);

    state_.locate_all(source_); // It throws while a partition has no leader.
    const Pending<void> check_permissions = start_permission_check(state_);
    read_source_configs(state_);
    check_permissions();

    const bool is_resumed = check_target_partitions(state_);
    if (!is_resumed && !has_written) {
        check_key_partitions(state_);
        filter_.check_masks();
    }
    if (!hooks_.before_first_write) return;

    const auto prepared = std::exchange(hooks_.before_first_write, {})();
    if (stop_.stop_requested()) throw Stopped();
    if (!prepared) throw CopyError{prepared.error().detail, false};
    refresh_metadata();
}

void Copier::copy_records() {
    if (state_.options.follow) select_topics();
    prepare_to_write();

    create_topics(state_, store_);
    const Pending<void> configure_topics = prepare_to_configure(state_, store_);
    // The next step fixes the ends of the copy. A group that passed them later would lose its lag.
    if (state_.options.fills_clone && state_.options.groups) groups_.pin_offsets();
    resume_partitions(state_, store_);
    configure_topics();

    const auto pipeline = std::make_shared<Pipeline>(state_, store_);
    try {
        pipeline->start();
        if (state_.progress.phase == CopyPhase::planning) state_.progress.phase = CopyPhase::copying;

        const std::int64_t bytes_before = state_.progress.bytes;
        const base::Instant settled = loop_.now() + 1s;
        loop_.run_until([&] {
            return pipeline->done() || state_.progress.bytes != bytes_before || loop_.now() > settled;
        });
        state_.progress.retrying.clear();

        if (state_.options.follow) follow();
        loop_.run_until([&] { return state_.options.follow || pipeline->done(); });
    } catch (...) {
        drain(*pipeline);
        throw;
    }

    drain(*pipeline);
}

/// Waiting for the responses lets the next attempt see these writes at the ends of the target's logs.
void Copier::drain(Pipeline& pipeline) {
    pipeline.halt();

    const base::Instant deadline = loop_.now() + cleanup_timeout;
    if (pipeline.has_writes_in_flight()) loop_.postpone_stop(cleanup_timeout);
    loop_.run_until([&] { return !pipeline.has_writes_in_flight() || loop_.now() >= deadline; });
    loop_.postpone_stop({});
}

void Copier::follow() {
    for (base::Duration pause = 500ms;;) {
        loop_.sleep(pause);
        const base::Instant started = loop_.now();

        std::map<std::string, std::size_t> copied;
        for (const auto& [name, topic] : state_.topics) copied[name] = topic.partitions.size();
        refresh_metadata();
        if (matching_topics() != copied) return;

        if (state_.options.groups) groups_.sync_offsets();
        if (state_.options.acls) groups_.sync_acls();

        // Large clusters are polled less often.
        pause = std::clamp<base::Duration>(10 * (loop_.now() - started), 1s, 30s);
    }
}

void Copier::verify() {
    state_.progress.phase = CopyPhase::verifying;
    with_retries([this] { verify_topics(state_); });
    for (const auto& [name, topic] : state_.topics) {
        if (topic.verification == api::Verification::differs) {
            throw CopyError{
                fmt::format("The verification of topic {} failed: {}. {}", name, topic.detail, start_over),
                false};
        }
    }
}

void Copier::clean_up_after_stop() {
    loop_.postpone_stop(cleanup_timeout);
    try {
        restore_configs(state_, store_);
    } catch (const CopyError&) { // run() warns about the topics that are left.
    } catch (const Stopped&) {
    }
}

api::CopyProgress Copier::progress() {
    api::CopyProgress& shared = state_.progress;
    const base::Instant now = loop_.now();
    byte_samples_.emplace_back(now, shared.bytes);
    while (byte_samples_.size() > 2 && now - byte_samples_.front().first > rate_window)
        byte_samples_.pop_front();

    const std::chrono::duration<double> elapsed = now - byte_samples_.front().first;
    if (elapsed.count() > 0) {
        shared.bytes_per_second =
            static_cast<double>(shared.bytes - byte_samples_.front().second) / elapsed.count();
    }

    api::CopyProgress report = shared;
    bool caught_up = true;
    for (const auto& [name, topic] : state_.topics) {
        // Before its offsets are read, a topic's row would look like that of an empty topic that is done.
        const auto has_end = [](const PartitionCopy& copy) { return copy.end >= 0; };
        if (topic.records == 0 && !std::ranges::all_of(topic.partitions, has_end)) {
            caught_up = false;
            continue;
        }

        api::TopicCopyProgress& row = report.topics.emplace_back();
        row.topic = name;
        row.records = topic.records;
        row.skipped = topic.skipped;
        row.verification = topic.verification;
        row.detail = topic.detail;

        for (const PartitionCopy& copy : topic.partitions) {
            const std::int64_t start = copy.checkpoint.start.source,
                               total = std::max<std::int64_t>(0, copy.end - start);
            row.offsets_total = std::min(max_offset, row.offsets_total + total);
            row.offsets_done = std::min(
                max_offset, row.offsets_done + std::clamp<std::int64_t>(copy.reached - start, 0, total));
        }

        // A busy source is always slightly ahead.
        caught_up = caught_up && row.offsets_total - row.offsets_done <= row.offsets_total / 100;
    }

    if (state_.options.follow && caught_up && shared.phase == CopyPhase::copying)
        report.phase = shared.phase = CopyPhase::following;
    return report;
}

} // namespace

api::CopyProgress copy(client::ClusterOptions source, client::ClusterOptions target,
                       const api::CopyOptions& options, const std::stop_token& stop,
                       const ProgressCallback& on_progress, CopyHooks hooks, MaskSettings masking) {
    return Copier(std::move(source), std::move(target), options, stop, on_progress, std::move(hooks),
                  std::move(masking))
        .run();
}

} // namespace replication
