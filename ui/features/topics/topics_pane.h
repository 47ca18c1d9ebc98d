#pragma once
// The Topics page: lists, filters, creates, opens, deletes and exports topics. UI thread.

#include "ui/core/panes/page.h"
#include "ui/core/panes/page_parts.h"
#include "ui/features/topics/topics_model.h"

namespace ui {

class TopicsPane : public Page {
    Q_OBJECT
public:
    explicit TopicsPane(ClusterContext& cluster, QWidget* parent = nullptr);

    void createTopic();
    /// Deletes the current topic after confirmation.
    void deleteTopic();

protected:
    bool event(QEvent* event) override;

private:
    void buildBar();
    void buildTable();
    void refresh();
    void refreshVisibleTimes();
    void refreshSoon();
    void openCurrent();
    void exportCsv();
    void fillTopicMenu(QMenu& menu);
    /// Returns the topic in the current row, or null.
    const api::TopicRow* current() const;
    QString summary() const;

    ClusterContext& cluster_;
    TopicsModel model_;
    TopicsFilter filter_;
    QLineEdit* filterEdit_ = nullptr;
    QPushButton* create_ = nullptr;
    QPushButton* delete_ = nullptr;
    QPushButton* export_ = nullptr;
    DataTable* table_ = nullptr;
    EmptyState* empty_ = nullptr;
    QLabel* summary_ = nullptr;
    QTimer refreshTimer_;
    bool refreshPending_ = false;
};

} // namespace ui
