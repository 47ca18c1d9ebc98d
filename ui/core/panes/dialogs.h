#pragma once
// Helpers for non-blocking dialogs and menus. A cluster can close while one of its dialogs is open, and a
// page or row can disappear while its menu is open. Nothing here runs a nested event loop (QDialog::exec,
// QMenu::exec), because the caller could be deleted while it waits. UI thread.

#include "ui/core/panes/cluster_context.h"

#include <QStringList>
#include <functional>

class QDialog;
class QMenu;
class QPoint;
class QWidget;

namespace ui {

/// Opens a window-modal dialog. It is deleted when it closes or when `cluster` closes.
void openDialog(ClusterContext& cluster, QDialog* dialog);
/// Like openDialog(), but modeless.
void showDialog(ClusterContext& cluster, QDialog* dialog);

/// Moves the open dialogs of showDialog() to another window, so that they outlive `from` with their input.
void moveModelessDialogs(QWidget& from, QWidget& to);

/// Shows a context menu, which deletes itself when it is closed.
void popUp(QMenu* menu, const QPoint& globalPos);

/// Shows a message box, with the details `more` below the message.
void showMessageBox(QWidget* window, const QString& title, const QString& message, const QString& more = {});

/// Opens a save dialog. `then` receives the path and the selected filter if `context` still exists.
void promptSavePath(QWidget* context, const QString& title, const QString& proposal,
                    const QStringList& filters,
                    std::function<void(const QString& path, const QString& filter)> then);

/// Opens a file dialog. `then` receives the path if `context` still exists.
void promptOpenPath(QWidget* context, const QString& title, const QStringList& filters,
                    std::function<void(const QString& path)> then);

/// Writes a file atomically. Returns an error message, which is empty on success.
QString saveFile(const QString& path, const QByteArray& content);
/// Like saveFile(), but only the owner may read the file.
QString savePrivately(const QString& path, const QByteArray& content);

/// Cleans a path that the user typed and expands "~/" to the home folder.
QString expandUserPath(const QString& text);

} // namespace ui
