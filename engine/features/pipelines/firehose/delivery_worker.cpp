#include "features/pipelines/firehose/delivery_worker.h"

#include "base/log.h"
#include "base/utf8.h"
#include "features/pipelines/firehose/delivery_buffer.h"
#include "features/pipelines/firehose/object_format.h"
#include "features/pipelines/firehose/object_key.h"
#include "features/pipelines/firehose/spool.h"
#include "features/pipelines/firehose/transformation.h"
#include "io/net/tls/secure_random.h"
#include "platform/posix_disk.h"
#include "platform/thread.h"

#include <algorithm>
#include <atomic>
#include <condition_variable>
#include <fmt/format.h>
#include <thread>

namespace pipelines {
namespace {

constexpr base::Duration firehose_poll_interval = std::chrono::milliseconds(100);

DeliveryProblem s3_problem(const AwsError& error, const std::string& bucket) {
    if (error.status == 0) {
        return {"S3.ServiceUnavailable", error.message,
                "Check the AWS emulator with `ripariumctl components list`, or the upstream URL. Delivery "
                "resumes by itself."};
    }

    if (error.code == "NoSuchBucket") {
        return {"S3.NoSuchBucket", fmt::format("The bucket {} does not exist.", bucket),
                "Create the bucket, or change the stream's destination. Delivery resumes by itself."};
    }
    return {
        "S3." + (error.code.empty() ? "InternalError" : error.code), error.message,
        fmt::format("Check the bucket {} and the AWS emulator's log. Delivery resumes by itself.", bucket)};
}

DeliveryProblem invocation_problem(const AwsError& error) {
    if (error.code == "ResourceNotFoundException") {
        return {"Lambda.ResourceNotFound", error.message,
                "Create the function, or remove it from the stream. Delivery resumes by itself."};
    }
    if (error.code == "AccessDeniedException") {
        return {"Lambda.InvokeAccessDenied", error.message,
                "Allow the function to run. Delivery resumes by itself."};
    }
    return {"Lambda.ServiceException", error.message,
            "Check that the function's local target or the AWS emulator runs. Delivery resumes by itself."};
}

std::string describe_offset_ranges(const std::string& topic,
                                   const std::map<std::int32_t, Flush::OffsetRange>& offsets) {
    std::string text;
    for (const auto& [partition, range] : offsets) {
        text += fmt::format("{}{}{}-{}", text.empty() ? "" : ", ",
                            topic.empty() ? "" : fmt::format("{}-{}: ", topic, partition), range.first,
                            range.last);
    }
    return text;
}

std::uint64_t firehose_random() {
    return base::load_be<std::uint64_t>(net::secure_random(8).data());
}

} // namespace

DeliveryProblem firehose_source_problem(const SourceProblem& problem, const std::string& topic) {
    using Kind = SourceProblem::Kind;
    if (problem.kind == Kind::missing_topic)
        return {"MSK.TopicNotFound", problem.message, fmt::format("Create the topic {}.", topic)};
    if (problem.kind == Kind::authentication || problem.kind == Kind::authorization) {
        return {"MSK.AccessDenied", problem.message,
                "Enable IAM authentication on the cluster, and check its cluster policy and ACLs."};
    }
    return {"MSK.ConnectionFailed", problem.message, "Check that the cluster's brokers are running."};
}

class DeliveryWorker::Impl {
public:
    Impl(StreamIdentity stream, AwsClient aws, DeliveryConfig config)
        : stream_(std::move(stream)), aws_(std::move(aws)), spool_(disk_, stream_.spool_folder),
          latest_config_(std::make_shared<DeliveryConfig>(std::move(config))),
          thread_([this](const std::stop_token& stop) { run(stop); }) {}

private:
    friend DeliveryWorker;

    /// An object that is being written. A retry keeps its key, so that it cannot be stored twice.
    struct Upload {
        std::int64_t version = 0;
        std::string key, body;
    };
    /// Each stays until its step succeeds.
    struct Problems {
        DeliveryProblem write, function, read;
    };

    void run(const std::stop_token& stop) {
        platform::set_thread_name("firehose");
        stop_ = stop;

        while (!stop.stop_requested()) {
            try {
                step();
            } catch (const std::exception& error) {
                problems_.write = {"InternalError", error.what(), "Delivery is retried by itself."};
                rewind();
                back_off();
                pause();
            }
            publish();
        }

        source_.reset();
        stopped_ = true;
    }

    /// Reads again from the last commit. An exception can lose records, which the next commit would skip.
    void rewind() {
        source_.reset();
        spool_.rewind();
        buffer_ = {};
        flush_.reset();
        upload_.reset();
    }

    void step() {
        {
            const std::lock_guard lock(mutex_);
            if (config_ && config_->version != latest_config_->version) retry_at_ = {};
            config_ = latest_config_;
        }

        if (!config_->settings) return read();
        if (!config_->settings->transformation) problems_.function = {};
        if (clock_.now() < retry_at_) return wait();
        if (flush_) return deliver();

        // The buffer has the only copy of a deleted topic's records, so they are due at once.
        const base::Instant now = is_topic_deleted() ? base::Instant::max() : clock_.now();
        const DeliveryBuffer::Step next = buffer_.next_step(*config_->settings, now);
        if (next == DeliveryBuffer::Step::read) return read();
        if (next == DeliveryBuffer::Step::transform) return transform();

        flush_ = buffer_.take_flush();
        flush_offsets_ = describe_offset_ranges(stream_.topic, flush_->offsets);
        attempts_ = function_attempts_ = 0;
    }

    bool is_topic_deleted() const { return source_ && source_->is_topic_deleted(); }

    void pause() {
        std::unique_lock lock(mutex_);
        wake_.wait_for(lock, stop_, firehose_poll_interval,
                       [this] { return std::exchange(has_input_, false); });
    }

    /// Keeps the group membership without reading records.
    void wait() {
        if (source_) poll_source({}, 0);
        pause();
    }

    void back_off() {
        const auto delay = std::chrono::milliseconds(std::min(100 << std::min(attempts_++, 6), 5000));
        retry_at_ = clock_.now() + delay;
    }

    void read() {
        problems_.read = config_->cannot_read;
        if (problems_.read) {
            if (buffer_.is_empty()) source_.reset();
            return wait();
        }

        if (stream_.cluster_arn.empty()) return read_spool();
        if (!config_->start) return pause();

        if (is_topic_deleted()) log(topic_deleted_message);
        if (!source_ || is_topic_deleted() || connection_ != config_->connection) {
            // A new consumer starts at the committed offsets.
            source_.reset();
            buffer_ = {};
            connection_ = config_->connection;

            auto opened = KafkaSource::open({connection_,
                                             stream_.group,
                                             stream_.group,
                                             {stream_.topic},
                                             *config_->start,
                                             config_->losses});
            if (!opened) {
                problems_.read = firehose_source_problem({.message = opened.error().detail}, stream_.topic);
                return pause();
            }
            source_ = std::move(*opened);
        }

        constexpr std::size_t max_poll_records = 2000;
        poll_source(firehose_poll_interval, max_poll_records);
        if (const auto problem = source_->problem())
            problems_.read = firehose_source_problem(*problem, stream_.topic);
    }

    void read_spool() {
        auto records = spool_.read();
        for (const auto& [file, count] : spool_.take_losses()) report_damage(file, count);
        if (!records)
            problems_.read = {"InternalError", records.error().detail, "Make the account's folder readable."};
        if (!records || records->empty()) return pause();
        buffer_.add(std::move(*records), clock_.now());
    }

    void report_damage(const std::filesystem::path& file, std::int64_t count) {
        const std::string text = fmt::format(
            "{} lost, because {} is damaged. The other records are delivered. Check the disk, and put the "
            "missing records again.",
            count == 1 ? "1 record was" : fmt::format("Up to {} records were", count), file.string());
        report_loss(count, base::as_utf8(text));
        log(text);

        const std::lock_guard lock(mutex_);
        status_.failed_records += count;
    }

    void report_loss(std::int64_t count, const std::string& text) {
        base::log::error("firehose", "{}: {}", stream_.name, text);
        const std::lock_guard lock(mutex_);
        status_.add_batch({.time = clock_.wall_ms(), .records = count, .error = text});
    }

    void poll_source(base::Duration timeout, std::size_t max_records) {
        PollResult polled = source_->poll(timeout, max_records);
        for (const SourceLoss& loss : polled.losses) report_loss(loss.count, loss.message);
        for (const TopicPartition& lost : polled.revoked) {
            buffer_.drop(lost.partition);
            if (flush_) flush_->offsets.erase(lost.partition);
        }

        const base::TimestampMs arrival = clock_.wall_ms();
        std::vector<FirehoseRecord> records;
        for (SourceRecord& record : polled.records) {
            records.push_back(
                {record.partition.partition, record.offset, arrival, std::move(record.value).value_or("")});
        }
        buffer_.add(std::move(records), clock_.now());
    }

    void transform() {
        const DeliverySettings& settings = *config_->settings;
        if (config_->cannot_invoke) {
            problems_.function = config_->cannot_invoke;
            return wait();
        }

        const auto records = buffer_.transformation_batch(settings);
        const TransformationContext context{new_request_id(), stream_.arn, stream_.region,
                                            stream_.cluster_arn};
        const auto invoked =
            invoke_function(aws_, config_->function, transformation_event(context, records), stop_);
        if (stop_.stop_requested()) return;
        if (!invoked) {
            // The function has not seen the records, so they wait instead of failing.
            problems_.function = invocation_problem(invoked.error());
            return back_off();
        }

        log(invoked->log);
        const FailedAttempt attempt{++function_attempts_, clock_.wall_ms(),
                                    settings.transformation->function_arn};
        auto result = read_transformation_response(invoked->payload, records, attempt);
        if (!invoked->function_error.empty()) {
            result = DeliveryProblem{"Lambda.FunctionError",
                                     "The Lambda function was invoked but returned an error result: " +
                                         base::as_utf8(invoked->payload.substr(0, 300)),
                                     "Fix the function; its output is in the stream's log. The failed "
                                     "records are under the error prefix."};
        }
        problems_.function = result ? result->problem : result.error();

        const bool retries = !result && attempt.attempts <= settings.transformation->retries;
        set_retrying(retries ? std::ssize(records) : 0);
        if (retries) return back_off();

        if (!result) {
            result = TransformationResult();
            for (const FirehoseRecord& record : records)
                result->records.push_back(failed_record(record, problems_.function, attempt));
        }
        buffer_.complete_transformation(settings, result->records);
        attempts_ = function_attempts_ = 0;
    }

    void deliver() {
        for (const Output output : all_outputs) {
            Flush::Content& content = flush_->content(output);
            const S3Output* target = config_->settings->output(output);
            if (content.bytes.empty() || !target) continue;

            if (const DeliveryProblem& denied = config_->cannot_write[static_cast<std::size_t>(output)]) {
                problems_.write = denied;
                return wait();
            }
            if (!store(output, *target, content)) return back_off();
            content = {};
        }

        problems_.write = {};
        Offsets next;
        for (const auto& [partition, range] : flush_->offsets)
            next[{stream_.topic, partition}] = range.last + 1;
        if (stream_.cluster_arn.empty())
            spool_.commit(next.begin()->second);
        else if (source_ && !next.empty())
            source_->commit(next);
        flush_.reset();
    }

    bool store(Output output, const S3Output& target, const Flush::Content& content) {
        const base::Instant start = clock_.now();
        if (!upload_ || upload_->version != config_->version) {
            sequence_ = std::max(sequence_ + 1, clock_.wall_ms());
            const std::string key = object_key(
                target, config_->settings->time_zone,
                {stream_.name, config_->version, flush_->oldest_arrival, sequence_, firehose_random()});
            const std::string stem = key.substr(0, key.size() - target.extension.size());
            upload_ =
                Upload{config_->version, key,
                       compress_object(target.compression, content.bytes, stem.substr(stem.rfind('/') + 1))};
        }

        const auto stored = aws_.put_object(target.bucket, upload_->key, upload_->body, stop_);
        if (stop_.stop_requested() && !stored) return false;

        set_retrying(stored ? 0 : content.records);
        const DeliveryProblem problem =
            stored ? DeliveryProblem() : s3_problem(stored.error(), target.bucket);
        // A repeated failure is listed once.
        if (std::exchange(problems_.write, problem) == problem && !stored) return false;

        BatchSummary batch;
        batch.time = clock_.wall_ms();
        batch.duration_ms = (clock_.now() - start) / std::chrono::milliseconds(1);
        batch.records = content.records;
        batch.bytes = std::ssize(upload_->body);
        batch.attempts = attempts_ + 1;
        batch.offsets = flush_offsets_;

        const std::lock_guard lock(mutex_);
        if (stored) {
            batch.bucket = target.bucket;
            batch.key = upload_->key;
            if (output == Output::errors)
                batch.error = "These records failed, and are under the error prefix.";
            if (output == Output::errors) status_.failed_records += content.records;
            if (output == Output::data) status_.delivered_records += content.records;
            upload_.reset();
            attempts_ = 0;
        } else {
            batch.error = base::as_utf8(problem.code + ": " + problem.message);
        }

        status_.add_batch(std::move(batch));
        return stored.has_value();
    }

    /// Counts these records as failed until the next call.
    void set_retrying(std::int64_t records) {
        const std::lock_guard lock(mutex_);
        status_.failed_records += records - std::exchange(retrying_, records);
    }

    void log(std::string_view text) {
        const std::lock_guard lock(mutex_);
        status_.add_log(clock_.wall_ms(), text);
    }

    void publish() {
        const DeliveryProblem& problem = problems_.write  ? problems_.write
                                         : problems_.read ? problems_.read
                                                          : problems_.function;
        const std::string text = problem ? base::as_utf8(problem.code + ": " + problem.message) : "";

        std::size_t bytes = buffer_.bytes();
        if (flush_)
            for (const Flush::Content& content : flush_->contents) bytes += content.bytes.size();
        std::optional<std::int64_t> lag = source_ ? source_->lag() : std::nullopt;
        if (stream_.cluster_arn.empty()) lag = spool_.lag();

        const std::lock_guard lock(mutex_);
        if (text != status_.problem) {
            const std::string line = problem ? text : "The problem is resolved.";
            status_.add_log(clock_.wall_ms(), line);
            base::log::info("firehose", "{}: {}", stream_.name, line);
        }

        status_.problem = text;
        status_.fix = problem.fix;
        status_.lag = lag;
        status_.buffered_bytes = static_cast<std::int64_t>(bytes);
        status_.next_flush = 0;
        if (!buffer_.is_empty() && !flush_ && config_->settings) {
            status_.next_flush = clock_.wall_ms() + (buffer_.deadline(*config_->settings) - clock_.now()) /
                                                        std::chrono::milliseconds(1);
        }
    }

    const StreamIdentity stream_;
    const AwsClient aws_;
    base::SystemClock clock_;
    platform::PosixDisk disk_;
    Spool spool_;
    std::atomic<bool> stopped_ = false;

    // Guarded by `mutex_`.
    std::mutex mutex_;
    std::condition_variable_any wake_;
    std::shared_ptr<const DeliveryConfig> latest_config_;
    PipelineStatus status_;
    bool has_input_ = false;
    std::string put_error_; ///< Why the latest put_records() failed.

    // Only for the worker's thread.
    std::stop_token stop_;
    std::shared_ptr<const DeliveryConfig> config_;
    SourceConnection connection_;
    std::unique_ptr<KafkaSource> source_;
    DeliveryBuffer buffer_;
    std::optional<Flush> flush_; ///< Nothing is read until it is stored.
    std::string flush_offsets_;
    std::optional<Upload> upload_;
    Problems problems_;
    int attempts_ = 0,
        function_attempts_ = 0; ///< Of the current step; the second counts only real invocations.
    std::int64_t retrying_ = 0;
    base::Instant retry_at_;
    base::TimestampMs sequence_ = 0;

    std::jthread thread_; // Declared last, so that it is joined first.
};

DeliveryWorker::DeliveryWorker(StreamIdentity stream, AwsClient aws, DeliveryConfig config)
    : impl_(std::make_unique<Impl>(std::move(stream), std::move(aws), std::move(config))) {}

DeliveryWorker::~DeliveryWorker() = default;

void DeliveryWorker::configure(DeliveryConfig config) {
    const std::lock_guard lock(impl_->mutex_);
    impl_->latest_config_ = std::make_shared<DeliveryConfig>(std::move(config));
}

base::Result<> DeliveryWorker::put_records(const std::vector<std::string>& records) {
    auto appended = impl_->spool_.append(records, impl_->clock_.wall_ms());
    const std::lock_guard lock(impl_->mutex_);
    impl_->put_error_ = appended ? "" : appended.error().detail;
    impl_->has_input_ = true;
    impl_->wake_.notify_one();
    return appended;
}

PipelineStatus DeliveryWorker::status() const {
    const std::lock_guard lock(impl_->mutex_);
    PipelineStatus status = impl_->status_;

    if (status.problem.empty() && !impl_->put_error_.empty()) {
        status.problem = "ServiceUnavailableException: " + impl_->put_error_;
        status.fix =
            "Free disk space, or wait until the stream has delivered its records. Then put the rejected "
            "records again.";
    }
    return status;
}

void DeliveryWorker::request_stop() {
    impl_->thread_.request_stop();
}

bool DeliveryWorker::has_stopped() const {
    return impl_->stopped_;
}

} // namespace pipelines
