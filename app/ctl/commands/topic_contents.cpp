// ripariumctl topic fields, summarize and compare: what the records of a topic contain.

#include "app/ctl/cluster_reference.h"
#include "app/ctl/health_report.h"
#include "app/ctl/output.h"
#include "app/ctl/records/selection_options.h"
#include "app/ctl/records/topic_profile.h"
#include "app/ctl/table.h"
#include "base/shell.h"
#include "base/text.h"
#include "base/utf8.h"
#include "profile/comparison.h"

#include <boost/json/serialize.hpp>
#include <fmt/ranges.h>
#include <ranges>

namespace ctl {

namespace {

using profile::ValueType;

constexpr std::size_t max_text_table_rows = 10'000;

bool wants_text_table(const Invocation& call) {
    return call.value("--output").value_or("text") == "text";
}

ClusterSelection selected_cluster(const Invocation& call) {
    return unwrap<UsageError>(select_cluster(call));
}

/// The values of a repeatable option, each of which is a list. A comma in brackets belongs to a field's name.
std::vector<std::string> field_list(const Invocation& call, std::string_view option) {
    std::vector<std::string> fields;
    for (const std::string& list : call.values(option)) {
        std::string field;
        for (const std::string& part : base::split(list, ',')) {
            field += field.empty() ? part : ',' + part;
            if (std::ranges::count(field, '[') <= std::ranges::count(field, ']'))
                fields.emplace_back(base::trimmed(std::exchange(field, {})));
        }
        if (!field.empty()) fields.push_back(field);
    }
    return fields;
}

/// Prints rows as they are formatted, because there can be millions.
void print_each_row(const profile::Table& rows, const std::function<std::string(std::size_t)>& format_row) {
    constexpr std::size_t flush_bytes = 64 << 10;
    std::string text;
    for (std::size_t row = 0; row < rows.size(); ++row) {
        text += format_row(row);
        if (text.size() >= flush_bytes) print(std::exchange(text, {}));
    }
    print(text);
}

/// Prints `members`, followed by each table as an array of objects. The numbers keep all their digits.
void print_json_with_tables(const std::string& members, const profile::TableWriter& writer,
                            const std::vector<std::pair<std::string_view, const profile::Table*>>& tables) {
    print(members.substr(0, members.size() - 1));
    for (const auto& [key, rows] : tables) {
        print(fmt::format(",\"{}\":[", key));
        print_each_row(*rows,
                       [&](std::size_t row) { return (row == 0 ? "\n" : ",\n") + writer.json(*rows, row); });
        print("]");
    }
    print("}\n");
}

void print_text_table(const profile::TableWriter& writer, const profile::Table& rows) {
    std::vector<std::string> cells;
    for (const auto& column : writer.columns) cells.push_back(column.name);
    Table table(cells);

    for (std::size_t row = 0; row < std::min(rows.size(), max_text_table_rows); ++row) {
        for (std::size_t column = 0; column < cells.size(); ++column) {
            cells[column] =
                rows.cell(row, column).type == ValueType::null ? "-" : writer.text(rows, row, column);
        }
        table.row(cells);
    }

    print(table.text());
    if (rows.size() > max_text_table_rows) {
        report_done(fmt::format("These are the first {} of {} rows. To get all, add -o csv or -o json.",
                                max_text_table_rows, rows.size()));
    }
}

// ---- fields

std::string share_text(std::int64_t part, std::int64_t whole) {
    if (part >= whole) return "100%";
    const double percent = 100.0 * static_cast<double>(part) / static_cast<double>(whole);
    return percent < 0.1 ? "<0.1%" : percent > 99.9 ? ">99.9%" : fmt::format("{:.3g}%", percent);
}

std::string types_text(const profile::Field& field) {
    std::vector<std::string_view> names;
    for (const profile::TypeCount& it : field.types) names.push_back(name(it.type));
    return fmt::to_string(fmt::join(names, ", "));
}

std::string short_literal(const profile::Value& value) {
    constexpr std::size_t max_bytes = 36;
    const std::string whole = profile::literal(value.view());
    std::string_view rest = whole;
    while (!rest.empty() && whole.size() - rest.size() < max_bytes) base::take_utf8(rest);
    return rest.empty() ? whole : whole.substr(0, whole.size() - rest.size()) + "…";
}

/// The range of many numbers, or the most frequent values.
std::string values_text(const profile::Field& field) {
    constexpr std::size_t max_listed = 4;
    constexpr std::int64_t few_numbers = 20;

    std::vector<std::string> parts;
    if (field.numbers && field.distinct > few_numbers && field.path != "key" && field.path != "partition") {
        const profile::NumberRange& range = *field.numbers;
        parts.push_back(fmt::format("{} to {}", range.min, range.max));
        for (std::size_t i = 0; i < range.percentiles.size(); ++i) {
            parts.push_back(fmt::format("p{} {}{}", profile::percentiles[i],
                                        range.are_percentiles_exact ? "" : "~", range.percentiles[i]));
        }
    } else if (!field.top.empty() && field.top.front().count == 1) {
        parts.push_back("such as " + short_literal(field.top.front().value));
    } else {
        for (const profile::ValueCount& it : field.top | std::views::take(max_listed))
            parts.push_back(short_literal(it.value) + ' ' + share_text(it.count, field.values()));
    }
    return fmt::to_string(fmt::join(parts, ", "));
}

std::string mark_text(const profile::Mark& mark, const profile::TimeZone& zone) {
    const std::string time = mark.time_ms < 0 ? "an unknown time" : zone.text(mark.time_ms);
    switch (mark.kind) {
    case profile::Mark::Kind::mixed_types:
        return fmt::format("has {} of type {}, the first at {}", pluralize(mark.count, "value"),
                           name(mark.type), time);
    case profile::Mark::Kind::appeared:
        return "appeared at " + time;
    case profile::Mark::Kind::disappeared:
        return "was last seen at " + time;
    default:
        return "is almost unique, but repeats " + pluralize(mark.count, "value");
    }
}

/// A command that shows what the mark has found, among the same records.
std::string command_for_mark(const Invocation& call, const profile::Field& field, const profile::Mark& mark) {
    constexpr std::size_t max_filter_bytes = 200;
    std::string options = cluster_options_of(call);
    for (const Option& option : with_selection_options({}, {})) {
        if (option.name == "--where") continue;
        for (const std::string& value : call.values(option.name)) {
            options +=
                fmt::format(" {}{}", option.name, value.empty() ? "" : ' ' + base::shell_quoted(value));
        }
    }

    const std::string& topic = call.arguments[0];
    const std::string where = call.value("--where").value_or("");
    if (mark.filter.size() <= max_filter_bytes) {
        const std::string filter =
            where.empty() ? mark.filter : fmt::format("({}) && ({})", where, mark.filter);
        return fmt::format("consume {}{} --where {}", topic, options, base::shell_quoted(filter));
    }

    if (!where.empty()) options += " --where " + base::shell_quoted(where);
    return fmt::format("topic summarize {}{} --by {} | head -n {}", topic, options,
                       base::shell_quoted(field.path), mark.count + 1);
}

void print_fields_text(const Invocation& call, const TopicProfile& read) {
    Table table{"FIELD", "TYPE", "PRESENT", "DISTINCT", "VALUES"};
    std::string marks, notes;
    for (const profile::Field& field : read.result->fields) {
        const std::string distinct = (field.count_error > 0 ? "~" : "") + std::to_string(field.distinct);
        table.row({field.path, types_text(field), share_text(field.records, read.result->matches), distinct,
                   values_text(field)});

        for (const profile::Mark& mark : field.marks) {
            const std::string next_step = command_for_mark(call, field, mark);
            marks +=
                fmt::format("\n{} {}:\n  ripariumctl {}", field.path, mark_text(mark, read.zone), next_step);
        }

        if (field.count_error > 0 || (field.numbers && !field.numbers->are_percentiles_exact)) {
            notes =
                fmt::format("~ marks an estimate: a distinct count within {}%, or a percentile within one.",
                            profile::distinct_error_percent);
        }
    }

    print(table.text() + marks + (marks.empty() ? "" : "\n"));
    if (!notes.empty()) report_done(notes);
}

void print_fields_csv(const TopicProfile& read) {
    profile::TableWriter writer;
    for (const char* heading : {"field", "types", "records", "distinct", "distinct_exact", "min", "p50",
                                "p90", "p99", "max", "percentiles_exact", "top_value", "top_count", "marks"})
        writer.columns.push_back({heading});

    profile::Table rows{.width = writer.columns.size()};
    const auto add = [&](std::string_view text) { rows.add({ValueType::string, text}); };
    for (const profile::Field& field : read.result->fields) {
        add(field.path);
        add(types_text(field));
        rows.add(field.records);
        rows.add(field.distinct);
        add(fmt::to_string(field.count_error == 0));

        const auto range = field.numbers.value_or(profile::NumberRange{.percentiles = {"", "", ""}});
        add(range.min);
        std::ranges::for_each(range.percentiles, add);
        add(range.max);
        add(field.numbers ? fmt::to_string(range.are_percentiles_exact) : "");
        add(field.top.empty() ? "" : field.top.front().value.text);
        add(field.top.empty() ? "" : std::to_string(field.top.front().count));

        std::vector<std::string> marks;
        for (const profile::Mark& mark : field.marks) marks.push_back(mark_text(mark, read.zone));
        add(fmt::to_string(fmt::join(marks, "; ")));
    }

    print(writer.csv_heading());
    print_each_row(rows, [&](std::size_t row) { return writer.csv_line(rows, row); });
}

/// Boost.JSON would round long numbers, so the values are written as text.
std::string field_json(const profile::Field& field, const TopicProfile& read) {
    boost::json::object types;
    for (const profile::TypeCount& it : field.types) types[name(it.type)] = it.count;

    boost::json::array marks;
    for (const profile::Mark& mark : field.marks) {
        marks.push_back({{"kind", base::name_of_enum(profile::Mark::kind_names, mark.kind)},
                         {"time", read.time_json(mark.time_ms)},
                         {"count", mark.count > 0 ? boost::json::value(mark.count) : nullptr},
                         {"filter", mark.filter}});
    }

    std::vector<std::string> top;
    for (const profile::ValueCount& it : field.top) {
        top.push_back(fmt::format(R"({{"value":{},"count":{}{}}})", profile::literal(it.value.view()),
                                  it.count, it.value.is_cut ? R"(,"cut":true)" : ""));
    }

    std::string numbers = "null";
    if (const auto& range = field.numbers) {
        numbers = fmt::format(R"({{"min":{},"max":{},"p50":{},"p90":{},"p99":{},"percentiles_exact":{}}})",
                              range->min, range->max, range->percentiles[0], range->percentiles[1],
                              range->percentiles[2], range->are_percentiles_exact);
    }

    return fmt::format(
        R"({{"field":{},"records":{},"types":{},"distinct":{},"distinct_exact":{},"count_error":{},)"
        R"("top":[{}],"numbers":{},"marks":{}}})",
        profile::literal({ValueType::string, field.path}), field.records, serialize(types), field.distinct,
        field.count_error == 0, field.count_error, fmt::join(top, ","), numbers, serialize(marks));
}

void topic_fields(const Invocation& call) {
    const TopicProfile read =
        read_topic_profile(call, selected_cluster(call), call.arguments[0], {.wants_fields = true});

    if (call.wants_json()) {
        std::vector<std::string> fields;
        for (const profile::Field& field : read.result->fields)
            fields.push_back('\n' + field_json(field, read));

        std::string members = serialize(read.coverage_json());
        members.pop_back();
        print(fmt::format("{},\"more_fields\":{},\"fields\":[{}]}}\n", members, read.result->has_more_fields,
                          fmt::join(fields, ",")));
    } else {
        wants_text_table(call) ? print_fields_text(call, read) : print_fields_csv(read);
    }

    read.report_coverage();
    if (read.result->has_more_fields) {
        report_done(fmt::format("Some fields are left out. The limit is {} paths of up to {} bytes.",
                                profile::max_fields, profile::max_path_bytes));
    }
}

// ---- summaries

/// Fails unless the figures include all matches, and every field exists.
void check_summary(const TopicProfile& read) {
    const std::vector<std::string>& absent = read.result->summary.absent_fields;
    if (!absent.empty() && read.result->undecodable == 0) {
        throw Failure(printable(
            fmt::format("No matching record has {}. 'ripariumctl topic fields {}' lists the fields.",
                        fmt::join(absent, " or "), read.topic)));
    }
    if (read.result->undecodable > 0) throw SilentFailure();
}

void topic_summarize(const Invocation& call) {
    profile::SummaryQuery query{.by = field_list(call, "--by")};
    for (std::size_t kind = 0; kind < std::size(profile::Measure::kind_names); ++kind) {
        for (std::string& field : field_list(call, fmt::format("--{}", profile::Measure::kind_names[kind])))
            query.measures.push_back({static_cast<profile::Measure::Kind>(kind), std::move(field)});
    }

    const TopicProfile read =
        read_topic_profile(call, selected_cluster(call), call.arguments[0], {.summary = query});
    const profile::Summary& summary = read.result->summary;
    const profile::TableWriter writer = query.writer(read.zone);

    if (call.wants_json()) {
        boost::json::object members = read.coverage_json();
        members["rounded"] = summary.is_rounded;
        print_json_with_tables(serialize(members), writer, {{"rows", &summary.rows}});
    } else if (wants_text_table(call)) {
        print_text_table(writer, summary.rows);
    } else {
        print(writer.csv_heading());
        print_each_row(summary.rows, [&](std::size_t row) { return writer.csv_line(summary.rows, row); });
    }

    read.report_coverage();
    for (std::size_t i = 0; i < query.measures.size(); ++i) {
        if (summary.non_numbers[i] == 0) continue;
        report_done(printable(fmt::format("{} leaves out {} without a number.", query.measures[i].name(),
                                          pluralize(summary.non_numbers[i], "value"))));
    }
    if (summary.is_rounded) report_done("Some figures are rounded to 38 digits.");
    check_summary(read);
}

// ---- comparisons

/// The options for the second topic: --other-NAME becomes --NAME, and of the rest only the conditions are
/// dropped.
Invocation options_of_other_topic(const Invocation& call) {
    static constexpr std::string_view kept[] = {
        "--by", "--key-format", "--value-format", "--decoder-command", "--utc", "--all", "--yes"};
    static constexpr std::string_view replaced[] = {"--by", "--where", "--since", "--key-format",
                                                    "--value-format"};

    Invocation other = call;
    std::erase_if(other.options,
                  [](const auto& option) { return !std::ranges::contains(kept, option.first); });
    if (call.has("--other-value-format"))
        std::erase_if(other.options, [](const auto& option) { return option.first == "--decoder-command"; });

    for (const std::string_view option : replaced) {
        if (const auto value = call.value(fmt::format("--other-{}", option.substr(2)))) {
            other.options.emplace_back(option, *value);
        }
    }
    return other;
}

/// A value that a sample lacks would look like a difference.
TopicProfile read_compared_topic(const Invocation& call, const ClusterSelection& cluster,
                                 const std::string& topic) {
    const std::string field(base::trimmed(*call.value("--by")));
    if (profile::is_time_step(field))
        throw UsageError("topic compare needs a field, such as --by '$.order_id'.");

    TopicProfile read = read_topic_profile(call, cluster, topic, profile::comparison_query(field));
    if (read.unread > 0) {
        throw Failure(fmt::format("{} has {}, and a comparison must read them all. Add --all to allow that.",
                                  topic, read.size_text()));
    }

    if (!read.result->summary.absent_fields.empty()) {
        read.report_coverage();
        check_summary(read);
    }
    return read;
}

void topic_compare(const Invocation& call) {
    if (!call.has("--by"))
        throw UsageError("topic compare needs the field to compare, such as --by '$.order_id'.");
    const ClusterSelection cluster = selected_cluster(call);
    const auto other_name = call.value("--other-cluster");
    const ClusterSelection other_cluster =
        other_name ? selection_of(unwrap<UsageError>(parse_cluster_reference(*other_name))) : cluster;

    const TopicProfile here = read_compared_topic(call, cluster, call.arguments[0]);
    const TopicProfile there =
        read_compared_topic(options_of_other_topic(call), other_cluster, call.arguments[1]);
    const profile::Comparison found = profile::compare(here.result->summary, there.result->summary);
    const auto& [only_here, only_there, repeated] = found.values;
    const profile::TableWriter writer = profile::Comparison::writer();

    if (call.wants_json()) {
        boost::json::object members{
            {"here", here.coverage_json()}, {"there", there.coverage_json()}, {"in_both", found.in_both}};
        members["here"].as_object()["without_value"] = found.without_value_here;
        members["there"].as_object()["without_value"] = found.without_value_there;
        print_json_with_tables(
            serialize(members), writer,
            {{"only_here", &only_here}, {"only_there", &only_there}, {"repeated", &repeated}});
    } else if (wants_text_table(call)) {
        const std::string there_name = other_name ? there.topic + " of " + *other_name : there.topic;
        const std::string headings[] = {"Only in " + here.topic, "Only in " + there_name, "Repeated"};
        print(fmt::format("In both: {}\n", pluralize(found.in_both, "value")));

        for (const auto& [heading, rows] : std::views::zip(headings, found.values)) {
            print(fmt::format("\n{}: {}\n", heading,
                              pluralize(static_cast<std::int64_t>(rows.size()), "value")));
            if (rows.size() > 0) print_text_table({{{"value"}, {here.topic}, {there_name}}}, rows);
        }
    } else {
        print("difference," + writer.csv_heading());
        for (const auto& [difference, rows] :
             std::views::zip(profile::Comparison::difference_names, found.values)) {
            print_each_row(rows, [&](std::size_t row) {
                return fmt::format("{},{}", difference, writer.csv_line(rows, row));
            });
        }
    }

    for (const auto& [side, without_value] :
         {std::pair(&here, found.without_value_here), std::pair(&there, found.without_value_there)}) {
        side->report_coverage();
        if (without_value > 0) {
            report_done(
                fmt::format("Not compared: {} without the field.", pluralize(without_value, "record")));
        }
    }
    check_summary(here);
    check_summary(there);
}

} // namespace

Commands topic_contents_commands() {
    const std::vector<Option> last{
        {"--all", "",
         "Read all of an external cluster's topic instead of its last 100,000 records or 100 MiB"},
        {"--output", "text|json|csv", "Output format (default: text)"}};

    return {
        {"topic fields", "TOPIC", "List the fields of a topic's records, with their types and values",
         Target::brokers, topic_fields, with_selection_options({}, last),
         "It marks a field with two types, a field that came or went, and an almost unique one that "
         "repeats.\n"
         "Only committed records count. Standard error says which records the figures cover.\n"
         "  ripariumctl topic fields orders\n"
         "  ripariumctl topic fields orders --since 1h --where '$.paid' -o json"},
        {"topic summarize", "TOPIC", "Count a topic's records by fields and time", Target::brokers,
         topic_summarize,
         with_selection_options(
             {{"--by", "LIST", "Group by these fields, and by second, minute, hour, day, week or month",
               true},
              {"--distinct", "LIST", "Count the different values of these fields", true},
              {"--sum", "LIST", "Add up these fields", true},
              {"--min", "LIST", "Find the smallest number of these fields", true},
              {"--mean", "LIST", "Average these fields", true},
              {"--max", "LIST", "Find the largest number of these fields", true}},
             last),
         "Fields are written as in a filter: $.total, key, headers.NAME, partition or size. Time steps "
         "divide the "
         "records' timestamps.\n"
         "It exits with 1 if records could not be decoded, or if no record has one of the fields.\n"
         "  ripariumctl topic summarize orders --by '$.customer.country,hour' --sum '$.total'\n"
         "  ripariumctl topic summarize orders --by '$.items[*].sku' --sum '$.items[*].n' -o csv"},
        {"topic compare", "TOPIC OTHER",
         "List the values of a field that only one of two topics has, or that repeat", Target::brokers,
         topic_compare,
         with_selection_options(
             {{"--by", "FIELD", "Compare this field, such as '$.order_id' or key"},
              {"--other-by", "FIELD", "Compare it with this field of OTHER"},
              {"--other-cluster", "CLUSTER", "Read OTHER from this context, local cluster or data folder"},
              {"--other-where", "FILTER", "Take only the records of OTHER that match this filter"},
              {"--other-since", "TIME", "Read OTHER from this time"},
              {"--other-key-format", "TYPE", "Decode the keys of OTHER differently"},
              {"--other-value-format", "TYPE", "Decode the values of OTHER differently"}},
             last),
         "The options that select records apply to TOPIC alone, and the formats to both. A sample is never "
         "compared.\n"
         "  ripariumctl topic compare orders payments --by '$.order_id'\n"
         "  ripariumctl topic compare orders orders --by key --other-cluster staging"},
    };
}

} // namespace ctl
