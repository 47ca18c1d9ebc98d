#pragma once
// Display text for the health of clients and consumer groups. UI thread.

#include "analysis/problems.h"

#include <QStringList>

namespace ui {

/// The client ID, or a placeholder, cut to a length that fits in a sentence.
QString clientTitle(const std::string& id);
/// Why a client is unhealthy: a word or two for a pill ("Denied"), a sentence, and the next step.
struct ClientHealthText {
    QString label, cause, remedy;
};
ClientHealthText textOf(const api::ClientHealth& health);

/// After "client", this path selects the client on the page "groups".
QStringList clientPath(const api::ClientName& name);

} // namespace ui
