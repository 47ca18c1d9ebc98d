#include "ui/features/planning/plan_text.h"

#include "ui/core/models/event_text.h"
#include "ui/core/models/partition_text.h"
#include "ui/core/style/format.h"

#include <QCoreApplication>
#include <QRegularExpression>
#include <algorithm>
#include <set>

namespace ui {
namespace {

using namespace Qt::StringLiterals;

class PlanText {
    Q_DECLARE_TR_FUNCTIONS(ui::PlanText)

public:
    static QString refusal(const api::PlanRefusal& refusal);

    static QString topics(const std::vector<std::string>& names) {
        if (names.empty()) return tr("all topics");
        return names.size() == 1 ? qt(names.front())
                                 : tr("%Ln topic(s)", nullptr, static_cast<int>(names.size()));
    }

    static QString title(const api::change::Balance& change) {
        return tr("Balance %1").arg(topics(change.topics));
    }

    static QString title(const api::change::Drain& change) {
        const int count = static_cast<int>(change.brokers.size());
        const QString text = change.then_remove ? tr("Drain and remove broker(s) %1", nullptr, count)
                                                : tr("Drain broker(s) %1", nullptr, count);
        return text.arg(brokerList(change.brokers));
    }

    static QString title(const api::change::SetReplicationFactor& change) {
        return tr("Replication factor %1 for %2").arg(change.factor).arg(topics(change.topics));
    }

    static QString title(const api::change::MoveReplica& change) {
        return tr("Move %1").arg(partitionName(change.key));
    }

    static QString title(const api::change::MakeLeader& change) {
        return tr("Make broker %1 the leader of %2").arg(change.broker).arg(partitionName(change.key));
    }

    static QString title(const api::change::SetReplicas& change) {
        return tr("Assign %1 to %2").arg(partitionName(change.key), brokerList(change.replicas));
    }

    static QString title(const api::change::AddBrokers& change) {
        return tr("Add %n broker(s)", nullptr, static_cast<int>(change.azs.size()));
    }

    static QString title(const api::change::ReplaceBroker& change) {
        return tr("Move broker %1 to AZ %2").arg(change.broker).arg(qt(change.az));
    }

    /// "brokers 4, 7 in AZ a; broker 5 in AZ b".
    static QString newBrokers(const std::vector<api::NewBroker>& brokers) {
        std::map<std::string, std::vector<std::int32_t>> idsByAz;
        for (const api::NewBroker& broker : brokers) idsByAz[broker.az].push_back(broker.id);

        QStringList parts;
        for (const auto& [az, ids] : idsByAz) {
            parts << tr("broker(s) %1 in AZ %2", nullptr, static_cast<int>(ids.size()))
                         .arg(brokerList(ids), qt(az));
        }
        return parts.join(u"; "_s);
    }

    /// "4 in AZ a, 4 in AZ b".
    static QString newBrokerCounts(const std::vector<std::string>& azs) {
        QStringList parts;
        for (const std::string& az : std::set(azs.begin(), azs.end()))
            parts << tr("%1 in AZ %2").arg(std::ranges::count(azs, az)).arg(qt(az));
        return parts.join(u", "_s);
    }

    static QString effect(const api::ChangeEffect& effect) {
        const api::MoveCounts& counts = effect.counts;

        QStringList parts;
        if (!effect.added_brokers.empty()) parts << newBrokers(effect.added_brokers);
        if (counts.replicas > 0) parts << tr("%Ln replica(s) to copy", nullptr, counts.replicas);
        if (counts.dropped_replicas > 0)
            parts << tr("%Ln replica(s) to delete", nullptr, counts.dropped_replicas);
        if (counts.leaders > 0) parts << tr("%Ln new leader(s)", nullptr, counts.leaders);
        if (parts.isEmpty() && counts.partitions > 0) parts << partitionCountText(counts.partitions);
        return parts.join(u", "_s);
    }

    /// Rounds up, so that an estimate does not look more exact than it is.
    static QString roughDuration(std::int64_t ms) {
        const std::int64_t step = ms > 120'000 ? 60'000 : ms > 20'000 ? 5'000 : 1'000;
        const std::int64_t steps = std::max<std::int64_t>(1, (ms + step - 1) / step);
        return format::durationMs(steps * step);
    }

    static QString phase(api::PlanPhase phase) {
        switch (phase) {
        case api::PlanPhase::adding_brokers:
            return tr("Adding brokers");
        case api::PlanPhase::moving_replicas:
            return tr("Moving replicas");
        case api::PlanPhase::electing_leaders:
            return tr("Electing leaders");
        case api::PlanPhase::removing_brokers:
            return tr("Removing brokers");
        }
        return {};
    }
};

QString PlanText::refusal(const api::PlanRefusal& refusal) {
    using Reason = api::PlanRefusal::Reason;
    const QString key = refusal.partition ? partitionName(*refusal.partition) : QString();
    const QString broker = format::id(refusal.broker.value_or(-1));
    const QString name = qt(refusal.name);
    const QString value = format::number(refusal.value);
    const QString limit = format::number(refusal.limit);

    switch (refusal.reason) {
    case Reason::unknown_topic:
        return tr("Topic %1 does not exist.").arg(name);
    case Reason::unknown_partition:
        return tr("Partition %1 does not exist.").arg(key);
    case Reason::unknown_broker:
        if (key.isEmpty()) return tr("Broker %1 does not exist.").arg(broker);
        return tr("%1 cannot use broker %2, which does not exist.").arg(key, broker);
    case Reason::duplicate_partition:
        return tr("The plan lists %1 twice. Remove one of the entries.").arg(key);
    case Reason::duplicate_replica:
        return tr("%1 already has a replica on broker %2.").arg(key, broker);
    case Reason::no_replicas:
        if (key.isEmpty()) return tr("The replication factor must be at least 1.");
        return tr("%1 needs at least one replica.").arg(key);
    case Reason::not_a_replica:
        return tr("%1 has no replica on broker %2.").arg(key, broker);

    case Reason::topic_recreated:
        return tr("The plan is stale: the topic of %1 was re-created. Make a new plan.").arg(key);
    case Reason::assignment_changed:
        return tr("The plan is stale: %1 has other replicas now. Make a new plan.").arg(key);
    case Reason::broker_exists:
        return tr("The plan is stale: broker %1 already exists. Make a new plan.").arg(broker);

    case Reason::partition_offline:
        return tr("%1 has no leader to copy from. Start one of its brokers first.").arg(key);
    case Reason::partition_moving:
        return tr("%1 is already moving. Wait for that move, or cancel it.").arg(key);
    case Reason::broker_offline:
        return tr("%1 cannot use broker %2, which is offline.").arg(key, broker);
    case Reason::replica_offline:
        return tr("%1 has a replica on the offline broker %2. Start or drain that broker.").arg(key, broker);
    case Reason::needs_freed_space:
        return tr("%1 fits on broker %2 only after this plan has freed space there. Balance again then.")
            .arg(key, broker);
    case Reason::leader_out_of_sync:
        return tr("Broker %1 cannot lead %2 until its replica is in sync.").arg(broker, key);
    case Reason::size_unknown:
        return tr("The size of %1 has not been read, so it may not fit on broker %2.").arg(key, broker);
    case Reason::min_isr_unknown:
        return tr("%1 cannot lose a replica until its min.insync.replicas has been read.").arg(key);

    case Reason::broker_drained:
        return tr("%1 cannot use broker %2, which the plan drains.").arg(key, broker);
    case Reason::too_few_brokers:
        return tr("Too few brokers for %1: it needs %2, and %3 can be used. Add a broker first.")
            .arg(key, value, limit);
    case Reason::below_min_isr:
        return tr("%1 would have a replication factor of %2. Lower its min.insync.replicas of %3 first.")
            .arg(key, value, limit);
    case Reason::worse_az_spread:
        if (refusal.broker) {
            return tr("%1 would lose the AZ of broker %2. Add a broker there first. "
                      "To give up that AZ, stop its brokers and then drain them.")
                .arg(key, broker);
        }
        return tr("%1 would have %2 of its %n replica(s) in AZ %3. It needs a broker in another AZ.", nullptr,
                  static_cast<int>(refusal.limit))
            .arg(key, value, name);
    case Reason::disk_full:
        return tr("%1 would fill broker %2 to %3 %, and the limit is %4 %. Grow its storage first.")
            .arg(key, broker, value, limit);
    case Reason::drops_healthy_replica:
        return tr("%1 would lose a healthy replica. Move the failing one on broker %2 first.")
            .arg(key, broker);

    case Reason::not_local:
        return tr("Only a local cluster can add and remove brokers.");
    case Reason::broker_not_empty:
        return tr("Broker %1 cannot be removed while it has a replica of %2.").arg(broker, key);
    case Reason::last_broker_in_az:
        return tr("Broker %1 is the last one in AZ %2. Add a broker there first.").arg(broker, name);
    case Reason::invalid_layout:
        return tr("The cluster cannot have this layout: %1").arg(name);
    }
    return {};
}

} // namespace

QString planRefusalText(const api::PlanRefusal& refusal) {
    return PlanText::refusal(refusal);
}

QString placedBrokerText(const api::Placement::Broker& broker) {
    const QString name = broker.az.empty()
                             ? PlanText::tr("Broker %1").arg(broker.id)
                             : PlanText::tr("Broker %1 in AZ %2").arg(broker.id).arg(qt(broker.az));
    return broker.is_live ? name : PlanText::tr("%1 (offline)").arg(name);
}

QString plannedChangeTitle(const PlanDraft& draft, std::size_t index) {
    if (!draft.fixed)
        return std::visit([](const auto& change) { return PlanText::title(change); }, draft.changes[index]);

    const bool isRevert = draft.fixed->origin == FixedPlan::Origin::revert;
    return isRevert ? PlanText::tr("Revert the last plan") : draft.fixed->fileName;
}

QString plannedChangeDetail(const PlanPreview& preview, std::size_t index) {
    if (preview.refusal && preview.refusal->change == index) return planRefusalText(*preview.refusal);
    if (index >= preview.effects.size()) return PlanText::tr("Waits for the refused change above");
    if (preview.draft.fixed && !preview.plan.empty()) return planStepsText(preview);

    const api::PlacementChange* change = preview.draft.fixed ? nullptr : &preview.draft.changes[index];
    if (const auto* added = std::get_if<api::change::AddBrokers>(change))
        return PlanText::newBrokerCounts(added->azs);
    if (const auto* move = std::get_if<api::change::MoveReplica>(change))
        return PlanText::tr("from broker %1 to broker %2").arg(move->from).arg(move->to);
    if (const QString effect = PlanText::effect(preview.effects[index]); !effect.isEmpty()) return effect;

    const bool isBalanced = std::get_if<api::change::Balance>(change) && preview.leftOut.empty();
    return isBalanced ? PlanText::tr("Already balanced") : PlanText::tr("No replica moves");
}

QString planStepsText(const PlanPreview& preview) {
    const api::ClusterPlan& plan = preview.plan;
    QStringList sentences;

    if (!plan.added_brokers.empty())
        sentences << PlanText::tr("Adds %1.").arg(PlanText::newBrokers(plan.added_brokers));

    if (!plan.moves.empty()) {
        const auto internal = std::ranges::count_if(plan.moves, [&](const api::PartitionMove& move) {
            const auto* partition = preview.before.find_partition(move.key);
            return partition && partition->is_internal;
        });
        const QString partitions = partitionCountText(std::ssize(plan.moves), internal);
        const QString effect = PlanText::effect({api::count_moves(preview.before, plan), {}});
        sentences << PlanText::tr("Reassigns %1: %2.").arg(partitions, effect);
    }

    if (const int removed = static_cast<int>(plan.removed_brokers.size()); removed > 0) {
        sentences
            << PlanText::tr("Removes broker(s) %1.", nullptr, removed).arg(brokerList(plan.removed_brokers));
    }
    return sentences.join(u' ');
}

QString planCostText(const api::PlanCost& cost) {
    if (!cost.bytes) return PlanText::tr("The amount to copy is not known.");
    if (*cost.bytes == 0) return PlanText::tr("No data to copy.");

    const QString bytes = format::bytes(*cost.bytes);
    if (!cost.duration_ms) return PlanText::tr("%1 to copy.").arg(bytes);
    return PlanText::tr("%1 to copy, about %2.").arg(bytes, PlanText::roughDuration(*cost.duration_ms));
}

QString planWarningsText(const PlanPreview& preview, const api::PlanCost& cost) {
    QStringList lines;

    if (preview.isReplanned)
        lines << PlanText::tr("The cluster has changed, so the moves were planned again.");
    if (cost.is_throttle_too_low)
        lines << PlanText::tr("Producers write faster than this throttle, so the copy would never finish.");
    if (cost.has_unchecked_disks)
        lines << PlanText::tr("A broker does not report its free disk space. Check that the replicas fit.");

    if (const int count = static_cast<int>(preview.leftOut.size()); count > 0) {
        lines << PlanText::tr("%Ln partition(s) left out. %1", nullptr, count)
                     .arg(planRefusalText(preview.leftOut.front()));
    }
    return lines.join(u'\n');
}

QString survivalText(const api::Survival& survival) {
    if (survival.verdict == api::Survival::Verdict::yes) return {};
    if (survival.verdict == api::Survival::Verdict::unknown)
        return PlanText::tr("The cluster does not report enough to tell.");

    const QString lost = survival.broker ? PlanText::tr("broker %1").arg(*survival.broker)
                                         : PlanText::tr("AZ %1").arg(qt(survival.az));
    if (survival.loses_quorum)
        return PlanText::tr("Without %1, the controllers lose their quorum.").arg(lost);

    const int failed = static_cast<int>(survival.failed_partitions);
    return PlanText::tr("Without %1, writes with acks=all fail in %Ln partition(s).", nullptr, failed)
        .arg(lost);
}

QString newRiskText(const api::Survival& now, api::Survival after) {
    if (after.verdict != api::Survival::Verdict::no) return {};
    if (now.verdict != api::Survival::Verdict::no) return survivalText(after);

    if (now.loses_quorum) after.loses_quorum = false;
    const bool isWorse = after.loses_quorum || after.failed_partitions > now.failed_partitions;
    return isWorse ? survivalText(after) : QString();
}

QString planStateText(const api::PlanProgress& progress) {
    switch (progress.state) {
    case api::PlanState::running:
        return progress.is_blocked ? PlanText::tr("Plan blocked") : PlanText::phase(progress.phase);
    case api::PlanState::paused:
        return PlanText::tr("Plan paused");
    case api::PlanState::interrupted:
        return PlanText::tr("Plan interrupted");
    case api::PlanState::cancelling:
        return PlanText::tr("Cancelling the plan");
    case api::PlanState::cancelled:
        return PlanText::tr("Plan cancelled");
    case api::PlanState::completed:
        return PlanText::tr("Plan completed");
    case api::PlanState::failed:
        return PlanText::tr("Plan failed");
    }
    return {};
}

QString planProgressText(const api::PlanProgress& progress) {
    QStringList lines;

    if (!progress.added_brokers.empty())
        lines << PlanText::tr("New brokers: %1").arg(brokerList(progress.added_brokers));
    if (!progress.removed_brokers.empty()) {
        const bool isDone = progress.state == api::PlanState::completed;
        const QString text =
            isDone ? PlanText::tr("Removed brokers: %1") : PlanText::tr("Brokers to remove: %1");
        lines << text.arg(brokerList(progress.removed_brokers));
    }

    if (progress.moves > 0) {
        lines << PlanText::tr("%1 of %Ln partition(s) done", nullptr, progress.moves)
                     .arg(format::number(progress.moves_done));
    }
    if (progress.moves_skipped > 0)
        lines << PlanText::tr("%Ln partition(s) skipped", nullptr, progress.moves_skipped);

    if (progress.bytes.value_or(0) > 0) {
        lines << PlanText::tr("%1 of %2 copied")
                     .arg(format::bytes(progress.bytes_copied), format::bytes(*progress.bytes));
    }
    if (progress.remaining_ms && progress.state == api::PlanState::running)
        lines << PlanText::tr("About %1 left").arg(PlanText::roughDuration(*progress.remaining_ms));
    return lines.join(u'\n');
}

int planPercentDone(const api::PlanProgress& progress) {
    if (progress.moves == 0) return progress.state == api::PlanState::completed ? 100 : 0;
    if (progress.moves_done == progress.moves) return 100;

    const std::int64_t bytes = progress.bytes.value_or(0);
    const std::int64_t percent =
        bytes > 0 ? 100 * progress.bytes_copied / bytes : 100 * progress.moves_done / progress.moves;
    return static_cast<int>(std::clamp<std::int64_t>(percent, 0, 99));
}

QString withLineBreakHints(QString text) {
    static const QRegularExpression longWord(uR"((\S{22})(?=\S))"_s);
    constexpr QChar zeroWidthSpace{0x200b};

    return text.replace(longWord, uR"(\1)"_s + zeroWidthSpace);
}

} // namespace ui
