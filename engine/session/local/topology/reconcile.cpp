#include "session/local/topology/reconcile.h"

#include "session/local/topology/layout_merge.h"

#include <algorithm>
#include <fmt/format.h>

namespace local {

using api::AzLayout;
using api::BrokerLayout;
using api::ClusterLayout;
using api::Finding;
using api::FindingKind;

namespace {

/// An AZ's position is part of its addresses, so existing AZs keep their order and new ones follow.
void keep_az_order(ClusterLayout& layout, const ClusterLayout& before) {
    const auto number = [&](const AzLayout& az) {
        return std::ranges::find(before.azs, az.name, &AzLayout::name) - before.azs.begin();
    };
    std::ranges::stable_sort(layout.azs, {}, number);
}

void restore_broker_placement(ClusterLayout& layout, const BrokerPlacement& place) {
    auto az = std::ranges::find(layout.azs, place.az, &AzLayout::name);
    if (az == layout.azs.end() && layout.azs.size() < api::max_local_azs && !place.az.empty())
        az = layout.azs.insert(az, {place.az, {}});
    if (az == layout.azs.end()) az = std::prev(az); // Keep the broker even if its AZ is gone.
    az->brokers.push_back(place.broker);
}

std::int64_t replicas_on(const Assignments& assigned, std::int32_t broker) {
    const auto found = assigned.find(broker);
    return found == assigned.end() ? 0 : found->second.replicas;
}

} // namespace

base::Result<ReconcileResult> reconcile(const ReconcileInputs& inputs) {
    ReconcileResult verdict;
    const auto report = [&](FindingKind kind, std::int32_t broker, const std::string& az) {
        Finding& finding = verdict.findings.emplace_back();
        finding.kind = kind;
        finding.broker = broker;
        finding.az = az;
        finding.replicas = replicas_on(inputs.assigned, broker);
    };

    ClusterLayout& layout = verdict.layout;
    layout = inputs.document;

    if (const auto& previous = inputs.previous_layout) {
        const LayoutEdit edit{inputs.previous_document.value_or(*previous), inputs.document,
                              inputs.added_keys};
        auto edited = apply_edit(*previous, edit);
        if (!edited) return edited.error();
        layout = std::move(*edited);
    }

    const auto before = inputs.previous_layout ? broker_placements_of(*inputs.previous_layout)
                                               : std::map<std::int32_t, BrokerPlacement>();
    std::set<std::int32_t> known = inputs.folders;
    for (const auto& [id, place] : before) known.insert(id);
    for (const auto& [id, assigned] : inputs.assigned) known.insert(id);

    const auto named = broker_placements_of(layout);
    // The log lists every broker. If it is empty, it was unreadable, so no broker is removed.
    const bool log_readable = !inputs.assigned.empty();
    for (const std::int32_t id : known) {
        if (named.contains(id)) continue;

        const auto was = before.find(id);
        if (replicas_on(inputs.assigned, id) == 0 && (log_readable || was == before.end())) {
            if (was != before.end()) report(FindingKind::broker_gone, id, was->second.az);
            continue;
        }

        const std::string az = was == before.end() ? inputs.assigned.at(id).az : was->second.az;
        if (was == before.end() && !inputs.folders.contains(id)) {
            report(FindingKind::broker_missing, id, az);
            continue;
        }

        restore_broker_placement(layout, was == before.end() ? BrokerPlacement{az, BrokerLayout{.id = id}}
                                                             : was->second);
        report(was == before.end() ? FindingKind::broker_found : FindingKind::broker_kept, id, az);
    }

    if (inputs.previous_layout) keep_az_order(layout, *inputs.previous_layout);

    const bool ran = inputs.previous_layout || !inputs.folders.empty();
    for (const auto& [id, place] : broker_placements_of(layout)) {
        if (!ran || inputs.folders.contains(id)) continue;
        if (replicas_on(inputs.assigned, id) > 0)
            report(FindingKind::folder_missing, id, place.az);
        else if (!before.contains(id))
            report(FindingKind::broker_new, id, place.az);
    }

    return verdict;
}

std::string finding_message(const Finding& finding) {
    const std::int32_t id = finding.broker;

    switch (finding.kind) {
    case FindingKind::broker_kept:
        return fmt::format(
            "Broker {} is no longer in the cluster file, but it is kept because it holds {} replicas. To "
            "reassign them and remove the broker, run: ripariumctl broker delete {}.",
            id, finding.replicas, id);
    case FindingKind::broker_gone:
        return fmt::format(
            "Broker {} is no longer in the cluster file and holds no replicas, so it was removed.", id);
    case FindingKind::broker_new:
        return fmt::format("Broker {} is new in the cluster file. It joins AZ {} without data.", id,
                           finding.az);
    case FindingKind::broker_found:
        return fmt::format("Broker {} is not in the cluster file, but its folder exists and holds {} "
                           "replicas, so it was restored in AZ {}.",
                           id, finding.replicas, finding.az);
    case FindingKind::broker_missing:
        return fmt::format("{} replicas are assigned to broker {}, which is not in the cluster file and has "
                           "no folder. Restore its folder, or move the replicas with ripariumctl reassign.",
                           finding.replicas, id);
    case FindingKind::folder_missing:
        return fmt::format("The folder of broker {} is missing. Its {} replicas are copied from other "
                           "brokers where possible.",
                           id, finding.replicas);
    case FindingKind::range_taken:
        return "The previous addresses belong to another cluster, so this one has new addresses. Update the "
               "bootstrap servers of its clients.";
    }
    return {};
}

} // namespace local
