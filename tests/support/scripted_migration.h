#pragma once
// A fake MigrationPort: documents are kept in memory, and the test reports each copy's progress. UI thread.

#include "ui/core/bridge/migration_port.h"

#include <QObject>
#include <QPointer>
#include <deque>

namespace support {

struct ScriptedCopy {
    api::ClusterRef from, to;
    api::CopyOptions options;
    QPointer<QObject> owner;
    ui::MigrationPort::CopyCallback onProgress;
    bool stopRequested = false;

    void report(const api::CopyProgress& progress) const {
        if (owner) onProgress(progress);
    }
};

struct ScriptedMigration {
    std::map<QString, api::ClusterDocument> documents; ///< By path. Loading any other fails with `loadError`.
    std::string loadError = "shop.yaml:12: topics[1].partitions: a number is expected, not \"many\".";
    std::string saveError; ///< Saving succeeds while it is empty.
    std::deque<ScriptedCopy> copies;

    /// The port refers to this object.
    ui::MigrationPort port();
};

} // namespace support
