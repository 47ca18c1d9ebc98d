#include "ui/features/sql/sql_servers_view.h"

#include "features/sql/api/sql_row.h"
#include "ui/core/panes/page_parts.h"
#include "ui/features/migration/dialog_parts.h"

#include <QSpinBox>
#include <utility>

namespace ui {

using namespace Qt::StringLiterals;

SqlServersView::SqlServersView(ClusterContext& cluster, Banner& banner, QWidget* parent) : QWidget(parent) {
    auto* count = new QSpinBox(this);
    count->setObjectName(u"sqlServerCount"_s);
    count->setAccessibleName(tr("Number of servers"));
    count->setRange(1, 10);
    count->setValue(cluster.bridge().cluster().features.get<api::SqlRow>().servers);
    connect(&cluster.bridge(), &SessionBridge::clusterChanged, this,
            [&cluster, count, saved = count->value()]() mutable {
                const int now = cluster.bridge().cluster().features.get<api::SqlRow>().servers;
                if (std::exchange(saved, now) != now) count->setValue(now);
            });
    QPushButton* apply = makeButton(tr("Apply"), "sqlScale", this, [&cluster, &banner, count] {
        submitOrShowError(cluster, api::EnableSql{count->value()}, &banner);
    });
    QVBoxLayout* column =
        beginTab(this, lineOf({new QLabel(count->accessibleName(), this), count, apply}, {}));
    table_ = new TableCard(u"sqlServers"_s, tr("Servers"),
                           {{u"URL"_s},
                            {u"AZ"_s},
                            {tr("State")},
                            {tr("Memory"), true},
                            {tr("Restarts"), true},
                            {u"PID"_s, true}},
                           this);
    table_->empty().set(u"sql"_s, tr("No server is running"), {}, {});
    column->addWidget(table_, 1);
    column->addWidget(log_ = new LogTextView(tr("Server log"), this), 2);
    log_->setObjectName(u"sqlLog"_s);
    log_->setPlaceholderText(log_->accessibleName());
    auto* poller = new Poller(cluster, *this, []() -> api::Command { return api::ListSqlServers{500}; });
    poller->pollWhileStopped();
    connect(poller, &Poller::responseReceived, this, &SqlServersView::showServers);
    connect(poller, &Poller::failed, this, [this, poller] { log_->setLines({poller->failure()}); });
    connect(table_, &TableCard::selectionChanged, this, &SqlServersView::showLog);
}

void SqlServersView::showServers(const api::ResponseBody& response) {
    if (const auto* listed = response.get_if<api::SqlServersResponse>()) servers_ = listed->servers;
    const style::Colors& c = style::colors();
    std::vector<Line> lines;
    for (const api::SqlServerStatus& it : servers_)
        lines.push_back(
            {QString::number(lines.size()),
             {{qt(it.url)},
              {qt(it.az)},
              pillCell(qt(it.state),
                       !it.problem.empty() || it.state == "failed" || it.state == "az-down" ? c.bad
                       : it.state == "running"                                              ? c.ok
                                                                                            : c.info,
                       qt(it.problem)),
              {format::bytes(it.memory_bytes), qint64{it.memory_bytes}},
              countCell(it.restarts),
              idCell(it.pid > 0 ? it.pid : -1)}});
    table_->set(std::move(lines));
    table_->ensureSelection();
    showLog();
}

void SqlServersView::showLog() {
    const std::size_t index = table_->key().toUInt();
    log_->setLines(index < servers_.size() ? toStringList(servers_[index].log) : QStringList());
}

} // namespace ui
