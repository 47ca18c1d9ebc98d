#include "ui/core/models/application_text.h"

#include "analysis/text/application_text.h"
#include "analysis/text/cluster_text.h"
#include "analysis/text/denial_text.h"
#include "ui/core/bridge/internal_items.h"
#include "ui/core/models/partition_text.h"
#include "ui/core/models/problem_text.h"
#include "ui/core/models/security_text.h"
#include "ui/core/models/translated.h"
#include "ui/core/style/format.h"

#include <QCoreApplication>

namespace ui {
QString clientTitle(const std::string& id) {
    return translated(api::client_title({id}));
}

return {ApplicationText::tr("Group %1 has stalled in %2, with a lag of %3")
            .arg(names, translated(api::first_names_text(partitions)), format::number(group.lag)),
        ApplicationText::tr(
            "It commits in its other partitions. Check whether the consumer fails on the next record."),
        {link}};
}

return {ApplicationText::tr("Group %1 has stalled, with a lag of %2").arg(names, format::number(group.lag)),
        group.members > 0
            ? ApplicationText::tr("It commits nothing. Check whether the consumer is paused or blocked.")
            : ApplicationText::tr(
                  "It has no members, and records keep arriving. Start its consumer, or delete the group."),
        {link}};
}

} // namespace ui
