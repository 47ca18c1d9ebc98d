#include "sim/cluster_checks.h"

#include "kafka/metadata/controller/leadership.h"

#include <algorithm>
#include <fmt/format.h>

namespace sim {

namespace {

const Record* at(const BrokerHost& broker, const Key& key, Offset offset) {
    const auto log = broker.disk().find(key);
    if (log == broker.disk().end() || offset < Offset(0) || offset >= log->second.log_end()) return nullptr;
    return &log->second.records()[static_cast<std::size_t>(offset.value)];
}

} // namespace

void ClusterChecks::led(BrokerHost& broker, const Key& key, const replica::Leader& leader) {
    CommittedLog& committed_log = committed_logs_[key];
    const auto [known, fresh] = committed_log.leaders.try_emplace(leader.epoch().value, broker.host());
    if (known->second != broker.host()) {
        return violate(fmt::format("partition {} epoch {} has two leaders: {} and {}", key.second,
                                   leader.epoch().value, known->second, broker.host()));
    }
    if (!fresh) return;

    cluster_.world.count("leaders");
    if (unclean_ && leader.assignment().recovering) cluster_.world.count("unclean elections");

    // A new leader must have everything that was committed in earlier epochs.
    const auto later = std::ranges::lower_bound(committed_log.committed_in, leader.epoch());
    const auto needed = later - committed_log.committed_in.begin();
    for (std::ptrdiff_t i = 0; i < needed; ++i) {
        const Record* record = at(broker, key, Offset(i));
        if (!record || !(*record == committed_log.records[static_cast<std::size_t>(i)])) {
            return violate(fmt::format("{} leads partition {} in epoch {} without the committed record at {}",
                                       broker.host(), key.second, leader.epoch().value, i));
        }
    }
}

void ClusterChecks::committed(BrokerHost& broker, const Key& key, Offset from, Offset to) {
    if (unclean_) return;

    CommittedLog& committed_log = committed_logs_[key];
    const replica::Leader* leader = broker.leader_of(key);
    for (Offset offset = from; offset < to; offset += 1) {
        const Record* record = at(broker, key, offset);
        const auto index = static_cast<std::size_t>(offset.value);
        if (!record || index > committed_log.records.size()) {
            return violate(fmt::format("{} commits offset {} of partition {} beyond the end of the log",
                                       broker.host(), offset.value, key.second));
        }

        if (index == committed_log.records.size()) {
            committed_log.records.push_back(*record);
            committed_log.committed_in.push_back(leader ? leader->epoch() : base::no_epoch);
            ++commits_;
            if (const auto* topic = broker.image().topic(key.first))
                cluster_.on_record(topic->name, key.second, *record);
            check_copies(broker, key, offset);
        } else if (!(committed_log.records[index] == *record)) {
            return violate(fmt::format("{} commits a different record at offset {} of partition {}",
                                       broker.host(), offset.value, key.second));
        }
    }

    const ControllerHost* active = controller();
    if (!active) return;
    const auto* info = active->core().image().partition(key.first, base::PartitionIndex(key.second));
    if (info) check_members(active->core().image(), key, *info);
}

void ClusterChecks::check_copies(const BrokerHost& broker, const Key& key, Offset offset) {
    // An isolated leader may commit after its followers have learned of the topic's deletion.
    if (cluster_.deleted_topics.contains(key.first)) return;

    // A copy that a follower later lost still counts, because the leader cannot know about the loss. The
    // fault injector never loses more copies than min.insync.replicas tolerates.
    const Record* record = at(broker, key, offset);
    std::int32_t copies = 0;
    for (const auto& [host, other] : cluster_.brokers) {
        const auto log = other->disk().find(key);
        if (record && log != other->disk().end() && log->second.ever_had(offset, *record)) ++copies;
    }

    if (copies < cluster_.min_isr) {
        violate(fmt::format("{} commits offset {} of partition {}, which only {} brokers have", broker.host(),
                            offset.value, key.second, copies));
    }
}

void ClusterChecks::acknowledged(BrokerHost& broker, const Key& key, Offset offset) {
    if (unclean_) return;
    const Record* record = at(broker, key, offset);
    const CommittedLog& committed_log = committed_logs_[key];
    const auto index = static_cast<std::size_t>(offset.value);
    if (!record || index >= committed_log.records.size() || !(committed_log.records[index] == *record)) {
        violate(fmt::format("{} acknowledged offset {} of partition {}, which is not committed",
                            broker.host(), offset.value, key.second));
    }
}

void ClusterChecks::decided() {
    for (const auto& [host, candidate] : cluster_.controllers)
        if (candidate->active()) newest_ = std::max(newest_, candidate->epoch());

    const ControllerHost* active = controller();
    if (!active) return;

    const metadata::ClusterImage& image = active->core().image();
    if (const auto broken = metadata::broken_invariant(image)) return violate(*broken);

    for (const auto& [name, topic] : image.topics()) {
        for (std::size_t i = 0; i < topic.partitions.size(); ++i) {
            const Key key{topic.id, static_cast<std::int32_t>(i)};
            check_members(image, key, topic.partitions[i]);
            check_eligible_replicas_kept(image, key, topic.partitions[i]);
        }
    }
}

/// While the ISR is below its minimum, a replica with all committed records must stay in the ISR or the ELR,
/// so that an eligible leader remains after the next failure.
void ClusterChecks::check_eligible_replicas_kept(const metadata::ClusterImage& image, const Key& key,
                                                 const metadata::PartitionInfo& info) {
    using metadata::contains;
    Membership& known = known_[key];
    if (known.controller == newest_ && known.partition_epoch == info.partition_epoch) return;

    const auto epoch_of = [&](BrokerId id) {
        const auto* broker = image.broker(id);
        return broker ? broker->epoch : -1;
    };

    const bool next = known.controller == newest_ && known.partition_epoch + 1 == info.partition_epoch;
    const bool under = static_cast<std::int32_t>(info.isr.size()) < cluster_.min_isr;
    if (next && under && !info.recovering) {
        for (const auto& [id, epoch] : known.members) {
            if (contains(info.replicas, id) && !contains(info.isr, id) && !contains(info.elr, id) &&
                epoch_of(id) == epoch) {
                violate(fmt::format(
                    "{} has all committed records of partition {} but is in neither the ISR nor the ELR",
                    id.value, key.second));
            }
        }
    }

    known = {newest_, info.partition_epoch, {}};
    for (const metadata::Replicas* list : {&info.isr, &info.elr})
        for (const BrokerId id : *list) known.members.emplace(id, epoch_of(id));
}

void ClusterChecks::check_members(const metadata::ClusterImage& image, const Key& key,
                                  const metadata::PartitionInfo& info) {
    const CommittedLog& committed_log = committed_logs_[key];
    if (committed_log.records.empty()) return;

    const auto last = static_cast<std::int64_t>(committed_log.records.size()) - 1;
    const auto check = [&](BrokerId id, std::string_view list) {
        // The controller cannot know the state of a broker's disk until the broker has registered again.
        const BrokerHost& broker = *cluster_.brokers.at(id.value);
        const auto* registered = image.broker(id);
        if (!broker.up() || !registered || registered->epoch != broker.epoch()) return;

        const Record* record = at(broker, key, Offset(last));
        if (!record || !(*record == committed_log.records.back())) {
            violate(fmt::format("{} is in the {} of partition {} without the committed record at {}",
                                id.value, list, key.second, last));
        }
    };

    for (const BrokerId id : info.isr) check(id, "ISR");
    for (const BrokerId id : info.elr) check(id, "eligible leader replicas");
}

const ControllerHost* ClusterChecks::controller() const {
    for (const auto& [host, candidate] : cluster_.controllers)
        if (candidate->active() && candidate->epoch() == newest_) return candidate.get();
    return nullptr;
}

void ClusterChecks::consumed(const Key& key, Offset from, const std::vector<Record>& records) {
    if (unclean_) return;
    const CommittedLog& committed_log = committed_logs_[key];
    for (std::size_t i = 0; i < records.size(); ++i) {
        const std::size_t index = static_cast<std::size_t>(from.value) + i;
        if (index >= committed_log.records.size() || !(committed_log.records[index] == records[i])) {
            return violate(fmt::format("a consumer read a different record at offset {} of partition {}",
                                       index, key.second));
        }
    }
}

void ClusterChecks::audit() {
    const ControllerHost* active = controller();
    if (!active) return violate("no controller is active after all faults healed");
    if (const std::string wrong = active->check(); !wrong.empty()) return violate(wrong);

    const metadata::ClusterImage& image = cluster_.brokers.begin()->second->image();
    for (const auto& [host, broker] : cluster_.brokers) {
        if (!broker->up()) return violate(fmt::format("{} did not come back", host));
        if (!broker->image().same_content(image))
            return violate(fmt::format("{} has a different metadata image", host));
    }

    if (image.topics().empty()) return violate("the topic was never created");
    for (const auto& [name, topic] : image.topics()) {
        for (std::size_t i = 0; i < topic.partitions.size(); ++i)
            audit_partition(image, {topic.id, static_cast<std::int32_t>(i)});
    }
}

void ClusterChecks::audit_partition(const metadata::ClusterImage& image, const Key& key) {
    const auto& info = *image.partition(key.first, base::PartitionIndex(key.second));
    if (info.leader == base::no_broker) return violate(fmt::format("partition {} has no leader", key.second));
    if (info.isr.size() != info.replicas.size()) {
        return violate(fmt::format("{} of {} replicas of partition {} are in sync", info.isr.size(),
                                   info.replicas.size(), key.second));
    }
    if (!info.adding.empty() || !info.removing.empty())
        return violate(fmt::format("the reassignment of partition {} did not end", key.second));

    const BrokerHost& leader = *cluster_.brokers.at(info.leader.value);
    const replica::Leader* core = leader.leader_of(key);
    if (!core) return violate(fmt::format("{} does not lead partition {}", info.leader.value, key.second));

    const auto& records = leader.disk().at(key).records();
    const CommittedLog& committed_log = committed_logs_[key];
    if (core->high_watermark().value != static_cast<std::int64_t>(records.size())) {
        return violate(fmt::format("partition {} has committed {} of {} records", key.second,
                                   core->high_watermark().value, records.size()));
    }
    if (!unclean_ && committed_log.records != records)
        return violate(fmt::format("partition {} has lost or changed committed records", key.second));

    for (const BrokerId id : info.replicas) {
        const DataLog& log = cluster_.brokers.at(id.value)->disk().at(key);
        const std::int64_t start = log.log_start().value;
        if (log.records().size() != records.size() ||
            !std::equal(records.begin() + start, records.end(), log.records().begin() + start))
            return violate(fmt::format("{} has a different log for partition {}", id.value, key.second));
    }

    if (!image.topic(key.first)->name.starts_with("__")) audit_sequences(key, records);
}

void ClusterChecks::audit_sequences(const Key& key, const std::vector<Record>& records) {
    std::map<std::pair<std::int64_t, std::int16_t>, std::int32_t> next;
    for (const Record& record : records) {
        if (record.producer >= 0 && !record.marker() &&
            record.sequence != next[{record.producer, record.producer_epoch}]++) {
            violate(fmt::format("partition {} has a gap or a duplicate of producer {} at sequence {}",
                                key.second, record.producer, record.sequence));
        }
    }
}

} // namespace sim
