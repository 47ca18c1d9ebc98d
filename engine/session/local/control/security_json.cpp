#include "session/local/control/security_json.h"

#include "analysis/json_names.h"
#include "analysis/text/access_text.h"
#include "api/acl_text.h"

#include <boost/json.hpp>

namespace local {

namespace json = boost::json;

namespace {

json::object json_of(const api::ResourcePattern& resource) {
    return {{"type", api::kafka_name(resource.kind)},
            {"name", resource.name},
            {"pattern", api::kafka_name(resource.pattern)}};
}

json::object json_of(const api::Acl& acl) {
    return {{"resource", json_of(acl.resource)},
            {"principal", acl.principal},
            {"host", acl.host},
            {"operation", api::kafka_name(acl.operation)},
            {"permission", acl.allow ? "ALLOW" : "DENY"}};
}

json::object json_of(const api::EntryPoint& entry) {
    json::object object{{"name", entry.name},
                        {"reach", json_name(entry.reach)},
                        {"authentication", json_name(entry.authentication)},
                        {"rights", json_name(entry.rights)},
                        {"blocked", entry.is_blocked()}};
    if (entry.firewall) object["firewall"] = json::value_from(*entry.firewall);
    if (entry.security_groups) object["security_groups"] = json::value_from(*entry.security_groups);
    return object;
}

template <class Decision>
void add_decision(json::object& object, const Decision& decided) {
    if (!decided.api.empty()) object["api"] = decided.api;
    if (decided.operation) object["operation"] = api::kafka_name(*decided.operation);
    if (decided.resource) object["resource"] = json_of(*decided.resource);
    if (decided.acl) object["acl"] = json_of(*decided.acl);
}

} // namespace

json::object refusal_json(const api::AccessRefused& event) {
    json::object object{{"event", "access_refused"}, {"cause", json_name(event.cause)},
                        {"broker", event.broker},    {"listener", json_name(event.listener)},
                        {"host", event.host},        {"times", event.times}};

    const auto add = [&](const char* name, const std::string& text) {
        if (!text.empty()) object[name] = text;
    };

    add("client_id", event.client_id);
    add("principal", event.principal);
    add("detail", event.detail);
    add_decision(object, event);
    return object;
}

json::object grant_json(const api::AccessGranted& grant) {
    json::object object{{"event", "access_granted"},
                        {"broker", grant.broker},
                        {"host", grant.host},
                        {"principal", grant.principal}};
    if (!grant.mechanism.empty()) object["mechanism"] = grant.mechanism;
    add_decision(object, grant);
    return object;
}

std::vector<std::pair<std::string, std::string>> open_listeners(const api::SecurityRow& row, bool is_public) {
    std::vector<std::pair<std::string, std::string>> open;
    for (const api::ListenerRow& listener : row.listeners) {
        const std::string& addresses = is_public ? listener.public_bootstrap : listener.bootstrap;
        if (addresses.empty()) continue;

        const bool tls = listener.kind == api::ListenerKind::tls;
        if (!tls || row.plan.certificate != api::ClientCertificate::required)
            open.emplace_back(json_name(listener.kind), addresses);
        if (tls && row.plan.certificate != api::ClientCertificate::none) open.emplace_back("mtls", addresses);
    }

    return open;
}

void add_listeners_json(json::object& into, const api::SecurityRow& row) {
    for (const bool is_public : {false, true}) {
        json::object open;
        for (const auto& [name, addresses] : open_listeners(row, is_public)) open[name] = addresses;
        if (!open.empty()) into[is_public ? "public_listeners" : "listeners"] = std::move(open);
    }
    if (!row.authority_file.empty()) into["ca"] = row.authority_file;
}

json::object access_json(const api::Access& access) {
    if (!access.is_known) return {{"known", false}};

    json::array entry_points;
    for (const api::EntryPoint& entry : access.entry_points) entry_points.push_back(json_of(entry));

    json::array warnings;
    for (const api::AccessWarning& warning : access.warnings) {
        warnings.push_back(
            {{"kind", json_name(warning.kind)}, {"message", api::access_warning_text(warning).english()}});
    }

    return {{"known", true}, {"entry_points", std::move(entry_points)}, {"warnings", std::move(warnings)}};
}

} // namespace local
