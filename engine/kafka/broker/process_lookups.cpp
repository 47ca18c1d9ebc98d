#include "kafka/broker/process_lookups.h"

#include "api/rows/internal.h"
#include "io/net/faults/links.h"
#include "io/net/peer_user.h"
#include "kafka/capture/journal.h"
#include "kafka/wire/codec.h"
#include "kafka/wire/messages/produce.h"

#include <algorithm>

namespace broker {
namespace {

/// Beyond these limits, a connection is served without a process ID.
constexpr auto max_process_lookup_time = std::chrono::milliseconds(250);
constexpr std::size_t max_process_lookups = 64;
/// A scenario cannot aim at a client without its process, so it waits longer on a busy machine.
/// Some clients give up on a connection after a second.
constexpr auto max_journal_lookup_time = std::chrono::milliseconds(900);

/// Only the journal makes a Produce request wait: with acks=0, its client may close the connection at once.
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

ProcessLookups::ProcessLookups(net::Loop& loop, std::shared_ptr<const capture::Journal> journal, Serve serve)
    : journal_(std::move(journal)), serve_(std::move(serve)), background_(loop), timer_(loop) {}

bool ProcessLookups::hold(net::Exchange& exchange, base::Buffer& frame) {
    net::Connection& connection = exchange.connection();
    if (connection.az() != net::outside) return false;

    if (!lookups_.contains(connection.id())) {
        const bool is_full = lookups_.size() >= max_process_lookups;
        if (!connection.peer_process && (is_full || !needs_process_lookup(frame)))
            connection.peer_process = 0;

        const bool is_for_journal = !is_full && journal_needs(connection, frame);
        if (connection.peer_process && !is_for_journal) return false;
        start(connection, is_for_journal);
    }

    lookups_.at(connection.id()).requests.emplace_back(std::move(exchange), std::move(frame));
    return true;
}

bool ProcessLookups::journal_needs(const net::Connection& connection, const base::Buffer& frame) const {
    if (!journal_ || !journal_->is_on() || for_journal_.contains(connection.id())) return false;

    const auto parsed = wire::parse_request(frame);
    return parsed && parsed->known && journal_->covers(parsed->header.client_id.value_or(""));
}

std::int32_t ProcessLookups::process_of(const net::Connection& connection) const {
    const auto found = for_journal_.find(connection.id());
    return found == for_journal_.end() ? 0 : found->second;
}

void ProcessLookups::start(const net::Connection& connection, bool is_for_journal) {
    const base::Instant deadline = std::chrono::steady_clock::now() +
                                   (is_for_journal ? max_journal_lookup_time : max_process_lookup_time);
    lookups_[connection.id()] = {deadline, is_for_journal};
    set_timer();

    const auto process = std::make_shared<std::int32_t>(0);
    const auto search = [process, deadline, is_for_journal, local = connection.local(),
                         remote = connection.remote()] {
        // The journal can still use a late result.
        const auto grace = std::chrono::seconds(is_for_journal ? 10 : 0);
        if (std::chrono::steady_clock::now() < deadline + grace)
            *process = find_client_process(local, remote);
    };
    const auto done = [this, process, id = connection.id()] { release(id, *process); };
    background_.run(search, done, BackgroundWork::Thread::lookup);
}

void ProcessLookups::release(std::uint64_t connection_id, std::int32_t process) {
    auto lookup = lookups_.extract(connection_id);
    if (!lookup) { // It has timed out.
        const auto known = for_journal_.find(connection_id);
        if (known != for_journal_.end() && process != 0) known->second = process;
        return;
    }
    set_timer();

    for (auto& [exchange, frame] : lookup.mapped().requests) {
        net::Connection& connection = exchange.connection();
        if (!connection.open()) continue;

        if (!connection.peer_process) connection.peer_process = process;
        if (lookup.mapped().is_for_journal) for_journal_[connection_id] = process;
        serve_(std::move(exchange), std::move(frame));
    }
}

void ProcessLookups::set_timer() {
    if (lookups_.empty()) return timer_.cancel();

    const auto oldest =
        std::ranges::min_element(lookups_, {}, [](const auto& it) { return it.second.deadline; });
    timer_.set(oldest->second.deadline, [this, id = oldest->first] { release(id, 0); });
}

} // namespace broker
