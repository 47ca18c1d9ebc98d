#pragma once
// Admin operations on thousands of resources, in as few requests as brokers accept. Threading and retries are
// those of ClusterClient. The arguments must outlive the operation.

#include "kafka/client/admin/acls.h"
#include "kafka/client/admin/quotas.h"
#include "kafka/security/scram.h"

#include <set>

namespace client {

/// The items that the cluster rejected, by topic name. The other items have succeeded. The operation itself
/// fails only if a request could not be completed.
using Rejections = std::map<std::string, base::Error>;

Awaitable<base::Result<Rejections>> create_topics(const ClusterClient& cluster,
                                                  const std::vector<NewTopic>& topics, bool validate_only);
Awaitable<base::Result<Rejections>> delete_topics(const ClusterClient& cluster,
                                                  const std::vector<std::string>& names);
/// `totals` holds the new partition count of each topic.
Awaitable<base::Result<Rejections>> grow_topics(const ClusterClient& cluster,
                                                const std::map<std::string, std::int32_t>& totals,
                                                bool validate_only);
Awaitable<base::Result<Rejections>> alter_topic_configs(const ClusterClient& cluster,
                                                        const std::map<std::string, ConfigChanges>& changes,
                                                        bool validate_only);

struct TopicShape {
    std::int32_t partitions = 0;
    std::int16_t replication_factor = 0; ///< The smallest, because a reassignment adds replicas for a while.
    bool internal = false;
    bool has_offline_partition = false;
    /// No partition has a full ISR, so `replication_factor` may count replicas that a reassignment is adding.
    bool may_count_added_replicas = true;
    std::set<std::int32_t> brokers; ///< Those that hold a replica.

    TopicShape() = default;
};
/// Lists all topics, as `broker` knows them if it is given and reachable.
Awaitable<base::Result<std::map<std::string, TopicShape>>>
list_topic_shapes(const ClusterClient& cluster, std::optional<std::int32_t> broker);

/// By topic, the smallest replication factor that its moving partitions had before their reassignment
/// (KIP-455). It needs an active controller.
Awaitable<base::Result<std::map<std::string, std::int16_t>>>
list_factors_before_reassignment(const ClusterClient& cluster);

/// Lists the registered brokers, including the fenced ones (KIP-1073). Older brokers than Kafka 4.0 omit
/// those, and the result is empty if DescribeCluster is refused.
Awaitable<base::Result<std::vector<Node>>> list_registered_brokers(const ClusterClient& cluster);

struct TopicOverrides {
    std::map<std::string, std::map<std::string, std::string>> by_topic; ///< Without sensitive values.
    Rejections rejections;

    TopicOverrides() = default;
};
Awaitable<base::Result<TopicOverrides>> describe_topic_overrides(const ClusterClient& cluster,
                                                                 const std::vector<std::string>& names,
                                                                 std::optional<std::int32_t> broker);

/// A value sets a limit; nullopt removes it.
using QuotaChanges = std::map<ClientQuotaEntity, std::map<std::string, std::optional<double>>>;
using QuotaRejections = std::map<ClientQuotaEntity, base::Error>;
Awaitable<base::Result<QuotaRejections>> alter_quotas(const ClusterClient& cluster,
                                                      const QuotaChanges& changes, bool validate_only);

/// These two return the first rejection as the error.
Awaitable<base::Result<>> create_many_acls(const ClusterClient& cluster, const std::vector<Acl>& acls);
Awaitable<base::Result<>> delete_exact_acls(const ClusterClient& cluster, const std::vector<Acl>& acls);

/// Deletes one of a user's SCRAM credentials. A missing one is not an error.
Awaitable<base::Result<>> delete_credential(const ClusterClient& cluster, const std::string& user,
                                            security::ScramMechanism mechanism);

} // namespace client
