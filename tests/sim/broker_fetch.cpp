// Replication in a simulated broker: the follower's fetcher and the leader's Fetch handler.
#include "sim/broker_host.h"

#include <algorithm>

namespace sim {

using kafka::ErrorCode;

// ---- Follower

void BrokerHost::fetch_all() {
    std::set<HostId> leaders;
    for (const auto& [key, partition] : partitions_)
        if (partition.follower) leaders.insert(partition.follower->leader().value);
    for (const HostId leader : leaders)
        if (!fetching_.contains(leader)) fetch_from(leader);
}

void BrokerHost::fetch_from(HostId leader) {
    std::vector<PartitionFetch> requests;
    for (const auto& [key, partition] : partitions_) {
        if (partition.follower && partition.follower->leader().value == leader &&
            partition.follower->fetch_at() <= world_.now()) {
            requests.push_back(
                {key, partition.follower->fetch_state(disk_.at(key), partition.high_watermark)});
        }
    }
    if (requests.empty() || !cluster_.brokers.contains(leader)) return;

    const std::uint64_t id = ++fetch_calls_;
    fetching_[leader] = id;

    const auto finish_fetch = [this, leader, id] {
        const auto found = fetching_.find(leader);
        if (found == fetching_.end() || found->second != id) return false;
        fetching_.erase(found);
        return true;
    };

    const auto done = [this, requests, finish_fetch](const std::vector<PartitionData>& responses) {
        if (!finish_fetch()) return;
        on_fetched(requests, responses);
        fetch_all();
    };

    const auto failed = [this, finish_fetch] {
        if (finish_fetch()) world_.on(host_, world_.now() + ms(20), [this] { fetch_all(); });
    };

    BrokerHost& target = *cluster_.brokers.at(leader);
    cluster_.network.call(
        host_, leader,
        [&target, &network = cluster_.network, self = host_, epoch = epoch_, requests,
         done](const Network::Call& call) {
            target.serve_fetch(self, epoch, requests,
                               [&network, call, done](const std::vector<PartitionData>& responses) {
                                   network.reply(call, [done, responses] { done(responses); });
                               });
        },
        failed);
    world_.on(host_, world_.now() + ms(700), failed);
}

void BrokerHost::on_fetched(const std::vector<PartitionFetch>& requests,
                            const std::vector<PartitionData>& responses) {
    for (const PartitionData& answer : responses) {
        const auto request = std::ranges::find(requests, answer.key, &PartitionFetch::key);
        if (request != requests.end()) apply_fetched(*request, answer);
    }
}

void BrokerHost::apply_fetched(const PartitionFetch& fetch, const PartitionData& answer) {
    using Do = replica::FollowerStep::Do;

    const auto found = partitions_.find(fetch.key);
    if (found == partitions_.end() || !found->second.follower) return;

    Partition& partition = found->second;
    DataLog& log = disk_.at(fetch.key);
    const auto step = partition.follower->handle_response(fetch.state, answer.answer, log, world_.now());
    if (step.what == Do::nothing) return;

    if (step.what == Do::restart_from_remote) {
        partition.follower->failed(world_.now());
        return tiered_->bootstrap(fetch.key);
    }
    if (full_ && step.what == Do::append && !answer.records.empty())
        return partition.follower->failed(world_.now());

    if (step.what == Do::append) {
        for (const Record& record : answer.records) log.append(record);
        log.advance_log_start(std::min(answer.answer.log_start, log.log_end()));
    } else if (step.what == Do::start_over) {
        log.restart({answer.records.begin(), answer.records.begin() + step.at.value}, {}, step.at);
    } else {
        world_.count("truncations");
        log.truncate(step.at);
    }

    partition.high_watermark = std::min(partition.high_watermark, log.log_end());
    if (answer.answer.high_watermark > partition.high_watermark)
        partition.high_watermark = std::min(answer.answer.high_watermark, log.log_end());
    partition.follower->succeeded();
}

// ---- Leader

void BrokerHost::serve_fetch(HostId from, std::int64_t broker_epoch,
                             const std::vector<PartitionFetch>& requests, Fetched done) {
    for (const PartitionFetch& request : requests) {
        const auto found = partitions_.find(request.key);
        if (found == partitions_.end() || !found->second.leader) continue;

        replica::Leader& leader = *found->second.leader;
        if (request.state.leader_epoch != leader.epoch() || request.state.offset > leader.log_end()) continue;
        if (request.state.offset < disk_.at(request.key).local_log_start()) continue;
        if (replica::divergence(disk_.at(request.key), request.state.last_fetched_epoch,
                                request.state.offset))
            continue;

        perform(request.key,
                leader.fetched({BrokerId(from), broker_epoch, request.state.offset, request.state.log_start},
                               world_.now()));
    }

    delayed_fetches_.push_back({requests, world_.now() + ms(200), std::move(done), false});
    complete_delayed_fetches();
}

void BrokerHost::complete_delayed_fetches() {
    // A follower may fetch again immediately, but only through the network, so this loop is not re-entered.
    std::vector<DelayedFetch> pending;
    for (DelayedFetch& delayed : std::exchange(delayed_fetches_, {})) {
        if (const auto responses = try_complete(delayed))
            delayed.done(*responses);
        else
            pending.push_back(std::move(delayed));
    }

    for (DelayedFetch& delayed : delayed_fetches_) pending.push_back(std::move(delayed));
    delayed_fetches_ = std::move(pending);
}

/// A cheap test, because most wake-ups find nothing new.
bool BrokerHost::may_have_new_data(const PartitionFetch& fetch) const {
    const replica::Leader* leader = leader_of(fetch.key);
    return !leader || leader->epoch() != fetch.state.leader_epoch ||
           leader->log_end() != fetch.state.offset || leader->high_watermark() > fetch.state.high_watermark;
}

std::optional<std::vector<BrokerHost::PartitionData>> BrokerHost::try_complete(DelayedFetch& delayed) {
    std::vector<PartitionData> responses;
    bool ready = world_.now() >= delayed.deadline;
    const auto may_be_ready = [this](const PartitionFetch& request) { return may_have_new_data(request); };
    if (std::exchange(delayed.seen, true) && !ready && std::ranges::none_of(delayed.fetch, may_be_ready))
        return {};

    for (const PartitionFetch& request : delayed.fetch) {
        responses.push_back({request.key, {}, {}});
        ready = read_partition(request, responses.back()) || ready;
    }

    if (!ready) return {};
    return responses;
}

bool BrokerHost::read_partition(const PartitionFetch& fetch, PartitionData& answer) {
    const auto found = partitions_.find(fetch.key);
    if (found == partitions_.end() || !found->second.leader) {
        answer.answer.code = ErrorCode::not_leader_or_follower;
        return true;
    }

    const replica::Leader& leader = *found->second.leader;
    const DataLog& log = disk_.at(fetch.key);
    if (fetch.state.leader_epoch != leader.epoch()) {
        answer.answer.code = fetch.state.leader_epoch < leader.epoch() ? ErrorCode::fenced_leader_epoch
                                                                       : ErrorCode::unknown_leader_epoch;
        return true;
    }

    answer.answer.high_watermark = leader.high_watermark();
    answer.answer.log_start = log.log_start();
    if (const auto diverging = replica::divergence(log, fetch.state.last_fetched_epoch, fetch.state.offset)) {
        answer.answer.diverging = *diverging;
        return true;
    }

    if (fetch.state.offset > log.log_end() || fetch.state.offset < log.log_start()) {
        answer.answer.code = ErrorCode::offset_out_of_range;
        answer.records = log.records();
        return true;
    }
    if (fetch.state.offset < log.local_log_start()) {
        answer.answer.code = ErrorCode::offset_moved_to_tiered_storage;
        return true;
    }

    const Offset limit = std::min(log.log_end(), fetch.state.offset + 40);
    for (Offset at = fetch.state.offset; at < limit; at += 1)
        answer.records.push_back(log.records()[static_cast<std::size_t>(at.value)]);
    return !answer.records.empty() || leader.high_watermark() > fetch.state.high_watermark;
}

} // namespace sim
