#include "ui/core/bridge/group_states.h"

#include "analysis/group_meter.h"
#include "ui/core/bridge/clock.h"
#include "ui/core/bridge/health.h"

#include <QTimer>

#include <algorithm>

namespace ui {

GroupStates& GroupStates::of(SessionBridge& bridge) {
    if (auto* found = bridge.findChild<GroupStates*>(QString(), Qt::FindDirectChildrenOnly)) return *found;
    return *new GroupStates(bridge);
}

GroupStates::GroupStates(SessionBridge& bridge) : QObject(&bridge), bridge_(bridge) {
    connect(&bridge, &SessionBridge::reset, this, [this] {
        groups_.clear();
        commitRates_ = {};
        isPolling_ = false;
    });
    connect(&bridge, &SessionBridge::groupsChanged, this,
            [this] { commitRates_.sample(bridge_.groups(), monotonicMs()); });

    auto* timer = new QTimer(this);
    timer->callOnTimeout(this, &GroupStates::poll);
    timer->start(std::chrono::seconds(2));
}

void GroupStates::poll() {
    if (bridge_.cluster().state != api::ClusterState::running || bridge_.groups().empty())
        return groups_.clear();
    if (std::exchange(isPolling_, true)) return;

    bridge_.ask(api::DescribeGroupProgress{}, this, [this](Reply<api::GroupProgressResponse> reply) {
        isPolling_ = false;
        groups_ = reply ? reply->groups : std::vector<api::GroupProgress>();
        emit changed();
    });
}

api::GroupProgress GroupStates::find(const std::string& group) const {
    const auto found = std::ranges::lower_bound(groups_, group, {}, &api::GroupProgress::id);
    const bool isMeasured = found != groups_.end() && found->id == group;

    const Health* health = Health::find(bridge_);
    return api::with_stall(isMeasured ? *found : api::GroupProgress{group},
                           health ? health->stalledGroup(group) : nullptr);
}

} // namespace ui
