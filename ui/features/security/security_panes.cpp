#include "ui/features/security/security_panes.h"

#include "ui/core/panes/page_actions.h"
#include "ui/core/panes/pane_registry.h"
#include "ui/features/security/security_page.h"

#include <QCoreApplication>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

struct SecurityPanes {
    Q_DECLARE_TR_FUNCTIONS(ui::SecurityPanes)
};

} // namespace

void addSecurityPanes(PaneRegistry& registry) {
    const auto addForLocal = [&registry](ActionInfo action) {
        action.offeredFor = OfferedFor::local;
        registry.add(std::move(action));
    };

    registry.add(PaneInfo{.id = u"security"_s,
                          .title = SecurityPanes::tr("Security"),
                          .help = "security.md",
                          .tabHelp = {{"access", "security.md#see-who-can-connect"},
                                      {"listeners", "security.md#choose-listeners"},
                                      {"users", "security.md#add-a-scram-user"},
                                      {"certificates", "security.md#use-client-certificates"},
                                      {"rules", "security.md#control-access-with-acls"},
                                      {"network", "security.md#restrict-client-addresses"},
                                      {"keys", "security.md#encrypt-data-at-rest"},
                                      {"refusals", "security.md#find-out-why-a-client-was-denied"}},
                          .order = 30,
                          .icon = u"lock"_s,
                          .create = makePage<SecurityPage>,
                          .section = PaneSection::security,
                          .keywords = u"authentication, authorization"_s,
                          .data = {api::DataKind::acls, api::DataKind::scram_users}});

    addForLocal(
        pageAction(u"security.listeners"_s, SecurityPanes::tr("Configure listeners: TLS, SCRAM, plaintext"),
                   u"SASL, SSL, mTLS, OAuth, public access"_s, {u"security"_s, {u"listeners"_s}, {}}));
    registry.add(pageAction(u"security.users"_s, SecurityPanes::tr("Show users"), u"SCRAM, SASL, password"_s,
                            {u"security"_s, {u"users"_s}, {}}));
    addForLocal(pageAction(u"security.certificates"_s, SecurityPanes::tr("Show certificates"),
                           u"TLS, mTLS, CA, truststore, renew, revoke"_s,
                           {u"security"_s, {u"certificates"_s}, {}}));
    registry.add(pageAction(u"security.rules"_s, SecurityPanes::tr("Show ACLs"),
                            u"ACL, authorization, permissions, principal, deny by default"_s,
                            {u"security"_s, {u"rules"_s}, {}}));
    addForLocal(pageAction(u"security.network"_s, SecurityPanes::tr("Show network rules"),
                           u"firewall, security group, CIDR"_s, {u"security"_s, {u"network"_s}, {}}));
    addForLocal(pageAction(u"security.keys"_s, SecurityPanes::tr("Show encryption at rest"),
                           u"KMS, master key, rotate, re-encrypt, decrypt"_s,
                           {u"security"_s, {u"keys"_s}, {}}));
    addForLocal(pageAction(u"security.refusals"_s, SecurityPanes::tr("Show denied requests"),
                           u"authentication failed, authorization failed"_s,
                           {u"security"_s, {u"refusals"_s}, {}}));

    registry.add(pageAction(u"user.add"_s, SecurityPanes::tr("Add a SCRAM user…"), u"create user, SASL"_s,
                            {u"security"_s, {u"users"_s}, u"addUser"_s}));
    registry.add(pageAction(u"acl.add"_s, SecurityPanes::tr("Add an ACL…"),
                            u"create ACL, allow access, grant"_s,
                            {u"security"_s, {u"rules"_s}, u"allowAccess"_s}));
    addForLocal(pageAction(u"certificate.issue"_s, SecurityPanes::tr("Issue certificate…"),
                           u"mTLS, keystore"_s, {u"security"_s, {u"certificates"_s}, u"issueCertificate"_s}));
    addForLocal(pageAction(u"certificate.import_ca"_s, SecurityPanes::tr("Import CA…"),
                           u"certificate authority"_s,
                           {u"security"_s, {u"certificates"_s}, u"importAuthority"_s}));
    addForLocal(pageAction(u"network_rule.add"_s, SecurityPanes::tr("Add a network rule…"),
                           u"firewall, CIDR"_s, {u"security"_s, {u"network"_s}, u"addNetworkRule"_s}));
}

} // namespace ui
