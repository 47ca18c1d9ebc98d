// ripariumctl consume: prints records to standard output.

#include "app/ctl/kafka_client.h"
#include "app/ctl/output.h"
#include "app/ctl/quantities.h"
#include "app/ctl/records/record_schemas.h"
#include "app/ctl/records/scan_reporter.h"
#include "app/ctl/records/selection_options.h"
#include "app/ctl/table.h"
#include "base/text.h"
#include "base/times.h"
#include "kafka/client/group_reader.h"
#include "kafka/client/record_formatter.h"
#include "platform/descriptor.h"
#include "platform/resources.h"
#include "platform/signals.h"
#include "platform/terminal.h"
#include "serde/filter_hint.h"

#include <csignal>
#include <fmt/format.h>
#include <limits>

namespace ctl {

namespace {

using Start = client::ScanQuery::Start;
using kafka::ErrorCode;
constexpr std::int64_t no_limit = std::numeric_limits<std::int64_t>::max();

struct ConsumeOptions {
    client::ScanQuery query;
    std::int64_t count = no_limit;
    bool follow = false;
    std::optional<std::int64_t> offset_reset; ///< See GroupReaderOptions.
    client::RecordFormatter::Options output;
    std::optional<std::string> suggested_filter; ///< If the text of --grep looks like a filter.
};

/// Parses the start position. At most one start option is allowed.
void read_start(const Invocation& call, ConsumeOptions& consume_options) {
    client::ScanQuery& query = consume_options.query;
    query.start = consume_options.follow && !call.has("--from-beginning") ? Start::live : Start::oldest;
    int start_options = call.has("--from-beginning") ? 1 : 0;
    for (const auto& [option, start] : {std::pair<std::string_view, Start>("--offset", Start::offset),
                                        std::pair<std::string_view, Start>("--tail", Start::newest),
                                        std::pair<std::string_view, Start>("--since", Start::time)}) {
        if (call.has(option)) {
            query.start = start;
            ++start_options;
        }
    }

    if (call.has("--group") && (start_options > 0 || call.has("--partition"))) {
        throw UsageError("--group resumes from the group's committed offsets in its assigned partitions. "
                         "It cannot be combined with a start option or --partition.");
    }
    if (start_options > 1)
        throw UsageError("Only one of --from-beginning, --offset, --since and --tail can be given.");

    const auto reset = client_property(call, "auto.offset.reset");
    if (reset && start_options == 0 && !call.has("--latest-per-key")) {
        consume_options.offset_reset = reset == "latest" ? client::latest : client::earliest;
        query.start = reset == "latest" ? Start::live : Start::oldest;
        if (query.start == Start::live && !consume_options.follow && !call.has("--group")) {
            throw UsageError("With auto.offset.reset=latest there is nothing to print. Add --follow or "
                             "--from-beginning.");
        }
    }

    query.limit = non_negative_option(call, "--tail", query.limit);
}

/// Refuses the selections that a group or --follow cannot have.
void check_selection(const Invocation& call, const client::ScanQuery& query) {
    const bool skips_records =
        query.until_ms || query.latest_per_key || query.where || query.contains || query.key_search;
    if (call.has("--group") && skips_records) {
        throw UsageError(
            "--group cannot be combined with --where, --grep, --key, --until or --latest-per-key: "
            "it would commit the skipped records. Leave out --group to search the topic.");
    }
    if (query.until_ms && call.has("--follow")) throw UsageError("--until cannot be combined with --follow.");
}

/// An option wins over the client property isolation.level.
void read_isolation(const Invocation& call, client::ScanQuery& query) {
    const bool wants_all = call.has("--read-uncommitted");
    if (wants_all && (call.has("--read-committed") || query.latest_per_key))
        throw UsageError("--read-uncommitted cannot be combined with --read-committed or --latest-per-key.");

    query.mark_aborted = wants_all || (!call.has("--read-committed") && !query.latest_per_key &&
                                       client_property(call, "isolation.level") == "read_uncommitted");
    query.read_committed = !query.mark_aborted;
}

/// Parses --output and --columns, after the decoders.
void read_writer(const Invocation& call, client::RecordFormatter::Options& output) {
    const auto names = call.value("--columns");
    if (names && call.has("--format")) throw UsageError("Only one of --columns and --format can be given.");
    if (!names && call.value("--output").value_or("text") == "text") return;

    serde::RecordWriter& writer = output.writer.emplace();
    writer.format = call.wants_json() ? serde::ExportFormat::json_lines : serde::ExportFormat::csv;
    writer.topic = output.topic;
    if (!names) return;

    for (const std::string& name : base::split(*names, ',')) {
        auto column = serde::RecordColumn::parse(name);
        if (!column) throw UsageError(fmt::format("--columns: {}.", column.error().detail));
        writer.columns.push_back(std::move(*column));
    }

    // Columns have the displayed text, so formats are detected as in the window.
    if (!output.key) output.key.emplace();
    if (!output.value) output.value.emplace();
}

void read_format(const Invocation& call, client::RecordFormatter::Options& output) {
    // Only the key says which group or transaction a coordinator's record is about.
    const char* const default_format = output.topic_decoder ? "%k %s\\n" : "%s\\n";
    const auto utc_text = [](std::int64_t ms) { return base::iso_time(ms); };

    output.format = unwrap<UsageError>(client::RecordFormat::parse(
        call.value("--format").value_or(default_format), call.has("--utc") ? +utc_text : time_text));
}

ConsumeOptions parse_consume_options(const Invocation& call) {
    ConsumeOptions consume_options;
    client::ScanQuery& query = consume_options.query;
    client::RecordFormatter::Options& output = consume_options.output;

    output.topic = query.topic = call.arguments[0];
    query.limit = no_limit;
    query.outlasts_outages = consume_options.follow = call.has("--follow");
    // Metadata requests and commits would time out behind a large response on a slow link.
    query.needs_own_connections = consume_options.follow || call.has("--group");
    if (platform::is_terminal(platform::standard_output)) output.escape = printable_lines;
    if (!call.has("--raw")) {
        output.schemas = query.schemas = make_schema_resolver(call, query.topic);
        output.topic_decoder = wire::coordinator_decoder(query.topic);
    }

    const RecordFormats formats = read_formats(call);
    output.key = formats.key;
    output.value = formats.value;

    read_start(call, consume_options);
    read_selection(call, formats, query);
    check_selection(call, query);
    if (query.latest_per_key && query.start == Start::live) query.start = Start::oldest;
    if (const auto search = call.value("--grep"))
        consume_options.suggested_filter = serde::suggest_filter(*search);

    read_isolation(call, query);
    consume_options.count = non_negative_option(call, "--max-messages", no_limit);
    read_writer(call, output);
    read_format(call, output);

    // With --tail, `limit` is already the tail length, and the printer enforces --max-messages.
    if (query.start != Start::newest) query.limit = consume_options.count;

    // Columns have only what is asked for, and an aborted record must not look like any other.
    if (query.mark_aborted && output.writer && !output.writer->columns.empty()) {
        auto& columns = output.writer->columns;
        if (std::ranges::count(columns, serde::RecordColumn::Kind::transaction, &serde::RecordColumn::kind) ==
            0)
            columns.push_back(*serde::RecordColumn::parse("transaction"));
    }
    return consume_options;
}

/// Prints scanned records until --max-messages is reached.
class RecordPrinter {
public:
    explicit RecordPrinter(const ConsumeOptions& consume_options)
        : options_(consume_options), formatter_(consume_options.output),
          remaining_records_(consume_options.count) {}

    /// Call it for each page, before its records are printed.
    void report(const client::ScanPage& page) {
        reporter_.report(page);
        if (page.finished && !page.cancelled) blocked_offsets_ = page.blocked_offsets;
    }

    /// Returns the number of records printed.
    std::size_t print(std::span<const client::ScanRecord> records) {
        const std::int64_t count = std::min<std::int64_t>(std::ssize(records), remaining_records_);
        remaining_records_ -= count;
        const std::string_view text = formatter_.format(records.first(static_cast<std::size_t>(count)));

        if (const std::string& problem = formatter_.problems().missing_schema; !problem.empty())
            warn_once(problem);
        if (const auto& schemas = options_.query.schemas;
            schemas && schemas->undecodable > 0 && options_.follow) {
            warn_once("Some records cannot be decoded, so matches may be missing. " +
                      schemas->undecodable_reason);
        }

        writable_ = attempt([&] { write_stdout(text); });
        return writable_ ? static_cast<std::size_t>(count) : 0;
    }

    bool take(client::ScanPage page) {
        report(page);
        print(page.records);
        if (page.mismatch && !has_printed()) {
            warn_once("--where: " + phrase(*page.mismatch));
            has_wrong_type_ = !options_.follow && page.mismatch->found != serde::ValueKind::missing;
        }

        if (page.finished) {
            failure_ = std::move(page.failure);
            end_cursors_ = std::move(page.ends);
        }
        if (page.finished && !failure_ && !has_printed() && options_.suggested_filter) {
            warn_once(fmt::format("No record contains this text. To filter by field, use --where '{}'.",
                                  *options_.suggested_filter));
        }
        return wants_more_records();
    }

    bool wants_more_records() const { return writable_ && remaining_records_ > 0 && !failure_; }
    std::vector<client::ScanCursor> ends() { return std::move(end_cursors_); }

    /// Reports what was left out, and throws if the output is incomplete.
    void finish() {
        reporter_.hide_progress();
        if (failure_) throw kafka_failure(*failure_, "topic " + options_.query.topic);

        if (blocked_offsets_ > 0 && !options_.follow && wants_more_records()) {
            print_error(fmt::format(
                "A transaction is open, so up to {} from its start on cannot be read yet. To see them, use "
                "--read-uncommitted.",
                pluralize(blocked_offsets_, "record")));
        }

        if (const auto& schemas = options_.query.schemas; schemas && schemas->undecodable > 0) {
            throw Failure(fmt::format("The search could not decode {}, so matches may be missing. {}",
                                      pluralize(schemas->undecodable, "record"),
                                      schemas->undecodable_reason));
        }

        const client::RecordFormatter::Problems& problems = formatter_.problems();
        if (problems.wrong_format > 0) {
            const std::string subject = problems.wrong_format == 1
                                            ? "1 key or value is"
                                            : fmt::format("{} keys or values are", problems.wrong_format);
            throw Failure(fmt::format("{} not in the expected format; the first is {}.", subject,
                                      problems.first_wrong_format));
        }
        if (problems.incomplete_rows > 0) {
            throw Failure(fmt::format("--columns could not decode {}. Check the schema registry, or "
                                      "give --key-format or --value-format.",
                                      pluralize(problems.incomplete_rows, "record")));
        }
        if (!writable_ || has_wrong_type_) throw SilentFailure();
    }

private:
    bool has_printed() const { return remaining_records_ < options_.count; }

    /// Prints only the first warning, because the others usually have the same cause.
    void warn_once(const std::string& message) {
        if (std::exchange(has_warned_, true)) return;
        reporter_.hide_progress();
        print_error(message);
    }

    const ConsumeOptions& options_;
    client::RecordFormatter formatter_;
    ScanReporter reporter_{"--read-uncommitted"};
    std::int64_t remaining_records_, blocked_offsets_ = 0;
    bool writable_ = true;
    bool has_warned_ = false;
    bool has_wrong_type_ = false; ///< --where compares a field with a type that it has in no record.
    std::optional<base::Error> failure_;
    std::vector<client::ScanCursor> end_cursors_;
};

/// Consumes as a member of the group and commits the offsets of the printed records.
void consume_for_group(client::WaitingClient& client, const ConsumeOptions& consume_options,
                       const std::string& group) {
    // A group can subscribe to a missing topic, but here that is probably a mistake, so check first.
    const std::string& topic = consume_options.query.topic;
    const auto known = client.wait(client->metadata(std::vector<std::string>(1, topic)));
    if (!known) throw kafka_failure(known.error(), "topic " + topic);

    client::GroupReaderOptions what;
    what.group = group;
    what.query = consume_options.query;
    what.query.limit = no_limit; // The printer enforces --max-messages.
    what.follow = consume_options.follow;
    what.offset_reset = consume_options.offset_reset;
    std::signal(platform::sigpipe, SIG_IGN); // Leave the group cleanly even if the output pipe closes.
    RecordPrinter printer(consume_options);
    what.on_page = std::bind_front(&RecordPrinter::report, &printer);
    std::function<void()> stop;
    client::GroupReader reader(*client, std::move(what), [&](const std::vector<client::ScanRecord>& records) {
        const std::size_t printed = printer.print(records);
        if (!printer.wants_more_records()) stop();
        return printed;
    });
    stop = [&reader] { reader.stop(); };
    client.on_interrupt(stop);

    const auto done = client.wait(reader.run());
    if (done) return printer.finish();
    if (done.error().code == ErrorCode::inconsistent_group_protocol) {
        throw Failure(fmt::format(
            "Group {} uses a partition assignor other than range, the only one that ripariumctl supports.",
            group));
    }
    throw group_failure(done.error(), group);
}

void consume(const Invocation& call) {
    const auto consume_options = parse_consume_options(call);

    // Otherwise the memory of each response goes back to the system, and the next one faults it in again.
    constexpr int mmap_threshold = 16 << 20, trim_threshold = 32 << 20;
    platform::set_allocator_thresholds(mmap_threshold, trim_threshold);

    Impacts impacts;
    if (const auto group = call.value("--group"))
        impacts.push_back(api::destructive(api::Risk::join_groups, 1, {*group}));
    auto client = connect_client(call, impacts);

    if (const auto& writer = consume_options.output.writer; writer) write_stdout(writer->heading());
    if (const auto group = call.value("--group"); group && consume_options.count > 0)
        return consume_for_group(*client, consume_options, *group);

    RecordPrinter printer(consume_options);
    const auto take = [&](client::ScanPage page) { return printer.take(std::move(page)); };
    client::ScanQuery query = consume_options.query;
    if (consume_options.count > 0 && query.limit > 0) client->scan(query, take);
    if (!consume_options.follow || query.start == Start::live || !printer.wants_more_records())
        return printer.finish();

    // The existing records have been printed. Follow from where that scan ended.
    query.start = Start::live;
    query.after = printer.ends();
    client->scan(query, take);
    printer.finish();
}

} // namespace

Commands consume_commands() {
    return {
        {"consume", "TOPIC", "Print a topic's records and exit at the end of the log", Target::brokers,
         consume,
         with_selection_options(
             {{"--follow", "",
               "Wait for new records; without a start option or auto.offset.reset, print only those"},
              {"--from-beginning", "", "With --follow, print the existing records first"},
              {"--tail", "N", "Print the last N records that were written"},
              {"--group", "GROUP", "Join this consumer group and resume from its committed offsets"},
              {"--max-messages", "N", "Exit after N records"}},
             {{"--raw", "",
               "Do not decode keys and values with the schema registry or as coordinator records"},
              {"--read-committed", "", "Print only committed records (default)"},
              {"--read-uncommitted", "",
               "Also print the records of aborted and open transactions, and mark them"},
              {"--format", "FORMAT",
               "Output format: %s value, %k key, %h headers, %t topic, %p partition, %o offset, "
               "%T time in ms, %D time, %x transaction status (default: %s\\n)"},
              {"--columns", "LIST",
               "Print these columns as CSV or JSON: topic, partition, offset, timestamp, time, size, key, "
               "value, "
               "headers, transaction, $.FIELD, key.FIELD, headers.NAME"},
              {"--output", "text|json|csv",
               "Output format; json prints one object per line (default: text)"}}),
         "Each partition is printed in its own order, and the partitions are merged by timestamp.\n"
         "Those of __consumer_offsets and __transaction_state are printed as JSON, with their keys.\n"
         "In a filter, `$` is the value. "
         "You can also use `key`, `headers.NAME`, `partition`, `offset`, `timestamp` and `size`.\n"
         "  ripariumctl consume orders --tail 10 --follow --format '%p/%o %k: %s\\n'\n"
         "  ripariumctl consume orders --where 'key =~ /^customer-[0-9]+$/'\n"
         "  ripariumctl consume orders --where 'timestamp > now-1h' --columns 'time,key,$.total'\n"
         "  ripariumctl consume orders --value-format avro:order.avsc --where '$.items[*].sku ~ \"R-\"'"},
    };
}

} // namespace ctl
