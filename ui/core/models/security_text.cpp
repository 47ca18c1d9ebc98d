#include "ui/core/models/security_text.h"

#include "ui/core/style/format.h"

#include <QCoreApplication>

namespace ui {
namespace {

using namespace Qt::StringLiterals;

struct SecurityText {
    Q_DECLARE_TR_FUNCTIONS(ui::SecurityText)
};

QString wildcardResourceText(api::ResourceKind kind) {
    switch (kind) {
    case api::ResourceKind::topic:
        return SecurityText::tr("every topic");
    case api::ResourceKind::group:
        return SecurityText::tr("every group");
    case api::ResourceKind::transactional_id:
        return SecurityText::tr("every transactional id");
    case api::ResourceKind::delegation_token:
        return SecurityText::tr("every token");
    case api::ResourceKind::user:
        return SecurityText::tr("every user");
    case api::ResourceKind::cluster:
        break;
    }
    return SecurityText::tr("the cluster");
}

QString prefixedResourceText(api::ResourceKind kind) {
    switch (kind) {
    case api::ResourceKind::topic:
        return SecurityText::tr("topics with prefix %1");
    case api::ResourceKind::group:
        return SecurityText::tr("groups with prefix %1");
    case api::ResourceKind::transactional_id:
        return SecurityText::tr("transactional ids with prefix %1");
    case api::ResourceKind::delegation_token:
        return SecurityText::tr("tokens with prefix %1");
    case api::ResourceKind::user:
        return SecurityText::tr("users with prefix %1");
    case api::ResourceKind::cluster:
        break;
    }
    return SecurityText::tr("the cluster");
}

QString literalResourceText(api::ResourceKind kind) {
    switch (kind) {
    case api::ResourceKind::topic:
        return SecurityText::tr("topic %1");
    case api::ResourceKind::group:
        return SecurityText::tr("group %1");
    case api::ResourceKind::transactional_id:
        return SecurityText::tr("transactional id %1");
    case api::ResourceKind::delegation_token:
        return SecurityText::tr("token %1");
    case api::ResourceKind::user:
        return SecurityText::tr("user %1");
    case api::ResourceKind::cluster:
        break;
    }
    return SecurityText::tr("the cluster");
}

/// The attempted operation and resource, or the API name if they are unknown.
QString attemptedAccessText(const api::AccessRefused& denial) {
    if (denial.operation && denial.resource) return accessText(*denial.operation, *denial.resource);
    return SecurityText::tr("send %1").arg(qt(denial.api));
}

QString denyAclRemedy(const api::AccessRefused& denial) {
    if (!denial.acl) {
        return SecurityText::tr("Riparium reserves this name for one of its services, so no ACL can "
                                "allow it. Use another name.");
    }
    return SecurityText::tr("Remove that ACL. A Deny ACL overrides every Allow.");
}

/// The message for a missing or rejected client certificate.
QString certificateDenialMessage(const api::AccessRefused& denial, const QString& subjectText) {
    switch (denial.cause) {
    case api::RefusalCause::certificate_missing:
        return SecurityText::tr("%1 presented no certificate, but the TLS listener requires one")
            .arg(subjectText);
    case api::RefusalCause::certificate_unknown_ca:
        return SecurityText::tr("The certificate of %1 was signed by a CA that this cluster does not trust")
            .arg(subjectText);
    case api::RefusalCause::certificate_expired:
        return SecurityText::tr("The certificate of %1 has expired").arg(subjectText);
    case api::RefusalCause::certificate_not_yet_valid:
        return SecurityText::tr(
                   "The certificate of %1 is not valid yet: the client's or broker's clock is wrong")
            .arg(subjectText);
    case api::RefusalCause::certificate_revoked:
        return SecurityText::tr("The certificate of %1 was revoked").arg(subjectText);
    default:
        break;
    }
    return denial.detail.empty() ? SecurityText::tr("The certificate of %1 cannot be used").arg(subjectText)
                                 : SecurityText::tr("The certificate of %1 cannot be used: %2")
                                       .arg(subjectText, qt(denial.detail));
}

QString connectionDenialRemedy(const api::AccessRefused& denial) {
    switch (denial.cause) {
    case api::RefusalCause::address_blocked:
        return SecurityText::tr("Add a network rule for %1.").arg(qt(denial.host));
    case api::RefusalCause::security_group:
        return SecurityText::tr("Add the rule with “aws ec2 authorize-security-group-ingress”, or start the "
                                "client with RIPARIUM_SECURITY_GROUPS set to a group that a rule allows.");
    case api::RefusalCause::too_many_connections:
        return SecurityText::tr("Close some connections, or raise the limit.");
    case api::RefusalCause::too_slow:
        return SecurityText::tr(
            "Something other than a Kafka client holds the connection open, or its machine is "
            "overloaded.");
    case api::RefusalCause::nodes_only:
    case api::RefusalCause::foreign_protocol:
        return SecurityText::tr("Use the bootstrap servers shown in Client configuration.");
    case api::RefusalCause::plaintext_on_tls:
        return SecurityText::tr(
            "Set security.protocol to SSL or SASL_SSL in the client, or use the plaintext port.");
    case api::RefusalCause::tls_on_plaintext:
        return SecurityText::tr("Use the bootstrap servers of the TLS listener, which has its own port.");
    case api::RefusalCause::no_common_tls:
        return SecurityText::tr("Upgrade to a client library that supports TLS 1.2 or 1.3.");
    case api::RefusalCause::certificate_missing:
        return SecurityText::tr("Issue a client certificate and configure the client to use it.");
    case api::RefusalCause::certificate_unknown_ca:
        return SecurityText::tr("Issue a certificate here. Only this cluster's CA is trusted.");
    case api::RefusalCause::certificate_expired:
    case api::RefusalCause::certificate_revoked:
    case api::RefusalCause::certificate_invalid:
        return SecurityText::tr("Issue a new certificate.");
    case api::RefusalCause::certificate_not_yet_valid:
        return SecurityText::tr("Set the clock of the client's machine.");
    case api::RefusalCause::broker_not_trusted:
        return SecurityText::tr(
            "The client does not trust the issuer. Give it the CA certificate (ca.pem or the truststore).");
    case api::RefusalCause::broker_expired:
        return SecurityText::tr("Renew the CA, or the certificate that was imported for this broker.");
    case api::RefusalCause::broker_address_wrong:
        return SecurityText::tr("Import a certificate that includes the broker's address, or renew it to "
                                "have the cluster issue one.");
    case api::RefusalCause::broker_name_wrong:
        return SecurityText::tr(
            "Use the addresses shown in Client configuration, which match the certificate.");
    case api::RefusalCause::handshake_broken:
        return SecurityText::tr("The client probably does not trust the cluster's CA. Give it ca.pem.");
    default:
        return {};
    }
}

QString connectionDenialMessage(const api::AccessRefused& denial, const QString& subjectText) {
    switch (denial.cause) {
    case api::RefusalCause::address_blocked:
        return SecurityText::tr("%1 may not connect: blocked by the network rules").arg(subjectText);
    case api::RefusalCause::too_many_connections:
        return SecurityText::tr("%1 has too many connections (%2)").arg(subjectText, qt(denial.detail));
    case api::RefusalCause::too_slow:
        return SecurityText::tr("%1 connected but did not authenticate in time").arg(subjectText);
    case api::RefusalCause::nodes_only:
        return SecurityText::tr("%1 connected to the internal listener").arg(subjectText);
    case api::RefusalCause::foreign_protocol:
        return SecurityText::tr("%1 does not use the Kafka protocol").arg(subjectText);
    case api::RefusalCause::plaintext_on_tls:
        return SecurityText::tr("%1 sent plaintext to a TLS listener").arg(subjectText);
    case api::RefusalCause::tls_on_plaintext:
        return SecurityText::tr("%1 sent TLS to a plaintext listener").arg(subjectText);
    case api::RefusalCause::no_common_tls:
        return SecurityText::tr("%1 offers no TLS version or cipher suite that the broker supports")
            .arg(subjectText);
    case api::RefusalCause::broker_not_trusted:
        return SecurityText::tr("%1 does not accept the certificate of broker %2")
            .arg(subjectText)
            .arg(denial.broker);
    case api::RefusalCause::broker_name_wrong:
        return SecurityText::tr("%1 connected to broker %2 with a host name that is not in its certificate")
            .arg(subjectText)
            .arg(denial.broker);
    case api::RefusalCause::broker_expired:
        return SecurityText::tr("%1 does not accept the certificate of broker %2: it has expired")
            .arg(subjectText, QString::number(denial.broker));
    case api::RefusalCause::broker_address_wrong:
        return SecurityText::tr(
                   "%1 does not accept the certificate of broker %2: it was issued for another address")
            .arg(subjectText, QString::number(denial.broker));
    case api::RefusalCause::handshake_broken:
        return denial.detail.empty()
                   ? SecurityText::tr("%1 aborted the TLS handshake without an alert").arg(subjectText)
                   : SecurityText::tr("%1 aborted the TLS handshake: %2").arg(subjectText, qt(denial.detail));
    default:
        return certificateDenialMessage(denial, subjectText);
    }
}

QString authenticationFailureMessage(const api::AccessRefused& denial, const QString& subjectText) {
    switch (denial.cause) {
    case api::RefusalCause::login_missing:
        return SecurityText::tr("%1 did not authenticate, but this listener requires SASL").arg(subjectText);
    case api::RefusalCause::mechanism_off:
        return SecurityText::tr("%1 requested SASL mechanism %2, which is not enabled")
            .arg(subjectText, qt(denial.detail));
    case api::RefusalCause::user_unknown:
        return SecurityText::tr("User %1 does not exist").arg(subjectText);
    case api::RefusalCause::mechanism_other:
        return SecurityText::tr("%1 has credentials only for %2").arg(subjectText, qt(denial.detail));
    case api::RefusalCause::password_wrong:
        return SecurityText::tr("The password of %1 is wrong").arg(subjectText);
    case api::RefusalCause::token_invalid:
        return SecurityText::tr("The token of %1 is not accepted: %2").arg(subjectText, qt(denial.detail));
    case api::RefusalCause::iam_refused:
        return SecurityText::tr("IAM authentication failed for %1: %2").arg(subjectText, qt(denial.detail));
    case api::RefusalCause::login_expired:
        return SecurityText::tr("%1 did not re-authenticate in time").arg(subjectText);
    default:
        return SecurityText::tr("%1 sent an invalid SASL message").arg(subjectText);
    }
}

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

QString resourceText(const api::ResourcePattern& resource) {
    if (resource.kind == api::ResourceKind::cluster) return wildcardResourceText(resource.kind);
    if (resource.pattern == api::PatternKind::prefixed)
        return prefixedResourceText(resource.kind).arg(qt(resource.name));
    return resource.name == "*" ? wildcardResourceText(resource.kind)
                                : literalResourceText(resource.kind).arg(qt(resource.name));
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

QString operationText(api::Operation operation) {
    switch (operation) {
    case api::Operation::all:
        return SecurityText::tr("all");
    case api::Operation::read:
        return SecurityText::tr("read");
    case api::Operation::write:
        return SecurityText::tr("write");
    case api::Operation::create:
        return SecurityText::tr("create");
    case api::Operation::remove:
        return SecurityText::tr("delete");
    case api::Operation::alter:
        return SecurityText::tr("alter");
    case api::Operation::describe:
        return SecurityText::tr("describe");
    case api::Operation::cluster_action:
        return SecurityText::tr("cluster action");
    case api::Operation::describe_configs:
        return SecurityText::tr("describe configs");
    case api::Operation::alter_configs:
        return SecurityText::tr("alter configs");
    case api::Operation::idempotent_write:
        return SecurityText::tr("write idempotently");
    case api::Operation::create_tokens:
        return SecurityText::tr("create tokens");
    case api::Operation::describe_tokens:
        return SecurityText::tr("describe tokens");
    }
    return {};
}

QString accessText(api::Operation operation, const api::ResourcePattern& resource) {
    const QString what = resourceText(resource);
    switch (operation) {
    case api::Operation::all:
        return SecurityText::tr("perform any operation on %1").arg(what);
    case api::Operation::read:
        return resource.kind == api::ResourceKind::group ? SecurityText::tr("read as %1").arg(what)
                                                         : SecurityText::tr("read %1").arg(what);
    case api::Operation::write:
        return resource.kind == api::ResourceKind::topic ? SecurityText::tr("write to %1").arg(what)
                                                         : SecurityText::tr("write with %1").arg(what);
    case api::Operation::create:
        return resource.kind == api::ResourceKind::cluster ? SecurityText::tr("create topics")
                                                           : SecurityText::tr("create %1").arg(what);
    case api::Operation::remove:
        return SecurityText::tr("delete %1").arg(what);
    case api::Operation::alter:
        return SecurityText::tr("alter %1").arg(what);
    case api::Operation::describe:
        return SecurityText::tr("describe %1").arg(what);
    case api::Operation::describe_configs:
        return SecurityText::tr("describe the configs of %1").arg(what);
    case api::Operation::alter_configs:
        return SecurityText::tr("alter the configs of %1").arg(what);
    case api::Operation::cluster_action:
    case api::Operation::idempotent_write:
    case api::Operation::create_tokens:
    case api::Operation::describe_tokens:
        break;
    }
    return operationText(operation);
}

QString principalText(const std::string& principal) {
    if (principal == "User:*") return SecurityText::tr("any user");
    if (principal == "User:ANONYMOUS") return SecurityText::tr("anonymous");
    if (principal.starts_with("IAM:")) return qt(principal.substr(principal.rfind(':') + 1));
    return qt(principal.starts_with("User:") ? principal.substr(5) : principal);
}

QString aclText(const api::Acl& acl) {
    const QString subjectText = principalText(acl.principal), what = accessText(acl.operation, acl.resource);
    const QString rule = (acl.allow ? SecurityText::tr("%1 may %2") : SecurityText::tr("%1 may not %2"))
                             .arg(subjectText, what);
    return acl.host == "*" ? rule : SecurityText::tr("%1 from %2").arg(rule, qt(acl.host));
}

QString deniedClientText(const api::AccessRefused& denial) {
    if (!denial.principal.empty() && denial.principal != "User:ANONYMOUS")
        return principalText(denial.principal);
    return denial.client_id.empty() ? qt(denial.host)
                                    : SecurityText::tr("%1 at %2").arg(qt(denial.client_id), qt(denial.host));
}

static QString rawDenialMessage(const api::AccessRefused& denial) {
    const QString subjectText = deniedClientText(denial);
    if (denial.cause == api::RefusalCause::acl_missing) {
        return SecurityText::tr("%1 may not %2: no ACL allows it")
                   .arg(subjectText, attemptedAccessText(denial)) +
               (denial.detail.empty() ? QString() : u"; "_s + qt(denial.detail));
    }

    if (denial.cause == api::RefusalCause::acl_denies) {
        const QString message =
            SecurityText::tr("%1 may not %2").arg(subjectText, attemptedAccessText(denial));
        return denial.acl ? SecurityText::tr("%1: denied by the ACL “%2”").arg(message, aclText(*denial.acl))
                          : message;
    }

    if (denial.cause == api::RefusalCause::policy_missing) {
        return SecurityText::tr("%1 may not %2: no policy allows %3")
            .arg(subjectText, attemptedAccessText(denial), qt(denial.detail));
    }
    if (denial.cause == api::RefusalCause::policy_denies) {
        return SecurityText::tr("%1 may not %2: explicit deny: %3")
            .arg(subjectText, attemptedAccessText(denial), qt(denial.detail));
    }
    if (denial.cause == api::RefusalCause::security_group)
        return SecurityText::tr("%1 may not connect: %2").arg(subjectText, qt(denial.detail));

    return denial.cause < api::RefusalCause::login_missing
               ? connectionDenialMessage(denial, subjectText)
               : authenticationFailureMessage(denial, subjectText);
}

QString denialMessage(const api::AccessRefused& denial) {
    return rawDenialMessage(denial).replace(u'\n', u' '); // A client chooses the names in it.
}

QString denialRemedy(const api::AccessRefused& denial) {
    switch (denial.cause) {
    case api::RefusalCause::login_missing:
        return SecurityText::tr(
            "Set security.protocol to SASL_SSL in the client, with a user and a password.");
    case api::RefusalCause::mechanism_off:
        return SecurityText::tr("Set sasl.mechanism to %1 in the client.")
            .arg(QLatin1StringView(denial.listener == api::ListenerKind::iam ? "AWS_MSK_IAM"
                                                                             : "SCRAM-SHA-512"));
    case api::RefusalCause::user_unknown:
        return SecurityText::tr("Add the user, or correct the name in the client.");
    case api::RefusalCause::mechanism_other:
        return SecurityText::tr("Set sasl.mechanism to %1 in the client.").arg(qt(denial.detail));
    case api::RefusalCause::password_wrong:
        return SecurityText::tr("Correct the password in the client, or set a new one.");
    case api::RefusalCause::token_invalid:
        return SecurityText::tr("Let the client fetch a new token.");
    case api::RefusalCause::login_expired:
        return SecurityText::tr("Use a client library that supports re-authentication (KIP-368).");
    case api::RefusalCause::login_broken:
        return SecurityText::tr(
            "Compare the client's security.protocol and sasl.mechanism with Client configuration.");
    case api::RefusalCause::iam_refused:
        return SecurityText::tr("Compare the client's AWS_REGION with the cluster's, and its credentials and "
                                "policies with those under IAM.");
    case api::RefusalCause::policy_missing:
        return SecurityText::tr(
            "Allow that action in one of the principal's policies, under IAM. No action implies another.");
    case api::RefusalCause::policy_denies:
        return SecurityText::tr("An explicit Deny statement overrides every Allow.");
    case api::RefusalCause::acl_missing:
        return denial.detail.empty() ? SecurityText::tr("Add an ACL that allows it.")
                                     : SecurityText::tr("Add an ACL that allows it. If it needs the denied "
                                                        "operation, also remove that ACL.");
    case api::RefusalCause::acl_denies:
        return denyAclRemedy(denial);
    default:
        return connectionDenialRemedy(denial);
    }
}

} // namespace ui
