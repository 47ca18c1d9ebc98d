#pragma once
// Display text for the health of clients and consumer groups. UI thread.

#include "analysis/problems.h"

#include <QStringList>

namespace ui {

struct ProblemText;

/// The client ID, or a placeholder, cut to a length that fits in a sentence.
QString clientTitle(const std::string& id);
/// Why a client is unhealthy: a word or two for a pill ("Denied"), a sentence, and the next step.
struct ClientHealthText {
    QString label, cause, remedy;
};
ClientHealthText textOf(const api::ClientHealth& health);

/// Like clientTitle(), with the process or the address of a client that has no ID of its own.
QString clientInstanceTitle(const api::ClientName& name);
/// The path that selects the client on the Clients page.
QStringList clientPath(const api::ClientName& name);

ProblemText clientProblemText(const api::Problem& problem);
ProblemText groupProblemText(const api::Problem& problem);

/// "a, b, c and 7 more". `unnamed` counts further ones that are not in `names`.
QString firstNamesText(const std::vector<std::string>& names, int unnamed = 0);

} // namespace ui
