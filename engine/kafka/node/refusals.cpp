#include "kafka/node/refusals.h"

#include "api/rows/listener_names.h"
#include "kafka/node/node.h"

#include <fmt/format.h>

namespace node {
namespace {

using api::RefusalCause;

constexpr std::size_t max_recent_denials = 200;

RefusalCause cause_of(net::TlsProblem problem) {
    switch (problem) {
    case net::TlsProblem::no_tls:
        return RefusalCause::plaintext_on_tls;
    case net::TlsProblem::version:
    case net::TlsProblem::cipher:
        return RefusalCause::no_common_tls;
    case net::TlsProblem::no_certificate:
        return RefusalCause::certificate_missing;
    case net::TlsProblem::unknown_ca:
        return RefusalCause::certificate_unknown_ca;
    case net::TlsProblem::expired:
        return RefusalCause::certificate_expired;
    case net::TlsProblem::not_yet_valid:
        return RefusalCause::certificate_not_yet_valid;
    case net::TlsProblem::revoked:
        return RefusalCause::certificate_revoked;
    case net::TlsProblem::invalid_certificate:
    case net::TlsProblem::wrong_name:
        return RefusalCause::certificate_invalid;
    case net::TlsProblem::not_allowed:
        return RefusalCause::nodes_only;
    case net::TlsProblem::own_cert_rejected:
        return RefusalCause::broker_not_trusted;
    case net::TlsProblem::own_cert_wrong_name:
        return RefusalCause::broker_name_wrong;
    case net::TlsProblem::own_cert_expired:
        return RefusalCause::broker_expired;
    case net::TlsProblem::own_cert_wrong_address:
        return RefusalCause::broker_address_wrong;
    case net::TlsProblem::none:
    case net::TlsProblem::other:
        break;
    }
    return RefusalCause::handshake_broken;
}

RefusalCause cause_of(const net::Refusal& refusal) {
    switch (refusal.kind) {
    case net::RefusalKind::tls:
        return cause_of(refusal.tls);
    case net::RefusalKind::tls_to_plaintext:
        return RefusalCause::tls_on_plaintext;
    case net::RefusalKind::foreign_protocol:
        return RefusalCause::foreign_protocol;
    case net::RefusalKind::network_rule:
        return RefusalCause::address_blocked;
    case net::RefusalKind::security_group:
        return RefusalCause::security_group;
    case net::RefusalKind::too_many:
        return RefusalCause::too_many_connections;
    case net::RefusalKind::too_slow:
        break;
    }
    return RefusalCause::too_slow;
}

/// Denials with the same key are reported as one event.
std::string deduplication_key(const api::AccessRefused& denial) {
    const int operation = denial.operation ? static_cast<int>(*denial.operation) : 0;
    const std::string resource =
        denial.resource ? fmt::format("{}:{}", static_cast<int>(denial.resource->kind), denial.resource->name)
                        : "";
    return fmt::format("{}\n{}\n{}\n{}\n{}\n{}\n{}\n{}\n{}\n{}", static_cast<int>(denial.cause),
                       static_cast<int>(denial.listener), denial.host, denial.client_id, denial.principal,
                       denial.detail, denial.api, operation, resource, denial.process);
}

} // namespace

static_assert(api::listener_kind(plaintext_listener) == api::ListenerKind::plaintext);
static_assert(api::listener_kind(iam_listener) == api::ListenerKind::iam);
static_assert(api::is_public_listener_name(public_suffix));

api::AccessRefused to_event(const net::Refusal& refusal) {
    api::AccessRefused event;
    event.cause = cause_of(refusal);
    event.listener = api::listener_kind(refusal.listener);
    event.host = refusal.remote.host;
    event.detail = refusal.why;
    event.principal = refusal.subject;
    return event;
}

void Refusals::publish(const net::Refusal& refusal) {
    publish(to_event(refusal));
}

void Refusals::publish(api::AccessRefused refused) {
    if (!config_.reports_client(refused.client_id)) return;

    refused.broker = config_.id.value;
    refused.times = 1;

    std::string key = deduplication_key(refused);
    const auto known = recent_.find(key);
    if (known != recent_.end()) {
        ++known->second.unreported;
        return;
    }

    if (recent_.size() >= max_recent_denials) return;
    observer_.event(refused);
    recent_.emplace(std::move(key), Entry{std::move(refused), 0});
    if (!timer_.armed()) timer_.set_after(std::chrono::seconds(1), [this] { report_repeats(); });
}

void Refusals::report_repeats() {
    for (auto it = recent_.begin(); it != recent_.end();) {
        Entry& entry = it->second;
        if (entry.unreported == 0) {
            it = recent_.erase(it);
            continue;
        }

        entry.what.times = std::exchange(entry.unreported, 0);
        observer_.event(entry.what);
        ++it;
    }

    if (!recent_.empty()) timer_.set_after(std::chrono::seconds(1), [this] { report_repeats(); });
}

} // namespace node
