#pragma once
// The ACLs tab: a permission matrix, the ACL list and an access test. UI thread.

#include "ui/core/panes/cluster_context.h"

#include <QWidget>

class QLabel;
class QLineEdit;
class QPushButton;
class QTableView;

namespace ui {

class AccessMatrix;
class AccessTest;
class AllowDialog;
class SecurityList;

class AclsTab : public QWidget {
    Q_OBJECT
public:
    explicit AclsTab(ClusterContext& cluster, QWidget* parent = nullptr);

    /// Opens the dialog, which the caller may prefill. Returns null if ACLs cannot be changed.
    AllowDialog* allow();
    void remove(const api::Acl& acl);

private:
    void buildBar();
    void buildMatrix();
    void show(std::vector<api::Acl> acls);
    void showMatrix();
    /// Repeats all authorization checks when allow.everyone.if.no.acl.found has changed.
    void onDefaultAccessChanged();
    void refresh();
    void importList();
    void exportList();
    void readList(const QString& path);
    const api::Acl* current() const;

    ClusterContext& cluster_;
    SecurityList* list_;
    QLabel* noAclWarning_ = nullptr; ///< Warns that the cluster resource has no ACL.
    QLabel* truncationNote_ = nullptr;
    std::vector<api::Acl> acls_;
    AccessMatrix* matrix_;
    QTableView* matrixView_ = nullptr;
    AccessTest* accessTest_ = nullptr;
    QLineEdit* filterEdit_ = nullptr;
    QPushButton* import_ = nullptr;
    QPushButton* export_ = nullptr;
    QPushButton* remove_ = nullptr;
    QPushButton* allow_ = nullptr;
    int requestSequence_ = 0;
    std::optional<bool> allowIfNoAcl_; ///< allow.everyone.if.no.acl.found at the last check.
};

} // namespace ui
