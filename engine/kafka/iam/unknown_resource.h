// Stands for a resource of which only the start of the ARN is known. Any thread. Source: decision 0076.
#pragma once

#include <string_view>

namespace iam {

/// If RequestContext::resource ends with this, Policy::evaluate applies every Deny that could cover a
/// resource with the preceding text, and no Allow that could exclude one.
inline constexpr std::string_view unknown_resource = "<unknown>";

} // namespace iam
