#include "ui/features/brokers/broker_panes.h"

#include "ui/core/panes/pane_registry.h"
#include "ui/features/brokers/brokers_page.h"

namespace ui {

using namespace Qt::StringLiterals;

void addBrokerPanes(PaneRegistry& registry) {
    registry.add(
        PaneInfo{.id = u"brokers"_s,
                 .title = BrokersPage::tr("Brokers"),
                 .help = "brokers.md",
                 .area = PaneArea::page,
                 .order = 10,
                 .icon = u"cluster"_s,
                 .create = makePage<BrokersPage>,
                 .count =
                     [](const ClusterContext& cluster) {
                         const std::size_t count = cluster.bridge().brokers().size();
                         return count > 0 ? QString::number(count) : QString();
                     },
                 .keywords = u"nodes, controllers, quorum, rack, disk, add broker"_s,
                 .data = {api::DataKind::metadata, api::DataKind::log_sizes, api::DataKind::quorum}});
}

} // namespace ui
