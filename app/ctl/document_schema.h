#pragma once
// The JSON Schema of cluster files. CMake embeds resources/cluster.schema.json through
// document_schema.cpp.in.

#include <string_view>

namespace ctl {

std::string_view document_schema();

} // namespace ctl
