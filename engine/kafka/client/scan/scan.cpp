#include "kafka/client/scan/scan_state.h"

#include "kafka/client/scan/scan_profile.h"

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/post.hpp>

#include <algorithm>
#include <fmt/ranges.h>

namespace client {
namespace {

constexpr std::size_t page_records = 500, page_bytes = 2 << 20;

ScanCursor cursor_of_record(const ScanRecord& record) {
    ScanCursor place;
    place.partition = record.partition;
    place.offset = record.offset;
    place.time_ms = record.rank_ms;
    return place;
}

} // namespace

bool is_outage(const ClusterClient::State& cluster, const base::Error& error) {
    const bool is_about_topic = error.code == kafka::ErrorCode::unknown_topic_or_partition ||
                                error.code == kafka::ErrorCode::inconsistent_topic_id ||
                                error.code == kafka::ErrorCode::corrupt_message;
    return cluster.reached_broker && !cluster.closed && kafka::retriable(error.code) && !is_about_topic;
}

Scan::State::State(std::shared_ptr<ClusterClient::State> c, ScanQuery q, OnPage p)
    : cluster(std::move(c)), query(std::move(q)), on_page(std::move(p)), page_timer(cluster->context),
      tick_timer(cluster->context), wake(cluster->context, boost::asio::steady_timer::time_point::max()) {
    if (query.start == Start::live) query.outlasts_outages = true;
    query.limit = std::max<std::int64_t>(1, query.limit);
    if (query.latest_per_key || query.profile) {
        query.read_committed = true;
        query.control = query.mark_aborted = false;
    }

    filter.until_ms = query.until_ms.value_or(max_time_ms);
    if (query.key) filter.key = base::Bytes(*query.key);
    filter.conditions = {query.key_search, query.where, query.contains, query.schemas != nullptr};
    filter.fills_chunk = query.profile != nullptr;
    filter.evidence = &evidence;
    filter.schemas = query.schemas.get();
    filter.topic_decoder = wire::coordinator_decoder(query.topic);
    filter.read_committed = query.read_committed;
    filter.control = query.control;
    filter.mark_aborted = query.mark_aborted;
    filter.by_time =
        query.order == Order::time && (query.start == Start::newest || query.start == Start::oldest);

    if (!filter.by_time || query.after.empty()) return;
    (query.start == Start::newest ? filter.to_ms : filter.from_ms) = query.after.front().time_ms;
}

// ---- page delivery

/// Moves records whose order is final to `ready`.
void Scan::State::merge_ready() {
    if (!merge || stopping) return;

    const auto is_full = [this] { return matched >= query.limit || merged_bytes >= query.max_bytes; };
    while (!is_full()) {
        ScanRecord* const record = merge->take();
        if (!record) break;
        ++matched;
        merged_bytes += record->size;
        add_ready(std::move(*record));
    }

    if (is_full()) stop_reading();
}

void Scan::State::add_ready(ScanRecord&& record) {
    if (ready.empty() || ready.back().size() >= page_records || last_ready_bytes >= page_bytes) {
        ready.emplace_back().reserve(query.start == Start::live ? 1 : page_records);
        last_ready_bytes = 0;
    }

    last_ready_bytes += static_cast<std::size_t>(record.size);
    ready.back().push_back(std::move(record));
}

/// Returns the cursor for the page after these records.
std::vector<ScanCursor> Scan::State::cursor_after(const std::vector<ScanRecord>& records) const {
    std::vector<ScanCursor> places;
    if (filter.by_time && !records.empty())
        places.push_back(cursor_of_record(query.start == Start::newest ? records.front() : records.back()));
    if (filter.by_time) return places;

    std::map<std::int32_t, std::int64_t> first;
    for (const Range& range : ranges) first[range.partition] = range.end;
    for (const ScanRecord& record : records)
        first[record.partition] = std::min(first[record.partition], record.offset);

    for (const auto& [partition, offset] : first) {
        ScanCursor& place = places.emplace_back();
        place.partition = partition;
        place.offset = offset;
    }
    return places;
}

/// Newest and by-time results are known only after all reading has finished.
void Scan::State::emit_top_records() {
    std::vector<ScanRecord> records = top_records->take();
    if (has_older_records() && !cancelled && !failure) next = cursor_after(records);
    for (ScanRecord& record : records) add_ready(std::move(record));
}

void Scan::State::finish(const base::Result<>& result) {
    if (std::exchange(read_to_end, true)) return; // A cancelled scan calls this twice.

    if (!result && !failure && !cancelled) failure = result.error();
    if (top_records) emit_top_records();
    if (merge && !cancelled && !failure) next = merge->next_cursor();
    if (!offline.empty() && !failure && !cancelled) {
        failure = base::Error(kafka::ErrorCode::leader_not_available,
                              fmt::format("Skipped because there is no leader: partition {} of {}",
                                          fmt::join(offline, ", "), query.topic));
    }

    if (cancelled && !top_records) ready.clear();
    stop_reading();
    emit_page_if_due();
}

std::int64_t Scan::State::unread_offsets() const {
    std::int64_t unread = fetcher->queues().empty() ? total : 0;
    for (const auto& [partition, queue] : fetcher->queues())
        unread += std::max<std::int64_t>(0, queue->position.end - queue->position.next);
    return unread;
}

void Scan::State::emit_page_if_due() {
    const bool is_held = paused || unacknowledged_pages >= max_unacknowledged_pages;
    if (is_finished || (is_held && !cancelled)) return;
    if (query.profile && query.profile->has_result()) has_news = true;
    const bool has_progress =
        !ready.empty() || !warnings.empty() || scanned != shown_scanned || has_news || read_to_end;
    if (!has_progress) return;

    const base::Instant now = std::chrono::steady_clock::now();
    const bool is_full = ready.size() > 1;
    const bool is_last = read_to_end && !is_full;
    const bool is_paced = !is_last && !cancelled && !(is_full && query.flow_control);
    const base::Instant due =
        (ready.empty() ? std::max(started_at, last_page_at) : last_page_at) + query.pace;
    if (is_paced && now < due) return schedule_page(due);

    ScanPage page;
    if (!ready.empty()) {
        page.records = std::move(ready.front());
        ready.pop_front();
    }

    page.scanned = shown_scanned = scanned;
    page.warnings = std::exchange(warnings, {});
    page.matched = matched;
    page.total = total;
    if (query.profile && query.start != Start::live) page.offsets_left = unread_offsets();
    page.offsets_unsampled = unsampled;
    page.bytes_read = fetcher->bytes_read();
    page.bytes_per_offset = fetcher->bytes_per_offset();
    page.blocked_offsets = blocked_offsets;
    if (!read_to_end) page.waiting = waiting;
    has_news = false;

    is_finished = page.finished = read_to_end && ready.empty();
    if (is_finished) {
        page.cancelled = cancelled;
        page.failure = failure;
        page.next = std::move(next);
        page.ends = std::move(ends);
    }

    if (query.start == Start::live || (is_finished && !cancelled && !failure))
        page.mismatch = evidence.mismatch();

    last_page_at = now;
    if (query.flow_control) ++unacknowledged_pages;
    wake_reader();
    if (!ready.empty()) schedule_page(query.flow_control ? now : now + query.pace);
    on_page(std::move(page));
}

void Scan::State::schedule_page(base::Instant at) {
    page_timer.expires_at(at);
    page_timer.async_wait([self = shared_from_this()](const boost::system::error_code& error) {
        if (!error) self->emit_page_if_due();
    });
}

std::string Scan::State::waiting_reason() const {
    constexpr int reported_lookup_ticks = 8;
    if (lookup_ticks >= reported_lookup_ticks)
        return fmt::format("the leaders of {} do not report their offsets", query.topic);
    if (query.start == Start::live && !offline.empty())
        return fmt::format("partition {}-{} has no leader now", query.topic, offline.front());
    return fetcher->waiting();
}

void Scan::State::tick() {
    if (stopping) return;
    tick_timer.expires_after(Fetcher::tick_interval);
    tick_timer.async_wait([self = shared_from_this()](const boost::system::error_code& error) {
        if (!error) self->tick();
    });

    fetcher->tick();
    if (lookup_ticks) ++*lookup_ticks;

    const std::string reason = waiting_reason();
    const std::int64_t blocked = query.start == Start::live ? fetcher->blocked_offsets() : blocked_offsets;
    if (std::exchange(waiting, reason) != reason) has_news = true;
    if (std::exchange(blocked_offsets, blocked) != blocked) has_news = true;

    // The receiver can then show that a slow scan is still running.
    const auto quiet = std::chrono::steady_clock::now() - std::max(started_at, last_page_at);
    if (query.start != Start::live && quiet >= std::chrono::seconds(1)) has_news = true;
    if (has_news) emit_page_if_due();
}

// ---- the handle

std::shared_ptr<Scan> Scan::start(const ClusterClient& client, ScanQuery query, OnPage on_page) {
    const auto state = std::make_shared<State>(client.state(), std::move(query), std::move(on_page));
    const auto on_change = [weak = std::weak_ptr(state)] {
        if (const auto self = weak.lock()) self->wake_reader();
    };
    const auto on_topic = [weak = std::weak_ptr(state)](const Topic& topic) {
        if (const auto self = weak.lock()) self->add_new_partitions(topic);
    };
    state->fetcher = std::make_shared<Fetcher>(state->cluster, state->query, on_change, on_topic);

    if (state->query.profile) {
        state->query.profile->listen(
            [executor = state->wake.get_executor(), on_change] { boost::asio::post(executor, on_change); });
    }

    boost::asio::post(state->cluster->context, [state] {
        state->tick();
        const auto done = [state](const std::exception_ptr& thrown, base::Result<> result) {
            if (thrown) result = base::Error(kafka::ErrorCode::unknown_server_error);
            state->finish(result);
            state->fetcher->drop_batches();
        };
        boost::asio::co_spawn(state->cluster->context, state->read_all(), done);
    });

    return std::make_shared<Scan>(state);
}

void Scan::cancel() {
    if (state_->is_finished || state_->cancelled) return;

    state_->cancelled = true;
    state_->paused = false;
    state_->stop_reading();

    // The last page does not wait for pending requests.
    boost::asio::post(state_->cluster->context, [state = state_] {
        if (state->read_to_end) state->ready.clear(), state->next.clear();
        state->finish({});
        state->emit_page_if_due();
    });
}

void Scan::pause(bool paused) {
    if (state_->paused == paused || state_->cancelled) return;
    state_->paused = paused;
    state_->fetcher->pause(paused);
    if (paused) return;
    state_->wake_reader();
    boost::asio::post(state_->cluster->context, [state = state_] { state->emit_page_if_due(); });
}

void Scan::acknowledge_page() {
    if (state_->unacknowledged_pages == 0) return;
    --state_->unacknowledged_pages;
    boost::asio::post(state_->cluster->context, [state = state_] { state->emit_page_if_due(); });
}

} // namespace client
