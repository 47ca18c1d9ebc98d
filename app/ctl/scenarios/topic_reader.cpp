#include "app/ctl/scenarios/topic_reader.h"

#include "app/ctl/kafka_client.h"
#include "app/ctl/records/record_schemas.h"
#include "app/ctl/scenarios/step_runner.h"

#include <fmt/format.h>

namespace ctl {

TopicReader::TopicReader(const std::string& data_dir, const ApplicationTopics& topics)
    : selection_(parse_command_line({"topic", "list", "--data-dir", data_dir}).call) {
    if (topics.id_field != "key") id_path_ = serde::JsonPath::parse(topics.id_field);
    if (!topics.where.empty()) {
        filter_ =
            std::make_shared<serde::Filter>(std::get<serde::Filter>(serde::Filter::parse(topics.where)));
    }
}

TopicReader::~TopicReader() = default;

void TopicReader::disconnect() {
    client_.reset();
}

base::Result<> TopicReader::connect() {
    if (client_) return {};
    auto connected = connect_client(selection_, {});
    if (!connected) return base::Error(base::ErrorCategory::unavailable, "The cluster does not respond.");
    client_ = std::move(*connected);
    return {};
}

base::Result<PartitionOffsets> TopicReader::end_offsets(const std::string& topic) {
    PartitionOffsets ends;
    if (topic.empty()) return ends;
    if (const auto connected = connect(); !connected) return connected.error();

    const auto listed = client_->wait((*client_)->list_offsets(topic, {}, client::latest));
    if (!listed) {
        return base::Error(listed.error(),
                           fmt::format("Cannot read the offsets of {}: {}", topic, listed.error().detail));
    }

    for (const client::PartitionOffset& it : *listed) ends[it.partition] = it.offset;
    return ends;
}

base::Result<> TopicReader::read(const std::string& topic, bool is_filtered,
                                 const std::function<void(const client::ScanRecord&)>& use) {
    base::Result<> result = connect();
    if (!result) return result;

    client::ScanQuery query;
    query.topic = topic;
    query.start = client::ScanQuery::Start::oldest;
    query.read_committed = true;
    query.schemas = schemas_ = make_schema_resolver(selection_);
    query.where = is_filtered ? filter_ : nullptr;
    query.on_record = use;

    client_->scan(std::move(query), [&](const client::ScanPage& page) {
        if (page.failure) {
            result =
                base::Error(*page.failure, fmt::format("Cannot read {}: {}", topic, page.failure->detail));
        }
        if (is_interrupted()) result = base::Error(base::ErrorCategory::aborted, "The run was interrupted.");
        return result.has_value();
    });
    return result;
}

serde::Decoded TopicReader::decode(const client::ScanRecord& record, bool key, std::size_t limit) const {
    const auto& part = key ? record.key : record.value;
    if (!part) return {};
    const auto header =
        serde::find_schema_header(record.headers, key ? serde::RecordPart::key : serde::RecordPart::value);
    return serde::Decoder().decode(part->bytes(), {&schemas_->cache(), header}, limit);
}

std::optional<std::string> TopicReader::id_of(const client::ScanRecord& record) const {
    constexpr std::size_t whole = serde::Decoder::max_text_bytes;
    if (!id_path_) return record.key ? std::optional(decode(record, true, whole).text) : std::nullopt;
    if (!record.value) return std::nullopt;

    const std::string_view text = base::as_text(record.value->bytes());
    const auto parsed =
        serde::JsonTree::parse(text.starts_with('{') ? std::string(text) : decode(record, false, whole).text);
    const auto* tree = std::get_if<serde::JsonTree>(&parsed);
    const auto node = tree ? id_path_->find(*tree) : std::nullopt;
    return node ? std::optional(tree->value(*node)) : std::nullopt;
}

base::Result<PartitionOffsets> TopicReader::record_ends(const std::string& topic) {
    PartitionOffsets ends;
    if (topic.empty()) return ends;
    const auto done = read(
        topic, false, [&](const client::ScanRecord& record) { ends[record.partition] = record.offset + 1; });
    if (!done) return done.error();
    return ends;
}

base::Result<> TopicReader::read_inputs(const std::string& topic, PartitionOffsets from, PartitionOffsets to,
                                        DeliveryAudit& audit) {
    return read(topic, true, [&](const client::ScanRecord& record) {
        if (record.offset < from[record.partition] || record.offset >= to[record.partition]) return;
        if (const auto id = id_of(record)) {
            audit.add_input(*id,
                            record.key ? std::optional(base::as_text(record.key->bytes())) : std::nullopt,
                            {record.offset, record.partition});
        }
    });
}

base::Result<> TopicReader::read_outputs(const std::string& topic, PartitionOffsets& from,
                                         DeliveryAudit& audit) {
    return read(topic, false, [&](const client::ScanRecord& record) {
        std::int64_t& next = from[record.partition];
        has_output_with_id_ = has_output_with_id_ || id_of(record);
        if (record.offset < next) return;
        next = record.offset + 1;
        if (const auto id = id_of(record)) audit.add_output(*id, {record.offset, record.partition});
    });
}

std::string TopicReader::describe(const std::string& topic, RecordPlace place) {
    std::string text = fmt::format("{}, partition {}, offset {}", topic, place.partition, place.offset);
    if (!connect()) return text;

    client::ScanQuery query;
    query.topic = topic;
    query.partitions = {place.partition};
    query.start = client::ScanQuery::Start::offset;
    query.start_value = place.offset;
    query.limit = 1;
    query.schemas = schemas_ = make_schema_resolver(selection_);

    client_->scan(std::move(query), [&](const client::ScanPage& page) {
        for (const client::ScanRecord& record : page.records) {
            text += fmt::format("\nKey: {}\nValue: {}", decode(record, true, 200).text,
                                decode(record, false, 1000).text);
        }
        return page.records.empty();
    });
    return text;
}

} // namespace ctl
