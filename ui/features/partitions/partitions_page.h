#pragma once
// The Partitions page: all partitions, worst state first, with filters, the replica matrix and the
// replication progress of the selected partition. UI thread.

#include "ui/core/panes/page.h"
#include "ui/core/panes/page_parts.h"
#include "ui/features/partitions/partitions_model.h"

#include <vector>

class QButtonGroup;
class QListWidget;

namespace ui {

class FilterChip;
class PartitionDetail;
class PartitionMatrix;

class PartitionsPage : public Page {
    Q_OBJECT
public:
    explicit PartitionsPage(ClusterContext& cluster, QWidget* parent = nullptr);

    /// {"state", "offline"}, {"broker", "2"}, {"topic", "orders"}, {"partition", "orders", "3"}, or none.
    void open(const QStringList& path) override;

protected:
    void showEvent(QShowEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    enum class Grouping { none, topic, broker };

    QLayout* buildHead();
    QLayout* buildBar();
    QWidget* buildTable();
    QWidget* buildMatrix();
    void refreshSoon();
    void refresh();
    void refreshGroups();
    bool fitsMatrixBesideTable() const;
    void showMatrix();
    void setGrouping(Grouping grouping);
    void filterByGroup();
    void filterByChips();
    void choose(const api::PartitionKey& key);
    void onCurrentChanged(const QModelIndex& index);
    void clearFilters();

    ClusterContext& cluster_;
    PartitionsModel model_;
    PartitionsFilter filter_;
    QLabel* summary_ = nullptr;
    std::vector<FilterChip*> chips_;
    QLineEdit* filterEdit_ = nullptr;
    QButtonGroup* grouping_ = nullptr;
    QListWidget* groups_ = nullptr;
    DataTable* table_ = nullptr;
    EmptyState* empty_ = nullptr;
    QWidget* tableCard_ = nullptr;
    Card* matrixCard_ = nullptr;
    PartitionMatrix* matrix_ = nullptr;
    QPushButton* matrixToggle_ = nullptr;
    PartitionDetail* detail_ = nullptr;
    std::optional<api::PartitionKey> selectedKey_;
    bool wantsDetail_ = false; ///< A partition was chosen since the matrix was switched on.
    Grouping groupBy_ = Grouping::none;
    QTimer refreshTimer_;
};

} // namespace ui
