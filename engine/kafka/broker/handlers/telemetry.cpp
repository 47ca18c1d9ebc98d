// GetTelemetrySubscriptions (API 71) and PushTelemetry (72), handled as by a broker without a client metrics
// plugin: it subscribes to no metrics and does not advertise these APIs. Source: KIP-714.

#include "kafka/wire/messages/admin/telemetry.h"
#include "base/crc32c.h"
#include "kafka/broker/broker_context.h"
#include "kafka/broker/handlers/handlers.h"
#include "kafka/metadata/configs/configs.h"
#include "kafka/node/codes.h"

#include <algorithm>

namespace broker {

using kafka::ErrorCode;

namespace {

constexpr std::int32_t push_interval_ms = 300'000;
/// Codec ids in Kafka's order of preference. 0 means no compression.
constexpr std::int8_t accepted_codecs[] = {4, 3, 1, 2};
constexpr std::int8_t last_codec = 4;

/// Hashes the subscription and the client instance id, so that a change to either yields a new id.
std::int32_t subscription_of(const base::Uuid& client) {
    constexpr std::string_view nothing_every_five_minutes = "[]300000";
    const std::uint64_t mixed = std::hash<base::Uuid>()(client);
    const auto hash = static_cast<std::uint32_t>(mixed >> 32U) ^ static_cast<std::uint32_t>(mixed);
    return static_cast<std::int32_t>(base::crc32c(base::as_bytes(nothing_every_five_minutes)) ^ hash);
}

std::int32_t max_telemetry_bytes(const BrokerContext& broker) {
    const auto layers = metadata::config_layers(broker.image(), broker.config().id, broker.config().settings);
    return static_cast<std::int32_t>(metadata::broker_integer("telemetry.max.bytes", layers));
}

ErrorCode validate_push_request(const BrokerContext& broker, const wire::PushTelemetryRequest& pushed) {
    if (pushed.client_instance_id.is_zero()) return ErrorCode::invalid_request;
    if (pushed.subscription_id != subscription_of(pushed.client_instance_id))
        return ErrorCode::unknown_subscription_id;
    if (pushed.compression_type < 0 || pushed.compression_type > last_codec)
        return ErrorCode::unsupported_compression_type;
    const auto size = static_cast<std::int64_t>(pushed.metrics.size());
    return size > max_telemetry_bytes(broker) ? ErrorCode::telemetry_too_large : ErrorCode::none;
}

} // namespace

void handle_get_telemetry_subscriptions(BrokerContext& broker, node::Request request) {
    wire::GetTelemetrySubscriptionsRequest body;
    if (!request.read(body)) return;

    wire::GetTelemetrySubscriptionsResponse response;
    response.client_instance_id =
        body.client_instance_id.is_zero() ? base::Uuid::random(broker.rng()) : body.client_instance_id;
    response.subscription_id = subscription_of(response.client_instance_id);
    response.accepted_compression_types.assign(std::begin(accepted_codecs), std::end(accepted_codecs));
    response.push_interval_ms = push_interval_ms;
    response.telemetry_max_bytes = max_telemetry_bytes(broker);
    response.delta_temporality = true;

    request.reply(response);
}

void handle_push_telemetry(BrokerContext& broker, node::Request request) {
    wire::PushTelemetryRequest body;
    if (!request.read(body)) return;
    wire::PushTelemetryResponse response;
    response.error_code = node::to_wire(validate_push_request(broker, body));
    request.reply(response);
}

} // namespace broker
