#include "kafka/broker/process_lookups.h"

#include "api/analysis/internal.h"
#include "io/net/faults/links.h"
#include "io/net/peer_user.h"
#include "kafka/wire/codec.h"
#include "kafka/wire/messages/produce.h"

#include <algorithm>

namespace broker {
namespace {

/// Beyond these limits, a connection is served without a process ID.
constexpr auto max_process_lookup_time = std::chrono::milliseconds(250);
constexpr std::size_t max_process_lookups = 64;

/// A Produce request never waits: with acks=0, its client may close the connection at once.
bool needs_process_lookup(const base::Buffer& frame) {
    const auto parsed = wire::parse_request(frame);
    if (!parsed || base::load_be<std::int16_t>(frame.data()) == wire::ProduceRequest::api.key) return false;

    return api::is_default_client_id(parsed->header.client_id.value_or(""));
}

/// Returns 0 unless the client itself is a process of this user.
std::int32_t find_client_process(const net::Endpoint& local, const net::Endpoint& remote) {
    const net::Peer peer = net::identify_peer_process(local, remote);
    return peer.kind == net::PeerKind::stranger || peer.kind == net::PeerKind::proxy ? 0 : peer.pid;
}

} // namespace

ProcessLookups::ProcessLookups(net::Loop& loop, Serve serve)
    : serve_(std::move(serve)), background_(loop), timer_(loop) {}

bool ProcessLookups::hold(net::Exchange& exchange, base::Buffer& frame) {
    net::Connection& connection = exchange.connection();
    if (connection.peer_process || connection.az() != net::outside) return false;

    if (!lookups_.contains(connection.id())) {
        if (lookups_.size() >= max_process_lookups || !needs_process_lookup(frame)) {
            connection.peer_process = 0;
            return false;
        }
        start(connection);
    }

    lookups_.at(connection.id()).requests.emplace_back(std::move(exchange), std::move(frame));
    return true;
}

void ProcessLookups::start(const net::Connection& connection) {
    const base::Instant deadline = std::chrono::steady_clock::now() + max_process_lookup_time;
    lookups_[connection.id()].deadline = deadline;
    set_timer();

    const auto process = std::make_shared<std::int32_t>(0);
    const auto search = [process, deadline, local = connection.local(), remote = connection.remote()] {
        if (std::chrono::steady_clock::now() < deadline) *process = find_client_process(local, remote);
    };
    const auto done = [this, process, id = connection.id()] { release(id, *process); };
    background_.run(search, done, BackgroundWork::Thread::lookup);
}

void ProcessLookups::release(std::uint64_t connection_id, std::int32_t process) {
    auto lookup = lookups_.extract(connection_id);
    if (!lookup) return; // It has timed out.
    set_timer();

    for (auto& [exchange, frame] : lookup.mapped().requests) {
        net::Connection& connection = exchange.connection();
        connection.peer_process = process;
        if (connection.open()) serve_(std::move(exchange), std::move(frame));
    }
}

void ProcessLookups::set_timer() {
    if (lookups_.empty()) return timer_.cancel();

    const auto oldest =
        std::ranges::min_element(lookups_, {}, [](const auto& it) { return it.second.deadline; });
    timer_.set(oldest->second.deadline, [this, id = oldest->first] { release(id, 0); });
}

} // namespace broker
