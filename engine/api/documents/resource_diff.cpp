#include "api/documents/resource_diff.h"

#include "api/acl_text.h"
#include "api/commands/destructive_configs.h"
#include "api/rows/internal.h"
#include "base/extensions.h"
#include "base/text.h"

#include <algorithm>
#include <charconv>
#include <fmt/format.h>

namespace api {
namespace {

using ChangeAction = ResourceChange::Action;

template <class Number>
std::optional<Number> whole_text_as(std::string_view text) {
    Number number{};
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
    if (error != std::errc() || end != text.data() + text.size()) return std::nullopt;
    return number;
}

/// Brokers return a value as they parsed it: "compact, delete" as "compact,delete", and "0.50" as "0.5".
std::string canonical_config_value(std::string_view value) {
    std::string canonical;
    for (const std::string& part : base::split(value, ',')) {
        const std::string_view word = base::trimmed(part);
        const std::string lower = base::lower_case(word);

        if (const auto integer = whole_text_as<std::int64_t>(word))
            canonical += std::to_string(*integer);
        else if (const auto real = whole_text_as<double>(word))
            canonical += fmt::format("{}", *real);
        else
            canonical += lower == "true" || lower == "false" ? std::string_view(lower) : word;
        canonical += ',';
    }

    return canonical;
}

ResourceTable resource_table(const std::vector<TopicSpec>& topics) {
    ResourceTable table;
    for (const TopicSpec& topic : topics) {
        if (is_internal_topic(topic.name)) continue;

        ResourceFields& fields = table[topic.name];
        if (topic.partitions > 0) fields["partitions"] = std::to_string(topic.partitions);
        if (topic.replication_factor > 0)
            fields["replication_factor"] = std::to_string(topic.replication_factor);
        for (const auto& [key, value] : topic.config) fields[std::string(config_field_prefix) + key] = value;
        if (const std::string seed = topic.writable_seed(); !seed.empty()) fields["seed"] = seed;
    }

    return table;
}

ResourceTable resource_table(const std::vector<UserSpec>& users) {
    ResourceTable table;
    for (const UserSpec& user : users)
        table[user.name][std::string(scram_mechanism_name(user.mechanism))] = "(password)";
    return table;
}

ResourceTable resource_table(const std::vector<Acl>& acls) {
    ResourceTable table;
    for (const Acl& acl : acls) table.try_emplace(acl_description(acl));
    return table;
}

ResourceTable resource_table(const std::vector<Quota>& quotas) {
    ResourceTable table;
    for (const Quota& quota : quotas) {
        for (const auto& [key, limit] : quota.limits)
            table[quota_description(quota.owner)][key] = fmt::format("{}", limit);
    }
    return table;
}

enum class DiffMode { keep_undeclared, prune, compare };

/// A count that one side leaves to the broker's default matches any count.
bool is_count_field(std::string_view field) {
    return field == "partitions" || field == "replication_factor";
}

std::vector<FieldChange> changed_fields(const ResourceFields& before, const ResourceFields& after,
                                        DiffMode mode) {
    std::vector<FieldChange> changes;
    for (const auto& [field, value] : after) {
        const auto old = before.find(field);
        if (old == before.end()) {
            if (!is_count_field(field)) changes.push_back({field, std::nullopt, value});
        } else if (old->second != value &&
                   canonical_config_value(old->second) != canonical_config_value(value)) {
            changes.push_back({field, old->second, value});
        }
    }

    if (mode != DiffMode::keep_undeclared) {
        for (const auto& [field, value] : before) {
            if (!after.contains(field) && !is_count_field(field))
                changes.push_back({field, value, std::nullopt});
        }
    }

    // A seed is not a property of a cluster, and is never taken back.
    std::erase_if(changes, [mode](const FieldChange& change) {
        return change.field == "seed" && (mode == DiffMode::compare || !change.after);
    });
    return changes;
}

/// Whether the user saw everything that the destructive `step` does. A concurrent apply of the same document
/// may have done a part of `seen`.
bool is_covered_by(const ResourceChange& step, const ResourceChange& seen) {
    if (deletes_something(step)) return step == seen;
    if (step.type != seen.type) return false;

    // The config of a new resource is harmless, unlike that of an existing one. A seed and the versions of a
    // schema only continue what the other apply began.
    const auto only_adds = [&](const FieldChange& change) {
        if (step.type == ResourceType::schema) return change.field.starts_with("version.");
        return step.type == ResourceType::topic && change.field == "seed";
    };
    const bool continues = !step.fields.empty() && std::ranges::all_of(step.fields, only_adds);
    if (!can_destroy(seen) && !continues) return false;

    return std::ranges::all_of(step.fields, [&](const FieldChange& change) {
        return std::ranges::count(seen.fields, change.field, &FieldChange::field) > 0;
    });
}

void append_differences(ResourceType type, const ResourceTable& before, const ResourceTable& after,
                        DiffMode mode, std::vector<ResourceChange>& changes) {
    for (const auto& [name, fields] : after) {
        ResourceChange change{ChangeAction::create, type, name, {}, {}};
        if (const auto old = before.find(name); old != before.end()) {
            change.action = ChangeAction::update;
            change.fields = changed_fields(old->second, fields, mode);
            if (change.fields.empty()) continue;
        } else {
            for (const auto& [field, value] : fields) change.fields.push_back({field, std::nullopt, value});
        }

        std::ranges::stable_partition(change.fields,
                                      [](const FieldChange& one) { return is_count_field(one.field); });
        changes.push_back(std::move(change));
    }

    const ChangeAction undeclared =
        mode == DiffMode::keep_undeclared ? ChangeAction::keep : ChangeAction::remove;
    for (const auto& [name, fields] : before) {
        if (after.contains(name)) continue;

        ResourceChange change{undeclared, type, name, {}, {}};
        if (mode == DiffMode::compare) // A comparison describes both sides alike.
            for (const auto& [field, value] : fields) change.fields.push_back({field, value, std::nullopt});
        std::ranges::stable_partition(change.fields,
                                      [](const FieldChange& one) { return is_count_field(one.field); });
        changes.push_back(std::move(change));
    }
}

/// ACLs come last, because they may take away the permissions that the other steps need.
std::vector<ResourceChange> all_differences(const ClusterResources& before, const ClusterResources& after,
                                            DiffMode mode) {
    std::vector<ResourceChange> changes;
    const auto append = [&](ResourceType type, const auto& old, const auto& wanted) {
        if (old && wanted)
            append_differences(type, resource_table(*old), resource_table(*wanted), mode, changes);
    };

    append(ResourceType::topic, before.topics, after.topics);
    append(ResourceType::user, before.users, after.users);
    append(ResourceType::quota, before.quotas, after.quotas);
    append(ResourceType::acl, before.acls, after.acls);

    if (mode != DiffMode::compare) return changes; // Features make their own plans.
    for (const ComparedResource& resource : base::extensions<ComparedResource>()) {
        if (const auto old = resource.table(before), wanted = resource.table(after); old && wanted)
            append_differences(resource.type, *old, *wanted, mode, changes);
    }
    return changes;
}

/// Returns why Kafka cannot make this change to an existing topic, or an empty string.
std::string why_impossible(const std::string& topic, const FieldChange& change) {
    if (change.field == "replication_factor") {
        return fmt::format("Topic {} has replication factor {}. Changing it to {} copies data, so reassign "
                           "its partitions first, or declare {}.",
                           topic, *change.before, *change.after, *change.before);
    }

    if (change.field == "partitions" &&
        whole_text_as<int>(*change.after) < whole_text_as<int>(*change.before)) {
        return fmt::format("Topic {0} has {1} partitions, and Kafka cannot reduce them to {2}. Declare {1}, "
                           "or delete the topic first.",
                           topic, *change.before, *change.after);
    }
    return {};
}

/// Shows which of the user's environment variables a document turns into passwords.
void name_password_variables(const std::vector<UserSpec>& users, std::vector<ResourceChange>& changes) {
    std::map<std::pair<std::string_view, std::string_view>, std::string_view> variables;
    for (const UserSpec& user : users)
        variables[{user.name, scram_mechanism_name(user.mechanism)}] = user.password_env;
    for (ResourceChange& change : changes) {
        for (FieldChange& field : change.fields) {
            if (change.type == ResourceType::user && field.after)
                field.after = fmt::format("(password from ${})", variables[{change.name, field.field}]);
        }
    }
}

template <auto List>
constexpr ResourceList resource_list(ResourceType type, std::string_view name, std::string_view note = {}) {
    return {
        type, name,
        [](const ClusterResources& all) { return all.*List ? static_cast<int>((all.*List)->size()) : -1; },
        [](ClusterResources& all) { (all.*List).reset(); }, note};
}

} // namespace

std::span<const ResourceList> resource_lists() {
    using enum ResourceType;
    static constexpr ResourceList lists[] = {
        resource_list<&ClusterResources::topics>(topic, "topic"),
        resource_list<&ClusterResources::users>(
            user, "user", "The SCRAM users were left out, because their passwords cannot be read."),
        resource_list<&ClusterResources::acls>(acl, "acl"),
        resource_list<&ClusterResources::quotas>(quota, "quota"),
        resource_list<&ClusterResources::schemas>(schema, "schema"),
        resource_list<&ClusterResources::connectors>(
            connector, "connector",
            "The connectors were left out, because they would use the original's databases and buckets."),
        resource_list<&ClusterResources::sql>(sql, "sql",
                                              "The SQL statements were left out, because their queries would "
                                              "repeat the rows of copied topics."),
        resource_list<&ClusterResources::functions>(function, "function"),
        resource_list<&ClusterResources::mappings>(mapping, "mapping"),
        resource_list<&ClusterResources::firehose>(firehose, "firehose"),
        resource_list<&ClusterResources::templates>(record_template, "template")};

    return lists;
}

std::string_view resource_type_name(ResourceType type) {
    return resource_lists()[static_cast<std::size_t>(type)].type_name;
}

std::string_view scram_mechanism_name(ScramMechanism mechanism) {
    return mechanism == ScramMechanism::sha_256 ? "SCRAM-SHA-256" : "SCRAM-SHA-512";
}

std::string acl_description(const Acl& acl) {
    return fmt::format(
        "{} {} {} on {}{} {}{}", acl.allow ? "ALLOW" : "DENY", acl.principal, kafka_name(acl.operation),
        acl.resource.pattern == PatternKind::prefixed ? "PREFIXED " : "", kafka_name(acl.resource.kind),
        acl.resource.name, acl.host == "*" ? "" : " from " + acl.host);
}

std::string quota_description(const ClientQuotaEntity& entity) {
    std::string text;
    for (auto part = entity.rbegin(); part != entity.rend(); ++part) { // The user precedes the client ID.
        text += fmt::format("{}{}={}", text.empty() ? "" : ", ", part->first,
                            part->second.value_or(std::string(default_quota_entity)));
    }
    return text;
}

std::string location_key(ResourceType type, std::string_view name, std::string_view field) {
    return fmt::format("{}\n{}\n{}", resource_type_name(type), name, field);
}

std::string located_message(const ClusterResources& resources, ResourceType type, std::string_view name,
                            std::string_view field, std::string_view message) {
    auto found = resources.locations.find(location_key(type, name, field));
    if (found == resources.locations.end()) found = resources.locations.find(location_key(type, name));
    std::string text(message);
    if (found != resources.locations.end()) text = fmt::format("{}: {}", found->second, message);
    // A stranger's names could hold a terminal's escape sequence.
    std::ranges::replace_if(text, [](char c) { return static_cast<unsigned char>(c) < ' '; }, '?');
    return text;
}

bool deletes_something(const ResourceChange& change) {
    return change.action == ChangeAction::remove ||
           (change.action == ChangeAction::update &&
            std::ranges::any_of(change.fields, [](const FieldChange& field) { return !field.after; }));
}

bool can_destroy(const ResourceChange& change) {
    if (change.action == ChangeAction::keep || change.action == ChangeAction::impossible) return false;
    if (change.action == ChangeAction::create) {
        return change.type != ResourceType::topic && change.type != ResourceType::user &&
               change.type != ResourceType::schema && change.type != ResourceType::connector &&
               change.type != ResourceType::record_template;
    }
    if (change.type != ResourceType::topic || deletes_something(change)) return true;

    const auto is_safe = [](const FieldChange& it) {
        return it.field.starts_with(config_field_prefix) &&
               is_safe_topic_config(it.field.substr(config_field_prefix.size()));
    };
    return !std::ranges::all_of(change.fields, is_safe);
}

base::Result<> check_confirmed(const std::vector<ResourceChange>& plan,
                               const std::vector<ResourceChange>& confirmed) {
    std::multimap<std::string_view, const ResourceChange*> by_name;
    for (const ResourceChange& step : confirmed) by_name.emplace(step.name, &step);

    for (const ResourceChange& step : plan) {
        const auto covers_step = [&](const auto& entry) { return is_covered_by(step, *entry.second); };
        const auto [first, last] = by_name.equal_range(step.name);
        if (!can_destroy(step) || std::any_of(first, last, covers_step)) continue;

        return base::Error(base::ErrorCategory::invalid_argument,
                           fmt::format("The cluster has changed since the plan was made: {} {} would now be "
                                       "{}. Review the new plan.",
                                       resource_type_name(step.type), step.name,
                                       deletes_something(step) ? "pruned" : "changed"));
    }
    return {};
}

std::vector<ResourceChange> plan_changes(const ClusterResources& current, const ClusterResources& desired,
                                         bool prune) {
    auto changes = all_differences(current, desired, prune ? DiffMode::prune : DiffMode::keep_undeclared);
    std::erase_if(changes, [&](const ResourceChange& it) {
        return it.type == ResourceType::topic &&
               (it.action == ChangeAction::remove || it.action == ChangeAction::keep) &&
               std::ranges::binary_search(desired.retained_topics, it.name);
    });

    if (desired.users) name_password_variables(*desired.users, changes);

    for (ResourceChange& change : changes) {
        if (change.type != ResourceType::topic || change.action != ChangeAction::update) continue;
        for (const FieldChange& field : change.fields) {
            const std::string reason = why_impossible(change.name, field);
            if (reason.empty()) continue;

            change.action = ChangeAction::impossible;
            change.note = located_message(desired, change.type, change.name, field.field, reason);
            break;
        }
    }
    return changes;
}

std::vector<ResourceChange> compare_resources(const ClusterResources& left, const ClusterResources& right) {
    return all_differences(left, right, DiffMode::compare);
}

std::vector<FieldChange> compare_brokers(const ComparedBrokers& left, const ComparedBrokers& right) {
    const auto fields_of = [](const ComparedBrokers& side, const ComparedBrokers& other) {
        ResourceFields fields;
        for (const auto& [az, count] : side.count_by_az) fields["brokers." + az] = std::to_string(count);
        for (const auto& [key, value] : side.config) {
            if (!other.is_document || other.config.contains(key))
                fields[std::string(config_field_prefix) + key] = value;
        }
        return fields;
    };

    return changed_fields(fields_of(left, right), fields_of(right, left), DiffMode::compare);
}

} // namespace api
