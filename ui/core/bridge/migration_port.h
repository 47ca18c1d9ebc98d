#pragma once
// The window's access to cluster documents and to the copier. app/ connects it to the engine, and tests to a
// script. No function blocks on the network (see background_task.h). UI thread.

#include "api/commands/resource_commands.h"
#include "api/contexts/context.h"
#include "api/contexts/copy.h"
#include "ui/core/bridge/background_task.h"

#include <QString>

namespace ui {

struct MigrationPort {
    /// Also reads the users' passwords from the environment. An error names the file, the line and the field.
    /// Any thread.
    std::function<base::Result<api::ClusterDocument>(const QString& path)> loadDocument;
    /// Writes YAML or JSON, by the file's extension.
    std::function<base::Result<>(const QString& path, const api::ClusterDocument& document)> saveDocument;
    /// `onProgress` is called a few times per second. Its last call has the phase finished, stopped or
    /// failed.
    using CopyCallback = std::function<void(const api::CopyProgress&)>;
    std::function<StopFunction(const api::ClusterRef& from, const api::ClusterRef& to,
                               const api::CopyOptions& options, QObject* owner, CopyCallback onProgress)>
        copy;
};

} // namespace ui
