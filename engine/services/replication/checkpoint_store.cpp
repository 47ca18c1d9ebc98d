#include "services/replication/checkpoint_store.h"

#include "base/text.h"
#include "kafka/wire/messages/produce.h"
#include "kafka/wire/messages/producer_ids.h"
#include "services/replication/selection.h"

#include <charconv>
#include <fmt/format.h>

namespace replication {
namespace {

constexpr std::string_view run_key = "/run", producer_prefix = "/producer/", configs_prefix = "/configs/";

wire::ProduceRequest append_request(const std::vector<records::KeyValue>& records, std::int64_t now_ms) {
    records::BatchOptions options;
    options.codec = records::Codec::snappy;
    records::BatchBuilder builder(options);
    for (const records::KeyValue& record : records) {
        builder.add(now_ms, base::Bytes(record.key),
                    record.value ? std::optional(base::Bytes(*record.value)) : std::nullopt);
    }

    wire::ProduceRequest request;
    request.acks = -1;
    request.timeout_ms = 20'000;
    request.topic_data.emplace_back().name = checkpoint_topic;
    request.topic_data[0].partition_data.emplace_back().records =
        wire::Records::of(std::move(builder).build());
    return request;
}

std::int64_t appended_offset(const wire::ProduceResponse& response) {
    const std::string action = fmt::format("write to {} on the target", checkpoint_topic);
    if (response.responses.size() != 1 || response.responses[0].partition_responses.size() != 1)
        throw_error(base::Error(kafka::ErrorCode::corrupt_message, "the response is incomplete"), action);
    const auto& result = response.responses[0].partition_responses[0];
    if (result.error_code != 0) throw_error(result.error_code, action);
    return result.base_offset;
}

} // namespace

records::KeyValue key_value(std::string_view key, std::optional<std::vector<base::Byte>> value) {
    return {std::vector<base::Byte>(key.begin(), key.end()), std::move(value)};
}

PartitionRef CheckpointStore::locate() const {
    return target_.locate(std::string(checkpoint_topic), 0);
}

std::shared_ptr<BrokerLink> CheckpointStore::new_link() const {
    return target_.new_link(locate().leader);
}

void CheckpointStore::open() {
    if (opened_) return;

    if (!target_.find(checkpoint_topic)) create_topic();
    if (run_ < 0) run_ = append(run_key, "");
    load({});

    if (producer_id_ < 0) {
        allocate_producer_id();
        load({}); // Another run may have been first.
    }
    if (producer_id_ < 0)
        throw CopyError{fmt::format("Topic {} on the target lost a record.", checkpoint_topic), true};

    opened_ = true;
}

void CheckpointStore::create_topic() {
    client::NewTopic topic;
    topic.name = checkpoint_topic;
    topic.partitions = 1;
    topic.replication_factor =
        static_cast<std::int16_t>(std::min<std::size_t>(3, target_.metadata().nodes.size()));
    // The lag keeps the last checkpoints of a run that was superseded while its batches were in flight.
    topic.configs = {
        {"cleanup.policy", "compact"}, {"segment.bytes", "16777216"}, {"min.compaction.lag.ms", "600000"}};

    auto created = target_.loop().wait(target_.client().create_topic(topic));

    if (!created && !kafka::retriable(created.error().code) &&
        created.error().code != kafka::ErrorCode::topic_already_exists) {
        // Managed services restrict the replication factor and the segment size.
        topic.replication_factor = -1;
        topic.configs = {{"cleanup.policy", "compact"}};
        created = target_.loop().wait(target_.client().create_topic(topic));
    }

    if (!created && created.error().code != kafka::ErrorCode::topic_already_exists) {
        throw_error(created.error(),
                    fmt::format("create the checkpoint topic {} on the target", checkpoint_topic));
    }
    target_.refresh();
}

void CheckpointStore::allocate_producer_id() {
    wire::InitProducerIdRequest request;
    request.transaction_timeout_ms = 60'000;
    const auto response = target_.call<wire::InitProducerIdResponse>(locate().leader, request);
    if (response.error_code != 0)
        throw_error(response.error_code, "start an idempotent producer on the target");
    append(fmt::format("{}{}", producer_prefix, response.producer_id), "");
}

std::int64_t CheckpointStore::append(std::string_view key, std::optional<std::string> value) {
    std::vector<records::KeyValue> one(1, key_value(key, std::nullopt));
    if (value) one[0].value.emplace(value->begin(), value->end());
    return append(one);
}

std::int64_t CheckpointStore::append(const std::vector<records::KeyValue>& records) {
    return appended_offset(target_.call<wire::ProduceResponse>(
        locate().leader, append_request(records, target_.loop().clock().wall_ms()), max_version_by_name));
}

void CheckpointStore::save(const std::shared_ptr<BrokerLink>& link,
                           const std::vector<records::KeyValue>& records, std::weak_ptr<void> owner,
                           std::function<void()> on_saved) {
    target_.send<wire::ProduceResponse>(link, append_request(records, target_.loop().clock().wall_ms()),
                                        max_version_by_name, std::move(owner),
                                        [on_saved](const wire::ProduceResponse& response) {
                                            appended_offset(response);
                                            on_saved();
                                        });
}

void CheckpointStore::load(const CheckpointCallback& visit) {
    const std::vector<PartitionRef> partition(1, locate());

    std::vector<ReadRange> range(1);
    range[0].partition = partition[0];
    range[0].position = target_.list_offsets(partition, Cluster::Offset::log_start)[0];
    range[0].end = loaded_to_ = target_.list_offsets(partition, Cluster::Offset::high_watermark)[0];

    overridden_.clear();
    const auto reader =
        Fetcher::read_records(target_, std::move(range),
                              [&](std::size_t, const records::RecordView& record) { apply(record, visit); });
    target_.loop().run_until([&] { return reader->done(); });
}

std::shared_ptr<Fetcher> CheckpointStore::watch(CheckpointCallback visit) {
    std::vector<ReadRange> range(1);
    range[0].partition = locate();
    range[0].position = loaded_to_;
    return Fetcher::read_records(target_, std::move(range),
                                 [this, visit](std::size_t, const records::RecordView& record) {
                                     if (record.key && !base::as_text(*record.key).starts_with('/'))
                                         apply(record, visit);
                                 });
}

void CheckpointStore::apply(const records::RecordView& record, const CheckpointCallback& visit) {
    const std::string_view key = base::as_text(record.key.value_or(base::Bytes()));
    const base::Bytes value = record.value.value_or(base::Bytes());

    if (key.starts_with(producer_prefix)) {
        if (producer_id_ < 0)
            std::from_chars(key.data() + producer_prefix.size(), key.data() + key.size(), producer_id_);
    } else if (key.starts_with(configs_prefix)) {
        const std::string topic(key.substr(configs_prefix.size()));
        overridden_.erase(topic);
        for (const std::string& line : base::split(base::trimmed(base::as_text(value)), '\n')) {
            // Whoever can write to this topic must not get other configs altered with the copier's rights.
            if (!line.starts_with("message.timestamp.")) continue;

            const std::size_t equals = line.find('=');
            auto& original = overridden_[topic][line.substr(0, equals)];
            if (equals != std::string::npos) original = line.substr(equals + 1);
        }
    } else if (visit && record.value && !key.starts_with('/')) {
        const std::string source = fmt::format("A checkpoint of {} in {}", key, checkpoint_topic);
        visit(std::string(key), decode_checkpoint(value, source));
    }
}

void CheckpointStore::save_overridden_configs(const std::string& topic,
                                              const client::ConfigChanges& originals) {
    std::string lines;
    for (const auto& [name, value] : originals) lines += name + (value ? '=' + *value : "") + '\n';
    append(std::string(configs_prefix) + topic, originals.empty() ? std::nullopt : std::optional(lines));
    if (originals.empty())
        overridden_.erase(topic);
    else
        overridden_[topic] = originals;
}

} // namespace replication
