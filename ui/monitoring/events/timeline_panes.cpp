#include "ui/monitoring/events/timeline_panes.h"

#include "ui/core/changes/undo.h"
#include "ui/core/panes/page_command.h"
#include "ui/core/panes/pane_registry.h"
#include "ui/monitoring/events/timeline_page.h"
#include "ui/monitoring/logs/logs_page.h"

#include <QCoreApplication>

namespace ui {
namespace {

using namespace Qt::StringLiterals;

struct TimelinePanes {
    Q_DECLARE_TR_FUNCTIONS(ui::TimelinePanes)
};

} // namespace

void addTimelinePanes(PaneRegistry& registry) {
    registry.add(PaneInfo{.id = u"timeline"_s,
                          .title = TimelinePanes::tr("Events"),
                          .help = "faults.md#see-what-happened",
                          .order = 42,
                          .icon = u"clock"_s,
                          .create = makePage<TimelinePage>,
                          .section = PaneSection::monitoring,
                          .keywords = u"timeline, history, elections, ISR changes"_s});

    registry.add(ActionInfo{
        .id = u"changes.undo"_s,
        .title = TimelinePanes::tr("Undo the last change…"),
        .menu = u"edit"_s,
        .group = -1,
        .disabledReason =
            [](const ClusterContext* cluster) { return cluster ? undoDisabledReason(*cluster) : QString(); },
        .run = [](ClusterContext* cluster, QWidget* window) { promptUndo(*cluster, window, std::nullopt); },
        .keywords = u"revert, roll back"_s});
    registry.add(ActionInfo{
        .id = u"changes.show"_s,
        .title = TimelinePanes::tr("Show my changes"),
        .menu = u"edit"_s,
        .group = -1,
        .run = [](ClusterContext* cluster, QWidget*) { cluster->go(u"timeline"_s, {u"changes"_s}); },
        .keywords = u"audit, history, undo"_s});

    registry.add(pageCommand(u"logs.levels"_s, TimelinePanes::tr("Set log levels…"), u"log4j, debug"_s,
                             u"logs"_s, &LogsPage::chooseLevels));

    ActionInfo delivery = pageCommand(u"logs.delivery"_s, TimelinePanes::tr("Configure log delivery…"),
                                      u"broker logs"_s, u"logs"_s, &LogsPage::configureDelivery);
    delivery.offeredFor = OfferedFor::local;
    registry.add(std::move(delivery));
}

} // namespace ui
