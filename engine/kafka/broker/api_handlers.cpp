#include "kafka/broker/api_handlers.h"

#include "base/assert.h"
#include "kafka/broker/broker_context.h"
#include "kafka/broker/clients.h"
#include "kafka/broker/handlers/handlers.h"
#include "kafka/broker/quotas/client_accounting.h"
#include "kafka/broker/releases/api_history.h"
#include "kafka/metadata/kafka_release.h"

#include <algorithm>

namespace broker {
namespace {

constexpr node::ApiHandler<BrokerContext> broker_table[] = {
    // Produce versions 0 to 2 are advertised but never decoded: librdkafka before 2.11 disables compression
    // if the minimum version is higher.
    {0, {0, 13}, handle_produce},
    {1, {4, 18}, handle_fetch},
    {2, {1, 11}, handle_list_offsets},
    {3, {0, 13}, handle_metadata},
    {8, {2, 10}, handle_offset_commit},
    {9, {1, 10}, handle_offset_fetch},
    {10, {0, 6}, handle_find_coordinator},
    {11, {0, 9}, handle_join_group},
    {12, {0, 4}, handle_heartbeat},
    {13, {0, 5}, handle_leave_group},
    {14, {0, 5}, handle_sync_group},
    {15, {0, 6}, handle_describe_groups},
    {16, {0, 5}, handle_list_groups},
    {17, {0, 1}, handle_sasl_handshake},
    {18, {0, 4}, handle_api_versions},
    {19, {2, 7}, handle_forwarded},
    {20, {1, 6}, handle_forwarded},
    {21, {0, 2}, handle_delete_records},
    {22, {0, 5}, handle_init_producer_id},
    {23, {2, 4}, handle_offset_for_leader_epoch},
    {24, {0, 5}, handle_add_partitions_to_txn}, // Versions 4 and 5 are for brokers only.
    {25, {0, 4}, handle_add_offsets_to_txn},
    {26, {0, 5}, handle_end_txn},
    {27, {1, 2}, handle_write_txn_markers},
    {28, {0, 5}, handle_txn_offset_commit},
    {29, {1, 3}, handle_describe_acls},
    {30, {1, 3}, handle_forwarded},
    {31, {1, 3}, handle_forwarded},
    {32, {1, 4}, handle_describe_configs},
    {33, {0, 2}, handle_forwarded},
    {34, {1, 2}, handle_alter_replica_log_dirs},
    {35, {1, 5}, handle_describe_log_dirs},
    {36, {0, 2}, handle_sasl_authenticate},
    {37, {0, 3}, handle_forwarded},
    {38, {1, 3}, handle_change_delegation_token},
    {39, {1, 2}, handle_change_delegation_token},
    {40, {1, 2}, handle_change_delegation_token},
    {41, {1, 3}, handle_describe_delegation_token},
    {42, {0, 2}, handle_delete_groups},
    {43, {0, 2}, handle_forwarded},
    {44, {0, 1}, handle_forwarded},
    {45, {0, 1}, handle_forwarded},
    {46, {0, 0}, handle_forwarded},
    {47, {0, 0}, handle_offset_delete},
    {48, {0, 1}, handle_describe_client_quotas},
    {49, {0, 1}, handle_forwarded},
    {50, {0, 0}, handle_describe_user_scram_credentials},
    {51, {0, 0}, handle_forwarded},
    {55, {0, 2}, handle_forwarded},
    {57, {0, 2}, handle_forwarded},
    {60, {0, 2}, handle_describe_cluster},
    {61, {0, 0}, handle_describe_producers},
    {64, {0, 0}, handle_forwarded},
    {65, {0, 0}, handle_describe_transactions},
    {66, {0, 2}, handle_list_transactions},
    {68, {0, 1}, handle_consumer_group_heartbeat},
    {69, {0, 1}, handle_consumer_group_describe},
    // These two APIs are not advertised, because clients would then call them needlessly.
    {.key = 71, .versions = {0, 0}, .handle = handle_get_telemetry_subscriptions, .advertised = false},
    {.key = 72, .versions = {0, 0}, .handle = handle_push_telemetry, .advertised = false},
    {74, {0, 1}, handle_list_config_resources},
    {75, {0, 0}, handle_describe_topic_partitions},
    {76, {1, 1}, handle_share_group_heartbeat},
    {77, {1, 1}, handle_share_group_describe},
    {78, {1, 2}, handle_share_fetch},
    {79, {1, 2}, handle_share_acknowledge},
    {83, {0, 0}, handle_initialize_share_group_state},
    {84, {0, 0}, handle_read_share_group_state},
    {85, {0, 1}, handle_write_share_group_state},
    {86, {0, 0}, handle_delete_share_group_state},
    {87, {0, 1}, handle_read_share_group_state_summary},
    {88, {0, 0}, handle_streams_group_heartbeat},
    {89, {0, 0}, handle_streams_group_describe},
    {90, {0, 1}, handle_describe_share_group_offsets},
    {91, {0, 0}, handle_alter_share_group_offsets},
    {92, {0, 0}, handle_delete_share_group_offsets},
};

using BrokerApis = std::vector<node::ApiHandler<BrokerContext>>;

/// Removes the APIs and versions that a release lacks. Versions that Kafka 4.0 removed are not added back.
BrokerApis restricted_to(const ReleaseApis& release) {
    const std::string_view digits = release.max_versions;
    BrokerApis apis;
    for (node::ApiHandler<BrokerContext> api : broker_table) {
        const auto key = static_cast<std::size_t>(api.key);
        if (key >= digits.size() || digits[key] == '-') continue;

        const int highest = digits[key] <= '9' ? digits[key] - '0' : digits[key] - 'a' + 10;
        api.versions.max = std::min(api.versions.max, static_cast<std::int16_t>(highest));
        if (api.versions.max >= api.versions.min) apis.push_back(api);
    }

    return apis;
}

/// Adds the feature levels that clients act on. group.version 1 enables broker-side assignment (KIP-848).
/// With transaction.version 2 the Java producer lets brokers add partitions to its transactions (KIP-890).
void add_features(const metadata::ClusterImage& image, metadata::KafkaRelease release, std::int16_t version,
                  wire::ApiVersionsResponse& response) {
    constexpr std::int16_t first_version_with_min_zero = 4; // Older clients reject a minimum of 0.

    for (const auto& [name, range] : metadata::supported_features(release)) {
        auto& supported = response.supported_features.emplace_back();
        supported.name = name;
        supported.min_version =
            version >= first_version_with_min_zero ? range.min : std::max<std::int16_t>(range.min, 1);
        supported.max_version = range.max;

        const std::int16_t level = metadata::finalized_level(image, release, name);
        if (level == 0) continue;

        auto& finalised = response.finalized_features.emplace_back();
        finalised.name = name;
        finalised.min_version_level = level;
        finalised.max_version_level = level;
    }

    response.finalized_features_epoch = image.last_offset().value;
}

} // namespace

std::span<const node::ApiHandler<BrokerContext>> broker_apis() {
    return broker_table;
}

std::span<const node::ApiHandler<BrokerContext>> broker_apis(const metadata::KafkaRelease& release) {
    if (release.is_native()) return broker_table;

    static const std::vector<BrokerApis> tables = [] {
        std::vector<BrokerApis> all;
        for (const ReleaseApis& each : api_history()) all.push_back(restricted_to(each));
        return all;
    }();

    const auto found = std::ranges::find_if(api_history(), [&](const ReleaseApis& each) {
        return each.release == release.number && each.kraft == release.kraft;
    });
    RIPARIUM_ASSERT(found != api_history().end(), "every release that can be selected has a row");
    return tables[static_cast<std::size_t>(found - api_history().begin())];
}

void handle_api_versions(BrokerContext& broker, node::Request request) {
    const metadata::KafkaRelease release = is_internal_peer(request.connection())
                                               ? metadata::KafkaRelease()
                                               : metadata::release_of(broker.config().settings);
    auto result = node::build_api_versions(broker_apis(release), request);
    if (result.handled) return;

    if (result.response.error_code == 0) {
        broker.accounting().clients().record_software(request.connection(), request.header(),
                                                      result.request_body.client_software_name,
                                                      result.request_body.client_software_version);
    }
    if (result.response.error_code == 0)
        add_features(broker.image(), release, request.version(), result.response);

    request.reply(result.response);
}

} // namespace broker
