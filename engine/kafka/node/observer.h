#pragma once
// The interface through which nodes report their state. Several loops may call it at once, so an observer
// must be thread-safe and fast, and must not call back. Nodes report changes at most every 50 ms.

#include "api/events/events.h"
#include "base/types.h"
#include "base/uuid.h"
#include "kafka/security/scram.h"
#include "metrics/sample.h"

#include <chrono>
#include <optional>
#include <string>
#include <vector>

namespace capture {
class RequestCapture;
}

namespace node {

/// A partition's state, reported by its leader.
struct PartitionReport {
    std::string topic;
    base::TopicId topic_id;
    std::int32_t partition = 0;
    std::int64_t log_start_offset = 0;
    std::int64_t high_watermark = 0;
    std::int64_t last_stable_offset = 0;
    std::int64_t log_end_offset = 0;
    std::int64_t size = 0;
    double bytes_in_rate = 0;
    double records_in_rate = 0;
    std::optional<std::int64_t> last_record_ms;
    std::int32_t leader_epoch = -1;             ///< Identifies late reports from a former leader.
    std::int64_t epoch_start = 0;               ///< The log end offset when this leader took over.
    std::vector<api::ReplicaProgress> progress; ///< The followers' positions.
    bool damaged = false;    ///< A coordinator could not load this partition, so its ids are not served.
    bool unreadable = false; ///< A fetch hit a part of the log that cannot be read.
    std::optional<api::RemoteLogState> remote;           ///< Set if the topic is tiered.
    std::map<std::int32_t, std::int64_t> epoch_starts{}; ///< The first offset of each leader epoch after 0.
};

/// A leader has given up a partition in a controlled shutdown, a preferred election or a reassignment.
struct HandoverReport {
    std::string topic;
    base::TopicId topic_id;
    std::int32_t partition = 0;
    std::int32_t broker = -1;
    std::int32_t leader_epoch = -1; ///< The epoch of the next leader.
    std::int64_t log_end_offset = 0;
    /// The offset after the last record that it committed or acknowledged. Producers retry the later ones.
    std::int64_t acknowledged_end = 0;
};

/// A group's state, reported by its coordinator. Compute lag from the end offsets in PartitionReport.
struct GroupReport {
    /// A consumer of thousands of partitions commits constantly, and each report lists all partitions.
    static constexpr std::chrono::milliseconds interval{1000};

    struct Partition {
        std::string topic;
        std::int32_t partition = 0;
        std::int64_t committed = -1;    ///< The committed offset, or -1 if there is none.
        std::int32_t member = -1;       ///< The assigned member's index in `members`, or -1.
        std::int32_t leader_epoch = -1; ///< Of the commit, or -1.
    };
    struct Member {
        std::string id;
        std::optional<std::string> instance_id;
        std::string client_id;
        std::string host;
    };
    std::string id;
    std::string type;  ///< "classic", "consumer", "share" or "streams"
    std::string state; ///< Kafka's state name. "Dead" means that the group was deleted.
    std::string protocol_type;
    std::string protocol;        ///< the assignor
    std::int32_t generation = 0; ///< The group epoch, in the consumer protocol.
    std::vector<Member> members;
    std::vector<Partition>
        partitions; ///< Committed or assigned, sorted. A share group has one for each member of a partition.
};

struct BrokerReport {
    base::BrokerId id;
    api::NodeState state = api::NodeState::offline;
    std::int32_t leaders = 0;
    std::int32_t connections = 0;
    std::int64_t disk_used = 0;
    bool disk_full = false;   ///< Writes fail for lack of space, whatever filled the disk.
    bool volume_full = false; ///< The logs have reached the enforced storage size.
    bool cordoned = false;
    std::int64_t bytes_in_total = 0;
    std::int64_t bytes_out_total = 0;
    std::int64_t records_in_total = 0;
    double bytes_in_rate = 0;
    double bytes_out_rate = 0;
    double records_in_rate = 0;
    std::vector<api::ClientTraffic> clients;
    std::vector<PartitionReport> partitions; ///< Led by this broker; only changed ones.
    std::vector<GroupReport> groups;         ///< Coordinated by this broker; only changed ones.
};

/// One topic's state in the metadata image.
struct TopicReport {
    struct Partition {
        std::int32_t leader = -1;
        std::int32_t leader_epoch = -1;
        std::vector<std::int32_t> replicas;
        std::vector<std::int32_t> isr;
        std::int32_t partition_epoch = -1;
        std::vector<std::int32_t> adding, removing; ///< Replicas of an ongoing reassignment.
        std::vector<std::int32_t> eligible;         ///< eligible leader replicas
    };
    std::string name;
    base::TopicId id;
    std::vector<Partition> partitions;
    std::string cleanup_policy;
    std::int64_t retention_ms = -1;
    std::int64_t retention_bytes = -1;
    std::int32_t configs_overridden = 0;
    std::int32_t min_insync_replicas = 1;
    std::int64_t segment_bytes = 0;
    std::int64_t segment_ms = 0;
    bool remote_storage = false;
    std::int64_t local_retention_ms = -2;
    std::int64_t local_retention_bytes = -2;
};

/// A broker as the controller sees it.
struct BrokerStatusReport {
    base::BrokerId id;
    api::NodeState state = api::NodeState::offline; ///< fenced or online
    /// Why it was just fenced. `unknown` if that happened earlier or at the broker's own request.
    api::StateReason reason = api::StateReason::unknown;
    std::int32_t session_ms = 0; ///< The session timeout, for session_expired.
};

struct MetadataReport {
    std::vector<TopicReport> topics;                         ///< new or changed
    std::vector<std::pair<std::string, base::TopicId>> gone; ///< Deleted topics.
    std::vector<BrokerStatusReport> brokers;
    /// The SCRAM users that have changed. A deleted user has no credentials.
    std::map<std::string, security::ScramCredentials> users;
    bool has_all_users = false;                             ///< `users` replaces all earlier reports.
    std::optional<api::AuthorizationSummary> authorization; ///< Set if it may have changed.
};

struct ControllerReport {
    base::BrokerId id;
    api::NodeState state = api::NodeState::offline;
    bool active = false;
    std::int32_t epoch = -1;
    std::int64_t log_end_offset = 0;
    std::int64_t high_watermark = 0;
    api::QuorumRole role = api::QuorumRole::unknown;
};

class Observer {
public:
    virtual ~Observer() = default;
    virtual void broker(const BrokerReport& report) = 0;
    virtual void controller(const ControllerReport& report) = 0;
    /// Only the active controller calls this.
    virtual void metadata(const MetadataReport& report) = 0;
    virtual void event(api::EventBody what) = 0;
    virtual void handed_over(const HandoverReport&) {}
    /// Whether electing `broker` only resumes a partition after a crash of the whole cluster: the broker was
    /// in sync at the crash, all replicas that were are running, and the partition has had no leader since.
    virtual bool resumes_after_crash(const api::PartitionKey&, base::BrokerId /*broker*/) const {
        return false;
    }
    virtual void granted(const api::AccessGranted&) {}
    /// Receives a sample from each broker once a second.
    virtual void measured(metrics::Sample&&) {}
    /// Returns the request capture, or null if there is none.
    virtual capture::RequestCapture* request_capture() { return nullptr; }
};

} // namespace node
