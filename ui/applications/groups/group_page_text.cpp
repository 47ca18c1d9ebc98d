#include "ui/applications/groups/group_page_text.h"

#include "analysis/text/application_text.h"
#include "ui/core/bridge/data_status.h"
#include "ui/core/bridge/group_states.h"
#include "ui/core/bridge/health.h"
#include "ui/core/models/count_text.h"
#include "ui/core/models/translated.h"
#include "ui/core/panes/reasons.h"
#include "ui/core/style/format.h"

#include <QCoreApplication>
#include <algorithm>

namespace ui {
namespace {

struct GroupPageText {
    Q_DECLARE_TR_FUNCTIONS(ui::GroupPageText)
};

QString groupStateText(const std::string& state) {
    if (state == "Stable") return GroupPageText::tr("Stable");
    if (state == "Empty") return GroupPageText::tr("Empty");
    if (state == "Assigning") return GroupPageText::tr("Assigning");
    if (state == "NotReady") return GroupPageText::tr("Not ready");
    if (state == "Dead") return GroupPageText::tr("Deleted");
    const bool moves =
        state == "PreparingRebalance" || state == "CompletingRebalance" || state == "Reconciling";
    return moves ? GroupPageText::tr("Rebalancing") : qt(state);
}

QString groupStateHelp(const std::string& state) {
    if (state == "Stable") return GroupPageText::tr("All members have their assignments.");
    if (state == "Empty")
        return GroupPageText::tr("The group has no members. Its committed offsets are kept.");
    if (state == "NotReady") {
        return GroupPageText::tr(
            "Topics of the Kafka Streams application are missing or have the wrong number of partitions.");
    }

    if (state == "PreparingRebalance")
        return GroupPageText::tr("Members are rejoining so that partitions can be reassigned.");
    if (state == "CompletingRebalance")
        return GroupPageText::tr("Members are waiting for their assignments.");
    return {};
}

ApplicationStatus statusOfProgress(const api::GroupProgress& progress,
                                   std::optional<qint64> nextRecordAgeMs) {
    using enum api::GroupState;
    const api::Description text = api::group_progress_text(progress, nextRecordAgeMs);
    ApplicationStatus status{.label = translated(text.title), .cause = translated(text.detail)};

    if (progress.state == falling_behind || progress.state == stalled)
        status.level = ApplicationStatus::Level::degraded;
    if (progress.state == stopped && !progress.never_catches_up)
        status.level = ApplicationStatus::Level::inactive;
    if (progress.state == current) status.tone = style::Tone::ok;
    if (progress.state == catching_up || status.isProblem()) status.tone = style::Tone::warning;
    return status;
}

ApplicationStatus statusOfStall(api::StalledGroup::State state) {
    const api::Description text = api::group_state_text(state);
    const QString title = translated(text.title);
    ApplicationStatus status{ApplicationStatus::Level::degraded, title.left(1).toUpper() + title.mid(1),
                             translated(text.detail)};

    if (state == api::StalledGroup::State::abandoned) status.level = ApplicationStatus::Level::inactive;
    if (state == api::StalledGroup::State::unknown) status.level = ApplicationStatus::Level::unknown;
    status.tone = status.isProblem() ? style::Tone::warning : style::Tone::muted;
    return status;
}

} // namespace

ApplicationStatus groupStatus(SessionBridge& bridge, const api::Group& group,
                              std::optional<qint64> nextRecordAgeMs) {
    using Level = ApplicationStatus::Level;
    const api::StalledGroup* stall = Health::of(bridge).stalledGroup(group.id);
    if (stall && stall->state != api::StalledGroup::State::stalled) return statusOfStall(stall->state);

    const QString state = groupStateText(group.state);
    if (group.details_unknown)
        return {Level::unknown, state, GroupPageText::tr("Its members and offsets have not been read.")};

    const api::GroupProgress progress = GroupStates::of(bridge).find(group.id);
    if (progress.state != api::GroupState::unknown) return statusOfProgress(progress, nextRecordAgeMs);

    // Kafka's state is all that is known of a group without commits, such as a share group.
    const api::LagSum lag = api::lag_of(bridge.rows(), group);
    if (lag.is_partial()) return {Level::unknown, state, totalLagCell(lag, {}).toolTip};
    if (lag.records() > 0) {
        const auto row = bridge.groups().find({group.id});
        const bool isShareGroup = row != bridge.groups().end() && row->second.type == "share";
        return {isShareGroup ? Level::normal : Level::unknown, state, totalLagText(lag) + u'.'};
    }
    return {Level::normal, state, groupStateHelp(group.state)};
}

QString groupEditDisabledReason(const ClusterContext& cluster, const api::Group& group) {
    if (const QString reason = topicAdminDisabledReason(cluster); !reason.isEmpty()) return reason;
    if (group.members.empty()) return {};
    return GroupPageText::tr("Stop the group's consumers first (%1). The group must be empty.")
        .arg(memberCount(group.members.size()));
}

std::vector<api::GroupOffset> groupOffsetsOf(const ClusterContext& cluster, const api::Group& group) {
    std::map<std::string, std::map<std::int32_t, std::int64_t>> topics;
    for (const api::GroupOffset& committed : group.offsets)
        topics[committed.topic][committed.partition] = committed.offset;

    std::vector<api::GroupOffset> places;
    for (auto& [topic, offsets] : topics) {
        for (std::int32_t index = 0; cluster.bridge().partitions().contains({topic, index}); ++index)
            offsets.emplace(index, -1);
        for (const auto& [index, offset] : offsets) places.push_back({topic, index, offset});
    }
    return places;
}

QString totalLagText(const api::LagSum& lag) {
    const auto records = lag.records();
    if (!records) return GroupPageText::tr("lag unknown");

    const QString behind = GroupPageText::tr("%1 record(s) behind", nullptr, format::plural(*records))
                               .arg(format::number(*records));
    return lag.is_partial() ? GroupPageText::tr("at least %1").arg(behind) : behind;
}

LineCell totalLagCell(const api::LagSum& lag, const QString& help) {
    if (!lag.is_partial()) return countCell(lag.records(), help);

    LineCell cell =
        countCell(lag.records(), GroupPageText::tr("The lag of some partitions is unknown: an offset is "
                                                   "missing, or the commit is beyond the end of the log."));
    if (lag.records()) cell.text = sumText(cell.text, lag.is_partial());
    return cell;
}

} // namespace ui
