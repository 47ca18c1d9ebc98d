#pragma once
// Detects from its rows that a cluster runs in a container. Pure; any thread. Source: decision 0179.

#include "api/rows/security.h"

#include <algorithm>

namespace api {

/// If true, applications need ListenerRow::public_bootstrap. The other addresses work only in the container
/// or while attached.
inline bool has_published_ports(const SecurityRow& security) {
    return security.plan.reach == ListenerReach::machine &&
           std::ranges::any_of(security.listeners,
                               [](const ListenerRow& it) { return !it.public_bootstrap.empty(); });
}

} // namespace api
