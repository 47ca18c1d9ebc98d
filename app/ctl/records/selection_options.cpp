#include "app/ctl/records/selection_options.h"

#include "app/ctl/failure.h"
#include "app/ctl/option_values.h"
#include "app/ctl/quantities.h"
#include "platform/decoder_command.h"
#include "serde/filter.h"

#include <fmt/format.h>

namespace ctl {

namespace {

std::optional<serde::Decoder> decoder_option(const Invocation& call, std::string_view option) {
    const auto spec = call.value(option);
    if (!spec) return {};

    auto made = serde::Decoder::from_spec(*spec);
    if (!made) throw UsageError(fmt::format("{}: {}", option, made.error().detail));
    return std::move(*made);
}

void read_conditions(const Invocation& call, const RecordFormats& formats, client::ScanQuery& query) {
    const serde::Decoder key = formats.key.value_or(serde::Decoder());
    const serde::Decoder value = formats.value.value_or(serde::Decoder());
    if (const auto search = call.value("--grep"))
        query.contains = std::make_shared<serde::TextSearch>(*search, key, value);
    if (const auto wanted = call.value("--key"))
        query.key_search = std::make_shared<serde::KeySearch>(*wanted, key);

    const auto text = call.value("--where");
    if (!text) return;

    auto parsed = serde::Filter::parse(*text, key, value, {.utc = call.has("--utc")});
    if (const auto* problem = std::get_if<serde::FilterProblem>(&parsed))
        throw UsageError(fmt::format("--where, {}.", phrase(*problem)));
    query.where = std::make_shared<const serde::Filter>(std::move(std::get<serde::Filter>(parsed)));
}

} // namespace

std::vector<Option> with_selection_options(std::vector<Option> first, const std::vector<Option>& last) {
    static constexpr Option shared[] = {
        {"--offset", "N", "Start at this offset in each partition"},
        {"--since", "TIME", "Start at this time: 10min (ago), 2026-05-04, \"2026-05-04 10:30\""},
        {"--until", "TIME", "Take only records at or before this time"},
        {"--utc", "", "Read and print times in UTC instead of local time"},
        {"--latest-per-key", "", "Take only the latest committed record of each key, including tombstones"},
        {"--partition", "N", "Read only this partition", true},
        {"--key", "TEXT", "Take only records with exactly this key, as stored or as decoded"},
        {"--grep", "TEXT",
         "Take only records whose decoded key, value or headers contain this text; ignore case unless it has "
         "a "
         "capital letter"},
        {"--where", "FILTER",
         "Take only records that match a filter, e.g. '$.status == \"shipped\" && $.total > 10'"},
        {"--key-format", "TYPE",
         "Decode keys as auto, text, json, int8 to int64, float, double (suffix -le for little-endian), "
         "uuid, hex, "
         "msgpack, cbor, gzip, zstd, avro:FILE, protobuf, protobuf:FILE, protobuf:FILE#MESSAGE, an encoding "
         "such "
         "as latin1, or command"},
        {"--value-format", "TYPE", "Decode values; takes the same types as --key-format"},
        {"--decoder-command", "COMMAND",
         "Decode values with this shell command, which answers each line of base64 with one line of text"}};

    first.append_range(shared);
    first.append_range(last);
    return first;
}

RecordFormats read_formats(const Invocation& call) {
    RecordFormats formats{decoder_option(call, "--key-format"), decoder_option(call, "--value-format")};
    const auto command_line = call.value("--decoder-command");
    if (!command_line) return formats;

    // The command is for values, unless a format is `command`.
    const auto is_command = [](const auto& it) { return it && it->format() == serde::Format::command; };
    if (formats.value && !is_command(formats.value) && !is_command(formats.key))
        throw UsageError("--decoder-command needs --key-format command or --value-format command.");

    constexpr std::chrono::seconds max_wait(30);
    const serde::Decoder decoder(platform::make_decoder_command(*command_line, {max_wait, max_wait}));
    if (is_command(formats.value) || !is_command(formats.key)) formats.value = decoder;
    if (is_command(formats.key)) formats.key = decoder;
    return formats;
}

void read_selection(const Invocation& call, const RecordFormats& formats, client::ScanQuery& query) {
    using Start = client::ScanQuery::Start;
    if (call.has("--offset") && call.has("--since"))
        throw UsageError("Only one of --offset and --since can be given.");

    if (call.has("--offset")) {
        query.start = Start::offset;
        query.start_value = non_negative_option(call, "--offset", 0);
    }
    if (const auto since = timestamp_ms_option(call, "--since")) {
        query.start = Start::time;
        query.start_value = std::max<std::int64_t>(0, *since);
    }

    query.until_ms = timestamp_ms_option(call, "--until");
    if (query.until_ms && query.start == Start::time && *query.until_ms < query.start_value)
        throw UsageError("--until is earlier than --since.");

    query.latest_per_key = call.has("--latest-per-key");
    for (const std::string& text : call.values("--partition"))
        query.partitions.push_back(parse_partition_option(text));
    read_conditions(call, formats, query);
}

std::int64_t non_negative_option(const Invocation& call, std::string_view option, std::int64_t fallback) {
    const auto text = call.value(option);
    if (!text) return fallback;

    const auto value = integer(*text);
    if (!value || *value < 0) throw UsageError(fmt::format("{} must be a non-negative integer.", option));
    return *value;
}

} // namespace ctl
