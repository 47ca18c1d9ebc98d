#include "kafka/capture/frames.h"

#include "kafka/wire/api_table.h"
#include "kafka/wire/codec.h"
#include "kafka/wire/limits.h"
#include "kafka/wire/messages/fetch.h"
#include "kafka/wire/messages/groups/share_fetch.h"
#include "kafka/wire/messages/produce.h"
#include "kafka/wire/registry.h"
#include "platform/descriptor.h"

#include <algorithm>

namespace capture {

namespace {

using Kept = api::Frame::Kept;
constexpr std::size_t max_kept_record_bytes = 512;

/// Requests that can contain secrets: authentication, credentials, delegation tokens and configs.
bool request_has_secrets(std::int16_t api) {
    constexpr std::int16_t apis[] = {33, 36, 39, 40, 44, 51, 58};
    return std::ranges::count(apis, api) > 0;
}

bool response_has_secrets(std::int16_t api) {
    return api == 36 || api == 38 || api == 41;
}

std::vector<base::Byte> copy_first_bytes(std::span<const base::Buffer> parts, std::size_t limit) {
    std::vector<base::Byte> bytes;
    for (const base::Buffer& part : parts) {
        const std::size_t at = bytes.size(), wanted = std::min(part.size(), limit - at);
        if (!part.is_in_file()) {
            bytes.insert(bytes.end(), part.data(), part.data() + wanted);
        } else if (wanted > 0) {
            bytes.resize(at + wanted);
            if (platform::read_some_at(part.file().descriptor, &bytes[at], wanted, part.file().position) < 0)
                bytes.resize(at);
        }
    }

    return bytes;
}

void truncate_record_bytes(wire::Records& records) {
    if (records.size() > max_kept_record_bytes)
        records.parts = {base::Buffer::of(copy_first_bytes(records.parts, max_kept_record_bytes))};
}

api::Frame frame_of(std::size_t size, const base::Buffers& parts) {
    const std::size_t left = base::total_size(parts);
    const Kept kept = left > max_kept_bytes ? Kept::beginning : left < size ? Kept::records_cut : Kept::whole;
    return {static_cast<std::int64_t>(size), kept, copy_first_bytes(parts, max_kept_bytes)};
}

template <class Response>
base::Buffers encode_with_truncated_records(Response response, const base::Buffers& frame,
                                            std::int16_t version) {
    for (auto& topic : response.responses)
        for (auto& partition : topic.partitions) truncate_record_bytes(partition.records);
    return wire::encode_response(base::load_be<std::int32_t>(frame[0].data()), response, version);
}

/// Decodes the first record batch's header. Source: Kafka's documentation, "Record Batch".
void inspect_first_batch(wire::Field& records, base::Bytes frame, bool flexible) {
    struct Part {
        const char* name;
        std::size_t size;
        const char* about;
    };

    // clang-format off
    constexpr Part parts[] = {
        {"base_offset", 8, "Offset of the batch's first record, assigned by the leader."},
        {"batch_length", 4, "Size of the batch after this field, in bytes."},
        {"partition_leader_epoch", 4, "The leader epoch in which the batch was appended."},
        {"magic", 1, "The version of the format."},
        {"crc", 4, "CRC-32C of all that follows."},
        {"attributes", 2, "Bits 0 to 2: the codec; 3: log append time; 4: transactional; 5: control."},
        {"last_offset_delta", 4, "The last offset minus the base offset."},
        {"base_timestamp", 8, "Timestamp of the first record, in milliseconds since 1970."},
        {"max_timestamp", 8, "The largest record timestamp in the batch."},
        {"producer_id", 8, "ID of the idempotent producer, or -1."},
        {"producer_epoch", 2, "Fences older instances of that producer."},
        {"base_sequence", 4, "Sequence number of the first record, used to detect duplicates."},
        {"record_count", 4, "Records in this batch."},
    };

    // clang-format on
    constexpr std::size_t header = 61;
    if (records.end - records.begin < header + sizeof(std::int32_t) + 1) return;

    std::size_t at = records.begin + (flexible ? 0 : sizeof(std::int32_t));
    while (flexible && frame[at++] >= 0x80 && at <= records.begin + sizeof(std::int32_t))
        continue; // Skip the varint length.

    records.kind = wire::FieldKind::structure;
    for (const auto& [name, size, about] : parts) {
        const std::int64_t value =
            base::load_be<std::int64_t>(&frame[at + size - 8]) << (64 - 8 * size) >> (64 - 8 * size);
        records.children.push_back(
            {name, wire::FieldKind::number, at, at + size, about,
             std::to_string(std::string_view(name) == "crc" ? value & 0xffffffff : value)});
        at += size;
    }

    records.children.push_back({"rest", wire::FieldKind::records, at, records.end,
                                "The records (possibly compressed) and any further batches.", "..."});
}

/// Converts positions in the body to positions in the frame.
void to_frame_positions(base::Bytes frame, wire::Field& field, std::size_t body, bool flexible) {
    field.begin += body;
    field.end += body;
    for (wire::Field& one : field.children) to_frame_positions(frame, one, body, flexible);
    if (field.kind == wire::FieldKind::records) inspect_first_batch(field, frame, flexible);
}

wire::Field inspect_frame(const api::Frame& frame, wire::Message& header, std::int16_t header_version,
                          std::unique_ptr<wire::Message> body, std::int16_t version) {
    wire::Field whole;
    if (frame.bytes.empty()) return whole;

    const auto bytes = base::Buffer::copy_of(frame.bytes);
    whole.children.emplace_back(wire::inspect(bytes, header_version, header).root).name = "header";
    if (!body || !body->info().versions.contain(version)) return whole;

    const std::size_t at = whole.children[0].end;
    wire::Field& read = whole.children.emplace_back(wire::inspect(bytes.slice(at), version, *body).root);
    read.name = "body";

    // The field at the truncation point has no value.
    if (frame.kept == Kept::header)
        std::erase_if(read.children, [](const wire::Field& one) { return one.value.empty(); });
    to_frame_positions(frame.bytes, read, at, version >= body->info().flexible_since);
    return whole;
}

bool is_flexible(const api::Exchange& exchange) {
    const wire::ApiInfo* info = wire::api_info(exchange.api);
    return info && exchange.version >= info->api.flexible_since;
}

/// `list` is the name of the nearest enclosing array.
void find_topics(const wire::Field& field, std::string_view list,
                 const std::function<void(const wire::Field&)>& found) {
    const bool of_topics = list == "topics" || list == "topic_data" || list == "responses";
    const bool names_one = field.name == "topic" || field.name == "topic_name" || field.name == "topic_id" ||
                           (of_topics && field.name == "name") || list.ends_with("topic_names");
    if (names_one && !field.value.empty()) found(field);
    for (const wire::Field& one : field.children)
        find_topics(one, field.kind == wire::FieldKind::array ? field.name : list, found);
}

void find_error_and_throttle(const wire::Field& field, api::Exchange& exchange) {
    if (field.name == "throttle_time_ms") exchange.throttle_ms = std::atoi(field.value.c_str());
    if (field.name.ends_with("error_code") && exchange.error == kafka::ErrorCode::none)
        exchange.error = static_cast<kafka::ErrorCode>(std::atoi(field.value.c_str()));
    for (const wire::Field& one : field.children) find_error_and_throttle(one, exchange);
}

} // namespace

api::Frame capture_request_frame(const base::Buffer& frame, std::vector<base::Byte> reusable_buffer) {
    const auto api = base::load_be<std::int16_t>(frame.data());
    if (request_has_secrets(api)) {
        const auto parsed = wire::parse_request(frame);
        return {
            static_cast<std::int64_t>(frame.size()), Kept::header,
            copy_first_bytes({&frame, 1}, parsed && parsed->known ? frame.size() - parsed->body.size() : 8)};
    }

    if (frame.size() <= max_untruncated_bytes) {
        reusable_buffer.assign(frame.bytes().begin(), frame.bytes().end());
        return {static_cast<std::int64_t>(frame.size()), Kept::whole, std::move(reusable_buffer)};
    }
    if (api != wire::ProduceRequest::api.key) return frame_of(frame.size(), {frame});

    const auto parsed = wire::parse_request(frame);
    wire::ProduceRequest request;
    if (!parsed || !parsed->known ||
        !wire::decode_prefix(parsed->body, parsed->header.request_api_version, request, wire::client_limits))
        return frame_of(frame.size(), {frame});

    for (auto& topic : request.topic_data)
        for (auto& partition : topic.partition_data) truncate_record_bytes(partition.records);
    const wire::RequestHeader& header = parsed->header;
    return frame_of(frame.size(), wire::encode_request(header.correlation_id, header.client_id, request,
                                                       header.request_api_version));
}

api::Frame capture_response_frame(const api::Exchange& exchange, const base::Buffers& frame,
                                  const wire::Message* message) {
    const std::size_t size = base::total_size(frame);
    if (response_has_secrets(exchange.api)) { // These responses begin with the error code.
        const std::size_t harmless = sizeof(std::int32_t) + is_flexible(exchange) + sizeof(kafka::ErrorCode);
        return {static_cast<std::int64_t>(size), Kept::header, copy_first_bytes(frame, harmless)};
    }

    if (size <= max_untruncated_bytes) return frame_of(size, frame);
    if (const auto* fetch = dynamic_cast<const wire::FetchResponse*>(message))
        return frame_of(size, encode_with_truncated_records(*fetch, frame, exchange.version));
    if (const auto* share = dynamic_cast<const wire::ShareFetchResponse*>(message))
        return frame_of(size, encode_with_truncated_records(*share, frame, exchange.version));
    return frame_of(size, frame);
}

wire::Field inspect_request(const api::Exchange& exchange) {
    wire::RequestHeader header;
    return inspect_frame(exchange.request, header, is_flexible(exchange) ? 2 : 1,
                         wire::make_request(exchange.api), exchange.version);
}

wire::Field inspect_response(const api::Exchange& exchange) {
    constexpr std::int16_t api_versions = 18;
    wire::ResponseHeader header;
    return inspect_frame(exchange.response, header,
                         is_flexible(exchange) && exchange.api != api_versions ? 1 : 0,
                         wire::make_response(exchange.api), exchange.version);
}

const wire::Field* child(const wire::Field& field, std::string_view name) {
    const auto found = std::ranges::find(field.children, name, &wire::Field::name);
    return found == field.children.end() ? nullptr : &*found;
}

void add_topics(const wire::Field& message, const TopicNames& names, std::size_t limit,
                std::vector<std::string>& topics) {
    find_topics(message, {}, [&](const wire::Field& field) {
        if (topics.size() >= limit) return;
        const auto id = field.kind == wire::FieldKind::uuid ? base::Uuid::parse(field.value) : std::nullopt;
        std::string name = id ? names(*id) : field.value;
        if (!name.empty() && std::ranges::count(topics, name) == 0) topics.push_back(std::move(name));
    });
}

void fill_summary(api::Exchange& exchange, const TopicNames& names) {
    constexpr std::size_t limit = 32;
    const wire::Field response = inspect_response(exchange);
    add_topics(inspect_request(exchange), names, limit, exchange.topics);
    add_topics(response, names, limit, exchange.topics);
    find_error_and_throttle(response, exchange);
}

} // namespace capture
