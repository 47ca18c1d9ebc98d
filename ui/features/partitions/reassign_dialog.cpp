#include "ui/features/partitions/reassign_dialog.h"

#include "ui/core/models/data_status.h"
#include "ui/core/models/event_text.h"
#include "ui/core/models/partition_text.h"
#include "ui/core/panes/confirm_deletion.h"
#include "ui/core/panes/page_parts.h"
#include "ui/core/widgets/replica_chips.h"
#include "ui/features/partitions/partition_delegates.h"
#include "ui/features/partitions/partitions_model.h"

#include <QProgressBar>
#include <QStackedWidget>
#include <cmath>

namespace ui {

using namespace Qt::StringLiterals;

void MovesModel::set(std::vector<api::PlannedMove> moves) {
    beginResetModel();
    moves_ = std::move(moves);
    endResetModel();
}

int MovesModel::rowCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : static_cast<int>(moves_.size());
}
int MovesModel::columnCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : columns;
}

QVariant MovesModel::data(const QModelIndex& index, int role) const {
    if (!index.isValid()) return {};

    const api::PlannedMove& it = moves_[static_cast<std::size_t>(index.row())];
    const bool chips = index.column() == before || index.column() == after;

    if (role == Qt::DisplayRole) {
        if (index.column() == partition) return partitionName(it.key);
        if (index.column() == bytes) return it.size_unknown ? QString(format::none) : format::bytes(it.bytes);
        return brokerList(index.column() == before ? it.from : it.to);
    }

    if (role == Qt::TextAlignmentRole) {
        return QVariant::fromValue(
            Qt::Alignment((index.column() == bytes ? Qt::AlignRight : Qt::AlignLeft) | Qt::AlignVCenter));
    }
    if (role != PartitionsModel::chipsRole || !chips) return {};

    const auto found = bridge_.partitions().find(it.key);
    api::PartitionRow row = found == bridge_.partitions().end() ? api::PartitionRow{} : found->second;
    if (index.column() == after) {
        row.replicas = it.to;
        row.isr = it.to;
        row.leader = it.to.empty() ? -1 : it.to.front();
        row.progress.clear();
    }

    return QVariant::fromValue(chipsOf(row, bridge_.brokers(), bridge_.reach()));
}

QVariant MovesModel::headerData(int section, Qt::Orientation orientation, int role) const {
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole) return {};
    switch (section) {
    case partition:
        return tr("Partition");
    case before:
        return tr("Before");
    case after:
        return tr("After");
    default:
        return tr("Data to copy");
    }
}

void ReassignDialog::drain(ClusterContext& cluster, std::int32_t broker, QWidget* parent, bool remove) {
    auto* dialog = new ReassignDialog(cluster, Goal::drain, parent);
    dialog->broker_->choose(broker);
    dialog->remove_->setChecked(remove);
    showDialog(cluster, dialog);
}

void ReassignDialog::show(ClusterContext& cluster, QWidget* parent) {
    showDialog(cluster, new ReassignDialog(cluster, Goal::spread, parent));
}

ReassignDialog::ReassignDialog(ClusterContext& cluster, Goal goal, QWidget* parent)
    : DialogFrame(tr("Reassign partitions"), {}, parent), cluster_(cluster), model_(cluster.bridge()) {
    setObjectName(u"reassign"_s);
    addChoices();
    goal_->choose(static_cast<int>(goal));

    body().addWidget(stack_ = new QStackedWidget(this), 1);
    stack_->addWidget(buildPlan());
    stack_->addWidget(buildProgress());

    addRule([this] { return reassignDisabledReason(cluster_); });
    addRule([this] {
        if (this->goal() == Goal::drain && plan_.partitions_lacking_brokers > 0)
            return tr("The other brokers cannot take all replicas. Add a broker first.");
        return plan_.moves.empty() && !removesBroker() ? tr("Nothing to reassign.") : QString();
    });

    withName(setSubmit({}, [this] { start(); }), "move");
    setEnterButton(nullptr);
    dismissButton()->setText(tr("Close"));
    resize(760, 600);

    refreshTimer_.setSingleShot(true);
    refreshTimer_.setInterval(300);
    connect(&refreshTimer_, &QTimer::timeout, this, &ReassignDialog::refresh);

    const auto soon = [this] {
        if (!refreshTimer_.isActive()) refreshTimer_.start();
    };
    connect(&cluster_.bridge(), &SessionBridge::partitionsChanged, this, soon);
    connect(&cluster_.bridge(), &SessionBridge::brokersChanged, this, soon);
    connect(&cluster_.bridge(), &SessionBridge::clusterChanged, this, soon);

    form().onChange([this] { refresh(); });
}

void ReassignDialog::addChoices() {
    goal_ = withName(
        form().addChoice(tr("Goal"), Choice::numbered({tr("Drain a broker"), tr("Balance across all brokers"),
                                                       tr("Change the replication factor")})),
        "goal");

    Choice::Items brokers;
    for (const auto& [key, row] : cluster_.bridge().brokers())
        brokers.emplaceBack(tr("Broker %1 in AZ %2").arg(QString::number(key.id), qt(row.az)), key.id);
    remove_ = new QCheckBox(tr("then remove it from the cluster"));
    broker_ = withName(form().add(tr("Broker"), new Choice(tr("Broker to drain"), brokers, this), {remove_}),
                       "drainBroker");
    if (!cluster_.bridge().cluster().capabilities.local_cluster) remove_->hide();

    topic_ = form().addChoice(tr("Topic"), topicItems(cluster_.bridge(), tr("All topics")));
    replicationFactor_ = form().addNumber(tr("Replication factor"), {1, std::max(1, int(brokers.size()))}, 3);

    throttle_ = withName(form().add(tr("Throttle"), new QDoubleSpinBox), "throttle");
    throttle_->setRange(0, 10'000);
    throttle_->setDecimals(1);
    throttle_->setSuffix(tr(" MB/s"));
    throttle_->setSpecialValueText(tr("no throttle"));
    throttle_->setToolTip(tr("Replication throttle for each broker, inbound and outbound"));
}

QWidget* ReassignDialog::buildPlan() {
    auto* page = new QWidget(this);

    summary_ = new QLabel(page);
    summary_->setWordWrap(true);

    brokerLoadLabel_ = new QLabel(page);
    brokerLoadLabel_->setWordWrap(true);
    brokerLoadLabel_->setTextFormat(Qt::RichText);
    style::styleLabel(brokerLoadLabel_, style::Text::caption, style::Tone::muted);

    auto* table = new DataTable(QString(), page);
    table->setAccessibleName(tr("Replicas before and after"));
    table->setUp(&model_, false);
    auto* chips = new ReplicaDelegate(table);
    table->setItemDelegateForColumn(MovesModel::before, chips);
    table->setItemDelegateForColumn(MovesModel::after, chips);

    QVBoxLayout* column = beginColumn(page, 6);
    column->addWidget(summary_);
    column->addWidget(brokerLoadLabel_);
    column->addWidget(table, 1);
    return page;
}

QWidget* ReassignDialog::buildProgress() {
    auto* page = new QWidget(this);

    progressText_ = new QLabel(page);
    progressText_->setWordWrap(true);

    progress_ = new QProgressBar(page);
    progress_->setTextVisible(false);

    cancel_ = new QPushButton(tr("Cancel pending reassignments"), page);
    connect(cancel_, &QPushButton::clicked, this, &ReassignDialog::cancelMoves);

    auto* column = new QVBoxLayout(page);
    column->setContentsMargins(0, 16, 0, 0);
    column->setSpacing(12);
    column->addWidget(progressText_);
    column->addWidget(progress_);
    column->addWidget(cancel_, 0, Qt::AlignLeft);
    column->addStretch(1);
    return page;
}

api::ReassignPlan ReassignDialog::makePlan() const {
    const api::RowStore& rows = cluster_.bridge().rows();
    if (goal() == Goal::drain) return api::plan_drain(rows, broker_->number());

    api::PlanRequest request;
    const std::string topic = topic_->text();
    for (const auto& [key, row] : rows.partitions)
        if (topic.empty() || key.topic == topic) request.partitions.push_back(key);
    if (request.partitions.empty()) return {};

    if (goal() == Goal::factor) request.replication_factor = replicationFactor_->value();
    return api::plan_moves(rows, request, goal() == Goal::spread);
}

QString ReassignDialog::brokerLoadText() const {
    QStringList parts;
    for (const auto& [broker, count] : plan_.before) {
        const auto then = plan_.after.find(broker);
        const int after = then == plan_.after.end() ? 0 : then->second;
        const QString change = after == count
                                   ? format::number(count)
                                   : u"%1 → <b>%2</b>"_s.arg(format::number(count), format::number(after));
        parts << tr("broker %1: %2").arg(QString::number(broker), change);
    }

    return tr("Replicas on %1").arg(parts.join(u" &nbsp;·&nbsp; "_s));
}

void ReassignDialog::refresh() {
    if (started_) return refreshProgress();

    form().setFieldVisible(broker_, goal() == Goal::drain);
    form().setFieldVisible(topic_, goal() != Goal::drain);
    form().setFieldVisible(replicationFactor_, goal() == Goal::factor);

    plan_ = makePlan();
    model_.set(plan_.moves);

    const auto moves = static_cast<qint64>(plan_.moves.size());
    QString summaryText =
        moves == 0 ? tr("Nothing to reassign.")
                   : tr("%1 partitions will be reassigned, copying %2. Reads and writes continue.")
                         .arg(format::number(moves), sumText(format::bytes(plan_.bytes), plan_.size_unknown));
    if (plan_.partitions_lacking_brokers > 0) {
        summaryText += u' ' + tr("%1 would keep fewer replicas: there are not enough other brokers.")
                                  .arg(format::number(plan_.partitions_lacking_brokers));
    }
    summary_->setText(summaryText);
    style::setTone(summary_,
                   plan_.partitions_lacking_brokers > 0 ? style::Tone::warning : style::Tone::normal);
    brokerLoadLabel_->setText(brokerLoadText());

    submitButton()->setText(removesBroker() ? tr("Drain and remove broker %1").arg(broker_->number())
                                            : tr("Reassign %1 partitions").arg(format::number(moves)));
    validate();
}

void ReassignDialog::start() {
    const auto throttle = static_cast<std::int64_t>(std::llround(throttle_->value() * 1e6));
    api::Command command = removesBroker() ? api::Command(api::RemoveBroker{broker_->number(), throttle})
                                           : api::Command(plan_.command(throttle));
    confirmJob(cluster_, this, command.impact(), [this, command, plan = plan_] {
        plan_ = plan; // The rows may have changed it while the question was open.
        execute(command);
    });
}

void ReassignDialog::execute(api::Command command) {
    cluster_.bridge().submit(std::move(command), this, [this](const api::ResponseBody& response) {
        hasResponse_ = true;
        if (const auto* failed = response.get_if<api::Failed>()) {
            showError(failureMessage(*failed));
            started_ = false;
            stack_->setCurrentIndex(0);
            submitButton()->show();
        }

        refresh();
    });

    started_ = true;
    hasResponse_ = false;
    stack_->setCurrentIndex(1);
    submitButton()->hide();
    refreshProgress();
}

void ReassignDialog::refreshProgress() {
    const auto& store = cluster_.bridge().partitions();
    int done = 0;
    for (const api::PlannedMove& it : plan_.moves) {
        const auto row = store.find(it.key);
        const bool there = row == store.end() || (row->second.replicas == it.to &&
                                                  row->second.adding.empty() && row->second.removing.empty());
        done += there ? 1 : 0;
    }

    const int all = static_cast<int>(plan_.moves.size());
    progress_->setRange(0, std::max(1, all));
    progress_->setValue(all == 0 ? 1 : done);

    const bool finished = hasResponse_ && done == all;
    progressText_->setText(
        finished
            ? tr("All %1 partitions have been reassigned.").arg(format::number(all))
            : tr("%1 of %2 partitions reassigned. You can close this window; the reassignment continues.")
                  .arg(format::number(done), format::number(all)));
    cancel_->setVisible(!finished);
}

void ReassignDialog::cancelMoves() {
    api::ReassignPartitions command;
    const auto& store = cluster_.bridge().partitions();
    for (const api::PlannedMove& it : plan_.moves) {
        if (const auto row = store.find(it.key);
            row != store.end() && !(row->second.adding.empty() && row->second.removing.empty()))
            command.moves.push_back({it.key.topic, it.key.partition, {}});
    }
    if (command.moves.empty()) return;

    cancel_->setEnabled(false);
    cluster_.bridge().submit(std::move(command), this, [this](const api::ResponseBody& response) {
        cancel_->setEnabled(true);
        if (const auto* failed = response.get_if<api::Failed>()) return showError(failureMessage(*failed));

        showError({});
        progressText_->setText(
            tr("Pending reassignments were cancelled. Those partitions keep their original replicas."));
        cancel_->hide();
    });
}

} // namespace ui
