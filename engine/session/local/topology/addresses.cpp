#include "session/local/topology/addresses.h"

#include "io/net/range_claim.h"

#include <algorithm>

namespace local {

using base::Result;
using net::Endpoint;

namespace {

/// The cluster's own ranges. The one in its document takes precedence over those of the previous run.
std::vector<std::int32_t> own_ranges(const AddressQuery& request) {
    std::vector<std::int32_t> own;
    if (request.layout.address_range > 0) own.push_back(request.layout.address_range);
    for (const auto& [node, endpoint] : request.known) {
        if (const auto place = net::address_parts_of(endpoint);
            place && std::ranges::count(own, place->range) == 0)
            own.push_back(place->range);
    }
    return own;
}

std::int32_t reservation_of_plan(const net::AddressPlan& plan) {
    return net::reservation_of(plan.endpoints.at(0).at(0));
}

/// Avoids the `recent` ranges, whose clients may still be running. If no other range is free, it gives up the
/// older half of them, and so on.
Result<net::AddressPlan> plan_new_addresses(const std::vector<net::AddressRequest>& requests,
                                            std::vector<std::int32_t> recent,
                                            const std::function<bool(const Endpoint&)>& is_available) {
    const auto is_unused = [&](const Endpoint& endpoint) {
        const auto place = net::address_parts_of(endpoint);
        const bool is_recent = place && std::ranges::count(recent, place->range) > 0;
        return !is_recent && is_available(endpoint);
    };

    for (;; recent.resize(recent.size() / 2)) {
        auto plan = net::plan_addresses(requests, is_unused);
        if (recent.empty() || (plan && plan->range > 0)) return plan;
    }
}

} // namespace

Result<Addresses> find_addresses(const AddressRegistry& registry, const AddressQuery& request,
                                 const std::function<bool(const Endpoint&)>& can_bind) {
    static const KnownAddresses none;

    Addresses found;
    const KnownAddresses& known = request.force_new ? none : request.known;
    const auto previous_ports = previous_port_plan(request.layout, request.controllers, known);
    const auto requests = address_requests(request.layout, request.controllers, known);
    const auto own = own_ranges(request);
    const auto recent = registry.recently_used(base::SystemClock().wall_ms());
    Result<net::AddressPlan> plan = net::AddressPlan();

    registry.reserve_range(request.folder, [&](const std::set<std::int32_t>& others) {
        if (previous_ports && !others.contains(reservation_of_plan(*previous_ports))) {
            plan = *previous_ports;
            return reservation_of_plan(*plan);
        }

        for (const std::int32_t range : own) {
            if (request.force_new || others.contains(range)) continue;
            plan = net::plan_in_range(requests, range);
            return range;
        }

        found.newly_chosen = true;
        plan = plan_new_addresses(requests, recent, [&](const Endpoint& endpoint) {
            const std::int32_t reservation = net::reservation_of(endpoint);
            const bool owned = others.contains(reservation) || std::ranges::count(own, reservation) > 0;

            // The plaintext listener may be opened later.
            return !owned && can_bind(endpoint) &&
                   can_bind(net::node_endpoint(endpoint, request.layout.plaintext_port));
        });
        return plan ? reservation_of_plan(*plan) : 0;
    });

    if (!plan) return plan.error();

    found.plan = std::move(*plan);
    if (!found.newly_chosen) found.occupied_endpoint = net::first_endpoint_in_use(found.plan, can_bind);
    found.lost_previous = found.newly_chosen && !request.force_new && (previous_ports || !own.empty());
    return found;
}

bool is_free(const Endpoint& endpoint) {
    const auto place = net::address_parts_of(endpoint);
    return (!place || net::RangeClaim(place->range).is_acquired()) && net::can_bind(endpoint);
}

std::int32_t free_range(const AddressRegistry& registry) {
    api::ClusterLayout largest = api::preset("ha").value();
    const auto found =
        find_addresses(registry, {largest, default_controller_count(largest), {}, {}, false}, is_free);
    return found ? std::max(found->plan.range, 0) : 0;
}

} // namespace local
