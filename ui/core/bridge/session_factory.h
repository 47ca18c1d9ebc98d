#pragma once
// The interface through which windows load documents and create sessions. app/ connects it to the engine, and
// tests to a scripted session. UI thread.

#include "api/rows/layout.h"
#include "api/session.h"
#include "base/result.h"
#include "ui/core/bridge/account_link.h"
#include "ui/core/bridge/approval_port.h"
#include "ui/core/bridge/context_port.h"
#include "ui/core/bridge/desktop_keyring.h"
#include "ui/core/bridge/migration_port.h"

#include <QString>
#include <functional>
#include <memory>

namespace ui {

struct SessionFactory {
    /// Loads a `.riparium` document or a data folder. An error's detail names the JSON path and can be shown
    /// to the user.
    std::function<base::Result<api::ClusterLayout>(const QString& path)> load;
    /// Writes the document atomically.
    std::function<base::Result<void>(const QString& path, const api::ClusterLayout& layout)> save;
    /// Creates a stopped cluster that saves its changes to `document`. An empty `dataDir` selects a temporary
    /// folder that is deleted with the session. If another process runs the cluster, attaches to it instead.
    std::function<std::unique_ptr<api::Session>(const api::ClusterLayout& layout, const QString& document,
                                                const QString& dataDir)>
        make;
    /// Deletes the files of a closed cluster on a pool thread. `document` may be empty. If `context` still
    /// exists, `done` receives the names of the other files, which remain in `dataDir`.
    using RemoveCallback = std::function<void(const base::Result<std::vector<std::string>>& kept)>;
    std::function<void(const QString& document, const QString& dataDir, QObject* context,
                       RemoveCallback done)>
        remove;
    /// Unpacks an exported snapshot into a new data folder, on a pool thread. Calls `done` if `context` still
    /// exists.
    std::function<void(const QString& file, const QString& dataDir, QObject* context,
                       std::function<void(const base::Result<>&)> done)>
        importSnapshot;

    /// Whether another process is running the cluster. A null function counts as false.
    std::function<bool(const QString& dataDir)> isServed;
    /// Returns N for the loopback range 127.N.0.0/16 that a new cluster would use.
    std::function<std::int32_t()> freeRange;
    DesktopKeyring keyring;
    AccountPort account;
    /// The account of a cluster in a temporary folder, such as a lab's. May be null.
    std::function<AccountPort(const QString& dataDir)> temporaryAccount;
    ApprovalPort approvals;
    ContextPort contexts;
    MigrationPort migration;
};

} // namespace ui
