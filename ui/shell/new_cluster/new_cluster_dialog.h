#pragma once
// The New cluster dialog, in which the user lays out AZs and brokers. It creates nothing itself, and emits
// `chosen` instead. UI thread.

#include "ui/shell/new_cluster/layout_draft.h"

#include <QDialog>

class QButtonGroup;
class QCheckBox;
class QLabel;
class QLineEdit;
class QPushButton;
class QSpinBox;

namespace ui {

class ClientsCard;
class DraftCanvas;
class FaultToleranceCard;
class RemoteStoreFields;

class NewClusterDialog : public QDialog {
    Q_OBJECT
public:
    /// `addressRange` is N in the cluster's loopback range 127.N.0.0/16.
    explicit NewClusterDialog(int addressRange, QWidget* parent = nullptr);

    const api::ClusterLayout& clusterLayout() const { return draft_.layout(); }
    LayoutDraft& draft() { return draft_; }
    /// `<folder>/<name>.riparium`, with its data beside it.
    QString document() const;
    QString dataDir() const;
    /// Shows why the cluster could not be created. The dialog stays open.
    void showError(const QString& message);

signals:
    /// The user switched to the MSK cluster dialog.
    void mskDialogRequested();
    void createRequested(bool start);

private:
    QWidget* buildHeader();
    QWidget* buildForm();
    QLayout* buildOptions();
    QWidget* buildRemoteStore();
    QWidget* buildBody();
    QWidget* buildFooter();
    void refresh();
    QString folder() const;
    void refreshFolder();
    void chooseFolder();
    QString nameProblem(const std::vector<api::LayoutProblem>& problems) const;

    LayoutDraft draft_;
    QButtonGroup* presets_ = nullptr;
    QButtonGroup* azCountButtons_ = nullptr;
    QLineEdit* name_ = nullptr;
    QLabel* nameErrorLabel_ = nullptr;
    QLineEdit* folder_ = nullptr;
    QLabel* freeSpaceLabel_ = nullptr;
    QSpinBox* storage_ = nullptr;
    QCheckBox* requireTlsCheckBox_ = nullptr;
    QCheckBox* tieredCheckBox_ = nullptr;
    RemoteStoreFields* remoteStore_ = nullptr;
    DraftCanvas* canvas_ = nullptr;
    FaultToleranceCard* faultTolerance_ = nullptr;
    ClientsCard* clients_ = nullptr;
    QLabel* summary_ = nullptr;
    QLabel* detail_ = nullptr;
    QPushButton* undoButton_ = nullptr;
    QPushButton* createButton_ = nullptr;
    QPushButton* createAndStartButton_ = nullptr;
    bool folderEditedByUser_ = false;
};

} // namespace ui
