#pragma once
// Commands that read or apply all the resources that a cluster document can declare. They work with any Kafka
// cluster. Values only; any thread.

#include "api/commands/quota_commands.h"
#include "api/commands/security_commands.h"
#include "api/documents/resolved_template.h"
#include "api/rows/layout.h"
#include "serde/schema/definition.h"

#include <span>

namespace api {

/// A topic's first records, generated from a template.
struct TemplateSeed {
    ResolvedTemplate records;
    std::int32_t count = 1;

    std::string description() const { return std::to_string(count) + " of template " + records.source.name; }
};

struct TopicSpec {
    std::string name;
    std::int32_t partitions = -1;              ///< -1 uses the broker's default, and matches any count.
    std::int16_t replication_factor = -1;      ///< -1 uses the broker's default, and matches any factor.
    std::map<std::string, std::string> config; ///< Topic-level overrides only.
    std::string seed; ///< The absolute path of a JSON Lines file with the topic's first records, or empty.
    std::optional<TemplateSeed> seed_template{}; ///< Instead of `seed`.

    /// Names the seed in a plan. It is empty without a seed, and while the seed lacks a schema.
    std::string writable_seed() const {
        return seed_template && !seed_template->records.next_request() ? seed_template->description() : seed;
    }
};

struct UserSpec {
    std::string name;
    ScramMechanism mechanism = ScramMechanism::sha_512;
    std::string password_env; ///< The environment variable that holds the password.
    /// Filled from the caller's environment just before a plan or an apply. It is never saved or returned.
    std::optional<std::string> password;
};

/// One version of a subject. The versions of a subject are listed oldest first.
struct SchemaSpec {
    std::string subject;
    serde::SchemaDefinition definition; ///< The text of a schema file is read when the document is loaded.
    /// The number by which other declared schemas reference this one, or 0. The registry may assign another.
    std::int32_t version = 0;
    std::optional<serde::CompatibilityLevel> compatibility; ///< The subject's level.
    std::string file; ///< The absolute path of the schema file, or empty if the text is inline.
    std::optional<bool> validate_new_schemas{}; ///< The subject's setting, as in SchemaSettings.
};

/// A connector of the default worker group.
struct ConnectorSpec {
    std::string name;
    std::map<std::string, std::string> config; ///< Without secrets.
    /// By configuration key, the environment variable that holds a secret.
    std::map<std::string, std::string> config_env;
    /// By configuration key. Filled like UserSpec::password, and never saved or returned.
    std::map<std::string, std::string> secrets;
};

/// SQL statements that create streams, tables and persistent queries.
struct SqlScriptSpec {
    std::string text; ///< The text of a file is read when the document is loaded.
    std::string file; ///< The absolute path of the SQL file, or empty if the text is inline.
};

/// A local function, an event source mapping or a Firehose stream of the cluster's AWS account.
struct PipelineSpec {
    std::string name;    ///< For a mapping, "FUNCTION from TOPIC".
    std::string request; ///< The JSON of the request that creates it, without the cluster's ARN.
};

/// An unset list is not declared, or could not be read. It is neither compared nor pruned.
struct ClusterResources {
    std::optional<std::vector<TopicSpec>> topics;
    std::optional<std::vector<UserSpec>> users;
    std::optional<std::vector<Acl>> acls;
    std::optional<std::vector<Quota>> quotas;
    /// Where a document declares each resource and field, by location_key() of api/documents/resource_diff.h.
    /// A value such as "shop.yaml:12: topics[0].partitions" starts the errors about that field.
    std::map<std::string, std::string> locations{};
    std::optional<std::vector<SchemaSpec>> schemas{};
    std::optional<std::vector<ConnectorSpec>> connectors{};
    std::optional<std::vector<SqlScriptSpec>> sql{};
    /// Sorted topics that SQL streams and tables use. Neither they nor their subjects are pruned.
    std::vector<std::string> retained_topics{};
    std::optional<std::vector<PipelineSpec>> functions{}, mappings{}, firehose{};
    std::optional<std::vector<serde::RecordTemplate>> templates{};
};

/// The contents of a `.riparium` document.
struct ClusterDocument {
    std::optional<ClusterLayout> layout; ///< Unset if the document declares no AZs.
    ClusterResources resources;
};

struct TopicPlacement {
    /// By partition, the brokers that hold its replicas. The first is the preferred leader.
    std::vector<std::vector<std::int32_t>> replicas;
    /// Only of a coordinator's topic, which has no TopicSpec: the overrides that decide its availability.
    std::map<std::string, std::string> config{};
};
/// By topic. Documents do not store it.
using ReplicaPlacement = std::map<std::string, TopicPlacement>;

enum class ResourceType {
    topic,
    user,
    acl,
    quota,
    schema,
    connector,
    sql,
    function,
    mapping,
    firehose,
    record_template
};

/// One list of ClusterResources, for code that treats them all alike.
struct ResourceList {
    ResourceType type;
    std::string_view type_name;
    int (*size)(const ClusterResources&); ///< Returns -1 if the list is unset.
    void (*reset)(ClusterResources&);
    std::string_view clone_note; ///< If set, a clone omits the list, and this says why.
};
/// In the order of ResourceType.
std::span<const ResourceList> resource_lists();

/// One setting that differs. An unset value is not set on that side.
struct FieldChange {
    std::string field; ///< Such as "partitions" or "config.retention.ms".
    std::optional<std::string> before, after;
    bool operator==(const FieldChange&) const = default;
};

/// A step of a plan, or a difference between two clusters.
struct ResourceChange {
    enum class Action {
        create,
        update,
        remove,
        keep,      ///< It is not declared and pruning is off, or `note` warns of a difference that stays.
        impossible ///< Such as fewer partitions. `note` says why, and nothing is applied.
    };
    Action action = Action::create;
    ResourceType type = ResourceType::topic;
    std::string name; ///< For an ACL or a quota, its description. For a schema, its subject.
    std::vector<FieldChange> fields;
    std::string note;
    bool operator==(const ResourceChange&) const = default;
};

// ---- commands

/// Reads the resources, without internal topics and secrets.
struct DumpResources {
    using Response = struct ResourcesResponse;
    static constexpr Permissions permissions{}; ///< They differ from step to step.
    static constexpr Effect effect = Effect::reads;
};
/// Computes what ApplyResources would do, and changes nothing.
struct PlanResources {
    using Response = struct PlanResponse;
    static constexpr Permissions permissions{}; ///< They differ from step to step.
    static constexpr Effect effect = Effect::reads;
    ClusterResources resources;
    bool prune = false; ///< Also delete the resources that are not declared.
};
/// Makes the cluster match `resources`. Response: PlanResponse with the steps that were carried out,
/// and the warnings.
struct ApplyResources {
    using Response = struct PlanResponse;
    static constexpr Permissions permissions{}; ///< They differ from step to step.
    ClusterResources resources;
    bool prune = false;
    /// The plan that the user confirmed. If set, the command fails rather than destroy anything else.
    std::optional<std::vector<ResourceChange>> confirmed;
    /// Accepts an existing topic that has more partitions or another replication factor than declared.
    bool tolerate_drift = false;
    /// Only for a new clone. The replicas are moved there last, and no plan shows that.
    ReplicaPlacement placement{};

    Impact impact() const;
    Refresh refresh() const { return {{PollKind::metadata, PollKind::topic_configs}, ""}; }
};

// ---- responses

/// A part of a dump that could not be read because of an outage.
struct DumpGap {
    /// `jobs` are connectors, SQL statements and pipelines, which a clone does not have.
    enum class Part { brokers, resources, jobs };
    Part part = Part::resources;
    std::string message;
};

/// How a cluster deviates from its placement at the moment. Partitions are named like "orders-0".
struct PlacementStatus {
    std::vector<std::int32_t> offline_brokers;
    /// Only of the declarable topics and of the coordinators' topics.
    std::vector<std::string> offline, under_replicated, led_by_other_replica, reassigning;
    std::vector<std::string> unread; ///< Sentences about the details of the placement that are unknown.
};

struct ResourcesResponse {
    ClusterResources resources;
    /// The brokers by rack, as the cluster reports them. It need not be a valid layout for a local cluster.
    std::vector<AzLayout> azs;
    std::map<std::string, std::string> broker_config; ///< The brokers' non-default settings, without secrets.
    std::vector<std::string> warnings;                ///< Why a list is unset or incomplete.
    std::optional<ClusterLayout> layout{};            ///< Only of a local cluster, without secrets.
    /// By topic, the keys of the overrides that a local cluster would reject.
    std::map<std::string, std::vector<std::string>> foreign_configs{};
    std::vector<DumpGap> gaps{}; ///< See check_complete() in api/documents/dump_gaps.h.
    /// Includes the internal topics. A moving partition has the replicas from before its reassignment.
    ReplicaPlacement placement{};
    PlacementStatus status{};
    bool brokers_are_controllers = false; ///< KRaft's combined mode.
};
struct PlanResponse {
    std::vector<ResourceChange> changes;
};

using ResourceCommands = base::TypeList<DumpResources, PlanResources, ApplyResources>;
template <base::ListedIn<ResourceCommands> T>
inline constexpr bool is_command<T> = true;

using ResourceResponses = base::TypeList<ResourcesResponse, PlanResponse>;
template <base::ListedIn<ResourceResponses> T>
inline constexpr bool is_response<T> = true;

} // namespace api
