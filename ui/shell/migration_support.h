#pragma once
// Connects the document and migration dialogs (features/migration) to the main window. UI thread.

#include "ui/features/migration/migration_host.h"

namespace ui {

class MainWindow;
class OpenClusters;

MigrationHost migrationHostOf(OpenClusters& clusters);

/// Whether the file is named like a cluster document, in JSON or YAML.
bool hasDocumentSuffix(const QString& path);

/// Makes closing the window ask first while a copy is running. Also stops a copy when its target's context
/// becomes read-only or is removed.
void superviseCopies(MainWindow& window);
/// MainWindow::quit, but asks first while a copy is running.
void quitAfterCopies(MainWindow& window);
/// MainWindow::closeCluster, but asks first if that stops a cluster that a copy uses.
void closeClusterAfterCopies(MainWindow& window, ClusterContext& cluster);

} // namespace ui
