#pragma once
// What the canvas shows, derived from the rows and the planned changes. Painting and dragging use only these
// values, so their cost does not grow with the number of partitions. UI thread. Source: decision 0158.

#include "analysis/partition_state.h"
#include "analysis/replica_counts.h"
#include "ui/cluster/planner/plan_preview.h"
#include "ui/core/bridge/replica_log.h"
#include "ui/core/style/colors.h"

#include <QStringList>

namespace ui {

enum class BarMeasure { replicas, leaders, diskUsage, dataSize, bytesIn };

/// The same statement in ever shorter words. A card shows the first one that fits.
using Wordings = QStringList;

/// One replica of the chosen topic.
struct CanvasReplica {
    enum class Move {
        none,
        arriving, ///< Planned; it does not exist yet.
        leaving,  ///< Planned.
        copying,  ///< A reassignment is adding it.
        removing, ///< A reassignment is removing it.
    };

    std::int32_t partition = 0;
    api::ReplicaState state = api::ReplicaState::in_sync;
    Move move = Move::none;
    bool willLead = false;         ///< The planned changes make it the leader.
    std::optional<double> copied;  ///< From 0 to 1, while it is being copied.
    std::optional<ReplicaLog> log; ///< Unset if it was not measured.
    bool operator==(const CanvasReplica&) const = default;
};

struct BrokerBar {
    std::optional<double> now;   ///< From 0 to 1; unset if unknown.
    std::optional<double> after; ///< Set if the planned changes alter the value.
    Wordings text;
    const style::StateColors* alert = nullptr;
    bool operator==(const BrokerBar&) const = default;
};

/// Something unusual about a broker.
struct BrokerNote {
    Wordings text;
    const style::StateColors* colors = nullptr;
    bool operator==(const BrokerNote&) const = default;
};

struct CanvasBroker {
    enum class Membership { stays, joins, leaves };

    std::int32_t id = 0;
    std::string az;
    QString address;
    Membership membership = Membership::stays; ///< According to the planned changes.
    QString state;
    const style::StateColors* stateColors = &style::colors().neutral;
    bool isOnline = false; ///< It is also reachable.
    QString bytesIn, bytesOut;
    Wordings disk;
    std::optional<api::ReplicaCounts> counts; ///< Unset if the topics are unknown.
    bool areReplicasKnown = true;       ///< False if the cluster lists only leaders, as Event Hubs does.
    std::array<int, 4> replicaStates{}; ///< Counts by api::ReplicaState, without hidden topics.
    BrokerBar bar;
    std::vector<BrokerNote> notes;       ///< The most important first.
    std::optional<double> copied;        ///< The progress of the replicas that it is copying, from 0 to 1.
    QString topic;                       ///< The chosen topic, if any.
    std::vector<CanvasReplica> replicas; ///< Of that topic, sorted by partition.
    bool operator==(const CanvasBroker&) const = default;

    /// Returns null if there is none.
    const CanvasReplica* findReplica(std::int32_t partition) const;
};

struct CanvasAz {
    QString subnet;
    Wordings summary;
    Wordings cutOff; ///< "Cut off for 12 s"; empty if it is connected.
    bool isPlanned = false;
    std::vector<std::int32_t> brokers;
    std::vector<std::int32_t> controllers;
    bool operator==(const CanvasAz&) const = default;
};

/// A move of one replica of the chosen topic.
struct CanvasMove {
    std::int32_t partition = 0;
    std::int32_t from = 0;
    std::int32_t to = 0;
    bool isPlanned = false; ///< Otherwise it is in progress.
};

struct CanvasState {
    std::map<std::string, CanvasAz> azs;
    std::map<std::int32_t, CanvasBroker> brokers;
    std::map<api::ControllerKey, api::ControllerRow> controllers;
    std::vector<std::int32_t> racklessControllers;
    std::map<api::LinkKey, api::LinkRow> links;
    std::vector<CanvasMove> moves;
    std::string topic;
    qint64 timeMs = 0;
    bool isPast = false;
    bool isExternal = false;
};

struct CanvasOptions {
    std::string topic;
    BarMeasure measure = BarMeasure::replicas;
    const PlanPreview* preview = nullptr;
    qint64 timeMs = 0; ///< The wall time that the rows describe.
    bool isPast = false;
    std::vector<api::NewBroker> startingBrokers; ///< Those of an applied plan, which may have no row yet.
    std::string openGroup{};
};

/// The topic that gets the most records, or else has the most. Empty if only internal topics exist.
std::string busiestTopic(const api::RowStore& rows);

/// Takes time in proportion to the number of replicas.
CanvasState canvasStateOf(const api::RowStore& rows, const CanvasOptions& options);

/// "≥ 8 to truncate"; see ReplicaLog::divergent.
QString truncationText(std::int64_t records);

/// "orders-3, leader, planned to leave"
QString replicaDescription(const QString& topic, const CanvasReplica& replica);

} // namespace ui
