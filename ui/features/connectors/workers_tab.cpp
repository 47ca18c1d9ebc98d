#include "ui/features/connectors/workers_tab.h"

#include "features/kafka_connect/api/connect_row.h"
#include "ui/core/panes/page_parts.h"
#include "ui/features/connectors/worker_log_view.h"
#include "ui/features/migration/dialog_parts.h"

namespace ui {

using namespace Qt::StringLiterals;

namespace {

enum class WorkerColumn { group, worker, az, state, memory, cpu, restarts, pid };

struct WorkerRowKey {
    std::string group;
    std::size_t index = 0;
    std::strong_ordering operator<=>(const WorkerRowKey&) const = default;
};

QString workerStateName(api::WorkerStatus::State state) {
    switch (state) {
    case api::WorkerStatus::State::starting:
        return WorkersTab::tr("Starting");
    case api::WorkerStatus::State::running:
        return WorkersTab::tr("Running");
    case api::WorkerStatus::State::backing_off:
        return WorkersTab::tr("Restarting");
    case api::WorkerStatus::State::az_down:
        return WorkersTab::tr("AZ down");
    case api::WorkerStatus::State::stopping:
        break;
    }
    return WorkersTab::tr("Stopping");
}

Line workerLine(const api::WorkerGroupStatus& group, std::size_t index) {
    const api::WorkerStatus& it = group.workers[index];
    const style::Colors& c = style::colors();
    const bool isDown =
        it.state == api::WorkerStatus::State::backing_off || it.state == api::WorkerStatus::State::az_down;

    Line line(RowKey::of(WorkerRowKey{group.name, index}));
    line[WorkerColumn::group] = {group.name.empty() ? WorkersTab::tr("Default") : qt(group.name),
                                 qt(group.name), qt(group.connector_arn)};
    line[WorkerColumn::worker] = {qt(it.id), {}, qt(it.url)};
    line[WorkerColumn::az] = {qt(it.az)};
    line[WorkerColumn::state] = pillCell(workerStateName(it.state),
                                         isDown                                          ? c.bad
                                         : it.state == api::WorkerStatus::State::running ? c.ok
                                                                                         : c.info,
                                         qt(it.problem));
    line[WorkerColumn::memory] = {format::bytes(it.memory_bytes), qint64{it.memory_bytes}};
    line[WorkerColumn::cpu] = {format::percent(it.cpu_cores), it.cpu_cores};
    line[WorkerColumn::restarts] = countCell(it.restarts);
    line[WorkerColumn::pid] = idCell(it.pid > 0 ? it.pid : -1);
    return line;
}

} // namespace

WorkersTab::WorkersTab(ClusterContext& cluster, Banner& banner, QWidget* parent)
    : QWidget(parent), cluster_(cluster) {
    size_ = new QSpinBox(this);
    size_->setObjectName(u"workerCount"_s);
    size_->setAccessibleName(tr("Workers in the default group"));
    size_->setRange(0, 10);

    auto* poller = new Poller(cluster, *this, []() -> api::Command { return api::ListWorkerGroups{}; });
    poller->pollWhileStopped();

    scale_ = makeButton(tr("Apply"), "scaleWorkers", this, [this, &banner, poller] {
        submitOrShowError(cluster_, api::EnableConnect{size_->value()}, &banner,
                          [poller] { poller->poll(); });
    });

    QVBoxLayout* column =
        beginTab(this, lineOf({new QLabel(size_->accessibleName(), this), size_, scale_}, {}));
    column->addWidget(problems_ = makeNote("workerProblems", style::Tone::bad, this));

    table_ = new TableCard(u"workers"_s, tr("Workers"),
                           {{WorkerColumn::group, tr("Group")},
                            {WorkerColumn::worker, tr("Worker")},
                            {WorkerColumn::az, u"AZ"_s},
                            {WorkerColumn::state, tr("State")},
                            {WorkerColumn::memory, tr("Memory"), true},
                            {WorkerColumn::cpu, u"CPU"_s, true},
                            {WorkerColumn::restarts, tr("Restarts"), true},
                            {WorkerColumn::pid, u"PID"_s, true}},
                           this);
    column->addWidget(table_, 2);

    auto* log = new WorkerLogView(cluster, this);
    column->addWidget(log, 3);

    connect(table_, &TableCard::selectionChanged, log, [this, log] {
        const auto worker = table_->key().as<WorkerRowKey>();
        log->setSource(worker ? worker->group : std::string(), {});
    });
    connect(poller, &Poller::responseReceived, this, [this](const api::ResponseBody& response) {
        if (const auto* listed = response.get_if<api::WorkerGroupsResponse>()) showGroups(listed->groups);
    });
    connect(poller, &Poller::failed, this,
            [this, poller] { showGroups({{.problem = poller->failure().toStdString()}}); });
    connect(size_, &QSpinBox::valueChanged, this, &WorkersTab::showSize);
    connect(&cluster.bridge(), &SessionBridge::clusterChanged, this, &WorkersTab::showSize);

    table_->empty().set(u"plug"_s, tr("No workers"),
                        tr("A worker is a Java process that runs the tasks of connectors."), {});
    showGroups({});
    showSize();
}

void WorkersTab::showGroups(const std::vector<api::WorkerGroupStatus>& groups) {
    std::vector<Line> lines;
    QStringList problems;
    for (const api::WorkerGroupStatus& group : groups) {
        problems << qt(group.problem);
        for (std::size_t i = 0; i < group.workers.size(); ++i) {
            lines.push_back(workerLine(group, i));
            if (group.workers[i].state != api::WorkerStatus::State::running)
                problems << qt(group.workers[i].problem);
        }
    }

    table_->set(std::move(lines));
    table_->ensureSelection();

    problems.removeAll(QString());
    problems.removeDuplicates();
    setOptionalText(problems_, problems.mid(0, 3).join(u'\n'));
}

void WorkersTab::showSize() {
    const int saved = cluster_.layout().features.count(api::connect_workers_setting);
    if (std::exchange(savedSize_, saved) != saved) size_->setValue(saved);
    enableUnless(scale_, size_->value() == saved ? tr("Change the number first.") : QString());
}

} // namespace ui
