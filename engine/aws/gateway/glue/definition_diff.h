// The result of Glue's GetSchemaVersionsDiff. Pure; any thread. Private to engine/aws/gateway. Source: RFC
// 6902.
#pragma once

#include <string>
#include <string_view>

namespace gateway::glue {

/// Returns the JSON Patch that turns `from` into `to`. A definition that is not JSON, such as a .proto file,
/// is treated as the array of its lines.
std::string definition_diff(std::string_view from, std::string_view to);

} // namespace gateway::glue
