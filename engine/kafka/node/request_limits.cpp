#include "kafka/node/request_limits.h"

#include "kafka/wire/api_table.h"

#include <string_view>
#include <vector>

namespace node {
namespace {

struct ElementLimit {
    std::string_view api;
    std::size_t max_elements;
};

/// APIs that handle costly elements in one step. The limits leave room for 10,000 topics or partitions,
/// the most that Kafka's controller changes at once. The exceptions are IncrementalAlterConfigs (8,000
/// topics) and the share state APIs, which only brokers use. Brokers are not limited.
constexpr ElementLimit element_limits[] = {
    {"Produce", 100'000},
    {"Fetch", 32'000},
    {"Metadata", 40'000},
    {"OffsetCommit", 40'000},
    {"OffsetFetch", 60'000},
    {"FindCoordinator", 20'000},
    {"AddPartitionsToTxn", 60'000},
    {"DeleteRecords", 60'000},
    {"TxnOffsetCommit", 60'000},
    {"DeleteGroups", 60'000},
    {"ShareFetch", 22'000},
    {"ShareAcknowledge", 60'000},
    {"ConsumerGroupHeartbeat", 40'000},
    {"ShareGroupHeartbeat", 40'000},
    {"StreamsGroupHeartbeat", 40'000},
    {"DescribeTopicPartitions", 20'000},
    {"CreateTopics", 40'000},
    {"CreatePartitions", 25'000},
    {"AlterPartitionReassignments", 50'000},
    {"ElectLeaders", 50'000},
    {"DeleteTopics", 30'000},
    {"AlterConfigs", 20'000},
    {"IncrementalAlterConfigs", 16'000},
    {"AlterClientQuotas", 30'000},
    {"CreateAcls", 12'000},
    {"DeleteAcls", 12'000},
    {"AlterUserScramCredentials", 20'000},
    {"DescribeUserScramCredentials", 20'000},
    {"DescribeQuorum", 12'000},
    {"UpdateFeatures", 12'000},
    {"ControllerRegistration", 12'000},
    {"WriteTxnMarkers", 20'000},
    {"InitializeShareGroupState", 6'000},
    {"ReadShareGroupState", 6'000},
    {"ReadShareGroupStateSummary", 12'000},
    {"WriteShareGroupState", 6'000},
    {"DeleteShareGroupState", 6'000},
};

} // namespace

wire::DecodeLimits request_limits(std::int16_t api_key) {
    static const auto by_key = [] {
        std::vector<wire::DecodeLimits> all(static_cast<std::size_t>(wire::api_table().back().api.key) + 1,
                                            wire::client_limits);
        for (const wire::ApiInfo& info : wire::api_table()) {
            for (const ElementLimit& limit : element_limits) {
                if (limit.api == info.name)
                    all[static_cast<std::size_t>(info.api.key)].max_elements = limit.max_elements;
            }
        }
        return all;
    }();

    const auto index = static_cast<std::size_t>(api_key);
    return index < by_key.size() ? by_key[index] : wire::client_limits;
}

} // namespace node
