// Converts between CBOR and the JSON values that handlers use, for the Smithy RPC v2 CBOR protocol. Pure
// functions over untrusted bytes, fuzzed by tests/fuzz; any thread. Private to engine/aws/gateway.
// Source: RFC 8949 and Smithy's "Smithy RPC v2 CBOR protocol".
#pragma once

#include "base/json/members.h"

namespace gateway {

/// Returns nullopt unless `bytes` is exactly one well-formed map with text keys, nested at most 32 deep. As
/// in AWS's JSON protocol, byte strings become base64 and timestamps become epoch seconds. Numbers that are
/// not finite become the strings "NaN", "Infinity" and "-Infinity". Tags other than timestamps are rejected.
std::optional<base::JsonObject> parse_cbor(std::string_view bytes);

/// Numbers in the members that CloudWatch uses for times ("...Timestamp", "Timestamps" and "LastModified")
/// are tagged as epoch seconds.
std::string to_cbor(const base::JsonObject& object);

} // namespace gateway
