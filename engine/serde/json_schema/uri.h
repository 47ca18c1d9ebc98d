#pragma once
// The URIs in `$id` and `$ref`. Pure; any thread. Private to engine/serde.

#include <string>
#include <vector>

namespace serde::json_schema {

/// Resolves `reference` as in RFC 3986, section 5.2. `base` may be relative. Neither has a fragment.
std::string resolve_uri(std::string_view base, std::string_view reference);

/// Splits a JSON Pointer in a URI fragment, such as "/$defs/a~1b", into unescaped names (RFC 6901).
std::vector<std::string> pointer_tokens(std::string_view fragment);

} // namespace serde::json_schema
