#include "ui/features/problems/problem_panes.h"

#include "ui/core/panes/pane_registry.h"
#include "ui/features/problems/problems_dock.h"

namespace ui {
namespace {

using namespace Qt::StringLiterals;

QString problemCount(const ClusterContext& cluster) {
    const int count = currentProblemCount(cluster);
    return count > 0 ? QString::number(count) : QString();
}

} // namespace

void addProblemPanes(PaneRegistry& registry) {
    registry.add(PaneInfo{.id = u"problems"_s,
                          .title = ProblemsDock::tr("Problems"),
                          .help = "faults.md#see-what-happened",
                          .area = PaneArea::panel,
                          .order = 0,
                          .icon = u"warning"_s,
                          .create = makePage<ProblemsDock>,
                          .count = problemCount,
                          .keywords = u"health, errors, injected faults, best practices"_s,
                          .isCreatedEarly = true});
}

} // namespace ui
