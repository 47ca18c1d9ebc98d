#include "sim/broker_host.h"

#include "sim/tiered/remote_tier.h"
#include "support/broker_registration.h"

#include <algorithm>
#include <fmt/format.h>

namespace sim {

using kafka::ErrorCode;

namespace {

replica::Assignment assignment_of(const metadata::PartitionInfo& info) {
    return {info.leader, info.leader_epoch, info.partition_epoch, info.replicas, info.isr, info.recovering};
}

} // namespace

// ---- Lifecycle

void BrokerHost::start() {
    world_.start(host_);
    image_ = std::make_unique<metadata::ClusterImage>();
    coordinators_ = std::make_unique<Coordinators>(cluster_, *this);
    if (cluster_.remote) tiered_ = std::make_unique<TieredBroker>(cluster_, *this);
    for (auto& [key, log] : disk_) log.recover();

    epoch_ = -1;
    seen_ = Offset(-1);
    seen_epoch_ = LeaderEpoch(0);
    published_ = false;

    registration_ = test::broker_registration(host_, base::Uuid::random(world_.rng));
    registration_.previous_broker_epoch = std::exchange(clean_epoch_, -1);
    stopping_ = false;

    fetch_metadata();
    register_self();
    tick();
}

void BrokerHost::stopped() {
    for (auto& [key, log] : disk_) log.write_back();
    clean_epoch_ = epoch_;
    world_.count("clean stops");
    world_.trace(fmt::format("{} has stopped", host_));
    die(Loss::process);
    cluster_.on_stopped(*this);
}

void BrokerHost::die(Loss loss) {
    world_.die(host_);
    cluster_.network.died(host_);

    coordinators_.reset();
    if (tiered_ && tiered_->uploading())
        world_.count(loss == Loss::power ? "power cuts during a copy" : "crashes during a copy");
    tiered_.reset();

    image_.reset();
    active_.clear();
    partitions_.clear();
    fetching_.clear();
    delayed_fetches_.clear();
    epoch_ = -1;

    damage_folder(loss);

    // Controllers see the connection reset unless the link is cut.
    for (const auto& [id, controller] : cluster_.controllers) {
        if (cluster_.network.link(host_, id).cut) continue;

        ControllerHost* target = controller.get();
        world_.on(id, world_.now() + us(200), [target, &world = world_, host = host_] {
            if (target->active()) target->core().connection_lost(BrokerId(host), world.now());
        });
    }
}

void BrokerHost::damage_folder(Loss loss) {
    if (loss == Loss::process || disk_.empty()) return;

    // The clean shutdown file is missing or outdated, or storage::LogDir finds a log that is shorter than its
    // checkpoint.
    clean_epoch_ = -1;
    if (loss == Loss::partition)
        return std::next(disk_.begin(), world_.pick(static_cast<int>(disk_.size())))->second.disk_loss();

    for (auto& [key, log] : disk_) {
        if (loss == Loss::power) log.power_loss(world_);
        if (loss == Loss::disk) log.disk_loss();
        if (loss == Loss::rollback) log.roll_back();
    }
}

void BrokerHost::tick() {
    const Instant now = world_.now();
    if (world_.percent(2))
        for (auto& [key, log] : disk_) log.back_up();

    for (auto& [key, partition] : partitions_) {
        if (!partition.leader) continue;
        perform(key, partition.leader->expire(now));
        if (partition.leader->next_isr_check() <= now) perform(key, partition.leader->check_isr(now));
    }

    if (tiered_ && published_) tiered_->tick();
    complete_delayed_fetches();
    fetch_all();

    for (auto& [key, log] : disk_) {
        if (world_.percent(10)) log.write_back();
        const auto found = partitions_.find(key);
        if (found != partitions_.end() && world_.percent(5)) {
            log.checkpointed_high_watermark =
                found->second.leader ? found->second.leader->high_watermark() : found->second.high_watermark;
        }
    }

    world_.on(host_, now + ms(40), [this] { tick(); });
}

// ---- Partitions

const replica::Leader* BrokerHost::leader_of(const Key& key) const {
    const auto found = partitions_.find(key);
    return found == partitions_.end() ? nullptr : found->second.leader.get();
}

HostId BrokerHost::leader_hint(const Key& key) const {
    if (!image_) return -1;
    const auto* info = image_->partition(key.first, base::PartitionIndex(key.second));
    return info ? info->leader.value : -1;
}

void BrokerHost::publish(const metadata::ImageDelta* delta) {
    for (auto it = disk_.begin(); it != disk_.end();)
        if (const Key key = (it++)->first; !image_->topic(key.first)) remove_replica(key);

    if (!delta || !delta->changed_brokers.empty()) {
        active_.clear();
        for (const auto& [id, broker] : image_->brokers())
            if (broker.active()) active_.set(id, broker.epoch);
        for (auto& [key, partition] : partitions_)
            if (partition.leader) perform(key, partition.leader->check_isr(world_.now()));
    }

    if (!delta) {
        for (const auto& [name, topic] : image_->topics()) {
            for (std::size_t i = 0; i < topic.partitions.size(); ++i)
                assign({topic.id, static_cast<std::int32_t>(i)}, topic.partitions[i]);
        }
    } else {
        for (const auto& [id, indexes] : delta->changed_partitions) {
            for (const base::PartitionIndex index : indexes)
                if (const auto* info = image_->partition(id, index)) assign({id, index.value}, *info);
        }
    }

    fetch_all();
    complete_delayed_fetches();
}

void BrokerHost::assign(const Key& key, const metadata::PartitionInfo& info) {
    const replica::Assignment next = assignment_of(info);
    const bool is_replica = std::ranges::find(next.replicas, BrokerId(host_)) != next.replicas.end();
    if (!is_replica) return remove_replica(key);

    const bool fresh = !partitions_.contains(key);
    Partition& partition = partitions_[key];
    DataLog& log = disk_[key];
    if (fresh) {
        partition.high_watermark =
            std::clamp(log.checkpointed_high_watermark, log.local_log_start(), log.log_end());
    }

    if (next.leader == BrokerId(host_)) {
        lead(key, partition, next);
    } else {
        if (partition.leader) {
            partition.high_watermark = partition.leader->high_watermark();
            for (const auto& produce : partition.leader->resign()) finish(key, partition, produce);
            partition.leader.reset();
        }

        if (next.leader == base::no_broker)
            partition.follower.reset();
        else if (!partition.follower || partition.follower->epoch() != next.leader_epoch)
            partition.follower.emplace(next.leader, next.leader_epoch);
    }

    partition.assignment = next;
    coordinators_->role_changed(key);
}

void BrokerHost::remove_replica(Key key) {
    if (const auto found = partitions_.find(key); found != partitions_.end()) {
        if (found->second.leader)
            for (const auto& produce : found->second.leader->resign()) finish(key, found->second, produce);
        partitions_.erase(found);
    }
    coordinators_->role_changed(key);
    disk_.erase(key);
    if (!image().topic(key.first)) cluster_.deleted_topics.insert(key.first);
}

void BrokerHost::lead(const Key& key, Partition& partition, const replica::Assignment& next) {
    DataLog& log = disk_[key];
    if (partition.leader) {
        if (next.leader_epoch > partition.leader->epoch()) log.begin_epoch(next.leader_epoch);
        perform(key, partition.leader->update(next, world_.now()));
        cluster_.on_leader(*this, key, *partition.leader);
        return;
    }

    partition.follower.reset();
    log.begin_epoch(next.leader_epoch);

    const replica::Leader::Start start{.log_start = log.log_start(),
                                       .log_end = log.log_end(),
                                       .high_watermark = partition.high_watermark,
                                       .min_insync_replicas = cluster_.min_isr,
                                       .lag_max = cluster_.lag_max,
                                       .now = world_.now()};
    partition.leader = std::make_unique<replica::Leader>(BrokerId(host_), next, active_, start);
    cluster_.on_leader(*this, key, *partition.leader);

    // A leader that is alone in the ISR commits its whole log immediately.
    const Offset initial_high_watermark = partition.leader->high_watermark();
    if (initial_high_watermark > partition.high_watermark)
        cluster_.on_commit(*this, key, partition.high_watermark, initial_high_watermark);
    partition.high_watermark = initial_high_watermark;
}

void BrokerHost::perform(const Key& key, replica::Effects effects) {
    Partition& partition = partitions_.at(key);
    if (effects.high_watermark_moved && partition.leader) {
        const Offset to = partition.leader->high_watermark();
        cluster_.on_commit(*this, key, partition.high_watermark, to);
        partition.high_watermark = to;
        coordinators_->committed(key);
    }

    for (const replica::CompletedProduce& produce : effects.completed) finish(key, partition, produce);

    if (effects.propose) {
        world_.count(effects.propose->why == replica::Proposal::Why::caught_up ? "ISR joins" : "ISR leaves");

        const Duration pause = effects.propose->again ? ms(50) : Duration{};
        world_.on(host_, world_.now() + pause, [this, key, proposal = *effects.propose] {
            const auto found = partitions_.find(key);
            const bool wanted = found != partitions_.end() && found->second.leader &&
                                found->second.leader->epoch() == proposal.leader_epoch &&
                                found->second.leader->still_wanted(proposal.id);
            if (wanted) send(key, proposal);
        });
    }
}

void BrokerHost::finish(const Key& key, Partition& partition, const replica::CompletedProduce& answered) {
    const auto found = partition.waiting.find(answered.id);
    if (found == partition.waiting.end()) return;
    const auto [offset, done] = std::move(found->second);
    partition.waiting.erase(found);
    if (answered.code == ErrorCode::none) cluster_.on_ack(*this, key, offset);
    done(answered.code);
}

void BrokerHost::append(const Key& key, Record record, Instant deadline, const Produced& done) {
    const auto found = partitions_.find(key);
    if (found == partitions_.end() || !found->second.leader) return done(ErrorCode::not_leader_or_follower);

    Partition& partition = found->second;
    replica::Leader& leader = *partition.leader;
    if (!leader.accepts_acks_all()) {
        world_.count("writes refused under min ISR");
        return done(ErrorCode::not_enough_replicas);
    }

    DataLog& log = disk_.at(key);
    const auto written = log.check(record);
    if (!written) return done(written.error().code);
    if (!*written && full_) return done(ErrorCode::kafka_storage_error);

    const Offset at = written->value_or(log.log_end());
    if (!*written) {
        record.epoch = leader.epoch();
        if (cluster_.remote) record.timestamp_ms = cluster_.remote->wall_ms();
        log.append(record);
    }

    const replica::WaiterId id = next_waiter_++;
    partition.waiting.emplace(id, std::pair(at, done));
    perform(key, leader.wait(id, at + 1, deadline));
    if (!*written) perform(key, leader.written(log.log_end(), world_.now()));
    complete_delayed_fetches();
}

std::vector<Record> BrokerHost::read(const Key& key, Offset from, Offset limit) const {
    std::vector<Record> records;
    for (Offset at = from; at < std::min(limit, from + 50); at += 1)
        records.push_back(disk_.at(key).records()[static_cast<std::size_t>(at.value)]);
    return records;
}

std::optional<std::vector<Record>> BrokerHost::serve_read(const Key& key, Offset from) const {
    const replica::Leader* leader = leader_of(key);
    if (!leader || from < disk_.at(key).local_log_start()) return {};
    return read(key, from, leader->high_watermark());
}

std::optional<BrokerHost::CommittedRead> BrokerHost::serve_read_committed(const Key& key, Offset from) {
    const replica::Leader* leader = leader_of(key);
    if (!leader) return {};
    CommittedRead decided;
    decided.end = disk_.at(key).stable_end(leader->high_watermark());
    decided.records = read(key, from, decided.end);
    decided.aborted = disk_.at(key).aborted(from, from + static_cast<std::int64_t>(decided.records.size()));
    return decided;
}

} // namespace sim
