#include "ui/applications/groups/reset_group_dialog.h"

#include "analysis/progress.h"
#include "api/change_text.h"
#include "ui/applications/groups/group_page_text.h"
#include "ui/core/bridge/clock.h"
#include "ui/core/editors/time_edit.h"
#include "ui/core/models/partition_text.h"
#include "ui/core/models/translated.h"
#include "ui/core/panes/page_parts.h"

#include <algorithm>
#include <map>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

enum class OffsetResetColumn { topic, partition, before, after, newLag };

RowKey resetRowKey(const std::string& topic, std::int32_t partition) {
    return RowKey::of(api::PartitionKey{topic, partition});
}

} // namespace

ResetGroupDialog::ResetGroupDialog(ClusterContext& cluster, api::Group group, QWidget* parent)
    : DialogFrame(tr("Reset offsets of %1").arg(qt(group.id)),
                  tr("Consumers resume from these offsets when they restart."), parent),
      cluster_(cluster), group_(std::move(group)),
      model_({{OffsetResetColumn::topic, tr("Topic")},
              {OffsetResetColumn::partition, tr("Partition"), true},
              {OffsetResetColumn::before, tr("Before"), true},
              {OffsetResetColumn::after, tr("After"), true},
              {OffsetResetColumn::newLag, tr("New lag"), true}}) {
    targetCombo_ = form().addChoice(
        tr("Reset to"), Choice::numbered({tr("Earliest"), tr("Latest"), tr("Offset"), tr("Shift by"),
                                          tr("Timestamp"), tr("Copy from group")}));
    offset_ = form().addLine(tr("Offset"), u"0"_s);
    time_ = form().add(tr("Time"), new TimeEdit(this));
    time_->setTimeMs(wallMs() / 1000 * 1000 - 3'600'000);
    sourceGroupCombo_ = form().add(tr("Group to copy from"), new QComboBox);

    buildTable();
    addRule([this] {
        return planError_.isEmpty() && checkedOffsets().empty() ? tr("Select at least one partition.")
                                                                : planError_;
    });
    setSubmit(
        tr("Reset offsets"), [this] { run(cluster_, api::ResetGroup{group_.id, checkedOffsets()}); }, danger);

    findGroups();
    form().onChange([this] { plan(); });
}

void ResetGroupDialog::checkOnly(const std::vector<api::PartitionKey>& partitions) {
    std::vector<RowKey> keys;
    for (const api::PartitionKey& partition : partitions) keys.push_back(RowKey::of(partition));
    checked_.checkOnly(keys);
}

void ResetGroupDialog::buildTable() {
    auto* table = new DataTable(QString(), this);
    table->setAccessibleName(tr("Before and after"));
    table->setSelectionMode(QAbstractItemView::ExtendedSelection);
    table->setUp(&checked_, false);
    table->setMinimumSize(560, 240);
    checked_.toggleOnSpace(*table);

    countLabel_ = makeLabel({}, this, style::Text::body, style::Tone::muted);
    auto* all = makeButton(tr("Select all"), "checkAll", this, [this] { checked_.setAll(true); });
    auto* none = makeButton(tr("Select none"), "checkNone", this, [this] { checked_.setAll(false); });
    for (QPushButton* button : {all, none}) style::setKind(button, "link"_L1);

    body().addWidget(table, 1);
    body().addLayout(lineOf({countLabel_}, {all, none}));
    stakesLabel_ = withName(addText({}, style::Tone::warning), "stakes");
    connect(&checked_, &CheckedRows::checksChanged, this, &ResetGroupDialog::showPlan);
}

void ResetGroupDialog::plan() {
    planRequest_.discard();

    const int target = targetCombo_->number();
    const bool isTyped = target == offset || target == shift;
    form().setFieldVisible(offset_, isTyped);
    form().setFieldVisible(time_, target == time);
    form().setFieldVisible(sourceGroupCombo_, target == copy && sourceGroupCombo_->count() > 0);

    api::OffsetReset reset{static_cast<api::OffsetReset::Target>(target), 0,
                           sourceGroupCombo_->currentText().toStdString()};
    bool isNumber = true;
    if (isTyped) reset.value = offset_->text().remove(u' ').toLongLong(&isNumber);
    if (target == time) reset.value = time_->timeMs().value_or(0);

    if (!isNumber) return showPlanError(tr("The offset must be an integer."));
    if (target == time && !time_->timeMs()) return showPlanError(TimeEdit::help());
    if (target == copy && reset.source_group.empty())
        return showPlanError(tr("No other group has committed offsets."));

    showPlanError(tr("Looking up offsets…"));
    const auto onPlan = [this](Reply<api::OffsetResetPlan> reply) {
        if (reply.failed()) return showPlanError(reply.error());

        if (reply) plan_ = *reply;
        planError_.clear();
        showPlan();
    };
    planRequest_.ask(cluster_, api::PlanOffsetReset{group_.id, reset}, onPlan);
}

void ResetGroupDialog::findGroups() {
    cluster_.bridge().ask(api::DescribeGroups{}, this, [this](Reply<api::GroupsResponse> reply) {
        if (!reply) return;

        const QSignalBlocker quiet(sourceGroupCombo_);
        for (const api::Group& group : reply->groups) {
            if (group.id == group_.id || group.offsets.empty()) continue;
            sourceGroupCombo_->addItem(qt(group.id));
        }

        if (targetCombo_->number() == copy) plan();
    });
}

void ResetGroupDialog::showPlanError(const QString& reason) {
    plan_ = {};
    planError_ = reason;
    showPlan();
}

std::vector<api::GroupOffset> ResetGroupDialog::checkedOffsets() const {
    std::vector<api::GroupOffset> offsets;
    for (const api::GroupOffset& entry : plan_.offsets())
        if (checked_.isChecked(resetRowKey(entry.topic, entry.partition))) offsets.push_back(entry);
    return offsets;
}

void ResetGroupDialog::showPlan() {
    struct OffsetChange {
        std::optional<qint64> before, after, lag;
    };
    std::map<api::PartitionKey, OffsetChange> places;
    for (const api::GroupOffset& entry : groupOffsetsOf(cluster_, group_)) {
        OffsetChange& change = places[{entry.topic, entry.partition}];
        if (entry.offset >= 0) change.before = entry.offset;
    }

    api::ChangePreview stakes;
    for (const api::OffsetResetPlan::Step& step : plan_.steps) {
        const api::GroupOffset& after = step.after;
        const bool isChecked = checked_.isChecked(resetRowKey(after.topic, after.partition));
        places[{after.topic, after.partition}] =
            isChecked ? OffsetChange{step.before, after.offset, step.lag} : OffsetChange{step.before};
        if (isChecked) stakes.count(step);
    }
    setOptionalText(stakesLabel_, translated(api::preview_text(stakes)));

    std::vector<Line> lines;
    for (const auto& [key, place] : places) {
        Line line(resetRowKey(key.topic, key.partition));
        line[OffsetResetColumn::topic] = {qt(key.topic)};
        line[OffsetResetColumn::partition] = idCell(key.partition);
        line[OffsetResetColumn::before] = idCell(place.before);
        line[OffsetResetColumn::after] = idCell(place.after);
        line[OffsetResetColumn::newLag] = countCell(place.lag);
        lines.push_back(std::move(line));
    }
    model_.set(std::move(lines));
    countLabel_->setText(
        tr("Partitions to reset: %1 of %2")
            .arg(format::number(std::ssize(checkedOffsets())), format::number(std::ssize(places))));
    validate();
}

} // namespace ui
