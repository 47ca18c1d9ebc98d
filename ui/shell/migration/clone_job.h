#pragma once
// The steps of "Clone locally": creates a local cluster, starts it, applies the resources and their
// placement, and copies the newest records and the groups. Destroying the job cancels it; a cluster that it
// has created stays open. UI thread.

#include "ui/shell/migration/copy_text.h"
#include "ui/shell/migration/migration_host.h"

#include <QPointer>

namespace ui {

struct CloneRequest {
    api::ClusterDocument document; ///< From api::clone_of. REQUIRES: it has a layout.
    QString path;                  ///< The path of the new document.
    api::ClusterRef source;
    std::vector<std::string> topicPatterns;
    std::optional<std::int64_t> newestRecords; ///< Per topic. Unset to copy no records.
    std::vector<std::string> masks{}, keptFields{};
    QString masterKey{}; ///< The key file that encrypts the clone. It is created if missing. Empty for none.
    api::ReplicaPlacement placement{};
    bool copiesGroups = false; ///< Only together with records.
};

class CloneJob : public QObject {
    Q_OBJECT
public:
    enum class Step { create, start, apply, copy, done };

    CloneJob(MigrationHost host, CloneRequest request, QObject* parent);

    /// Runs the remaining steps. After a failure or a cancellation, it repeats the step that did not end.
    void run();
    /// Does not begin another step, and stops copying.
    void cancel();

    Step step() const { return step_; }
    bool isRunning() const { return running_; }
    /// Why the job ended early. Empty if it is running, done or cancelled.
    const QString& failure() const { return failure_; }
    /// Null until the cluster has been created, and after it was closed.
    ClusterContext* clone() const { return clone_; }
    const api::CopyProgress& copyProgress() const { return copyProgress_; }
    /// What turned out to differ from the original while the job ran.
    QStringList warnings() const;

signals:
    void changed();

private:
    void runStep();
    void advance();
    void end(const QString& failure);
    void create();
    void start();
    void onCloneChanged();
    void apply();
    void copy();

    const MigrationHost host_;
    const CloneRequest request_;
    Step step_ = Step::create;
    bool running_ = false;
    bool cancelled_ = false;
    QString failure_;
    QPointer<ClusterContext> clone_;
    QStringList applyWarnings_;
    api::CopyProgress copyProgress_;
    StopFunction stopCopy_;
};

} // namespace ui
