#include "session/local/faults/fault_registry.h"
#include "kafka/capture/request_capture.h"

namespace local {

using api::FaultKind;
using api::FaultRow;

template <class Matches>
const FaultRow* FaultRegistry::find_first(Matches matches) const {
    for (const auto& [key, fault] : faults_)
        if (matches(fault)) return &fault;
    return nullptr;
}

void FaultRegistry::add_fault(FaultRow fault) {
    const FaultRow* same = find_first([&](const FaultRow& other) {
        return other.kind == fault.kind && other.node == fault.node && other.az == fault.az &&
               other.to_az == fault.to_az;
    });
    if (same && fault.kind != FaultKind::rule) clear_fault(same->key);

    fault.key = {next_key_++};
    fault.since_ms = clock_.wall_ms();
    faults_[fault.key] = fault;
    started_[fault.key] = clock_.now();
    if (fault.kind == FaultKind::rule) aggregator_.request_capture()->arm(all());

    feed_.put(fault);
    aggregator_.event(api::FaultStarted{fault});
}

void FaultRegistry::clear_fault(api::FaultKey key) {
    const auto found = faults_.find(key);
    if (found == faults_.end()) return;
    const FaultRow fault = found->second;
    faults_.erase(found);
    started_.erase(key);
    if (fault.kind == FaultKind::rule) aggregator_.request_capture()->arm(all());
    feed_.remove(key);
    aggregator_.event(api::FaultLifted{fault});
}

void FaultRegistry::correct_start_times() {
    constexpr std::int64_t tolerance_ms = 1000;
    for (auto& [key, fault] : faults_) {
        const std::int64_t age_ms = (clock_.now() - started_.at(key)) / std::chrono::milliseconds(1);
        const base::TimestampMs since_ms = clock_.wall_ms() - age_ms;
        if (std::abs(since_ms - fault.since_ms) < tolerance_ms) continue;

        fault.since_ms = since_ms;
        feed_.put(fault);
    }
}

const FaultRow* FaultRegistry::find_for_node(FaultKind kind, api::NodeRef node) const {
    return find_first([&](const FaultRow& fault) { return fault.kind == kind && fault.node == node; });
}
const FaultRow* FaultRegistry::find_for_az(const std::string& az) const {
    return find_first(
        [&](const FaultRow& fault) { return fault.kind == FaultKind::az_cut && fault.az == az; });
}
const FaultRow* FaultRegistry::find_for_link(const std::string& from_az, const std::string& to_az) const {
    return find_first([&](const FaultRow& fault) {
        return fault.kind == FaultKind::link && fault.az == from_az && fault.to_az == to_az;
    });
}
const FaultRow* FaultRegistry::find(api::FaultKey key) const {
    const auto found = faults_.find(key);
    return found == faults_.end() ? nullptr : &found->second;
}

std::vector<FaultRow> FaultRegistry::all() const {
    std::vector<FaultRow> rows;
    for (const auto& [key, fault] : faults_) rows.push_back(fault);
    return rows;
}

void FaultRegistry::clear_node_faults(api::NodeRef node) {
    for (const FaultRow& fault : all()) {
        if (fault.node == node && (api::stops_node(fault.kind) || fault.kind == FaultKind::node_frozen))
            clear_fault(fault.key);
    }
}

void FaultRegistry::clear_all() {
    for (const FaultRow& fault : all()) clear_fault(fault.key);
}

} // namespace local
