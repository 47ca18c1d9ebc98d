#include "ui/features/security/security_page.h"

#include "ui/core/bridge/data_status.h"
#include "ui/core/models/security_text.h"
#include "ui/core/panes/dialogs.h"
#include "ui/core/panes/page_parts.h"
#include "ui/features/home/connect_dialog.h"
#include "ui/features/security/acl_intents.h"
#include "ui/features/security/acls_tab.h"
#include "ui/features/security/allow_dialog.h"
#include "ui/features/security/certificates_tab.h"
#include "ui/features/security/keys_tab.h"
#include "ui/features/security/listeners_tab.h"
#include "ui/features/security/network_tab.h"
#include "ui/features/security/overview/access_tab.h"
#include "ui/features/security/users_tab.h"

namespace ui {

using namespace Qt::StringLiterals;

SecurityPage::SecurityPage(ClusterContext& cluster, QWidget* parent) : Page(parent), cluster_(cluster) {
    summary_ = makeSummary(this);
    tabs_ = new QTabWidget(this);
    tabs_->setDocumentMode(true);

    const auto add = [this](QWidget* tab, const QString& name, const QString& words) {
        tab->setObjectName(name);
        tabs_->addTab(tab, words);
    };

    auto* access = new AccessTab(cluster, tabs_);
    add(access, u"access"_s, tr("Access"));
    add(listeners_ = new ListenersTab(cluster, tabs_), u"listeners"_s, tr("Listeners"));
    add(users_ = new UsersTab(cluster, tabs_), u"users"_s, tr("Users"));
    add(certificates_ = new CertificatesTab(cluster, tabs_), u"certificates"_s, tr("Certificates"));
    add(acls_ = new AclsTab(cluster, tabs_), u"rules"_s, tr("ACLs"));
    add(network_ = new NetworkTab(cluster, tabs_), u"network"_s, tr("Network"));
    add(new KeysTab(cluster, tabs_), u"keys"_s, tr("Encryption at rest"));
    add(deniedRequests_ = new DeniedRequestsTab(cluster, tabs_), u"refusals"_s, tr("Denied"));

    if (cluster.isExternal()) {
        // The other tabs manage the brokers' own files, which Kafka's APIs do not reach.
        tabs_->setCurrentWidget(users_);
        for (int tab = 0; tab < tabs_->count(); ++tab)
            tabs_->setTabVisible(tab, QWidgetList{access, users_, acls_}.contains(tabs_->widget(tab)));
    }

    beginPage(this, {summary_}, {})->addWidget(tabs_, 1);

    connect(deniedRequests_, &DeniedRequestsTab::quickFixRequested, this, &SecurityPage::applyQuickFix);
    connect(deniedRequests_, &DeniedRequestsTab::countChanged, this, &SecurityPage::refresh);
    connect(&cluster_.bridge(), &SessionBridge::clusterChanged, this, &SecurityPage::refresh);
    refresh();
}

void SecurityPage::open(const QStringList& path) {
    if (path.isEmpty()) return;
    for (int tab = 0; tab < tabs_->count(); ++tab) {
        if (tabs_->widget(tab)->objectName() == path.front() && tabs_->isTabVisible(tab))
            tabs_->setCurrentIndex(tab);
    }
    if (path.front() == "refusals"_L1 && path.size() > 1)
        deniedRequests_->selectClient(path[1].toStdString());
}

bool SecurityPage::find() {
    tabs_->setCurrentWidget(acls_);
    return Page::find();
}

void SecurityPage::refresh() {
    if (const auto& external = cluster_.bridge().cluster().external)
        return summary_->setText(tr("Riparium connects with %1").arg(protocolText(*external)));

    const api::SecurityRow& row = cluster_.bridge().cluster().security;
    QStringList open;
    for (const api::ListenerKind kind : api::listener_kinds) {
        if ((row.plan.is_open(kind) && cluster_.bridge().cluster().outdated.empty()) ||
            std::ranges::any_of(row.listeners, [&](const api::ListenerRow& it) {
                return it.kind == kind && !it.bootstrap.empty();
            }))
            open << listenerTitle(kind);
    }
    summary_->setText(tr("Listeners: %1").arg(open.join(u", "_s)));

    const int refused = deniedRequests_->count();
    tabs_->setTabText(tabs_->indexOf(deniedRequests_),
                      refused > 0 ? tr("Denied %1").arg(format::number(refused)) : tr("Denied"));
}

void SecurityPage::proposeAcls(const api::AccessRefused& refused) {
    AllowDialog* dialog = acls_->allow();
    if (!dialog) return;

    if (const auto access = deniedRequests_->neededAccess(refused)) return dialog->proposeRole(*access);
    for (const api::Acl& acl : aclsToAllow(refused)) dialog->propose(acl);
}

void SecurityPage::applyQuickFix(QuickFix fix, const api::AccessRefused& refused) {
    const std::string& principal = refused.principal;
    const QString user = qt(principal.starts_with("User:") ? principal.substr(5) : principal);

    switch (fix) {
    case QuickFix::none:
        return;
    case QuickFix::configuration: {
        // Do not propose the listener that the client tried if it is disabled.
        const bool open = cluster_.bridge().cluster().security.plan.is_open(refused.listener);
        const ConnectAs as{open ? refused.listener : api::ListenerKind::plaintext, user, {}};
        return openDialog(cluster_, new ConnectDialog(cluster_, as, window()));
    }
    case QuickFix::add_user:
        tabs_->setCurrentWidget(users_);
        return users_->add(user);
    case QuickFix::set_password:
        tabs_->setCurrentWidget(users_);
        return users_->changePassword(user);
    case QuickFix::show_identities:
        return cluster_.go(u"identities"_s);
    case QuickFix::show_certificates:
        return tabs_->setCurrentWidget(certificates_);
    case QuickFix::issue_certificate:
        tabs_->setCurrentWidget(certificates_);
        return certificates_->issue();
    case QuickFix::add_rule:
        tabs_->setCurrentWidget(acls_);
        return proposeAcls(refused);
    case QuickFix::allow_address:
        tabs_->setCurrentWidget(network_);
        return network_->add(qt(refused.host));
    case QuickFix::remove_rule:
        tabs_->setCurrentWidget(acls_);
        if (refused.acl) acls_->remove(*refused.acl);
        return;
    }
}

} // namespace ui
