#include "app/ctl/health_report.h"

#include "analysis/json_names.h"
#include "api/rows/schema_registry_row.h"
#include "app/ctl/commands/client_health_text.h"
#include "app/ctl/output.h"
#include "app/ctl/quantities.h"
#include "base/clock.h"
#include "base/shell.h"

#include <boost/json.hpp>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <thread>

namespace ctl {
namespace {

// ---- reading

/// The rows of an external cluster are as old as its last poll.
base::Result<> read_commits(BlockingSession& session, api::RowStore& rows) {
    const auto response = session.request<api::GroupsResponse>(api::DescribeGroups{});
    if (!response) return response.error();

    for (const api::Group& group : response->groups) {
        const auto row = rows.groups.find({group.id});
        if (row != rows.groups.end() && !group.details_unknown) row->second.offsets = group.offsets;
    }
    return {};
}

base::Result<std::vector<api::StalledGroup>> read_stalled_groups(const Invocation& call, api::RowStore rows,
                                                                 std::span<const api::Client> clients,
                                                                 const HealthOptions& options) {
    if (rows.cluster.external)
        rows.cluster.external->data[api::DataKind::groups].interval_ms = 0; // See read_commits().

    api::GroupWatch watch(options.commit_wait_ms);
    watch.observe(rows, clients, base::SystemClock().wall_ms());
    if (!watch.next_request()) return watch.stalled();

    const auto selection = select_cluster(call);
    if (!selection) return selection.error();
    BlockingSession session(*selection, BlockingSession::Rows::without, std::chrono::seconds(10));

    while (const auto request = watch.next_request()) {
        const auto response = session.request<api::RecordTimesResponse>(*request);
        if (!response) return response.error();
        watch.add_response(*request, *response);
    }

    while (watch.awaits_commits()) {
        std::this_thread::sleep_for(std::chrono::seconds(1));
        if (const auto read = read_commits(session, rows); !read) return read.error();
        watch.observe(rows, clients, base::SystemClock().wall_ms());
    }
    return watch.stalled();
}

std::vector<api::Problem> read_all_problems(const Invocation& call, BlockingSession& cluster,
                                            const HealthOptions& options, std::string& error) {
    std::vector<api::Client> clients;
    if (!cluster.is_external()) {
        auto response = cluster.request<api::ClientsResponse>(api::DescribeClients{});
        if (!response) {
            error = response.error().detail;
            return api::problems_of(cluster.rows());
        }
        clients = std::move(response->clients);
    }

    const auto groups = read_stalled_groups(call, cluster.rows(), clients, options);
    if (groups) return api::problems_of(cluster.rows(), clients, *groups);

    error = fmt::format("The age of the unread records is unknown. {}", groups.error().detail);
    return api::problems_of(cluster.rows(), clients);
}

/// Whether something that could be a problem has not been read.
bool is_health_incomplete(const api::RowStore& rows, const HealthReport& report) {
    return !report.applications_error.empty() || api::is_health_data_missing(rows) ||
           std::ranges::count(report.practices.unchecked, api::Practice::min_isr) > 0;
}

// ---- commands to paste

std::string pasteable_word(const std::string& text) {
    const auto is_plain = [](unsigned char c) {
        return std::isalnum(c) ||
               std::string_view("._-/:,").find(static_cast<char>(c)) != std::string_view::npos;
    };
    return !text.empty() && std::ranges::all_of(text, is_plain) ? text : base::shell_quoted(text);
}

/// Omits single client properties, which can hold a password.
std::string cluster_options_of(const Invocation& call) {
    std::string options;
    for (const char* name : {"--data-dir", "--context", "--bootstrap-server", "--command-config"}) {
        if (const auto value = call.value(name)) {
            options += fmt::format(" {} {}", name, pasteable_word(*value));
        }
    }
    return options;
}

/// Returns an empty string if ripariumctl cannot make the change.
std::string practice_fix_command(const api::PracticeFinding& finding, const HealthReport& report) {
    std::vector<std::string> topics;
    for (const std::string& topic : finding.topics) topics.push_back(pasteable_word(topic));

    const std::string& where = report.cluster_options;
    const auto reassign = [&](std::string goal) {
        for (const std::string& topic : topics) goal += " --topic " + topic;
        return fmt::format("ripariumctl reassign plan {0}{1} -o json > fix-plan.json && ripariumctl reassign "
                           "execute fix-plan.json{1}",
                           goal, where);
    };
    const auto set_min_isr = [&](std::string_view topic) {
        return fmt::format("ripariumctl config set topic {} min.insync.replicas={}{}", topic, finding.target,
                           where);
    };

    switch (finding.fix) {
    case api::PracticeFix::set_replication_factor:
        return reassign(fmt::format("--replication-factor {}", finding.target));
    case api::PracticeFix::balance:
        return reassign("--balance");
    case api::PracticeFix::set_min_isr:
        if (topics.size() == 1) return set_min_isr(topics.front());
        return fmt::format("for topic in {}; do {}; done", fmt::join(topics, " "), set_min_isr("\"$topic\""));
    case api::PracticeFix::add_brokers: {
        if (report.local_azs.empty()) break;

        std::string azs;
        for (std::size_t n = 0; std::cmp_less(n, finding.target); ++n)
            azs += ' ' + pasteable_word(report.local_azs[n % report.local_azs.size()]);
        return fmt::format("for az in{}; do ripariumctl broker add \"$az\"{}; done && {}", azs, where,
                           reassign("--balance"));
    }
    case api::PracticeFix::manual:
        break;
    }
    return {};
}

// ---- text

std::string practice_finding_text(const api::PracticeFinding& finding) {
    const std::string topics =
        (finding.topics.size() == 1 ? "topic " : "topics ") + first_names_text(finding.topics);

    switch (finding.practice) {
    case api::Practice::replication_factor:
        return fmt::format("The replication factor is {} in {}. {}", finding.found, topics,
                           finding.is_problem ? "Partitions go offline whenever a broker restarts."
                                              : "Only one copy is left while a broker restarts.");
    case api::Practice::min_isr:
        return fmt::format("min.insync.replicas is not below the replication factor in {}. Writes with "
                           "acks=all fail whenever a broker restarts.",
                           topics);
    case api::Practice::az_spread:
        return fmt::format("All replicas of a partition are in one AZ in {}. It goes offline with that AZ.",
                           topics);
    case api::Practice::az_min_isr:
        return fmt::format(
            "Too many replicas of a partition share an AZ in {}. Writes with acks=all fail without that AZ.",
            topics);
    case api::Practice::az_count:
        return fmt::format("The brokers are in only {}. Use three; on MSK, that needs a new cluster.",
                           pluralize(finding.found, "AZ"));
    case api::Practice::partitions_per_broker:
        return fmt::format("Broker {} has {} replicas, and at most {} are recommended. {}", finding.broker,
                           finding.found, finding.limit,
                           finding.target > 0 ? fmt::format("Add {} and balance, or use larger brokers.",
                                                            pluralize(finding.target, "broker"))
                                              : "Other brokers have room.");
    case api::Practice::replica_balance:
        return fmt::format(
            "Replicas are skewed: broker {} has {} of your topics' replicas, and another has {}.",
            finding.broker, finding.found, finding.limit);
    case api::Practice::leader_balance:
        return fmt::format(
            "Leaders are skewed: broker {} is the preferred leader of {} partitions, and another of {}.",
            finding.broker, finding.found, finding.limit);
    case api::Practice::disk_balance:
        return fmt::format("Disk usage is skewed: broker {} has {} on disk, and another has {}.",
                           finding.broker, size_text(static_cast<double>(finding.found)),
                           size_text(static_cast<double>(finding.limit)));
    case api::Practice::encryption:
        return "This production cluster accepts plaintext connections. Enable TLS, and use it in the "
               "context.";
    case api::Practice::disk_space:
        break;
    }
    return {};
}

std::string_view unchecked_practice_text(api::Practice practice) {
    switch (practice) {
    case api::Practice::min_isr:
        return "min.insync.replicas, which has not been read for every topic";
    case api::Practice::az_spread:
        return "the spread over AZs, because a broker's rack is unknown";
    case api::Practice::partitions_per_broker:
        return "the partitions per broker, because their size is unknown (pass --broker-type)";
    case api::Practice::disk_space:
        return "disk space, which a broker has not reported";
    case api::Practice::disk_balance:
        return "the skew of disk usage, because a partition's size is unknown";
    default:
        return "skew, while a broker is down or replicas are moving";
    }
}

std::string application_problem_text(const api::Problem& problem) {
    if (const auto& client = problem.client) {
        return fmt::format(
            "Client {}{} {}{}", client_label(client->name), client->health.has_exited ? " (exited)" : "",
            health_cause_text(client->health),
            problem.total > 0 ? fmt::format(" 'ripariumctl clients' lists {} more.", problem.total) : "");
    }

    std::vector<std::string> groups;
    for (const api::StalledGroup& group : problem.groups)
        groups.push_back(fmt::format("{} (lag {})", group.id, group.lag));
    if (problem.total > 0) groups.push_back(fmt::format("{} more", problem.total));

    if (api::is_notice(problem)) {
        return fmt::format("Notice: groups without members are more than a day behind: {}. 'ripariumctl "
                           "group delete' removes one.",
                           fmt::join(groups, ", "));
    }
    if (groups.size() > 1)
        return fmt::format("Groups have stalled: {}. Check their consumers.", fmt::join(groups, ", "));

    std::vector<std::string> blocked;
    for (const api::PartitionKey& key : problem.groups.front().blocked)
        blocked.push_back(fmt::format("{}-{}", key.topic, key.partition));
    if (!blocked.empty()) {
        return fmt::format("Group {} has stalled in {}, but commits in its other partitions. Check whether "
                           "its consumer fails on the next record.",
                           groups.front(), first_names_text(blocked));
    }

    return fmt::format(
        "Group {} has stalled: {}", groups.front(),
        problem.groups.front().members > 0
            ? "its members commit nothing. Check whether they are paused or blocked."
            : "it has no members, and records keep arriving. Start its consumer, or delete the group.");
}

std::string practice_lines(api::PracticeFinding finding, const HealthReport& report) {
    constexpr std::size_t max_topics = 20;
    const std::string line = fmt::format("  {}: {}\n", finding.is_problem ? "Problem" : "Advice",
                                         printable(practice_finding_text(finding)));

    std::string note;
    if (finding.topics.size() > max_topics) {
        note = fmt::format("    This fixes the first {} topics. 'status -o json' has the command for all.\n",
                           max_topics);
        finding.topics.resize(max_topics);
    }

    const std::string command = practice_fix_command(finding, report);
    return command.empty() ? line : fmt::format("{}    {}\n{}", line, printable(command), note);
}

} // namespace

std::string first_names_text(const std::vector<std::string>& names) {
    constexpr std::size_t max_names = 3;
    if (names.size() <= max_names) return fmt::format("{}", fmt::join(names, ", "));
    return fmt::format("{} and {} more", fmt::join(std::span(names).first(max_names), ", "),
                       names.size() - max_names);
}

HealthReport read_health(const Invocation& call, BlockingSession& cluster, const HealthOptions& options) {
    const api::RowStore& rows = cluster.rows();
    if (rows.cluster.state != api::ClusterState::running) return {.failures = {"not_running"}};

    HealthReport report{.cluster_options = cluster_options_of(call)};
    if (!cluster.is_external())
        for (const auto& [name, az] : rows.azs) report.local_azs.push_back(name);

    for (api::Problem& problem : read_all_problems(call, cluster, options, report.applications_error)) {
        if (!api::is_notice(problem)) report.failures.insert(json_name(problem.kind));
        if (problem.client || !problem.groups.empty()) report.applications.push_back(std::move(problem));
    }

    api::PracticeInput input = api::practice_input_of(rows);
    if (options.recommended_partitions) input.recommended_partitions = options.recommended_partitions;
    report.practices = api::check_best_practices(input);
    for (const api::PracticeFinding& finding : report.practices.findings)
        if (finding.is_problem) report.failures.insert(json_name(finding.practice));

    if (!rows.cluster.features.get<api::SchemaRegistryRow>().problem.empty())
        report.failures.insert("schema_registry");
    if (!rows.cluster.watch.alarms.empty()) report.failures.insert("alarm");
    if (is_health_incomplete(rows, report)) report.failures.insert("health_unknown");
    return report;
}

std::string with_health_report(std::string status, const HealthReport& report) {
    // The verdict in the first line is only about the brokers and their data.
    const bool has_problems =
        !std::ranges::all_of(report.applications, api::is_notice) ||
        std::ranges::any_of(report.practices.findings, &api::PracticeFinding::is_problem);
    std::string out = std::move(status);
    if (has_problems) out.insert(out.find('\n'), "  (problems below)");

    for (const api::Problem& problem : report.applications)
        out += printable(application_problem_text(problem)) + '\n';
    if (!report.applications_error.empty())
        out += "Cannot check the applications: " + printable(report.applications_error) + '\n';

    std::string practices;
    for (const api::PracticeFinding& finding : report.practices.findings)
        practices += practice_lines(finding, report);
    for (const api::Practice practice : report.practices.unchecked)
        practices += fmt::format("  Not checked: {}.\n", unchecked_practice_text(practice));

    return practices.empty() ? out : out + "Best practices\n" + practices;
}

void add_health_json(boost::json::object& status, const HealthReport& report) {
    boost::json::array applications;
    for (const api::Problem& problem : report.applications) {
        boost::json::object entry{{"kind", json_name(problem.kind)},
                                  {"severity", json_name(problem.severity)},
                                  {"message", application_problem_text(problem)}};
        if (problem.client) entry["client_id"] = problem.client->name.id;

        boost::json::array& groups = entry["groups"].emplace_array();
        for (const api::StalledGroup& group : problem.groups) groups.emplace_back(group.id);
        if (problem.client && !problem.client->health.group.empty())
            groups.emplace_back(problem.client->health.group);
        applications.push_back(std::move(entry));
    }

    boost::json::array findings;
    for (const api::PracticeFinding& finding : report.practices.findings) {
        boost::json::object entry{
            {"kind", json_name(finding.practice)},
            {"severity", json_name(finding.is_problem ? api::Severity::warning : api::Severity::info)},
            {"message", practice_finding_text(finding)},
            {"topics", boost::json::value_from(finding.topics)}};
        if (const std::string command = practice_fix_command(finding, report); !command.empty())
            entry["fix"] = command;
        findings.push_back(std::move(entry));
    }

    boost::json::array unchecked;
    if (!report.applications_error.empty()) unchecked.emplace_back("applications");
    for (const api::Practice practice : report.practices.unchecked)
        unchecked.emplace_back(json_name(practice));

    status["application_problems"] = std::move(applications);
    status["best_practices"] = std::move(findings);
    status["not_checked"] = std::move(unchecked);
    status["check_failures"] = boost::json::value_from(report.failures);
}

} // namespace ctl
