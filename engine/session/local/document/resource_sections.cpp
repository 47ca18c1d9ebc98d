#include "session/local/document/resource_sections.h"

#include "api/acl_text.h"
#include "api/documents/resource_diff.h"
#include "api/rows/internal.h"
#include "base/extensions.h"
#include "base/secrets/secrets.h"
#include "base/text.h"
#include "kafka/metadata/client_quotas.h"
#include "kafka/metadata/topic_names.h"
#include "serde/templates/built_in_templates.h"
#include "serde/templates/template_renderer.h"
#include "serde/templates/template_section.h"

#include <algorithm>
#include <fmt/ranges.h>
#include <set>

namespace local {
namespace {

using ValueKind = DocumentNode::Kind;
using api::ClusterResources;
using api::ResourceType;

// ---- templates

void read_templates(const DocumentField& section, ClusterResources& resources) {
    resources.templates = serde::read_template_section(section);
}

void write_templates(const ClusterResources& resources, DocumentNode& root) {
    if (resources.templates) root.children.push_back(serde::template_section_node(*resources.templates));
}

// ---- topics

api::TemplateSeed read_template_seed(const DocumentField& field, const ClusterResources& resources) {
    constexpr std::size_t max_template_bytes_rendered = std::size_t{256} << 20U;
    field.expect_keys({"template", "count"});

    api::TemplateSeed seed;
    if (field["count"]) seed.count = static_cast<std::int32_t>(field["count"].integer(1, 1'000'000));

    std::span<const serde::RecordTemplate> declared;
    if (resources.templates) declared = *resources.templates;
    if (const auto found = serde::find_template(declared, field["template"].text()))
        seed.records.source = *found;
    else
        field["template"].fail(found.error().detail);

    if (serde::template_size(seed.records.source) * static_cast<std::size_t>(seed.count) >
        max_template_bytes_rendered) {
        field["count"].fail("this seed is too large: the template's size times the count is at most 256 MiB. "
                            "Send more with 'ripariumctl produce --template'.");
    }
    return seed;
}

api::TopicSpec read_topic(const DocumentField& item, const ClusterResources& resources) {
    constexpr std::int64_t max_partitions = 100'000;
    item.expect_keys({"name", "partitions", "replication_factor", "config", "seed"});

    api::TopicSpec topic;
    topic.name = item["name"].text();
    if (const auto valid = metadata::validate_topic_name(topic.name); !valid)
        item["name"].fail(valid.error().detail);
    if (api::is_internal_topic(topic.name))
        item["name"].fail("this name is reserved for internal topics. Choose another name.");

    if (const auto field = item["partitions"])
        topic.partitions = static_cast<std::int32_t>(field.integer(1, max_partitions));
    if (const auto field = item["replication_factor"])
        topic.replication_factor = static_cast<std::int16_t>(field.integer(1, INT16_MAX));
    if (const auto field = item["config"]) topic.config = field.settings();

    if (const auto field = item["seed"]; field.is(ValueKind::map))
        topic.seed_template = read_template_seed(field, resources);
    else if (field)
        topic.seed = field.text();

    if (topic.seed_template && topic.partitions > 0 &&
        topic.seed_template->records.source.partition_in(topic.name).value_or(0) >= topic.partitions)
        item["seed"].fail("the topic does not have the template's partition.");
    return topic;
}

void read_topics(const DocumentField& section, ClusterResources& resources) {
    constexpr std::size_t max_seed_template_bytes = std::size_t{16} << 20U;

    std::size_t seed_template_bytes = 0;      // Each seed has a copy of its template.
    std::map<std::string, std::string> names; // By the name with which Kafka detects collisions.
    auto& topics = resources.topics.emplace();

    for (const DocumentField& item : section.items()) {
        const api::TopicSpec& topic = topics.emplace_back(read_topic(item, resources));
        if (topic.seed_template)
            seed_template_bytes += serde::template_size(topic.seed_template->records.source);
        if (seed_template_bytes > max_seed_template_bytes)
            return item["seed"].fail("the templates of all seeds together have at most 16 MiB.");

        const auto [other, is_new] =
            names.emplace(metadata::unify_collision_characters(topic.name), topic.name);
        if (!is_new) {
            item["name"].fail(
                other->second == topic.name
                    ? fmt::format("topic {} is declared twice. Remove one of them.", topic.name)
                    : fmt::format("{} collides with {}, because Kafka treats '.' and '_' alike.", topic.name,
                                  other->second));
        }

        record_locations(resources, ResourceType::topic, topic.name, item,
                         {"partitions", "replication_factor", "seed"});

        if (topic.config.empty()) continue;
        for (const DocumentField& setting : item["config"].members()) {
            resources.locations[api::location_key(ResourceType::topic, topic.name,
                                                  std::string(api::config_field_prefix) + setting.key())] =
                setting.location();
        }
    }
}

void write_topics(const ClusterResources& resources, DocumentNode& root) {
    if (!resources.topics) return;

    DocumentNode& list = root.add("topics", ValueKind::list);
    for (const api::TopicSpec& topic : *resources.topics) {
        DocumentNode& item = list.add({}, ValueKind::map);
        item.add("name", ValueKind::string, topic.name);
        if (topic.partitions > 0) item.add("partitions", ValueKind::number, std::to_string(topic.partitions));
        if (topic.replication_factor > 0)
            item.add("replication_factor", ValueKind::number, std::to_string(topic.replication_factor));
        if (!topic.seed.empty()) item.add("seed", ValueKind::string, topic.seed);
        if (topic.seed_template) {
            DocumentNode& seed = item.add("seed", ValueKind::map);
            seed.add("template", ValueKind::string, topic.seed_template->records.source.name);
            seed.add("count", ValueKind::number, std::to_string(topic.seed_template->count));
        }

        if (topic.config.empty()) continue;
        DocumentNode& config = item.add("config", ValueKind::map);
        for (const auto& [key, value] : topic.config) config.add(key, ValueKind::string, value);
    }
}

// ---- users

bool is_variable_name(std::string_view name) {
    const auto is_valid = [](char c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_';
    };
    return !name.empty() && (name[0] < '0' || name[0] > '9') && std::ranges::all_of(name, is_valid);
}

/// A stranger's document must not turn the user's credentials for other services into a Kafka password.
bool is_credential_variable(std::string_view variable) {
    constexpr std::string_view prefixes[] = {
        "aws_",    "azure_",   "arm_client_", "google_",      "gcp_",       "github_", "gh_",
        "gitlab_", "actions_", "ci_job_",     "ci_registry_", "ci_deploy_", "docker_", "npm_",
        "twine_",  "vault_",   "ssh_",        "pgpassword",   "mysql_pwd"};
    constexpr std::string_view suffixes[] = {"_token", "_api_key", "_access_key", "_secret_key",
                                             "_private_key"};

    const std::string name = base::lower_case(variable);
    // A dump appends any name to these prefixes.
    if (name.starts_with("kafka_password") || name.starts_with("connector_")) return false;
    return std::ranges::any_of(prefixes, [&](std::string_view it) { return name.starts_with(it); }) ||
           std::ranges::any_of(suffixes, [&](std::string_view it) { return name.ends_with(it); });
}

void read_users(const DocumentField& section, ClusterResources& resources) {
    using api::ScramMechanism;

    auto& users = resources.users.emplace();
    std::set<std::pair<std::string, ScramMechanism>> credentials;

    for (const DocumentField& item : section.items()) {
        if (item["password"]) {
            item["password"].fail(
                "a password must not be written into the file. Name an environment variable "
                "with password_env instead.");
        }
        item.expect_keys({"name", "password_env", "mechanism"});

        api::UserSpec& user = users.emplace_back();
        user.name = item["name"].text();
        if (user.name == "*" || user.name == "ANONYMOUS" || base::trimmed(user.name) != user.name)
            item["name"].fail("a user name cannot be * or ANONYMOUS, or start or end with a space.");

        user.password_env = read_secret_variable(item["password_env"]);
        if (const auto field = item["mechanism"]) {
            if (field.choice({scram_mechanism_name(ScramMechanism::sha_512),
                              scram_mechanism_name(ScramMechanism::sha_256)}) == 1)
                user.mechanism = ScramMechanism::sha_256;
        }

        if (!credentials.emplace(user.name, user.mechanism).second)
            item["name"].fail(fmt::format("user {} is declared twice. Remove one of them.", user.name));
        record_locations(resources, ResourceType::user, user.name, item, {"password_env"});
    }
}

void write_users(const ClusterResources& resources, DocumentNode& root) {
    if (!resources.users) return;
    DocumentNode& list = root.add("users", ValueKind::list);
    for (const api::UserSpec& user : *resources.users) {
        DocumentNode& item = list.add({}, ValueKind::map);
        item.add("name", ValueKind::string, user.name);
        item.add("password_env", ValueKind::string, user.password_env);
        item.add("mechanism", ValueKind::string, std::string(scram_mechanism_name(user.mechanism)));
    }
}

// ---- ACLs

// Both lists are in the order of Kafka's codes, which start at 2.
constexpr std::size_t first_acl_code = 2;
const DocumentField::Words acl_resource_keys{
    "topic", "group", "cluster", "transactional_id", "delegation_token", "user"};
const DocumentField::Words acl_operation_words{"all",
                                               "read",
                                               "write",
                                               "create",
                                               "delete",
                                               "alter",
                                               "describe",
                                               "cluster_action",
                                               "describe_configs",
                                               "alter_configs",
                                               "idempotent_write",
                                               "create_tokens",
                                               "describe_tokens"};

api::ResourcePattern read_acl_resource(const DocumentField& item) {
    api::ResourcePattern resource;
    int count = 0;

    for (std::size_t i = 0; i < acl_resource_keys.size(); ++i) {
        const DocumentField field = item[acl_resource_keys[i]];
        if (!field) continue;
        if (++count > 1) field.fail("an ACL names one resource. Write a separate ACL for this one.");

        resource.kind = static_cast<api::ResourceKind>(first_acl_code + i);
        const bool is_cluster = resource.kind == api::ResourceKind::cluster;
        resource.name = is_cluster ? std::string(api::cluster_resource) : field.text();
        if (is_cluster && !field.boolean()) field.fail("true is expected here.");
    }

    if (count == 0)
        item.fail(fmt::format("an ACL needs one of the keys {}.", fmt::join(acl_resource_keys, ", ")));
    if (const auto field = item["pattern"]; field && field.choice({"literal", "prefixed"}) == 1)
        resource.pattern = api::PatternKind::prefixed;
    return resource;
}

void read_acls(const DocumentField& section, ClusterResources& resources) {
    DocumentField::Words keys{"principal", "operations", "pattern", "permission", "host"};
    keys.insert(keys.end(), acl_resource_keys.begin(), acl_resource_keys.end());

    auto& acls = resources.acls.emplace();
    std::set<api::Acl> declared;
    for (const DocumentField& item : section.items()) {
        item.expect_keys(keys);

        api::Acl acl;
        acl.principal = item["principal"].text();
        if (const auto colon = acl.principal.find(':'); colon == 0 || colon == std::string::npos)
            item["principal"].fail("a type and a name are expected here, such as User:alice.");

        acl.resource = read_acl_resource(item);
        if (const auto field = item["permission"]) acl.allow = field.choice({"allow", "deny"}) == 0;
        if (const auto field = item["host"]) acl.host = field.text();

        const auto operations = item["operations"].items();
        if (operations.empty()) item["operations"].fail("at least one operation is expected here.");
        for (const DocumentField& operation : operations) {
            acl.operation =
                static_cast<api::Operation>(first_acl_code + operation.choice(acl_operation_words));
            if (!declared.insert(acl).second) {
                operation.fail("this ACL is declared twice. Remove one of them.");
                return;
            }
            acls.push_back(acl);
        }
    }
}

void write_acls(const ClusterResources& resources, DocumentNode& root) {
    if (!resources.acls) return;

    std::map<api::Acl, std::set<api::Operation>> grouped;
    for (api::Acl acl : *resources.acls) {
        const api::Operation operation = std::exchange(acl.operation, api::Operation::all);
        grouped[acl].insert(operation);
    }

    const auto word = [](const DocumentField::Words& words, auto code) {
        return std::string(words.at(static_cast<std::size_t>(code) - first_acl_code));
    };

    DocumentNode& list = root.add("acls", ValueKind::list);
    for (const auto& [acl, operations] : grouped) {
        DocumentNode& item = list.add({}, ValueKind::map);
        item.add("principal", ValueKind::string, acl.principal);

        if (acl.resource.kind == api::ResourceKind::cluster)
            item.add("cluster", ValueKind::boolean, "true");
        else
            item.add(word(acl_resource_keys, acl.resource.kind), ValueKind::string, acl.resource.name);
        if (acl.resource.pattern == api::PatternKind::prefixed)
            item.add("pattern", ValueKind::string, "prefixed");
        if (!acl.allow) item.add("permission", ValueKind::string, "deny");
        if (acl.host != "*") item.add("host", ValueKind::string, acl.host);

        DocumentNode& words = item.add("operations", ValueKind::list);
        for (const api::Operation operation : operations)
            words.add({}, ValueKind::string, word(acl_operation_words, operation));
    }
}

// ---- quotas

/// The document's key, and Kafka's entity type.
constexpr std::pair<const char*, const char*> quota_entity_keys[] = {
    {"user", "user"}, {"client_id", "client-id"}, {"ip", "ip"}};
const DocumentField::Words quota_limit_keys{metadata::producer_byte_rate, metadata::consumer_byte_rate,
                                            metadata::request_percentage, metadata::controller_mutation_rate,
                                            metadata::connection_creation_rate};

void read_quotas(const DocumentField& section, ClusterResources& resources) {
    DocumentField::Words keys = quota_limit_keys;
    for (const auto& entity : quota_entity_keys) keys.push_back(entity.first);

    auto& quotas = resources.quotas.emplace();
    for (const DocumentField& item : section.items()) {
        item.expect_keys(keys);

        api::Quota& quota = quotas.emplace_back();
        for (const auto& [key, type] : quota_entity_keys) {
            if (const auto field = item[key]) {
                const std::string name = field.text();
                quota.owner[type] = name == api::default_quota_entity ? std::nullopt : std::optional(name);
            }
        }

        const bool is_of_ip = quota.owner.contains("ip");
        if (quota.owner.empty() || (is_of_ip && quota.owner.size() > 1))
            item.fail("a quota needs a user, a client_id, both of them, or an ip.");

        for (const std::string_view key : quota_limit_keys) {
            if (const auto field = item[key]) {
                quota.limits[std::string(key)] = field.positive_number();
                if (is_of_ip != (key == metadata::connection_creation_rate)) {
                    field.fail(
                        "an ip takes only connection_creation_rate, and nothing else takes that limit.");
                }
            }
        }
        if (quota.limits.empty()) item.fail("a quota needs a limit, such as producer_byte_rate.");

        if (!record_locations(resources, ResourceType::quota, api::quota_description(quota.owner), item, {}))
            item.fail("this quota is declared twice. Put its limits into one entry.");
    }
}

void write_quotas(const ClusterResources& resources, DocumentNode& root) {
    if (!resources.quotas) return;

    DocumentNode& list = root.add("quotas", ValueKind::list);
    for (const api::Quota& quota : *resources.quotas) {
        DocumentNode& item = list.add({}, ValueKind::map);
        for (const auto& [key, type] : quota_entity_keys) {
            if (const auto found = quota.owner.find(type); found != quota.owner.end()) {
                item.add(key, ValueKind::string,
                         found->second.value_or(std::string(api::default_quota_entity)));
            }
        }
        for (const auto& [key, limit] : quota.limits)
            item.add(key, ValueKind::number, fmt::format("{}", limit));
    }
}

} // namespace

bool record_locations(ClusterResources& resources, ResourceType type, const std::string& name,
                      const DocumentField& item, const DocumentField::Words& fields) {
    for (const std::string_view key : fields) {
        if (const DocumentField field = item[key])
            resources.locations[api::location_key(type, name, key)] = field.location();
    }
    return resources.locations.emplace(api::location_key(type, name), item.location()).second;
}

std::string read_secret_variable(const DocumentField& field) {
    const std::string name = field.text();
    if (!is_variable_name(name)) {
        field.fail(
            "the name of an environment variable is expected here, such as APP_PASSWORD, without a $.");
    } else if (is_credential_variable(name)) {
        field.fail(fmt::format("{} usually holds a credential of another service, so a cluster file may not "
                               "read it. Use a variable such as APP_PASSWORD.",
                               name));
    }

    return name;
}

std::vector<ResourceSection> resource_sections() {
    // The templates come first, because seeds refer to them.
    std::vector<ResourceSection> all{
        {serde::templates_key, ResourceType::record_template, read_templates, write_templates},
        {"topics", ResourceType::topic, read_topics, write_topics},
        {"users", ResourceType::user, read_users, write_users},
        {"acls", ResourceType::acl, read_acls, write_acls},
        {"quotas", ResourceType::quota, read_quotas, write_quotas}};
    std::ranges::copy(base::extensions<ResourceSection>(), std::back_inserter(all));
    return all;
}

DocumentField::Words resource_section_keys() {
    DocumentField::Words keys;
    for (const ResourceSection& section : resource_sections()) keys.push_back(section.key);
    return keys;
}

ClusterResources read_resource_sections(const DocumentField& root) {
    ClusterResources resources;
    for (const ResourceSection& section : resource_sections()) {
        if (const DocumentField field = root[section.key]) {
            section.read(field, resources);
            resources.locations[api::location_key(section.type, {})] = field.location();
        }
    }
    return resources;
}

void write_resource_sections(const ClusterResources& resources, DocumentNode& root) {
    for (const ResourceSection& section : resource_sections()) section.write(resources, root);
}

} // namespace local
