#pragma once
// Pure functions over the resources of clusters and documents. Any thread.

#include "api/commands/resource_commands.h"
#include "base/result.h"

#include <functional>

namespace api {

/// Stands for the default entity of a quota, as in Kafka's tools.
inline constexpr std::string_view default_quota_entity = "<default>";

/// Returns "topic", "user", "acl", "quota" or "schema".
std::string_view resource_type_name(ResourceType type);
/// Returns "SCRAM-SHA-256" or "SCRAM-SHA-512".
std::string_view scram_mechanism_name(ScramMechanism mechanism);
/// These return the ResourceChange::name of an ACL and of a quota.
std::string acl_description(const Acl& acl);
std::string quota_description(const ClientQuotaEntity& entity);
/// The key in ClusterResources::locations of a resource, or of one of its fields.
std::string location_key(ResourceType type, std::string_view name, std::string_view field = {});
/// Prefixes `message` with the place where the document declares the field, or else the resource.
std::string located_message(const ClusterResources& resources, ResourceType type, std::string_view name,
                            std::string_view field, std::string_view message);

/// A FieldChange of a topic's override has this prefix, followed by Kafka's key.
inline constexpr std::string_view config_field_prefix = "config.";
/// Whether the step deletes a resource, an override, a limit or a credential.
bool deletes_something(const ResourceChange& change);
/// True unless the step is known not to have Effect::destroys.
bool can_destroy(const ResourceChange& change);
/// Fails with `invalid_argument` if `plan` has a destructive step that the user did not see in `confirmed`.
base::Result<> check_confirmed(const std::vector<ResourceChange>& plan,
                               const std::vector<ResourceChange>& confirmed);

/// Returns the steps that make `current` match `desired`, in the order in which they are applied. It is
/// empty, or has only `keep` entries, if there is nothing to do. Without `prune`, undeclared overrides,
/// limits and credentials of a declared resource stay too.
std::vector<ResourceChange> plan_changes(const ClusterResources& current, const ClusterResources& desired,
                                         bool prune);

/// A resource's settings by field name, and all resources of one type by name.
using ResourceFields = std::map<std::string, std::string>;
using ResourceTable = std::map<std::string, ResourceFields>;

/// The extension point of compare_resources() (base/extensions.h).
struct ComparedResource {
    template <class List>
    ComparedResource(ResourceType resource_type, std::optional<List> ClusterResources::* list,
                     ResourceTable (*table_of)(const List&))
        : type(resource_type), table([=](const ClusterResources& resources) {
              return resources.*list ? std::optional(table_of(*(resources.*list))) : std::nullopt;
          }) {}

    ResourceType type;
    std::function<std::optional<ResourceTable>(const ClusterResources&)> table;
};

/// Returns the differences, as if `right` were to replace `left`: `remove` is only in `left`, `create` is
/// only in `right`, and `update` differs.
std::vector<ResourceChange> compare_resources(const ClusterResources& left, const ClusterResources& right);

/// What a comparison knows about the brokers of a cluster or of a document's layout.
struct ComparedBrokers {
    std::map<std::string, std::size_t> count_by_az;
    std::map<std::string, std::string> config; ///< Only settings that shape what clients see. No secrets.
    bool is_document = false;                  ///< The settings that a document omits are not compared.
    std::map<std::int32_t, std::string> az_by_id{};
    ReplicaPlacement placement{}; ///< Empty for a document.
};
ComparedBrokers brokers_of(const ResourcesResponse& dump);
ComparedBrokers brokers_of(const ClusterLayout& layout);
/// Returns the differing fields, such as "brokers.us-east-1a" (a count) and "config.min.insync.replicas".
std::vector<FieldChange> compare_brokers(const ComparedBrokers& left, const ComparedBrokers& right);

/// Removes the topic configs that only older Kafka versions or other vendors have, so that their dumps can be
/// started locally. A misspelled key stays. Returns a warning, or an empty string if nothing was removed.
std::string drop_foreign_configs(ClusterResources& resources);

/// A cluster's dump as a document that can be started locally.
struct LocalDocument {
    ClusterDocument document;
    /// What had to be changed or left out, such as racks beyond three or settings that Riparium lacks.
    std::vector<std::string> notes;
    ReplicaPlacement placement{}; ///< Only of a clone, for ApplyResources.
};
/// For "Export": the resources are unchanged, and the layout is as close as a local cluster allows.
LocalDocument document_of(const ResourcesResponse& dump, const std::string& name);
/// For "Clone locally": the resources are also adapted so that applying them succeeds. Users are left out,
/// because their passwords are unknown.
LocalDocument clone_of(const ResourcesResponse& dump, const std::string& name);

} // namespace api
