#pragma once
// Chooses a cluster's addresses. An existing cluster keeps its previous ones, and a new cluster takes a free
// range that was not used recently. Thread: control; the first call may come from the thread that creates the
// session.

#include "session/local/topology/address_registry.h"
#include "session/local/topology/node_plan.h"

namespace local {

struct AddressQuery {
    const api::ClusterLayout& layout;
    std::size_t controllers = 0;
    const KnownAddresses& known;  ///< The nodes' addresses in the previous run.
    std::filesystem::path folder; ///< The data folder; empty for a temporary cluster.
    bool force_new = false;       ///< Choose a different range than before.
};

struct Addresses {
    net::AddressPlan plan;
    bool newly_chosen = false;  ///< Newly chosen, so no client knows them yet.
    bool lost_previous = false; ///< Another cluster now has the previous range, or the previous ports.
    std::optional<net::Endpoint>
        occupied_endpoint; ///< An address that another program uses, which prevents the start.
};

/// Fails if no range is free.
base::Result<Addresses> find_addresses(const AddressRegistry& registry, const AddressQuery& request,
                                       const std::function<bool(const net::Endpoint&)>& can_bind);

/// Whether the endpoint can be bound and its range is not claimed by a running cluster.
bool is_free(const net::Endpoint& endpoint);

/// The range that a new cluster would get now; 0 when there is none.
std::int32_t free_range(const AddressRegistry& registry);

} // namespace local
