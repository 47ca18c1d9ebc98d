#pragma once
// The inputs and outputs of the group coordinator. Plain values; any thread.

#include "base/clock.h"
#include "base/error_code.h"
#include "kafka/groups/rebalance_trace.h"
#include "kafka/records/builder.h"
#include "kafka/wire/messages/groups/consumer_groups.h"
#include "kafka/wire/messages/groups/group_admin.h"
#include "kafka/wire/messages/groups/group_offsets.h"
#include "kafka/wire/messages/groups/groups.h"
#include "kafka/wire/messages/groups/share_group_offsets.h"
#include "kafka/wire/messages/groups/share_groups.h"
#include "kafka/wire/messages/groups/streams_groups.h"

#include <algorithm>
#include <functional>
#include <limits>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

namespace groups {

/// The current time: monotonic for timers, and wall time for records and display.
struct Now {
    base::Instant instant{};
    base::TimestampMs wall = 0;
};

/// The settings of a streams group with Kafka's defaults: group.streams.* of the broker, or the group's
/// streams.*.
struct StreamsSettings {
    std::int32_t session_timeout_ms = 45'000;                        ///< session.timeout.ms
    std::int32_t heartbeat_interval_ms = 5000;                       ///< heartbeat.interval.ms
    std::int32_t assignment_interval_ms = 1000;                      ///< assignment.interval.ms
    std::int32_t initial_delay_ms = 3000;                            ///< initial.rebalance.delay.ms
    std::int32_t standby_replicas = 0;                               ///< num.standby.replicas
    std::size_t max_size = std::numeric_limits<std::int32_t>::max(); ///< max.size
    bool operator==(const StreamsSettings&) const = default;
};

/// Broker settings with Kafka's defaults.
struct Settings {
    base::Duration initial_rebalance_delay = std::chrono::seconds(3); ///< group.initial.rebalance.delay.ms
    std::int32_t min_session_timeout_ms = 6000;                       ///< group.min.session.timeout.ms
    std::int32_t max_session_timeout_ms = 1'800'000;                  ///< group.max.session.timeout.ms
    std::size_t max_size = std::numeric_limits<std::int32_t>::max();  ///< group.max.size
    std::size_t max_offset_metadata = 4096;                           ///< offset.metadata.max.bytes
    base::Duration commit_timeout = std::chrono::seconds(5);          ///< offsets.commit.timeout.ms
    std::int64_t offsets_retention_ms = 7LL * 24 * 3600 * 1000;       ///< offsets.retention.minutes
    base::Duration retention_check = std::chrono::minutes(10);        ///< offsets.retention.check.interval.ms
    std::int64_t restored_ms = 0; ///< When a snapshot was restored. No offset counts as older than that.

    // Consumer protocol settings: group.consumer.*
    std::int32_t consumer_session_timeout_ms = 45'000;                        ///< session.timeout.ms
    std::int32_t consumer_heartbeat_interval_ms = 5000;                       ///< heartbeat.interval.ms
    std::int32_t consumer_assignment_interval_ms = 1000;                      ///< assignment.interval.ms
    std::size_t consumer_max_size = std::numeric_limits<std::int32_t>::max(); ///< max.size
    std::vector<std::string> consumer_assignors{"uniform", "range"}; ///< assignors: the default first
    bool consumer_upgrade = true;   ///< migration.policy: a non-empty classic group may be upgraded.
    bool consumer_downgrade = true; ///< A group is downgraded when its last consumer-protocol member leaves.

    StreamsSettings streams{};
};

/// Per-group overrides (consumer.*). An unset value means that the broker's setting applies.
struct GroupOverrides {
    std::optional<std::int32_t> session_timeout_ms, heartbeat_interval_ms;
};

/// Case-insensitive comparison.
inline bool equals_ignore_case(std::string_view a, std::string_view b) {
    const auto lower = [](char c) { return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c; };
    return std::ranges::equal(a, b, {}, lower, lower);
}

/// Applies a ListGroups filter. An empty filter matches everything.
inline bool matches_filter(const std::vector<std::string>& filter, std::string_view word) {
    return filter.empty() || std::ranges::any_of(filter, [word](const std::string& entry) {
               return equals_ignore_case(entry, word);
           });
}

/// The caller's id for a request. The response carries the same id.
using Token = std::uint64_t;

/// Which topics the sender of a request may see. The coordinator keeps it while the sender is a member.
struct TopicAccess {
    std::string principal; ///< Identifies the permissions: equal principals get equal `may_describe` results.
    std::function<bool(std::string_view topic)> may_describe; ///< If unset, every topic is allowed.
};

/// The context of a request.
struct Caller {
    Token token = 0;
    std::int16_t version = 0; ///< The API version of the request.
    std::string client_id;
    std::string client_host; ///< In Kafka's format, such as "/127.0.0.1".
    std::string new_id;      ///< A unique string for building a new member id.
    TopicAccess access = {}; ///< Set for ConsumerGroupHeartbeat only.
};

/// The DeleteGroups result for one group.
struct Deleted {
    kafka::ErrorCode code = kafka::ErrorCode::none;
};

struct StreamsHeartbeatResult {
    wire::StreamsGroupHeartbeatResponse response;
    /// The missing internal topics. The broker creates them with the permissions of the member.
    std::vector<wire::StreamsTopicInfo> topics_to_create;
};

using CoordinatorResponse =
    std::variant<wire::JoinGroupResponse, wire::SyncGroupResponse, wire::OffsetCommitResponse,
                 wire::OffsetDeleteResponse, wire::ConsumerGroupHeartbeatResponse, Deleted,
                 wire::ShareGroupHeartbeatResponse, wire::AlterShareGroupOffsetsResponse,
                 wire::DeleteShareGroupOffsetsResponse, StreamsHeartbeatResult>;
struct OutgoingResponse {
    Token token = 0;
    CoordinatorResponse response;
};

/// The producer of a transactional batch.
struct Producer {
    std::int64_t id = -1;
    std::int16_t epoch = -1;
};

/// Records to write as one batch. Pass the id to Coordinator::stored() when the write completes.
struct Append {
    std::uint64_t id = 0;
    std::vector<records::KeyValue> records;
    std::optional<Producer> transaction; ///< Unset for a non-transactional batch.
};

/// A non-empty group that this coordinator has just loaded.
struct LoadedGroup {
    std::string group;
    std::int32_t members = 0; ///< The number of members whose heartbeats it awaits.
};

/// The work that the caller must carry out, in this order.
struct Ready {
    std::vector<Append> append;
    std::vector<OutgoingResponse> responses;
    // For monitoring:
    std::vector<LoadedGroup> taken_over;
    std::vector<Rebalance> rebalances; ///< Completed rebalances.
};

} // namespace groups
