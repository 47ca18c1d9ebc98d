#include "sim/tiered/tiered_broker.h"

#include "sim/tiered/remote_tier.h"

#include <fmt/format.h>

namespace sim {

using tiering::StepResult;

namespace {

tiering::Lineage lineage_of(const DataLog& log) {
    tiering::Lineage lineage{{}, log.log_start(), log.log_end()};
    for (const auto& entry : log.epochs()) lineage.epochs.push_back({entry.epoch, entry.start});
    return lineage;
}

std::vector<Record> records_below(const std::vector<Record>& records, Offset end) {
    return {records.begin(), records.begin() + end.value};
}

} // namespace

TieredBroker::TieredBroker(Cluster& cluster, BrokerHost& broker)
    : cluster_(cluster), world_(cluster.world), remote_(*cluster.remote), broker_(broker),
      options_{.broker_id = broker.host(),
               .first_backoff = ms(30),
               .max_backoff = ms(300),
               .sweep_interval = ms(1500),
               .late_upload_delay = ms(300),
               .max_deletions = 1 + world_.rng.below(8)},
      deleted_topics_(options_), offload_percent_(world_.percent(30) ? 2 : 40) {
    poll_metadata();
}

void TieredBroker::poll_metadata() {
    const Instant arrival = world_.now() + ms(20) + world_.between({}, remote_.faults.max_read_delay);
    world_.on(broker_.host(), arrival, [this, end = remote_.metadata().size()] {
        apply_metadata(end);
        poll_metadata();
    });
}

void TieredBroker::apply_metadata(std::size_t end) {
    for (; applied_ < end; ++applied_) (void)cache_.apply(remote_.metadata()[applied_]);
    caught_up_ = true;
}

TieredBroker::Replica& TieredBroker::refreshed(const Key& key) {
    Replica& replica = replicas_[key];
    const metadata::ClusterImage& image = broker_.image();

    if (std::exchange(replica.policy_at, image.last_offset()) != image.last_offset()) {
        replica.partition = {key.first, key.second, image.topic(key.first)->name};
        const auto& configs = image.configs_of(metadata::ConfigResourceType::topic, replica.partition.topic);
        replica.policy = {configs.at("remote.storage.enable") == "true",
                          configs.at("remote.log.copy.disable") == "true",
                          std::stoll(configs.at("retention.ms")), std::stoll(configs.at("retention.bytes"))};
    }

    replica.view.refresh(cache_.log(replica.partition), lineage_of(broker_.disk_.at(key)));
    return replica;
}

void TieredBroker::tick() {
    if (!caught_up_) return;
    for (const auto& [key, partition] : broker_.partitions_) {
        run_task(key);
        maintain(key);
    }
    run_deleted_topics();
}

void TieredBroker::maintain(const Key& key) {
    DataLog& log = broker_.disk_.at(key);
    const Replica& replica = refreshed(key);
    const Offset high_watermark = broker_.partitions_.at(key).high_watermark;

    if (log.log_end() > log.segments().back() + 2 && world_.percent(15) && !remote_.clock_stopped())
        log.roll();

    const Offset limit =
        std::min(high_watermark, replica.policy.copies() ? replica.view.deletable_below() : log.log_start());
    while (log.segments().size() > 1 && log.segments()[1] <= limit && world_.percent(offload_percent_)) {
        remote_.checks().deleting_local_segment(key, log);
        log.delete_first_segment();
    }

    if (!broker_.leader_of(key) || log.log_start() == log.log_end()) return;
    read(key, log.log_start() + world_.pick(static_cast<int>(log.log_end() - log.log_start())));

    // A second unclean election can bring back a lineage that was deleted. The operator then skips the gap.
    const auto gap = replica.view.gap(log.local_log_start());
    if (gap && remote_.checks().unclean() && remote_.clock_stopped() && gap->start > log.log_start()) {
        world_.count("gaps left by unclean elections");
        remote_.checks().gap_reported(key, gap->end);
        delete_records(key, gap->end);
    }
}

bool TieredBroker::read(const Key& key, Offset offset) {
    const tiering::SegmentRange* range = refreshed(key).view.find(offset);
    const StoredSegment* stored = range ? remote_.download(range->segment->id) : nullptr;
    if (!stored) return false;
    if (range->offsets.end <= range->segment->end_offset) world_.count("reads of cut segments");
    remote_.checks().read(*stored, broker_.disk_.at(key), offset);
    return true;
}

void TieredBroker::delete_records(const Key& key, Offset below) {
    remote_.checks().records_deleted(key, below);
    advance_log_start(key, below);
}

void TieredBroker::advance_log_start(const Key& key, Offset to) {
    world_.trace(fmt::format("{:>6} {} starts partition {} at {}", remote_.wall_ms(), broker_.host(),
                             key.second, to.value));
    broker_.disk_.at(key).advance_log_start(to);
    broker_.partitions_.at(key).leader->log_start_moved(to);
}

// ---- Tasks

tiering::LeaderState TieredBroker::leader_state(const Key& key) {
    DataLog& log = broker_.disk_.at(key);
    const replica::Leader& leader = *broker_.leader_of(key);

    tiering::LeaderState state;
    state.policy = replicas_.at(key).policy;
    state.lineage = lineage_of(log);

    const std::vector<Offset>& bases = log.segments();
    for (std::size_t i = 0; i < bases.size(); ++i) {
        const Offset end = i + 1 < bases.size() ? bases[i + 1] : log.log_end();
        const auto newest =
            end > bases[i] ? log.records()[static_cast<std::size_t>(end.value - 1)] : Record();
        state.segments.push_back({{bases[i], end}, (end - bases[i]) * record_bytes, newest.timestamp_ms});
    }

    state.high_watermark = leader.high_watermark();
    state.last_stable_offset = log.stable_end(leader.high_watermark());
    state.low_watermark = leader.low_watermark();

    const auto follows = [](const replica::Progress& row) { return row.in_sync && row.log_end; };
    state.all_replicas_follow = std::ranges::all_of(leader.progress(world_.now()), follows);
    state.image_offset = broker_.image().last_offset();
    return state;
}

void TieredBroker::run_task(const Key& key) {
    const replica::Leader* leader = broker_.leader_of(key);
    if (!leader) return;

    Replica& replica = refreshed(key);
    const tiering::RemoteLog& remote_log = cache_.log(replica.partition);
    if (!replica.task || replica.task->epoch() != leader->epoch()) {
        replica.task = std::make_shared<tiering::PartitionTask>(
            replica.partition, leader->epoch(), options_, static_cast<std::uint32_t>(world_.rng.next()));
    }
    if (remote_log.latest_leader_epoch() > leader->epoch()) world_.count("turns of deposed leaders");

    const tiering::LeaderState state = leader_state(key);
    const auto step = replica.task->next(state, cache_, replica.view, {world_.now(), remote_.wall_ms()});
    if (!step) return;

    remote_.checks().decided(key, broker_.disk_.at(key), state, *step);
    perform(key, *step, [this, key, task = replica.task](StepResult result) {
        task->done(std::move(result), world_.now());
        run_task(key);
    });
}

void TieredBroker::run_deleted_topics() {
    const metadata::ClusterImage& image = broker_.image();
    const tiering::KnownTopics topics{image.last_offset(),
                                      [&](const base::TopicId& id) { return image.topic(id) != nullptr; }};
    const auto step = deleted_topics_.next(topics, cache_, {world_.now(), remote_.wall_ms()});
    if (!step) return;

    perform({}, *step, [this](StepResult result) {
        deleted_topics_.done(std::move(result), world_.now());
        run_deleted_topics();
    });
}

void TieredBroker::perform(const Key& key, const tiering::Step& step, std::function<void(StepResult)> done) {
    const HostId host = broker_.host();
    if (const auto* write = std::get_if<tiering::WriteMetadata>(&step)) {
        return remote_.write(host, *write, [this, done](StepResult result) {
            if (result.ok) apply_metadata(remote_.metadata().size());
            done(std::move(result));
        });
    }

    if (const auto* remove = std::get_if<tiering::RemoveSegments>(&step))
        return remote_.remove(host, *remove, done);
    if (const auto* list = std::get_if<tiering::ListSegments>(&step)) return remote_.list(host, *list, done);
    if (const auto* advance = std::get_if<tiering::AdvanceLogStart>(&step)) {
        advance_log_start(key, advance->offset);
        return done({});
    }

    const tiering::SegmentPtr& segment = std::get<tiering::CopySegment>(step).segment;
    const DataLog& log = broker_.disk_.at(key);
    if (replicas_.at(key).view.find(segment->start_offset)) world_.count("overlapping copies");

    ++uploads_;
    remote_.upload(host, {segment, records_below(log.records(), segment->end_offset + 1), log.epochs()},
                   [this, done](StepResult result) {
                       --uploads_;
                       done(std::move(result));
                   });
}

// ---- Follower bootstrap

void TieredBroker::bootstrap(const Key& key) {
    const replica::Follower& follower = *broker_.partitions_.at(key).follower;
    const LeaderEpoch epoch = follower.epoch();
    const Offset log_end = broker_.disk_.at(key).log_end();

    const auto start = std::make_shared<LeaderStart>();
    const auto list_offsets = [=](BrokerHost& leader, const Done& done) {
        if (!leader.leader_of(key) || leader.leader_of(key)->epoch() != epoch)
            return done(kafka::ErrorCode::not_leader_or_follower);

        const DataLog& log = leader.disk().at(key);
        *start = {log.log_start(), log.local_log_start(),
                  epoch_at(lineage_of(log).epochs, log.local_log_start() - 1),
                  records_below(log.records(), log.log_start())};
        done(kafka::ErrorCode::none);
    };

    broker_.call(follower.leader().value, list_offsets, [=, this](kafka::ErrorCode code) {
        const auto found = broker_.partitions_.find(key);
        if (code != kafka::ErrorCode::none || !caught_up_ || found == broker_.partitions_.end()) return;

        const auto& current = found->second.follower;
        if (current && current->epoch() == epoch && broker_.disk_.at(key).log_end() == log_end)
            restart(key, *start);
    });
}

void TieredBroker::restart(const Key& key, const LeaderStart& leader) {
    DataLog& log = broker_.disk_.at(key);
    if (leader.local_start == leader.log_start) {
        log.restart(leader.history, {}, leader.log_start);
    } else {
        const tiering::RemoteLog& remote_log = cache_.log(refreshed(key).partition);
        const auto segment = remote_log.find(leader.previous_epoch, leader.local_start - 1);
        const StoredSegment* stored = segment ? remote_.download(segment->id) : nullptr;
        if (!stored) return;

        const Offset at = leader.local_start;
        world_.count(at > segment->end_offset ? "follower bootstraps" : "bootstraps inside a segment");
        log.restart(records_below(stored->records, at), stored->epochs,
                    std::min(at, std::max(leader.log_start, stored->epochs.front().start)));
    }

    world_.trace(fmt::format("{:>6} {} restarts partition {} with offsets {} to {}", remote_.wall_ms(),
                             broker_.host(), key.second, log.log_start().value, log.log_end().value));
    broker_.partitions_.at(key).high_watermark = log.log_end();
    broker_.partitions_.at(key).follower->succeeded();
}

} // namespace sim
