#include "transcripts/replica/world.h"

#include "base/assert.h"

#include <algorithm>
#include <fmt/format.h>
#include <sstream>

namespace transcripts {

using base::BrokerId;
using base::LeaderEpoch;
using base::Offset;
using kafka::ErrorCode;

// ---- ListLog

LeaderEpoch ListLog::latest_epoch() const {
    return epochs_.empty() ? base::no_epoch : epochs_.back().first;
}

replica::EpochEnd ListLog::end_of(LeaderEpoch epoch) const {
    if (epochs_.empty() || epoch > latest_epoch() || epoch.value < 0) return {};
    if (epoch == latest_epoch()) return {epoch, log_end()};
    auto higher = std::ranges::find_if(epochs_, [&](const auto& entry) { return entry.first > epoch; });
    if (higher == epochs_.begin()) return {epoch, higher->second};
    return {std::prev(higher)->first, higher->second};
}

void ListLog::note_epoch(LeaderEpoch epoch, Offset start) {
    if (epoch <= latest_epoch()) return;
    while (!epochs_.empty() && epochs_.back().second >= start) epochs_.pop_back();
    epochs_.emplace_back(epoch, start);
}

void ListLog::append(Record record) {
    note_epoch(LeaderEpoch(record.epoch), log_end());
    records_.push_back(record);
}

void ListLog::truncate(Offset end) {
    if (end < start_) return start_over(end);
    if (end < log_end()) records_.resize(static_cast<std::size_t>(end - start_));
    while (!epochs_.empty() && epochs_.back().second >= end) epochs_.pop_back();
}

void ListLog::start_over(Offset at) {
    records_.clear();
    epochs_.clear();
    start_ = at;
}

void ListLog::delete_before(Offset start) {
    if (start <= start_) return;
    records_.erase(records_.begin(), records_.begin() + (start - start_));
    start_ = start;
    while (epochs_.size() > 1 && epochs_[1].second <= start_) epochs_.erase(epochs_.begin());
    if (!epochs_.empty()) epochs_.front().second = std::max(epochs_.front().second, start_);
}

// ---- Controller

namespace {

std::string list(const std::vector<BrokerId>& ids) {
    std::string text;
    for (const BrokerId id : ids) text += fmt::format("{}{}", text.empty() ? "" : " ", id.value);
    return text;
}

bool holds(const std::vector<BrokerId>& ids, std::int32_t id) {
    return std::ranges::find(ids, BrokerId(id)) != ids.end();
}

std::string text_of(ErrorCode code) {
    return std::string(kafka::name(code));
}

} // namespace

World::World(std::vector<std::int32_t> replicas, std::int32_t min_isr, base::Duration lag_max)
    : min_isr_(min_isr), lag_max_(lag_max) {
    for (const std::int32_t id : replicas) assignment_.replicas.push_back(BrokerId(id));
    assignment_.isr = assignment_.replicas;
    assignment_.leader = assignment_.replicas.front();
    assignment_.leader_epoch = LeaderEpoch(0);
    assignment_.partition_epoch = 0;

    for (const std::int32_t id : replicas) {
        auto& created = replicas_[id] = std::make_unique<Replica>();
        created->id = BrokerId(id);
        active_.set(created->id, created->broker_epoch);
    }

    publish_metadata();
    events_.clear();
}

void World::publish_metadata() {
    if (!publish_immediately) return;
    for (const auto& [id, node] : replicas_)
        if (node->up) learn(id);
}

void World::elect(std::int32_t leader) {
    std::vector<std::int32_t> isr;
    for (const BrokerId id : assignment_.isr) isr.push_back(id.value);
    elect(leader, isr);
}

void World::elect(std::int32_t leader, std::vector<std::int32_t> isr) {
    assignment_.leader = BrokerId(leader);
    assignment_.leader_epoch = LeaderEpoch(assignment_.leader_epoch.value + 1);
    ++assignment_.partition_epoch;
    assignment_.isr.clear();
    for (const std::int32_t id : isr) assignment_.isr.push_back(BrokerId(id));
    publish_metadata();
}

void World::fence(std::int32_t id) {
    active_.erase(BrokerId(id));

    const bool was_leader = assignment_.leader == BrokerId(id);
    if (holds(assignment_.isr, id) && assignment_.isr.size() > 1) {
        std::erase(assignment_.isr, BrokerId(id));
        ++assignment_.partition_epoch;
    }

    if (was_leader) {
        BrokerId next = base::no_broker;
        for (const BrokerId node : assignment_.isr) {
            if (active_.epoch(node)) {
                next = node;
                break;
            }
        }

        assignment_.leader = next;
        assignment_.leader_epoch = LeaderEpoch(assignment_.leader_epoch.value + 1);
        ++assignment_.partition_epoch;
    }

    publish_metadata();
}

void World::unfence(std::int32_t id) {
    active_.set(BrokerId(id), replica(id).broker_epoch);
    if (assignment_.leader == base::no_broker && holds(assignment_.isr, id)) elect(id);
    // Leaders recheck the ISR when the set of active brokers changes.
    for (const auto& [other, node] : replicas_)
        if (node->up && node->leader) apply(*node, node->leader->check_isr(now()));
}

void World::accept(std::int32_t leader) {
    Replica& node = replica(leader);
    if (!node.proposal) return add_event("nothing was proposed");

    const replica::Proposal proposal = *std::exchange(node.proposal, std::nullopt);
    ErrorCode code = ErrorCode::none;
    if (proposal.leader_epoch < assignment_.leader_epoch)
        code = ErrorCode::fenced_leader_epoch;
    else if (proposal.partition_epoch != assignment_.partition_epoch)
        code = ErrorCode::invalid_update_version;
    for (const auto& member : proposal.isr) {
        const auto epoch = active_.epoch(member.id);
        if (code == ErrorCode::none &&
            (!epoch || (member.broker_epoch != -1 && member.broker_epoch != *epoch)))
            code = ErrorCode::ineligible_replica;
    }

    if (code != ErrorCode::none) {
        add_event(fmt::format("the controller rejects it: {}", text_of(code)));
        if (node.leader) apply(node, node.leader->proposal_failed(proposal.id, code, now()));
        return;
    }

    assignment_.isr.clear();
    for (const auto& member : proposal.isr) assignment_.isr.push_back(member.id);
    ++assignment_.partition_epoch;

    if (node.leader) apply(node, node.leader->proposal_accepted(proposal.id, assignment_, now()));
    if (node.leader) node.known = node.leader->assignment();
    publish_metadata();
}

void World::refuse(std::int32_t leader, ErrorCode code) {
    Replica& node = replica(leader);
    if (!node.proposal) return add_event("nothing was proposed");
    const std::uint64_t id = std::exchange(node.proposal, std::nullopt)->id;
    apply(node, node.leader->proposal_failed(id, code, now()));
}

void World::reassign(std::vector<std::int32_t> replicas) {
    assignment_.replicas.clear();
    for (const std::int32_t id : replicas) {
        assignment_.replicas.push_back(BrokerId(id));
        if (replicas_.contains(id)) continue;

        auto& created = replicas_[id] = std::make_unique<Replica>();
        created->id = BrokerId(id);
        active_.set(created->id, created->broker_epoch);
    }

    ++assignment_.partition_epoch;
    publish_metadata();
}

void World::learn(std::int32_t id) {
    Replica& node = replica(id);
    if (node.known.partition_epoch >= assignment_.partition_epoch) return;

    const bool new_epoch = assignment_.leader_epoch > node.known.leader_epoch;
    node.known = assignment_;

    if (assignment_.leader == node.id) {
        node.follower.reset();
        if (new_epoch) node.log.begin_epoch(assignment_.leader_epoch);
        if (node.leader) return apply(node, node.leader->update(assignment_, now()));

        node.leader.emplace(node.id, assignment_, active_,
                            replica::Leader::Start{.log_start = node.log.log_start(),
                                                   .log_end = node.log.log_end(),
                                                   .high_watermark = node.high_watermark,
                                                   .min_insync_replicas = min_isr_,
                                                   .lag_max = lag_max_,
                                                   .now = now()});
        add_event(fmt::format("{} leads: {}", id, node.leader->describe()));
        return;
    }

    if (node.leader) {
        node.high_watermark = node.leader->high_watermark();
        replica::Effects effects;
        effects.completed = node.leader->resign();
        node.leader.reset();
        node.proposal.reset();
        apply(node, std::move(effects));
    }

    if (assignment_.leader == base::no_broker)
        node.follower.reset();
    else if (new_epoch || !node.follower)
        node.follower.emplace(assignment_.leader, assignment_.leader_epoch);
}

// ---- Replicas

void World::apply(Replica& node, replica::Effects effects) {
    for (const replica::CompletedProduce& answered : effects.completed)
        add_event(fmt::format("produce {} completes with {}", answered.id, text_of(answered.code)));
    answered_.insert(answered_.end(), effects.completed.begin(), effects.completed.end());
    if (effects.high_watermark_moved)
        add_event(fmt::format("high watermark {}", node.leader->high_watermark().value));

    if (!effects.propose) return;
    std::vector<BrokerId> isr;
    for (const auto& member : effects.propose->isr) isr.push_back(member.id);
    add_event(
        fmt::format("{} asks for ISR {}: {} {}{}", node.id.value, list(isr), list(effects.propose->moved),
                    effects.propose->why == replica::Proposal::Why::caught_up ? "caught up" : "fell behind",
                    effects.propose->again ? " (again)" : ""));
    node.proposal = std::move(effects.propose);
}

bool World::produce(std::int32_t leader, std::int64_t count, std::optional<replica::WaiterId> waiter) {
    Replica& node = replica(leader);
    if (!node.up || !node.leader) {
        add_event("refused: NOT_LEADER_OR_FOLLOWER");
        return false;
    }

    if (waiter && !node.leader->accepts_acks_all()) {
        add_event("refused: NOT_ENOUGH_REPLICAS");
        return false;
    }

    for (std::int64_t i = 0; i < count; ++i) node.log.append({node.leader->epoch().value, next_serial_++});
    if (waiter) apply(node, node.leader->wait(*waiter, node.log.log_end(), now() + std::chrono::seconds(30)));
    apply(node, node.leader->written(node.log.log_end(), now()));
    return true;
}

void World::fetch(std::int32_t id, std::int64_t max_records) {
    Replica& node = replica(id);
    if (!node.up || !node.follower) return add_event("not a follower");

    Replica& from = replica(node.follower->leader().value);
    if (!from.up) return add_event("no response");

    const replica::FetchState request = node.follower->fetch_state(node.log, node.high_watermark);
    replica::LeaderResponse response;
    std::vector<ListLog::Record> records;

    if (!from.leader) {
        response.code = ErrorCode::not_leader_or_follower;
    } else if (request.leader_epoch != from.leader->epoch()) {
        response.code = request.leader_epoch < from.leader->epoch() ? ErrorCode::fenced_leader_epoch
                                                                    : ErrorCode::unknown_leader_epoch;
    } else {
        response.high_watermark = from.leader->high_watermark();
        response.log_start = from.log.log_start();

        const auto diverging = replica::divergence(from.log, request.last_fetched_epoch, request.offset);
        if (request.offset < from.log.log_start() || (!diverging && request.offset > from.log.log_end())) {
            response.code = ErrorCode::offset_out_of_range;
        } else if (diverging) {
            response.diverging = *diverging;
        } else {
            for (Offset o = request.offset; o < from.log.log_end() && o - request.offset < max_records;
                 o += 1)
                records.push_back(from.log.at(o));
            apply(from, from.leader->fetched({node.id, node.broker_epoch, request.offset, request.log_start},
                                             now()));
            response.high_watermark = from.leader->high_watermark();
        }
    }

    if (response.code != ErrorCode::none) add_event(text_of(response.code));
    if (response.diverging.known()) {
        add_event(fmt::format("diverging: epoch {} ends at {} in {}", response.diverging.epoch.value,
                              response.diverging.end.value, from.id.value));
    }

    const replica::FollowerStep step = node.follower->handle_response(request, response, node.log, now());
    using Do = replica::FollowerStep::Do;
    if (step.what == Do::nothing) return;

    if (step.what == Do::truncate) {
        node.log.truncate(step.at);
        add_event(fmt::format("{} truncates its log to {}", id, step.at.value));
    } else if (step.what == Do::start_over) {
        node.log.start_over(step.at);
        add_event(fmt::format("{} restarts its log at {}", id, step.at.value));
    } else {
        for (const ListLog::Record& record : records) node.log.append(record);
        node.high_watermark =
            std::max(node.high_watermark, std::min(response.high_watermark, node.log.log_end()));
        node.log.delete_before(std::min(response.log_start, node.high_watermark));
    }

    node.high_watermark = std::clamp(node.high_watermark, node.log.log_start(), node.log.log_end());
    node.follower->succeeded();
}

void World::check_isr(std::int32_t leader) {
    Replica& node = replica(leader);
    if (node.leader) apply(node, node.leader->check_isr(now()));
}

void World::expire(std::int32_t leader) {
    Replica& node = replica(leader);
    if (node.leader) apply(node, node.leader->expire(now()));
}

void World::delete_records(std::int32_t leader, std::int64_t before) {
    Replica& node = replica(leader);
    node.log.delete_before(std::min(Offset(before), node.committed()));
    if (node.leader) node.leader->log_start_moved(node.log.log_start());
}

void World::crash(std::int32_t id, std::optional<std::int64_t> kept) {
    Replica& node = replica(id);
    node.high_watermark = node.committed();

    node.up = false;
    node.leader.reset();
    node.follower.reset();
    node.proposal.reset();
    node.known = {};

    if (kept) node.log.truncate(Offset(*kept));
    node.high_watermark = std::clamp(node.high_watermark, node.log.log_start(), node.log.log_end());
}

void World::restart(std::int32_t id) {
    Replica& node = replica(id);
    node.up = true;
    node.broker_epoch = next_broker_epoch_++;
    learn(id);
}

// ---- Output and checks

std::string World::picture() const {
    std::string text;
    for (const auto& [id, node] : replicas_) {
        std::string row;
        const Offset end = node->log.log_end();
        for (Offset o{0}; o <= end; o += 1) {
            if (o == node->committed()) row += '|';
            if (o == end) break;
            row += o < node->log.log_start() ? "-" : std::to_string(node->log.at(o).epoch);
        }

        const char* role = !node->up        ? "down"
                           : node->leader   ? "leader"
                           : node->follower ? "follower"
                                            : "alone";
        const bool in_sync = holds(assignment_.isr, id);
        text += fmt::format("  {} {:<8} {:<7} {}\n", id, role, in_sync ? "in sync" : "out", row);
    }

    return text;
}

void World::check() const {
    for (const auto& [id, node] : replicas_) {
        if (node->leader) node->leader->check_invariants();
        RIPARIUM_ASSERT(node->committed() <= node->log.log_end(), "the high watermark lies within the log");

        for (const auto& [other_id, other] : replicas_) {
            const Offset from = std::max(node->log.log_start(), other->log.log_start());
            const Offset to = std::min(node->committed(), other->committed());
            for (Offset o = from; o < to; o += 1) {
                RIPARIUM_ASSERT(node->log.at(o) == other->log.at(o),
                                "logs agree below their high watermarks");
            }
        }
    }
}

std::vector<std::int32_t> numbers(const std::string& list) {
    std::vector<std::int32_t> all;
    std::istringstream in(list);
    for (std::string part; std::getline(in, part, ',');) all.push_back(std::stoi(part));
    return all;
}

} // namespace transcripts
