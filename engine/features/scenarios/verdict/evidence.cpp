#include "features/scenarios/verdict/evidence.h"

namespace scenarios::judging {

double start_of(const History::Rebalance& rebalance) {
    return rebalance.time - static_cast<double>(rebalance.event.pause_ms) / 1000;
}

bool delivers(const Fetch& fetch, const RecordPlace& place) {
    return fetch->first_offset <= place.offset && place.offset < fetch->next_offset && fetch.is_for(place);
}

bool is_unreadable(const History::BadRecord& record) {
    return record.kind != BadRecordStep::Kind::duplicate && record.kind != BadRecordStep::Kind::aborted;
}

bool stops_broker(const History::Fault& fault) {
    return api::stops_node(fault.fault.kind) && fault.fault.node &&
           fault.fault.node->kind == api::NodeKind::broker;
}

bool is_fenced(const SeenAction& action) {
    constexpr std::array codes{ErrorCode::producer_fenced, ErrorCode::invalid_producer_epoch,
                               ErrorCode::fenced_instance_id, ErrorCode::unreleased_instance_id};
    return std::ranges::count(codes, action.error) > 0;
}

bool is_rejected(const Write& write) {
    return write.error == ErrorCode::invalid_record || write.error == ErrorCode::message_too_large;
}

Evidence::Evidence(const History& recorded) : history(recorded) {
    std::vector<SeenAction> requests;
    for (const History::Request& request : history.requests) requests.push_back({&request});
    std::ranges::stable_sort(requests, {}, &SeenAction::time);

    for (const SeenAction& it : requests)
        for (const activity::Action& action : it.request->actions) add(*it.request, action);

    separate_failed_commits();
    find_work();
}

void Evidence::add(const History::Request& request, const activity::Action& action) {
    const SeenAction seen{&request, action.error};
    if (action.error != ErrorCode::none) errors.push_back(seen);

    const std::string& input = history.application.input_topic;
    const auto is_input = [&](const auto* body) { return body && (input.empty() || body->topic == input); };

    if (const auto* fetch = std::get_if<activity::Fetch>(&action.body); is_input(fetch))
        (seen.succeeded() ? fetches : failed_fetches).push_back({seen, fetch});
    if (const auto* stored = std::get_if<activity::OffsetFetch>(&action.body);
        is_input(stored) && seen.succeeded())
        offset_fetches.push_back({seen, stored});
    if (const auto* lookup = std::get_if<activity::ListOffsets>(&action.body);
        is_input(lookup) && lookup->timestamp == activity::ListOffsets::latest)
        end_lookups.push_back({seen, lookup});

    if (const auto* write = std::get_if<activity::Produce>(&action.body)) {
        writes.push_back({seen, write});
        if (!seen.succeeded()) failed_writes.push_back({seen, write});
    }
    if (const auto* transaction = std::get_if<activity::Transaction>(&action.body))
        transactions.push_back({seen, transaction});

    // KafkaJS commits a negative offset to reset a partition.
    if (const auto* commit = std::get_if<activity::Commit>(&action.body);
        is_input(commit) && commit->offset >= 0) {
        commits.push_back({seen, commit});
        groups.insert(commit->group);
    }
    if (const auto* membership = std::get_if<activity::Membership>(&action.body)) {
        memberships.push_back({seen, membership});
        groups.insert(membership->group);
    }
}

void Evidence::separate_failed_commits() {
    using Step = activity::Transaction::Step;
    const auto has_failed = [this](const Commit& commit) {
        if (!commit.may_have_applied()) return true;
        if (commit->kind != activity::Commit::Kind::transactional) return false;

        const auto later = std::ranges::lower_bound(transactions, commit.time(), {}, &SeenAction::time);
        const auto end = std::find_if(later, transactions.end(), [&](const auto& it) {
            return it->producer_id == commit->producer_id && it->step != Step::add && it.may_have_applied();
        });
        return end == transactions.end() || end->body->step != Step::commit;
    };

    std::ranges::copy_if(commits, std::back_inserter(failed_commits), has_failed);
    std::erase_if(commits, has_failed);
}

void Evidence::find_work() {
    const bool has_output = !history.application.output_topics.empty();
    for (const Fetch& fetch : fetches) {
        client_ids.insert(fetch.request->client.id);
        if (!has_output) work.push_back(fetch.time());
    }

    for (const Write& write : writes) {
        if (!write.succeeded()) continue;
        client_ids.insert(write.request->client.id);
        if (has_output ? is_output(write->topic) : history.application.input_topic.empty())
            work.push_back(write.time());
    }
    std::ranges::sort(work);
}

bool Evidence::is_output(const std::string& topic) const {
    return std::ranges::count(history.application.output_topics, topic) > 0;
}

RecordPlace Evidence::place_of(const History::BadRecord& record) const {
    return {history.application.input_topic, record.partition, record.offset};
}

const Fetch* Evidence::last_fetch(const RecordPlace& place, double until) const {
    return last_of(fetches, [&](const Fetch& it) { return delivers(it, place) && it.time() <= until; });
}

const Commit* Evidence::commit_past(const RecordPlace& place) const {
    return first_of(commits, [&](const Commit& it) { return it->offset > place.offset && it.is_for(place); });
}

/// An offset is used again after a truncation, so the last write counts.
const Write* Evidence::write_of(const RecordPlace& place) const {
    return last_of(writes, [&](const Write& it) {
        const std::int64_t index = place.offset - it->base_offset;
        return it->base_offset >= 0 && index >= 0 && index < it->records && it.is_for(place);
    });
}

const Write* Evidence::failed_write(std::int32_t process, Period sent) const {
    return first_of(failed_writes,
                    [&](const Write& it) { return it.process() == process && sent.contains(it.sent()); });
}

const Membership* Evidence::join_after(std::int32_t process, double time) const {
    return first_of(memberships, [&](const Membership& it) {
        return it->step == activity::Membership::Step::join && it.process() == process && it.time() > time;
    });
}

/// A process still sends requests after SIGTERM, so the search begins at its start.
const InstanceEvent* Evidence::end_of(const SeenAction& action) const {
    using enum InstanceEvent::Kind;
    const InstanceEvent* end = nullptr;
    for (const InstanceEvent& event : history.instances) {
        if (event.instance != action.request->instance || event.kind == frozen || event.kind == thawed)
            continue;

        if (event.kind == started && event.time <= action.sent()) end = nullptr;
        if (event.kind != started && !end) end = &event;
    }
    return end;
}

const InstanceEvent* Evidence::last_event(InstanceEvent::Kind kind, Period period,
                                          std::optional<int> instance) const {
    return last_of(history.instances, [&](const InstanceEvent& it) {
        return it.kind == kind && period.contains(it.time) && it.instance == instance.value_or(it.instance);
    });
}

const History::Fault* Evidence::fault_in(Period period) const {
    return first_of(history.faults, [&](const History::Fault& it) { return period_of(it).overlaps(period); });
}

const History::Rebalance* Evidence::rebalance_in(Period period) const {
    return first_of(history.rebalances, [&](const History::Rebalance& it) {
        return period.contains(it.time) && groups.contains(it.event.group);
    });
}

bool Evidence::has_intervention(History::Intervention::Kind kind) const {
    return std::ranges::count(history.interventions, kind, &History::Intervention::kind) > 0;
}

} // namespace scenarios::judging
