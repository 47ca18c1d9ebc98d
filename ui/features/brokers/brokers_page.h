#pragma once
// The Brokers page: a table of the brokers and controllers, with the actions on the selected node. UI thread.

#include "ui/core/panes/page.h"
#include "ui/core/panes/page_parts.h"

namespace ui {

class BrokersPage : public Page {
    Q_OBJECT
public:
    explicit BrokersPage(ClusterContext& cluster, QWidget* parent = nullptr);

    /// The path is empty, or holds the ID of the node to select.
    void open(const QStringList& path) override;

protected:
    void showEvent(QShowEvent* event) override;

private:
    void connectTable();
    void refresh();
    void refreshButtons();
    void showLogDirs();
    std::optional<api::NodeRef> selectedNode() const;
    /// Empty if no node is selected or it has no address.
    QString selectedAddress() const;
    void copyAddress();
    void fillNodeMenu(QMenu& menu);
    void removeBroker();

    ClusterContext& cluster_;
    QLabel* summaryLabel_ = nullptr;
    QLineEdit* filter_ = nullptr;
    QPushButton* addButton_ = nullptr;
    QPushButton* copyButton_ = nullptr;
    QPushButton* actionsButton_ = nullptr;
    TableCard* list_ = nullptr;
    QLabel* logDirs_ = nullptr;
};

} // namespace ui
