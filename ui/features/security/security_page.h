#pragma once
// The Security page: listeners, users, certificates, ACLs, network rules, encryption at rest and denied
// requests. UI thread.

#include "ui/core/panes/page.h"
#include "ui/features/security/denied_requests_tab.h"

class QTabWidget;

namespace ui {

class AclsTab;
class CertificatesTab;
class ElidedLabel;
class ListenersTab;
class NetworkTab;
class UsersTab;

class SecurityPage : public Page {
    Q_OBJECT
public:
    explicit SecurityPage(ClusterContext& cluster, QWidget* parent = nullptr);

    /// {} or {tab}: "access", "listeners", "users", "certificates", "rules", "network", "keys", "refusals". A
    /// client ID may follow the last.
    void open(const QStringList& path) override;
    bool find() override;

private:
    void refresh();
    void proposeAcls(const api::AccessRefused& refused);
    void applyQuickFix(QuickFix fix, const api::AccessRefused& refused);

    ClusterContext& cluster_;
    ElidedLabel* summary_ = nullptr;
    QTabWidget* tabs_ = nullptr;
    ListenersTab* listeners_ = nullptr;
    UsersTab* users_ = nullptr;
    CertificatesTab* certificates_ = nullptr;
    AclsTab* acls_ = nullptr;
    NetworkTab* network_ = nullptr;
    DeniedRequestsTab* deniedRequests_ = nullptr;
};

} // namespace ui
