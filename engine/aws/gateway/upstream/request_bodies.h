// Finds the resources that the body of a forwarded request names. An emulator has its own parser, so these
// functions accept only text that every parser reads in the same way. Pure functions over untrusted text; any
// thread. Private to engine/aws/gateway. Sources: the S3 API reference, "DeleteObjects", and the DynamoDB
// Developer Guide, "PartiQL statements".
#pragma once

#include <optional>
#include <string>
#include <vector>

namespace gateway {

struct ObjectIdentifier {
    std::string key, version_id;
};
/// Returns 1 to 1000 objects, or nothing if the XML is not in the form that AWS's SDKs write.
std::optional<std::vector<ObjectIdentifier>> parse_delete_objects(std::string_view xml);

struct PartiqlTarget {
    std::string action; ///< Such as "PartiQLSelect".
    std::string table;  ///< Empty if it is not certain.
};
/// Returns nothing unless the statement begins with a known keyword.
std::optional<PartiqlTarget> parse_partiql_target(std::string statement);

} // namespace gateway
