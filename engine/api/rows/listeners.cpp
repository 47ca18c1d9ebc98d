#include "api/rows/listeners.h"

namespace api {

namespace {

bool lacks_authentication(const ListenerPlan& plan) {
    return plan.reach == ListenerReach::network && !plan.is_public(ListenerKind::scram) &&
           !plan.is_public(ListenerKind::iam) && !plan.is_public(ListenerKind::tls);
}

} // namespace

std::optional<ListenerReach> parse_listener_reach(std::string_view word) {
    for (std::size_t i = 0; i < listener_reach_names.size(); ++i)
        if (listener_reach_names[i] == word) return static_cast<ListenerReach>(i);
    return std::nullopt;
}

bool ListenerPlan::is_public(ListenerKind kind) const {
    if (!is_open(kind) || reach == ListenerReach::machine) return false;
    return reach == ListenerReach::containers || kind == ListenerKind::scram || kind == ListenerKind::iam ||
           (kind == ListenerKind::tls && certificate == ClientCertificate::required);
}

bool ListenerPlan::allows_unauthenticated() const {
    return plaintext || (tls && certificate != ClientCertificate::required);
}

bool ListenerPlan::authenticates() const {
    return scram || iam || sasl_plaintext || (tls && certificate != ClientCertificate::none);
}

bool ListenerPlan::is_open(ListenerKind kind) const {
    switch (kind) {
    case ListenerKind::plaintext:
        return plaintext;
    case ListenerKind::tls:
        return tls;
    case ListenerKind::scram:
        return scram;
    case ListenerKind::sasl_plaintext:
        return sasl_plaintext;
    case ListenerKind::iam:
        return iam;
    }
    return false;
}

void ListenerPlan::open(ListenerKind kind, bool open) {
    switch (kind) {
    case ListenerKind::plaintext:
        plaintext = open;
        return;
    case ListenerKind::tls:
        tls = open;
        return;
    case ListenerKind::scram:
        scram = open;
        return;
    case ListenerKind::sasl_plaintext:
        sasl_plaintext = open;
        return;
    case ListenerKind::iam:
        iam = open;
        return;
    }
}

std::vector<ListenerRule> violated_listener_rules(const ListenerPlan& plan, bool allow_without_acl) {
    std::vector<ListenerRule> broken;
    const bool certificates = plan.certificate != ClientCertificate::none;

    if (!plan.plaintext && !plan.tls && !plan.scram && !plan.iam && !plan.sasl_plaintext)
        broken.push_back(ListenerRule::nothing_open);
    if (lacks_authentication(plan)) broken.push_back(ListenerRule::network_needs_authentication);
    if (certificates && !plan.tls) broken.push_back(ListenerRule::certificates_need_tls_listener);
    if ((plan.scram || plan.iam || (certificates && plan.tls)) && !plan.in_cluster_tls)
        broken.push_back(ListenerRule::login_needs_in_cluster_tls);

    if (plan.reach == ListenerReach::network) {
        if (plan.allows_unauthenticated())
            broken.push_back(ListenerRule::public_access_excludes_unauthenticated);
        if (allow_without_acl && (plan.scram || (certificates && plan.tls)))
            broken.push_back(ListenerRule::public_access_needs_deny_by_default);
    }

    if (plan.sasl_plaintext) broken.push_back(ListenerRule::no_login_without_encryption);
    return broken;
}

ListenerPlan nearest_msk_plan(ListenerPlan plan) {
    if (plan.sasl_plaintext) {
        plan.sasl_plaintext = false;
        plan.scram = true; // Existing SASL users can still authenticate.
    }

    const bool certificates = plan.certificate != ClientCertificate::none;
    if (certificates) plan.tls = true;
    if (lacks_authentication(plan)) plan.scram = true;

    if (plan.reach == ListenerReach::network) {
        plan.plaintext = false;
        plan.tls = certificates;
        if (certificates) plan.certificate = ClientCertificate::required;
    }

    if (plan.scram || plan.iam || certificates) plan.in_cluster_tls = true;
    if (!plan.plaintext && !plan.tls && !plan.scram && !plan.iam) plan.tls = true; // MSK's default
    return plan;
}

} // namespace api
