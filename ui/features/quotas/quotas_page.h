#pragma once
// The Quotas page: client quotas and the clients that are currently throttled. UI thread.

#include "api/commands/quota_commands.h"
#include "ui/core/models/lines_model.h"
#include "ui/core/panes/page.h"
#include "ui/core/panes/poller.h"

#include <QSortFilterProxyModel>

class QLabel;
class QPushButton;
class QStackedWidget;

namespace ui {

class Banner;
class Card;
class DataTable;
class EmptyState;

class QuotasPage : public Page {
    Q_OBJECT
public:
    explicit QuotasPage(ClusterContext& cluster, QWidget* parent = nullptr);

private:
    void buildHead();
    void buildTable();
    void buildThrottled();
    void refresh();
    void refreshActions();
    void showThrottled();
    void showEmptyState();
    void edit(api::Quota quota);
    void remove();
    void submitRemoval(const api::Quota& quota);
    /// The selected quota, or null.
    const api::Quota* current() const;

    ClusterContext& cluster_;
    Poller* poller_;
    std::vector<api::Quota> quotas_;
    LinesModel model_;
    QSortFilterProxyModel sorted_;
    LinesModel throttled_;
    QSortFilterProxyModel sortedThrottled_;
    Banner* banner_ = nullptr;
    QPushButton* add_ = nullptr;
    QPushButton* edit_ = nullptr;
    QPushButton* remove_ = nullptr;
    QStackedWidget* stack_ = nullptr;
    DataTable* table_ = nullptr;
    EmptyState* empty_ = nullptr;
    Card* throttledCard_ = nullptr;
    DataTable* throttledTable_ = nullptr;
};

} // namespace ui
