#pragma once
// The selected partition: its replicas' logs, what has happened to it, and its actions. It shows the moment
// that the canvas shows. UI thread.

#include "ui/core/panes/page_parts.h"
#include "ui/core/widgets/fact_list.h"

namespace ui {

class ReplicaSync;

class PartitionInspector : public Inspector {
    Q_OBJECT
public:
    explicit PartitionInspector(ClusterContext& cluster, QWidget* parent = nullptr);

    /// Shows the inspector, or hides it for nullopt.
    void setPartition(const std::optional<api::PartitionKey>& key);
    const std::optional<api::PartitionKey>& partition() const { return key_; }

protected:
    void showEvent(QShowEvent* event) override;

private:
    void refresh();
    void fillActions(QMenu& menu);

    ClusterContext& cluster_;
    std::optional<api::PartitionKey> key_;
    QWidget* details_ = nullptr;
    FactList* facts_ = nullptr;
    ReplicaSync* sync_ = nullptr;
    QLabel* tails_ = nullptr;
    QLabel* uncleanNote_ = nullptr;
    QPushButton* uncleanButton_ = nullptr;
    QLabel* eventsTitle_ = nullptr;
    QLabel* events_ = nullptr;
    QTimer refreshTimer_;
};

} // namespace ui
