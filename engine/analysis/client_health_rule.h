#pragma once
// The one rule that judges a client's health, from what the brokers have seen of it. Ages are whole seconds
// before now. Pure; any thread.

#include "api/commands/client_health.h"

namespace api {

/// Something that has happened to a client repeatedly.
struct Occurrences {
    static constexpr std::int32_t window_s = 10;
    std::int64_t count = 0;          ///< 0 if it has not happened.
    std::int64_t age_s = 0;          ///< The age of the last occurrence.
    std::int32_t recent_seconds = 0; ///< In how many of the last `window_s` seconds it happened.
};

/// A topic that the client produces to, or else fetches or looks up.
struct TopicEvidence {
    std::string topic;
    bool produces = false;
    std::optional<std::int64_t> success_age_s; ///< When records were last acknowledged or fetched.
    Occurrences errors;
    kafka::ErrorCode last_error = kafka::ErrorCode::none;
    std::int64_t unavailable = 0; ///< Partitions that would leave this client's requests unanswered.
    std::int64_t outage_s = 0;    ///< For how long there have been such partitions.
    std::int32_t broker = -1;     ///< As in ClientHealth.
    std::string az;
};

/// An unreachable broker that has left a request of the client unanswered.
struct StallEvidence {
    std::int32_t broker = -1;
    std::string az;               ///< As in ClientHealth.
    std::int64_t age_s = 0;       ///< The age of the first such request.
    std::int64_t wait_age_s = 0;  ///< When the client last waited, rather than having closed the connection.
    bool carried_records = false; ///< The client produced to it or fetched from it shortly before.
    bool in_metadata = false;     ///< The last metadata that the client received lists the broker.
};

/// A group that the client is active in, and that falls behind.
struct GroupEvidence {
    std::string group;
    std::int64_t lag = 0;
};

struct ClientEvidence {
    /// A client that used a topic or a broker this shortly before an outage is assumed to be waiting for it.
    static constexpr std::int64_t in_use_s = 30;
    bool connected = true;            ///< It has a connection, perhaps to a broker that does not respond.
    bool left = false;                ///< It closed its last connection to a broker that responds.
    bool planned = false;             ///< A rolling restart or a reassignment is moving leaders.
    bool auto_creates_topics = false; ///< As in ClientHealth.
    std::optional<std::int64_t> activity_age_s; ///< When it last fetched, or had records acknowledged.
    std::optional<AccessRefused> denial; ///< The latest, unless the same operation has succeeded since.
    Occurrences denials, misdirected, throttles;
    std::int32_t throttle_ms = 0;
    std::vector<TopicEvidence> topics;
    std::vector<StallEvidence> stalls;
    std::vector<GroupEvidence> groups;
};

/// Returns the worst state, and among its causes the first in the order of ClientCause. `since_ms` is not
/// set.
ClientHealth health_of(const ClientEvidence& client);

} // namespace api
