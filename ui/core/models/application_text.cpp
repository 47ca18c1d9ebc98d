#include "ui/core/models/application_text.h"

#include "analysis/text/application_text.h"
#include "ui/core/models/translated.h"
#include "ui/core/style/format.h"

namespace ui {

QString clientTitle(const std::string& id) {
    return translated(api::client_title({id}));
}

ClientHealthText textOf(const api::ClientHealth& health) {
    const api::ClientHealthText text = api::client_health_text(health);
    return {translated(text.label), translated(text.cause).replace(u'\n', u' '), translated(text.remedy)};
}

QStringList clientPath(const api::ClientName& name) {
    return {qt(name.id),       qt(name.host),      QString::number(name.process),
            qt(name.listener), qt(name.principal), qt(name.software),
            qt(name.version)};
}

} // namespace ui
