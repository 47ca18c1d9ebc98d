#include "sim/shared_partitions.h"

#include "kafka/metadata/topic_names.h"
#include "sim/broker_host.h"

#include "base/assert.h"

namespace sim {

using kafka::ErrorCode;

namespace {

constexpr Duration state_retry_backoff = ms(20);
constexpr Duration state_request_timeout = ms(3000);
constexpr std::int64_t max_fetch_records = 400;

bool is_retriable(std::int16_t code) {
    switch (static_cast<ErrorCode>(code)) {
    case ErrorCode::not_coordinator:
    case ErrorCode::coordinator_load_in_progress:
    case ErrorCode::coordinator_not_available:
    case ErrorCode::network_exception:
        return true;
    default:
        return false;
    }
}

} // namespace

shares::ShareKey share_key(const Key& key) {
    return {"sharers", key.first, key.second};
}

// ---- Share coordinator requests

void SharedPartitions::send_request(const ShareStateRequest& request, Instant until,
                                    const std::function<void(const StateResult&)>& on_result) {
    const auto state = std::make_shared<StateResult>();
    const Key states{cluster_.topics.find(metadata::share_group_state_topic)->second.first, 0};

    broker_.call(
        broker_.leader_hint(states),
        [request, state](BrokerHost& coordinator, const Done& done) {
            coordinator.coordinators().call_share_coordinator(
                request, [state, done](ErrorCode code, const StateResult& result) {
                    *state = result;
                    done(code);
                });
        },
        [this, request, until, on_result, state](ErrorCode code) {
            if (code != ErrorCode::none) state->error_code = static_cast<std::int16_t>(code);
            if (!is_retriable(state->error_code) || cluster_.world.now() >= until) return on_result(*state);

            cluster_.world.on(broker_.host(), cluster_.world.now() + state_retry_backoff,
                              [this, request, until, on_result] { send_request(request, until, on_result); });
        });
}

void SharedPartitions::initialize(const Key& key, const Done& done) {
    send_request(
        [key](auto& core, auto now, auto token) { core.initialize(now, token, share_key(key), 1, 0); },
        cluster_.world.now() + state_request_timeout,
        [done](const StateResult& state) { done(static_cast<ErrorCode>(state.error_code)); });
}

void SharedPartitions::read(const EntryPtr& entry) {
    send_request(
        [key = entry->key, epoch = entry->epoch](auto& core, auto now, auto token) {
            core.read(now, token, share_key(key), epoch.value);
        },
        cluster_.world.now() + state_request_timeout,
        [this, weak_entry = std::weak_ptr(entry)](const StateResult& state) {
            const EntryPtr locked = weak_entry.lock();
            if (!locked) return;
            if (state.error_code != 0) return drop(locked);

            shares::Stored stored{base::Offset(state.start_offset), {}};
            for (const auto& batch : state.state_batches) {
                stored.batches.push_back({base::Offset(batch.first_offset), base::Offset(batch.last_offset),
                                          static_cast<shares::RecordState>(batch.delivery_state),
                                          batch.delivery_count});
            }
            RIPARIUM_ASSERT(shares::SharePartition::acceptable(stored),
                            "a leader must accept the state that earlier leaders wrote");

            locked->core.emplace(cluster_.shares, stored);
            cluster_.world.count("share partitions loaded");
        });
}

void SharedPartitions::store(const EntryPtr& entry) {
    const auto write = entry->core->take_write();
    if (!write) return;

    shares::Coordinator::Change change;
    change.state_epoch = 1;
    change.leader_epoch = entry->epoch.value;
    change.start_offset = write->start.value;
    change.delivery_complete_count = static_cast<std::int32_t>(write->final_records);

    for (const auto& batch : write->batches) {
        auto& row = change.state_batches.emplace_back();
        row.first_offset = batch.first.value;
        row.last_offset = batch.last.value;
        row.delivery_state = static_cast<std::int8_t>(batch.state);
        row.delivery_count = batch.deliveries;
    }

    send_request([key = entry->key, change](auto& core, auto now,
                                            auto token) { core.write(now, token, share_key(key), change); },
                 cluster_.world.now() + state_request_timeout,
                 [this, id = write->id, weak_entry = std::weak_ptr(entry)](const StateResult& state) {
                     const EntryPtr locked = weak_entry.lock();
                     if (!locked) return;

                     const auto code = static_cast<ErrorCode>(state.error_code);
                     locked->core->stored(code, cluster_.world.now());
                     if (const auto waiting = locked->waiting.extract(id); !waiting.empty())
                         for (const Done& done : waiting.mapped()) done(code);

                     if (code == ErrorCode::fenced_leader_epoch) return drop(locked);
                     store(locked);
                 });
}

// ---- Led partitions

SharedPartitions::EntryPtr SharedPartitions::find(const Key& key) {
    const replica::Leader* leader = broker_.leader_of(key);
    if (!leader) return nullptr;

    EntryPtr& entry = entries_[key];
    if (entry) return entry->core ? entry : nullptr;

    entry = std::make_shared<Entry>();
    entry->key = key;
    entry->epoch = leader->epoch();

    read(EntryPtr(entry));
    return nullptr;
}

void SharedPartitions::role_changed(const Key& key) {
    const auto found = entries_.find(key);
    if (found == entries_.end()) return;
    const replica::Leader* leader = broker_.leader_of(key);
    if (!leader || leader->epoch() != found->second->epoch) drop(EntryPtr(found->second));
}

void SharedPartitions::drop(const EntryPtr& entry) {
    const auto found = entries_.find(entry->key);
    if (found == entries_.end() || found->second != entry) return;
    const EntryPtr gone = entry;
    entries_.erase(found);
    for (const auto& [write, waiting] : std::exchange(gone->waiting, {}))
        for (const Done& done : waiting) done(ErrorCode::not_leader_or_follower);
}

// ---- Member requests

void SharedPartitions::fetch(const Key& key, const std::string& member, const Reply<ShareResponse>& reply) {
    const EntryPtr entry = find(key);
    if (!entry) return reply(ErrorCode::not_leader_or_follower, {});

    shares::SharePartition& core = *entry->core;
    core.expire(cluster_.world.now());

    std::vector<shares::FetchedBatch> batches;
    const base::Offset from = core.next_fetch();
    const base::Offset limit = std::min(broker_.leader_of(key)->high_watermark(), from + max_fetch_records);
    for (base::Offset at = from; at < limit; at += 1) batches.push_back({at, at});

    ShareResponse response{entry->epoch.value, core.acquire({member, 1 + cluster_.world.pick(200)}, batches,
                                                            cluster_.world.now())};
    if (cluster_.on_shared && !response.records.empty())
        cluster_.on_shared(key, response.epoch, response.records);

    store(entry);
    reply(ErrorCode::none, response);
}

void SharedPartitions::acknowledge(const Key& key, const std::string& member,
                                   const shares::Acknowledgement& acknowledgement,
                                   const Reply<ShareResponse>& reply) {
    const EntryPtr entry = find(key);
    if (!entry) return reply(ErrorCode::not_leader_or_follower, {});

    entry->core->expire(cluster_.world.now());
    const auto outcome =
        entry->core->acknowledge(member, std::span(&acknowledgement, 1), cluster_.world.now());

    const auto answer = [reply, epoch = entry->epoch.value](ErrorCode code) {
        reply(code, ShareResponse{epoch, {}});
    };
    if (outcome.code != ErrorCode::none || outcome.write == 0)
        answer(outcome.code);
    else
        entry->waiting[outcome.write].push_back(answer);

    store(entry);
}

} // namespace sim
