#pragma once
// Detail card for the selected partition: replica progress, the reason for the last leader change, and
// actions. UI thread.

#include "ui/core/panes/page_parts.h"

#include <optional>

class QStackedWidget;

namespace ui {

class ReplicaSync;

class PartitionDetail : public DetailPane {
    Q_OBJECT
public:
    explicit PartitionDetail(ClusterContext& cluster, QWidget* parent = nullptr);

    /// Nullopt shows a prompt to select a partition.
    void setPartition(std::optional<api::PartitionKey> key);
    const std::optional<api::PartitionKey>& partition() const { return key_; }

private:
    void refresh();
    /// The last leader change, while it still explains the row.
    QString leaderChangeText(const api::PartitionRow& row) const;

    ClusterContext& cluster_;
    std::optional<api::PartitionKey> key_;
    ReplicaSync* sync_ = nullptr;
    EmptyState* emptyState_ = nullptr;
    QStackedWidget* stack_ = nullptr;
    QPushButton* electButton_ = nullptr;
    QPushButton* recordsButton_ = nullptr;
    QString errorMessage_;
};

} // namespace ui
