// Joins consumer groups and clients into applications, and derives the status of each from the rules for
// client health, stalled groups and group progress. UI thread.
#pragma once

#include "analysis/progress.h"
#include "api/commands/progress_commands.h"
#include "api/commands/wire_commands.h"
#include "ui/applications/groups/application_status.h"
#include "ui/core/bridge/session_bridge.h"
#include "ui/core/style/theme.h"

namespace ui {

struct ApplicationKey {
    std::optional<std::string> group;
    api::ClientName client; ///< Set if there is no group.

    auto operator<=>(const ApplicationKey&) const = default;
};

/// A consumer group with its clients, or one client without a group.
struct Application {
    ApplicationKey key;
    QString name, kind;
    std::optional<api::Group> group;
    std::vector<api::Client> clients; ///< The least healthy first. An external cluster reports none.
    api::LagSum lag;
    api::GroupProgress progress;
    ApplicationStatus status;

    /// The estimate if the lag is known only in part.
    std::optional<std::int64_t> recordsBehind() const {
        return progress.is_lag_estimate ? progress.lag : lag.records();
    }
    /// {"group", ID}, or "client" and the clientPath().
    QStringList path() const;
    /// The first client whose path begins with `wanted`, or null.
    const api::Client* clientAt(const QStringList& wanted) const;
    /// Searches the name, and the IDs, libraries, listeners and principals of the clients.
    bool matches(const QString& text) const;
};

using Applications = std::map<ApplicationKey, Application>;

/// Omits internal clients, unless they are shown or have a problem.
Applications listApplications(SessionBridge& bridge, const std::vector<api::Group>& groups);

/// Does the same for internal groups.
void removeHiddenGroups(SessionBridge& bridge, Applications& all);

/// Rates cover one second. A client that was silent in it keeps the kind that it had `before`.
void keepClientKinds(Applications& all, const Applications& before);

/// Null if there is none. If several clients match the path, the least healthy one decides.
const Application* findApplication(const Applications& all, const QStringList& path);

/// "client" and the clientPath().
QStringList applicationPath(const api::ClientName& client);

ApplicationStatus clientStatus(const api::Client& client);

struct ApplicationsHeadline {
    QString word;
    style::Tone tone = style::Tone::normal;
    QString sentence;
};

/// Names the worst application and its cause. `listWarning` says why the list may be incomplete or out of
/// date, or is empty.
ApplicationsHeadline applicationsHeadline(const SessionBridge& bridge, const Applications& all,
                                          const QString& listWarning);

} // namespace ui
