// What the log directories of a broker tell: its volumes, and the replicas that the metadata omits. Pure; any
// thread. Source: decision 0157.
#pragma once

#include "api/rows/rows.h"
#include "api/text.h"

namespace api {

struct RowStore;

/// The broker's log directories. One that has listed none, such as a local one, has one without a path.
std::vector<LogDirRow> log_dirs_of(const BrokerRow& broker);

/// Keeps one directory for each volume of known size. Kafka does not name volumes, so directories with equal
/// figures count as one.
std::vector<LogDirRow> distinct_volumes(const std::vector<LogDirRow>& log_dirs);

/// The used share of the volume, where 1 is full. It is 0 if the size is unknown.
double volume_usage(const LogDirRow& log_dir);

/// Null if none has failed.
const LogDirRow* failed_log_dir(const std::vector<LogDirRow>& log_dirs);

/// "/data/1: 48 GB of 50 GB used (96%), cordoned".
Text log_dir_text(const LogDirRow& log_dir);

/// Counts the replicas that ACLs hide. Unset if the principal may not read the log directories either.
std::optional<std::int64_t> hidden_replicas(const RowStore& rows);

/// The warning for a result that covers only the visible partitions. Empty if those are all.
Text partial_view_text(const RowStore& rows);

} // namespace api
