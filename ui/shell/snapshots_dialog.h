#pragma once
// Takes, restores, exports and deletes the snapshots of a local cluster. UI thread.

#include "api/commands/snapshot_commands.h"
#include "ui/core/panes/dialog_frame.h"

class QLineEdit;

namespace ui {

class OpenClusters;
class PaneRegistry;
class TableCard;

class SnapshotsDialog : public DialogFrame {
    Q_OBJECT
public:
    SnapshotsDialog(ClusterContext& cluster, QWidget* parent);

    void take();

private:
    void load(const QString& selected = {});
    void updateButtons();
    QString selectedName() const;
    /// Sends a command as the dialog's work, which then stays open. `done` is shown after a success.
    void send(api::Command command, const QString& activity, const QString& done);

    void confirmRestore();
    void confirmExport();
    void confirmDelete();

    ClusterContext& cluster_;
    QLineEdit* name_;
    TableCard* list_;
    QLabel* outcome_;
    QPushButton* take_;
    QList<QPushButton*> forSelection_;
};

void addSnapshotActions(PaneRegistry& registry);

/// Unpacks an exported snapshot into a new data folder beside it, and then opens and starts that cluster.
void openSnapshotFile(OpenClusters& clusters, const QString& file, QWidget* window);

} // namespace ui
