#include "analysis/client_health_rule.h"

#include <algorithm>

namespace api {
namespace {

/// Clients recover from a leader change well within this time, so anything shorter is not reported.
constexpr std::int32_t persistent_s = 3;
/// How long a failure is reported after the client has gone, so that the user can find why it exited.
/// The client is listed for that long.
constexpr std::int64_t after_exit_s = 300;
/// How long a client without a connection is assumed to keep trying an unreachable broker.
constexpr std::int64_t unseen_retries_s = 60;
/// A producer that got an error may send nothing until it refreshes its metadata (metadata.max.age.ms).
constexpr std::int64_t metadata_max_age_s = 300;
/// The longest default delay between attempts to connect: librdkafka's, with its jitter.
constexpr std::int64_t max_reconnect_delay_s = 15;

bool persists(const Occurrences& it) {
    return it.recent_seconds >= persistent_s;
}

bool is_active(const ClientEvidence& client) {
    return client.activity_age_s && *client.activity_age_s < persistent_s;
}

ClientHealth judge_denial(const ClientEvidence& client) {
    if (!client.denial) return {};

    const std::optional<Operation> operation = client.denial->operation;
    const bool moves_records = !operation || operation == Operation::read || operation == Operation::write;
    const bool blocks_producer = operation == Operation::write || operation == Operation::describe ||
                                 operation == Operation::idempotent_write;
    const bool silent_since = !client.activity_age_s || *client.activity_age_s >= client.denials.age_s - 1;
    const std::int64_t hold_s = !client.connected                 ? after_exit_s
                                : blocks_producer && silent_since ? metadata_max_age_s
                                                                  : Occurrences::window_s;
    if (client.denials.age_s >= hold_s) return {};

    return {.state = moves_records || !is_active(client) ? ClientState::failing : ClientState::degraded,
            .cause = ClientCause::denied,
            .amount = client.denials.count,
            .denial = client.denial};
}

ClientHealth judge_errors(const ClientEvidence& client, const TopicEvidence& topic) {
    const Occurrences& errors = topic.errors;
    if (errors.count == 0) return {};

    const bool retriable = kafka::retriable(topic.last_error);
    // Empty fetches are not counted as successes, so only a consumer's repeated errors prove a failure.
    const bool is_last_result = !topic.success_age_s || *topic.success_age_s > errors.age_s;
    const bool loses_records =
        topic.produces && (!retriable || (is_last_result && errors.age_s >= persistent_s));
    if (!loses_records && !persists(errors)) return {};

    // A client that merely looks up a missing topic can still do its work.
    const bool looks_up = !topic.produces && topic.last_error == kafka::ErrorCode::unknown_topic_or_partition;
    const bool fails = is_last_result && !(looks_up && is_active(client));

    const std::int64_t hold_s = !fails             ? Occurrences::window_s
                                : client.connected ? metadata_max_age_s
                                                   : after_exit_s;
    if (errors.age_s >= hold_s || (!fails && retriable && client.planned)) return {};

    return {.state = fails ? ClientState::failing : ClientState::degraded,
            .cause = ClientCause::errors,
            .amount = errors.count,
            .topic = topic.topic,
            .error = topic.last_error,
            .auto_creates_topics = client.auto_creates_topics};
}

/// Attempts to connect to an unreachable broker leave no trace, so the evidence is the client's silence.
ClientHealth judge_silence(const ClientEvidence& client, const TopicEvidence& topic) {
    if (client.left || topic.unavailable == 0 || topic.outage_s < persistent_s) return {};
    if (!topic.success_age_s || *topic.success_age_s > topic.outage_s + ClientEvidence::in_use_s) return {};

    const bool silent = *topic.success_age_s >= persistent_s;
    if (!silent && client.planned) return {};

    return {.state = silent ? ClientState::failing : ClientState::degraded,
            .cause = ClientCause::no_response,
            .amount = topic.unavailable,
            .topic = topic.topic,
            .broker = topic.broker,
            .az = topic.az};
}

/// After an election the partitions are available again, but not to a client that still waits for the former
/// leader. One that has stopped waiting tries the same broker until it refreshes its metadata.
ClientHealth judge_stall(const ClientEvidence& client, const StallEvidence& stall) {
    const bool waits = stall.wait_age_s < persistent_s;
    const bool retries = stall.carried_records && stall.in_metadata &&
                         stall.wait_age_s < (client.connected ? metadata_max_age_s : unseen_retries_s);
    if (stall.age_s < persistent_s || !(waits || (retries && !client.left))) return {};

    return {.state =
                stall.carried_records && !is_active(client) ? ClientState::failing : ClientState::degraded,
            .cause = ClientCause::no_response,
            .broker = stall.broker,
            .az = stall.az};
}

ClientHealth judge_lag(const GroupEvidence& group) {
    return {.state = ClientState::degraded,
            .cause = ClientCause::lag_growing,
            .amount = group.lag,
            .group = group.group};
}

} // namespace

ClientHealth health_of(const ClientEvidence& client) {
    ClientHealth worst{client.connected ? ClientState::healthy : ClientState::disconnected};
    const auto consider = [&worst](ClientHealth health) {
        if (health.cause != ClientCause::none && health.state > worst.state) worst = std::move(health);
    };

    consider(judge_denial(client));
    for (const TopicEvidence& topic : client.topics) consider(judge_errors(client, topic));
    for (const TopicEvidence& topic : client.topics) consider(judge_silence(client, topic));
    for (const StallEvidence& stall : client.stalls) consider(judge_stall(client, stall));
    for (const GroupEvidence& group : client.groups) consider(judge_lag(group));

    if (client.connected && !client.planned && persists(client.misdirected))
        consider({ClientState::degraded, ClientCause::retrying, client.misdirected.count});
    if (client.connected && persists(client.throttles))
        consider({ClientState::degraded, ClientCause::throttled, client.throttle_ms});

    // A client that cannot log in has no connection between its attempts.
    const bool is_locked_out = worst.denial && !worst.denial->operation;
    const bool is_gone = is_locked_out ? client.denials.age_s > max_reconnect_delay_s : client.left;
    worst.has_exited = worst.state > ClientState::healthy && !client.connected && is_gone;
    return worst;
}

} // namespace api
