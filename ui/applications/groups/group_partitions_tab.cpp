#include "ui/applications/groups/group_partitions_tab.h"

#include "analysis/group_outcome.h"
#include "analysis/progress.h"
#include "ui/applications/groups/group_page_text.h"
#include "ui/core/bridge/clock.h"
#include "ui/core/bridge/group_states.h"
#include "ui/core/models/group_text.h"

#include <algorithm>
#include <map>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

enum class GroupMemberColumn { client, host, az, assignment };
enum class GroupPartitionColumn { topic, partition, committed, end, lag, timeLag, member };

/// Limits one request, because each lookup reads a log.
constexpr std::size_t max_time_lookups = 200;

/// A member's display name, made unique if others share its client.id.
QString nameOf(const api::Group& group, const api::GroupMember& member) {
    const auto same = std::ranges::count(group.members, member.client_id, &api::GroupMember::client_id);
    return memberName(member.client_id, member.id, member.instance, same < 2);
}

} // namespace

GroupPartitionsTab::GroupPartitionsTab(ClusterContext& cluster, QWidget* parent)
    : QWidget(parent), cluster_(cluster) {
    members_ = new TableCard(u"group-members"_s, tr("Members"),
                             {{GroupMemberColumn::client, tr("Client")},
                              {GroupMemberColumn::host, tr("Host")},
                              {GroupMemberColumn::az, tr("AZ")},
                              {GroupMemberColumn::assignment, tr("Assignment")}},
                             this);

    partitions_ = new TableCard(u"group-partitions"_s, tr("Partitions"),
                                {{GroupPartitionColumn::topic, tr("Topic")},
                                 {GroupPartitionColumn::partition, tr("Partition"), true},
                                 {GroupPartitionColumn::committed, tr("Committed"), true},
                                 {GroupPartitionColumn::end, tr("End"), true},
                                 {GroupPartitionColumn::lag, tr("Lag"), true},
                                 {GroupPartitionColumn::timeLag, tr("Next record's age"), true},
                                 {GroupPartitionColumn::member, tr("Member")}},
                                this);
    members_->showTitle();
    members_->table().setOptionalColumns({GroupMemberColumn::host, GroupMemberColumn::az});

    partitions_->empty().offer(u"partition"_s, tr("No assignments or committed offsets"));
    partitions_->table().setSelectionMode(QAbstractItemView::ExtendedSelection);
    partitions_->table().setTextElideMode(Qt::ElideMiddle);
    connect(&partitions_->table(), &DataTable::rowActivated, this, &GroupPartitionsTab::openPartition);

    beginColumn(this)->addWidget(makeSplitter(Qt::Vertical, members_, 1, partitions_, 2));
}

void GroupPartitionsTab::setGroup(const api::Group& group) {
    if (group.id != group_.id) {
        nextRecords_.clear();
        partitions_->table().clearSelection();
    }
    group_ = group;
    showTables();
    requestRecordTimes();
}

void GroupPartitionsTab::showEvent(QShowEvent*) {
    showTables();
}

void GroupPartitionsTab::showTables() {
    if (!isVisible()) return;
    showMembers(group_);
    showPartitions();
}

void GroupPartitionsTab::showMembers(const api::Group& group) {
    std::vector<Line> lines;
    for (const api::GroupMember& member : group.members) {
        std::map<std::string, QStringList> topics;
        for (const auto& entry : member.partitions) topics[entry.topic] << QString::number(entry.partition);
        QStringList reads;
        for (const auto& [topic, partitions] : topics) reads << qt(topic) + u' ' + partitions.join(u", "_s);
        const QString all = reads.isEmpty() ? tr("none") : reads.join(u" · "_s);
        QString host = qt(member.host);
        if (host.startsWith(u'/')) host.remove(0, 1); // Java's InetAddress format.
        const QString id = member.instance
                               ? tr("%1, static member %2").arg(qt(member.id), qt(*member.instance))
                               : qt(member.id);
        const std::string az = api::az_of(cluster_.bridge().rows(), member);
        const QString why = az.empty()    ? tr("Unknown: client.rack is not set to an AZ name.")
                            : member.rack ? tr("From client.rack")
                                          : tr("Inferred from the client's address.");

        Line line(qt(member.id));
        line[GroupMemberColumn::client] = {nameOf(group, member), {}, id};
        line[GroupMemberColumn::host] = {host};
        line[GroupMemberColumn::az] = {az.empty() ? QString(format::none) : qt(az), {}, why};
        line[GroupMemberColumn::assignment] = {all, {}, all};
        lines.push_back(std::move(line));
    }
    std::sort(lines.begin(), lines.end(), [](const Line& a, const Line& b) { return a.key < b.key; });
    members_->set(std::move(lines));
    members_->setVisible(!group.members.empty());
}

std::vector<api::PartitionKey> GroupPartitionsTab::selectedPartitions() const {
    std::vector<api::PartitionKey> keys;
    for (const QModelIndex& row : partitions_->table().selectionModel()->selectedRows()) {
        if (const auto key = rowKeyAt(row).as<api::PartitionKey>()) keys.push_back(*key);
    }
    return keys;
}

void GroupPartitionsTab::showPartitions() {
    struct PartitionProgress {
        std::optional<std::int64_t> committed, lag;
        bool isTruncated = false;
        const api::GroupMember* member = nullptr;
    };
    std::map<api::PartitionKey, PartitionProgress> places;
    for (const api::GroupOffset& entry : group_.offsets) {
        places[{entry.topic, entry.partition}] = {entry.offset, api::lag_of(cluster_.bridge().rows(), entry),
                                                  entry.state == api::CommitState::truncated};
    }
    std::map<const api::GroupMember*, QString> names;
    for (const api::GroupMember& member : group_.members) {
        names[&member] = nameOf(group_, member);
        for (const auto& entry : member.partitions) places[{entry.topic, entry.partition}].member = &member;
    }
    std::vector<Line> lines;
    for (const auto& [key, place] : places) {
        const auto row = cluster_.bridge().partitions().find(key);
        const std::optional<qint64> lag = place.lag;
        std::optional<qint64> end;
        if (row != cluster_.bridge().partitions().end() && !row->second.offsets_unknown)
            end = row->second.high_watermark;

        QString whyUnknown;
        if (place.isTruncated)
            whyUnknown = tr("The log was truncated below the committed offset.");
        else if (!lag && end && place.committed > end)
            whyUnknown = tr("The committed offset is beyond the end of the log.");

        Line line(RowKey::of<api::PartitionKey>(key));
        line[GroupPartitionColumn::topic] = {qt(key.topic)};
        line[GroupPartitionColumn::partition] = {QString::number(key.partition), key.partition};
        line[GroupPartitionColumn::committed] = idCell(place.committed);
        line[GroupPartitionColumn::end] = idCell(end);
        line[GroupPartitionColumn::lag] = countCell(lag, whyUnknown);
        line[GroupPartitionColumn::timeLag] = timeLagCell(key, lag);
        line[GroupPartitionColumn::member] = {
            names[place.member], {}, place.member ? qt(place.member->id) : QString()};
        lines.push_back(std::move(line));
    }
    partitions_->set(std::move(lines));
}

// ---- lag in time

LineCell GroupPartitionsTab::timeLagCell(const api::PartitionKey& key, std::optional<qint64> lag) const {
    const QString how = tr("The age of the next record to consume, by its timestamp");
    if (lag == 0) return {tr("0 s"), 0, how};

    const auto next = nextRecords_.find(key);
    if (!lag || next == nextRecords_.end()) return {QString(format::none), -1, how};
    if (!next->second.timeMs) {
        return {QString(format::none), -1,
                tr("Not known: the next record cannot be read now, or has no timestamp.")};
    }

    // Round to seconds, because it is polled every two seconds.
    const qint64 behind = std::max<qint64>(0, wallMs() - *next->second.timeMs);
    return {format::durationMs(behind < 1000 ? behind : behind / 1000 * 1000), behind, how};
}

/// A lag that is an estimate counts the partitions without a commit from their beginning, and so does this.
std::vector<api::GroupOffset> GroupPartitionsTab::positions() const {
    if (!GroupStates::of(cluster_.bridge()).find(group_.id).is_lag_estimate) return group_.offsets;

    std::vector<api::GroupOffset> places = groupOffsetsOf(cluster_, group_);
    for (api::GroupOffset& place : places) {
        const auto row = cluster_.bridge().partitions().find({place.topic, place.partition});
        if (place.offset < 0 && row != cluster_.bridge().partitions().end())
            place.offset = row->second.log_start_offset;
    }
    return places;
}

void GroupPartitionsTab::requestRecordTimes() {
    if (requestInFlight_) return;

    api::FindRecordTimes request;
    for (const api::GroupOffset& place : positions()) {
        const auto known = nextRecords_.find({place.topic, place.partition});
        if (known != nextRecords_.end() && known->second.offset == place.offset && known->second.timeMs)
            continue;

        if (api::lag_of(cluster_.bridge().rows(), place).value_or(0) > 0) request.places.push_back(place);
        if (request.places.size() == max_time_lookups) break;
    }
    if (request.places.empty()) return;

    requestInFlight_ = true;
    cluster_.bridge().ask(
        request, this,
        [this, group = group_.id, requested = request.places](Reply<api::RecordTimesResponse> reply) {
            requestInFlight_ = false;
            if (!reply || group != group_.id) return;

            for (const api::GroupOffset& place : requested)
                nextRecords_[{place.topic, place.partition}] = {place.offset, {}};
            for (const auto& entry : reply->times) {
                if (entry.timestamp_ms >= 0)
                    nextRecords_[{entry.place.topic, entry.place.partition}].timeMs = entry.timestamp_ms;
            }

            showTables();
            emit timeLagChanged();
        });
}

std::optional<qint64> GroupPartitionsTab::nextRecordAgeMs() const {
    std::optional<qint64> oldest;
    for (const api::GroupOffset& place : positions()) {
        if (api::lag_of(cluster_.bridge().rows(), place) == 0) continue;

        const auto next = nextRecords_.find({place.topic, place.partition});
        if (next == nextRecords_.end() || !next->second.timeMs) return std::nullopt;
        oldest = std::min(oldest.value_or(*next->second.timeMs), *next->second.timeMs);
    }
    return oldest.transform([](qint64 timeMs) { return std::max<qint64>(0, wallMs() - timeMs); });
}

void GroupPartitionsTab::openPartition(const QModelIndex& at) {
    const auto key = rowKeyAt(at).as<api::PartitionKey>();
    const QModelIndex committed = at.siblingAtColumn(columnIndex(GroupPartitionColumn::committed));
    const qint64 offset = committed.data(LinesModel::sortRole).toLongLong();
    if (!key || offset < 0) return;

    cluster_.go(u"topic"_s, {qt(key->topic), u"records"_s, format::id(key->partition), format::id(offset)});
}

} // namespace ui
