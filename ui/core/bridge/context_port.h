#pragma once
// The window's access to the saved contexts of external clusters. app/ connects it to the engine, and tests
// to a list. No function blocks (see background_task.h). UI thread.

#include "api/contexts/context.h"
#include "api/session.h"
#include "ui/core/bridge/background_task.h"

#include <QString>
#include <QStringList>
#include <memory>

namespace ui {

struct ContextPort {
    /// Without secrets. It leaves out a damaged file, and adds that file's error to `errors` unless it is
    /// null.
    std::function<base::Result<std::vector<api::Context>>(QStringList* errors)> list;
    /// Saves what differs from `original`, which is from `list`. An `original` without a name adds a context.
    std::function<void(const api::Context& context, const api::Context& original, QObject* owner,
                       ResultCallback<void> done)>
        save;
    std::function<void(const QString& name, QObject* owner, ResultCallback<void> done)> remove;
    /// Reads a Java client.properties file or a kcat configuration.
    std::function<base::Result<api::Context>(const QString& path)> importFile;
    /// Calls `onStep` once for every api::ConnectionStep, in order.
    using StepCallback = std::function<void(const api::ConnectionStepResult&)>;
    std::function<void(const api::Context& context, QObject* owner, StepCallback onStep)> test;
    /// Opens a polling session for a context from `list`.
    std::function<std::unique_ptr<api::Session>(const api::Context& context)> open;

    std::function<QStringList()> awsProfiles;
    std::function<QString(const QString& profile)> awsRegion;
    std::function<void(const QString& profile, const QString& region, QObject* owner,
                       ResultCallback<std::vector<api::MskListing>> done)>
        listMskClusters;
};

} // namespace ui
