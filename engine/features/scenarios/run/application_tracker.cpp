#include "features/scenarios/run/application_tracker.h"

#include <algorithm>

namespace scenarios {

void ApplicationTracker::add(const History::Request& request) {
    using api::activity::Outcome;
    client_ids_.insert(request.client.id);
    if (request.instance) add_process(*request.instance, request.client.process);
    if (request.outcome == Outcome::discarded || request.outcome == Outcome::unknown) return;

    for (const api::activity::Action& action : request.actions) {
        // That error hands out a member ID, for which the group then waits (KIP-394).
        if (action.error == kafka::ErrorCode::none || action.error == kafka::ErrorCode::member_id_required)
            std::visit([&](const auto& body) { observe(request, body); }, action.body);

        const auto* membership = std::get_if<api::activity::Membership>(&action.body);
        if (membership && action.error == kafka::ErrorCode::rebalance_in_progress)
            note_member(request, membership->group, membership->member);
    }
}

void ApplicationTracker::add_process(int instance, std::int32_t process) {
    knows_instances_ = true;
    processes_[instance].insert(process);
}

void ApplicationTracker::add_assignment(const std::string& group, const std::vector<std::string>& topics) {
    for (const std::string& topic : topics) groups_by_topic_[topic].insert(group);
}

// ---- actions

void ApplicationTracker::observe(const History::Request& request, const api::activity::Fetch& fetch) {
    const bool is_input = spec_.input_topic.empty() || fetch.topic == spec_.input_topic;
    if (!is_input || request.outcome != api::activity::Outcome::completed) return;

    fetched_topics_.insert(fetch.topic);
    note_traffic(request, fetch.bytes);
    note_progress(request, Progress::fetched);
    if (spec_.output_topics.empty()) note_progress(request, Progress::worked);
}

void ApplicationTracker::observe(const History::Request& request, const api::activity::Produce& produce) {
    written_topics_.insert(produce.topic);
    note_producer(request, {produce.transactional_id, produce.producer_id, produce.producer_epoch});
    if (fetched_topics_.empty()) note_traffic(request, produce.bytes);

    const bool is_work = spec_.output_topics.empty()
                             ? spec_.input_topic.empty()
                             : std::ranges::count(spec_.output_topics, produce.topic) > 0;
    note_progress(request, Progress::wrote);
    if (is_work) note_progress(request, Progress::worked);
}

void ApplicationTracker::observe(const History::Request& request, const api::activity::Commit& commit) {
    // A consumer that assigns its own partitions is no member, but it can commit.
    groups_.insert(commit.group);
    groups_by_topic_[commit.topic].insert(commit.group);
    if (!commit.member.empty()) note_member(request, commit.group, commit.member);

    const std::int64_t before =
        std::exchange(offsets_[{commit.group, commit.topic, commit.partition}], commit.offset);
    if (commit.offset <= before) return;

    if (commit.kind == api::activity::Commit::Kind::transactional)
        committing_producers_.insert(commit.producer_id);
    else
        note_progress(request, Progress::committed);
}

void ApplicationTracker::observe(const History::Request&, const api::activity::OffsetFetch& fetched) {
    offsets_[{fetched.group, fetched.topic, fetched.partition}] = std::max<std::int64_t>(0, fetched.offset);
}

void ApplicationTracker::observe(const History::Request& request,
                                 const api::activity::Membership& membership) {
    using api::activity::Membership;
    if (membership.step == Membership::Step::leave) return;

    groups_.insert(membership.group);
    if (!membership.instance_id.empty()) static_member_ids_.emplace(request.instance, membership.instance_id);

    Member& member = note_member(request, membership.group, membership.member);
    const bool has_new_epoch = std::exchange(member.epoch, membership.generation) != membership.generation;
    const bool is_classic = membership.protocol == Membership::Protocol::classic;
    if (is_classic ? membership.step == Membership::Step::sync : has_new_epoch)
        note_progress(request, Progress::joined);
}

void ApplicationTracker::observe(const History::Request& request,
                                 const api::activity::Transaction& transaction) {
    using Stage = api::activity::Transaction::Step;
    note_producer(request,
                  {transaction.transactional_id, transaction.producer_id, transaction.producer_epoch});
    if (transaction.step == Stage::add) return;

    const bool had_offsets = committing_producers_.erase(transaction.producer_id) > 0;
    if (transaction.step != Stage::commit) return;

    note_progress(request, Progress::transacted);
    if (had_offsets) note_progress(request, Progress::committed);
}

void ApplicationTracker::observe(const History::Request& request, const api::activity::Login&) {
    note_progress(request, Progress::logged_in);
}

void ApplicationTracker::note_progress(const History::Request& request, Progress progress) {
    double& time = progress_[{progress, request.instance}];
    time = std::max(time, request.received_at);
}

void ApplicationTracker::note_traffic(const History::Request& request, std::int64_t bytes) {
    constexpr double window_seconds = 3;
    main_client_ = request.client.id;

    recent_bytes_.emplace_back(request.handled_at, bytes);
    while (recent_bytes_.front().first < request.handled_at - window_seconds) recent_bytes_.pop_front();
}

ApplicationTracker::Member& ApplicationTracker::note_member(const History::Request& request,
                                                            const std::string& group, const std::string& id) {
    Member& member = members_[{group, id}];
    if (request.instance) member.last.owner = request.instance;
    member.last.time = std::max(member.last.time, request.received_at);
    return member;
}

void ApplicationTracker::note_producer(const History::Request& request, api::ExpireTransaction producer) {
    if (producer.transactional_id.empty()) return;
    transactional_ids_.emplace(request.instance, producer.transactional_id);

    Producer& known = producers_[producer.transactional_id];
    if (request.received_at < known.last.time) return;

    if (request.instance) known.last.owner = request.instance;
    known.last.time = request.received_at;
    known.expiry = std::move(producer);
}

// ---- queries

std::optional<double> ApplicationTracker::last(Progress progress, std::optional<int> instance) const {
    std::optional<double> latest;
    for (const auto& [key, time] : progress_) {
        if (key.first == progress && (!instance || belongs_to(key.second, *instance)))
            latest = std::max(latest.value_or(time), time);
    }
    return latest;
}

std::vector<std::int32_t> ApplicationTracker::processes(std::optional<int> instance) const {
    std::vector<std::int32_t> found;
    for (const auto& [owner, ids] : processes_)
        if (!instance || owner == *instance) found.insert(found.end(), ids.begin(), ids.end());
    return found;
}

std::set<std::string> ApplicationTracker::member_ids(int instance) const {
    std::set<std::string> found;
    for (const auto& [key, member] : members_)
        if (belongs_to(member.last.owner, instance)) found.insert(key.second);
    return found;
}

std::set<std::string> ApplicationTracker::ids_of(const OwnedIds& ids, int instance) const {
    std::set<std::string> found;
    for (const auto& [owner, id] : ids)
        if (belongs_to(owner, instance)) found.insert(id);
    return found;
}

MainTraffic ApplicationTracker::main_traffic() const {
    if (recent_bytes_.empty()) return {};

    std::int64_t total = 0;
    for (const auto& [time, bytes] : recent_bytes_) total += bytes;

    const double seconds = std::max(1.0, recent_bytes_.back().first - recent_bytes_.front().first);
    return {main_client_, static_cast<double>(total) / seconds};
}

std::set<std::string> ApplicationTracker::groups_of(const std::string& topic) const {
    const auto found = groups_by_topic_.find(topic);
    if (found == groups_by_topic_.end() || !fetched_topics_.contains(topic)) return {};
    return found->second;
}

std::set<std::string> ApplicationTracker::consumed_topics() const {
    std::set<std::string> topics = fetched_topics_;
    std::erase_if(topics, [this](const std::string& topic) { return !groups_by_topic_.contains(topic); });
    return topics;
}

// ---- expiry

bool ApplicationTracker::is_overdue(const LastRequest& last, const std::map<int, double>& deadlines,
                                    double now) const {
    // By default, members send a heartbeat every three or five seconds.
    const double silence_seconds = knows_instances_ ? 0 : 7;

    return std::ranges::any_of(deadlines, [&](const auto& deadline) {
        return belongs_to(last.owner, deadline.first) && last.time <= deadline.second &&
               now >= deadline.second + silence_seconds;
    });
}

void ApplicationTracker::take_overdue(double now, const std::function<bool(api::Command)>& send) {
    std::erase_if(producers_, [&](const auto& it) {
        return is_overdue(it.second.last, transaction_deadlines_, now) && send(it.second.expiry);
    });
    std::erase_if(members_, [&](const auto& it) {
        const auto& [group, member] = it.first;
        return is_overdue(it.second.last, member_deadlines_, now) && send(api::ExpireMember{group, member});
    });
}

} // namespace scenarios
