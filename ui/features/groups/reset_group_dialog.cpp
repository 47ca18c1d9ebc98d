#include "ui/features/groups/reset_group_dialog.h"

#include "analysis/offset_reset.h"
#include "analysis/progress.h"
#include "ui/core/editors/time_edit.h"
#include "ui/core/models/event_text.h"
#include "ui/core/models/partition_text.h"
#include "ui/core/panes/page_parts.h"
#include "ui/features/groups/group_page_text.h"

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
    time_->setTimeMs(QDateTime::currentMSecsSinceEpoch() / 1000 * 1000 - 3'600'000);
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
    connect(&checked_, &CheckedRows::checksChanged, this, &ResetGroupDialog::showPlan);
}

void ResetGroupDialog::plan() {
    ++requestSequence_;

    const int target = targetCombo_->number();
    const bool isTyped = target == offset || target == shift;
    form().setFieldVisible(offset_, isTyped);
    form().setFieldVisible(time_, target == time);
    form().setFieldVisible(sourceGroupCombo_, target == copy && !otherGroups_.empty());

    if (target == time) return findTime();
    if (target == copy) return copyFrom(sourceGroupCombo_->currentText());

    bool isNumber = true;
    const qint64 typed = isTyped ? offset_->text().remove(u' ').toLongLong(&isNumber) : 0;
    if (!isNumber || (target == offset && typed < 0))
        return showPlanError(tr("The offset must be an integer."));

    propose([target, typed](const api::GroupOffset& before,
                            const api::PartitionRow& row) -> std::optional<std::int64_t> {
        if (target == earliest) return row.log_start_offset;
        if (target == latest) return row.high_watermark;
        if (target == shift && before.offset < 0) return std::nullopt;
        return target == shift ? api::shifted_offset(before.offset, typed) : typed;
    });
}

void ResetGroupDialog::findTime() {
    const std::optional<qint64> wanted = time_->timeMs();
    if (!wanted) return showPlanError(TimeEdit::help());

    api::FindOffsets request{{}, *wanted};
    for (const api::GroupOffset& place :
         groupOffsetsOf(cluster_, group_)) { // A deleted topic would stall the request.
        if (cluster_.bridge().partitions().contains({place.topic, place.partition}))
            request.places.push_back(place);
    }

    showPlanError(tr("Looking up offsets…"));
    cluster_.bridge().submit(
        std::move(request), this, [this, number = requestSequence_](const api::ResponseBody& response) {
            if (number != requestSequence_) return;
            if (const auto* failed = response.get_if<api::Failed>())
                return showPlanError(failureMessage(*failed));

            std::map<api::PartitionKey, std::int64_t> found;
            if (const auto* result = response.get_if<api::OffsetsResponse>()) {
                for (const api::GroupOffset& entry : result->offsets)
                    found[{entry.topic, entry.partition}] = entry.offset;
            }

            // Use the end offset if no record is that recent.
            propose([&found](const api::GroupOffset&, const api::PartitionRow& row) {
                const auto at = found.find(row.key);
                return std::optional(at == found.end() ? row.high_watermark : at->second);
            });
        });
}

void ResetGroupDialog::findGroups() {
    cluster_.bridge().submit(api::DescribeGroups{}, this, [this](const api::ResponseBody& response) {
        const auto* result = response.get_if<api::GroupsResponse>();
        if (!result) return;

        const QSignalBlocker quiet(sourceGroupCombo_);
        for (const api::Group& group : result->groups) {
            if (group.id == group_.id || group.offsets.empty()) continue;
            otherGroups_.push_back(group);
            sourceGroupCombo_->addItem(qt(group.id));
        }

        if (targetCombo_->number() == copy) plan();
    });
}

void ResetGroupDialog::copyFrom(const QString& name) {
    const auto from =
        std::ranges::find_if(otherGroups_, [&](const api::Group& group) { return qt(group.id) == name; });
    if (from == otherGroups_.end()) return showPlanError(tr("No other group has committed offsets."));

    std::vector<api::GroupOffset> places = group_.offsets;
    const auto isThere = [&](const api::GroupOffset& entry) {
        return std::ranges::any_of(places, [&](const api::GroupOffset& place) {
            return place.topic == entry.topic && place.partition == entry.partition;
        });
    };
    for (const api::GroupOffset& entry : from->offsets)
        if (!isThere(entry)) places.push_back({entry.topic, entry.partition, -1});

    propose(places,
            [from](const api::GroupOffset& before, const api::PartitionRow&) -> std::optional<std::int64_t> {
                for (const api::GroupOffset& entry : from->offsets) {
                    if (entry.topic == before.topic && entry.partition == before.partition)
                        return entry.offset;
                }
                return std::nullopt;
            });
}

void ResetGroupDialog::propose(const TargetOffsetFunction& wanted) {
    propose(groupOffsetsOf(cluster_, group_), wanted);
}

void ResetGroupDialog::propose(const std::vector<api::GroupOffset>& places,
                               const TargetOffsetFunction& wanted) {
    plannedOffsets_.clear();
    for (const api::GroupOffset& before : places) {
        const auto row = cluster_.bridge().partitions().find({before.topic, before.partition});
        if (row == cluster_.bridge().partitions().end()) continue; // The topic was deleted.

        // Even a commit at the end has no lag if the end is unknown, as in an offline partition.
        const api::GroupOffset atEnd{before.topic, before.partition, row->second.high_watermark};
        if (!api::lag_of(cluster_.bridge().rows(), atEnd)) {
            return showPlanError(tr("The offsets of %1 are unknown. Try again when its leader responds.")
                                     .arg(partitionName(row->first)));
        }

        const std::int64_t first = row->second.log_start_offset;
        const std::int64_t end = std::max(first, row->second.high_watermark);
        if (const auto to = wanted(before, row->second))
            plannedOffsets_.push_back({before.topic, before.partition, std::clamp(*to, first, end)});
    }
    planError_ = plannedOffsets_.empty() ? tr("The group's topics no longer exist.") : QString();
    showPlan();
}

void ResetGroupDialog::showPlanError(const QString& reason) {
    plannedOffsets_.clear();
    planError_ = reason;
    showPlan();
}

std::vector<api::GroupOffset> ResetGroupDialog::checkedOffsets() const {
    std::vector<api::GroupOffset> offsets;
    for (const api::GroupOffset& entry : plannedOffsets_)
        if (checked_.isChecked(resetRowKey(entry.topic, entry.partition))) offsets.push_back(entry);
    return offsets;
}

void ResetGroupDialog::showPlan() {
    struct OffsetChange {
        std::optional<qint64> before, after;
    };
    std::map<api::PartitionKey, OffsetChange> places;
    for (const api::GroupOffset& entry : group_.offsets)
        places[{entry.topic, entry.partition}].before = entry.offset;
    for (const api::GroupOffset& entry : plannedOffsets_) places.try_emplace({entry.topic, entry.partition});
    const std::vector<api::GroupOffset> offsets = checkedOffsets();
    for (const api::GroupOffset& entry : offsets) places[{entry.topic, entry.partition}].after = entry.offset;
    std::vector<Line> lines;
    for (const auto& [key, place] : places) {
        std::optional<qint64> left;
        if (place.after) {
            left = api::lag_of(cluster_.bridge().rows(),
                               api::GroupOffset{key.topic, key.partition, *place.after});
        }

        Line line(resetRowKey(key.topic, key.partition));
        line[OffsetResetColumn::topic] = {qt(key.topic)};
        line[OffsetResetColumn::partition] = idCell(key.partition);
        line[OffsetResetColumn::before] = idCell(place.before);
        line[OffsetResetColumn::after] = idCell(place.after);
        line[OffsetResetColumn::newLag] = countCell(left);
        lines.push_back(std::move(line));
    }
    model_.set(std::move(lines));
    countLabel_->setText(tr("Partitions to reset: %1 of %2")
                             .arg(format::number(std::ssize(offsets)), format::number(std::ssize(places))));
    validate();
}

} // namespace ui
