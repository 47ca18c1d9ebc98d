#include "ui/applications/groups/group_panes.h"

#include "ui/applications/groups/group_page.h"
#include "ui/core/bridge/internal_items.h"
#include "ui/core/panes/page_actions.h"
#include "ui/core/panes/pane_registry.h"

#include <QCoreApplication>

namespace ui {

using namespace Qt::StringLiterals;

namespace {
struct GroupPanes {
    Q_DECLARE_TR_FUNCTIONS(ui::GroupPanes)
};

} // namespace

void addGroupPanes(PaneRegistry& registry) {

    registry.add(PaneInfo{.id = u"group"_s,
                          .title = GroupPanes::tr("Group"),
                          .help = "groups.md#check-consumer-lag",
                          .tabHelp = {{"ui::AssignmentTimeline", "groups.md#find-out-why-a-group-rebalanced"},
                                      {"groupConfiguration", "groups.md#configure-a-group"}},
                          .area = PaneArea::child_page,
                          .parent = u"groups"_s,
                          .icon = u"groups"_s,
                          .create = makePage<GroupPage>,
                          .data = {api::DataKind::groups, api::DataKind::offsets}});

    registry.add(resourceAction(ResourceType::group, u"group.reset"_s, GroupPanes::tr("Reset offsets…"),
                                u"consumer group offsets, seek, rewind, replay, earliest, latest, shift by"_s,
                                {}, u"resetGroup"_s));

    registry.add(resourceAction(ResourceType::group, u"group.delete_offsets"_s,
                                GroupPanes::tr("Delete a group’s offsets in a topic…"),
                                u"OffsetDelete, unsubscribe"_s, {}, u"deleteOffsets"_s));
    registry.add(resourceAction(ResourceType::group, u"group.configuration"_s,
                                GroupPanes::tr("Group configuration"), u"group configs, KIP-848"_s,
                                {u"configuration"_s}));

    registry.add(
        resourceAction(ResourceType::group, u"group.rebalances"_s, GroupPanes::tr("Rebalance history"),
                       u"consumer group rebalance, generation, revoked, assigned"_s, {u"rebalances"_s}));

    registry.add(resourceAction(ResourceType::group, u"group.delete"_s,
                                GroupPanes::tr("Delete consumer group…"), {}, {}, u"deleteGroup"_s));
}

} // namespace ui
