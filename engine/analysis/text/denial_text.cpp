#include "analysis/text/denial_text.h"

namespace api {

namespace {

Text wildcard_resource_text(ResourceKind kind) {
    switch (kind) {
    case ResourceKind::topic:
        return Text("every topic");
    case ResourceKind::group:
        return Text("every group");
    case ResourceKind::transactional_id:
        return Text("every transactional id");
    case ResourceKind::delegation_token:
        return Text("every token");
    case ResourceKind::user:
        return Text("every user");
    case ResourceKind::cluster:
        break;
    }
    return Text("the cluster");
}

Text prefixed_resource_text(ResourceKind kind, const std::string& name) {
    switch (kind) {
    case ResourceKind::topic:
        return Text("topics with prefix %1", name);
    case ResourceKind::group:
        return Text("groups with prefix %1", name);
    case ResourceKind::transactional_id:
        return Text("transactional ids with prefix %1", name);
    case ResourceKind::delegation_token:
        return Text("tokens with prefix %1", name);
    case ResourceKind::user:
        return Text("users with prefix %1", name);
    case ResourceKind::cluster:
        break;
    }
    return Text("the cluster");
}

Text literal_resource_text(ResourceKind kind, const std::string& name) {
    switch (kind) {
    case ResourceKind::topic:
        return Text("topic %1", name);
    case ResourceKind::group:
        return Text("group %1", name);
    case ResourceKind::transactional_id:
        return Text("transactional id %1", name);
    case ResourceKind::delegation_token:
        return Text("token %1", name);
    case ResourceKind::user:
        return Text("user %1", name);
    case ResourceKind::cluster:
        break;
    }
    return Text("the cluster");
}

/// The attempted operation and resource, or the API name if they are unknown.
Text attempted_access_text(const AccessRefused& denial) {
    if (denial.operation && denial.resource) return access_text(*denial.operation, *denial.resource);
    return Text("send %1", denial.api);
}

Text deny_acl_remedy(const AccessRefused& denial) {
    if (!denial.acl) {
        return Text(
            "Riparium reserves this name for one of its services, so no ACL can allow it. Use another name.");
    }
    return Text("Remove that ACL. A Deny ACL overrides every Allow.");
}

/// The message for a missing or rejected client certificate.
Text certificate_denial_message(const AccessRefused& denial, const Text& subject) {
    switch (denial.cause) {
    case RefusalCause::certificate_missing:
        return Text("%1 presented no certificate, but the TLS listener requires one", subject);
    case RefusalCause::certificate_unknown_ca:
        return Text("The certificate of %1 was signed by a CA that this cluster does not trust", subject);
    case RefusalCause::certificate_expired:
        return Text("The certificate of %1 has expired", subject);
    case RefusalCause::certificate_not_yet_valid:
        return Text("The certificate of %1 is not valid yet: the client's or broker's clock is wrong",
                    subject);

    case RefusalCause::certificate_revoked:
        return Text("The certificate of %1 was revoked", subject);
    default:
        break;
    }
    return denial.detail.empty() ? Text("The certificate of %1 cannot be used", subject)
                                 : Text("The certificate of %1 cannot be used: %2", subject, denial.detail);
}

Text connection_denial_remedy(const AccessRefused& denial) {
    switch (denial.cause) {
    case RefusalCause::address_blocked:
        return Text("Add a network rule for %1.", denial.host);
    case RefusalCause::security_group:
        return Text("Add the rule with “aws ec2 authorize-security-group-ingress”, or start the client with "
                    "RIPARIUM_SECURITY_GROUPS set to a group that a rule allows.");

    case RefusalCause::too_many_connections:
        return Text("Close some connections, or raise the limit.");
    case RefusalCause::too_slow:
        return Text(
            "Something other than a Kafka client holds the connection open, or its machine is overloaded.");

    case RefusalCause::nodes_only:
    case RefusalCause::foreign_protocol:
        return Text("Use the bootstrap servers shown in “Connect a client”.");
    case RefusalCause::plaintext_on_tls:
        return Text("Set security.protocol to SSL or SASL_SSL in the client, or use the plaintext port.");
    case RefusalCause::tls_on_plaintext:
        return Text("Use the bootstrap servers of the TLS listener, which has its own port.");
    case RefusalCause::no_common_tls:
        return Text("Upgrade to a client library that supports TLS 1.2 or 1.3.");
    case RefusalCause::certificate_missing:
        return Text("Issue a client certificate and configure the client to use it.");
    case RefusalCause::certificate_unknown_ca:
        return Text("Issue a certificate here. Only this cluster's CA is trusted.");
    case RefusalCause::certificate_expired:
    case RefusalCause::certificate_revoked:
    case RefusalCause::certificate_invalid:
        return Text("Issue a new certificate.");
    case RefusalCause::certificate_not_yet_valid:
        return Text("Set the clock of the client's machine.");
    case RefusalCause::broker_not_trusted:
        return Text(
            "The client does not trust the issuer. Give it the CA certificate (ca.pem or the truststore).");

    case RefusalCause::broker_expired:
        return Text("Renew the CA, or the certificate that was imported for this broker.");
    case RefusalCause::broker_address_wrong:
        return Text("Import a certificate that includes the broker's address, or renew it to have the "
                    "cluster issue one.");

    case RefusalCause::broker_name_wrong:
        return Text("Use the addresses shown in “Connect a client”, which match the certificate.");
    case RefusalCause::handshake_broken:
        return Text("The client probably does not trust the cluster's CA. Give it ca.pem.");
    default:
        return {};
    }
}

Text connection_denial_message(const AccessRefused& denial, const Text& subject) {
    switch (denial.cause) {
    case RefusalCause::address_blocked:
        return Text("%1 may not connect: blocked by the network rules", subject);
    case RefusalCause::too_many_connections:
        return Text("%1 has too many connections (%2)", subject, denial.detail);
    case RefusalCause::too_slow:
        return Text("%1 connected but did not authenticate in time", subject);
    case RefusalCause::nodes_only:
        return Text("%1 connected to the internal listener", subject);
    case RefusalCause::foreign_protocol:
        return Text("%1 does not use the Kafka protocol", subject);
    case RefusalCause::plaintext_on_tls:
        return Text("%1 sent plaintext to a TLS listener", subject);
    case RefusalCause::tls_on_plaintext:
        return Text("%1 sent TLS to a plaintext listener", subject);
    case RefusalCause::no_common_tls:
        return Text("%1 offers no TLS version or cipher suite that the broker supports", subject);
    case RefusalCause::broker_not_trusted:
        return Text("%1 does not accept the certificate of broker %2", subject, denial.broker);
    case RefusalCause::broker_name_wrong:
        return Text("%1 connected to broker %2 with a host name that is not in its certificate", subject,
                    denial.broker);

    case RefusalCause::broker_expired:
        return Text("%1 does not accept the certificate of broker %2: it has expired", subject,
                    denial.broker);

    case RefusalCause::broker_address_wrong:
        return Text("%1 does not accept the certificate of broker %2: it was issued for another address",
                    subject, denial.broker);

    case RefusalCause::handshake_broken:
        return denial.detail.empty() ? Text("%1 aborted the TLS handshake without an alert", subject)
                                     : Text("%1 aborted the TLS handshake: %2", subject, denial.detail);

    default:
        return certificate_denial_message(denial, subject);
    }
}

Text authentication_failure_message(const AccessRefused& denial, const Text& subject) {
    switch (denial.cause) {
    case RefusalCause::login_missing:
        return Text("%1 did not authenticate, but this listener requires SASL", subject);
    case RefusalCause::mechanism_off:
        return Text("%1 requested SASL mechanism %2, which is not enabled", subject, denial.detail);
    case RefusalCause::user_unknown:
        return Text("User %1 does not exist", subject);
    case RefusalCause::mechanism_other:
        return Text("%1 has credentials only for %2", subject, denial.detail);
    case RefusalCause::password_wrong:
        return Text("The password of %1 is wrong", subject);
    case RefusalCause::token_invalid:
        return Text("The token of %1 is not accepted: %2", subject, denial.detail);
    case RefusalCause::iam_refused:
        return Text("IAM authentication failed for %1: %2", subject, denial.detail);
    case RefusalCause::login_expired:
        return Text("%1 did not re-authenticate in time", subject);
    default:
        return Text("%1 sent an invalid SASL message", subject);
    }
}

} // namespace

Text resource_phrase(const ResourcePattern& resource) {
    if (resource.kind == ResourceKind::cluster) return wildcard_resource_text(resource.kind);
    if (resource.pattern == PatternKind::prefixed)
        return prefixed_resource_text(resource.kind, resource.name);
    return resource.name == "*" ? wildcard_resource_text(resource.kind)
                                : literal_resource_text(resource.kind, resource.name);
}

Text operation_text(Operation operation) {
    switch (operation) {
    case Operation::all:
        return Text("all");
    case Operation::read:
        return Text("read");
    case Operation::write:
        return Text("write");
    case Operation::create:
        return Text("create");
    case Operation::remove:
        return Text("delete");
    case Operation::alter:
        return Text("alter");
    case Operation::describe:
        return Text("describe");
    case Operation::cluster_action:
        return Text("cluster action");
    case Operation::describe_configs:
        return Text("describe configs");
    case Operation::alter_configs:
        return Text("alter configs");
    case Operation::idempotent_write:
        return Text("write idempotently");
    case Operation::create_tokens:
        return Text("create tokens");
    case Operation::describe_tokens:
        return Text("describe tokens");
    }
    return {};
}

Text access_text(Operation operation, const ResourcePattern& resource) {
    const Text what = resource_phrase(resource);
    switch (operation) {
    case Operation::all:
        return Text("perform any operation on %1", what);
    case Operation::read:
        return resource.kind == ResourceKind::group ? Text("read as %1", what) : Text("read %1", what);
    case Operation::write:
        return resource.kind == ResourceKind::topic ? Text("write to %1", what) : Text("write with %1", what);
    case Operation::create:
        return resource.kind == ResourceKind::cluster ? Text("create topics") : Text("create %1", what);
    case Operation::remove:
        return Text("delete %1", what);
    case Operation::alter:
        return Text("alter %1", what);
    case Operation::describe:
        return Text("describe %1", what);
    case Operation::describe_configs:
        return Text("describe the configs of %1", what);
    case Operation::alter_configs:
        return Text("alter the configs of %1", what);
    case Operation::cluster_action:
    case Operation::idempotent_write:
    case Operation::create_tokens:
    case Operation::describe_tokens:
        break;
    }
    return operation_text(operation);
}

Text principal_label(const std::string& principal) {
    if (principal == "User:*") return Text("any user");
    if (principal == "User:ANONYMOUS") return Text("anonymous");
    if (principal.starts_with("IAM:")) return Text::verbatim(principal.substr(principal.rfind(':') + 1));
    return Text::verbatim(principal.starts_with("User:") ? principal.substr(5) : principal);
}

Text acl_sentence(const Acl& acl) {
    const Text subject = principal_label(acl.principal), what = access_text(acl.operation, acl.resource);
    const Text rule = acl.allow ? Text("%1 may %2", subject, what) : Text("%1 may not %2", subject, what);
    return acl.host == "*" ? rule : Text("%1 from %2", rule, acl.host);
}

Text denied_client_text(const AccessRefused& denial) {
    if (!denial.principal.empty() && denial.principal != "User:ANONYMOUS")
        return principal_label(denial.principal);
    return denial.client_id.empty() ? Text::verbatim(denial.host)
                                    : Text("%1 at %2", denial.client_id, denial.host);
}

Text denial_message(const AccessRefused& denial) {
    const Text subject = denied_client_text(denial);
    if (denial.cause == RefusalCause::acl_missing) {
        const Text message = Text("%1 may not %2: no ACL allows it", subject, attempted_access_text(denial));
        return Text::join({message, Text::verbatim(denial.detail)}, "; ");
    }

    if (denial.cause == RefusalCause::acl_denies) {
        const Text message = Text("%1 may not %2", subject, attempted_access_text(denial));
        return denial.acl ? Text("%1: denied by the ACL “%2”", message, acl_sentence(*denial.acl)) : message;
    }

    if (denial.cause == RefusalCause::policy_missing) {
        return Text("%1 may not %2: no policy allows %3", subject, attempted_access_text(denial),
                    denial.detail);
    }
    if (denial.cause == RefusalCause::policy_denies) {
        return Text("%1 may not %2: explicit deny: %3", subject, attempted_access_text(denial),
                    denial.detail);
    }
    if (denial.cause == RefusalCause::security_group)
        return Text("%1 may not connect: %2", subject, denial.detail);

    return denial.cause < RefusalCause::login_missing ? connection_denial_message(denial, subject)
                                                      : authentication_failure_message(denial, subject);
}

Text denial_remedy(const AccessRefused& denial) {
    switch (denial.cause) {
    case RefusalCause::login_missing:
        return Text("Set security.protocol to SASL_SSL in the client, with a user and a password.");
    case RefusalCause::mechanism_off:
        return Text("Set sasl.mechanism to %1 in the client.",
                    denial.listener == ListenerKind::iam ? "AWS_MSK_IAM" : "SCRAM-SHA-512");

    case RefusalCause::user_unknown:
        return Text("Add the user, or correct the name in the client.");
    case RefusalCause::mechanism_other:
        return Text("Set sasl.mechanism to %1 in the client.", denial.detail);
    case RefusalCause::password_wrong:
        return Text("Correct the password in the client, or set a new one.");
    case RefusalCause::token_invalid:
        return Text("Let the client fetch a new token.");
    case RefusalCause::login_expired:
        return Text("Use a client library that supports re-authentication (KIP-368).");
    case RefusalCause::login_broken:
        return Text("Compare the client's security.protocol and sasl.mechanism with “Connect a client”.");
    case RefusalCause::iam_refused:
        return Text("Compare the client's AWS_REGION with the cluster's, and its credentials and policies "
                    "with those under IAM.");

    case RefusalCause::policy_missing:
        return Text(
            "Allow that action in one of the principal's policies, under IAM. No action implies another.");

    case RefusalCause::policy_denies:
        return Text("An explicit Deny statement overrides every Allow.");
    case RefusalCause::acl_missing:
        if (denial.principal == "User:ANONYMOUS" && denial.detail.empty()) {
            return Text("Let the client log in. An ACL for User:ANONYMOUS helps only while a listener "
                        "accepts anonymous clients.");
        }
        return denial.detail.empty() ? Text("Add an ACL that allows it.")
                                     : Text("Add an ACL that allows it. If it needs the denied operation, "
                                            "also remove that ACL.");

    case RefusalCause::acl_denies:
        return deny_acl_remedy(denial);
    default:
        return connection_denial_remedy(denial);
    }
}

} // namespace api
