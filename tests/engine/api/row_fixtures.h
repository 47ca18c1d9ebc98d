#pragma once
// Builders for the rows of a three-AZ cluster, used by tests of problem detection and what-if analysis.

#include "api/rows/row_store.h"

#include <initializer_list>
#include <string>

namespace row_fixtures {

inline constexpr std::int64_t noon = 1'795'257'738'000;

/// One broker (1 to 3) and one controller (101 to 103) in each of AZs a, b and c. Controller 103 is active.
inline api::RowStore three_azs() {
    api::RowStore rows;
    rows.cluster.state = api::ClusterState::running;
    rows.cluster.capabilities.local_cluster = true;

    for (std::int32_t n = 1; n <= 3; ++n) {
        const std::string az(1, static_cast<char>('a' + n - 1));
        rows.azs[az] = api::AzRow{.name = az, .subnet = {}};

        api::BrokerRow broker;
        broker.id = n;
        broker.az = az;
        broker.state = api::NodeState::online;
        broker.disk_size = 100;
        broker.disk_used = 12;
        rows.brokers[{n}] = broker;

        api::ControllerRow controller;
        controller.id = 100 + n;
        controller.az = az;
        controller.state = api::NodeState::online;
        controller.active = n == 3;
        controller.epoch = 6;
        rows.controllers[{100 + n}] = controller;
    }

    return rows;
}

inline api::PartitionRow& put(api::RowStore& rows, const std::string& topic, std::int32_t partition,
                              std::vector<std::int32_t> replicas, std::vector<std::int32_t> isr,
                              std::int32_t leader, std::int32_t min_isr = 2) {
    api::PartitionRow row;
    row.key = {topic, partition};
    row.replicas = std::move(replicas);
    row.isr = std::move(isr);
    row.leader = leader;
    row.min_insync_replicas = min_isr;

    return rows.partitions[row.key] = row;
}

inline api::FaultRow& fault(api::RowStore& rows, api::FaultKind kind, std::optional<api::NodeRef> node,
                            const std::string& az = {}) {
    api::FaultRow row;
    row.key = {rows.faults.size() + 1};
    row.kind = kind;
    row.node = node;
    row.az = az;
    row.since_ms = noon;
    return rows.faults[row.key] = row;
}

inline api::NodeRef broker(std::int32_t id) {
    return {api::NodeKind::broker, id};
}
inline api::NodeRef controller(std::int32_t id) {
    return {api::NodeKind::controller, id};
}

} // namespace row_fixtures
