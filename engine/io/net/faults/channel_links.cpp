// Applies link faults to external clients. During a partition, existing and new connections stall; they
// resume when it heals. Latency, loss and bandwidth of both directions are applied as a delay of the
// response. Source: decision 0012.
#include "base/text.h"
#include "io/net/channel.h"
#include "io/net/network_rules.h"
#include "platform/blackhole.h"
#include "platform/sockets.h"

#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>

#include <algorithm>

namespace net {

// ---- the listener

void Listener::State::watch_links() {
    if (!config.links) return;
    az = config.links->az_of(config.endpoint);
    update_link_state();
    link_watch = config.links->watch([&context = loop.context(), weak = weak_from_this()] {
        boost::asio::post(context, [weak] {
            if (const auto self = weak.lock()) self->on_links_changed();
        });
    });
}

void Listener::State::update_link_state() {
    cut_off = config.links->cut(outside, az) || config.links->cut(az, outside);
    port_closed = config.rules && !config.serves_own_clients &&
                  config.rules->security_groups.is_closed(config.security_group_port);

    // A public listener accepts a connection to a closed port, so that it can report the source.
    const bool is_local = base::is_loopback_ipv4(config.endpoint.host);
    platform::set_blackhole(acceptor.native_handle(), is_local && (cut_off || port_closed));
}

void Listener::State::on_links_changed() {
    if (closed) return;
    const std::uint32_t dropped = platform::dropped_packets(acceptor.native_handle());
    update_link_state();
    report_dropped_attempts(dropped);
    release_blocked(); // A new rule may allow them when they connect again.
    const auto all = channels;
    for (const auto& channel : all)
        if (channel->az() == outside) channel->on_links_changed();
}

bool Channel::suspended() const {
    return owner_->paused || (owner_->cut_off && az_ == outside);
}

std::optional<StalledPeer> Channel::stalled_peer() {
    const bool is_muted = unmute_timer_ && unmute_timer_->armed();
    if (!open_ || (!suspended() && !is_muted)) return std::nullopt;
    const bool closed = ended_while_paused_ || eof_ || platform::has_peer_closed(socket_->native_handle());
    if (!suspended()) return StalledPeer{false, closed}; // A throttled request is not overdue.

    boost::system::error_code ignored;
    const std::size_t unread = received_while_paused_ + socket_->available(ignored);

    // A TLS client ends with alerts, which are not a request. Java sends two of 40 bytes.
    constexpr std::size_t max_alert_bytes = 96;
    const bool has_sent = unread > (tls_ && closed ? max_alert_bytes : 0);
    return StalledPeer{has_sent || first_sequence_ != next_sequence_ || has_output(), closed};
}

// ---- responses

bool Channel::delayed() const {
    if (!delayed_responses_.empty()) return true;
    const Links* const links = owner_->config.links;
    return links && links->faulty() && az_ == outside;
}

base::Instant Channel::response_arrival_time(std::size_t request_bytes, std::size_t response_bytes,
                                             base::Instant now) const {
    Links& links = *owner_->config.links;
    const base::Instant request_arrival = links.arrival(outside, owner_->az, request_bytes, now);
    return links.arrival(owner_->az, outside, response_bytes, request_arrival);
}

void Channel::queue_delayed(base::Buffers response, std::size_t request_bytes) {
    const std::size_t bytes = base::total_size(response);
    base::Instant due = response_arrival_time(request_bytes, bytes, std::chrono::steady_clock::now());
    if (!delayed_responses_.empty()) due = std::max(due, delayed_responses_.back().due);
    delayed_responses_.push_back({due, std::move(response), request_bytes, bytes});
    delayed_bytes_ += bytes;
    if (delayed_responses_.size() == 1) queue_due_responses();
}

void Channel::queue_due_responses() {
    const base::Instant now = std::chrono::steady_clock::now();
    while (!delayed_responses_.empty() && delayed_responses_.front().due <= now) {
        queue(delayed_responses_.front().response);
        delayed_bytes_ -= delayed_responses_.front().bytes;
        delayed_responses_.pop_front();
    }

    mark_dirty();
    if (delayed_responses_.empty()) return delay_timer_.reset();

    if (!delay_timer_) delay_timer_ = std::make_unique<Timer>(owner_->loop);
    delay_timer_->set(delayed_responses_.front().due, [this] { queue_due_responses(); });
}

void Channel::on_links_changed() {
    if (!open_) return;
    reschedule_delayed();
    if (!suspended()) resume_io();
}

void Channel::reschedule_delayed() {
    if (delayed_responses_.empty()) return;

    const base::Instant now = std::chrono::steady_clock::now();
    base::Instant last = now;
    for (DelayedResponse& entry : delayed_responses_) {
        entry.due =
            std::max(last, std::min(entry.due, response_arrival_time(entry.request_bytes, entry.bytes, now)));
        last = entry.due;
    }

    queue_due_responses();
}

} // namespace net
