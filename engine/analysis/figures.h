#pragma once
// Figures that several pages show, derived from the rows in one place. Pure; any thread.

#include "api/rows/row_store.h"

namespace api {

/// The used share of the broker's storage, which can exceed 1. It is 0 if the size is unknown.
inline double disk_usage(const BrokerRow& broker) {
    return broker.disk_size > 0
               ? static_cast<double>(broker.disk_used) / static_cast<double>(broker.disk_size)
               : 0;
}

/// By topic, the IDs of the groups that have committed offsets in it. `groups` are Group or GroupRow values.
template <class Groups>
std::map<std::string, std::vector<std::string>> groups_by_topic(const Groups& groups) {
    std::map<std::string, std::vector<std::string>> by_topic;
    for (const auto& group : groups) {
        for (const GroupOffset& commit : group.offsets) {
            std::vector<std::string>& ids = by_topic[commit.topic];
            if (ids.empty() || ids.back() != group.id) ids.push_back(group.id);
        }
    }
    return by_topic;
}

} // namespace api
