#include "ui/core/changes/change_list.h"

#include "api/change_text.h"
#include "ui/core/models/translated.h"

namespace ui {

ChangeList& ChangeList::of(SessionBridge& bridge) {
    if (auto* found = bridge.findChild<ChangeList*>(QString(), Qt::FindDirectChildrenOnly)) return *found;
    return *new ChangeList(bridge);
}

ChangeList::ChangeList(SessionBridge& bridge) : QObject(&bridge), bridge_(bridge) {
    connect(&bridge_, &SessionBridge::clusterChanged, this, &ChangeList::reloadIfOutdated);
    reloadIfOutdated();
}

void ChangeList::reloadIfOutdated() {
    const api::ClusterRow& row = bridge_.cluster();
    const std::pair<qint64, qint64> current(row.loaded_at_ms, row.changes_revision);
    if (isLoading_ || row.changes_revision == 0 || std::exchange(requested_, current) == current) return;

    isLoading_ = true;
    bridge_.ask(api::DescribeChanges{}, this, [this](Reply<api::ChangesResponse> reply) {
        isLoading_ = false;
        if (reply) changes_ = reply->changes;
        problem_ = reply ? QString::fromStdString(reply->problem) : reply.error();

        emit changed();
        reloadIfOutdated();
    });
}

std::vector<ChartMark> ChangeList::marksBetween(qint64 fromMs, qint64 untilMs) const {
    std::vector<ChartMark> marks;
    for (const api::Change& change : changes_) {
        if (change.time_ms >= fromMs && change.time_ms <= untilMs && api::may_have_effect(change))
            marks.push_back({change.time_ms, translated(api::change_title(change))});
    }
    return marks;
}

} // namespace ui
