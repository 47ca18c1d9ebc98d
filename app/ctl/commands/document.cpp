// ripariumctl apply, dump and the other commands for cluster files.

#include "session/local/topology/document.h"
#include "api/documents/dump_gaps.h"
#include "api/documents/placement.h"
#include "api/documents/resource_diff.h"
#include "app/ctl/blocking_session.h"
#include "app/ctl/cluster_reference.h"
#include "app/ctl/document_schema.h"
#include "app/ctl/features/scenarios/step_commands.h"
#include "app/ctl/output.h"
#include "app/ctl/table.h"
#include "features/scenarios/files/scenario_loader.h"
#include "platform/descriptor.h"
#include "session/local/control/control_socket.h"
#include "session/local/security/enforced_settings.h"
#include "session/local/topology/iam_section.h"

#include <algorithm>
#include <boost/json.hpp>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <iostream>

namespace ctl {

namespace {

using ChangeKind = api::ResourceChange::Action;
using ChangeList = std::vector<api::ResourceChange>;

/// By api::ResourceChange::Action.
struct ChangeStyle {
    char sign;
    std::string_view in_plan, in_comparison;
};
constexpr ChangeStyle change_styles[] = {{'+', "create", "only_in_b"},
                                         {'~', "update", "differs"},
                                         {'-', "delete", "only_in_a"},
                                         {'?', "keep", ""},
                                         {'!', "impossible", ""}};

std::int64_t count_changes(const ChangeList& changes, ChangeKind kind) {
    return std::ranges::count(changes, kind, &api::ResourceChange::action);
}

bool is_plan_warning(const api::ResourceChange& change) {
    return change.action == ChangeKind::keep && !change.note.empty();
}

std::string fields_text(const std::vector<api::FieldChange>& changed) {
    std::string out;
    for (const api::FieldChange& field : changed) {
        const char sign = !field.before ? '+' : !field.after ? '-' : '~';
        out += printable(fmt::format("    {} {} = {}{}{}", sign, field.field, field.before.value_or(""),
                                     sign == '~' ? " -> " : "", field.after.value_or(""))) +
               '\n';
    }
    return out;
}

std::string changes_text(const ChangeList& changes) {
    std::string out;
    for (const api::ResourceChange& change : changes) {
        if (change.action == ChangeKind::keep) continue;
        out += fmt::format("{} {} {}\n", change_styles[static_cast<std::size_t>(change.action)].sign,
                           api::resource_type_name(change.type), printable(change.name));
        out += fields_text(change.fields);
    }
    return out;
}

boost::json::object fields_json(const std::vector<api::FieldChange>& changed, bool is_plan) {
    const auto or_null = [](const std::optional<std::string>& text) {
        return text ? boost::json::value(*text) : boost::json::value();
    };
    boost::json::object fields;
    for (const api::FieldChange& field : changed) {
        fields[field.field] = boost::json::object{{is_plan ? "before" : "a", or_null(field.before)},
                                                  {is_plan ? "after" : "b", or_null(field.after)}};
    }
    return fields;
}

boost::json::array changes_json(const ChangeList& changes, bool is_plan) {
    boost::json::array list;
    for (const api::ResourceChange& change : changes) {
        const ChangeStyle& style = change_styles[static_cast<std::size_t>(change.action)];

        boost::json::object entry{
            {is_plan ? "action" : "difference", is_plan ? style.in_plan : style.in_comparison},
            {"type", api::resource_type_name(change.type)},
            {"name", change.name},
            {"fields", fields_json(change.fields, is_plan)}};
        if (!change.note.empty()) entry[is_plan_warning(change) ? "warning" : "error"] = change.note;
        list.push_back(std::move(entry));
    }

    return list;
}

bool has_work(const ChangeList& changes) {
    return count_changes(changes, ChangeKind::keep) < std::ssize(changes);
}

std::string pending_changes_text(const ChangeList& changes) {
    const std::int64_t warnings = std::ranges::count_if(changes, is_plan_warning);
    std::string out = warnings > 0 ? "No changes.\n" : "No changes. The cluster matches the file.\n";
    if (has_work(changes)) {
        out = fmt::format("{}\nPlan: {} to create, {} to update, {} to delete.\n", changes_text(changes),
                          count_changes(changes, ChangeKind::create),
                          count_changes(changes, ChangeKind::update),
                          count_changes(changes, ChangeKind::remove));
    }

    if (const std::int64_t kept = count_changes(changes, ChangeKind::keep) - warnings; kept > 0) {
        out += fmt::format("Kept: {} that the file does not declare. To list them, add --prune --dry-run.\n",
                           pluralize(kept, "resource"));
    }
    return out;
}

void confirm_plan(const Invocation& call, const api::ApplyResources& command) {
    const ChangeList& changes = *command.confirmed;
    const Impacts impacts{command.impact()};
    const auto count = std::ranges::count_if(changes, api::deletes_something);

    const auto starts_connector = [](const api::ResourceChange& change) {
        return change.type == api::ResourceType::connector && !change.fields.empty();
    };
    if (count == 0 && std::ranges::any_of(changes, starts_connector)) {
        return confirm(call, "Apply this plan? Its connectors can read and write the workers' files.",
                       impacts);
    }

    const auto starts_pipeline = [](const api::ResourceChange& change) {
        return change.type >= api::ResourceType::function && !change.fields.empty();
    };
    if (count == 0 && std::ranges::any_of(changes, starts_pipeline)) {
        return confirm(call, "Apply this plan? Its pipelines invoke functions and write to buckets.",
                       impacts);
    }

    if (count > 0) {
        confirm(call, fmt::format("Apply this plan, which prunes {}?", pluralize(count, "resource")),
                impacts);
    }
}

void apply_document(const Invocation& call) {
    const auto file = call.value("--file");
    if (!file) throw UsageError("apply requires --file FILE.");
    const auto document = unwrap<OneLineFailure>(local::load_cluster_document(*file));

    if (document.layout) {
        std::cerr << "Note: apply does not change the layout, such as azs, listeners and broker_config. It "
                     "takes effect when the cluster starts from this file.\n";
    }
    if (local::declares_iam(document.resources)) {
        std::cerr << "Warning: apply does not change IAM users and roles. The iam section takes effect when "
                     "'ripariumctl serve' or 'ripariumctl run' starts from this file.\n";
    }

    BlockingSession session(call);
    const bool prune = call.has("--prune");
    for (const Feature& feature : all_features())
        if (feature.prepare_session) feature.prepare_session(call, session, &document.resources);

    auto plan = session.ask(api::PlanResources{document.resources, prune});
    if (!call.wants_json()) write_stdout(pending_changes_text(plan.changes));

    const bool possible = count_changes(plan.changes, ChangeKind::impossible) == 0;
    const bool applies = possible && has_work(plan.changes) && !call.has("--dry-run");
    if (applies) {
        const api::ApplyResources command{document.resources, prune, plan.changes};
        confirm_plan(call, command);
        plan = session.ask(command);

        const std::int64_t applied = std::ssize(plan.changes) - count_changes(plan.changes, ChangeKind::keep);
        report_done(fmt::format("Applied {}.", pluralize(applied, "change")));
    }

    for (const api::ResourceChange& change : plan.changes)
        if (is_plan_warning(change)) std::cerr << "Warning: " << printable(change.note) << '\n';

    const int print_code = exit_code_of([&] {
        if (!call.wants_json()) return;
        print_json(boost::json::object{{"applied", applies}, {"changes", changes_json(plan.changes, true)}});
    });
    if (possible) return exit_if_failed(print_code);

    for (const api::ResourceChange& change : plan.changes)
        if (change.action == ChangeKind::impossible) print_error(printable(change.note));
    throw Failure("Nothing was changed.");
}

void print_dump_warnings(const std::vector<std::string>& warnings, std::string_view label) {
    for (const std::string& warning : warnings) std::cerr << label << ": " << printable(warning) << '\n';
}

/// Fails if an outage has left gaps in the dump. With --allow-incomplete, they become warnings.
base::Result<> accept_dump(const Invocation& call, api::ResourcesResponse& dump) {
    const auto complete = api::check_complete(dump, api::DumpUse::document);
    if (!complete && !call.has("--allow-incomplete")) {
        return base::Error(complete.error(),
                           complete.error().detail +
                               " To continue without these parts, pass --allow-incomplete.");
    }

    api::accept_gaps(dump);
    return {};
}

void dump_document(const Invocation& call) {
    BlockingSession session(call);
    for (const Feature& feature : all_features())
        if (feature.prepare_session) feature.prepare_session(call, session, nullptr);
    auto dump = session.ask(api::DumpResources{});
    unwrap<OneLineFailure>(accept_dump(call, dump));

    const auto selection = select_cluster(call);
    const auto exported =
        api::document_of(dump, selection && selection->context ? selection->context->name : "");
    print_dump_warnings(dump.warnings, "Warning");
    print_dump_warnings(exported.notes, "Note");
    const std::string text = local::print_cluster_document(
        exported.document, call.wants_json() ? serde::DocumentFormat::json : serde::DocumentFormat::yaml);
    print(text);

    // It is printed anyway, so that the user can correct or divide it.
    unwrap<OneLineFailure>(local::check_readable(text));
}

struct ComparedCluster : api::ClusterResources {
    std::optional<api::ComparedBrokers> brokers; ///< Unset for a file without a layout.
};

bool is_local_cluster_running(const std::string& data_dir) {
    const auto socket = local::connect_control_socket(data_dir);
    if (socket) platform::close_descriptor(*socket);
    return socket.has_value();
}

/// Reads one side of a comparison. A file stands for what it declares, not for the cluster that it starts.
base::Result<ComparedCluster> resources_named(const Invocation& call, const std::string& name) {
    std::error_code error;
    if (std::filesystem::is_regular_file(name, error) ||
        (local::has_document_extension(name) && !std::filesystem::is_directory(name, error))) {
        auto document = local::load_cluster_document(name);
        if (!document) return document.error();
        if (local::declares_iam(document->resources))
            std::cerr << "Warning: The iam section of " << printable(name) << " was not compared.\n";

        ComparedCluster side{std::move(document->resources), std::nullopt};
        if (document->layout) side.brokers = api::brokers_of(*document->layout);
        return side;
    }

    const auto cluster = parse_cluster_reference(name);
    if (!cluster) return cluster.error();

    BlockingSession session(selection_of(*cluster), BlockingSession::Rows::without, std::chrono::minutes(10));
    auto dump = session.request(api::DumpResources{});
    if (!dump && cluster->context.empty() && !is_local_cluster_running(cluster->data_dir)) {
        return base::Error(dump.error(),
                           fmt::format("The cluster in {0} must be running to be compared. Start it in the "
                                       "window, or with 'ripariumctl serve --data-dir {0}'.",
                                       cluster->data_dir));
    }
    if (!dump) return base::Error(dump.error(), fmt::format("{}: {}", name, dump.error().detail));
    if (const auto accepted = accept_dump(call, *dump); !accepted)
        return base::Error(accepted.error(), fmt::format("{}: {}", name, accepted.error().detail));

    print_dump_warnings(dump->warnings, "Warning: " + printable(name));
    return ComparedCluster{std::move(dump->resources), api::brokers_of(*dump)};
}

/// Unrelated clusters nearly always differ in their placement, so it counts only with --placement.
std::string placement_summary(const api::PlacementDifferences& placement) {
    std::int64_t partitions = 0;
    for (const api::ResourceChange& topic : placement.topics) partitions += std::ssize(topic.fields);

    std::vector<std::string> parts;
    if (!placement.brokers.empty()) parts.push_back(pluralize(std::ssize(placement.brokers), "broker"));
    if (partitions > 0) parts.push_back(pluralize(partitions, "partition"));
    if (parts.empty()) return {};
    return fmt::format("The placement of {} differs. To compare it too, add --placement.",
                       fmt::join(parts, " and "));
}

/// Returns whether they are the same.
bool compare_clusters(const Invocation& call) {
    const auto a = unwrap<OneLineFailure>(resources_named(call, call.arguments[0]));
    const auto b = unwrap<OneLineFailure>(resources_named(call, call.arguments[1]));

    const auto warn_if_one_sided = [](const char* section, const auto& left, const auto& right) {
        if (left.has_value() != right.has_value() && !(left ? left : right)->empty())
            std::cerr << "Warning: Only one side lists " << section << ", so they were not compared.\n";
    };

    warn_if_one_sided("topics", a.topics, b.topics);
    warn_if_one_sided("users", a.users, b.users);
    warn_if_one_sided("ACLs", a.acls, b.acls);
    warn_if_one_sided("quotas", a.quotas, b.quotas);
    warn_if_one_sided("schemas", a.schemas, b.schemas);
    warn_if_one_sided("connectors", a.connectors, b.connectors);
    warn_if_one_sided("SQL statements", a.sql, b.sql);
    warn_if_one_sided("mappings", a.mappings, b.mappings);
    warn_if_one_sided("Firehose streams", a.firehose, b.firehose);

    ChangeList changes = api::compare_resources(a, b);
    std::vector<api::FieldChange> brokers;
    api::PlacementDifferences placement;
    if (a.brokers && b.brokers) {
        brokers = api::compare_brokers(*a.brokers, *b.brokers);
        placement = api::compare_placement(*a.brokers, *b.brokers);
    }

    const std::string unlisted = call.has("--placement") ? "" : placement_summary(placement);
    if (!unlisted.empty()) std::cerr << "Note: " << unlisted << '\n';
    if (call.has("--placement")) {
        if (!a.brokers || !b.brokers || a.brokers->is_document || b.brokers->is_document)
            throw UsageError("--placement requires two clusters, because a file has no placement.");
        if (!placement.renumbered.empty()) {
            std::cerr << "Note: These brokers count as the same: "
                      << api::broker_ids_text(placement.renumbered) << ".\n";
        }

        api::merge_placement(placement, changes);
        brokers.append_range(placement.brokers);
    }

    const bool is_same = changes.empty() && brokers.empty();
    if (is_same && !call.wants_json()) {
        report_done(unlisted.empty() ? "No differences." : "No other differences.");
        return true;
    }

    boost::json::array json = changes_json(changes, false);
    std::string text = changes_text(changes);
    if (!brokers.empty()) {
        json.push_back(boost::json::object{{"difference", "differs"},
                                           {"type", "cluster"},
                                           {"name", ""},
                                           {"fields", fields_json(brokers, false)}});
        text += "~ cluster\n" + fields_text(brokers);
    }

    print_result(
        call, json,
        fmt::format("--- {}\n+++ {}\n{}", printable(call.arguments[0]), printable(call.arguments[1]), text));
    return is_same;
}

void validate_document(const Invocation& call) {
    auto document = unwrap<OneLineFailure>(local::load_cluster_document(call.arguments[0]));

    if (document.layout) {
        if (const std::string ignored = api::drop_foreign_configs(document.resources); !ignored.empty())
            std::cerr << "Warning: " << ignored << '\n';
        unwrap<OneLineFailure>(local::check_local_resources(document.resources, *document.layout));
        unwrap<OneLineFailure>(local::check_security_enforced(*document.layout));
    }

    unwrap<OneLineFailure>(scenarios::load_scenario(call.arguments[0], validate_step_command));
    report_done(fmt::format("{} is valid.", printable(call.arguments[0])));
}

void print_document_schema(const Invocation&) {
    print(document_schema());
}

} // namespace

Commands document_commands() {
    const Option allow_incomplete{"--allow-incomplete", "",
                                  "Continue without the parts that an outage makes unreadable"};
    return {
        {"apply", "", "Make a cluster's topics, users, ACLs, quotas and schemas match a file",
         Target::brokers, apply_document,
         with_feature_options(
             {{"--file", "FILE", "The cluster file, in JSON or YAML"},
              {"--dry-run", "", "Show the plan, and change nothing"},
              {"--prune", "",
               "Also delete what the file's sections do not declare, including config overrides"}},
             &Feature::document_options, {output_option, yes_option}),
         "The plan is checked against the cluster first, "
         "and nothing is changed unless every step is possible. "
         "A second apply changes nothing. The file's layout is ignored. "
         "A section that the file omits is never pruned, nor are internal topics.\n"
         "  ripariumctl apply -f shop.yaml --dry-run\n"
         "  ripariumctl apply -f shop.yaml --context staging --prune"},

        {"dump", "", "Print a cluster's layout, topics, users, ACLs, quotas and schemas as a cluster file",
         Target::brokers, dump_document,
         with_feature_options({{"--output", "yaml|json", "Output format (default: yaml)"}, allow_incomplete},
                              &Feature::document_options, {}),
         "The file contains no records, passwords or internal topics. "
         "What the cluster does not support or permit is left out with a warning. "
         "If an outage makes a part unreadable, the command fails and prints no file.\n"
         "  ripariumctl dump > shop.yaml"},

        {"cluster compare",
         "CLUSTER CLUSTER",
         "Show the differences between two clusters or cluster files",
         Target::no_cluster,
         exit_like_diff<compare_clusters>,
         {{"--placement", "", "Also compare the AZ of each broker, and the replicas of each partition"},
          output_option,
          allow_incomplete},
         "Each CLUSTER is a context, the name or data folder of a running cluster, `local`, "
         "or a cluster file. "
         "Topics, users, ACLs, quotas, the latest schemas, the number of brokers in each AZ, "
         "and the broker settings that affect clients are compared. "
         "The exit code is 0 without differences, 1 with differences and 2 after an error.\n"
         "  ripariumctl cluster compare staging production\n"
         "  ripariumctl cluster compare production rehearsal.data --placement\n"
         "  ripariumctl cluster compare local shop.yaml"},

        {"cluster validate",
         "FILE",
         "Check a cluster file, its seeds and its schemas without a cluster",
         Target::no_cluster,
         validate_document,
         {},
         "If the file has a layout, its topics are also checked against that local cluster.\n"
         "  ripariumctl cluster validate shop.yaml"},

        {"cluster file-schema",
         "",
         "Print the JSON Schema of cluster files",
         Target::no_cluster,
         print_document_schema,
         {},
         "  ripariumctl cluster file-schema > cluster.schema.json"},
    };
}

} // namespace ctl
