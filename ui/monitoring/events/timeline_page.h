#pragma once
// The Events page: cluster events and recorded changes on a time axis and in a filterable list. The selected
// one leads to its resource, and to the replay or its undo. UI thread.

#include "ui/core/panes/cluster_context.h"
#include "ui/core/panes/page.h"
#include "ui/monitoring/events/timeline_model.h"

#include <QTimer>

class QLabel;
class QLineEdit;
class QPushButton;
class QStackedWidget;

namespace ui {

class Banner;
class Card;
class Choice;
class DataTable;
class EmptyState;
class Inspector;
class TimelineAxis;

class TimelinePage : public Page {
    Q_OBJECT
public:
    explicit TimelinePage(ClusterContext& cluster, QWidget* parent = nullptr);
    /// The path {MILLISECONDS} selects the event nearest to that time, and {"changes"} lists only the
    /// changes.
    void open(const QStringList& path) override;

protected:
    void showEvent(QShowEvent* event) override;

private:
    void buildFilters();
    void buildInspector();
    void buildAxisCard();
    void buildTable();
    void refresh();
    void refreshSoon();
    /// The row in `model_`, or -1.
    int selectedRow() const;
    void showSelected();
    QString showOnCanvasDisabledReason() const;
    void showOnCanvas();
    void followNewest();

    ClusterContext& cluster_;
    TimelineModel model_;
    TimelineFilter filter_;
    Choice* kind_ = nullptr;
    Inspector* inspector_ = nullptr;
    QLabel* message_ = nullptr;
    QPushButton* openObject_ = nullptr;
    QLineEdit* filterEdit_ = nullptr;
    Card* axisCard_ = nullptr;
    Choice* range_ = nullptr;
    TimelineAxis* axis_ = nullptr;
    QStackedWidget* stack_ = nullptr;
    DataTable* table_ = nullptr;
    EmptyState* empty_ = nullptr;
    QPushButton* showOnCanvas_ = nullptr;
    QPushButton* undo_ = nullptr;
    Banner* changesProblem_ = nullptr;
    bool following_ = true; ///< The newest row is visible, so the table scrolls to new ones.
    QTimer refreshTimer_;
};

} // namespace ui
