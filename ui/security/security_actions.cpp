#include "ui/security/security_actions.h"

#include "analysis/text/denial_text.h"
#include "ui/core/changes/undo.h"
#include "ui/core/client_config/connect_dialog.h"
#include "ui/core/models/translated.h"
#include "ui/core/panes/confirm_deletion.h"
#include "ui/core/panes/page_parts.h"
#include "ui/security/access/access_cells.h"
#include "ui/security/user_dialog.h"

#include <QCoreApplication>

namespace ui {

namespace {

struct SecurityActions {
    Q_DECLARE_TR_FUNCTIONS(ui::SecurityActions)
};

void reportNewUser(ClusterContext& cluster, Banner& banner, const ConnectAs& login) {
    if (cluster.isExternal())
        return banner.showMessage(Banner::Kind::info, SecurityActions::tr("Added %1.").arg(login.user));

    const api::ListenerPlan& plan = cluster.bridge().cluster().security.plan;
    if (!plan.scram && !plan.sasl_plaintext) {
        return banner.showMessage(
            Banner::Kind::warning,
            SecurityActions::tr("Added %1, but no SCRAM listener is enabled yet.").arg(login.user));
    }

    banner.showMessage(Banner::Kind::info, SecurityActions::tr("%1 can log in now.").arg(login.user),
                       SecurityActions::tr("Connect a client…"), [&cluster, &banner, login] {
                           openDialog(cluster, new ConnectDialog(cluster, login, banner.window()));
                       });
}

} // namespace

std::optional<bool> isOpenByDefault(const ClusterContext& cluster) {
    if (cluster.isExternal()) return std::nullopt;
    return cluster.bridge().cluster().security.open_without_acl;
}

void addSecurityAction(QMenu& menu, const QString& text, const QString& reason,
                       const std::function<void()>& run) {
    QAction* action = menu.addAction(text, &menu, run);
    action->setEnabled(reason.isEmpty());
    action->setToolTip(reason);
    menu.setToolTipsVisible(true);
}

void promptNewUser(ClusterContext& cluster, Banner& banner, const QString& proposed,
                   const std::function<void()>& done) {
    auto* dialog = new UserDialog(cluster, {}, proposed, banner.window());
    QObject::connect(dialog, &QDialog::accepted, &banner, [&cluster, &banner, dialog, done] {
        reportNewUser(cluster, banner, {api::ListenerKind::scram, dialog->name(), dialog->password()});
        if (done) done();
    });
    openDialog(cluster, dialog);
}

void promptNewPassword(ClusterContext& cluster, Banner& banner, const QString& user) {
    auto* dialog = new UserDialog(cluster, user, {}, banner.window());
    QObject::connect(dialog, &QDialog::accepted, &banner, [&banner, user] {
        banner.showMessage(
            Banner::Kind::info,
            SecurityActions::tr(
                "Changed the password of %1. Existing connections stay open until they reauthenticate.")
                .arg(user));
    });
    openDialog(cluster, dialog);
}

void confirmUserRemoval(ClusterContext& cluster, Banner& banner, const QString& user,
                        const std::function<void()>& done) {
    const Deletion deletion{
        user, SecurityActions::tr("Remove user %1?").arg(user),
        SecurityActions::tr(
            "The user can no longer log in. Existing connections stay open until they reauthenticate. The "
            "user's ACLs remain and apply to any future user with this name."),
        SecurityActions::tr("Remove user")};
    const auto report = [&banner, user, done] {
        banner.showMessage(Banner::Kind::info, SecurityActions::tr("Removed user %1.").arg(user));
        done();
    };

    confirmDeletion(cluster, &banner, deletion, [&cluster, &banner, user, report] {
        submitOrShowError(cluster, api::RemoveUser{user.toStdString()}, &banner, report);
    });
}

void removeAcl(ClusterContext& cluster, Banner& banner, const api::Acl& acl,
               const std::function<void()>& done) {
    const auto report = [&cluster, &banner, acl, done](qint64 change, Reply<api::AclsResponse> reply) {
        QStringList sentences{
            SecurityActions::tr("Removed the ACL “%1”.").arg(translated(api::acl_sentence(acl)))};
        if (reply) sentences << aclChangeWarnings({.removed = {acl}}, reply->acls, isOpenByDefault(cluster));
        banner.showMessage(sentences.size() > 1 ? Banner::Kind::warning : Banner::Kind::info,
                           sentences.join(u' '), SecurityActions::tr("Undo"),
                           [&cluster, &banner, change, done] { promptUndo(cluster, &banner, change, done); });
    };

    submitOrShowError(cluster, api::RemoveAcls{{acl}}, &banner, [&cluster, &banner, report, done] {
        const qint64 change = cluster.bridge().cluster().last_change_id;
        cluster.bridge().ask(api::DescribeAcls{}, &banner, std::bind_front(report, change));
        if (done) done();
    });
}

} // namespace ui
