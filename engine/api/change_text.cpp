#include "api/change_text.h"

#include "api/commands/destructive_configs.h"

#include <algorithm>
#include <ranges>

namespace api {
namespace {

constexpr std::size_t max_listed_names = 3;

using ActionTexts = std::map<std::string_view, Text>;

ActionTexts data_action_texts() {
    return {
        {"AlterConfig", Text("Change configs")},
        {"AlterQuota", Text("Change quotas")},
        {"ResetGroup", Text("Reset offsets")},
        {"DeleteGroups", Text("Delete groups")},
        {"DeleteGroupOffsets", Text("Delete committed offsets")},
        {"CreateTopics", Text("Create topics")},
        {"DeleteTopics", Text("Delete topics")},
        {"AddPartitions", Text("Add partitions")},
        {"DeleteRecords", Text("Delete records")},
        {"ProduceRecords", Text("Produce records")},
        {"ConsumeInGroup", Text("Consume and commit offsets")},
        {"CopyTopics", Text("Copy topics into the cluster")},
        {"CleanTopics", Text("Run log cleanup")},
        {"AbortTransaction", Text("Abort transaction")},
        {"AbortHangingTransaction", Text("Abort transaction")},
        {"ApplyResources", Text("Apply resources")},
        {"StartLoadGenerators", Text("Start load generator")},
        {"ControlLoadGenerator", Text("Start load generator")},
        {"RegisterSchema", Text("Register schema")},
        {"DeleteSchema", Text("Delete schema")},
        {"SetSchemaCompatibility", Text("Set schema compatibility")},
        {"SetSchemaMode", Text("Set registry mode")},
        {"PutConnector", Text("Configure connector")},
        {"ControlConnector", Text("Change connector state")},
        {"DeleteConnector", Text("Delete connector")},
        {"AlterConnectorOffsets", Text("Change connector offsets")},
        {"ExecuteSql", Text("Run SQL statement")},
        {"AddAcls", Text("Add ACLs")},
        {"RemoveAcls", Text("Remove ACLs")},
        {"SetUser", Text("Set password")},
        {"RemoveUser", Text("Delete user")},
    };
}

ActionTexts cluster_action_texts() {
    return {
        {"ExecutePlan", Text("Run reassignment plan")},
        {"PausePlan", Text("Pause plan")},
        {"ResumePlan", Text("Resume plan")},
        {"CancelPlan", Text("Cancel plan")},
        {"CancelReassignments", Text("Cancel reassignments")},
        {"ElectLeaders", Text("Elect leaders")},
        {"AddBroker", Text("Add broker")},
        {"RemoveBroker", Text("Remove broker")},
        {"KillNode", Text("Kill node")},
        {"StopNode", Text("Stop node")},
        {"StartNode", Text("Start node")},
        {"FreezeNode", Text("Freeze node")},
        {"ThawNode", Text("Thaw node")},
        {"CutAz", Text("Cut off AZ")},
        {"HealAz", Text("Heal AZ")},
        {"AddRule", Text("Add fault rule")},
        {"LiftFault", Text("Undo fault")},
        {"LiftAllFaults", Text("Undo all faults")},
        {"StartMaintenance", Text("Start rolling restart")},
        {"StopMaintenance", Text("Cancel rolling restart")},
        {"CreateSnapshot", Text("Create snapshot")},
        {"RestoreSnapshot", Text("Restore snapshot")},
        {"DeleteSnapshot", Text("Delete snapshot")},
    };
}

/// "SetNetworkRules" becomes "Set network rules".
std::string words_of_type_name(std::string_view name) {
    std::string words;
    for (const char letter : name) {
        const bool starts_word = !words.empty() && letter >= 'A' && letter <= 'Z';
        if (starts_word) words += ' ';
        words += starts_word ? static_cast<char>(letter - 'A' + 'a') : letter;
    }
    return words;
}

Text with_others_counted(Text first, std::size_t others) {
    return others == 0 ? first : Text("%1, and %2 more", first, others);
}

Text reset_preview_text(const ChangePreview& preview) {
    std::vector<Text> sentences;
    if (preview.skipped > 0) {
        sentences.push_back(Text::plural(preview.skipped, "The group skips %1 record.",
                                         "The group skips %1 records.", Text::number(preview.skipped)));
    }
    if (preview.repeated > 0) {
        sentences.push_back(Text::plural(preview.repeated, "The group reads %1 record again.",
                                         "The group reads %1 records again.",
                                         Text::number(preview.repeated)));
    }
    if (preview.uncommitted_partitions > 0) {
        sentences.push_back(Text::plural(preview.uncommitted_partitions,
                                         "%n partition gets its first commit, which cannot be undone.",
                                         "%n partitions get their first commit, which cannot be undone."));
    }
    return Text::join(std::move(sentences));
}

Text unread_records_text(const ChangePreview& preview) {
    if (preview.unread.empty()) {
        return preview.are_groups_unknown ? Text("It is unknown which groups have not read them.")
                                          : Text("No group with committed offsets has yet to read them.");
    }

    constexpr std::size_t max_listed_groups = 10;
    std::vector<Text> groups;
    for (const ChangePreview::Unread& unread : preview.unread | std::views::take(max_listed_groups))
        groups.push_back(Text("%1 (%2)", unread.group, Text::number(unread.records)));

    const std::size_t others = preview.unread.size() - groups.size();
    const Text list = with_others_counted(Text::join(std::move(groups), ", "), others);
    return Text::join({Text("Groups that have not read them: %1.", list),
                       preview.are_groups_unknown ? Text("Some groups could not be checked.") : Text()});
}

} // namespace

Text action_text(const Change& change) {
    static const ActionTexts texts = [] {
        ActionTexts all = data_action_texts();
        all.merge(cluster_action_texts());
        return all;
    }();

    if (change.undoes != 0) return Text("Undo change %1", change.undoes);
    const auto found = texts.find(change.action);
    return found != texts.end() ? found->second : Text::verbatim(words_of_type_name(change.action));
}

Text subjects_text(const Change& change) {
    std::vector<Text> names;
    for (const std::string& name : change.subjects | std::views::take(max_listed_names))
        names.push_back(Text::verbatim(name));

    const std::size_t others = change.subjects.size() - names.size();
    return names.empty() ? Text() : with_others_counted(Text::join(std::move(names), ", "), others);
}

Text change_title(const Change& change) {
    return Text::join({action_text(change), subjects_text(change)}, ": ");
}

Text outcome_text(const Change& change) {
    if (change.undone_by != 0) return Text("undone by %1", change.undone_by);

    switch (change.outcome) {
    case ChangeOutcome::started:
        return Text("started");
    case ChangeOutcome::succeeded:
        return Text("succeeded");
    case ChangeOutcome::partial:
        return Text("partly done");
    case ChangeOutcome::failed:
        return Text("failed");
    case ChangeOutcome::unknown:
        break;
    }
    return Text("unknown");
}

Text old_value_text(const Change& change, const ChangedValue& value) {
    if (!change.has_old_values) return Text("(unknown)");
    return value.before ? Text::verbatim(*value.before) : Text("(not set)");
}

Text new_value_text(const ChangedValue& value) {
    return value.after ? Text::verbatim(*value.after) : Text("(not set)");
}

Text values_text(const Change& change) {
    if (change.values.empty()) return {};

    const auto changed =
        std::ranges::find_if(change.values, [](const ChangedValue& it) { return it.before != it.after; });
    const ChangedValue& first = changed != change.values.end() ? *changed : change.values.front();
    const Text values = change.has_old_values
                            ? Text::join({old_value_text(change, first), new_value_text(first)}, " → ")
                            : new_value_text(first);
    return with_others_counted(Text::join({Text::verbatim(first.key), values}, ": "),
                               change.values.size() - 1);
}

// ---- undo

bool may_have_effect(const Change& change) {
    if (change.outcome == ChangeOutcome::failed) return false;
    if (change.action == "ExecutePlan")
        return change.plan_id != 0 || change.outcome == ChangeOutcome::unknown;

    const auto differs = [](const ChangedValue& value) {
        return value.is_secret || value.before != value.after;
    };
    return !change.has_old_values || std::ranges::any_of(change.values, differs);
}

std::vector<ChangedValue> undone_values(const Change& change) {
    std::vector<ChangedValue> values = change.values;
    std::erase_if(values, [&](const ChangedValue& value) {
        return value.before == value.after || (change.action == "ResetGroup" && !value.before);
    });
    return values;
}

Text undo_obstacle(const Change& change) {
    if (change.undone_by != 0) return Text("Change %1 has undone it already.", change.undone_by);
    if (!may_have_effect(change)) return Text("It has changed nothing.");
    if (change.plan_id != 0) return {};

    constexpr std::string_view reversible[] = {"AlterConfig", "AlterQuota", "AddAcls", "RemoveAcls",
                                               "ResetGroup"};
    if (!std::ranges::contains(reversible, change.action))
        return Text("Only configs, ACLs, quotas, offset resets and plans can be undone.");
    if (std::ranges::any_of(change.values, &ChangedValue::is_secret))
        return Text("It has a secret, whose value was not recorded.");
    if (!change.has_old_values) return Text("Its old values could not be read.");
    if (undone_values(change).empty()) return Text("The group had no committed offsets there.");
    return {};
}

bool is_irreversible(const Impact& impact) {
    using enum Risk;
    constexpr Risk risks[] = {delete_topics, truncate_partitions, add_partitions,     unclean_election,
                              delete_groups, delete_offsets,      abort_transactions, alter_users,
                              delete_users,  delete_schemas,      alter_connectors,   run_statements,
                              write_records, apply_changes};
    return impact.effect == Effect::destroys && std::ranges::contains(risks, impact.risk);
}

Text preview_text(const ChangePreview& preview) {
    std::vector<Text> sentences{reset_preview_text(preview)};
    if (preview.deleted > 0) {
        sentences.push_back(Text::plural(
            preview.deleted, "Retention then deletes up to %1 record, which no undo brings back.",
            "Retention then deletes up to %1 records, which no undo brings back.",
            Text::number(preview.deleted)));
        sentences.push_back(unread_records_text(preview));
    }

    if (preview.is_incomplete) sentences.push_back(Text("Some affected records could not be counted."));
    if (preview.has_secret)
        sentences.push_back(Text("This cannot be undone, because secrets are not recorded."));
    return Text::join(std::move(sentences));
}

Text undo_warning(const UndoPlan& plan) {
    std::vector<Text> sentences;
    if (plan.restarts_nodes) sentences.push_back(Text("This restarts the nodes one at a time."));

    if (const auto* config = std::get_if<AlterConfig>(&plan.inverse)) {
        const auto tiering = config->changes.find("remote.storage.enable");
        if (tiering != config->changes.end() && tiering->second != "true")
            sentences.push_back(Text("All remote segments of the topic are deleted."));
        if (endangers_schemas(*config))
            sentences.push_back(Text("Without cleanup.policy=compact, retention can delete schemas."));
    }

    if (std::holds_alternative<RemoveAcls>(plan.inverse)) {
        sentences.push_back(
            Text("If a resource then has no ACL, allow.everyone.if.no.acl.found decides who can use it."));
    }

    if (const auto* reset = std::get_if<ResetGroup>(&plan.inverse)) {
        const auto is_old = [](const GroupOffset& wanted, const ChangedValue& value) {
            return std::to_string(wanted.offset) == value.before;
        };
        if (!std::ranges::equal(reset->offsets, undone_values(plan.change), is_old)) {
            sentences.push_back(
                Text("Some records were deleted since, so the group starts at the oldest that remain."));
        }
    }

    const auto is_first_commit = [](const ChangedValue& value) { return !value.before; };
    const auto kept = std::ranges::count_if(plan.change.values, is_first_commit);
    if (std::holds_alternative<ResetGroup>(plan.inverse) && kept > 0) {
        sentences.push_back(Text::plural(kept, "%n partition had no commit, and keeps its new one.",
                                         "%n partitions had no commit, and keep their new ones."));
    }
    return Text::join(std::move(sentences));
}

} // namespace api
