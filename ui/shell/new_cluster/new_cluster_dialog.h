#pragma once
// The New cluster dialog, in which the user lays out AZs and brokers. It creates nothing itself, and emits
// `createRequested` instead. UI thread.

#include "ui/core/panes/dialog_frame.h"
#include "ui/shell/new_cluster/layout_draft.h"

class QButtonGroup;

namespace ui {

class ClientsCard;
class FaultToleranceCard;
class RemoteStoreFields;

class NewClusterDialog : public DialogFrame {
    Q_OBJECT
public:
    /// `addressRange` is N in the cluster's loopback range 127.N.0.0/16.
    explicit NewClusterDialog(int addressRange, QWidget* parent = nullptr);

    const api::ClusterLayout& clusterLayout() const { return draft_.layout(); }
    LayoutDraft& draft() { return draft_; }
    /// `<folder>/<name>.riparium`, with its data beside it.
    QString document() const;
    QString dataDir() const;

signals:
    /// The user switched to the MSK cluster dialog.
    void mskDialogRequested();
    void createRequested(bool start);

private:
    QWidget* buildIdentity();
    QWidget* buildSize();
    QLayout* buildOptions();
    QWidget* buildRemoteStore();
    QWidget* buildBody();
    void addButtons();
    void refreshFields();
    void refreshButtons();
    void refresh();
    QString folder() const;
    QString nameProblem() const;

    LayoutDraft draft_;
    QButtonGroup* presets_ = nullptr;
    QLineEdit* name_ = nullptr;
    QLineEdit* folder_ = nullptr;
    FormLayout* identity_ = nullptr;
    QCheckBox* requireTlsCheckBox_ = nullptr;
    QCheckBox* volumeLimitCheckBox_ = nullptr;
    QCheckBox* tieredCheckBox_ = nullptr;
    RemoteStoreFields* remoteStore_ = nullptr;
    FaultToleranceCard* faultTolerance_ = nullptr;
    ClientsCard* clients_ = nullptr;
    QPushButton* createButton_ = nullptr;
};

} // namespace ui
