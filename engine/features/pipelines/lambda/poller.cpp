#include "features/pipelines/lambda/poller.h"

#include "base/times.h"
#include "base/utf8.h"
#include "features/pipelines/lambda/event_filter.h"
#include "features/pipelines/lambda/mapping_problems.h"
#include "features/pipelines/topic_lookup.h"
#include "platform/thread.h"

#include <algorithm>
#include <condition_variable>
#include <fmt/format.h>
#include <future>

namespace pipelines {
namespace {

/// The longest wait between two checks of the stop token and the group.
constexpr base::Duration poller_tick = std::chrono::milliseconds(100);
constexpr base::Duration validation_retry_delay = std::chrono::milliseconds(500);
constexpr base::Duration cluster_id_retry_delay = std::chrono::seconds(1);
constexpr std::size_t records_per_poll = 500;
constexpr std::string_view kafka_destination_scheme = "kafka://";

/// Lambda's name for a failure record in S3.
std::string failure_object_key(const std::string& uuid, base::TimestampMs now) {
    std::string time = base::iso_time(now).substr(0, 19), day = time.substr(0, 10);
    std::ranges::replace(time, ':', '.');
    std::ranges::replace(day, '-', '/');
    return fmt::format("aws/lambda/{}/{}/{}-{}", uuid, day, time, new_request_id());
}

/// Carries out the decisions of Batcher and RetryPlan. Thread: `lambda-poller`.
class PollLoop {
public:
    PollLoop(const PollerConfig& config, const AwsClient& aws, MappingMonitor& monitor, KafkaSource& source,
             const EventFilter& filter, SchemaLookup lookup, std::stop_token stop)
        : config_(config), aws_(aws), monitor_(monitor), source_(source), filter_(filter),
          stop_(std::move(stop)), event_source_{config.cluster_arn, config.connection.bootstrap_servers},
          batcher_({config.batch_size,
                    max_payload_bytes - std::min(max_payload_bytes, build_event(event_source_, {}).size()),
                    config.window}),
          plan_(config.retry), validator_(config.schemas, std::move(lookup)) {}

    void run() {
        while (!stop_.stop_requested() && !source_.is_topic_deleted()) {
            if (plan_.is_done())
                collect_batch();
            else if (const base::Duration wait = plan_.not_before() - clock_.now(); wait > base::Duration())
                poll(std::min(wait, poller_tick), 0);
            else if (const RetryPlan::Step& step = plan_.next(clock_.wall_ms()); step.discard)
                discard(step);
            else
                deliver(step);

            drop_revoked();
            commit();
            report();
        }
    }

private:
    std::vector<SourceRecord> poll(base::Duration timeout, std::size_t max_records) {
        PollResult result = source_.poll(timeout, max_records);
        revoked_.insert(revoked_.end(), result.revoked.begin(), result.revoked.end());
        return std::move(result.records);
    }

    /// Runs between steps, because a step refers to its records until it ends.
    void drop_revoked() {
        if (revoked_.empty()) return;
        for (const TopicPartition& partition : std::exchange(revoked_, {})) {
            batcher_.revoke(partition);
            plan_.revoke(partition);
            std::erase_if(unvalidated_, [&](const SourceRecord& it) { return it.partition == partition; });
        }

        committed_.clear();
        monitor_.add_records(0, 0, plan_.failing_records());
        if (plan_.is_done()) problem_.reset();
    }

    void collect_batch() {
        const auto closes_at = batcher_.closes_at();
        const base::Duration left = closes_at ? *closes_at - clock_.now() : poller_tick;
        if (left <= base::Duration()) {
            // A slow function leaves many batches waiting, and the group must be served between them.
            poll({}, 0);
            drop_revoked();
            if (batcher_.closes_at()) plan_.start(batcher_.take());
            return;
        }

        const bool can_admit = !unvalidated_.empty() && clock_.now() >= next_validation_;
        std::vector<SourceRecord> records = poll(can_admit ? base::Duration() : std::min(left, poller_tick),
                                                 unvalidated_.empty() ? records_per_poll : 0);
        drop_revoked();

        const base::Instant now = clock_.now();
        for (SourceRecord& record : records) {
            if (!config_.schemas.registry.empty())
                unvalidated_.push_back(std::move(record));
            else if (passes_filter(record))
                batcher_.add(encode_record(std::move(record)), now);
        }
        if (now >= next_validation_) validate_records(now);
    }

    bool passes_filter(const SourceRecord& record) {
        if (filter_.matches(record)) return true;
        batcher_.skip(record.partition, record.offset);
        has_progress_ = true;
        return false;
    }

    /// Stops at a full event, because decoding can multiply a record's size, and at a record that must wait.
    void validate_records(base::Instant now) {
        schema_problem_.reset();

        for (; !unvalidated_.empty() && batcher_.buffered_bytes() < max_payload_bytes &&
               !stop_.stop_requested();
             unvalidated_.pop_front()) {
            auto valid = validator_.validate(unvalidated_.front(), stop_);
            if (valid) {
                if (passes_filter(valid->decoded)) batcher_.add(std::move(valid->event), now);
            } else if (valid.error().code == kafka::ErrorCode::invalid_record &&
                       !config_.destination.empty()) {
                EventRecord invalid = encode_record(std::move(unvalidated_.front()));
                invalid.schema_error = base::as_utf8(valid.error().detail);
                batcher_.add(std::move(invalid), now);
            } else {
                if (!stop_.stop_requested()) schema_problem_ = schema_problem(valid.error());
                next_validation_ = clock_.now() + validation_retry_delay;
                return;
            }
        }
    }

    /// Keeps the group membership while the function runs, which under a debugger can take hours.
    AwsResult<Invocation> invoke(const std::string& event) {
        auto result = std::async(std::launch::async,
                                 [&] { return invoke_function(aws_, config_.function, event, stop_); });
        while (result.wait_for(poller_tick) != std::future_status::ready) {
            poll({}, 0);
            report();
        }
        return result.get();
    }

    void deliver(const RetryPlan::Step& step) {
        std::string event = build_event(event_source_, step.records);
        BatchSummary batch{.time = clock_.wall_ms(),
                           .records = std::ssize(step.records),
                           .bytes = std::ssize(event),
                           .attempts = step.attempts + 1,
                           .offsets = offset_ranges(step.records)};

        const base::Instant started = clock_.now();
        AwsResult<Invocation> invocation = invoke(event);
        batch.duration_ms = (clock_.now() - started) / std::chrono::milliseconds(1);
        if (!invocation) {
            if (stop_.stop_requested()) return;
            problem_ = unavailable_function_problem(invocation.error(), config_.function.arn);
            return plan_.on_unavailable(clock_.now());
        }

        const std::vector<bool> failed = failed_records(*invocation, step.records, batch.error);
        request_id_ = invocation->request_id;
        problem_.reset();
        if (!batch.error.empty())
            problem_ = failed_function_problem(batch.error, config_.retry.has_destination);
        plan_.on_failed(failed, clock_.now());

        monitor_.add_records(std::count(failed.begin(), failed.end(), false), 0, plan_.failing_records());
        monitor_.add_log(clock_.wall_ms(), invocation->log);
        monitor_.add_batch(std::move(batch),
                           {std::move(event), std::move(invocation->payload), std::move(invocation->log)});
        has_progress_ = true;
    }

    /// Sets `error` if any record has failed.
    std::vector<bool> failed_records(const Invocation& invocation, EventRecords records,
                                     std::string& error) const {
        if (!invocation.function_error.empty()) {
            error = invocation_error(invocation);
        } else if (config_.reports_item_failures) {
            auto failed = parse_batch_item_failures(invocation.payload, records);
            if (!failed) {
                error = failed.error().detail;
            } else {
                if (const auto count = std::count(failed->begin(), failed->end(), true); count > 0) {
                    error = fmt::format("The function reported {} of {} records as failed.", count,
                                        records.size());
                }
                return std::move(*failed);
            }
        }
        return std::vector<bool>(records.size(), !error.empty());
    }

    void discard(const RetryPlan::Step& step) {
        // A Kafka destination gets one record for each, with its key.
        const bool is_kafka = config_.destination.starts_with(kafka_destination_scheme);
        const EventRecords records = EventRecords(step.records).first(is_kafka ? 1 : step.records.size());

        if (config_.destination.empty()) {
            problem_ = large_record_problem(offset_ranges(records));
            return plan_.on_unavailable(clock_.now());
        }
        if (const auto sent = send_to_destination(step, records); !sent) {
            if (!stop_.stop_requested()) problem_ = destination_problem(config_.destination, sent.error());
            return plan_.on_unavailable(clock_.now());
        }

        problem_.reset();
        if (!records[0].schema_error.empty()) monitor_.add_log(clock_.wall_ms(), records[0].schema_error);
        monitor_.add_log(clock_.wall_ms(), fmt::format("{}: sent {} to {}.", condition_name(*step.discard),
                                                       offset_ranges(records), config_.destination));

        plan_.on_finished(records.size());
        monitor_.add_records(0, std::ssize(records), plan_.failing_records());
        has_progress_ = true;
        poll({}, 0);
    }

    AwsResult<> send_to_destination(const RetryPlan::Step& step, EventRecords records) {
        if (!config_.destination_denial.empty())
            return AwsError{403, "AccessDenied", config_.destination_denial};

        const std::string& destination = config_.destination;
        const bool is_kafka = destination.starts_with(kafka_destination_scheme);
        const bool is_s3 = destination.starts_with("arn:aws:s3:");
        const std::string document = build_failure_record(
            event_source_, records,
            {.request_id = step.attempts > 0 ? request_id_ : new_request_id(),
             .function_arn = config_.function.arn,
             .reason = *step.discard,
             .invoke_count = step.attempts,
             .time = clock_.wall_ms(),
             .with_payload = is_s3 || (is_kafka && step.discard != DiscardReason::payload_too_large)});

        if (is_s3) {
            return aws_.put_object(destination.substr(destination.rfind(':') + 1),
                                   failure_object_key(config_.uuid, clock_.wall_ms()), document, stop_);
        }
        if (destination.starts_with("arn:aws:sns:")) return aws_.publish_to_sns(destination, document, stop_);
        if (!is_kafka) return aws_.send_sqs_message(destination, document, stop_);

        const auto produced =
            source_.produce(destination.substr(kafka_destination_scheme.size()), records[0].key, document);
        if (!produced) return AwsError{0, {}, produced.error().detail};
        return {};
    }

    void commit() {
        if (!std::exchange(has_progress_, false)) return;
        Offsets offsets = batcher_.committable(plan_.unfinished());
        if (offsets == committed_) return;
        source_.commit(offsets);
        committed_ = std::move(offsets);
    }

    void report() {
        const auto source_problem = source_.problem();
        monitor_.set_problem(clock_.wall_ms(), source_problem ? mapping_source_problem(*source_problem)
                                               : problem_     ? problem_
                                                              : schema_problem_);
        const auto closes_at = plan_.is_done() ? batcher_.closes_at() : std::nullopt;
        const base::TimestampMs next_flush =
            closes_at ? clock_.wall_ms() + (*closes_at - clock_.now()) / std::chrono::milliseconds(1) : 0;
        monitor_.set_progress(source_.lag(), batcher_.buffered_bytes(), next_flush);
    }

    const PollerConfig& config_;
    const AwsClient& aws_;
    MappingMonitor& monitor_;
    KafkaSource& source_;
    const EventFilter& filter_;
    const std::stop_token stop_;
    const EventSource event_source_;
    base::SystemClock clock_;
    Batcher batcher_;
    RetryPlan plan_;
    SchemaValidator validator_;
    std::deque<SourceRecord> unvalidated_; ///< The batcher has not seen them, so they cannot be committed.
    base::Instant next_validation_{};
    std::optional<MappingProblem> schema_problem_; ///< Why the first of them must wait.
    std::vector<TopicPartition> revoked_;
    Offsets committed_;
    bool has_progress_ = false;             ///< There may be new offsets to commit.
    std::optional<MappingProblem> problem_; ///< Of the function or the destination.
    std::string request_id_;                ///< Of the latest invocation.
};

/// A self-managed mapping names only addresses, so it stays with the first cluster that has its topics.
/// Waits until the ID of that cluster is stored, or until `stop`.
std::string await_mapping_cluster_id(const PollerConfig& config, MappingMonitor& monitor,
                                     const std::stop_token& stop) {
    if (!config.connection.cluster_id.empty()) return config.connection.cluster_id;
    if (std::string pinned = monitor.pinned_cluster_id(); !pinned.empty()) return pinned;

    std::optional<TopicLookup> lookup;
    while (!stop.stop_requested()) {
        if (!lookup) lookup.emplace(config.connection, "lambda-" + config.uuid, config.topics);
        const auto found = lookup->ids(poller_tick);
        if (!found) continue;
        if (found->has_value()) {
            monitor.set_found_cluster_id((*found)->cluster_id);
            break;
        }

        monitor.set_problem(base::SystemClock().wall_ms(),
                            mapping_source_problem(lookup_problem(found->error())));
        lookup.reset(); // It would keep to a cluster without the topics.

        std::mutex mutex;
        std::unique_lock lock(mutex);
        std::condition_variable_any().wait_for(lock, stop, cluster_id_retry_delay, [] { return false; });
    }

    if (monitor.found_cluster_id().empty()) return {}; // It was stopped, or the cluster has no ID.
    while (!stop.stop_requested() && monitor.pinned_cluster_id().empty())
        std::this_thread::sleep_for(poller_tick);
    return monitor.pinned_cluster_id();
}

base::Result<> run_poller(const PollerConfig& config, const AwsClient& aws, const SchemaLookup& lookup,
                          MappingMonitor& monitor, const std::stop_token& stop) try {
    auto filter = EventFilter::parse(config.filters);
    if (!filter) return filter.error();

    SourceConnection connection = config.connection;
    connection.cluster_id = await_mapping_cluster_id(config, monitor, stop);

    while (!stop.stop_requested()) {
        const auto source = KafkaSource::open(
            {connection, "lambda-" + config.uuid, config.group, config.topics, config.start, config.losses});
        if (!source) return source.error();
        PollLoop(config, aws, monitor, **source, *filter, lookup, stop).run();
        if ((*source)->is_topic_deleted())
            monitor.add_log(base::SystemClock().wall_ms(), topic_deleted_message);
    }
    return {};
} catch (const std::exception& failure) { // No memory or no thread is left.
    return base::Error(base::ErrorCategory::other, failure.what());
}

} // namespace

Poller::Poller(PollerConfig config, AwsClient aws, SchemaLookup lookup,
               std::shared_ptr<MappingMonitor> monitor, std::function<void()> on_stopped)
    : config_(std::move(config)),
      thread_([this, aws = std::move(aws), lookup = std::move(lookup), monitor = std::move(monitor),
               on_stopped = std::move(on_stopped)](const std::stop_token& stop) {
          platform::set_thread_name("lambda-poller");
          const auto ended = run_poller(config_, aws, lookup, *monitor, stop);
          if (!ended) {
              monitor->set_problem(base::SystemClock().wall_ms(),
                                   MappingProblem{"The poller cannot run", ended.error().detail,
                                                  "Correct the mapping's settings or secrets."});
          }

          monitor->set_progress(std::nullopt, 0, 0);
          stopped_ = true;
          if (stop.stop_requested()) on_stopped();
      }) {}

} // namespace pipelines
