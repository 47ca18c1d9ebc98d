// ScriptedSession's responses about users, certificates, ACLs and security settings.

#include "support/scripted_session.h"

#include <algorithm>
#include <fmt/format.h>

namespace support {
namespace {

constexpr std::int64_t day_ms = 86'400'000;

bool covers(const api::ResourcePattern& rule, const api::ResourcePattern& requested) {
    if (rule.kind != requested.kind) return false;
    if (rule.pattern == api::PatternKind::prefixed) return requested.name.starts_with(rule.name);
    return rule.name == "*" || rule.name == requested.name;
}

api::AccessVerdict decide(const std::vector<api::Acl>& acls, const api::AccessQuery& query) {
    api::AccessVerdict verdict{true, api::AccessReason::no_acl, {}};
    for (const api::Acl& acl : acls) {
        if (!covers(acl.resource, query.resource)) continue;
        if (verdict.reason == api::AccessReason::no_acl) verdict = {false, api::AccessReason::no_match, {}};

        const bool principal_matches = acl.principal == "User:*" || acl.principal == query.principal;
        const bool what = acl.operation == api::Operation::all || acl.operation == query.operation;
        if (!principal_matches || !what || (verdict.decided && !verdict.allowed)) continue;
        if (!acl.allow || !verdict.decided) verdict = {acl.allow, api::AccessReason::acl, acl};
    }

    return verdict;
}

std::string bootstrap_at(const std::map<std::int32_t, api::BrokerRow>& brokers, int port) {
    std::string text;
    for (const auto& [id, row] : brokers) {
        text += fmt::format("{}{}:{}", text.empty() ? "" : ",", row.address.substr(0, row.address.find(':')),
                            port);
    }
    return text;
}

} // namespace

void ScriptedSession::publish_security_row() {
    api::SecurityRow& row = cluster_.security;
    row.listeners.clear();
    row.access.emplace().authorization.emplace();

    const bool running = cluster_.state == api::ClusterState::running;
    for (const auto& [kind, port] :
         {std::pair{api::ListenerKind::plaintext, 9092}, std::pair{api::ListenerKind::tls, 9094},
          std::pair{api::ListenerKind::scram, 9096}, std::pair{api::ListenerKind::sasl_plaintext, 9097},
          std::pair{api::ListenerKind::iam, 9098}}) {
        api::ListenerRow& listener = row.listeners.emplace_back();
        listener.kind = kind;
        listener.port = static_cast<std::uint16_t>(port);

        if (running && row.plan.is_open(kind)) listener.bootstrap = bootstrap_at(brokers_, port);
        if (row.plan.is_open(kind))
            row.access->listeners.push_back({kind, row.plan.reach, row.plan.certificate, {listener.port}});
    }

    feed_.put(cluster_);
}

void ScriptedSession::secure() {
    cluster_.security.can = {true, true, true, true, true, true, true};
    cluster_.security.network_rules =
        std::vector<api::NetworkRuleRow>{{"127.0.0.0/8", 1204}, {"172.17.0.0/16:10016-10036", 37}};
    cluster_.security.denied_connections = 12;

    cluster_.security.at_rest = api::AtRestRow{
        {{}, "master-key"},
        {{1, now_ms() - 40 * day_ms, api::KeyUse::reads}, {2, now_ms() - day_ms, api::KeyUse::writes}}};
    cluster_.security.authority_file = cluster_.data_dir + "/security/trusted.pem";
    cluster_.security.plan = {false, true, api::ClientCertificate::accepted, true, false, true};

    users_ = {
        {"analytics", {{api::ScramMechanism::sha_512, 4096}}},
        {"order-service", {{api::ScramMechanism::sha_256, 8192}, {api::ScramMechanism::sha_512, 4096}}}};

    const api::ResourcePattern orders{api::ResourceKind::topic, "orders", api::PatternKind::literal};
    const api::ResourcePattern logs{api::ResourceKind::topic, "logs-", api::PatternKind::prefixed};
    const api::ResourcePattern billing{api::ResourceKind::group, "billing", api::PatternKind::literal};
    acls_ = {{orders, "User:order-service", "*", api::Operation::write, true},
             {orders, "User:analytics", "*", api::Operation::read, true},
             {billing, "User:analytics", "*", api::Operation::read, true},
             {logs, "User:*", "*", api::Operation::read, true},
             {logs, "User:analytics", "*", api::Operation::write, false}};

    publish_security_row();
}

void ScriptedSession::refuse(api::AccessRefused refused) {
    refused.broker = 2;
    refused.host = "127.0.0.1";
    feed_.event(std::move(refused), now_ms() - 30'000);
}

api::CertificatesResponse ScriptedSession::certificates() const {
    const std::string root = "CN=orders-lab authority";
    const auto made = [&](const std::string& subject, const std::string& serial, std::int64_t days) {
        api::Certificate it{subject, root, serial, now_ms() - 30 * day_ms, now_ms() + days * day_ms,
                            false,   {}};
        it.principal = "User:" + subject;
        it.revoked = revoked_.contains(serial);
        return it;
    };

    api::CertificatesResponse response;
    response.authority = made(root, "01", 3620);
    response.authority->principal.clear();
    for (const auto& [id, row] : brokers_)
        response.brokers.push_back(made(fmt::format("CN=broker-{}", id), fmt::format("0{}", id + 1), 335));
    response.issued = {made("CN=order-service,O=Acme", "4F2A", 12), made("CN=night-job", "3B10", -3)};
    return response;
}

bool ScriptedSession::run_security(api::RequestId request_id, const api::Command& command) {
    if (command.is<api::DescribeUsers>()) {
        feed_.respond(request_id, api::UsersResponse{users_});
    } else if (command.is<api::DescribeCertificates>()) {
        feed_.respond(request_id, certificates());
    } else if (command.is<api::DescribeAcls>()) {
        feed_.respond(request_id, api::AclsResponse{acls_});
    } else if (const auto* requested = command.get_if<api::CheckAccess>()) {
        api::AccessResponse response;
        for (const api::AccessQuery& query : requested->queries)
            response.verdicts.push_back(decide(acls_, query));
        feed_.respond(request_id, std::move(response));
    } else if (const auto* issue = command.get_if<api::IssueCertificate>()) {
        feed_.respond(request_id, api::FilesResponse{issue->folder, {"client.pem", "ca.pem"}});
    } else if (const auto* renew = command.get_if<api::RenewCertificate>()) {
        feed_.respond(request_id, api::FilesResponse{renew->folder, {"client.pem"}});
    } else {
        alter_security(command);
        return false;
    }

    return true;
}

void ScriptedSession::alter_security(const api::Command& command) {
    if (const auto* plan = command.get_if<api::SwitchListeners>()) {
        cluster_.security.plan = plan->plan;
        publish_security_row();
    } else if (const auto* user = command.get_if<api::SetUser>()) {
        std::erase_if(users_, [&](const api::User& it) { return it.name == user->name; });
        users_.push_back({user->name, {{user->mechanism, user->iterations}}});
    } else if (const auto* gone = command.get_if<api::RemoveUser>()) {
        std::erase_if(users_, [&](const api::User& it) { return it.name == gone->name; });
    } else if (const auto* revoke = command.get_if<api::RevokeCertificate>()) {
        revoked_.insert(revoke->serial);
    } else if (const auto* add = command.get_if<api::AddAcls>()) {
        acls_.insert(acls_.end(), add->acls.begin(), add->acls.end());
    } else if (const auto* remove = command.get_if<api::RemoveAcls>()) {
        std::erase_if(acls_, [&](const api::Acl& it) {
            return std::ranges::find(remove->acls, it) != remove->acls.end();
        });
    }
}

} // namespace support
