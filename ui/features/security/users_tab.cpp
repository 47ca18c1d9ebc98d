#include "ui/features/security/users_tab.h"

#include "analysis/text/denial_text.h"
#include "ui/core/models/event_text.h"
#include "ui/core/models/security_text.h"
#include "ui/core/models/translated.h"
#include "ui/core/panes/confirm_deletion.h"
#include "ui/core/panes/dialogs.h"
#include "ui/core/panes/page_parts.h"
#include "ui/features/home/connect_dialog.h"
#include "ui/features/security/security_list.h"
#include "ui/features/security/user_dialog.h"

#include <algorithm>
#include <set>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

enum class UserColumn { user, mechanisms, rights };

/// "topic orders: read, write" for each resource and host of the ACLs that apply to the principal.
QStringList aclPhrasesOf(const std::string& principal, const std::vector<api::Acl>& aclsByPrincipal) {
    constexpr qsizetype maxPhrases = 30; // More would not fit in a tooltip.

    std::map<std::tuple<bool, api::ResourcePattern, std::string>, std::set<api::Operation>> grouped;
    for (const std::string& name : {principal, std::string("User:*")}) {
        for (const api::Acl& acl : std::ranges::equal_range(aclsByPrincipal, name, {}, &api::Acl::principal))
            grouped[{acl.allow, acl.resource, acl.host}].insert(acl.operation);
    }

    QStringList phrases;
    for (const auto& [key, operations] : grouped) {
        if (phrases.size() == maxPhrases) return phrases << UsersTab::tr("more on the ACLs tab");

        const auto& [allows, resource, host] = key;
        QStringList names;
        for (const api::Operation operation : operations) names << translated(api::operation_text(operation));

        const QString phrase = (allows ? u"%1: %2"_s : UsersTab::tr("denied on %1: %2"))
                                   .arg(translated(api::resource_phrase(resource)), names.join(u", "_s));
        phrases << (host == "*" ? phrase : UsersTab::tr("%1 from %2").arg(phrase, qt(host)));
    }
    return phrases;
}

QString rightsWithoutAclList(const api::Failed& failed) {
    if (failed.code == kafka::ErrorCode::security_disabled)
        return UsersTab::tr("all operations: the cluster has no authorizer");
    return UsersTab::tr("The ACLs cannot be read: %1").arg(failureMessage(failed));
}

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
         {UserColumn::rights, tr("Rights")}},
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
        if (const auto* result = response.get_if<api::UsersResponse>()) users_ = result->users;
        showUsers();
        readAcls();
    });
    list_->table().setStretchColumn(UserColumn::rights);

    connect(list_, &SecurityList::changed, this, &UsersTab::refresh);
    connect(&list_->table(), &DataTable::rowActivated, password_, &QPushButton::click);
    refresh();
}

void UsersTab::readAcls() {
    if (users_.empty() || std::exchange(isReadingAcls_, true)) return;

    cluster_.bridge().submit(api::DescribeAcls{}, this, [this](const api::ResponseBody& response) {
        isReadingAcls_ = false;
        const auto* failed = response.get_if<api::Failed>();
        aclFailure_ = failed ? rightsWithoutAclList(*failed) : QString();

        if (const auto* result = response.get_if<api::AclsResponse>()) {
            acls_ = result->acls;
            std::ranges::sort(*acls_, {}, &api::Acl::principal);
        }

        if (list_->poller().hasResponse()) showUsers();
    });
}

QStringList UsersTab::rightsOf(const std::string& user) const {
    const api::SecurityRow& security = cluster_.bridge().cluster().security;
    const std::string principal = "User:" + user;
    if (std::ranges::count(security.admins, principal) > 0) return {tr("super user: all operations")};
    if (!aclFailure_.isEmpty()) return {aclFailure_};
    if (!acls_) return {QString(format::none)};

    QStringList phrases = aclPhrasesOf(principal, *acls_);
    if (cluster_.isExternal()) {
        if (phrases.isEmpty()) phrases << tr("no ACLs");
        return phrases << tr("the brokers' settings may allow more");
    }

    // The widest right comes first, because the column cuts off the end.
    if (security.open_without_acl) phrases.prepend(tr("resources without ACLs: all operations"));
    return phrases.isEmpty() ? QStringList{tr("none: no ACL allows anything")} : phrases;
}

void UsersTab::showUsers() {
    std::vector<Line> lines;
    for (const api::User& user : users_) {
        QStringList mechanisms, iterations;
        for (const auto& [mechanism, count] : user.iterations) {
            mechanisms << (mechanism == api::ScramMechanism::sha_512 ? u"SCRAM-SHA-512"_s
                                                                     : u"SCRAM-SHA-256"_s);
            iterations << format::number(count);
        }

        Line line(qt(user.name));
        line[UserColumn::user] = {qt(user.name)};
        line[UserColumn::mechanisms] = {
            mechanisms.join(u", "_s), {}, tr("Hash iterations: %1").arg(iterations.join(u", "_s))};

        const QStringList rights = rightsOf(user.name);
        line[UserColumn::rights] = {rights.join(u" · "_s), {}, rights.join(u'\n')};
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
