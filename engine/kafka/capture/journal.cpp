#include "kafka/capture/journal.h"

#include "api/rows/internal.h"

#include <algorithm>
#include <utility>

namespace capture {
namespace {

namespace activity = api::activity;

constexpr std::size_t max_journal_page_bytes = 1 << 20;
/// Long enough for the brokers to read what a process has sent, and too short for its ID to be reused.
constexpr std::chrono::seconds dead_process_time{10};

/// It counts the texts too, because clients choose their lengths.
std::size_t memory_of(const activity::Entry& entry) {
    const activity::Client& client = entry.client;
    std::size_t bytes = sizeof entry + client.id.size() + client.software.size() + client.version.size();

    const auto add_action = [&bytes](const auto& body) {
        bytes += sizeof(activity::Action);
        if constexpr (requires { body.topic; }) bytes += body.topic.size();
        if constexpr (requires { body.group; }) bytes += body.group.size();
        if constexpr (requires { body.member; }) bytes += body.member.size();
        if constexpr (requires { body.reason; }) bytes += body.reason.size() + body.instance_id.size();
        if constexpr (requires { body.transactional_id; }) bytes += body.transactional_id.size();
    };
    for (const activity::Action& action : entry.actions) std::visit(add_action, action.body);
    return bytes;
}

bool is_trigger(const activity::Breakpoint& breakpoint, const activity::Action& action,
                const Journal::Advances& advances) {
    using Trigger = activity::Breakpoint::Trigger;
    const auto has_topic = [&](const std::string& topic) {
        return breakpoint.topic.empty() || breakpoint.topic == topic;
    };

    if (const auto* produce = std::get_if<activity::Produce>(&action.body))
        return breakpoint.trigger == Trigger::produce && has_topic(produce->topic);

    if (const auto* commit = std::get_if<activity::Commit>(&action.body)) {
        using enum activity::Commit::Kind;
        const Trigger trigger =
            commit->kind == transactional ? Trigger::transactional_commit : Trigger::commit;
        return breakpoint.trigger == trigger && has_topic(commit->topic) &&
               (commit->kind == share || advances(*commit));
    }

    const auto* transaction = std::get_if<activity::Transaction>(&action.body);
    return transaction && breakpoint.trigger == Trigger::end_transaction &&
           transaction->step == activity::Transaction::Step::commit;
}

bool hits_breakpoint(const activity::Breakpoint& breakpoint, const activity::Entry& request, bool is_fetch,
                     const Journal::Advances& advances) {
    if (breakpoint.broker != 0 && breakpoint.broker != request.broker) return false;
    if (std::ranges::count(breakpoint.ignored_clients, request.client.id) > 0) return false;
    if (!breakpoint.processes.empty() &&
        std::ranges::count(breakpoint.processes, request.client.process) == 0)
        return false;

    if (breakpoint.trigger == activity::Breakpoint::Trigger::fetch) return is_fetch;
    return std::ranges::any_of(request.actions,
                               [&](const auto& action) { return is_trigger(breakpoint, action, advances); });
}

} // namespace

// ---- entries

bool Journal::covers(const std::string& client_id) const {
    const std::lock_guard lock(mutex_);
    return is_on() && !api::is_internal_client(client_id) &&
           std::ranges::count(ignored_clients_, client_id) == 0;
}

void Journal::add(activity::Entry entry) {
    const std::size_t bytes = memory_of(entry);
    const std::lock_guard lock(mutex_);
    if (!is_on()) return;

    if (bytes_ + bytes > capacity_bytes_) {
        ++dropped_;
        return;
    }
    bytes_ += bytes;
    entries_.push_back(std::move(entry));
}

activity::JournalPage Journal::take_page() {
    const std::lock_guard lock(mutex_);
    activity::JournalPage page{.hits = std::exchange(hits_, {}), .dropped = std::exchange(dropped_, 0)};

    std::size_t bytes = 0;
    while (!entries_.empty() && bytes < max_journal_page_bytes) {
        bytes += memory_of(entries_.front());
        page.entries.push_back(std::move(entries_.front()));
        entries_.pop_front();
    }

    bytes_ -= bytes;
    page.has_more = !entries_.empty();
    return page;
}

// ---- the lease

std::uint64_t Journal::start(std::vector<std::string> ignored_clients, std::function<void()> on_hit,
                             base::Instant now) {
    const std::lock_guard lock(mutex_);
    clear();

    ignored_clients_ = std::move(ignored_clients);
    on_hit_ = std::move(on_hit);
    renewed_at_ = now;
    lease_ = ++last_id_;
    return last_id_;
}

void Journal::stop() {
    const std::lock_guard lock(mutex_);
    clear();
}

bool Journal::renew(std::uint64_t lease, base::Instant now) {
    const std::lock_guard lock(mutex_);
    if (!is_on() || lease != lease_) return false;

    renewed_at_ = now;
    return true;
}

void Journal::expire(base::Instant now) {
    const std::lock_guard lock(mutex_);
    if (!is_on()) return;

    std::erase_if(dead_processes_, [now](const auto& it) { return now - it.second > dead_process_time; });
    if (now - renewed_at_ > breakpoint_lease_time) remove_breakpoints();
    if (now - renewed_at_ > lease_time) clear();
}

void Journal::clear() {
    lease_ = 0;
    on_hit_ = nullptr;
    remove_breakpoints();
    dead_processes_.clear();

    entries_.clear();
    bytes_ = 0;
    dropped_ = 0;
}

// ---- breakpoints

void Journal::HeldProcess::decide(HoldState for_hits, HoldState for_later_requests) {
    if (hits == HoldState::wait) hits = for_hits;
    if (later_requests == HoldState::wait) later_requests = for_later_requests;
}

std::uint64_t Journal::add_breakpoint(activity::Breakpoint breakpoint) {
    const std::lock_guard lock(mutex_);
    breakpoints_.emplace(++last_id_, ArmedBreakpoint{std::move(breakpoint)});
    return last_id_;
}

Hold Journal::hold(const activity::Entry& request, bool is_fetch, const Advances& advances) {
    const std::int32_t process = request.client.process;
    const std::lock_guard lock(mutex_);
    if (dead_processes_.contains(process))
        return std::make_shared<std::atomic<HoldState>>(HoldState::discard);

    // Unidentified clients all have the process 0, so one of them must not stop the others.
    for (const auto& [id, armed] : breakpoints_) {
        const auto held = armed.held.find(process);
        if (armed.filter.stops_process && process != 0 && held != armed.held.end())
            return {held->second, &held->second->later_requests};
    }

    for (auto& [id, armed] : breakpoints_) {
        if (!hits_breakpoint(armed.filter, request, is_fetch, advances)) continue;

        std::shared_ptr<HeldProcess>& held = armed.held[process];
        if (!held) {
            held = std::make_shared<HeldProcess>();
            hits_.push_back({id, request.client, request.received_at});
            if (on_hit_) on_hit_();
        }
        return {held, &held->hits};
    }

    return nullptr;
}

bool Journal::has_hits() const {
    const std::lock_guard lock(mutex_);
    return !hits_.empty();
}

void Journal::release(std::uint64_t breakpoint, activity::Disposition disposition,
                      const std::vector<std::int32_t>& dead_processes, base::Instant now) {
    using enum HoldState;
    const std::lock_guard lock(mutex_);
    for (const std::int32_t process : dead_processes)
        if (process != 0) dead_processes_[process] = now;

    if (const auto removed = breakpoints_.extract(breakpoint)) {
        const HoldState for_hits = disposition == activity::Disposition::apply ? apply : discard;
        for (const auto& [process, held] : removed.mapped().held)
            held->decide(for_hits, dead_processes_.contains(process) ? discard : apply);
    }

    for (const auto& [id, armed] : breakpoints_) {
        for (const auto& [process, held] : armed.held)
            if (dead_processes_.contains(process)) held->decide(discard, discard);
    }
}

void Journal::remove_breakpoints() {
    for (const auto& [id, armed] : breakpoints_)
        for (const auto& [process, held] : armed.held) held->decide(HoldState::apply, HoldState::apply);

    breakpoints_.clear();
    hits_.clear(); // Their requests are no longer held.
}

} // namespace capture
