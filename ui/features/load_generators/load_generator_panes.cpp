#include "ui/features/load_generators/load_generator_panes.h"

#include "ui/features/load_generators/load_generator_actions.h"
#include "ui/features/load_generators/load_generators_page.h"

#include <QCoreApplication>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

struct LoadGeneratorPanes {
    Q_DECLARE_TR_FUNCTIONS(ui::LoadGeneratorPanes)
};

/// The number of load generators that have not ended.
QString runningCount(const ClusterContext& cluster) {
    int count = 0;
    for (const auto& [key, row] : cluster.bridge().applications()) count += !api::has_ended(row.state);
    return count > 0 ? QString::number(count) : QString();
}

} // namespace

void addLoadGeneratorPanes(PaneRegistry& registry) {
    registry.add(PaneInfo{.id = u"applications"_s,
                          .title = LoadGeneratorPanes::tr("Load generators"),
                          .help = "faults.md#generate-load",
                          .area = PaneArea::page,
                          .order = 35,
                          .parent = u"clients"_s,
                          .icon = u"play"_s,
                          .create = makePage<LoadGeneratorsPage>,
                          .count = runningCount,
                          .keywords = u"producer, consumer, workload, perf test, benchmark, traffic"_s});
    addLoadGeneratorActions(registry);
}

} // namespace ui
