#include "ui/features/planning/plan_goal_dialog.h"

#include "ui/core/bridge/internal_items.h"
#include "ui/core/models/translated.h"
#include "ui/core/panes/page_parts.h"
#include "ui/features/planning/plan_apply.h"
#include "ui/features/planning/plan_text.h"
#include "ui/features/planning/plan_widgets.h"
#include "ui/features/planning/planned_changes.h"
#include "ui/features/planning/planned_moves_table.h"
#include "ui/features/planning/planning_actions.h"

#include <QListWidget>

namespace ui {
namespace {

QListWidget* makeGoalList(const char* name) {
    auto* list = withName(new QListWidget, name);
    list->setFixedHeight(5 * list->fontMetrics().height());
    list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    list->setTextElideMode(Qt::ElideMiddle);
    list->setSpacing(2);
    list->setUniformItemSizes(true);
    return list;
}

void addGoalItem(QListWidget& list, const QString& text, const QVariant& value, bool isChecked) {
    auto* item = new QListWidgetItem(text, &list);
    item->setData(Qt::UserRole, value);
    item->setCheckState(isChecked ? Qt::Checked : Qt::Unchecked);
}

QVariantList checkedGoalItems(const QListWidget& list) {
    QVariantList values;
    for (int row = 0; row < list.count(); ++row)
        if (list.item(row)->checkState() == Qt::Checked) values << list.item(row)->data(Qt::UserRole);
    return values;
}

} // namespace

PlanGoalDialog::PlanGoalDialog(ClusterContext& cluster, Goal goal, const std::vector<std::string>& topics,
                               QWidget* window)
    : DialogFrame(tr("Reassign partitions"), {}, window), cluster_(cluster),
      changes_(PlannedChanges::of(cluster.bridge())), previewer_(cluster.bridge()) {
    withName(this, "reassign");

    auto* choices = new QWidget(this);
    fields_ = &addForm(choices);
    fields_->setContentsMargins(0, 0, 0, 0);

    const QStringList goals{tr("Balance across all brokers"), tr("Drain brokers"),
                            tr("Change the replication factor")};
    goal_ = withName(fields_->addChoice(tr("Goal"), Choice::numbered(goals), static_cast<int>(goal)), "goal");

    const int brokerCount = std::max(1, static_cast<int>(changes_.placement().brokers.size()));
    factor_ = withName(fields_->addNumber(tr("Replication factor"), {1, brokerCount}, 3), "factor");
    addTopicFields(*fields_, topics);
    addBrokerFields(*fields_);
    addExclusionField(*fields_);

    auto* top = new QHBoxLayout;
    top->setSpacing(24);
    top->addWidget(choices, 1);
    top->addWidget(buildOutcome());

    body().addLayout(top);
    body().addWidget(summary_ = makeNote("goalSummary", style::Tone::normal, this));
    body().addWidget(cost_ = new PlanCostView(this));
    body().addWidget(moves_ = new PlannedMovesTable(this), 1);
    addButtons();
    resizeInCharacters(124, 40);

    connect(&previewer_, &PlanPreviewer::changed, this, &PlanGoalDialog::refresh);
    connect(&changes_, &PlannedChanges::changed, this, &PlanGoalDialog::refresh);
    for (const QListWidget* list : {topics_, brokers_, excluded_})
        connect(list, &QListWidget::itemChanged, this, &PlanGoalDialog::replan);
    fields_->onChange([this] { replan(); });
}

void PlanGoalDialog::addTopicFields(FormLayout& fields, const std::vector<std::string>& topics) {
    allTopics_ = withName(fields.addCheck(tr("All topics"), topics.empty()), "allTopics");
    topics_ = fields.add(tr("Topics"), makeGoalList("goalTopics"));

    // The preselected topics come first, where the user sees them.
    for (const std::string& name : topics) addGoalItem(*topics_, qt(name), qt(name), true);
    for (const auto& [key, row] : cluster_.bridge().topics()) {
        if (!isTopicHidden(key.name) && std::ranges::count(topics, key.name) == 0)
            addGoalItem(*topics_, qt(key.name), qt(key.name), false);
    }
}

void PlanGoalDialog::addBrokerFields(FormLayout& fields) {
    brokers_ = fields.add(tr("Brokers"), makeGoalList("goalBrokers"));
    for (const api::Placement::Broker& broker : changes_.placement().brokers)
        addGoalItem(*brokers_, placedBrokerText(broker), broker.id, false);

    thenRemove_ = withName(fields.addCheck(tr("Then remove them from the cluster")), "thenRemove");
    enableUnless(thenRemove_, membershipDisabledReason(cluster_));
}

void PlanGoalDialog::addExclusionField(FormLayout& fields) {
    excluded_ = fields.add(tr("Exclude"), makeGoalList("goalExclusions"));
    excluded_->setToolTip(tr("An excluded broker gets no new replicas, and an excluded topic does not move"));

    for (const api::Placement::Broker& broker : changes_.placement().brokers)
        addGoalItem(*excluded_, placedBrokerText(broker), broker.id, false);
    for (const auto& [key, row] : cluster_.bridge().topics())
        addGoalItem(*excluded_, qt(key.name), qt(key.name), false);
}

QWidget* PlanGoalDialog::buildOutcome() {
    auto* outcome = new QWidget(this);
    outcome->setFixedWidth(300);

    QVBoxLayout* column = beginColumn(outcome, 10);
    column->addWidget(figures_ = new PlanFiguresView(outcome));
    column->addWidget(new PlanLimitsEdit(changes_, outcome));
    column->addStretch(1);
    return outcome;
}

void PlanGoalDialog::addButtons() {
    const auto addChange = [this] {
        accept();
        planChange(cluster_, chosenChange(), parentWidget());
    };
    add_ = addButton(tr("Add to planned changes"), "addToPlan", addChange, QDialogButtonBox::ResetRole);

    addRule([this] { return missingInput(); });
    addRule([this] { return planStartDisabledReason(cluster_); });
    addRule([this] { return noPlanReason(previewer_); });
    setSubmit(tr("Apply now"), [this] { applyPlan(cluster_, *this, previewer_); });
    setEnterButton(add_);
}

QString PlanGoalDialog::missingInput() const {
    if (goal() == Goal::drain && checkedGoalItems(*brokers_).isEmpty())
        return tr("Select at least one broker.");
    if (choosesTopics() && checkedGoalItems(*topics_).isEmpty()) return tr("Select at least one topic.");
    return {};
}

api::PlacementChange PlanGoalDialog::chosenChange() const {
    api::change::Exclusions excluded;
    for (const QVariant& item : checkedGoalItems(*excluded_)) {
        if (item.typeId() == QMetaType::QString)
            excluded.topics.push_back(item.toString().toStdString());
        else
            excluded.brokers.push_back(item.toInt());
    }

    if (goal() == Goal::drain) {
        api::change::Drain drain{.then_remove = thenRemove_->isChecked(), .excluded = excluded};
        for (const QVariant& id : checkedGoalItems(*brokers_)) drain.brokers.push_back(id.toInt());
        return drain;
    }

    std::vector<std::string> topics;
    if (choosesTopics()) {
        for (const QVariant& name : checkedGoalItems(*topics_))
            topics.push_back(name.toString().toStdString());
    }

    if (goal() == Goal::balance) return api::change::Balance{topics, excluded};
    return api::change::SetReplicationFactor{factor_->value(), topics, excluded};
}

void PlanGoalDialog::replan() {
    const bool drains = goal() == Goal::drain;
    fields_->setFieldVisible(factor_, goal() == Goal::replicationFactor);
    fields_->setFieldVisible(allTopics_, !drains);
    fields_->setFieldVisible(topics_, choosesTopics());
    fields_->setFieldVisible(brokers_, drains);
    fields_->setFieldVisible(thenRemove_, drains && !cluster_.isExternal());

    if (!missingInput().isEmpty()) return previewer_.setDraft({});

    PlanDraft draft{changes_.draft().changes, {}};
    draft.add(chosenChange());
    previewer_.setDraft(std::move(draft));
}

void PlanGoalDialog::refresh() {
    const std::shared_ptr<const PlanPreview>& preview = previewer_.preview();
    figures_->setPreview(preview.get());
    cost_->setPreview(preview.get(), changes_.limits());
    moves_->setPreview(preview);

    QStringList summary;
    if (const int earlier = static_cast<int>(changes_.draft().size()); preview && earlier > 0)
        summary << tr("This includes %n change(s) that you have already planned.", nullptr, earlier);

    if (preview && preview->refusal)
        summary << translated(api::refusal_text(*preview->refusal));
    else if (preview && preview->plan.empty())
        summary << plannedChangeDetail(*preview, preview->draft.size() - 1);
    else if (preview)
        summary << planStepsText(*preview);

    summary_->setText(withLineBreakHints(summary.join(u' ')));
    style::setTone(summary_, preview && preview->refusal ? style::Tone::bad : style::Tone::normal);

    enableUnless(add_, missingInput().isEmpty() ? planningDisabledReason(cluster_) : missingInput(),
                 tr("Review it on Overview, together with other changes (Enter)"));
    validate();
}

} // namespace ui
