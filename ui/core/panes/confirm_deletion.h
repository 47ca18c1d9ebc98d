#pragma once
// Confirms deletions. On a cluster that is marked as production, the user must type the name of what is
// deleted. UI thread.

#include "ui/core/panes/cluster_context.h"

#include <QString>
#include <functional>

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
/// "typedName".
void confirmDeletion(ClusterContext& cluster, QWidget* owner, const Deletion& deletion,
                     std::function<void()> then);

/// Like confirmDeletion() on a production cluster. On any other, it calls `then` at once. Use it for a
/// deletion that can be undone, or that the user has already confirmed.
void confirmDeletionInProduction(ClusterContext& cluster, QWidget* owner, const Deletion& deletion,
                                 std::function<void()> then);

} // namespace ui
