#pragma once
// "Clone locally": asks for the name and folder of a local copy of a cluster, shows what has to be adapted,
// and runs a CloneJob. It ends on the clone's Home page. UI thread.

#include "api/documents/resource_diff.h"
#include "ui/core/panes/dialog_frame.h"
#include "ui/core/panes/dialog_parts.h"
#include "ui/shell/migration/clone_job.h"

class QProgressBar;

namespace ui {

class CloneDialog : public DialogFrame {
    Q_OBJECT
public:
    CloneDialog(ClusterContext& source, MigrationHost host, QWidget* parent);

    /// Cancels a running job instead of closing. A second call closes without waiting for it.
    void reject() override;

private:
    QWidget* makeForm();
    void read();
    void showDump(const api::ResourcesResponse& dump);
    QStringList adaptations() const;
    void showNotes();
    api::ClusterLayout cloneLayout() const;
    QString documentPath() const;
    void addMasterKeyField(FormLayout& rows);
    void start();
    void showJob();
    QString stepText() const;
    void openClone();

    ClusterContext& source_;
    const MigrationHost host_;
    api::ResourcesResponse dump_;
    std::optional<api::LocalDocument> clone_; ///< Unset until the source has been read.
    std::vector<std::string> topicPatterns_;
    CloneJob* job_ = nullptr;
    bool cancelling_ = false;
    bool folderEditedByUser_ = false;
    QWidget* form_ = nullptr;
    QLineEdit* name_ = nullptr;
    QLineEdit* folder_ = nullptr;
    QLineEdit* masterKey_ = nullptr; ///< Null unless the source is encrypted at rest.
    QCheckBox* copyRecords_ = nullptr;
    QSpinBox* records_ = nullptr;
    QLineEdit* keptFields_ = nullptr;
    QLineEdit* masks_ = nullptr;
    QLabel* contents_ = nullptr;
    NotesView* notes_ = nullptr;
    Banner* banner_ = nullptr;
    QLabel* status_ = nullptr;
    QProgressBar* progress_ = nullptr;
    QPushButton* openButton_ = nullptr;
};

} // namespace ui
