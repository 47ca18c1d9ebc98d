// The Clients page: each client's health with its cause, and advice on its configuration. UI thread.
#pragma once

#include "api/commands/wire_commands.h"
#include "ui/core/panes/page.h"
#include "ui/core/panes/page_parts.h"

namespace ui {

class ClientsPage : public Page {
    Q_OBJECT
public:
    explicit ClientsPage(ClusterContext& cluster, QWidget* parent = nullptr);
    /// {CLIENT_ID} selects the least healthy client with that ID.
    void open(const QStringList& path) override;

protected:
    void showEvent(QShowEvent* event) override;

private:
    void refresh();
    void showDetail();

    ClusterContext& cluster_;
    std::map<RowKey, api::Client> clients_; ///< The listed ones, by the key of their line.
    api::Client selected_;
    FilterEdit* filter_;
    TableCard* list_;
    DetailPane* detail_;
    QLabel *cause_, *advice_;
    QPushButton *deniedButton_, *groupButton_, *createButton_;
};

} // namespace ui
