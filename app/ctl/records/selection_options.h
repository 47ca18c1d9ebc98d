#pragma once
// The options that choose and decode the records of a topic, for `consume` and the commands that count them.
// The readers throw a UsageError.

#include "app/ctl/command.h"
#include "kafka/client/scan/scan.h"
#include "serde/decoder.h"

namespace ctl {

/// --offset, --since, --until, --utc, --latest-per-key, --partition, the conditions and the formats, between
/// a command's own options.
std::vector<Option> with_selection_options(std::vector<Option> first, const std::vector<Option>& last);

/// A format that no option names is unset.
struct RecordFormats {
    std::optional<serde::Decoder> key, value;
};
RecordFormats read_formats(const Invocation& call);

/// Reads the other options. --offset and --since replace the query's start.
void read_selection(const Invocation& call, const RecordFormats& formats, client::ScanQuery& query);

/// Returns `fallback` if the option is not given.
std::int64_t non_negative_option(const Invocation& call, std::string_view option, std::int64_t fallback);

} // namespace ctl
