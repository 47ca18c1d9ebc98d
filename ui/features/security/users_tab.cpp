#include "ui/features/security/users_tab.h"

#include "ui/core/panes/confirm_deletion.h"
#include "ui/core/panes/dialogs.h"
#include "ui/core/panes/page_parts.h"
#include "ui/features/home/connect_dialog.h"
#include "ui/features/security/security_list.h"
#include "ui/features/security/user_dialog.h"

namespace ui {

using namespace Qt::StringLiterals;

namespace {

enum class UserColumn { user, mechanisms, iterations };

} // namespace

UsersTab::UsersTab(ClusterContext& cluster, QWidget* parent) : QWidget(parent), cluster_(cluster) {
    list_ = new SecurityList(
        cluster,
        {u"users"_s,
         tr("Users"),
         &api::SecurityCapabilities::users,
         {tr("No users yet"),
          tr("Users authenticate with a name and a password (SASL/SCRAM). ACLs control what they can do."),
          tr("Add user…")}},
        {{UserColumn::user, tr("User")},
         {UserColumn::mechanisms, tr("Mechanisms")},
         {UserColumn::iterations, tr("Iterations"), true}},
        [] { return api::DescribeUsers{}; }, this);
    beginColumn(this)->addWidget(list_);

    connect_ = list_->addButton(tr("Client configuration…"), {}, [this] {
        openDialog(cluster_,
                   new ConnectDialog(cluster_, {api::ListenerKind::scram, list_->currentKey().name(), {}},
                                     window()));
    });
    password_ =
        list_->addButton(tr("New password…"), {}, [this] { changePassword(list_->currentKey().name()); });
    remove_ = list_->addButton(tr("Remove…"), {}, [this] { confirmRemove(); });
    add_ = list_->addButton(tr("Add user…"), "primary"_L1, [this] { add(); });
    add_->setObjectName(u"addUser"_s);
    connect_->setVisible(!cluster.isExternal());

    connect(list_, &SecurityList::responseReceived, this, [this](const api::ResponseBody& response) {
        if (const auto* result = response.get_if<api::UsersResponse>()) show(*result);
    });
    connect(list_, &SecurityList::changed, this, &UsersTab::refresh);
    connect(&list_->table(), &DataTable::rowActivated, password_, &QPushButton::click);
    refresh();
}

void UsersTab::show(const api::UsersResponse& response) {
    std::vector<Line> lines;
    for (const api::User& user : response.users) {
        QStringList mechanisms, iterations;
        for (const auto& [mechanism, count] : user.iterations) {
            mechanisms << (mechanism == api::ScramMechanism::sha_512 ? u"SCRAM-SHA-512"_s
                                                                     : u"SCRAM-SHA-256"_s);
            iterations << format::number(count);
        }

        Line line(qt(user.name));
        line[UserColumn::user] = {qt(user.name)};
        line[UserColumn::mechanisms] = {mechanisms.join(u", "_s)};
        line[UserColumn::iterations] = {
            iterations.join(u", "_s), {}, tr("Hash iterations. More iterations make guessing slower.")};
        lines.push_back(std::move(line));
    }
    list_->set(std::move(lines));
}

void UsersTab::refresh() {
    if (!add_) return;
    const bool open = cluster_.bridge().cluster().security.plan.scram ||
                      cluster_.bridge().cluster().security.plan.sasl_plaintext;
    list_->enable(connect_, true, tr("Show the client configuration for this user"),
                  open ? QString() : tr("No SCRAM listener is enabled. Enable one on the Listeners tab."));
    list_->enable(password_, true, tr("Replace the user's password (Enter)"));
    list_->enable(remove_, true, tr("Delete the user's SCRAM credentials"));
    list_->enable(add_, false, tr("Create a SCRAM user"));
}

void UsersTab::add(const QString& proposed) {
    if (!list_->changeDisabledReason().isEmpty()) return;

    auto* dialog = new UserDialog(cluster_, {}, proposed, window());
    connect(dialog, &QDialog::accepted, this, [this, dialog] {
        list_->poller().poll();
        if (cluster_.isExternal())
            return list_->banner().showMessage(Banner::Kind::info, tr("Added %1.").arg(dialog->name()));

        const ConnectAs connectAs{api::ListenerKind::scram, dialog->name(), dialog->password()};
        if (const api::ListenerPlan& plan = cluster_.bridge().cluster().security.plan;
            !plan.scram && !plan.sasl_plaintext) {
            return list_->banner().showMessage(
                Banner::Kind::warning,
                tr("Added %1, but no SCRAM listener is enabled yet.").arg(connectAs.user),
                tr("Show listeners"), [this] { cluster_.go(u"security"_s, {u"listeners"_s}); });
        }
        list_->banner().showMessage(
            Banner::Kind::info, tr("%1 can log in now.").arg(connectAs.user), tr("Client configuration…"),
            [this, connectAs] { openDialog(cluster_, new ConnectDialog(cluster_, connectAs, window())); });
    });

    openDialog(cluster_, dialog);
}

void UsersTab::changePassword(const QString& user) {
    if (user.isEmpty() || !list_->changeDisabledReason().isEmpty()) return;

    auto* dialog = new UserDialog(cluster_, user, {}, window());
    connect(dialog, &QDialog::accepted, this, [this, user] {
        list_->poller().poll();
        list_->banner().showMessage(
            Banner::Kind::info,
            tr("Changed the password of %1. Existing connections stay open until they reauthenticate.")
                .arg(user));
    });

    openDialog(cluster_, dialog);
}

void UsersTab::confirmRemove() {
    const QString user = list_->currentKey().name();
    if (user.isEmpty()) return;

    const Deletion deletion{
        user, tr("Remove user %1?").arg(user),
        tr("The user can no longer log in. Existing connections stay open until they reauthenticate. "
           "The user's ACLs remain and apply to any future user with this name."),
        tr("Remove user")};
    confirmDeletion(cluster_, this, deletion, [this, user] {
        list_->submit(api::RemoveUser{user.toStdString()}, tr("Removed user %1.").arg(user));
    });
}

} // namespace ui
