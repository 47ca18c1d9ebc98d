#pragma once
// Descriptions of the streams, tables and queries of a SQL server. Times are milliseconds since 1970. Values
// only; any thread.

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace api {

struct SqlColumn {
    std::string name;
    std::string type; ///< In SQL, such as "ARRAY<STRING>".
    bool key = false;
    bool operator==(const SqlColumn&) const = default;
};

/// A stream or a table.
struct SqlSource {
    std::string name, topic, key_format, value_format;
    bool table = false;
    std::string window_type; ///< TUMBLING, HOPPING, SESSION or empty.
    std::vector<SqlColumn> columns;
    std::string statement;
    std::vector<std::string> read_queries, write_queries; ///< Query IDs.
    bool operator==(const SqlSource&) const = default;
};

struct SqlQuery {
    std::string id, statement;
    bool persistent = true; ///< False for a push query.
    std::string state;      ///< RUNNING, PAUSED, ERROR or UNRESPONSIVE.
    std::string group;      ///< Its consumer group, which is also the prefix of its client IDs.
    std::vector<std::string> source_topics, sinks, sink_topics;
    std::string error;
    std::map<std::string, std::string> properties{}; ///< See DescribeSqlCatalog::with_properties.
    bool operator==(const SqlQuery&) const = default;
};

struct SqlFunction {
    std::string name, signature, summary; ///< A ksqlDB server gives only the name.
    bool operator==(const SqlFunction&) const = default;
};

/// Rows that a query dropped, or in which it set a column to NULL, for one reason.
struct SqlDrop {
    /// UNREADABLE_RECORD, INVALID_TIMESTAMP, NULL_KEY, NULL_VALUE, NULL_GROUP, FILTERED, HAVING, LATE,
    /// NO_JOIN_MATCH, EXPRESSION_ERROR or UNWRITABLE_ROW.
    std::string reason;
    std::int64_t count = 0;
    std::string example; ///< The position of one record, its content and the cause.
};

struct SqlInputPartition {
    std::string topic;
    std::int32_t partition = 0;
    std::optional<std::int64_t> start_offset; ///< Where the query began to read.
    std::int64_t position = 0, log_start_offset = 0, end_offset = 0;
};

/// The event time of one task. Each partition has its own stream time.
struct SqlTaskTime {
    std::int32_t partition = 0;
    std::int64_t stream_time_ms = 0;
    std::optional<std::int64_t> window_close_ms; ///< The stream time at which the oldest open window closes.
};

/// Why a statement was rejected, or why a query ended.
struct SqlError {
    std::string message;
    std::int32_t line = 0, column = 0; ///< From 1, in code points of the statement. 0 if unknown.
    std::string corrected_statement;   ///< Empty if the server has no replacement.
};

struct SqlResultRow {
    std::vector<std::string> values; ///< One JSON text for each column. Numbers keep all their digits.
    bool tombstone = false;
};

} // namespace api
