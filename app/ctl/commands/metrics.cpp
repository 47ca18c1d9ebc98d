// ripariumctl metrics, client list and alarm.
#include "analysis/text/application_text.h"
#include "api/commands/metadata_commands.h"
#include "api/commands/session_commands.h"
#include "api/commands/wire_commands.h"
#include "app/ctl/blocking_session.h"
#include "app/ctl/cluster_selection.h"
#include "app/ctl/commands/client_health_text.h"
#include "app/ctl/option_values.h"
#include "app/ctl/output.h"
#include "app/ctl/quantities.h"
#include "app/ctl/status_text.h"
#include "app/ctl/table.h"
#include "base/enum_names.h"
#include "base/json/members.h"
#include "base/json/reader.h"
#include "base/spelling.h"
#include "base/text.h"
#include "base/utf8.h"
#include "metrics/alarms.h"
#include "metrics/broker_dimension.h"
#include "metrics/catalogue.h"
#include "metrics/documents.h"
#include "metrics/exposition.h"
#include "metrics/external_metrics.h"
#include "platform/descriptor.h"
#include "platform/terminal.h"
#include "session/local/topology/node_list.h"

#include <boost/json/serialize.hpp>
#include <boost/json/value_from.hpp>
#include <cmath>
#include <fmt/ranges.h>
#include <set>

namespace ctl {

namespace json = boost::json;

namespace {

std::string format_metric_value(double value) {
    return std::fabs(value) >= 100 || std::trunc(value) == value ? fmt::format("{:.0f}", value)
                                                                 : fmt::format("{:.3f}", value);
}

std::string dimensions_text(const api::Series& series) {
    std::vector<std::string> parts;
    for (const auto& [name, value] : metrics::dimensions_of(series))
        parts.push_back(fmt::format("{}={}", name, value));
    return printable(fmt::format("{}", fmt::join(parts, ", ")));
}

std::string_view unit_of(const api::Series& series) {
    return base::name_of_enum(metrics::unit_words, metrics::find_metric(series.metric)->unit);
}

std::string point_line(std::int64_t time_s, const api::Point& point) {
    json::object dimensions;
    for (const auto& [name, value] : metrics::dimensions_of(point.series)) dimensions[name] = value;
    return base::json_text(json::object{{"time", time_s},
                                        {"metric", point.series.metric},
                                        {"dimensions", std::move(dimensions)},
                                        {"value", base::json_number(point.value)},
                                        {"unit", unit_of(point.series)}}) +
           '\n';
}

/// Opens the session of a command that shows live metrics.
BlockingSession live_session(const Invocation& call, BlockingSession::Rows rows) {
    return BlockingSession(call, rows, BlockingSession::Monitoring::live);
}

/// Opens the session of a command that needs only the stored history and settings.
BlockingSession stored_session(const Invocation& call) {
    return BlockingSession(call, BlockingSession::Rows::without, BlockingSession::Monitoring::stored);
}

/// Polls until there is a sample for a second other than `time_s`, then updates `time_s`. The sample of an
/// external cluster is empty while the cluster is unreachable.
api::LatestResponse wait_for_next_sample(BlockingSession& cluster, api::MetricLevel level,
                                         std::int64_t& time_s) {
    for (;; cluster.pause_following()) {
        auto latest = cluster.ask(api::ReadLatest{level});
        if (latest.time_s != 0 && std::exchange(time_s, latest.time_s) != latest.time_s) return latest;
    }
}

/// The rates of an external cluster exist only after two polls or scrapes. This waits for those that it can
/// provide.
void wait_for_rates(BlockingSession& cluster) {
    constexpr int max_samples = 15;
    std::int64_t time_s = 0;

    for (int samples = 1; cluster.rows().cluster.external; ++samples) {
        const auto latest = wait_for_next_sample(cluster, api::MetricLevel::riparium, time_s);

        const auto is_settled = [&](const char* metric) {
            const auto missing = metrics::explain_missing({metric}, *cluster.rows().cluster.external);
            return (missing && missing->cause != metrics::MissingMetric::Cause::not_exported) ||
                   std::ranges::any_of(latest.points,
                                       [&](const api::Point& it) { return it.series.metric == metric; });
        };

        if (samples == max_samples ||
            (is_settled("MessagesInPerSec") && is_settled("BytesInPerSec") && is_settled("BytesOutPerSec")))
            break;
    }
}

/// Returns why an external cluster has no values for the selection, or an empty string.
std::string missing_reason(const BlockingSession& cluster, const api::Selection& what) {
    const auto& external = cluster.rows().cluster.external;
    const auto missing = external ? metrics::explain_missing(what, *external) : std::nullopt;
    return missing ? printable(missing->message) : "";
}

/// Replaces the table of clients, which Kafka's protocol does not list.
std::string external_footer(const api::ExternalRow& external) {
    const auto found = external.data.find(api::DataKind::prometheus);
    if (found == external.data.end() || found->second.availability == api::Availability::available) return {};
    if (found->second.availability == api::Availability::failing)
        return printable(found->second.detail) + '\n';
    return "Rates are estimated from offsets and log sizes. OUT, REQUESTS, P99 and IDLE need the brokers' "
           "Prometheus ports.\n";
}

api::Selection selection_of(const Invocation& call, const std::string& name) {
    std::int32_t broker = 0;
    if (const auto text = call.value("--broker")) {
        const std::int64_t id = integer(*text).value_or(-1);
        if (id < 0 || id > INT32_MAX) throw UsageError("--broker must be the ID of a broker.");
        broker = metrics::broker_dimension(static_cast<std::int32_t>(id));
    }

    const metrics::Metric* metric = metrics::find_metric(name);
    const auto by =
        base::parse_enum<api::Dimension>(metrics::dimension_words, call.value("--by").value_or(""));
    const api::Selection what{name, by.value_or(metric ? metric->default_dimension() : api::Dimension::none),
                              broker, call.value("--topic").value_or(""), call.value("--group").value_or("")};

    const std::string problem = metrics::problem_of(what);
    if (problem.empty()) return what;
    throw UsageError(problem + " 'ripariumctl metrics list' lists the metrics.");
}

api::Statistic statistic_of(const Invocation& call) {
    return base::parse_enum<api::Statistic>(metrics::statistic_words, call.value("--statistic").value_or(""))
        .value_or(api::Statistic::average);
}

std::int32_t parse_seconds_option(const Invocation& call, std::string_view option, const char* otherwise) {
    const auto ms = milliseconds(call.value(option).value_or(otherwise));
    if (ms && *ms >= 1000 && std::fmod(*ms, 1000) == 0 && *ms <= 30 * 86'400'000.0)
        return static_cast<std::int32_t>(*ms / 1000);
    throw UsageError(fmt::format("{} must be whole seconds from 1s to 30d.", option));
}

constexpr std::string_view client_finding_names[] = {"no_acks_all", "old_protocol", "tiny_batches",
                                                     "rebalance_storm"};

json::value producer_json(const std::optional<api::ProducerStats>& stats) {
    if (!stats) return {};

    constexpr std::string_view codec_names[] = {"none", "gzip", "snappy", "lz4", "zstd"};
    json::array compression;
    for (const api::Compression codec : stats->compression)
        compression.emplace_back(base::name_of_enum(codec_names, codec));

    const auto or_null = [](const auto& value) { return value ? json::value(*value) : json::value(); };
    return {{"record_rate", or_null(stats->record_rate)},
            {"records", stats->records},
            {"batches", stats->batches},
            {"bytes", or_null(stats->bytes)},
            {"compression", std::move(compression)},
            {"acks", or_null(stats->acks)},
            {"retries", or_null(stats->retries)},
            {"latency_p50_us", or_null(stats->latency_p50_us)},
            {"latency_p99_us", or_null(stats->latency_p99_us)},
            {"partition_records", json::value_from(stats->partition_records)}};
}

std::string clients_table(std::vector<api::Client> clients, std::size_t max_rows) {
    std::ranges::stable_sort(clients, std::greater(), [](const api::Client& it) {
        return std::tuple(it.health.state, it.bytes_in_rate + it.bytes_out_rate, it.connections);
    });
    clients.resize(std::min(max_rows, clients.size()));

    Table table{"CLIENT",      "HEALTH",  "IN B/S",   "OUT B/S",   "REQUESTS/S", "THROTTLE MS",
                "CONNECTIONS", "LIBRARY", "LISTENER", "PRINCIPAL", "AZ"};
    for (const api::Client& it : clients) {
        table.row({api::client_title(it.name).english(), health_label(it.health),
                   format_metric_value(it.bytes_in_rate), format_metric_value(it.bytes_out_rate),
                   format_metric_value(it.request_rate), format_metric_value(it.throttle_ms),
                   format_metric_value(it.connections), it.name.software + ' ' + it.name.version,
                   it.name.listener, it.name.principal, it.rack});
    }
    return table.text();
}

/// Builds a table with one row per broker, topic or group and one column per metric. Topics and groups are
/// sorted by the first column, descending.
std::string pivot(Table table, const std::vector<api::Point>& points, api::Dimension by,
                  const std::vector<std::string>& columns, std::size_t max_rows) {
    std::map<api::Series, std::vector<double>> values;
    for (std::size_t column = 0; column < columns.size(); ++column) {
        const metrics::Metric& metric = *metrics::find_metric(columns[column]);
        const api::Selection what{columns[column], by};
        for (const api::Point& point : points) {
            if (auto row = metrics::aggregate_series_of(metric, what, point.series)) {
                row->metric.clear();
                double& value = values.try_emplace(*row, columns.size(), NAN).first->second[column];
                value = metrics::fold(metric.fold(), value, point.value);
            }
        }
    }

    std::vector<std::pair<api::Series, std::vector<double>>> rows(values.begin(), values.end());
    if (by != api::Dimension::broker) {
        std::ranges::stable_sort(rows, std::greater(),
                                 [](const auto& row) { return std::fmax(row.second[0], 0); });
    }
    rows.resize(std::min(max_rows, rows.size()));

    for (const auto& [series, numbers] : rows) {
        std::vector<std::string> cells{metrics::dimensions_of(series).at(0).second};
        for (const double value : numbers)
            cells.push_back(std::isnan(value) ? "-" : format_metric_value(value));
        table.row(std::move(cells));
    }

    return table.text() + '\n';
}

void metrics_now(const Invocation& call) {
    for (const std::string& name : call.arguments) selection_of(call, name); // Validates it.
    const auto level = *base::parse_enum<api::MetricLevel>(
        metrics::log_level_names, call.value("--level").value_or(call.arguments.empty() ? "DEFAULT" : "ALL"));

    BlockingSession cluster = live_session(call, BlockingSession::Rows::without);
    wait_for_rates(cluster);

    std::set<std::string> explained;
    for (std::int64_t time_s = 0;;) {
        auto latest = wait_for_next_sample(cluster, level, time_s);
        for (const std::string& name : call.arguments) {
            if (std::ranges::none_of(latest.points,
                                     [&](const api::Point& it) { return it.series.metric == name; })) {
                if (const std::string why = missing_reason(cluster, {name});
                    !why.empty() && explained.insert(why).second) {
                    print_error(why);
                }
            }
        }

        std::ranges::sort(latest.points, {}, &api::Point::series);
        Table table{"METRIC", "DIMENSIONS", "VALUE", "UNIT"};
        std::string lines;
        for (const api::Point& point : latest.points) {
            if (!call.arguments.empty() && std::ranges::count(call.arguments, point.series.metric) == 0)
                continue;

            lines += point_line(time_s, point);
            table.row({point.series.metric, dimensions_text(point.series), format_metric_value(point.value),
                       std::string(unit_of(point.series))});
        }

        write_stdout(call.wants_json()      ? lines
                     : call.has("--follow") ? time_text(time_s * 1000) + '\n' + table.text() + '\n'
                                            : table.text());
        if (call.has("--follow")) continue;
        if (explained.empty()) return;
        throw SilentFailure();
    }
}

void metrics_list(const Invocation& call) {
    Table table{"METRIC", "LEVEL", "UNIT", "HERE"};
    json::array all;

    for (const metrics::Metric& it : metrics::catalogue()) {
        const bool is_on_msk = it.level != api::MetricLevel::riparium;
        const std::string level(base::name_of_enum(metrics::log_level_names, it.level));
        const std::string unit(base::name_of_enum(metrics::unit_words, it.unit));

        table.row({std::string(it.name), is_on_msk ? level : "(not on MSK)", unit,
                   (it.is_local ? "" : "Not applicable to a local cluster. ") + std::string(it.about)});
        all.push_back({{"name", it.name},
                       {"msk_level", is_on_msk ? json::value(level) : json::value()},
                       {"unit", unit},
                       {"local", it.is_local},
                       {"description", it.about}});
    }

    print_result(call, all, table.text());
}

void metrics_history(const Invocation& call) {
    const auto what = selection_of(call, call.arguments[0]);
    const auto span = parse_seconds_option(call, "--last", "1min"),
               step = parse_seconds_option(call, "--period", "1s");

    BlockingSession cluster = stored_session(call);
    const auto response = cluster.ask(api::ReadSeries{what, 0, span, step, statistic_of(call)});

    Table table{"TIME", "DIMENSIONS", "VALUE"};
    std::string lines;
    for (const api::TimeSeries& history : response.timeseries) {
        for (std::int64_t time_s = response.from_s - response.step_s; const double value : history.values) {
            time_s += response.step_s;
            if (std::isnan(value)) continue;

            lines += point_line(time_s, {history.series, value});
            table.row(
                {time_text(time_s * 1000), dimensions_text(history.series), format_metric_value(value)});
        }
    }

    if (response.more > 0) {
        print_error(fmt::format(
            "{} series with less extreme values are omitted. Filter with --topic, --group or --broker.",
            response.more));
    }
    if (response.step_s != step) {
        print_error(
            fmt::format("the period is {}s: older data is stored at a lower resolution, and a series has "
                        "at most 3600 points.",
                        response.step_s));
    }

    print(call.wants_json() ? lines : table.text());
}

void metrics_switch(const Invocation& call) {
    const bool opens = call.command_name.ends_with("open");
    BlockingSession(call).execute(api::SetOpenMonitoring{opens},
                                  fmt::format("{} the Prometheus ports.", opens ? "Opened" : "Closed"));
}

void metrics_export(const Invocation& call) {
    const BlockingSession cluster(call, BlockingSession::Rows::with);
    if (call.arguments[0] == "grafana") return print(metrics::grafana_dashboard(cluster.rows().cluster.name));
    std::vector<api::BrokerRow> brokers;
    for (const auto& [key, broker] : cluster.rows().brokers) brokers.push_back(broker);
    print(metrics::scrape_config(brokers));
}

void top(const Invocation& call) {
    using enum api::Dimension;
    const bool live = platform::is_terminal(platform::standard_output) && !call.has("--once");

    BlockingSession cluster = live_session(call, BlockingSession::Rows::with);
    if (!live) wait_for_rates(cluster);

    for (std::int64_t time_s = 0;;) {
        const auto latest = wait_for_next_sample(cluster, api::MetricLevel::riparium, time_s);
        const auto& external = cluster.rows().cluster.external;
        auto response = external ? api::ClientsResponse() : cluster.ask(api::DescribeClients{});
        std::erase_if(response.clients, [](const api::Client& it) {
            return it.connections == 0 && it.request_rate == 0 &&
                   it.health.state <= api::ClientState::healthy;
        });
        std::string page = time_text(time_s * 1000).substr(0, 19);
        page += health_line(cluster.rows());
        page +=
            "\n\n" + pivot({"BROKER", "IN B/S", "OUT B/S", "REQUESTS/S", "PRODUCE P99 MS", "LEADERS", "URP",
                            "IDLE %", "DISK %"},
                           latest.points, broker,
                           {"BytesInPerSec", "BytesOutPerSec", "RequestsPerSec", "ProduceTotalTimeMsP99",
                            "LeaderCount", "UnderReplicatedPartitions", "CpuIdle", "KafkaDataLogsDiskUsed"},
                           SIZE_MAX);
        page += "The figures of brokers include internal topics.\n";

        const auto screen = platform::terminal_size(platform::standard_output);
        const std::size_t max_rows = live && screen
                                         ? static_cast<std::size_t>(std::max<std::int64_t>(
                                               1, (screen->rows - std::ranges::count(page, '\n')) / 3 - 2))
                                         : SIZE_MAX;
        page += pivot({"TOPIC", "IN B/S", "RECORDS/S", "OUT B/S", "BYTES ON DISK"}, latest.points, topic,
                      {"BytesInPerSec", "MessagesInPerSec", "BytesOutPerSec", "LogSizeBytes"}, max_rows);
        page += pivot({"GROUP", "LAG", "WORST PARTITION", "SECONDS TO CATCH UP"}, latest.points, group,
                      {"GroupLag", "MaxOffsetLag", "GroupCatchUpTime"}, max_rows);
        page += external ? external_footer(*external) : clients_table(response.clients, max_rows);
        if (!live) return print(page);
        const int columns = screen ? screen->columns : 0;
        std::string lines = "\33[H\33[J"; // Clear the screen.
        for (const std::string& line : base::split(page, '\n')) {
            std::string_view rest = line;
            for (int column = 1; !rest.empty() && column != columns; ++column)
                base::append_utf8(lines, base::take_utf8(rest));
            lines += '\n';
        }
        lines.pop_back();
        write_stdout(lines);
    }
}

void clients(const Invocation& call) {
    BlockingSession cluster(call);
    auto response = cluster.ask(api::DescribeClients{});
    if (const auto id = call.value("--client-id"))
        std::erase_if(response.clients, [&](const api::Client& it) { return it.name.id != *id; });

    json::array all;
    std::string advice;
    for (const api::Client& it : response.clients) {
        json::object findings;
        if (it.health.state > api::ClientState::healthy) {
            advice +=
                printable(api::client_title(it.name).english() + ": " + health_cause_text(it.health)) + '\n';
        }
        for (const api::ClientFinding& finding : it.findings) {
            findings[base::name_of_enum(client_finding_names, finding.kind)] =
                api::advice_text(finding).english();
        }
        if (!it.findings.empty()) {
            advice += printable(api::client_title(it.name).english() + ": " +
                                api::advice_text(it.findings.front()).english()) +
                      '\n';
        }

        all.push_back({{"client_id", it.name.id},
                       {"software", it.name.software},
                       {"software_version", it.name.version},
                       {"listener", it.name.listener},
                       {"principal", it.name.principal},
                       {"az", it.rack},
                       {"brokers", json::array(it.brokers.begin(), it.brokers.end())},
                       {"connections", it.connections},
                       {"seen_ms", it.seen_ms},
                       {"request_rate", base::json_number(it.request_rate)},
                       {"bytes_in_rate", base::json_number(it.bytes_in_rate)},
                       {"bytes_out_rate", base::json_number(it.bytes_out_rate)},
                       {"throttle_ms", it.throttle_ms},
                       {"health", health_json(it.health)},
                       {"producer", producer_json(it.producer)},
                       {"findings", std::move(findings)}});

        json::object& entry = all.back().as_object();
        if (!it.name.host.empty()) entry["host"] = it.name.host;
        if (it.name.process != 0) entry["pid"] = it.name.process;
    }

    print_result(call, all,
                 all.empty()
                     ? fmt::format("No {}client has connected in the last five minutes.\n",
                                   call.has("--client-id") ? "such " : "")
                     : clients_table(response.clients, SIZE_MAX) + (advice.empty() ? "" : '\n' + advice));
}

/// For a context that no program has open. If its cluster is unreachable, no metric can have data, which
/// decides every alarm's state. Returns the explanation for the user.
std::string evaluate_unwatched_alarms(const ClusterSelection& selection, api::MonitoringResponse& response) {
    const std::string note =
        "The alarms of a context are evaluated while the window or 'ripariumctl metrics top' has it open.\n";
    BlockingSession probe(selection, BlockingSession::Rows::without, std::chrono::seconds(10));
    const auto reached = probe.request(api::Ping{});
    if (reached) return note;

    for (std::size_t i = 0; i < response.alarms.size(); ++i) {
        api::AlarmState& state = response.alarms[i].state;
        state = metrics::state_without_data(response.settings.alarms[i].treat_missing_data, state);
    }
    return fmt::format("The cluster is unreachable now, and no alarm action has run. {}\n{}",
                       printable(reached.error().detail), note);
}

void alarm_list(const Invocation& call) {
    BlockingSession cluster = stored_session(call);
    auto response = cluster.ask(api::DescribeMonitoring{});

    const ClusterSelection selection = *select_cluster(call);
    std::string name = selection.context ? selection.context->name : "";
    if (!selection.context)
        if (const auto layout = local::load_stored_layout(selection.data_dir)) name = layout->name;

    const auto was_evaluated = [](const api::AlarmStatus& it) { return it.since_ms > 0; };
    const bool is_unwatched = selection.context && std::ranges::none_of(response.alarms, was_evaluated);
    const std::string note = is_unwatched ? evaluate_unwatched_alarms(selection, response) : "";

    Table table{"ALARM", "STATE", "WHEN", "VALUE", "OF"};
    std::string lines, failures;
    for (std::size_t i = 0; i < response.alarms.size(); ++i) {
        const api::Alarm& alarm = response.settings.alarms[i];
        const api::AlarmStatus& it = response.alarms[i];
        lines += metrics::print_alarm_state(name, alarm, it) + '\n';

        const std::string only = dimensions_text({{}, alarm.what.broker, alarm.what.topic, alarm.what.group});
        std::string if_missing;
        if (alarm.treat_missing_data != api::MissingData::missing) {
            if_missing = fmt::format(
                ", no data: {}", base::name_of_enum(metrics::missing_data_words, alarm.treat_missing_data));
        }

        table.row({alarm.name, std::string(base::name_of_enum(metrics::state_words, it.state)),
                   fmt::format("{} {}{} {} {} for {} x {}s{}",
                               base::name_of_enum(metrics::statistic_words, alarm.statistic),
                               alarm.what.metric, only.empty() ? "" : '(' + only + ')',
                               base::name_of_enum(metrics::comparison_words, alarm.comparison),
                               alarm.threshold, alarm.periods, alarm.period_s, if_missing),
                   it.value ? format_metric_value(*it.value) : "-", dimensions_text(it.series)});
        if (!it.action_failure.empty()) failures += fmt::format("{}: {}.\n", alarm.name, it.action_failure);
    }

    print(call.wants_json() ? lines
          : lines.empty()   ? "There are no alarms: 'ripariumctl alarm recommended' adds MSK's.\n"
                            : table.text() + failures + note);
}

/// An alarm may be created before its topic or group, so only a name that resembles another is refused.
void check_alarm_name(std::string_view kind, const std::string& name,
                      const std::vector<std::string_view>& known) {
    if (std::ranges::count(known, name) > 0) return;

    const std::string_view similar = base::closest_spelling(name, known);
    if (similar.empty()) {
        report_done(printable(
            fmt::format("Warning: There is no {} {}. The alarm has no data until it exists.", kind, name)));
        return;
    }

    throw OneLineFailure(fmt::format("There is no {0} {1}. Did you mean {2}? For a future {0}, add --force.",
                                     kind, name, similar));
}

/// Applies check_alarm_name() to the filters. An alarm can also be saved while the cluster is down.
void check_alarm_filters(const Invocation& call, const api::Selection& what) {
    const auto selection = select_cluster(call);
    if (!selection || call.has("--force") || (what.topic.empty() && what.group.empty())) return;

    BlockingSession cluster(*selection, BlockingSession::Rows::without, std::chrono::seconds(5));
    const auto topics = cluster.request(api::DescribeTopics{});
    base::Result<api::GroupsResponse> groups = api::GroupsResponse();
    if (topics && !what.group.empty()) groups = cluster.request(api::DescribeGroups{});
    if (!topics || !groups || groups->is_partial) {
        report_done(
            "Warning: The alarm's topic or group was not checked, because the cluster cannot list them now.");
        return;
    }

    std::vector<std::string_view> topic_names, group_ids;
    for (const api::TopicMetadata& topic : topics->topics) topic_names.push_back(topic.name);
    for (const api::Group& group : groups->groups) group_ids.push_back(group.id);

    if (!what.topic.empty()) check_alarm_name("topic", what.topic, topic_names);
    if (!what.group.empty()) check_alarm_name("group", what.group, group_ids);
}

void alarm_add(const Invocation& call) {
    constexpr std::string_view options[] = {"--above", "--at-least", "--below", "--at-most"};
    const auto given = [&](std::string_view option) { return call.has(option); };
    if (!call.has("--metric") || std::ranges::count_if(options, given) != 1) {
        throw UsageError(
            "alarm create requires --metric, and one of --above, --at-least, --below and --at-most.");
    }
    const std::string_view option = *std::ranges::find_if(options, given);
    const auto threshold = base::parse_bytes(*call.value(option));
    if (!threshold) throw UsageError(fmt::format("{} must be a number in the unit of the metric.", option));
    const auto what = selection_of(call, *call.value("--metric"));
    const auto period = parse_seconds_option(call, "--period", "10s"),
               periods = positive_int_option(call, "--periods", 1);

    const auto treatment = base::parse_enum<api::MissingData>(
        metrics::missing_data_words, call.value("--treat-missing-data").value_or("missing"));
    if (!treatment)
        throw UsageError("--treat-missing-data must be missing, ignore, breaching or notBreaching.");

    const api::Alarm alarm{call.arguments[0],
                           what,
                           statistic_of(call),
                           *base::parse_enum<api::Comparison>(options, option),
                           *threshold,
                           period,
                           periods,
                           !call.has("--no-notify"),
                           call.value("--command").value_or(""),
                           call.value("--webhook").value_or(""),
                           *treatment};
    if (metrics::problem_of(alarm).empty()) check_alarm_filters(call, what);

    stored_session(call).execute(api::SetAlarm{alarm, call.has("--replace") ? alarm.name : ""},
                                 fmt::format("Saved alarm {}.", alarm.name));
}

void alarm_remove(const Invocation& call) {
    const std::string& name = call.arguments[0];
    BlockingSession cluster = stored_session(call);
    confirm(call, fmt::format("Delete alarm {}?", name));
    cluster.execute(api::RemoveAlarm{name}, fmt::format("Deleted alarm {}.", name));
}

void alarm_recommended(const Invocation& call) {
    stored_session(call).execute(api::AddRecommendedAlarms{}, "Restored the alarms that MSK recommends.");
}

} // namespace

constexpr Option metric_topic_option{"--topic", "TOPIC", "Filter by topic"};
constexpr Option metric_group_option{"--group", "GROUP", "Filter by consumer group"};
constexpr Option metric_by_option{"--by", "none|broker|topic|group|partition",
                                  "Group by this dimension (default: the metric's own dimension)"};
constexpr Option metric_statistic_option{
    "--statistic", "Average|Sum|Minimum|Maximum",
    "Statistic over the per-second values of a period (default: Average). "
    "Beyond the last hour, a sum of several series is an estimate"};

Commands metrics_commands() {
    return {
        {"metrics top",
         "",
         "Show a live view of brokers, topics, groups and clients",
         Target::any_cluster,
         top,
         {{"--once", "", "Print one snapshot and exit (default without a terminal)"}},
         "On an external cluster, rates appear after two polls. "
         "Clients are not listed, and some columns need the Prometheus ports of a context.\n"
         "  ripariumctl metrics top --once\n"
         "  ripariumctl metrics top --context staging"},

        {"metrics",
         "[METRIC...]",
         "Show MSK metrics for the last second",
         Target::any_cluster,
         metrics_now,
         {{"--level", "DEFAULT|PER_BROKER|PER_TOPIC_PER_BROKER|PER_TOPIC_PER_PARTITION|ALL",
           "MSK monitoring level; ALL adds Riparium's own metrics (default: DEFAULT)"},
          {"--follow", "", "Keep printing every second"},
          line_output_option},
         "Request time metrics have a value only in seconds that had such a request. "
         "A broker that is down or frozen reports no metrics. "
         "On an external cluster, the command fails with the reason if a named metric cannot be known.\n"
         "  ripariumctl metrics BytesInPerSec UnderReplicatedPartitions -f"},

        {"metrics list",
         "",
         "List all metrics with their descriptions",
         Target::local_cluster,
         metrics_list,
         {output_option},
         "  ripariumctl metrics ls"},

        {"metrics history",
         "METRIC",
         "Show a metric's stored history",
         Target::any_cluster,
         metrics_history,
         {{"--last", "TIME", "Time range, e.g. 2h (default: 1min)"},
          {"--period", "TIME", "Period of each data point (default: 1s)"},
          metric_statistic_option,
          metric_by_option,
          broker_filter_option,
          metric_topic_option,
          metric_group_option,
          line_output_option},
         "Retention is one hour at 1 s resolution, one day at 10 s, and 30 days at 1 min. "
         "Beyond the last hour, Minimum and Maximum over several series are bounds, not exact values.\n"
         "  ripariumctl metrics history BytesInPerSec --by topic --last 1h --period 1min"},
    };
}

Commands prometheus_commands() {
    return {
        {"metrics open|close",
         "",
         "Open or close Prometheus ports 11001 and 11002",
         Target::local_cluster,
         metrics_switch,
         {},
         "  ripariumctl metrics open"},

        {"metrics export",
         "prometheus|grafana",
         "Print a Prometheus scrape config or a Grafana dashboard",
         Target::local_cluster,
         metrics_export,
         {},
         "  ripariumctl metrics export prometheus > prometheus.yml"},
    };
}

Commands client_health_commands() {
    return {
        {"client list",
         "",
         "List clients with their health and configuration advice",
         Target::local_cluster,
         clients,
         {{"--client-id", "NAME", "List only this client ID"}, output_option},
         "A client is healthy, degraded, failing or disconnected. "
         "The causes are denied, errors, no_response, lag_growing, retrying and throttled.\n"
         "  ripariumctl client list -o json"},
    };
}

Commands alarm_commands() {
    return {
        {"alarm list",
         "",
         "List alarms and their states",
         Target::any_cluster,
         alarm_list,
         {line_output_option},
         "  ripariumctl alarm ls"},

        {"alarm create",
         "NAME",
         "Create an alarm on a metric",
         Target::any_cluster,
         alarm_add,
         {{"--metric", "METRIC", "Metric to evaluate"},
          {"--above", "N", "Alarm if the value is > N, in the metric's unit"},
          {"--at-least", "N", "Alarm if the value is >= N"},
          {"--below", "N", "Alarm if the value is < N"},
          {"--at-most", "N", "Alarm if the value is <= N"},
          metric_statistic_option,
          {"--period", "TIME", "Evaluation period, at least 1s (default: 10s)"},
          {"--periods", "N", "Consecutive breaching periods required for ALARM (default: 1)"},
          metric_by_option,
          broker_filter_option,
          metric_topic_option,
          metric_group_option,
          {"--treat-missing-data", "missing|ignore|breaching|notBreaching",
           "Without data, go to INSUFFICIENT_DATA, keep the state, go to ALARM, or go to OK (default: "
           "missing)"},
          {"--command", "TEXT",
           "Run this with sh, for at most 5s, on entering and leaving ALARM; "
           "RIPARIUM_ALARM holds the state as JSON"},
          {"--webhook", "URL",
           "POST the same JSON to this URL, retrying the latest state until it is accepted"},
          {"--no-notify", "", "Do not show desktop notifications"},
          {"--force", "", "Do not check that the topic or group exists"},
          {"--replace", "", "Replace an existing alarm with this name"}},
         "  ripariumctl alarm create late --metric SumOffsetLag --group billing --above 1000"},

        {"alarm delete",
         "NAME",
         "Delete an alarm",
         Target::any_cluster,
         alarm_remove,
         {yes_option},
         "  ripariumctl alarm rm late"},

        {"alarm recommended",
         "",
         "Restore the alarms that MSK recommends",
         Target::any_cluster,
         alarm_recommended,
         {},
         "  ripariumctl alarm recommended"},
    };
}

} // namespace ctl
