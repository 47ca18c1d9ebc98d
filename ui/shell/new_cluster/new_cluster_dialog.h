#pragma once
// The New cluster dialog, in which the user lays out AZs and brokers. An MSK cluster is created through the
// AWS account. For a custom one, it emits `createRequested`. UI thread.

#include "ui/core/panes/dialog_frame.h"
#include "ui/shell/new_cluster/layout_draft.h"

class QButtonGroup;

namespace ui {

class FaultToleranceCard;
class MskClusterOptions;
class RemoteStoreFields;

class NewClusterDialog : public DialogFrame {
    Q_OBJECT
public:
    enum class Type { custom, provisioned, serverless };

    /// `addressRange` is N in the cluster's loopback range 127.N.0.0/16.
    explicit NewClusterDialog(int addressRange, QWidget* parent = nullptr);

    /// Adds the MSK types. The account must outlive the dialog, and opens only if one of them is chosen.
    /// `warning` is shown with them.
    void offerMsk(AccountLink& account, const QString& warning = {});
    void setType(Type type) { type_->choose(int(type)); }

    const api::ClusterLayout& clusterLayout() const { return draft_.layout(); }
    LayoutDraft& draft() { return draft_; }
    /// `<folder>/<name>.riparium`, with its data beside it.
    QString document() const;
    QString dataDir() const;

signals:
    void createRequested(bool start);

private:
    QWidget* buildIdentity();
    QWidget* buildSize();
    QWidget* buildOptions();
    QWidget* buildRemoteStore();
    QWidget* buildBody();
    void addButtons();
    bool isMsk() const { return type_->number() != int(Type::custom); }
    QString layoutProblem() const;
    void refreshType();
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
    Choice* type_ = nullptr;
    QWidgetList layoutParts_; ///< What a serverless cluster lacks.
    QWidget* customOptions_ = nullptr;
    QVBoxLayout* mainColumn_ = nullptr;
    AccountLink* account_ = nullptr;
    QString accountWarning_;
    MskClusterOptions* mskOptions_ = nullptr; ///< Null until an MSK type is chosen.
    QPushButton* createButton_ = nullptr;
};

} // namespace ui
