#include "ui/core/models/group_text.h"

#include "ui/core/bridge/internal_items.h"
#include "ui/core/style/format.h"

#include <QCoreApplication>
#include <algorithm>

namespace ui {
namespace {

using api::GroupCause;

struct GroupText {
    Q_DECLARE_TR_FUNCTIONS(GroupText)
};

/// The number of trailing member id characters that distinguish members with the same client.id.
constexpr std::size_t member_id_suffix_length = 4;

QString causeDescription(const api::RebalanceParticipant& part) {
    const QString after = part.timeout_ms > 0 ? format::durationMs(part.timeout_ms) : QString();
    switch (part.cause) {
    case GroupCause::none:
        return {};
    case GroupCause::joined:
        return GroupText::tr("joined");
    case GroupCause::restarted:
        return GroupText::tr("restarted and kept its assignment");
    case GroupCause::left:
        return GroupText::tr("left");
    case GroupCause::removed:
        return GroupText::tr("was removed by an administrator");
    case GroupCause::session_timeout:
        return after.isEmpty() ? GroupText::tr("exceeded the session timeout")
                               : GroupText::tr("sent no heartbeat for %1").arg(after);
    case GroupCause::rebalance_timeout:
        return after.isEmpty() ? GroupText::tr("exceeded the rebalance timeout")
                               : GroupText::tr("did not rejoin within %1").arg(after);
    case GroupCause::group_full:
        return GroupText::tr("was rejected: the group is full");
    case GroupCause::subscribed:
        return GroupText::tr("changed its subscription");
    case GroupCause::revoked_partitions:
        return GroupText::tr("revoked partitions");
    case GroupCause::new_partitions_found:
        return GroupText::tr("detected new partitions");
    case GroupCause::rejoined:
        return GroupText::tr("requested a rebalance");
    }
    return {};
}

} // namespace

QString memberName(const std::string& clientId, const std::string& memberId,
                   const std::optional<std::string>& instance, bool unique) {
    if (instance) return qt(*instance);
    if (unique || memberId.size() < member_id_suffix_length) return qt(clientId);
    return qt(clientId) + QStringLiteral(" …") +
           qt(memberId.substr(memberId.size() - member_id_suffix_length));
}

QString memberName(const api::GroupRebalanced& event, const api::RebalanceParticipant& part) {
    const auto same =
        std::ranges::count(event.members, part.client_id, &api::RebalanceParticipant::client_id);
    return memberName(part.client_id, part.member, part.instance, same < 2);
}

QString causeText(const api::RebalanceParticipant& part) {
    const QString words = causeDescription(part);
    return words.isEmpty() || part.client_reason.empty()
               ? words
               : GroupText::tr("%1: %2").arg(words, qt(part.client_reason));
}

bool hadAssignment(const api::GroupRebalanced& event) {
    return std::ranges::any_of(event.members,
                               [](const api::RebalanceParticipant& part) { return !part.before.empty(); });
}

QString rebalanceReason(const api::GroupRebalanced& event) {
    constexpr int named = 2;

    QStringList reasons;
    int more = 0;
    for (const api::RebalanceParticipant& part : event.members) {
        if (part.cause == GroupCause::none) continue;
        if (reasons.size() < named)
            reasons << QStringLiteral("%1 %2").arg(memberName(event, part), causeDescription(part));
        else
            ++more;
    }

    if (reasons.isEmpty()) return GroupText::tr("topics have changed");
    if (more > 0) reasons << GroupText::tr("%1 more change(s)", nullptr, format::plural(more)).arg(more);
    return reasons.join(QStringLiteral("; "));
}

QString rebalanceMessage(const api::GroupRebalanced& event) {
    const QString group = readableName(event.group);
    const QString reason = rebalanceReason(event);

    QString message;
    if (event.assignor.empty())
        message = GroupText::tr("Group %1 is now empty").arg(group);
    else if (event.pause_ms < 0)
        message = GroupText::tr("Group %1 rebalanced").arg(group);
    else if (event.generation == event.generation_before)
        message = GroupText::tr("Group %1 kept its assignment").arg(group);
    else if (!hadAssignment(event))
        message = GroupText::tr("Group %1 started consuming").arg(group);
    else
        message = GroupText::tr("Group %1 rebalanced in %2").arg(group, format::durationMs(event.pause_ms));

    return GroupText::tr("%1: %2").arg(message, reason);
}

QString coordinatorChangeMessage(const api::GroupCoordinatorLoaded& event) {
    return GroupText::tr("Broker %1 is now the coordinator of group %2")
        .arg(event.coordinator)
        .arg(readableName(event.group));
}

QString outcomeText(const api::GroupOutcome& outcome) {
    QStringList parts;
    if (outcome.coordinator_moves && outcome.coordinator < 0)
        parts << GroupText::tr("it has no coordinator: members can neither join nor commit");
    if (outcome.unread > 0) {
        parts << GroupText::tr("%1 of %2 partition(s) cannot be read", nullptr,
                               format::plural(outcome.partitions))
                     .arg(outcome.unread)
                     .arg(outcome.partitions);
    }
    if (outcome.lost.size() == 1) parts << GroupText::tr("%1 also fails").arg(qt(outcome.lost[0]));
    if (outcome.lost.size() > 1)
        parts << GroupText::tr("%1 of its members also fail").arg(outcome.lost.size());
    if (outcome.coordinator_moves && outcome.coordinator >= 0)
        parts << GroupText::tr("broker %1 is its coordinator").arg(outcome.coordinator);
    if (outcome.moved > 0) {
        parts << GroupText::tr("%1 partition(s) change leader", nullptr, format::plural(outcome.moved))
                     .arg(outcome.moved);
    }
    return parts.join(QStringLiteral("; "));
}

} // namespace ui
