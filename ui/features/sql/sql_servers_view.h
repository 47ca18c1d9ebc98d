#pragma once
// The managed SQL servers, their number and the log of the selected one. It polls while it is visible. UI
// thread.

#include "features/sql/api/sql_commands.h"
#include "ui/core/panes/cluster_context.h"
#include "ui/core/widgets/banner.h"
#include "ui/core/widgets/table_card.h"
#include "ui/features/components/log_view.h"

namespace ui {

class SqlServersView : public QWidget {
    Q_OBJECT
public:
    SqlServersView(ClusterContext& cluster, Banner& banner, QWidget* parent);

private:
    void showServers(const api::ResponseBody& response);
    void showLog();

    std::vector<api::SqlServerStatus> servers_;
    TableCard* table_;
    LogTextView* log_;
};

} // namespace ui
