#include "ui/features/sql/sql_servers_view.h"

#include "features/sql/api/sql_row.h"
#include "ui/core/panes/page_parts.h"
#include "ui/features/migration/dialog_parts.h"

#include <QSpinBox>
#include <utility>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

enum class SqlServerColumn { url, az, state, memory, restarts, pid };

} // namespace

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
                           {{SqlServerColumn::url, u"URL"_s},
                            {SqlServerColumn::az, u"AZ"_s},
                            {SqlServerColumn::state, tr("State")},
                            {SqlServerColumn::memory, tr("Memory"), true},
                            {SqlServerColumn::restarts, tr("Restarts"), true},
                            {SqlServerColumn::pid, u"PID"_s, true}},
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
    for (const api::SqlServerStatus& it : servers_) {
        Line line(lines.size());
        line[SqlServerColumn::url] = {qt(it.url)};
        line[SqlServerColumn::az] = {qt(it.az)};
        line[SqlServerColumn::state] =
            pillCell(qt(it.state),
                     !it.problem.empty() || it.state == "failed" || it.state == "az-down" ? c.bad
                     : it.state == "running"                                              ? c.ok
                                                                                          : c.info,
                     qt(it.problem));
        line[SqlServerColumn::memory] = {format::bytes(it.memory_bytes), qint64{it.memory_bytes}};
        line[SqlServerColumn::restarts] = countCell(it.restarts);
        line[SqlServerColumn::pid] = idCell(it.pid > 0 ? it.pid : -1);
        lines.push_back(std::move(line));
    }

    table_->set(std::move(lines));
    table_->ensureSelection();
    showLog();
}

void SqlServersView::showLog() {
    const auto index = static_cast<std::size_t>(table_->key().number().value_or(0));
    log_->setLines(index < servers_.size() ? toStringList(servers_[index].log) : QStringList());
}

} // namespace ui
