#pragma once
// The Denied tab: authentication and authorization failures with their cause and a quick fix. UI thread.

#include "ui/core/panes/page_parts.h"
#include "ui/features/security/acl_intents.h"
#include "ui/features/security/refusals.h"

namespace ui {

/// An action that the window offers to resolve a denial.
enum class QuickFix {
    none,
    configuration, ///< Shows a working client configuration.
    add_user,
    set_password,
    show_certificates,
    show_identities,
    issue_certificate,
    add_rule,
    remove_rule,
    allow_address,
};
QuickFix quickFixFor(const api::AccessRefused& refused);

class DeniedRequestsTab : public QWidget {
    Q_OBJECT
public:
    explicit DeniedRequestsTab(ClusterContext& cluster, QWidget* parent = nullptr);

    int count() const { return static_cast<int>(refusals_.all().size()); }
    /// Selects the latest denial of this client ID, if it has one.
    void selectClient(const std::string& id);
    /// Calls accessToAllow() with all that is known about the client.
    std::optional<Access> neededAccess(const api::AccessRefused& refused) const;

signals:
    void countChanged();
    /// SecurityPage forwards this to the tab that performs the fix.
    void quickFixRequested(ui::QuickFix fix, const api::AccessRefused& refused);

private:
    void buildDetail();
    void refresh();
    void refreshDetail();
    QString disabledReason(QuickFix fix) const;

    ClusterContext& cluster_;
    Refusals refusals_;
    TableCard* list_ = nullptr;
    DetailPane* detail_ = nullptr;
    QLabel* messageLabel_ = nullptr;
    QLabel* fixLabel_ = nullptr;
    QLabel* summaryLabel_ = nullptr;
    QPushButton* quickFix_ = nullptr;
    QTimer refreshTimer_;
};

} // namespace ui
