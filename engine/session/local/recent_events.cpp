#include "session/local/recent_events.h"

#include <algorithm>

namespace local {

void RecentEvents::add(const api::Event& event) {
    events_.push_back(event);
    if (events_.size() > max_events) {
        events_.pop_front();
        ++first_;
    }

    if (const auto* it = std::get_if<api::FaultStarted>(&event.body)) {
        if (it->fault.kind == api::FaultKind::link) conditions_.link_faults[it->fault.key] = it->fault;
        if (it->fault.kind == api::FaultKind::volume_lost)
            conditions_.emptied_brokers.insert(it->fault.node->id);
    }
    if (const auto* it = std::get_if<api::FaultLifted>(&event.body))
        conditions_.link_faults.erase(it->fault.key);

    if (const auto* it = std::get_if<api::MaintenanceChanged>(&event.body)) {
        conditions_.maintenance = api::MaintenanceProgress{.broker = it->broker.value_or(0)};
        if (it->step == api::MaintenanceStep::finished || it->step == api::MaintenanceStep::stopped)
            conditions_.maintenance.reset();
    }
    if (const auto* it = std::get_if<api::StartupFindingReported>(&event.body)) {
        if (it->finding.kind == api::FindingKind::folder_missing)
            conditions_.emptied_brokers.insert(it->finding.broker);
    }
}

std::vector<api::Event> RecentEvents::since(std::uint64_t& position) const {
    const std::uint64_t end = first_ + events_.size();
    const std::uint64_t from = std::clamp(position, first_, end);
    position = end;
    return {events_.begin() + static_cast<std::ptrdiff_t>(from - first_), events_.end()};
}

} // namespace local
