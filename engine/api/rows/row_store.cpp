#include "api/rows/row_store.h"

#include "api/session.h"

namespace api {

void apply(RowStore& rows, const Batch& batch) {
    if (batch.full) rows = {.cluster = std::move(rows.cluster)};

    const auto forget = [](auto& store, const auto& gone) {
        for (const auto& key : gone) store.erase(key);
    };
    for (const AzKey& key : batch.removed_azs) rows.azs.erase(key.name);
    forget(rows.links, batch.removed_links);
    forget(rows.brokers, batch.removed_brokers);
    forget(rows.controllers, batch.removed_controllers);
    forget(rows.topics, batch.removed_topics);
    forget(rows.partitions, batch.removed_partitions);
    forget(rows.faults, batch.removed_faults);
    forget(rows.load_generators, batch.removed_load_generators);
    forget(rows.groups, batch.removed_groups);

    if (batch.cluster) rows.cluster = *batch.cluster;
    for (const auto& row : batch.azs) rows.azs[row.name] = row;
    for (const auto& row : batch.brokers) rows.brokers[{row.id}] = row;
    for (const auto& row : batch.controllers) rows.controllers[{row.id}] = row;
    for (const auto& row : batch.topics) rows.topics[{row.name}] = row;
    for (const auto& row : batch.partitions) rows.partitions[row.key] = row;
    for (const auto& row : batch.links) rows.links[row.key] = row;
    for (const auto& row : batch.faults) rows.faults[row.key] = row;
    for (const auto& row : batch.load_generators) rows.load_generators[{row.id}] = row;
    for (const auto& row : batch.groups) rows.groups[{row.id}] = row;
}

} // namespace api
