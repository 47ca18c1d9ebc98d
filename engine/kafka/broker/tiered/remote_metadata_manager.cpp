#include "kafka/broker/tiered/remote_metadata_manager.h"

#include "base/log.h"
#include "kafka/broker/background_work.h"
#include "kafka/broker/broker_calls.h"
#include "kafka/broker/broker_context.h"
#include "kafka/broker/controller_channel/controller_channel.h"
#include "kafka/metadata/remote_log_metadata_topic.h"
#include "kafka/wire/messages/admin/topics.h"

#include <algorithm>
#include <utility>

namespace broker {

using kafka::ErrorCode;
using metadata::remote_log_metadata_topic;

namespace {

/// The numbers are Kafka's defaults. Brokers that are down get replicas too.
wire::CreateTopicsRequest::CreatableTopic new_remote_metadata_topic(const metadata::ClusterImage& image) {
    constexpr std::int32_t partitions = 50;
    constexpr std::ptrdiff_t replicas = 3;
    const auto usable =
        std::ranges::count_if(image.brokers(), [](const auto& entry) { return !entry.second.cordoned(); });

    wire::CreateTopicsRequest::CreatableTopic topic;
    topic.name = remote_log_metadata_topic;
    topic.num_partitions = partitions;
    topic.replication_factor = static_cast<std::int16_t>(std::clamp<std::ptrdiff_t>(usable, 1, replicas));

    const auto set = [&](std::string_view key, std::string_view value) {
        topic.configs.emplace_back().name = key;
        topic.configs.back().value = value;
    };
    for (const auto& [key, value] : metadata::remote_log_metadata_configs) set(key, value);
    set("min.insync.replicas", usable >= replicas ? "2" : "1");
    return topic;
}

} // namespace

RemoteMetadataManager::RemoteMetadataManager(BrokerContext& broker)
    : broker_(broker), calls_(std::make_shared<BrokerCalls>(broker)) {}

RemoteMetadataManager::~RemoteMetadataManager() {
    calls_->stop();
}

std::int32_t RemoteMetadataManager::partition_count() const {
    const metadata::TopicInfo* topic = broker_.image().topic(remote_log_metadata_topic);
    return topic ? static_cast<std::int32_t>(topic->partitions.size()) : 0;
}

void RemoteMetadataManager::create_topic() {
    if (topic_exists() || std::exchange(creating_, true)) return;

    const auto request = std::make_shared<wire::CreateTopicsRequest>();
    request->timeout_ms = 30'000;
    request->topics.push_back(new_remote_metadata_topic(broker_.image()));

    const auto response = std::make_shared<wire::CreateTopicsResponse>();
    broker_.channel().call_controller(
        request, response, [this, response, alive = std::weak_ptr(alive_)](const base::Result<>& called) {
            if (alive.expired()) return;

            creating_ = false;
            if (!called)
                creation_error_ = called.error().detail;
            else if (!response->topics.empty())
                creation_error_ = response->topics[0].error_message.value_or("");
        });
}

MetadataPartitionClient& RemoteMetadataManager::client(std::int32_t index) {
    const auto apply = [this, index, count = partition_count()](base::Bytes value) {
        if (const auto applied = cache_.apply(value, index, count); !applied) {
            base::log::debug("broker", "skipped a record of {}-{}: {}", remote_log_metadata_topic, index,
                             applied.error().detail);
        }
    };
    return clients_.try_emplace(index, broker_, *calls_, index, apply).first->second;
}

void RemoteMetadataManager::complete_later(Callback done, base::Result<> result) {
    broker_.background().yield([done = std::move(done), result = std::move(result)] { done(result); });
}

void RemoteMetadataManager::sync(const tiering::TopicIdPartition& partition, Callback done) {
    if (!broker_.channel().caught_up()) {
        return complete_later(std::move(done),
                              base::Error(ErrorCode::replica_not_available, "The broker is starting."));
    }
    if (!topic_exists()) return complete_later(std::move(done), {});
    client(tiering::metadata_partition(partition, partition_count())).submit({}, std::move(done));
}

void RemoteMetadataManager::sync_all(Callback done) {
    struct Progress {
        std::int32_t left;
        Callback done;
        base::Result<> result;
    };

    const auto progress = std::make_shared<Progress>(Progress{partition_count(), std::move(done), {}});
    for (std::int32_t index = 0; index < partition_count(); ++index) {
        client(index).submit({}, [progress](base::Result<> result) {
            if (!result) progress->result = std::move(result);
            if (--progress->left == 0) progress->done(progress->result);
        });
    }
}

void RemoteMetadataManager::write(const std::vector<tiering::MetadataRecord>& records, Callback done) {
    if (!topic_exists()) {
        create_topic();
        const std::string why =
            fmt::format("{} does not exist yet. {}", remote_log_metadata_topic, creation_error_);
        return complete_later(std::move(done), base::Error(ErrorCode::replica_not_available, why));
    }

    MetadataPartitionClient::Values values;
    for (const tiering::MetadataRecord& record : records) values.push_back(tiering::encode(record));
    client(tiering::metadata_partition(tiering::partition_of(records.front()), partition_count()))
        .submit(std::move(values), std::move(done));
}

} // namespace broker
