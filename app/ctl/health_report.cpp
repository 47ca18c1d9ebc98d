#include "app/ctl/health_report.h"

#include "analysis/json_names.h"
#include "analysis/text/cluster_text.h"
#include "analysis/text/problem_text.h"
#include "api/commands/metadata_commands.h"
#include "app/ctl/commands/client_health_text.h"
#include "app/ctl/output.h"
#include "app/ctl/progress.h"
#include "app/ctl/quantities.h"
#include "base/clock.h"
#include "base/shell.h"
#include "planner/planner_text.h"

#include <boost/json.hpp>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <thread>

namespace ctl {
namespace {

// ---- reading

/// A check that fails leaves a part of the report unknown, so it must not hold up the rest for long.
template <class C>
base::Result<api::ResponseOf<C>> check(BlockingSession& session, C command) {
    return session.finish_read(session.start_read(std::move(command)), std::chrono::seconds(10));
}

/// The rows of an external cluster are as old as its last poll.
base::Result<> read_commits(BlockingSession& session, api::RowStore& rows) {
    const auto response = check(session, api::DescribeGroups{});
    if (!response) return response.error();

    for (const api::Group& group : response->groups) {
        const auto row = rows.groups.find({group.id});
        if (row != rows.groups.end() && !group.details_unknown) row->second.offsets = group.offsets;
    }
    return {};
}

/// Call it after read_commits(), because a commit that is newer than an end can be beyond it.
base::Result<> read_passed_ends(BlockingSession& session, api::RowStore& rows) {
    api::FindOffsets request{.timestamp_ms = api::latest_timestamp, .skips_unavailable = true};
    for (const auto& [id, group] : rows.groups) {
        for (const api::GroupOffset& commit : group.offsets) {
            const auto partition = rows.partitions.find({commit.topic, commit.partition});
            if (partition != rows.partitions.end() && commit.offset > partition->second.high_watermark)
                request.places.push_back(commit);
        }
    }
    if (request.places.empty()) return {};

    const auto response = check(session, request);
    if (!response) return response.error();

    for (const api::GroupOffset& place : request.places)
        rows.partitions.at({place.topic, place.partition}).offsets_unknown = true;
    for (const api::GroupOffset& end : response->offsets) {
        const auto partition = rows.partitions.find({end.topic, end.partition});
        if (partition == rows.partitions.end()) continue;

        partition->second.high_watermark = end.offset;
        partition->second.offsets_unknown = false;
    }
    return {};
}

api::ApplicationReadings read_applications(const Invocation& call, BlockingSession& cluster,
                                           const HealthOptions& options) {
    if (cluster.rows().cluster.state != api::ClusterState::running) return {};
    if (call.has("--wait") && !call.has("--check"))
        return {.error = "--wait does not wait for them. Add --check."};

    api::ApplicationReadings readings;
    if (!cluster.is_external()) {
        auto response = cluster.request(api::DescribeClients{});
        if (!response) return {.error = response.error().detail};
        readings.clients = std::move(response->clients);
    }

    if (auto groups = read_stalled_groups(cluster, cluster.rows(), readings.clients, options))
        readings.groups = std::move(*groups);
    else
        readings.error = fmt::format("The age of the unread records is unknown. {}", groups.error().detail);
    return readings;
}

// ---- commands to paste

std::string pasteable_word(const std::string& text) {
    const auto is_plain = [](unsigned char c) {
        return std::isalnum(c) ||
               std::string_view("._-/:,").find(static_cast<char>(c)) != std::string_view::npos;
    };
    return !text.empty() && std::ranges::all_of(text, is_plain) ? text : base::shell_quoted(text);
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
        return fmt::format("for az in{}; do ripariumctl broker create \"$az\"{}; done && {}", azs, where,
                           reassign("--balance"));
    }
    case api::PracticeFix::manual:
        break;
    }
    return {};
}

// ---- text

/// Empty if no command does that.
std::string remedy_command(api::Remedy remedy, const api::Problem& problem, const api::RowStore& rows) {
    switch (remedy) {
    case api::Remedy::partitions:
        return "status --partitions";
    case api::Remedy::what_if:
        return fmt::format("cluster what-if --broker {}", problem.node->id);
    case api::Remedy::dismiss:
        return "cluster dismiss-losses";
    case api::Remedy::keys:
        return "cluster key list";
    case api::Remedy::certificates:
        return "certificate list";
    case api::Remedy::transactions:
        return "transaction find-hanging";
    case api::Remedy::cancel_moves:
    case api::Remedy::cancel_plan:
    case api::Remedy::remove_throttle:
        return "reassign cancel";
    case api::Remedy::plan_throttle:
        return "reassign resume --throttle RATE";
    case api::Remedy::resume_plan:
        return "reassign resume";
    case api::Remedy::dismiss_plan:
        return "reassign dismiss";
    case api::Remedy::service:
        return rows.cluster.features.status(problem.service).list_command;
    case api::Remedy::grow_storage:
        return fmt::format("broker resize {} --storage-gib N", problem.node->id);
    case api::Remedy::client:
        return "client list";
    case api::Remedy::create_topic:
        return "topic create " + pasteable_word(problem.client->health.topic);
    case api::Remedy::group:
        return problem.groups.size() == 1 ? "group describe " + pasteable_word(problem.groups.front().id)
                                          : "group list";
    default:
        return {};
    }
}

std::string problem_lines(const api::Problem& problem, const HealthReport& report,
                          const api::RowStore& rows) {
    std::string lines = fmt::format("  {}{}\n", api::is_notice(problem) ? "Notice: " : "",
                                    printable(problem_message(problem, rows)));
    for (const api::Remedy remedy : api::remedies_for(problem, rows.cluster)) {
        const std::string command = remedy_command(remedy, problem, rows);
        if (!command.empty())
            lines += printable("    ripariumctl " + command + report.cluster_options) + '\n';
    }
    return lines;
}

std::string practice_lines(api::PracticeFinding finding, const HealthReport& report) {
    constexpr std::size_t max_topics = 20;
    const std::string line = fmt::format("  {}: {}\n", finding.is_problem ? "Problem" : "Advice",
                                         printable(api::practice_text(finding).english()));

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

base::Result<std::vector<api::StalledGroup>> read_stalled_groups(BlockingSession& session, api::RowStore rows,
                                                                 std::span<const api::Client> clients,
                                                                 const HealthOptions& options) {
    // The loop below does not wait for polls.
    if (rows.cluster.external)
        for (auto& [kind, status] : rows.cluster.external->data) status.interval_ms = 0;

    api::GroupWatch watch(options.commit_wait_ms);
    const std::int64_t started_ms = base::SystemClock().wall_ms();
    watch.observe(rows, clients, started_ms);
    if (!watch.next_request() && !watch.awaits_commits()) return watch.stalled();

    const DelayedProgress progress("Checking the consumer groups");
    for (std::int64_t now_ms = started_ms;;) {
        while (const auto request = watch.next_request()) {
            const auto response = check(session, *request);
            if (!response) return response.error();
            watch.add_response(*request, *response);
        }
        if (!watch.awaits_commits() || now_ms - started_ms > options.commit_wait_ms) return watch.stalled();

        std::this_thread::sleep_for(std::chrono::seconds(1));
        if (const auto read = read_commits(session, rows); !read) return read.error();
        if (const auto read = read_passed_ends(session, rows); !read) return read.error();

        now_ms = base::SystemClock().wall_ms();
        watch.observe(rows, clients, now_ms);
    }
}

std::string cluster_options_of(const Invocation& call) {
    std::string options;
    for (const char* name : {"--data-dir", "--context", "--bootstrap-server", "--command-config"}) {
        if (const auto value = call.value(name)) {
            options += fmt::format(" {} {}", name, pasteable_word(*value));
        }
    }
    return options;
}

std::string problem_message(const api::Problem& problem, const api::RowStore& rows) {
    return api::describe_problem(problem, rows.cluster, base::SystemClock().wall_ms()).english();
}

HealthReport read_health(const Invocation& call, BlockingSession& cluster, const HealthOptions& options) {
    const api::ApplicationReadings applications = read_applications(call, cluster, options);
    const api::RowStore& rows = cluster.rows();

    HealthReport report{api::check_health(rows, applications, options.recommended_partitions),
                        cluster_options_of(call)};
    if (!cluster.is_external())
        for (const auto& [name, az] : rows.azs) report.local_azs.push_back(name);
    return report;
}

std::string health_report_text(const HealthReport& report, const api::RowStore& rows) {
    std::string out = report.problems.empty() ? "" : "Problems\n";
    for (const api::Problem& problem : report.problems) out += problem_lines(problem, report, rows);
    if (!report.applications_error.empty())
        out += "Cannot check the applications: " + printable(report.applications_error) + '\n';

    if (!report.unchecked_groups.empty()) {
        out += fmt::format("Not checked: the partitions in which these groups have not committed yet: {}\n",
                           printable(api::first_names_text(report.unchecked_groups).english()));
    }

    std::string practices;
    for (const api::PracticeFinding& finding : report.practices.findings)
        practices += practice_lines(finding, report);
    for (const api::Practice practice : report.practices.unchecked) {
        practices +=
            fmt::format("  Not checked: {}.{}\n", api::unchecked_practice_text(practice).english(),
                        practice == api::Practice::partitions_per_broker ? " Pass --broker-type." : "");
    }

    return practices.empty() ? out : out + "Best practices\n" + practices;
}

void add_health_json(boost::json::object& status, const HealthReport& report, const api::RowStore& rows) {
    boost::json::array applications;
    for (const api::Problem& problem : report.problems) {
        if (!api::is_application_problem(problem)) continue;

        boost::json::object entry{{"kind", json_name(problem.kind)},
                                  {"severity", json_name(problem.severity)},
                                  {"message", problem_message(problem, rows)}};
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
            {"message", api::practice_text(finding).english()},
            {"topics", boost::json::value_from(finding.topics)}};
        if (const std::string command = practice_fix_command(finding, report); !command.empty())
            entry["fix"] = command;
        findings.push_back(std::move(entry));
    }

    boost::json::array unchecked;
    if (!report.applications_error.empty()) unchecked.emplace_back("applications");
    if (!report.unchecked_groups.empty()) unchecked.emplace_back("uncommitted_partitions");
    for (const api::Practice practice : report.practices.unchecked)
        unchecked.emplace_back(json_name(practice));

    status["health"] = json_name(report.summary.verdict);
    status["ready"] = api::is_cluster_ready(rows);
    status["applications"] = json_name(report.summary.applications);
    status["application_problems"] = std::move(applications);
    status["best_practices"] = std::move(findings);
    status["not_checked"] = std::move(unchecked);
    status["check_failures"] = boost::json::value_from(report.failures);
}

} // namespace ctl
