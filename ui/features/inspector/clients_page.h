// The Clients page: connected clients and advice on their configuration. UI thread.
#pragma once

#include "api/commands/wire_commands.h"
#include "ui/core/panes/page.h"
#include "ui/core/panes/page_parts.h"
#include "ui/core/panes/poller.h"
#include "ui/core/widgets/table_card.h"

class QLabel;
class QLineEdit;

namespace ui {

class ClientsPage : public Page {
    Q_OBJECT
public:
    explicit ClientsPage(ClusterContext& cluster, QWidget* parent = nullptr);

private:
    void refresh();
    void showAdvice();

    ClusterContext& cluster_;
    std::map<QString, api::Client> clients_;
    QLineEdit* filter_;
    QPushButton* inspectButton_;
    TableCard* list_;
    Card* findings_;
    QLabel* adviceLabel_;
};

} // namespace ui
