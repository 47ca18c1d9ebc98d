#pragma once
// The Timeline tab of the bottom panel: cluster events in a filterable list, whose rows link to their
// resources. Details adds a time axis, and an event can be shown on the canvas. UI thread.

#include "ui/core/panes/cluster_context.h"
#include "ui/core/panes/page.h"
#include "ui/features/timeline/timeline_model.h"

#include <QTimer>

class QLineEdit;
class QPushButton;
class QStackedWidget;

namespace ui {

class Card;
class Choice;
class DataTable;
class EmptyState;
class FilterChip;
class TimelineAxis;

class TimelinePanel : public Page {
    Q_OBJECT
public:
    explicit TimelinePanel(ClusterContext& cluster, QWidget* parent = nullptr);
    /// The path {MILLISECONDS} selects the event nearest to that time.
    void open(const QStringList& path) override;
    bool needsHeight() const;

protected:
    void showEvent(QShowEvent* event) override;

private:
    QLayout* buildHead();
    void buildAxisCard();
    void buildTable();
    void refresh();
    void refreshSoon();
    void filterByChips();
    void onCurrentChanged(const QModelIndex& index);
    QString showOnCanvasDisabledReason() const;
    void showOnCanvas();
    void showDetails(bool shown);
    void followNewest();

    ClusterContext& cluster_;
    TimelineModel model_;
    TimelineFilter filter_;
    std::vector<FilterChip*> chips_;
    QLineEdit* filterEdit_ = nullptr;
    QPushButton* details_ = nullptr;
    Card* axisCard_ = nullptr;
    Choice* range_ = nullptr;
    TimelineAxis* axis_ = nullptr;
    QStackedWidget* stack_ = nullptr;
    DataTable* table_ = nullptr;
    EmptyState* empty_ = nullptr;
    QPushButton* showOnCanvas_ = nullptr;
    bool following_ = true; ///< The newest row is visible, so the table scrolls to new ones.
    QTimer refreshTimer_;
};

} // namespace ui
