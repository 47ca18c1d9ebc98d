#pragma once
// Runs a copy between two clusters and shows its progress. The dialog is modeless, and the copy ends with it.
// UI thread.

#include "ui/core/bridge/migration_port.h"
#include "ui/features/migration/copy_text.h"
#include "ui/features/migration/dialog_parts.h"

#include <QElapsedTimer>

class QProgressBar;

namespace ui {

class TableCard;

class CopyProgressDialog : public QDialog {
    Q_OBJECT
public:
    /// Starts the copy.
    CopyProgressDialog(MigrationPort port, CopyRequest request, QWidget* parent);

    const CopyRequest& request() const { return request_; }
    /// False once the copy has ended or was asked to stop.
    bool isCopying() const { return running_ && !stopping_; }
    void stop();
    /// Asks first while the copy is running.
    void reject() override;

private:
    void start();
    void onProgress(const api::CopyProgress& progress);
    std::optional<std::int64_t> remainingMs() const;
    void showProgress();

    const MigrationPort port_;
    const CopyRequest request_;
    api::CopyProgress progress_;
    StopFunction stop_;
    bool running_ = false;
    bool stopping_ = false;
    QElapsedTimer copyingTime_; ///< Since this run began to copy records.
    CopyTotals initialTotals_;  ///< At that time.
    QLabel* status_ = nullptr;
    QProgressBar* bar_ = nullptr;
    QLabel* figures_ = nullptr;
    QLabel* problem_ = nullptr;
    TableCard* topics_ = nullptr;
    NotesView* warnings_ = nullptr;
    QPushButton* stopButton_ = nullptr;
    QPushButton* resumeButton_ = nullptr;
};

/// The copies that are running in `window`. With `cluster`, only those that read or write it.
std::vector<CopyProgressDialog*> runningCopies(const QWidget& window,
                                               const std::optional<api::ClusterRef>& cluster = std::nullopt);
/// Asks whether to stop `copies`. If the user agrees, stops them and calls `then`. If there are none, calls
/// `then` at once.
void confirmStoppingCopies(QWidget* parent, const std::vector<CopyProgressDialog*>& copies,
                           std::function<void()> then);

} // namespace ui
