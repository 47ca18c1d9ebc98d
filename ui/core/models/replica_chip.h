#pragma once
// The display state of one partition replica: its broker, role and lag. A value type. UI thread.

#include "analysis/partition_state.h"

#include <QList>
#include <QMetaType>
#include <QString>

namespace ui {

struct ReplicaChip {
    using Kind = api::ReplicaState;

    int broker = -1;
    int az = -1; ///< Index for style::azColors; -1 if unknown.
    QString azName;
    bool preferred = false;
    bool leader = false;
    bool inSync = false;
    bool online = true;
    bool adding = false;   ///< A reassignment is adding this replica.
    bool removing = false; ///< A reassignment is removing this replica.
    qint64 lag = 0;        ///< Records behind the leader; -1 if not known yet.
    qint64 behindMs = 0;
    qint64 logEnd = -1; ///< -1 if unknown.
    bool operator==(const ReplicaChip&) const = default;

    Kind kind() const;
    /// "★ #1 leader", "#3 sync", "#1 −1 204 · 3 s", "✕ #2". The # keeps an ID from reading as a count.
    QString text() const;
    /// The compact form: "★1", "3", "1 −1.2 k", "✕2".
    QString shortText() const;
    /// "leader", "in sync", "catching up", "offline".
    QString role() const;
    /// "broker 2 in AZ b, leader, in sync": for tooltips and screen readers.
    QString message() const;
};

/// Returns one chip per replica, in assignment order.
QList<ReplicaChip> chipsOf(const api::PartitionRow& row,
                           const std::map<api::BrokerKey, api::BrokerRow>& brokers, const api::Reach& reach);

} // namespace ui

Q_DECLARE_METATYPE(ui::ReplicaChip)
