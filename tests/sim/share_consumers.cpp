#include "sim/share_consumers.h"

#include <fmt/format.h>

namespace sim {

using kafka::ErrorCode;
using shares::AcknowledgeType;

// ---- ShareChecks

void ShareChecks::delivered(const Key& key, std::int32_t epoch,
                            const std::vector<shares::Acquired>& records) {
    for (const shares::Acquired& range : records) {
        for (base::Offset at = range.first; at <= range.last; at += 1) {
            const auto ended = ended_.find({key, at});
            // A deposed leader may briefly keep delivering before it learns of its successor.
            if (ended == ended_.end() || epoch < ended->second || violation_) continue;

            violation_ =
                fmt::format("record {} of partition {} is delivered in epoch {} after it was accepted in {}",
                            at.value, key.second, epoch, ended->second);
        }
    }

    cluster_.world.count("records shared");
}

void ShareChecks::accepts(const Key& key, const shares::Acquired& records) {
    for (base::Offset at = records.first; at <= records.last; at += 1) ++accepted_[{key, at}];
}

void ShareChecks::refused(const Key& key, const shares::Acquired& records) {
    for (base::Offset at = records.first; at <= records.last; at += 1) --accepted_[{key, at}];
}

void ShareChecks::accepted(const Key& key, std::int32_t epoch, const shares::Acquired& records) {
    for (base::Offset at = records.first; at <= records.last; at += 1) ended_.try_emplace({key, at}, epoch);
}

void ShareChecks::audit() {
    const auto [topic, partitions] = cluster_.topics.find(ApplicationChecks::source)->second;
    for (std::int32_t i = 0; i < partitions; ++i) {
        for (const auto& [host, broker] : cluster_.brokers) {
            const Key key{topic, i};
            const replica::Leader* leader = broker->leader_of(key);
            if (!leader) continue;

            for (base::Offset at{0}; at < leader->high_watermark() && !violation_; at += 1) {
                if (accepted_[{key, at}] <= 0)
                    violation_ = fmt::format("no member accepted record {} of partition {}", at.value, i);
            }
        }
    }
}

// ---- ShareConsumer

void ShareConsumer::begin() {
    id_ = fmt::format("{:x}", world_.rng.next());
    work();
}

void ShareConsumer::work() {
    const Key from = key(ApplicationChecks::source, world_.pick(partitions_of(ApplicationChecks::source)));
    send_request<SharedPartitions::ShareResponse>(
        from,
        [from, id = id_](BrokerHost& broker, const auto& reply) {
            broker.coordinators().shared().fetch(from, id, reply);
        },
        [this, from](ErrorCode, const SharedPartitions::ShareResponse& response) {
            process(from, response.records);
        });
}

void ShareConsumer::process(const Key& from, std::vector<shares::Acquired> records) {
    if (records.empty()) return later(world_.between(ms(2), ms(20)), [this] { work(); });

    const shares::Acquired range = records.back();
    records.pop_back();
    const auto next = [this, from, records] { process(from, records); };

    const int choice = world_.pick(20);
    if (choice == 0) return next(); // No acknowledgement: the acquisition lock expires.
    if (choice < 3) return acknowledge(from, range, AcknowledgeType::release, next);

    const auto accept = [this, from, range, next] {
        acknowledge(from, range, AcknowledgeType::accept, next);
    };
    if (choice < 5) return acknowledge(from, range, AcknowledgeType::renew, accept);
    accept();
}

void ShareConsumer::acknowledge(const Key& from, const shares::Acquired& records, AcknowledgeType type,
                                const std::function<void()>& then) {
    if (type == AcknowledgeType::accept) shares_.accepts(from, records);

    const shares::Acknowledgement acknowledgement{
        records.first, records.last, {static_cast<std::int8_t>(type)}};
    send_request<SharedPartitions::ShareResponse>(
        from,
        [from, id = id_, acknowledgement](BrokerHost& broker, const auto& reply) {
            broker.coordinators().shared().acknowledge(from, id, acknowledgement, reply);
        },
        [this, from, records, type, then](ErrorCode code, const SharedPartitions::ShareResponse& response) {
            const bool refused =
                code == ErrorCode::invalid_record_state || code == ErrorCode::invalid_request;
            if (type == AcknowledgeType::accept && refused) shares_.refused(from, records);
            if (type == AcknowledgeType::accept && code == ErrorCode::none)
                shares_.accepted(from, response.epoch, records);

            later(us(100), then);
        });
}

// ---- ShareConsumers

ShareConsumers::ShareConsumers(Cluster& cluster) : cluster_(cluster), unused_(cluster), checks_(cluster) {
    cluster.on_shared = [this](const Key& key, std::int32_t epoch, const auto& records) {
        checks_.delivered(key, epoch, records);
    };
    constexpr HostId first = 700;
    const int count = 2 + cluster.world.pick(4);
    for (int i = 0; i < count; ++i)
        members_.push_back(std::make_unique<ShareConsumer>(cluster, unused_, checks_, first + i));
}

void ShareConsumers::start() {
    const std::int32_t partitions = cluster_.topics.find(ApplicationChecks::source)->second.second;
    for (std::int32_t i = 0; i < partitions; ++i) initialize(i);
}

void ShareConsumers::initialize(std::int32_t partition) {
    const auto [topic, partitions] = cluster_.topics.find(ApplicationChecks::source)->second;
    BrokerHost& broker = *cluster_.brokers.begin()->second;
    const std::size_t all = static_cast<std::size_t>(partitions);

    broker.coordinators().shared().initialize({topic, partition}, [this, partition, all](ErrorCode code) {
        if (code != ErrorCode::none)
            return cluster_.world.after(ms(20), [this, partition] { initialize(partition); });
        if (++initialized_ < all) return;
        for (const auto& member : members_) member->start();
    });
}

void ShareConsumers::inject_faults(Instant until) {
    World& world = cluster_.world;

    const Instant next = world.now() + world.between(ms(80), ms(900));
    if (next >= until) return;

    world.at(next, [this, until, &world] {
        ShareConsumer& member =
            *members_[static_cast<std::size_t>(world.pick(static_cast<int>(members_.size())))];
        if (!member.running() || world.percent(50)) {
            world.count("share consumers replaced");
            member.stop();
            member.start();
        } else {
            world.count("share consumers frozen");
            world.freeze(member.host());
            world.after(world.between(ms(100), ms(2000)),
                        [&world, host = member.host()] { world.thaw(host); });
        }

        inject_faults(until);
    });
}

void ShareConsumers::heal() {
    for (const auto& member : members_) cluster_.world.thaw(member->host());
}

} // namespace sim
