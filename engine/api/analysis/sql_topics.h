#pragma once
// Recognizes the topics that SQL servers create for themselves. Pure; any thread.

#include <string_view>

namespace api {

/// Whether it is a command topic, or a changelog or repartition topic of a query.
inline bool is_sql_internal_topic(std::string_view name) {
    return name.starts_with("_confluent-ksql-");
}

} // namespace api
