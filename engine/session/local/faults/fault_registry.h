#pragma once
// The list of active faults. It publishes their rows and events and keeps the fault rules armed; NodeCommands
// applies all other faults. Thread: control.

#include "session/local/cluster_state_aggregator.h"

#include <map>
#include <vector>

namespace local {

class FaultRegistry {
public:
    FaultRegistry(api::Feed& feed, const base::Clock& clock, ClusterStateAggregator& aggregator)
        : feed_(feed), clock_(clock), aggregator_(aggregator) {}

    /// Registers the fault with a new key and the current time. Replaces a fault of the same kind and target.
    void add_fault(api::FaultRow fault);
    void clear_fault(api::FaultKey key);
    /// Returns the node's fault of this kind, or null.
    const api::FaultRow* find_for_node(api::FaultKind kind, api::NodeRef node) const;
    const api::FaultRow* find_for_az(const std::string& az) const;
    const api::FaultRow* find_for_link(const std::string& from_az, const std::string& to_az) const;
    const api::FaultRow* find(api::FaultKey key) const;
    std::vector<api::FaultRow> all() const;
    /// Lifts the faults that keep the node down or frozen.
    void clear_node_faults(api::NodeRef node);
    void clear_all();
    /// Keeps the age of each fault right after the wall clock was set. Call it periodically.
    void correct_start_times();

private:
    template <class Matches>
    const api::FaultRow* find_first(Matches matches) const;

    api::Feed& feed_;
    const base::Clock& clock_;
    ClusterStateAggregator& aggregator_;
    std::map<api::FaultKey, api::FaultRow> faults_;
    std::map<api::FaultKey, base::Instant> started_;
    std::uint64_t next_key_ = 1;
};

} // namespace local
