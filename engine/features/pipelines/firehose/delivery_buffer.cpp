#include "features/pipelines/firehose/delivery_buffer.h"

#include "features/pipelines/firehose/transformation.h"
#include "features/pipelines/function.h"

#include <algorithm>
#include <fmt/format.h>

namespace pipelines {
namespace {

/// Leaves room for the members of an event other than its records.
constexpr std::size_t max_event_record_bytes = max_payload_bytes - 4096;
/// An interval of 0 would otherwise write an object for nearly every record.
constexpr base::Duration min_flush_interval = std::chrono::milliseconds(250);

bool is_oversized(const DeliverySettings& settings, const FirehoseRecord& record) {
    return settings.transformation ? event_bytes_of(record) > max_event_record_bytes
                                   : record.data.size() > DeliveryBuffer::max_record_bytes;
}

ProcessedRecord oversized_record(const DeliverySettings& settings, const FirehoseRecord& record) {
    const std::string message =
        fmt::format("The record has {} bytes, which exceeds the limit of {}.", record.data.size(),
                    settings.transformation ? "6 MB for a function's event, where it is base64" : "10 MB");
    return failed_record(
        record, {"RecordSizeLimitExceeded", message, {}},
        {1, record.arrival, settings.transformation ? settings.transformation->function_arn : ""});
}

} // namespace

void DeliveryBuffer::add(std::vector<FirehoseRecord> records, base::Instant now) {
    if (waiting_.empty()) waiting_since_ = now;
    for (FirehoseRecord& record : records) {
        waiting_bytes_ += record.data.size();
        waiting_.push_back(std::move(record));
    }
}

void DeliveryBuffer::drop(std::int32_t partition) {
    for (const FirehoseRecord& record : waiting_)
        if (record.partition == partition) waiting_bytes_ -= record.data.size();
    std::erase_if(waiting_, [&](const FirehoseRecord& record) { return record.partition == partition; });
    if (const auto dropped = processed_.extract(partition)) {
        for (const Flush::Content& content : dropped.mapped().contents)
            processed_bytes_ -= content.bytes.size();
    }
}

DeliveryBuffer::Step DeliveryBuffer::next_step(const DeliverySettings& settings, base::Instant now) {
    auto next = waiting_.begin();
    for (; next != waiting_.end() && processed_bytes_ < settings.buffer_bytes; ++next) {
        if (is_oversized(settings, *next))
            append(settings, *next, ProcessedRecord::Result::failed, oversized_record(settings, *next).data);
        else if (!settings.transformation)
            append(settings, *next, ProcessedRecord::Result::ok, next->data);
        else
            break;
    }
    waiting_.erase(waiting_.begin(), next);

    if (!processed_.empty() && (processed_bytes_ >= settings.buffer_bytes || now >= deadline(settings)))
        return Step::flush;
    if (waiting_.empty()) return Step::read;

    const TransformationSettings& transformation = *settings.transformation;
    const bool is_due = waiting_bytes_ >= transformation.buffer_bytes ||
                        now >= waiting_since_ + transformation.buffer_interval ||
                        transformation_batch(settings).size() < waiting_.size();
    return is_due ? Step::transform : Step::read;
}

std::span<const FirehoseRecord> DeliveryBuffer::transformation_batch(const DeliverySettings& settings) const {
    std::size_t count = 0, data_bytes = 0, event_bytes = 0;
    for (; count < waiting_.size() && data_bytes < settings.transformation->buffer_bytes; ++count) {
        data_bytes += waiting_[count].data.size();
        event_bytes += event_bytes_of(waiting_[count]);
        if (event_bytes > max_event_record_bytes) break;
    }
    return std::span(waiting_).first(count);
}

void DeliveryBuffer::complete_transformation(const DeliverySettings& settings,
                                             const std::vector<ProcessedRecord>& results) {
    for (std::size_t i = 0; i < results.size(); ++i)
        append(settings, waiting_[i], results[i].result, results[i].data);
    waiting_.erase(waiting_.begin(), waiting_.begin() + std::ssize(results));
}

void DeliveryBuffer::append(const DeliverySettings& settings, const FirehoseRecord& record,
                            ProcessedRecord::Result result, std::string_view data) {
    if (processed_.empty()) processed_since_ = waiting_since_;
    Flush& part = processed_[record.partition];
    if (part.offsets.empty()) {
        part.oldest_arrival = record.arrival;
        part.offsets[record.partition].first = record.offset;
    }
    part.offsets.begin()->second.last = record.offset;

    const auto write = [&](Output output, std::string_view bytes, std::string_view delimiter) {
        Flush::Content& content = part.content(output);
        content.bytes.append(bytes).append(delimiter);
        ++content.records;
        processed_bytes_ += bytes.size() + delimiter.size();
    };

    if (result == ProcessedRecord::Result::ok) write(Output::data, data, settings.delimiter);
    if (result == ProcessedRecord::Result::failed) write(Output::errors, data, {});
    if (settings.backup) write(Output::backup, record.data, {});
    waiting_bytes_ -= record.data.size();
}

Flush DeliveryBuffer::take_flush() {
    Flush flush;
    for (auto& [partition, part] : std::exchange(processed_, {})) {
        if (flush.offsets.empty() || part.oldest_arrival < flush.oldest_arrival)
            flush.oldest_arrival = part.oldest_arrival;
        flush.offsets.merge(part.offsets);
        for (const Output output : all_outputs) {
            flush.content(output).bytes += part.content(output).bytes;
            flush.content(output).records += part.content(output).records;
        }
    }

    processed_bytes_ = 0;
    return flush;
}

std::size_t DeliveryBuffer::bytes() const {
    return waiting_bytes_ + processed_bytes_;
}

base::Instant DeliveryBuffer::deadline(const DeliverySettings& settings) const {
    const base::Duration interval = std::max(settings.buffer_interval, min_flush_interval);
    if (!processed_.empty()) return processed_since_ + interval;
    return waiting_since_ +
           std::max(interval, settings.transformation ? settings.transformation->buffer_interval : interval);
}

} // namespace pipelines
