#include "app/ctl/records/blocking_producer.h"

#include "app/ctl/kafka_client.h"
#include "app/ctl/output.h"
#include "app/ctl/records/checked_input.h"
#include "platform/descriptor.h"
#include "platform/terminal.h"

#include <fmt/format.h>

namespace ctl {

BlockingProducer::BlockingProducer(client::WaitingClient& client, client::ProducerOptions options,
                                   bool rotates_on_pause)
    : client_(client), producer_(*client, std::move(options)), rotates_on_pause_(rotates_on_pause),
      shows_progress_(platform::is_terminal(platform::standard_error)),
      next_progress_(std::chrono::steady_clock::now() + std::chrono::seconds(1)) {
    producer_.prepare();
    client_.while_waiting([this] { show_progress(); });
}

BlockingProducer::~BlockingProducer() {
    if (producer_.written() + producer_.uncertain() > 0) note_client_write();
    client_.while_waiting({});
    client_.on_interrupt({});
}

void BlockingProducer::add_checked(const client::OutgoingRecord& record, bool may_hold) {
    if (checked_ == 0 && may_hold && open(true)) producer_.hold(is_holding_ = true);
    if (is_holding_ && holds_all_checked() && producer_.has_room()) producer_.add(record);
    if (++checked_ % 1024 == 0) show_progress();
}

void BlockingProducer::release() {
    producer_.hold(is_holding_ = false);
    client_.on_interrupt([this] { producer_.stop({base::ErrorCategory::aborted, "Interrupted"}); });
    client_.turn({});
}

bool BlockingProducer::open(bool by_key) {
    if (producer_.partitions() == 0 && !producer_.failure()) (void)client_.wait(producer_.open(by_key));
    return !producer_.failure();
}

bool BlockingProducer::add(const client::OutgoingRecord& record) {
    constexpr std::size_t bytes_per_turn = 256 << 10, bytes_per_empty_record = 64;

    if (bytes_until_turn_ == 0) {
        if (producer_.added() == 0) release();
        if (!open(record.key && !record.partition)) return false;
        client_.run(producer_.await_room());
        if (producer_.failure()) return false;
        bytes_until_turn_ = bytes_per_turn;
    }

    producer_.add(record);
    bytes_until_turn_ -= std::min(bytes_until_turn_, record.size() + bytes_per_empty_record);
    return true;
}

void BlockingProducer::begin_pause() {
    producer_.send_pending();
    if (rotates_on_pause_) producer_.change_partition();
    bytes_until_turn_ = 0;
}

base::Result<std::size_t> BlockingProducer::read_input(std::span<char> buffer) {
    using Wait = std::chrono::milliseconds;
    if (platform::is_terminal(platform::standard_input)) shows_progress_ = false;

    // In a steady stream, the records of a quiet partition must not wait for a full batch.
    if (const base::Instant now = std::chrono::steady_clock::now(); now >= next_linger_end_) {
        next_linger_end_ = now + Wait(100);
        producer_.send_pending();
    }
    client_.turn({});

    // A fast pipe is also empty for moments.
    if (!await_standard_input(Wait(2))) {
        begin_pause();
        do {
            client_.turn(Wait(producer_.is_idle() ? 0 : 2));
            if (producer_.failure()) return *producer_.failure();
        } while (!await_standard_input(Wait(producer_.is_idle() ? 100 : 0)));
    }
    return read_standard_input(buffer);
}

void BlockingProducer::pause(base::Duration time) {
    begin_pause();
    client_.run(client_.pause(time));
}

bool BlockingProducer::finish() {
    if (!is_holding_) client_.run(producer_.flush());
    shows_progress_ = false;
    progress_.reset();
    return !producer_.failure();
}

void BlockingProducer::show_progress() {
    const base::Instant now = std::chrono::steady_clock::now();
    if (!shows_progress_ || now < next_progress_) return;

    next_progress_ = now + std::chrono::milliseconds(100);
    if (!progress_) progress_.emplace();

    const std::int64_t total = std::max(checked_, producer_.added());
    if (producer_.added() > 0 && !is_holding_)
        progress_->update(fmt::format("Wrote {} of {}", producer_.written(), pluralize(total, "record")));
    else
        progress_->update(total > 0 ? "Checked " + pluralize(total, "record") : "Looking at the topic");
}

std::string BlockingProducer::written_text() const {
    const std::int64_t written = producer_.written(), first = producer_.written_in_a_row();
    const std::int64_t uncertain = producer_.uncertain();

    std::string text = uncertain > 0 ? "Nothing was acknowledged." : "Nothing was written.";
    if (written > first) {
        text = fmt::format("Acknowledged: {}, among them the first {}. Partitions are written independently.",
                           pluralize(written, "record"), first);
    } else if (written > 0) {
        text = fmt::format("The first {} {} written.", pluralize(written, "record"),
                           written == 1 ? "was" : "were");
    }

    if (uncertain == 0) return text;
    return fmt::format("{} {} may have been written{}.", text, pluralize(uncertain, "record"),
                       written > 0 ? " as well" : "");
}

} // namespace ctl
