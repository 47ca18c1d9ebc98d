#include "ui/features/timeline/timeline_panes.h"

#include "ui/core/panes/page_actions.h"
#include "ui/core/panes/pane_registry.h"
#include "ui/features/timeline/log_dock.h"
#include "ui/features/timeline/timeline_page.h"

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
                          .title = TimelinePanes::tr("Timeline"),
                          .help = "faults.md#see-what-happened",
                          .area = PaneArea::page,
                          .order = 90,
                          .parent = u"logs"_s,
                          .icon = u"clock"_s,
                          .shortcut = QKeySequence(u"Ctrl+9"_s),
                          .create = makePage<TimelinePage>,
                          .keywords = u"events, history, elections, ISR changes"_s});
    registry.add(PaneInfo{.id = u"timeline_dock"_s,
                          .title = TimelinePanes::tr("Timeline"),
                          .help = "faults.md#see-what-happened",
                          .area = PaneArea::panel,
                          .order = 10,
                          .icon = u"log"_s,
                          .create = makePage<TimelineDock>});
    registry.add(PaneInfo{.id = u"log"_s,
                          .title = TimelinePanes::tr("Log"),
                          .help = "monitoring.md#read-broker-logs",
                          .area = PaneArea::panel,
                          .order = 20,
                          .icon = u"log"_s,
                          .perApplication = true,
                          .create = [](ClusterContext*, QWidget* parent) -> Page* {
                              return new LogDock(LogSource::instance(), parent);
                          }});
    registry.add(ActionInfo{.id = u"log.show"_s,
                            .title = TimelinePanes::tr("Show the log"),
                            .menu = u"view"_s,
                            .group = 1,
                            .icon = u"log"_s,
                            .shortcut = QKeySequence(u"Ctrl+Shift+L"_s),
                            .needsCluster = false,
                            .run = [](ClusterContext*, QWidget* window) { showPanelTab(window, u"log"_s); }});
    registry.add(pageAction(u"logs.levels"_s, TimelinePanes::tr("Set log levels…"), u"log4j, debug"_s,
                            {u"logs"_s, {}, u"logLevels"_s}));
    registry.add(pageAction(u"logs.delivery"_s, TimelinePanes::tr("Configure log delivery…"),
                            u"broker logs"_s, {u"logs"_s, {}, u"logDelivery"_s}));
}

} // namespace ui
