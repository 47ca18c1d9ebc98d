#include "kafka/groups/group.h"

#include "base/assert.h"
#include "base/planted.h"
#include "kafka/groups/embedded.h"

#include <algorithm>
#include <set>
#include <unordered_map>
#include <utility>

namespace groups {

using kafka::ErrorCode;

std::string_view state_name(State state) {
    switch (state) {
    case State::empty:
        return "Empty";
    case State::preparing_rebalance:
        return "PreparingRebalance";
    case State::completing_rebalance:
        return "CompletingRebalance";
    case State::stable:
        return "Stable";
    }
    return dead_state_name;
}

std::optional<wire::ConsumerProtocolSubscription> read_subscription(const std::vector<base::Byte>& metadata) {
    return decode_embedded<wire::ConsumerProtocolSubscription>(metadata);
}

std::map<std::string, std::vector<std::int32_t>> assigned_partitions(const Member& member) {
    std::map<std::string, std::vector<std::int32_t>> partitions;
    auto assignment = decode_embedded<wire::ConsumerProtocolAssignment>(member.assignment);
    if (!assignment) return partitions;
    for (auto& topic : assignment->assigned_partitions) {
        auto& indexes = partitions[topic.topic];
        indexes.insert(indexes.end(), topic.partitions.begin(), topic.partitions.end());
    }
    return partitions;
}

const std::vector<base::Byte>* Member::metadata(const std::string& protocol) const {
    const auto found =
        std::ranges::find(protocols, protocol, &wire::JoinGroupRequest::JoinGroupRequestProtocol::name);
    return found == protocols.end() ? nullptr : &found->metadata;
}

void Group::set_state(State state, base::TimestampMs since) {
    state_ = state;
    state_since_ = since;
}

// ---- members

Member* Group::member(const std::string& id) {
    const auto found = members_.find(id);
    return found == members_.end() ? nullptr : &found->second;
}

Member* Group::static_member(const std::string& instance) {
    const auto found = static_members_.find(instance);
    return found == static_members_.end() ? nullptr : member(found->second);
}

ErrorCode Group::check(const std::string& member, const std::optional<std::string>& instance) const {
    if (instance) {
        const auto found = static_members_.find(*instance);
        if (found == static_members_.end()) return ErrorCode::unknown_member_id;
        if (found->second != member) return ErrorCode::fenced_instance_id;
    }
    return members_.contains(member) ? ErrorCode::none : ErrorCode::unknown_member_id;
}

Member& Group::add(Member member, const std::string& protocol_type) {
    if (members_.empty()) protocol_type_ = protocol_type;
    pending_members.erase(member.id);
    member.order = next_order_++;
    if (member.instance_id) static_members_[*member.instance_id] = member.id;
    if (!leader_) leader_ = member.id;
    const std::string id = member.id;
    return members_.insert_or_assign(id, std::move(member)).first->second;
}

void Group::remove(const std::string& id) {
    pending_members.erase(id);
    unsynced.erase(id);

    const auto found = members_.find(id);
    if (found == members_.end()) return;

    if (const auto& instance = found->second.instance_id; instance && static_members_[*instance] == id)
        static_members_.erase(*instance);
    members_.erase(found);
    if (leader_ != id) return;

    leader_.reset();
    const auto by_order = [](const auto& entry) { return entry.second.order; };
    if (!members_.empty()) leader_ = std::ranges::min_element(members_, {}, by_order)->first;
}

Member& Group::rename(const std::string& old_id, const std::string& new_id) {
    auto node = members_.extract(old_id);
    RIPARIUM_ASSERT(!node.empty(), "the renamed member exists");
    node.key() = new_id;
    node.mapped().id = new_id;
    if (node.mapped().instance_id) static_members_[*node.mapped().instance_id] = new_id;
    if (leader_ == old_id) leader_ = new_id;
    if (unsynced.erase(old_id) > 0) unsynced.insert(new_id);
    return members_.insert(std::move(node)).position->second;
}

bool Group::supports(const std::string& type, const Member::Protocols& protocols) const {
    if (type.empty() || protocols.empty()) return false;
    if (members_.empty()) return true;
    if (type != protocol_type_) return false;
    return std::ranges::any_of(protocols, [&](const auto& protocol) {
        return std::ranges::all_of(
            members_, [&](const auto& entry) { return entry.second.metadata(protocol.name) != nullptr; });
    });
}

std::string Group::select_protocol() const {
    std::vector<const Member*> voters;
    for (const auto& [id, member] : members_) voters.push_back(&member);
    std::ranges::sort(voters, {}, &Member::order);

    std::unordered_map<std::string_view, std::size_t> supporters;
    for (const Member* voter : voters) {
        std::set<std::string_view> names;
        for (const auto& protocol : voter->protocols)
            if (names.insert(protocol.name).second) ++supporters[protocol.name];
    }

    std::vector<std::pair<std::string, int>> votes; ///< The earliest vote wins a tie.
    for (const Member* voter : voters) {
        const auto common = std::ranges::find_if(voter->protocols, [&](const auto& protocol) {
            return supporters[protocol.name] == voters.size();
        });
        RIPARIUM_ASSERT(common != voter->protocols.end(), "members have a protocol in common");

        const auto counted = std::ranges::find(votes, common->name, &std::pair<std::string, int>::first);
        if (counted == votes.end())
            votes.emplace_back(common->name, 1);
        else
            ++counted->second;
    }

    return std::ranges::max_element(votes, {}, &std::pair<std::string, int>::second)->first;
}

bool Group::all_joined() const {
    return pending_members.empty() &&
           std::ranges::all_of(members_, [](const auto& entry) { return entry.second.join.has_value(); });
}

base::Duration Group::rebalance_timeout() const {
    std::int32_t max_timeout_ms = 0;
    for (const auto& [id, member] : members_)
        max_timeout_ms = std::max(max_timeout_ms, member.rebalance_timeout_ms);
    return std::chrono::milliseconds(max_timeout_ms);
}

bool Group::elect_joined_leader() {
    if (const Member* present = leader_ ? member(*leader_) : nullptr; present && present->join) return true;
    const Member* first = nullptr;
    for (const auto& [id, member] : members_)
        if (member.join && (!first || member.order < first->order)) first = &member;
    if (first) leader_ = first->id;
    return first != nullptr;
}

void Group::begin_generation(base::TimestampMs now) {
    ++generation_;
    if (members_.empty()) {
        protocol_.reset();
        leader_.reset();
        set_state(State::empty, now);
    } else {
        protocol_ = select_protocol();
        set_state(State::completing_rebalance, now);
    }

    unsynced.clear();
    update_subscribed_topics();
}

void Group::update_subscribed_topics() {
    subscribed_topics_.emplace();
    if (!is_consumer_type() || !protocol_) return;
    for (const auto& [id, member] : members_) {
        const auto* metadata = member.metadata(*protocol_);
        const auto subscription = metadata ? read_subscription(*metadata) : std::nullopt;
        if (!subscription) return subscribed_topics_.reset();
        subscribed_topics_->insert(subscription->topics.begin(), subscription->topics.end());
    }
}

bool Group::subscribed_to(const std::string& topic) const {
    if (consumers) return consumers->state.subscribed_to(topic);
    if (streams) return streams->state.subscribed_to(topic);
    return subscribed_topics_ ? subscribed_topics_->contains(topic) : is_consumer_type();
}

// ---- the log

std::vector<records::KeyValue> Group::tombstones() const {
    std::vector<records::KeyValue> records;
    if (!consumers && !streams) records.push_back(group_tombstone(id_));
    if (streams)
        for (const StreamsRecord& gone : streams->state.tombstones()) records.push_back(to_log(id_, gone));
    if (consumers)
        for (const ConsumerRecord& gone : consumers->state.tombstones()) records.push_back(to_log(id_, gone));
    return records;
}

Group::Assignments Group::assignments() const {
    Assignments all;
    for (const auto& [id, member] : members_) all.emplace(id, member.assignment);
    return all;
}

wire::GroupMetadataValue Group::record(const Assignments& assignments, base::TimestampMs now) const {
    wire::GroupMetadataValue value;
    value.protocol_type = protocol_type_.value_or("");
    value.generation = generation_;
    value.protocol = protocol_;
    value.leader = leader_;
    value.current_state_timestamp = now;

    for (const auto& [id, member] : members_) {
        auto& written = value.members.emplace_back();
        written.member_id = id;
        written.group_instance_id = member.instance_id;
        written.client_id = member.client_id;
        written.client_host = member.client_host;
        written.rebalance_timeout = member.rebalance_timeout_ms;
        written.session_timeout = member.session_timeout_ms;
        if (const auto* metadata = protocol_ ? member.metadata(*protocol_) : nullptr)
            written.subscription = *metadata;
        if (const auto given = assignments.find(id); given != assignments.end())
            written.assignment = given->second;
    }

    return value;
}

void Group::restore(const wire::GroupMetadataValue& value) {
    members_.clear();
    static_members_.clear();
    leader_.reset();

    protocol_type_.reset();
    if (!value.protocol_type.empty()) protocol_type_ = value.protocol_type;
    generation_ = value.generation - (RIPARIUM_PLANTED(generation_comes_again) ? 1 : 0);
    protocol_ = value.protocol;

    for (const auto& written : value.members) {
        Member member;
        member.id = written.member_id;
        member.instance_id = written.group_instance_id;
        member.client_id = written.client_id;
        member.client_host = written.client_host;
        member.session_timeout_ms = written.session_timeout;
        member.rebalance_timeout_ms =
            written.rebalance_timeout < 0 ? written.session_timeout : written.rebalance_timeout;

        auto& protocol = member.protocols.emplace_back();
        protocol.name = value.protocol.value_or("");
        protocol.metadata = written.subscription;

        member.assignment = written.assignment;
        add(std::move(member), value.protocol_type);
    }

    if (value.leader && members_.contains(*value.leader)) leader_ = value.leader;
    set_state(members_.empty() ? State::empty : State::stable, value.current_state_timestamp);

    pending_members.clear();
    unsynced.clear();
    join_deadline = sync_deadline = base::Instant::max();
    initial = false;
    update_subscribed_topics();
}

bool Group::in_transaction(const std::string& topic, std::int32_t partition) const {
    return std::ranges::any_of(pending_txn_offsets, [&](const auto& entry) {
        const auto found = entry.second.find(topic);
        return found != entry.second.end() && found->second.contains(partition);
    });
}

void Group::forget_offset(const std::string& topic, std::int32_t partition) {
    const auto forget = [&](Offsets& from) {
        const auto found = from.find(topic);
        if (found == from.end()) return;
        found->second.erase(partition);
        if (found->second.empty()) from.erase(found);
    };

    forget(offsets);
    for (auto& [producer, open] : pending_txn_offsets) forget(open);
    std::erase_if(pending_txn_offsets, [](const auto& entry) { return entry.second.empty(); });
}

bool Group::is_unused() const {
    return members_.empty() && pending_members.empty() && offsets.empty() && pending_txn_offsets.empty() &&
           generation_ == 0 && writing == 0 && !removing && !lost_offsets && !streams &&
           (!consumers || consumers->is_unused());
}

void Group::check_invariants() const {
    if (streams) {
        RIPARIUM_ASSERT(members_.empty() && !consumers, "a streams group has no other members");
        streams->state.check_invariants();
    }
    if (consumers) {
        RIPARIUM_ASSERT(members_.empty() || consumers->state.unwritten(), "a group uses one protocol");
        consumers->state.check_invariants();
    }

    RIPARIUM_ASSERT(!leader_ || members_.contains(*leader_) || members_.empty(), "the leader is a member");
    RIPARIUM_ASSERT(state_ != State::empty || members_.empty(), "an empty group has no members");
    RIPARIUM_ASSERT(state_ != State::stable || (protocol_ && leader_),
                    "a stable group has a protocol and a leader");
    for (const auto& [instance, id] : static_members_)
        RIPARIUM_ASSERT(members_.contains(id), "static members are members");
    for (const auto& id : unsynced) RIPARIUM_ASSERT(members_.contains(id), "unsynced ids are members");
}

} // namespace groups
