#pragma once
// The health of one client, as judged by analysis/client_health_rule.h. Values only; any thread.

#include "api/events/security_events.h"
#include "base/error_code.h"

namespace api {

/// From best to worst.
enum class ClientState {
    disconnected, ///< It has left, and nothing failed shortly before.
    healthy,
    degraded, ///< It makes progress, but slowly or only in part.
    failing,
};

/// The comments name the members of ClientHealth that are set.
enum class ClientCause {
    none,
    denied,      ///< Authentication or authorization failed `amount` times: `denial`
    errors,      ///< `amount` responses had an error: `topic`, `error`
    no_response, ///< `amount` partitions of `topic` cannot respond, or else only `broker` cannot: `az`
    lag_growing, ///< `group` is `amount` records behind, and falls further behind.
    retrying,    ///< It keeps sending requests to brokers that are not the leader.
    throttled,   ///< A quota delays its requests by `amount` milliseconds.
};

struct ClientHealth {
    ClientState state = ClientState::healthy;
    ClientCause cause = ClientCause::none;
    std::int64_t amount = 0;
    std::string topic, group;
    kafka::ErrorCode error = kafka::ErrorCode::none;
    std::int32_t broker = -1;            ///< An unreachable broker that the partitions depend on, or -1.
    std::string az;                      ///< That broker's AZ, if it is cut off.
    std::optional<AccessRefused> denial; ///< The latest one.
    std::int64_t since_ms = 0;           ///< The wall time at which the cause appeared.
    bool has_exited = false;             ///< It has left or stopped trying, so the cause is in the past.
    bool auto_creates_topics = false;    ///< If it misses a topic: the brokers' auto.create.topics.enable.

    bool misses_topic() const { return error == kafka::ErrorCode::unknown_topic_or_partition; }
};

} // namespace api
