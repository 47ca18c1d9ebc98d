#include "ui/core/models/security_text.h"

#include "analysis/text/denial_text.h"
#include "ui/core/models/translated.h"
#include "ui/core/style/format.h"

#include <QCoreApplication>

namespace ui {
namespace {

using namespace Qt::StringLiterals;

struct SecurityText {
    Q_DECLARE_TR_FUNCTIONS(ui::SecurityText)
};

} // namespace

QString listenerTitle(api::ListenerKind kind) {
    switch (kind) {
    case api::ListenerKind::plaintext:
        return SecurityText::tr("Plaintext");
    case api::ListenerKind::tls:
        return SecurityText::tr("TLS");
    case api::ListenerKind::scram:
        return SecurityText::tr("SASL_SSL (SCRAM)");
    case api::ListenerKind::sasl_plaintext:
        return SecurityText::tr("SASL_PLAINTEXT (SCRAM)");
    case api::ListenerKind::iam:
        return SecurityText::tr("SASL_SSL (IAM)");
    }
    return {};
}

QString listenerRequirements(api::ListenerKind kind, api::ClientCertificate certificate) {
    switch (kind) {
    case api::ListenerKind::plaintext:
        return SecurityText::tr("no authentication, no encryption");
    case api::ListenerKind::tls:
        if (certificate == api::ClientCertificate::required)
            return SecurityText::tr("a client certificate (mutual TLS)");
        return certificate == api::ClientCertificate::accepted
                   ? SecurityText::tr("the CA certificate; optionally a client certificate")
                   : SecurityText::tr("the CA certificate; no client authentication");
    case api::ListenerKind::scram:
        return SecurityText::tr("a user name, a password and the CA certificate");
    case api::ListenerKind::sasl_plaintext:
        return SecurityText::tr("a user name and a password; no encryption");
    case api::ListenerKind::iam:
        return SecurityText::tr("AWS credentials (any, unless IAM is enforced) and the CA certificate");
    }
    return {};
}

QString resourceTitle(api::ResourceKind kind) {
    switch (kind) {
    case api::ResourceKind::topic:
        return SecurityText::tr("Topic");
    case api::ResourceKind::group:
        return SecurityText::tr("Group");
    case api::ResourceKind::cluster:
        return SecurityText::tr("Cluster");
    case api::ResourceKind::transactional_id:
        return SecurityText::tr("Transactional ID");
    case api::ResourceKind::delegation_token:
        return SecurityText::tr("Delegation token");
    case api::ResourceKind::user:
        return SecurityText::tr("User");
    }
    return {};
}

QString denialMessage(const api::AccessRefused& denial) {
    return translated(api::denial_message(denial)).replace(u'\n', u' '); // A client chooses the names in it.
}

} // namespace ui
