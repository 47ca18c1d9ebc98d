#include "ui/features/connectors/worker_log_view.h"

#include "ui/core/panes/page_parts.h"
#include "ui/core/style/format.h"
#include "ui/core/widgets/filter_bar.h"
#include "ui/features/connectors/tab_parts.h"

namespace ui {

using namespace Qt::StringLiterals;

WorkerLogView::WorkerLogView(ClusterContext& cluster, QWidget* parent) : QWidget(parent) {
    filter_ = makeFilterLine(tr("Filter the log"), tr("Filter the log"), this);
    onlyProblems_ = new QCheckBox(tr("Only warnings and errors"), this);
    text_ = new LogTextView(tr("Worker log"), this);
    beginTab(this, lineOf({filter_, onlyProblems_}, {}))->addWidget(text_, 1);
    poller_ = new Poller(cluster, *this, [this]() -> api::Command { return query_; });
    poller_->pollWhileStopped();
    connect(poller_, &Poller::responseReceived, this, [this](const api::ResponseBody& response) {
        if (const auto* log = response.get_if<api::WorkerLogResponse>()) events_ = log->events;
        showEvents();
    });
    connect(poller_, &Poller::failed, this, &WorkerLogView::showEvents);
    const auto refilter = [this] {
        text_->clear();
        showEvents();
    };
    connect(filter_, &QLineEdit::textChanged, this, refilter);
    connect(onlyProblems_, &QCheckBox::toggled, this, refilter);
}

void WorkerLogView::setSource(const std::string& group, const std::string& connector) {
    if (group == query_.group && connector == query_.connector) return;
    query_.group = group;
    query_.connector = connector;
    events_.clear();
    text_->clear();
    poller_->restart();
}

void WorkerLogView::showEvents() {
    QStringList lines;
    for (const api::WorkerLogEvent& it : events_) {
        if (onlyProblems_->isChecked() && it.level != "WARN" && it.level != "ERROR" && it.level != "FATAL")
            continue;
        const QString line =
            u"%1 %2 %3"_s.arg(format::clockTime(it.time_ms), qt(it.level).leftJustified(5), qt(it.message));
        if (line.contains(filter_->text(), Qt::CaseInsensitive)) lines << line;
    }
    text_->setPlaceholderText(poller_->failure().isEmpty() ? tr("No log events") : poller_->failure());
    text_->setLines(lines);
}

} // namespace ui
