// Invariant: every member of the ISR and of the ELR has all committed records, so electing one loses nothing.
// The leader maintains this for the ISR (replica/leader.cpp), and this file for the ELR (KIP-966):
//
// - A replica enters the ELR when it leaves an ISR that is then below min ISR.
// - The ELR is cleared when the ISR reaches min ISR, because the high watermark then advances without it.
// - A replica leaves the ELR after an unclean shutdown, because it may have lost unsynced records.
// - An unclean election clears the ELR and makes the new leader the only ISR member. Its log now defines what
//   is committed, and the others may diverge from it.

#include "kafka/metadata/controller/partition_change.h"

#include "base/planted.h"

#include <algorithm>

namespace metadata {
namespace {

class Change {
public:
    Change(const PartitionInfo& now, PartitionTarget target, const TopicRules& rules,
           const BrokerRules& brokers)
        : current_(now), target_(std::move(target)), rules_(rules), brokers_(brokers), elr_(now.elr) {}

    /// The order matters: the election needs the final replicas, and the record needs the election's result.
    PartitionChangeRecord run() {
        complete_reassignment();
        find_eligible();
        elect();

        write_leader();
        write_isr();
        write_last_known_elr();
        write_assignment();
        write_recovery();
        return std::move(record_);
    }

private:
    /// The old replicas are removed only when every remaining replica is in the ISR, so the partition has its
    /// full new replication factor at that moment. A removed leader is replaced in the same record.
    void complete_reassignment() {
        if (target_.adding.empty() && target_.removing.empty()) return;

        const Replicas isr = without(target_.isr, target_.removing);
        const Replicas replicas = without(target_.replicas, target_.removing);
        if (isr.empty() || replicas.empty()) return;
        const auto in_isr = [&](BrokerId id) { return contains(isr, id); };
        if (!std::ranges::all_of(replicas, in_isr)) return;

        target_.isr = isr;
        target_.replicas = replicas;
        target_.adding.clear();
        target_.removing.clear();
    }

    /// The high watermark does not advance while the ISR is below min ISR, so a replica that leaves the ISR
    /// then still has every committed record.
    void find_eligible() {
        if (!rules_.eligible_replicas || target_.isr.size() >= static_cast<std::size_t>(rules_.min_isr)) {
            elr_.clear();
            return;
        }

        for (const BrokerId id : current_.isr)
            if (!contains(elr_, id)) elr_.push_back(id);
        std::erase_if(elr_, [&](BrokerId id) {
            const bool unclean = id == target_.unclean_shutdown && !RIPARIUM_PLANTED(unclean_stays_eligible);
            return contains(target_.isr, id) || unclean || !contains(target_.replicas, id);
        });
        std::ranges::sort(elr_);
    }

    bool may_lead_clean(BrokerId id) const {
        // An ELR member leads only if the ISR is empty, because it becomes the only ISR member.
        const bool isr_is_empty = target_.isr.empty() || RIPARIUM_PLANTED(elects_beside_isr);
        const bool has_all = RIPARIUM_PLANTED(elects_anybody) || contains(target_.isr, id) ||
                             (isr_is_empty && contains(elr_, id));
        return has_all && brokers_.may_lead(id);
    }

    /// A partition's only replica can lead again without a log comparison.
    BrokerId recovery_leader() const {
        const bool alone = target_.replicas.size() == 1 && brokers_.may_lead(target_.replicas.front());
        return alone ? target_.replicas.front() : target_.recovery_leader;
    }

    void elect() {
        leader_ = clean_leader();
        if (leader_ == base::no_broker && recovery_leader() != base::no_broker)
            elect_unclean_leader(recovery_leader());
        if (leader_ == current_.leader || !contains(elr_, leader_)) return;
        target_.isr = {leader_};
        std::erase(elr_, leader_);
    }

    BrokerId clean_leader() const {
        if (target_.replicas.empty()) return base::no_broker;
        const BrokerId preferred = target_.replicas.front();
        if (target_.election == Election::preferred && may_lead_clean(preferred)) return preferred;
        if (may_lead_clean(current_.leader)) return current_.leader;
        const auto found =
            std::ranges::find_if(target_.replicas, [this](BrokerId id) { return may_lead_clean(id); });
        return found == target_.replicas.end() ? base::no_broker : *found;
    }

    void elect_unclean_leader(BrokerId id) {
        leader_ = id;
        target_.isr = {id};
        elr_.clear();
        target_.recovering = true;
        elected_uncleanly_ = true;
    }

    void write_leader() {
        const auto stays = [this](BrokerId id) { return contains(target_.replicas, id); };
        // Bump the leader epoch so that a removed replica notices its removal.
        const bool removes = !std::ranges::all_of(current_.replicas, stays);
        if (leader_ != current_.leader || removes) record_.leader = leader_.value;
    }

    void write_isr() {
        if (elr_ != current_.elr) record_.eligible_leader_replicas = to_wire_ids(elr_);
        // Without ELR, the last ISR members stay in the ISR while offline, because they have all committed
        // records.
        if (target_.isr.empty() && !rules_.eligible_replicas) return;
        if (target_.isr != current_.isr) record_.isr = to_wire_ids(target_.isr);
    }

    void write_last_known_elr() {
        const Replicas known = last_known_elr();
        if (known != current_.last_known_elr) record_.last_known_elr = to_wire_ids(known);
    }

    /// Keeps the replicas that had every committed record when they shut down uncleanly, until the ISR is at
    /// its minimum again (KIP-966). As in Apache Kafka, an offline partition lists its last leader first.
    Replicas last_known_elr() const {
        if (!rules_.eligible_replicas || elected_uncleanly_ ||
            target_.isr.size() >= static_cast<std::size_t>(rules_.min_isr))
            return {};

        Replicas known;
        const auto add = [&](BrokerId id) {
            if (contains(target_.replicas, id) && !contains(target_.isr, id) && !contains(known, id))
                known.push_back(id);
        };

        if (leader_ == base::no_broker) add(current_.leader);
        for (const BrokerId id : current_.last_known_elr)
            if (leader_ == base::no_broker || !contains(elr_, id)) add(id);
        if (contains(current_.isr, target_.unclean_shutdown) ||
            contains(current_.elr, target_.unclean_shutdown))
            add(target_.unclean_shutdown);
        return known;
    }

    void write_assignment() {
        if (target_.replicas != current_.replicas) {
            record_.replicas = to_wire_ids(target_.replicas);
            record_.directories.emplace();
            for (const BrokerId id : target_.replicas) record_.directories->push_back(directory_of(id));
        }
        if (target_.removing != current_.removing) record_.removing_replicas = to_wire_ids(target_.removing);
        if (target_.adding != current_.adding) record_.adding_replicas = to_wire_ids(target_.adding);
    }

    base::Uuid directory_of(BrokerId id) const {
        const auto found = std::ranges::find(current_.replicas, id);
        const auto position = static_cast<std::size_t>(found - current_.replicas.begin());
        return position < current_.directories.size() && found != current_.replicas.end()
                   ? current_.directories[position]
                   : brokers_.directory(id);
    }

    void write_recovery() {
        if (target_.recovering != current_.recovering)
            record_.leader_recovery_state = target_.recovering ? 1 : 0;
    }

    const PartitionInfo& current_;
    PartitionTarget target_;
    const TopicRules& rules_;
    const BrokerRules& brokers_;
    Replicas elr_;
    BrokerId leader_ = base::no_broker;
    bool elected_uncleanly_ = false;
    PartitionChangeRecord record_;
};

bool changes_nothing(const PartitionChangeRecord& r) {
    return !r.isr && !r.eligible_leader_replicas && !r.last_known_elr && !r.replicas &&
           !r.removing_replicas && !r.adding_replicas && !r.directories &&
           r.leader == PartitionChangeRecord::no_leader_change && r.leader_recovery_state < 0;
}

} // namespace

std::optional<PartitionChangeRecord> change_partition(TopicId topic, PartitionIndex index,
                                                      const PartitionInfo& now, PartitionTarget target,
                                                      const TopicRules& topic_rules,
                                                      const BrokerRules& brokers) {
    PartitionChangeRecord record = Change(now, std::move(target), topic_rules, brokers).run();
    if (changes_nothing(record)) return std::nullopt;
    record.topic_id = topic;
    record.partition_id = index.value;
    return record;
}

void apply_change(PartitionInfo& p, const PartitionChangeRecord& r) {
    if (r.isr) p.isr = to_replicas(*r.isr);
    if (r.replicas) p.replicas = to_replicas(*r.replicas);
    if (r.adding_replicas) p.adding = to_replicas(*r.adding_replicas);
    if (r.removing_replicas) p.removing = to_replicas(*r.removing_replicas);
    if (r.eligible_leader_replicas) p.elr = to_replicas(*r.eligible_leader_replicas);
    if (r.last_known_elr) p.last_known_elr = to_replicas(*r.last_known_elr);
    if (r.directories) p.directories = *r.directories;
    if (r.leader_recovery_state >= 0) p.recovering = r.leader_recovery_state == 1;

    if (r.leader != PartitionChangeRecord::no_leader_change) {
        p.leader = BrokerId(r.leader);
        p.leader_epoch.value += 1;
    }
    p.partition_epoch += 1;
}

bool contains(const Replicas& replicas, BrokerId id) {
    return std::ranges::find(replicas, id) != replicas.end();
}

Replicas without(const Replicas& replicas, const Replicas& dropped) {
    Replicas left;
    std::ranges::copy_if(replicas, std::back_inserter(left),
                         [&](BrokerId id) { return !contains(dropped, id); });
    return left;
}

} // namespace metadata
