#pragma once
// ClusterImage: the cluster's metadata, built by replaying the metadata log. Every node has its own image and
// updates it in place, so the cost of a record does not depend on the cluster's size. Single-threaded and
// move-only. Source: KIP-631.

#include "base/types.h"
#include "kafka/metadata/acls.h"
#include "kafka/metadata/image_delta.h"
#include "kafka/metadata/partition_lookup.h"
#include "kafka/metadata/records.h"

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <unordered_map>
#include <vector>

namespace metadata {

/// A broker config that exists only while the broker is unregistered: the ID of its log directory.
inline constexpr const char* config_owner_key = "riparium.unregistered.directory.id";

using base::BrokerId;
using base::LeaderEpoch;
using base::Offset;
using base::PartitionIndex;
using base::TopicId;

struct Endpoint {
    std::string name; ///< The listener name.
    std::string host;
    std::uint16_t port = 0;
    std::int16_t security_protocol = 0;
    bool operator==(const Endpoint&) const = default;
};

struct FeatureRange {
    std::int16_t min = 0;
    std::int16_t max = 0;
    bool operator==(const FeatureRange&) const = default;
};

struct BrokerRegistration {
    BrokerId id;
    std::int64_t epoch = -1; ///< The offset of the record that registered this incarnation.
    base::Uuid incarnation_id;
    std::vector<Endpoint> endpoints;
    std::map<std::string, FeatureRange> features;
    std::optional<std::string> rack;
    bool fenced = true;
    bool in_controlled_shutdown = false;
    std::vector<base::Uuid> directories;
    std::optional<std::vector<base::Uuid>> cordoned_directories;

    /// Whether the broker may be a leader or an ISR member.
    bool active() const { return !fenced && !in_controlled_shutdown; }
    /// Whether all its log directories are closed to new partitions (KIP-1066).
    bool cordoned() const;
    /// Returns null if the broker has no such listener.
    const Endpoint* endpoint(std::string_view listener) const;
    bool operator==(const BrokerRegistration&) const = default;
};

struct ControllerRegistration {
    BrokerId id;
    base::Uuid incarnation_id;
    bool zk_migration_ready = false;
    std::vector<Endpoint> endpoints;
    std::map<std::string, FeatureRange> features;
    bool operator==(const ControllerRegistration&) const = default;
};

using Replicas = std::vector<BrokerId>;

struct PartitionInfo {
    Replicas replicas; ///< In assignment order. The first is the preferred leader.
    Replicas isr;      ///< Can be empty only if eligible leader replicas are enabled.
    BrokerId leader = base::no_broker;
    LeaderEpoch leader_epoch = base::no_epoch;
    std::int32_t partition_epoch = -1;
    bool recovering = false;             ///< leader_recovery_state: an unclean leader is still recovering.
    std::vector<base::Uuid> directories; ///< One per replica, or empty.
    Replicas adding, removing;
    Replicas elr; ///< Eligible leader replicas: not in the ISR, but complete up to the high watermark.
    /// Former ISR or ELR members that shut down uncleanly. An offline partition lists its last leader first.
    Replicas last_known_elr;
    bool operator==(const PartitionInfo&) const = default;
};

struct TopicInfo {
    std::string name;
    TopicId id;
    std::vector<PartitionInfo> partitions; ///< Indexed by partition number.
    bool operator==(const TopicInfo&) const = default;
};

class ClusterImage {
public:
    using Configs = std::map<std::string, std::string, std::less<>>;

    ClusterImage() = default;
    ClusterImage(ClusterImage&&) = default;
    ClusterImage& operator=(ClusterImage&&) = default;
    ClusterImage(const ClusterImage&) = delete;
    ClusterImage& operator=(const ClusterImage&) = delete;

    /// Replays the record at `offset`, written in `epoch`, and adds its changes to `delta`. Records in a
    /// metadata transaction are buffered until it ends. Returns CORRUPT_MESSAGE and changes nothing if the
    /// record contradicts the image, such as a partition of an unknown topic.
    base::Result<> apply(const MetadataRecord& record, Offset offset, LeaderEpoch epoch, ImageDelta& delta);

    const std::map<BrokerId, BrokerRegistration>& brokers() const { return brokers_; }
    const std::map<BrokerId, ControllerRegistration>& controllers() const { return controllers_; }
    /// Keyed by topic name.
    const std::map<std::string, TopicInfo, std::less<>>& topics() const { return topics_; }
    const std::map<ConfigResource, Configs>& configs() const { return configs_; }
    /// Finalized feature levels, including metadata.version.
    const std::map<std::string, std::int16_t, std::less<>>& features() const { return features_; }

    /// These lookups return null if nothing is found.
    const BrokerRegistration* broker(BrokerId id) const;
    const TopicInfo* topic(std::string_view name) const;
    const TopicInfo* topic(TopicId id) const;
    const PartitionInfo* partition(TopicId id, PartitionIndex index) const;
    /// The overrides of a resource; empty when there are none.
    const Configs& configs_of(ConfigResourceType type, std::string_view name) const;

    /// Builds the PartitionLookup and maintains it from now on. Only controllers need it.
    void enable_lookup();
    /// Null without enable_lookup().
    const PartitionLookup* lookup() const { return lookup_.get(); }

    std::int16_t feature_level(std::string_view name) const;
    std::int64_t next_producer_id() const { return next_producer_id_; }
    std::size_t partition_count() const { return partition_count_; }
    bool in_transaction() const { return in_transaction_; }
    /// Returns the topic names that equal `unified` after replacing '.' with '_' (topic_names.h).
    const std::set<std::string>& topics_colliding_with(const std::string& unified) const;

    /// The offset and epoch of the last applied record, or -1 before the first.
    Offset last_offset() const { return last_offset_; }
    LeaderEpoch last_epoch() const { return last_epoch_; }

    /// Sorted pairs of entity type and name. A missing name is the default entity.
    using QuotaEntity = std::vector<std::pair<std::string, std::optional<std::string>>>;
    using QuotaKey = std::pair<QuotaEntity, std::string>;
    const std::map<QuotaKey, ClientQuotaRecord>& quotas() const { return quotas_; }
    /// A user name and Kafka's numeric id of a SCRAM mechanism.
    using ScramKey = std::pair<std::string, std::int8_t>;
    const std::map<ScramKey, UserScramCredentialRecord>& scram_credentials() const { return scram_; }
    /// Delegation tokens by id.
    const std::map<std::string, DelegationTokenRecord>& tokens() const { return tokens_; }
    const AclTable& acls() const { return acls_; }

    /// Returns the records that rebuild this image, in Kafka's snapshot order. Records of an open transaction
    /// are excluded.
    std::vector<RecordToWrite> snapshot_records() const;

    /// Compares the content of two images, ignoring their offsets.
    bool same_content(const ClusterImage& other) const;

private:
    struct Replay;

    base::Result<> replay(const MetadataRecord& record, ImageDelta& delta);

    std::map<BrokerId, BrokerRegistration> brokers_;
    std::map<BrokerId, ControllerRegistration> controllers_;
    std::map<std::string, TopicInfo, std::less<>> topics_;
    std::unordered_map<TopicId, TopicInfo*> topics_by_id_;
    std::map<std::string, std::set<std::string>> colliding_;
    std::map<ConfigResource, Configs> configs_;
    std::map<std::string, std::int16_t, std::less<>> features_;
    std::int64_t next_producer_id_ = 0;
    std::optional<ProducerIdsRecord> producer_ids_;
    std::size_t partition_count_ = 0;

    // Kept so that a snapshot can write them again.
    AclTable acls_;
    std::map<ScramKey, UserScramCredentialRecord> scram_;
    std::map<QuotaKey, ClientQuotaRecord> quotas_;
    std::map<std::string, DelegationTokenRecord> tokens_;
    std::optional<ZkMigrationStateRecord> zk_migration_;

    bool in_transaction_ = false;
    std::vector<MetadataRecord> transaction_records_;
    std::unique_ptr<PartitionLookup> lookup_;
    Offset last_offset_{-1};
    LeaderEpoch last_epoch_ = base::no_epoch;
};

/// The limit on a partition index. It bounds the memory that a corrupt log can make us allocate.
inline constexpr std::int32_t max_partitions = 1'000'000;

/// Returns the record that creates this partition.
PartitionRecord partition_record(TopicId topic, PartitionIndex index, const PartitionInfo& partition);

/// Whether the broker leads at least one partition.
bool leads_any_partition(const ClusterImage& image, BrokerId broker);

/// Conversions between wire-format broker ids and BrokerId.
std::vector<std::int32_t> to_wire_ids(const Replicas& replicas);
Replicas to_replicas(const std::vector<std::int32_t>& numbers);

} // namespace metadata
