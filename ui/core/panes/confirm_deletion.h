#pragma once
// Confirms deletions and, on a production cluster, every destructive change. There the user must type a name.
// UI thread. Source: decision 0143.

#include "ui/core/panes/cluster_context.h"

#include <QString>
#include <functional>

class QDialog;
class QWidget;

namespace ui {

struct Deletion {
    QString name;  ///< What the user types: the resource's name, or the cluster's for several resources.
    QString title; ///< "Delete group billing?"
    QString consequences; ///< Plain text.
    QString actionText;   ///< "Delete group"
};

/// Opens a confirmation dialog over `owner`'s window, and calls `then` if the user confirms. The dialog
/// closes with `owner` or the cluster. Its object name is "confirmDeletion", and that of its field
/// "typedName". With a typed name, `then` runs in SessionBridge::runConfirmed().
void confirmDeletion(ClusterContext& cluster, QWidget* owner, const Deletion& deletion,
                     std::function<void()> then);

/// Calls `then`, after confirmDeletion() if the cluster requires a confirmation for `impact`. The bridge asks
/// for each single command, so use this only for a job of several commands.
void confirmJob(ClusterContext& cluster, QWidget* owner, const api::Impact& impact,
                std::function<void()> then);

/// Opens the dialog for a destructive change to a production cluster, which need not be open. It emits
/// accepted() once the user has typed the name.
QDialog* promptProductionChange(const QString& clusterName, const api::Impact& impact, QWidget* window);

/// Sets the ConfirmationPrompt of the cluster's bridge.
void installConfirmationPrompt(ClusterContext& cluster);

} // namespace ui
