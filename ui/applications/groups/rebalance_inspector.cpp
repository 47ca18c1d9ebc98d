#include "ui/applications/groups/rebalance_inspector.h"

#include "ui/core/bridge/clock.h"
#include "ui/core/models/group_text.h"
#include "ui/core/models/partition_text.h"
#include "ui/core/panes/page_parts.h"
#include "ui/core/widgets/fact_list.h"

#include <algorithm>
#include <ranges>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

using ShownRebalance = api::AssignmentHistory::Rebalance;

QString rebalanceCauses(const api::GroupRebalanced& event) {
    constexpr std::size_t maxCauses = 8;
    if (event.members.empty() || event.members.size() > maxCauses) return rebalanceReason(event);

    QStringList lines;
    for (const api::RebalanceParticipant& part : event.members)
        lines << memberName(event, part) + u' ' + causeText(part);
    return lines.join(u'\n');
}

QString pausedPartitionsText(const ShownRebalance& rebalance) {
    if (!rebalance.pauses_ms || rebalance.event.assignor.empty()) return {};
    if (rebalance.pauses_ms->empty()) return RebalanceInspector::tr("none");

    const auto [shortest, longest] = std::ranges::minmax(*rebalance.pauses_ms | std::views::values);
    const int count = format::plural(rebalance.pauses_ms->size());
    const bool areAlike = longest - shortest <= longest / 10;
    const QString text = areAlike ? RebalanceInspector::tr("%n partition(s), %1", nullptr, count)
                                  : RebalanceInspector::tr("%n partition(s), up to %1", nullptr, count);
    return text.arg(format::durationMs(longest));
}

QString movedPartitionsText(const ShownRebalance& rebalance) {
    constexpr std::size_t maxNames = 6;
    if (rebalance.event.assignor.empty()) return {};
    if (rebalance.moved.empty()) return RebalanceInspector::tr("none");
    if (rebalance.moved.size() > maxNames)
        return RebalanceInspector::tr("%n partition(s)", nullptr, format::plural(rebalance.moved.size()));

    QStringList names;
    for (const api::PartitionKey& partition : rebalance.moved) names << partitionName(partition);
    return names.join(u", "_s);
}

QString refetchedText(std::optional<std::int64_t> records) {
    if (!records) return {};
    if (*records == 0) return RebalanceInspector::tr("none");
    return RebalanceInspector::tr("at most %1 record(s)", nullptr, format::plural(*records))
        .arg(format::number(*records));
}

QString rebalanceNote(const ShownRebalance& rebalance) {
    const api::GroupRebalanced& event = rebalance.event;
    if (event.pause_ms < 0) {
        return RebalanceInspector::tr("An external cluster tells only who has which partition now, so pauses "
                                      "are not known, and a member "
                                      "that timed out has just left.");
    }

    const auto hasStayed = [&](const api::PartitionKey& key) { return !rebalance.moved.contains(key); };
    const bool isRestart =
        std::ranges::contains(event.members, api::GroupCause::restarted, &api::RebalanceParticipant::cause);
    const auto needless = rebalance.pauses_ms && !isRestart
                              ? std::ranges::count_if(*rebalance.pauses_ms | std::views::keys, hasStayed)
                              : 0;
    if (needless == 0) return {};
    return RebalanceInspector::tr("%n partition(s) paused without moving. A cooperative assignor or "
                                  "group.protocol=consumer pauses only those that move.",
                                  nullptr, format::plural(needless));
}

} // namespace

RebalanceInspector::RebalanceInspector(QWidget* parent)
    : Inspector(parent), causes_(makeNote("rebalanceCauses", style::Tone::normal, this)),
      facts_(new FactList(this)), note_(makeNote("rebalanceNote", style::Tone::muted, this)),
      replay_(makeButton(tr("Replay on the canvas"), "replayRebalance", this,
                         [this] { emit replayRequested(); })) {
    causes_->setTextFormat(Qt::PlainText);
    facts_->setToolTip(
        tr("Read again counts what the brokers sent twice. That includes the records that a client "
           "had fetched ahead, and dropped without processing them."));

    for (QWidget* part : std::initializer_list<QWidget*>{causes_, facts_, note_}) body()->addWidget(part);
    body()->addStretch();
    addActions({replay_});
}

void RebalanceInspector::set(const ShownRebalance& rebalance, std::optional<std::int64_t> refetched,
                             bool canReplay) {
    setHeading(tr("Rebalance at %1").arg(format::timeWithDate(rebalance.until_ms, wallMs()).chopped(4)));
    causes_->setText(rebalanceCauses(rebalance.event));
    facts_->set(
        {{tr("Assignor"), qt(rebalance.event.assignor)},
         {tr("Paused"), pausedPartitionsText(rebalance)},
         {tr("Moved"), movedPartitionsText(rebalance)},
         {tr("Read again"), rebalance.event.assignor.empty() ? QString() : refetchedText(refetched)}});
    setOptionalText(note_, rebalanceNote(rebalance));
    replay_->setVisible(canReplay);
}

} // namespace ui
