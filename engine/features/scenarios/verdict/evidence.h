#pragma once
// A history sorted by the kind of action, and the queries that several rules share. A pointer that
// is returned points into the history or the evidence, and is null if there is no such thing. Pure; any
// thread.

#include "features/scenarios/verdict/history.h"

#include <algorithm>

namespace scenarios::judging {

namespace activity = api::activity;
using InstanceEvent = History::InstanceEvent;
using kafka::ErrorCode;

/// How long an event can take to show its effect in a client, in seconds.
inline constexpr double reaction_time = 15;

/// One action of a request.
struct SeenAction {
    const History::Request* request = nullptr;
    ErrorCode error = ErrorCode::none;

    double sent() const { return request->received_at; }
    double time() const { return std::max(request->received_at, request->handled_at); }
    std::int32_t process() const { return request->client.process; }
    /// Whether the client received a successful response.
    bool succeeded() const {
        return error == ErrorCode::none && request->outcome == activity::Outcome::completed;
    }
    bool may_have_applied() const {
        return error == ErrorCode::none && request->outcome != activity::Outcome::discarded;
    }
};

template <class Body>
struct Seen : SeenAction {
    const Body* body = nullptr;

    const Body* operator->() const { return body; }
    bool is_for(const RecordPlace& place) const {
        return body->partition == place.partition && body->topic == place.topic;
    }
};

using Fetch = Seen<activity::Fetch>;
using Write = Seen<activity::Produce>;
using Commit = Seen<activity::Commit>;
using Membership = Seen<activity::Membership>;

template <class Item, class Predicate>
const Item* first_of(const std::vector<Item>& items, Predicate matches) {
    const auto found = std::find_if(items.begin(), items.end(), matches);
    return found == items.end() ? nullptr : &*found;
}

template <class Item, class Predicate>
const Item* last_of(const std::vector<Item>& items, Predicate matches) {
    const auto found = std::find_if(items.rbegin(), items.rend(), matches);
    return found == items.rend() ? nullptr : &*found;
}

double start_of(const History::Rebalance& rebalance);
bool delivers(const Fetch& fetch, const RecordPlace& place);
bool is_unreadable(const History::BadRecord& record);
bool stops_broker(const History::Fault& fault);
/// Whether another client has taken over its transactional.id or group.instance.id.
bool is_fenced(const SeenAction& action);
/// Whether the write got a non-retriable error, so that the client reports it to the application.
bool is_rejected(const Write& write);

struct Evidence {
    /// The history must outlive it.
    explicit Evidence(const History& recorded);

    const History& history;

    // Each list is in the order of time. If the input topic is known, reads and commits are only its own.
    std::vector<Fetch> fetches, failed_fetches;
    std::vector<Write> writes, failed_writes; ///< The first has all, the second those without a success.
    std::vector<Commit> commits;              ///< The commits that took effect.
    std::vector<Commit> failed_commits;
    std::vector<Seen<activity::OffsetFetch>> offset_fetches;
    std::vector<Seen<activity::ListOffsets>> end_lookups;
    std::vector<Membership> memberships;
    std::vector<Seen<activity::Transaction>> transactions;
    std::vector<SeenAction> errors;
    /// When the application wrote its output, or else read its input, or else used any topic.
    std::vector<double> work;
    std::set<std::string> groups;
    std::set<std::string> client_ids; ///< The IDs of the clients that moved records.

    bool is_output(const std::string& topic) const;
    bool has_worked_after(double time) const { return !work.empty() && work.back() > time; }
    bool has_lag() const { return history.recovery && history.recovery->lag > 0; }
    /// Whether it was still working off its input when the run ended.
    bool is_advancing() const {
        return (history.recovery && history.recovery->is_advancing) ||
               (history.findings && history.findings->is_advancing);
    }
    RecordPlace place_of(const History::BadRecord& record) const;
    Period period_of(const History::Fault& fault) const {
        return {fault.start, fault.end.value_or(history.end)};
    }

    const Fetch* last_fetch(const RecordPlace& place, double until) const;
    /// The first commit after which the group does not read this record again.
    const Commit* commit_past(const RecordPlace& place) const;
    const Write* write_of(const RecordPlace& place) const;
    const Write* failed_write(std::int32_t process, Period sent) const;
    const Membership* join_after(std::int32_t process, double time) const;

    /// The kill, SIGTERM or exit that ended the process of this action.
    const InstanceEvent* end_of(const SeenAction& action) const;
    const InstanceEvent* last_event(InstanceEvent::Kind kind, Period period,
                                    std::optional<int> instance = {}) const;
    const History::Fault* fault_in(Period period) const;
    const History::Rebalance* rebalance_in(Period period) const;
    bool has_intervention(History::Intervention::Kind kind) const;

private:
    void add(const History::Request& request, const activity::Action& action);
    void separate_failed_commits();
    void find_work();
};

} // namespace scenarios::judging
