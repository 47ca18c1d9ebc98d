#include "ui/core/models/access_text.h"

#include "analysis/text/access_text.h"
#include "ui/core/style/format.h"

#include <QCoreApplication>
#include <QStringList>

namespace ui {
namespace {

using namespace Qt::StringLiterals;

struct AccessText {
    Q_DECLARE_TR_FUNCTIONS(ui::AccessText)
};

QString entryReachText(api::ListenerReach value) {
    switch (value) {
    case api::ListenerReach::machine:
        return AccessText::tr("This machine");
    case api::ListenerReach::containers:
        return AccessText::tr("This machine and its containers");
    case api::ListenerReach::network:
        break;
    }
    return AccessText::tr("The network");
}

QString sourceListText(const std::vector<std::string>& sources) {
    QStringList list;
    for (const std::string& source : sources) list << qt(source);
    return list.join(u", "_s);
}

} // namespace

QString entrySourcesText(const api::EntryPoint& entry) {
    if (entry.firewall && entry.firewall->empty()) return AccessText::tr("Blocked by the firewall");
    if (entry.is_blocked()) return AccessText::tr("Blocked by the security groups");

    QStringList parts{entryReachText(entry.reach)};
    if (entry.firewall) parts << AccessText::tr("firewall: %1").arg(sourceListText(*entry.firewall));
    if (entry.security_groups)
        parts << AccessText::tr("security groups: %1").arg(sourceListText(*entry.security_groups));
    return parts.join(u"; "_s);
}

QString displayName(api::Authentication value) {
    switch (value) {
    case api::Authentication::none:
        return AccessText::tr("None");
    case api::Authentication::unsigned_token:
        return AccessText::tr("Any unsigned token");
    case api::Authentication::sasl:
        return AccessText::tr("SASL login");
    case api::Authentication::password:
        return AccessText::tr("Password");
    case api::Authentication::certificate:
        return AccessText::tr("Client certificate");
    case api::Authentication::iam:
        return AccessText::tr("AWS credentials");
    case api::Authentication::token:
        return AccessText::tr("Token");
    case api::Authentication::owner:
        return AccessText::tr("Owner only");
    case api::Authentication::unknown:
        break;
    }
    return AccessText::tr("Unknown");
}

QString displayName(api::Rights value) {
    switch (value) {
    case api::Rights::nothing:
        return AccessText::tr("None");
    case api::Rights::acls:
        return AccessText::tr("As the ACLs allow");
    case api::Rights::unprotected:
        return AccessText::tr("As the ACLs allow, and resources without ACLs");
    case api::Rights::everything:
        return AccessText::tr("All, including ACLs and passwords");
    case api::Rights::iam_policies:
        return AccessText::tr("As the IAM policies allow");
    case api::Rights::schemas:
        return AccessText::tr("Read and change schemas");
    case api::Rights::metrics:
        return AccessText::tr("Read metrics");
    case api::Rights::owner:
        return AccessText::tr("All, including running code");
    case api::Rights::unknown:
        break;
    }
    return AccessText::tr("Unknown");
}

AccessWarningText accessWarningText(const api::AccessWarning& warning) {
    const QString subjects = qt(api::subjects_text(warning));
    switch (warning.kind) {
    case api::AccessWarningKind::authentication_bypassed:
        return {AccessText::tr("Authentication can be bypassed through %1")
                    .arg(qt(api::entry_point_label(warning.entry))),
                AccessText::tr("Disable the listeners without authentication.")};
    case api::AccessWarningKind::unsigned_tokens:
        return {AccessText::tr("OAUTHBEARER accepts unsigned tokens"),
                AccessText::tr("Any client can log in as any user. Set sasl.oauthbearer.jwks.endpoint.url.")};
    case api::AccessWarningKind::advertised_elsewhere:
        return {AccessText::tr("The brokers advertise addresses that are not their own"),
                AccessText::tr("Clients send their records to %1, which may be another cluster. Check the "
                               "advertised listeners.")
                    .arg(subjects)};
    case api::AccessWarningKind::widened:
        return {AccessText::tr("Access may be wider than in the previous run"),
                AccessText::tr("Check these changed settings: %1.").arg(subjects)};
    case api::AccessWarningKind::placeholder_groups:
        return {AccessText::tr("The security groups block no client"),
                AccessText::tr("These groups do not exist: %1. Use groups created in EC2.").arg(subjects)};
    case api::AccessWarningKind::settings_lost:
        return {AccessText::tr("The settings of the previous run are lost"),
                AccessText::tr("Check the listeners, the network rules and the default of ACLs.")};
    }
    return {};
}

} // namespace ui
