#pragma once
// The encodings of AWS's protocols that do not depend on a service: REST paths, Query forms and XML. Pure
// functions over untrusted text, fuzzed by tests/fuzz. Private to engine/aws/gateway; any thread.
// Source: Smithy's "AWS protocols".

#include "base/json/members.h"

#include <string>
#include <string_view>

namespace gateway {

/// Matches "METHOD /path" against a route such as "GET /v1/clusters/{clusterArn}", and adds its labels to
/// `labels`. SDKs send an ARN as one encoded segment; an ARN with plain slashes is accepted too.
bool matches_route(std::string_view route, std::string_view line, base::JsonObject& labels);

/// The parameters of a Query request as nested objects: "A.b=1" gives {"A":{"b":"1"}}.
base::JsonObject parse_form(std::string_view form);

/// The members of `value` as XML elements. `item` is the element name for the entries of a list.
std::string to_xml(const base::Json& value, std::string_view item);

} // namespace gateway
