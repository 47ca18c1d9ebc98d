#pragma once
// Placeholders such as ${cluster:bootstrap.servers}, with which a document names the addresses of whichever
// cluster it is applied to. A placeholder is a whole value. Pure; any thread. Source: decision 0071.

#include "api/session.h"
#include "base/result.h"

namespace api {

/// Returns the placeholder if `value` is an address of the cluster or a list with one, and otherwise `value`.
std::string with_address_placeholder(const ClusterRow& cluster, const std::string& value);

/// Returns the address that a placeholder stands for, preferring `current`. Other values are unchanged. Fails
/// with `invalid_config` if the cluster has no such address.
base::Result<std::string> resolve_address_placeholder(const ClusterRow& cluster, const std::string& value,
                                                      const std::string& current);

} // namespace api
