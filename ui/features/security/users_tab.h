#pragma once
// The Users tab, which manages SCRAM users. UI thread.

#include "api/commands/security_commands.h"
#include "ui/core/panes/cluster_context.h"

#include <QWidget>

class QPushButton;

namespace ui {

class SecurityList;

class UsersTab : public QWidget {
    Q_OBJECT
public:
    explicit UsersTab(ClusterContext& cluster, QWidget* parent = nullptr);

    /// Opens the dialog for a new user, prefilled with the name `proposed`.
    void add(const QString& proposed = {});
    void changePassword(const QString& user);

private:
    void readAcls();
    void showUsers();
    /// One phrase for each resource that the user has ACLs for, denials first.
    QStringList rightsOf(const std::string& user) const;
    void refresh();
    void confirmRemove();

    ClusterContext& cluster_;
    SecurityList* list_;
    std::vector<api::User> users_;
    std::optional<std::vector<api::Acl>> acls_; ///< Sorted by principal.
    QString aclFailure_;
    bool isReadingAcls_ = false;
    QPushButton* connect_ = nullptr;
    QPushButton* password_ = nullptr;
    QPushButton* remove_ = nullptr;
    QPushButton* add_ = nullptr;
};

} // namespace ui
