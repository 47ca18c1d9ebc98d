#include "io/net/faults/links.h"

#include "io/net/socket_endpoint.h"
#include "platform/addresses.h"

#include <algorithm>
#include <cmath>

namespace net {
namespace {

constexpr double packet_payload_bytes = 1448; // TCP payload bytes per Ethernet frame.
constexpr base::Duration min_retransmission_timeout = std::chrono::milliseconds(200); // Linux's minimum RTO.
constexpr base::Duration min_fast_retransmit_delay = std::chrono::milliseconds(1);    // Lower bound.
constexpr int max_retransmissions = 8;
constexpr std::uint64_t loss_resolution = 1'000'000; // Granularity of the loss probability.

LinkState clamped(LinkState state) {
    state.latency = std::max(state.latency, base::Duration{});
    state.loss = std::isfinite(state.loss) ? std::clamp(state.loss, 0.0, 1.0) : 0.0;
    return state;
}

} // namespace

Links::Links(std::uint64_t seed) : rng_(seed) {}

// ---- where the nodes are

void Links::place(const Endpoint& listening, Az az) {
    const std::lock_guard lock(mutex_);
    listener_azs_[listening] = az;
}

void Links::forget(const Endpoint& listening) {
    const std::lock_guard lock(mutex_);
    listener_azs_.erase(listening);
}

void Links::register_source(const Endpoint& source, Az az, int socket) {
    const std::lock_guard lock(mutex_);
    sources_[source] = {az, socket};
}

void Links::unregister_source(const Endpoint& source) {
    const std::lock_guard lock(mutex_);
    sources_.erase(source);
}

Az Links::az_of(const Endpoint& endpoint) const {
    const std::lock_guard lock(mutex_);
    const auto found = listener_azs_.find(endpoint);
    return found == listener_azs_.end() ? outside : found->second;
}

void Links::set_tls(const Endpoint& listening, bool tls) {
    const std::lock_guard lock(mutex_);
    if (tls)
        tls_listeners_.insert(listening);
    else
        tls_listeners_.erase(listening);
}

bool Links::uses_tls(const Endpoint& listening) const {
    const std::lock_guard lock(mutex_);
    return tls_listeners_.contains(listening);
}

std::optional<Az> Links::origin_of(const Endpoint& source, const Endpoint& destination) const {
    const std::lock_guard lock(mutex_);
    const auto found = sources_.find(source);
    if (found == sources_.end()) return std::nullopt;
    const int socket = found->second.socket;
    if (socket_endpoint(socket, platform::SocketEnd::local) != source ||
        socket_endpoint(socket, platform::SocketEnd::remote) != destination)
        return std::nullopt;
    return found->second.az;
}

// ---- faults

void Links::set(Az from, Az to, LinkState state) {
    std::unique_lock lock(mutex_);
    directions_[{from, to}] = {clamped(state), {}};
    notify_watchers(std::move(lock));
}

void Links::set_both(Az one, Az other, LinkState state) {
    std::unique_lock lock(mutex_);
    directions_[{one, other}] = {clamped(state), {}};
    directions_[{other, one}] = {clamped(state), {}};
    notify_watchers(std::move(lock));
}

void Links::set_frozen(const Endpoint& listening, bool frozen) {
    std::unique_lock lock(mutex_);
    if (frozen ? frozen_.insert(listening).second : frozen_.erase(listening) > 0)
        notify_watchers(std::move(lock));
}

bool Links::is_frozen(const Endpoint& listening) const {
    const std::lock_guard lock(mutex_);
    return frozen_.contains(listening);
}

void Links::cut_az(Az az, bool cut) {
    std::unique_lock lock(mutex_);
    if (cut)
        cut_azs_.insert(az);
    else
        cut_azs_.erase(az);
    notify_watchers(std::move(lock));
}

void Links::heal() {
    std::unique_lock lock(mutex_);
    directions_.clear();
    cut_azs_.clear();
    notify_watchers(std::move(lock));
}

LinkState Links::state(Az from, Az to) const {
    const std::lock_guard lock(mutex_);
    return state_locked(from, to);
}

LinkState Links::state_locked(Az from, Az to) const {
    const auto found = directions_.find({from, to});
    LinkState state = found == directions_.end() ? LinkState{} : found->second.state;
    if (state.loss >= 1) state.cut = true;
    if (from != to && (cut_azs_.contains(from) || cut_azs_.contains(to))) state.cut = true;
    return state;
}

/// Drops healthy entries, then notifies watchers without holding the table's lock, which they may need.
void Links::notify_watchers(std::unique_lock<std::mutex> lock) {
    std::erase_if(directions_, [](const auto& entry) { return entry.second.state.healthy(); });
    faulty_.store(!directions_.empty() || !cut_azs_.empty(), std::memory_order_relaxed);
    lock.unlock();
    const std::lock_guard watching(watches_mutex_);
    for (Watch* const one : watches_) one->on_change_();
}

base::Instant Links::arrival(Az from, Az to, std::size_t bytes, base::Instant now) {
    const std::lock_guard lock(mutex_);
    const auto found = directions_.find({from, to});
    if (found == directions_.end()) return now;

    Direction& link = found->second;
    base::Instant sent = now;
    if (link.state.bandwidth > 0) {
        const double seconds = static_cast<double>(bytes) / static_cast<double>(link.state.bandwidth);
        sent = std::max(link.busy_until, now) +
               std::chrono::duration_cast<base::Duration>(std::chrono::duration<double>(seconds));
        link.busy_until = sent;
    }

    return sent + link.state.latency + retransmission_delay_locked(link.state, bytes);
}

/// Models TCP loss recovery. If enough packets follow the lost one, fast retransmit costs one round trip.
/// Otherwise the cost is the retransmission timeout, which doubles on each retry.
base::Duration Links::retransmission_delay_locked(const LinkState& state, std::size_t bytes) {
    if (state.loss <= 0 || state.loss >= 1) return {};

    const double packets = std::max(1.0, std::ceil(static_cast<double>(bytes) / packet_payload_bytes));
    const auto happens = [this](double chance) {
        return rng_.chance(static_cast<std::uint64_t>(chance * static_cast<double>(loss_resolution)),
                           loss_resolution);
    };

    base::Duration delay{};
    // Fast retransmit needs three later packets.
    const double early = std::max(0.0, packets - 3);
    if (early > 0 && happens(1 - std::pow(1 - state.loss, early)))
        delay = std::max(min_fast_retransmit_delay, 2 * state.latency);

    // Tail loss; the tail has at least one packet.
    if (!happens(1 - std::pow(1 - state.loss, packets - early))) return delay;

    base::Duration wait = std::max(min_retransmission_timeout, 2 * state.latency);
    delay += wait;
    for (int retry = 1; retry < max_retransmissions && happens(state.loss); ++retry) delay += wait *= 2;
    return delay;
}

// ---- change notification

std::unique_ptr<Links::Watch> Links::watch(std::function<void()> on_change) {
    std::unique_ptr<Watch> made(new Watch(*this, std::move(on_change)));
    const std::lock_guard lock(watches_mutex_);
    watches_.insert(made.get());
    return made;
}

Links::Watch::~Watch() {
    const std::lock_guard lock(links_.watches_mutex_);
    links_.watches_.erase(this);
}

// ---- traffic

Links::Counter& Links::counter(Az from, Az to) {
    const std::lock_guard lock(mutex_);
    return counters_[{from, to}];
}

std::vector<LinkTraffic> Links::traffic() const {
    const std::lock_guard lock(mutex_);
    std::vector<LinkTraffic> all;
    for (const auto& [key, counter] : counters_)
        all.push_back({key.first, key.second, counter.load(std::memory_order_relaxed)});
    return all;
}

} // namespace net
