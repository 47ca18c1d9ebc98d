#include "ui/cluster/canvas/canvas_state.h"

#include "analysis/figures.h"
#include "analysis/reassignments.h"
#include "analysis/summary.h"
#include "api/rows/internal.h"
#include "ui/cluster/canvas/broker_bars.h"
#include "ui/cluster/planner/plan_preview.h"
#include "ui/core/bridge/data_status.h"
#include "ui/core/bridge/internal_items.h"
#include "ui/core/models/count_text.h"
#include "ui/core/models/translated.h"
#include "ui/core/style/format.h"
#include "ui/core/style/state_labels.h"

#include <QCoreApplication>
#include <algorithm>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

struct CanvasText {
    Q_DECLARE_TR_FUNCTIONS(ui::CanvasText)
};

/// What the reassignments in progress mean for one broker.
struct BrokerTransfers {
    int incoming = 0, outgoing = 0, stuck = 0;
    double copiedSum = 0;
    bool isProgressKnown = true;
    api::StuckMove stuckCause;
};

std::vector<std::int32_t> replicasMissingFrom(std::vector<std::int32_t> ids,
                                              const std::vector<std::int32_t>& others) {
    std::erase_if(ids, [&](std::int32_t id) { return api::contains(others, id); });
    return ids;
}

class CanvasStateBuilder {
public:
    CanvasStateBuilder(const api::RowStore& rows, const CanvasOptions& options)
        : rows_(rows), options_(options), reach_(rows), areTopicsKnown_(api::are_topics_known(rows)) {}

    CanvasState build() {
        state_.topic = options_.topic;
        state_.timeMs = options_.timeMs;
        state_.isPast = options_.isPast;
        state_.isExternal = rows_.cluster.external.has_value();
        state_.links = rows_.links;

        addAzs();
        addControllers();
        for (const auto& [id, counts] : api::replica_counts_by_broker(rows_))
            addBroker(rows_.brokers.at({id}), counts);
        addNewBrokers(options_.startingBrokers);
        if (options_.preview) addPlannedBrokers(options_.preview->plan);

        countReplicas();
        addTransfers();
        addTopic();
        addBrokerBars(state_, rows_, options_);

        summarizeAzs();
        return std::move(state_);
    }

private:
    CanvasBroker* findBroker(std::int32_t id) {
        const auto found = state_.brokers.find(id);
        return found == state_.brokers.end() ? nullptr : &found->second;
    }

    void addAzs() {
        if (state_.isExternal) return; // Its racks are those of its nodes.

        for (const auto& [name, row] : rows_.azs) {
            CanvasAz& az = state_.azs[name];
            az.subnet = qt(row.subnet);
            if (row.cut) az.cutOff = {CanvasText::tr("Cut off")};
        }

        for (const auto& [key, fault] : rows_.faults) {
            if (fault.kind != api::FaultKind::az_cut) continue;

            const qint64 seconds = std::max<qint64>(0, (options_.timeMs - fault.since_ms) / 1000);
            const QString withTime =
                CanvasText::tr("Cut off for %1").arg(format::durationMs(std::max<qint64>(1, seconds) * 1000));
            state_.azs[fault.az].cutOff = {withTime, CanvasText::tr("Cut off")};
        }
    }

    /// Kafka reports no rack for a dedicated controller, which must not take a column from the brokers.
    void addControllers() {
        state_.controllers = rows_.controllers;
        for (const auto& [key, row] : rows_.controllers) {
            auto& group = row.az.empty() ? state_.racklessControllers : state_.azs[row.az].controllers;
            group.push_back(key.id);
        }
    }

    CanvasBroker& placeBroker(std::int32_t id, const std::string& az) {
        state_.azs[az].brokers.push_back(id);

        CanvasBroker& broker = state_.brokers[id];
        broker.id = id;
        broker.az = az;
        broker.topic = qt(options_.topic);
        broker.bytesIn = broker.bytesOut = format::none;
        return broker;
    }

    QString stateLabel(const api::BrokerRow& row, bool isCutOff) const {
        const auto recovery =
            std::ranges::find(rows_.cluster.recoveries, row.id, &api::BrokerRecovery::broker);
        if (recovery != rows_.cluster.recoveries.end() && !isCutOff) {
            if (recovery->step == api::RecoveryStep::catching_up)
                return recovery->new_volume ? CanvasText::tr("refilling") : CanvasText::tr("catching up");
            return recovery->step == api::RecoveryStep::replacing ? CanvasText::tr("replacing")
                                                                  : CanvasText::tr("awaits replacement");
        }

        // Without a quorum nobody fences an unreachable broker, so its row still says "online".
        if (row.state == api::NodeState::offline || (isCutOff && row.state == api::NodeState::fenced))
            return displayName(row.state);
        if (row.frozen) return CanvasText::tr("frozen");
        return isCutOff ? CanvasText::tr("unreachable") : displayName(row.state);
    }

    void addBroker(const api::BrokerRow& row, const api::ReplicaCounts& counts) {
        CanvasBroker& broker = placeBroker(row.id, row.az);
        broker.address = qt(row.address);
        if (areTopicsKnown_) broker.counts = counts;
        broker.areReplicasKnown = !api::is_unsupported(rows_.cluster, api::DataKind::replica_lists);

        const bool isCutOff = !state_.azs[row.az].cutOff.isEmpty();
        const bool isDown =
            row.state == api::NodeState::offline && rows_.cluster.state == api::ClusterState::running;
        const bool hasFailed = isDown || isCutOff || row.frozen;
        broker.isOnline = row.state == api::NodeState::online && !hasFailed;
        broker.state = stateLabel(row, isCutOff);
        broker.stateColors = hasFailed ? &style::colors().bad : &stateColors(row.state);

        if (broker.isOnline && isBytesInKnown(rows_.cluster))
            broker.bytesIn = format::byteRate(row.bytes_in_rate);
        if (broker.isOnline && isBytesOutKnown(rows_.cluster))
            broker.bytesOut = format::byteRate(row.bytes_out_rate);
        addDisk(broker, row);
    }

    void addDisk(CanvasBroker& broker, const api::BrokerRow& row) const {
        const std::optional<std::int64_t> used = knownDiskUsed(rows_.cluster, row);
        const QString usedText = used ? format::bytes(*used) : QString(format::none);
        const double usage = used ? api::disk_usage(row) : 0;
        if (row.disk_size > 0)
            broker.disk << CanvasText::tr("disk %1 of %2").arg(usedText, format::bytes(row.disk_size));
        broker.disk << CanvasText::tr("disk %1").arg(used && row.disk_size > 0 ? format::percent(usage)
                                                                               : usedText);

        if (row.disk == api::DiskState::full)
            broker.notes.push_back({{CanvasText::tr("disk full"), u"!"_s}, &style::colors().bad});
        else if (row.disk == api::DiskState::failed)
            broker.notes.push_back({{CanvasText::tr("disk failed"), u"!"_s}, &style::colors().bad});
        else if (row.volume_full)
            broker.notes.push_back({{CanvasText::tr("volume full"), u"!"_s}, &style::colors().bad});
        else if (const style::StateColors* alert = diskAlert(usage))
            broker.notes.push_back({{broker.disk.last(), u"!"_s}, alert});
    }

    void addNewBrokers(const std::vector<api::NewBroker>& brokers) {
        for (const api::NewBroker& added : brokers) {
            if (findBroker(added.id)) continue; // The preview is older than the rows.
            if (!state_.azs.contains(added.az)) state_.azs[added.az].isPlanned = true;

            CanvasBroker& broker = placeBroker(added.id, added.az);
            broker.membership = CanvasBroker::Membership::joins;
            broker.state = CanvasText::tr("planned");
            broker.stateColors = &style::colors().info;
        }
    }

    void addPlannedBrokers(const api::ClusterPlan& plan) {
        addNewBrokers(plan.added_brokers);
        for (const std::int32_t id : plan.removed_brokers) {
            if (CanvasBroker* broker = findBroker(id)) {
                broker->membership = CanvasBroker::Membership::leaves;
                broker->notes.push_back({{CanvasText::tr("to be removed")}, &style::colors().neutral});
            }
        }
    }

    void countReplicas() {
        std::string_view topic;
        bool isHidden = false;
        for (const auto& [key, row] : rows_.partitions) {
            if (std::exchange(topic, key.topic) != key.topic) isHidden = isTopicHidden(topic);

            if (isHidden) continue;

            for (const std::int32_t id : row.replicas) {
                const api::ReplicaState state = api::replica_state(row, id, reach_);
                if (CanvasBroker* broker = findBroker(id))
                    ++broker->replicaStates[static_cast<std::size_t>(state)];
            }
        }
    }

    void addTransfers() {
        std::map<std::int32_t, BrokerTransfers> transfers;
        for (const api::OngoingMove& move : api::ongoing_moves(rows_)) {
            for (const std::int32_t id : move.removing) ++transfers[id].outgoing;

            for (const std::int32_t id : move.adding) {
                BrokerTransfers& target = transfers[id];
                const std::optional<double> copied = api::fraction_copied(rows_.partitions.at(move.key), id);
                ++target.incoming;
                target.copiedSum += copied.value_or(0);
                target.isProgressKnown &= copied.has_value();

                if (!move.stuck) continue;
                ++target.stuck;
                target.stuckCause = *move.stuck;
            }
        }

        for (auto& [id, broker] : state_.brokers) addTransferNotes(broker, transfers[id]);
    }

    static void addTransferNotes(CanvasBroker& broker, const BrokerTransfers& transfers) {
        const style::Colors& c = style::colors();
        if (transfers.stuck > 0) {
            const QString stuck = CanvasText::tr("%n stuck move(s)", nullptr, transfers.stuck);
            broker.notes.push_back(
                {{stuck + u": "_s + translated(api::stuck_text(transfers.stuckCause)), stuck, u"!"_s},
                 &c.warning});
        }

        if (transfers.incoming > 0) {
            const QString copying = CanvasText::tr("copying %n replica(s)", nullptr, transfers.incoming);
            Wordings text{copying, CanvasText::tr("copying %1").arg(transfers.incoming),
                          u"↓%1"_s.arg(transfers.incoming)};
            if (transfers.isProgressKnown) {
                broker.copied = transfers.copiedSum / transfers.incoming;
                text.prepend(copying + u" · "_s + format::percent(*broker.copied));
            }
            broker.notes.push_back({text, &c.info});
        }

        if (transfers.outgoing > 0) {
            const QString leaving = CanvasText::tr("%n replica(s) leaving", nullptr, transfers.outgoing);
            broker.notes.push_back({{leaving, u"↑%1"_s.arg(transfers.outgoing)}, &c.neutral});
        }

        // Such a replica need not be catching up: it may have no leader, or be unable to reach it.
        const int behind = broker.replicaStates[static_cast<std::size_t>(api::ReplicaState::catching_up)];
        if (behind > transfers.incoming) {
            broker.notes.push_back(
                {{CanvasText::tr("%1 out of sync").arg(format::number(behind)), u"!"_s}, &c.warning});
        }
    }

    void addTopic() {
        if (options_.topic.empty()) return;

        std::map<std::int32_t, const api::PartitionMove*> planned;
        if (options_.preview) {
            for (const api::PartitionMove& move : options_.preview->plan.moves)
                if (move.key.topic == options_.topic) planned[move.key.partition] = &move;
        }

        for (auto it = rows_.partitions.lower_bound({options_.topic, 0});
             it != rows_.partitions.end() && it->first.topic == options_.topic; ++it) {
            const auto move = planned.find(it->first.partition);
            addPartition(it->second, move == planned.end() ? nullptr : move->second);
        }
        for (auto& [id, broker] : state_.brokers) addTruncationNote(broker);
    }

    /// A card with chips has no room for the hatched tails.
    static void addTruncationNote(CanvasBroker& broker) {
        std::int64_t records = 0;
        for (const CanvasReplica& replica : broker.replicas)
            records += replica.log ? replica.log->divergent : 0;
        if (records > 0) broker.notes.push_back({{truncationText(records), u"!"_s}, &style::colors().bad});
    }

    void addPartition(const api::PartitionRow& row, const api::PartitionMove* planned) {
        using Move = CanvasReplica::Move;
        const api::Placement::Partition* after =
            planned ? options_.preview->after.find_partition(row.key) : nullptr;

        const auto add = [&](std::int32_t id, Move move) {
            CanvasReplica replica{.partition = row.key.partition, .move = move};
            if (move != Move::arriving) replica.state = api::replica_state(row, id, reach_);
            if (move != Move::arriving) replica.log = replicaLogOf(rows_, row, id, group_);
            if (move == Move::copying) replica.copied = api::fraction_copied(row, id);
            replica.willLead = after && after->leader == id && row.leader != id;
            if (CanvasBroker* broker = findBroker(id)) broker->replicas.push_back(replica);
        };

        for (const std::int32_t id : row.replicas) {
            Move move = planned && !api::contains(planned->to, id) ? Move::leaving : Move::none;
            if (api::contains(row.adding, id)) move = Move::copying;
            if (api::contains(row.removing, id)) move = Move::removing;
            add(id, move);
        }
        if (api::is_moving(row)) addMoves(row, row.removing, row.adding, false);
        if (!planned) return;

        const std::vector<std::int32_t> arriving = replicasMissingFrom(planned->to, row.replicas);
        for (const std::int32_t id : arriving) add(id, Move::arriving);
        addMoves(row, replicasMissingFrom(row.replicas, planned->to), arriving, true);
    }

    /// Pairs each new replica with one that leaves, if possible in its own AZ, or else with the leader.
    void addMoves(const api::PartitionRow& row, std::vector<std::int32_t> sources,
                  const std::vector<std::int32_t>& targets, bool isPlanned) {
        const auto azOf = [this](std::int32_t id) {
            return findBroker(id) ? findBroker(id)->az : std::string();
        };

        for (const std::int32_t target : targets) {
            auto source = std::ranges::find(sources, azOf(target), azOf);
            if (source == sources.end()) source = sources.begin();

            state_.moves.push_back(
                {row.key.partition, sources.empty() ? row.leader : *source, target, isPlanned});
            if (!sources.empty()) sources.erase(source);
        }
    }

    void summarizeAzs() {
        for (auto& [name, az] : state_.azs) {
            const auto exists = [this](std::int32_t id) { return rows_.brokers.contains({id}); };
            const auto existing = static_cast<int>(std::ranges::count_if(az.brokers, exists));

            if (az.isPlanned) az.summary << CanvasText::tr("planned");
            if (existing > 3) az.summary << CanvasText::tr("%n broker(s)", nullptr, existing);
        }
    }

    const api::RowStore& rows_;
    const CanvasOptions& options_;
    const api::Reach reach_;
    const bool areTopicsKnown_;
    CanvasState state_;

    const api::GroupRow* group_ = shownGroupOf(rows_, options_.topic, options_.openGroup);
};

} // namespace

const CanvasReplica* CanvasBroker::findReplica(std::int32_t partition) const {
    const auto found = std::ranges::lower_bound(replicas, partition, {}, &CanvasReplica::partition);
    return found != replicas.end() && found->partition == partition ? &*found : nullptr;
}

std::string busiestTopic(const api::RowStore& rows) {
    const auto load = [](const api::TopicRow& topic) {
        return std::pair(topic.records_in_rate, topic.records);
    };

    const api::TopicRow* busiest = nullptr;
    for (const auto& [key, topic] : rows.topics)
        if (!api::is_internal_topic(key.name) && (!busiest || load(topic) > load(*busiest))) busiest = &topic;
    return busiest ? busiest->name : std::string();
}

CanvasState canvasStateOf(const api::RowStore& rows, const CanvasOptions& options) {
    return CanvasStateBuilder(rows, options).build();
}

QString truncationText(std::int64_t records) {
    return CanvasText::tr("≥ %1 to truncate").arg(format::number(records));
}

QString replicaDescription(const QString& topic, const CanvasReplica& replica) {
    using Move = CanvasReplica::Move;

    QStringList words{topic + u'-' + format::id(replica.partition)};
    words << (replica.move == Move::arriving ? CanvasText::tr("planned to arrive")
                                             : replicaRoleText(replica.state).toLower());

    if (replica.move == Move::leaving) words << CanvasText::tr("planned to leave");
    if (replica.move == Move::copying) words << CanvasText::tr("being added");
    if (replica.move == Move::removing) words << CanvasText::tr("being removed");
    if (replica.copied) words << CanvasText::tr("%1 copied").arg(format::percent(*replica.copied));
    if (replica.willLead) words << CanvasText::tr("planned to lead");
    return words.join(u", "_s);
}

} // namespace ui
