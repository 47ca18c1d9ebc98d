#include "io/net/channel.h"

#include "base/assert.h"
#include "base/log.h"
#include "platform/sockets.h"

#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>

#include <algorithm>
#include <atomic>

namespace net {
namespace {

constexpr std::size_t length_size = 4;
constexpr std::size_t copy_threshold_bytes = 2048; // Below this size, copying is cheaper than an iovec.
/// The maximum time spent on one connection's pipelined requests before other connections are served.
constexpr auto max_pipeline_time = std::chrono::milliseconds(20);
constexpr base::Byte tls_handshake = 0x16; // The first byte of a TLS connection.

std::atomic<std::uint64_t> next_id{1};

/// Recognises TLS or HTTP from the first bytes. Returns an empty string otherwise.
std::string_view foreign_protocol(base::Bytes bytes) {
    if (bytes.size() < 4) return {};
    if (bytes[0] == tls_handshake && bytes[1] == 0x03) return "a TLS ClientHello";
    const std::string_view text = base::as_text(bytes.first(4));
    for (const std::string_view method :
         {"GET ", "POST", "HEAD", "PUT ", "DELE", "OPTI", "CONN", "PATC", "PRI "})
        if (text == method) return "an HTTP request";
    return {};
}

} // namespace

Channel::Channel(Listener::State& owner, boost::asio::ip::tcp::socket socket, Endpoint remote, Endpoint local,
                 Az az)
    : owner_(&owner), socket_(std::move(socket)), received_(owner.config.max_frame) {
    const bool logs_in = base::requires_sasl(owner.config.protocol);
    if (logs_in) received_.allow(std::min(owner.config.max_frame, owner.config.max_frame_before_login));
    if (owner.config.tls) tls_ = std::make_shared<TlsSession>(owner.config.tls, local.host);

    id_ = next_id.fetch_add(1, std::memory_order_relaxed);
    remote_ = std::move(remote);
    caller.host = remote_.host;
    caller.protocol = owner.config.protocol;
    local_ = std::move(local);
    listener_ = owner.config.name;
    az_ = az;

    last_active_at_ = last_write_progress_at_ = owner.loop.turn_time();
    opened_at_ = owner.loop.liveness_time();
    admitted_ = !tls_ && !logs_in;
}

void Channel::start() {
    boost::system::error_code ignored; // A broken socket fails on the first read.
    socket_->native_non_blocking(true, ignored);
    read();
}

void Channel::close(std::string_view reason) {
    if (open_) owner_->close_log.write(listener_, remote_, reason, owner_->loop.turn_time());
    close_with(CloseKind::graceful, reason);
}

void Channel::close_with(CloseKind kind, std::string_view reason) {
    if (!open_) return;

    const auto self = shared_from_this();
    open_ = false;
    base::log::debug("net", "{} {} from {} closed: {}", listener_, local_.text(), remote_.text(), reason);

    boost::system::error_code ignored;
    if (kind == CloseKind::graceful) {
        if (!suspended() && !waiting_writable_) flush_before_close();
    } else {
        socket_->set_option(boost::asio::socket_base::linger(true, 0), ignored);
    }
    socket_->close(ignored);
    socket_.reset();

    handshake_step_.reset();
    tls_.reset();
    out_.clear();
    out_bytes_ = out_head_ = 0;

    abort_pending_requests();
    slots_.clear();
    delayed_responses_.clear();
    delay_timer_.reset();

    received_.clear();
    coalesce_buffer_ = {};
    unmute_timer_.reset();

    owner_->remove(*this);
    owner_->handler.on_close(*this);
    owner_ = nullptr;
}

/// Writes completed responses and the TLS close_notify without blocking.
void Channel::flush_before_close() {
    while (send_once()) {
    }
    if (!tls_ || handshake_step_ || has_output()) return;
    tls_->finish();
    send_once();
}

void Channel::mute_for(base::Duration duration) {
    if (!open_) return;
    if (!unmute_timer_) unmute_timer_ = std::make_unique<Timer>(owner_->loop);
    const base::Instant until = std::chrono::steady_clock::now() + duration;
    if (unmute_timer_->armed() && until <= muted_until_) return; // Already muted for longer.
    muted_until_ = until;
    unmute_timer_->set(until, [this] { resume_io(); });
}

void Channel::resume_io() {
    if (!open_) return;
    if (!suspended()) received_while_paused_ = 0;
    if (const auto ended = std::exchange(ended_while_paused_, {})) return on_read(*ended, 0);
    if (has_output()) mark_dirty();
    if (blocked_ && can_dispatch()) resume_later();
}

std::string_view Channel::timeout_reason(base::Instant now) const {
    const ListenerConfig& config = owner_->config;
    if (out_bytes_ > config.max_unsent_bytes && now - last_write_progress_at_ > config.slow_reader_timeout)
        return "the client is not reading its responses";

    if (!admitted_ && config.login_timeout.count() > 0 &&
        owner_->loop.liveness_time() - opened_at_ > config.login_timeout)
        return login_timeout_reason;

    if (config.max_idle.count() > 0 && first_sequence_ == next_sequence_ &&
        now - last_active_at_ > config.max_idle)
        return "it was idle";
    return {};
}

// ---- receiving

bool Channel::can_dispatch() const {
    const ListenerConfig& config = owner_->config;
    if (next_waits_ && first_sequence_ != next_sequence_) return false;
    return !suspended() && next_sequence_ - first_sequence_ < config.max_in_flight &&
           in_flight_bytes_ <= config.max_in_flight_bytes &&
           delayed_responses_.size() < config.max_in_flight &&
           held_bytes_ + out_bytes_ + delayed_bytes_ <= config.max_unsent_bytes &&
           (!unmute_timer_ || !unmute_timer_->armed());
}

void Channel::read() {
    if (!open_ || reading_ || eof_ || handshake_step_) return;
    if (!can_dispatch()) {
        blocked_ = true;
        return;
    }

    if (tls_) return read_encrypted();

    const std::span<base::Byte> room = received_.room();
    reading_ = true;
    socket_->async_read_some(
        boost::asio::buffer(room.data(), room.size()),
        [self = shared_from_this()](const boost::system::error_code& error, std::size_t n) {
            self->reading_ = false;
            if (self->open_) self->on_read(error, n);
        });
}

void Channel::on_read(const boost::system::error_code& error, std::size_t bytes) {
    if (error && suspended()) {
        ended_while_paused_ = error; // Handled in resume_io().
        return;
    }

    if (error == boost::asio::error::eof) {
        eof_ = true;
        dispatch_frames();
        if (open_) finish_if_drained();
        return;
    }

    if (error) return close_with(CloseKind::graceful, error.message());

    count_received(bytes);
    received_.received(bytes);
    dispatch_frames();
    read();
}

void Channel::count_received(std::size_t bytes) {
    last_active_at_ = owner_->loop.turn_time();
    last_read_at_ = std::chrono::steady_clock::now();
    if (suspended()) received_while_paused_ += bytes;
    bytes_in_ += bytes;
    owner_->counters.bytes_in += bytes;
}

void Channel::admit_if_authenticated() {
    const bool logs_in = base::requires_sasl(owner_->config.protocol);
    if ((tls_ && !handshake_done_) || (logs_in && caller.principal == base::Principal())) return;
    admitted_ = true;
    received_.allow(owner_->config.max_frame);
}

void Channel::dispatch_frames() {
    if (dispatching_) return; // Prevents reentry from the handler.

    if (!admitted_) admit_if_authenticated();
    dispatching_ = true;
    blocked_ = false;

    base::Instant now = std::chrono::steady_clock::now();
    const base::Instant yield_at = now + max_pipeline_time;

    while (open_ && received_.complete()) {
        if (now > yield_at) mute_for(base::Duration::zero());
        const bool concurrent = owner_->handler.is_concurrent(*this, received_.peek());
        next_waits_ = !concurrent || !last_is_concurrent_;
        if (!can_dispatch()) {
            blocked_ = true;
            break;
        }

        next_waits_ = false;
        last_is_concurrent_ = concurrent;

        base::Buffer frame = received_.take();
        const std::uint64_t sequence = new_slot(frame.size());
        slot(sequence).timing.started = now;
        owner_->handler.on_frame(Exchange(shared_from_this(), sequence), std::move(frame));

        now = std::chrono::steady_clock::now();
        if (open_ && slot(sequence).state == SlotState::waiting) slot(sequence).timing.handled = now;
    }

    dispatching_ = false;
    if (open_ && received_.refused()) reject_invalid_frame();
}

void Channel::reject_invalid_frame() {
    const base::Bytes bytes = received_.waiting();

    const std::string_view foreign = foreign_protocol(bytes);
    const std::int32_t max_size =
        admitted_ ? owner_->config.max_frame : owner_->config.max_frame_before_login;
    if (foreign.empty()) {
        return close(fmt::format("it announced a request of {} bytes (at most {})",
                                 base::load_be<std::int32_t>(bytes.data()), max_size));
    }

    const RefusalKind kind =
        bytes[0] == tls_handshake ? RefusalKind::tls_to_plaintext : RefusalKind::foreign_protocol;
    const std::string why =
        fmt::format("it sent {} to a Kafka listener {} TLS", foreign, tls_ ? "with" : "without");
    owner_->report_refusal({remote_, listener_, kind, {}, why});
    close(why);
}

void Channel::resume_later() {
    if (resuming_) return;

    resuming_ = true;
    boost::asio::post(owner_->loop.context(), [self = shared_from_this()] {
        self->resuming_ = false;
        if (!self->open_) return;

        if (self->tls_)
            self->decrypt_input();
        else
            self->dispatch_frames();
        self->read();
        if (self->open_) self->finish_if_drained();
    });
}

// ---- responses

std::uint64_t Channel::new_slot(std::size_t request_bytes) {
    if (next_sequence_ - first_sequence_ == slots_.size()) {
        std::vector<Slot> larger(std::max<std::size_t>(4, slots_.size() * 2));
        for (std::uint64_t i = first_sequence_; i != next_sequence_; ++i)
            larger[i & (larger.size() - 1)] = std::move(slot(i));
        slots_ = std::move(larger);
    }

    Slot& added = slot(next_sequence_);
    added.timing = {.received = last_read_at_, .request_bytes = request_bytes};
    added.state = SlotState::waiting;

    in_flight_bytes_ += request_bytes;
    return next_sequence_++;
}

void Channel::send_response(std::uint64_t sequence, base::Buffers&& response, bool none) {
    if (!open_) return;

    RIPARIUM_ASSERT(owner_->loop.is_safe_to_access(), "exchanges end on their loop");
    Slot& entry = slot(sequence);
    entry.state = none ? SlotState::none : SlotState::ready;
    entry.response = std::move(response);
    held_bytes_ += base::total_size(entry.response);

    const base::Instant now = entry.timing.responded = std::chrono::steady_clock::now();
    if (entry.timing.handled == base::Instant()) entry.timing.handled = now;
    if (sequence == first_sequence_) release_responses(now);
}

void Channel::release_responses(base::Instant now) {
    while (first_sequence_ != next_sequence_ && slot(first_sequence_).state != SlotState::waiting) {
        Slot& entry = slot(first_sequence_);
        RequestTiming& timing = entry.timing;
        timing.released = timing.sent = now;
        timing.response_bytes = base::total_size(entry.response);
        held_bytes_ -= timing.response_bytes;

        if (entry.state == SlotState::ready) released_bytes_ += length_size + timing.response_bytes;
        if (entry.state == SlotState::ready && delayed())
            queue_delayed(std::move(entry.response), timing.request_bytes);
        else if (entry.state == SlotState::ready)
            queue(entry.response);
        entry.response.clear();

        in_flight_bytes_ -= timing.request_bytes;
        ++first_sequence_;

        if (timing.kind < 0) continue;
        if (entry.state == SlotState::ready)
            sending_.emplace_back(released_bytes_, std::move(timing));
        else
            owner_->handler.on_done(*this, timing);
    }

    mark_dirty();
}

void Channel::report_sent_responses() {
    if (sending_.empty() || sending_.front().first > sent_bytes_) return;
    const base::Instant now = std::chrono::steady_clock::now();
    auto left = sending_.begin();
    for (; left != sending_.end() && left->first <= sent_bytes_; ++left) {
        left->second.sent = now;
        owner_->handler.on_done(*this, left->second);
    }
    sending_.erase(sending_.begin(), left);
}

void Channel::abort_pending_requests() {
    const base::Instant now = std::chrono::steady_clock::now();
    for (std::uint64_t sequence = first_sequence_; sequence != next_sequence_; ++sequence)
        sending_.emplace_back(0, std::move(slot(sequence).timing));

    for (auto& [end, timing] : std::exchange(sending_, {})) {
        for (base::Instant* point : {&timing.handled, &timing.responded, &timing.released})
            if (*point == base::Instant()) *point = now;
        timing.sent = now;
        timing.aborted = true;
        if (timing.kind >= 0) owner_->handler.on_done(*this, timing);
    }
}

void Channel::queue(const base::Buffers& response) {
    base::Byte length[length_size];
    base::store_be(length, static_cast<std::int32_t>(base::total_size(response)));

    if (out_bytes_ == 0) last_write_progress_at_ = owner_->loop.turn_time();
    queue_copy({length, length_size});

    for (const base::Buffer& buffer : response) {
        if (buffer.size() < copy_threshold_bytes && !buffer.is_in_file()) {
            queue_copy(buffer.bytes());
            continue;
        }

        const std::uint64_t position = buffer.is_in_file() ? buffer.file().position : 0;
        out_.push_back({buffer, buffer.data(), buffer.size(), position});
        out_bytes_ += buffer.size();
    }
}

void Channel::queue_copy(base::Bytes bytes) {
    if (bytes.empty()) return;

    if (coalesced_bytes_ + bytes.size() > coalesce_buffer_.size) {
        coalesce_buffer_ = take_slab(coalesce_buffer_ ? default_slab_size : min_slab_size);
        coalesced_bytes_ = 0;
    }

    base::Byte* const to = coalesce_buffer_.data + coalesced_bytes_;
    std::memcpy(to, bytes.data(), bytes.size());
    coalesced_bytes_ += bytes.size();
    out_bytes_ += bytes.size();

    const bool goes_on = to != coalesce_buffer_.data && out_head_ < out_.size();
    if (goes_on && !out_.back().in_file() && out_.back().data + out_.back().size == to)
        out_.back().size += bytes.size();
    else
        out_.push_back({coalesce_buffer_.slice(0, 0), to, bytes.size(), 0});
}

// ---- sending

void Channel::mark_dirty() {
    if (needs_flush_) return;
    needs_flush_ = true;
    owner_->loop.at_turn_end(TurnEnd::flush, shared_from_this());
}

void Channel::turn_end() {
    needs_flush_ = false;
    if (open_) flush();
}

void Channel::flush() {
    if (suspended()) return;

    if (!waiting_writable_) {
        while (open_ && send_once()) {
        }
        if (!open_) return;
        if (has_output()) wait_writable();
    }

    if (blocked_ && can_dispatch()) resume_later();
    finish_if_drained();
}

/// Makes one system call. Returns false if nothing is left or the socket buffer is full.
bool Channel::send_once() {
    if (!has_output()) return false;

    std::size_t attempted = 0;
    const std::ptrdiff_t n = tls_                        ? send_encrypted(attempted)
                             : out_[out_head_].in_file() ? send_file(attempted)
                                                         : send_memory(attempted);
    if (n < 0 && errno == EINTR) return true;
    if (n < 0 && (errno == EAGAIN || errno == EWOULDBLOCK)) return false;

    if (n <= 0) {
        out_.clear();
        out_bytes_ = out_head_ = 0; // Otherwise close_with() would try to send again.
        tls_.reset();
        close_with(CloseKind::graceful, "its responses could not be sent");
        return false;
    }

    on_bytes_sent(static_cast<std::size_t>(n));
    return static_cast<std::size_t>(n) == attempted && has_output();
}

/// Sends the in-memory segments with one gather write.
std::ptrdiff_t Channel::send_memory(std::size_t& attempted) {
    platform::SendPart vectors[platform::max_send_parts];
    std::size_t count = 0;
    const std::size_t waiting = out_.size() - out_head_;

    for (; count < std::min(platform::max_send_parts, waiting); ++count) {
        const Segment& segment = out_[out_head_ + count];
        if (segment.in_file()) break;
        vectors[count] = {segment.data, segment.size};
        attempted += segment.size;
    }

    const bool file_data_follows = count < waiting;
    return platform::send_parts(socket_->native_handle(), {vectors, count}, file_data_follows);
}

/// Sends from the page cache with zero copies. Returns 0 if the file has been truncated.
std::ptrdiff_t Channel::send_file(std::size_t& attempted) {
    const Segment& segment = out_[out_head_];
    attempted = segment.size;
    return platform::send_from_file(socket_->native_handle(), segment.owner.file().descriptor,
                                    segment.position, segment.size);
}

void Channel::on_bytes_sent(std::size_t bytes) {
    bytes_out_ += bytes;
    owner_->counters.bytes_out += bytes;
    last_active_at_ = last_write_progress_at_ = owner_->loop.turn_time();
    if (tls_)
        tls_->sent(bytes);
    else
        drop_output(bytes);
    report_sent_responses();
}

void Channel::drop_output(std::size_t bytes) {
    out_bytes_ -= bytes;
    sent_bytes_ += bytes;

    while (bytes > 0 && bytes >= out_[out_head_].size) {
        bytes -= out_[out_head_].size;
        out_[out_head_++] = {};
    }

    if (bytes > 0) {
        Segment& segment = out_[out_head_];
        if (segment.in_file())
            segment.position += bytes;
        else
            segment.data += bytes;
        segment.size -= bytes;
    }

    if (out_bytes_ == 0) {
        out_.clear();
        out_head_ = 0;
        coalesce_buffer_ = {};
        coalesced_bytes_ = 0;
    }
}

void Channel::wait_writable() {
    waiting_writable_ = true;
    socket_->async_wait(boost::asio::socket_base::wait_write,
                        [self = shared_from_this()](const boost::system::error_code& error) {
                            self->waiting_writable_ = false;
                            if (!self->open_) return;
                            if (error) return self->close_with(CloseKind::graceful, error.message());
                            self->mark_dirty();
                        });
}

/// Closes a half-closed connection once all its responses have been sent.
void Channel::finish_if_drained() {
    if (open_ && eof_ && first_sequence_ == next_sequence_ && !has_output() && delayed_responses_.empty() &&
        !blocked_)
        close_with(CloseKind::graceful, "the client closed it");
}

} // namespace net
