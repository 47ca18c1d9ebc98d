#include "ui/features/load_generators/load_generators_page.h"

#include "api/analysis/progress.h"
#include "ui/core/panes/dialogs.h"
#include "ui/core/panes/page_parts.h"
#include "ui/core/panes/reasons.h"
#include "ui/core/style/format.h"
#include "ui/core/style/state_labels.h"
#include "ui/core/style/theme.h"
#include "ui/core/widgets/card.h"
#include "ui/core/widgets/data_table.h"
#include "ui/core/widgets/elided_label.h"
#include "ui/core/widgets/empty_state.h"
#include "ui/features/faults/fault_actions.h"
#include "ui/features/load_generators/load_generator_actions.h"
#include "ui/features/load_generators/load_generator_text.h"
#include "ui/features/load_generators/rate_trace.h"
#include "ui/features/load_generators/sample.h"

#include <QDateTime>
#include <QHeaderView>
#include <QLabel>
#include <QMenu>
#include <QPushButton>
#include <QStackedWidget>
#include <QVBoxLayout>
#include <cmath>

namespace ui {

using namespace Qt::StringLiterals;

LoadGeneratorsPage::LoadGeneratorsPage(ClusterContext& cluster, QWidget* parent)
    : Page(parent), cluster_(cluster), model_({{tr("Name")},
                                               {tr("Workload")},
                                               {tr("State")},
                                               {tr("Records/s"), true},
                                               {tr("p99"), true},
                                               {tr("Lag"), true},
                                               {tr("Redelivered"), true},
                                               {tr("Duplicated"), true},
                                               {tr("Failed, lost"), true}}),
      errors_({{tr("Client error")}, {tr("Count"), true}, {tr("Last"), true}}) {
    sorted_.setSourceModel(&model_);
    sorted_.setSortRole(LinesModel::sortRole);
    sorted_.setSortCaseSensitivity(Qt::CaseInsensitive);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(10);
    buildHead();
    buildTable();
    buildDetail();
    connect(&cluster_.bridge(), &SessionBridge::applicationsChanged, this, &LoadGeneratorsPage::refresh);
    connect(&cluster_.bridge(), &SessionBridge::clusterChanged, this, &LoadGeneratorsPage::refresh);
    connect(&cluster_.bridge(), &SessionBridge::reset, this, &LoadGeneratorsPage::refresh);
    tickTimer_.setInterval(1000);
    connect(&tickTimer_, &QTimer::timeout, this, &LoadGeneratorsPage::showTrace);
    tickTimer_.start();
    refresh();
}

void LoadGeneratorsPage::buildHead() {
    summary_ = new ElidedLabel(this);
    style::styleLabel(summary_, style::Text::body, style::Tone::muted);
    consumeButton_ = new QPushButton(tr("Start consumers…"), this);
    connect(consumeButton_, &QPushButton::clicked, this, [this] { cluster_.run(u"application.consume"_s); });
    produceButton_ = new QPushButton(tr("Start a producer…"), this);
    style::setKind(produceButton_, "primary"_L1);
    connect(produceButton_, &QPushButton::clicked, this, [this] { cluster_.run(u"application.produce"_s); });
    static_cast<QVBoxLayout*>(layout())->addLayout(
        pageHeader(this, tr("Load generators"), {summary_}, {consumeButton_, produceButton_}));
}

void LoadGeneratorsPage::buildTable() {
    auto* card = new Card(this);
    card->body()->setContentsMargins(1, 4, 1, 4);
    stack_ = new QStackedWidget(card);
    table_ = new DataTable(u"applications"_s, stack_);
    table_->setAccessibleName(tr("Load generators"));
    table_->setSelectionMode(QAbstractItemView::SingleSelection);
    table_->setContextMenuPolicy(Qt::CustomContextMenu);
    table_->horizontalHeader()->setSortIndicator(0, Qt::AscendingOrder);
    table_->setUp(&sorted_, {116, -110, 66, 72, 60, 52, 52, 52, 90}, true);
    table_->fitTexts();
    table_->setTextElideMode(Qt::ElideMiddle);
    connect(table_, &DataTable::customContextMenuRequested, this, &LoadGeneratorsPage::showMenu);
    connect(table_->selectionModel(), &QItemSelectionModel::currentChanged, this,
            &LoadGeneratorsPage::refreshDetail);
    empty_ = new EmptyState(stack_);
    connect(empty_, &EmptyState::triggered, this,
            [this] { cluster_.run(cluster_.isRunning() ? u"application.produce"_s : u"cluster.start"_s); });
    connect(empty_, &EmptyState::secondTriggered, this, [this] { cluster_.run(u"application.sample"_s); });
    stack_->addWidget(table_);
    stack_->addWidget(empty_);
    card->body()->addWidget(stack_);
    static_cast<QVBoxLayout*>(layout())->addWidget(card, 2);
}

void LoadGeneratorsPage::buildDetail() {
    detail_ = new Card(u" "_s, this);
    for (QPushButton*& button : actionButtons_) {
        button = new QPushButton(detail_);
        detail_->header()->addWidget(button);
        connect(button, &QPushButton::clicked, this, [this, button] { runAction(button->objectName()); });
    }
    countersLabel_ = new ElidedLabel(detail_);
    rateChart_ = new RateTrace(cluster_.bridge(), detail_);
    noErrorsLabel_ = new QLabel(tr("No client errors."), detail_);
    style::styleLabel(noErrorsLabel_, style::Text::body, style::Tone::muted);
    errorTable_ = new DataTable(u"application-troubles"_s, detail_);
    errorTable_->setAccessibleName(tr("Client errors"));
    errorTable_->setUp(&errors_, {-260, 70, 110}, false);
    detail_->body()->addWidget(countersLabel_);
    detail_->body()->addWidget(rateChart_);
    detail_->body()->addWidget(noErrorsLabel_, 1, Qt::AlignTop);
    detail_->body()->addWidget(errorTable_, 1);
    static_cast<QVBoxLayout*>(layout())->addWidget(detail_, 3);
}

void LoadGeneratorsPage::open(const QStringList& path) {
    if (path.isEmpty()) return;
    for (int row = 0; row < sorted_.rowCount(); ++row)
        if (sorted_.index(row, 0).data(LinesModel::keyRole).toString() == path.front())
            table_->setCurrentIndex(sorted_.index(row, 0));
}

const api::LoadGeneratorRow* LoadGeneratorsPage::current() const {
    const int id = table_->currentIndex().data(LinesModel::keyRole).toInt();
    const auto found = cluster_.bridge().applications().find({id});
    return found == cluster_.bridge().applications().end() ? nullptr : &found->second;
}

void LoadGeneratorsPage::refresh() {
    const auto time = [](std::optional<qint64> value, const QString& help) {
        return LineCell{value ? format::duration(*value) : QString(format::none), value.value_or(-1), help};
    };
    std::vector<Line> lines;
    double written = 0, read = 0;
    for (const auto& [key, row] : cluster_.bridge().applications()) {
        const bool writes = std::holds_alternative<api::ProducerPlan>(row.plan);
        (writes ? written : read) += row.rate;
        const QString latency =
            writes ? tr("Time from sending a record to its acknowledgement, over the last 10 s")
                   : tr("Time from a record's timestamp until it is consumed, over the last 10 s");
        const bool isStuck = api::is_stuck(cluster_.bridge().rows(), row);
        const auto ofConsumer = [writes](qint64 value) {
            return writes ? std::nullopt : std::optional(value);
        };
        lines.push_back(
            {QString::number(key.id),
             {{qt(row.name), {}, {}},
              {generatorWorkloadText(row), {}, generatorSettingsText(row)},
              {isStuck ? tr("no response") : displayName(row.state), {}, {}},
              {format::number(std::llround(row.rate)), row.rate, {}},
              time(row.p99_us, latency),
              countCell(api::lag_of(cluster_.bridge().rows(), row),
                        tr("Records of its partitions that it has not read yet, whatever it has committed")),
              countCell(ofConsumer(row.read_again),
                        tr("Records that a member of the group had already read")),
              countCell(ofConsumer(row.written_twice), tr("Records that were written to the topic twice")),
              countCell(writes ? row.failed : row.missing,
                        writes ? tr("Records that were not acknowledged in time")
                               : tr("Acknowledged records that the group never received"))}});
    }
    model_.set(std::move(lines));
    const int all = model_.rowCount();
    const QString rates =
        tr("%1 written · %2 read").arg(format::recordRate(written), format::recordRate(read));
    summary_->setText(all == 0 ? QString() : rates);
    enableUnless(produceButton_, produceDisabledReason(cluster_));
    // These consumers join a group and commit offsets, which a read-only cluster does not allow.
    enableUnless(consumeButton_,
                 cluster_.isReadOnly() ? produceDisabledReason(cluster_) : consumeDisabledReason(cluster_));
    stack_->setCurrentWidget(all > 0 ? static_cast<QWidget*>(table_) : empty_);
    if (all == 0) showEmptyState();
    if (all > 0 && !table_->currentIndex().isValid()) table_->setCurrentIndex(sorted_.index(0, 0));
    refreshDetail();
}

void LoadGeneratorsPage::showEmptyState() {
    const QString reason = produceDisabledReason(cluster_);
    const bool stopped = cluster_.state() == api::ClusterState::stopped;
    if (!reason.isEmpty())
        return empty_->set(u"plug"_s, tr("No load generators"), reason,
                           stopped ? tr("Start the cluster") : QString());
    empty_->set(u"plug"_s, tr("No load generators yet"),
                tr("Start real producers and consumers, inject faults, and see the effect: latency, "
                   "failures, and lost or duplicate records."),
                tr("Start a producer…"),
                sampleDisabledReason(cluster_).isEmpty() ? tr("Load sample") : QString());
}

void LoadGeneratorsPage::refreshDetail() {
    const api::LoadGeneratorRow* row = current();
    detail_->setVisible(row != nullptr);
    if (!row) return;
    showTrace();
    detail_->setTitle(qt(row->name));
    detail_->setSubtitle(generatorSettingsText(*row));
    updateActionButtons(*row);
    countersLabel_->setText(generatorCountersText(cluster_.bridge().rows(), *row));
    const qint64 now = QDateTime::currentMSecsSinceEpoch();
    std::vector<Line> lines;
    for (const api::LoadGeneratorError& error : row->errors) {
        const QString last = format::relativeTime(error.last_ms, now);
        lines.push_back({qt(error.what),
                         {{qt(error.what), {}, qt(error.detail)},
                          {format::number(error.count), {}, {}},
                          {last, {}, format::absoluteTime(error.last_ms)}}});
    }
    noErrorsLabel_->setVisible(lines.empty());
    errorTable_->setVisible(!lines.empty());
    errors_.set(std::move(lines));
}

/// Shows buttons for the enabled actions. The context menu also lists the disabled ones.
void LoadGeneratorsPage::updateActionButtons(const api::LoadGeneratorRow& row) {
    std::size_t shown = 0;
    for (const ActionInfo& action : loadGeneratorActions(cluster_, row)) {
        if (shown == actionButtons_.size() || !action.disabledReason(&cluster_).isEmpty()) continue;
        actionButtons_[shown]->setObjectName(action.id);
        actionButtons_[shown]->setText(action.shortTitle);
        actionButtons_[shown++]->show();
    }
    while (shown < actionButtons_.size()) actionButtons_[shown++]->hide();
}

void LoadGeneratorsPage::runAction(const QString& action) {
    const api::LoadGeneratorRow* row = current();
    if (!row) return;
    for (const ActionInfo& candidate : loadGeneratorActions(cluster_, *row))
        if (candidate.id == action) return candidate.run(&cluster_, window());
}

void LoadGeneratorsPage::showTrace() {
    const api::LoadGeneratorRow* row = current();
    if (row) rateChart_->show(row->id, QDateTime::currentMSecsSinceEpoch());
}

void LoadGeneratorsPage::showMenu(const QPoint& at) {
    const api::LoadGeneratorRow* row = current();
    if (!row) return;
    auto* menu = new QMenu(this);
    fillMenu(*menu, cluster_, loadGeneratorActions(cluster_, *row), window());
    popUp(menu, table_->viewport()->mapToGlobal(at));
}

} // namespace ui
