#include "app/ctl/commands/client_health_text.h"

#include "base/enum_names.h"
#include "base/shell.h"
#include "session/local/control/security_json.h"

#include <fmt/format.h>

namespace ctl {
namespace {

constexpr std::string_view client_state_names[] = {"disconnected", "healthy", "degraded", "failing"};
constexpr std::string_view client_cause_names[] = {"none",        "denied",   "errors",   "no_response",
                                                   "lag_growing", "retrying", "throttled"};

} // namespace

std::string client_denial_text(const api::AccessRefused& denial) {
    const boost::json::object event = local::refusal_json(denial);
    std::string cause(event.at("cause").as_string());
    if (!denial.detail.empty()) cause += "; " + denial.detail;

    if (!denial.resource && denial.client_id.empty() && denial.principal.empty()) {
        return fmt::format(
            "cannot connect ({}). Check its security.protocol, its certificates and the network rules.",
            cause);
    }
    if (!denial.resource) {
        return fmt::format(
            "fails to authenticate ({}). Check its credentials, sasl.mechanism and security.protocol.",
            cause);
    }
    return fmt::format("is denied {} requests for '{}' as {} ({}). Change the ACLs or the IAM policy.",
                       denial.api, denial.resource->name, denial.principal, cause);
}

std::string client_label(const api::ClientName& name) {
    constexpr std::size_t max_length = 60;
    std::string id = name.id.empty() ? "(no client.id)" : name.id;
    if (id.size() > max_length) id = id.substr(0, max_length - 3) + "...";

    if (name.process != 0) return fmt::format("{} (PID {})", id, name.process);
    return name.host.empty() ? id : fmt::format("{} at {}", id, name.host);
}

std::string health_label(const api::ClientHealth& health) {
    const std::string state(base::name_of_enum(client_state_names, health.state));
    return health.cause == api::ClientCause::none
               ? state
               : fmt::format("{} ({})", state, base::name_of_enum(client_cause_names, health.cause));
}

std::string health_cause_text(const api::ClientHealth& health) {
    using enum api::ClientCause;
    switch (health.cause) {
    case none:
        break;
    case denied:
        return health.denial ? client_denial_text(*health.denial) : "";
    case errors:
        if (health.misses_topic()) {
            return fmt::format("uses topic {}, which does not exist. {}. Correct the name, or run: "
                               "ripariumctl topic create {}",
                               health.topic,
                               health.auto_creates_topics
                                   ? "The client does not ask for automatic creation"
                                   : "Automatic creation is off (auto.create.topics.enable)",
                               base::shell_quoted(health.topic));
        }
        return fmt::format("gets {} for topic {}: {}", kafka::name(health.error), health.topic,
                           kafka::message(health.error));
    case no_response:
        if (health.topic.empty()) {
            return fmt::format("sends requests to broker {}, which {}. To find the new leaders sooner, "
                               "lower socket.timeout.ms in librdkafka, or request.timeout.ms in Java.",
                               health.broker,
                               health.az.empty() ? "is unreachable"
                                                 : fmt::format("is cut off with AZ {}", health.az));
        }
        return fmt::format("gets no response from {} of the partitions of {}{}.", health.amount, health.topic,
                           !health.az.empty() ? fmt::format(", because AZ {} is cut off", health.az)
                           : health.broker >= 0
                               ? fmt::format(", because broker {} is unreachable", health.broker)
                               : "");
    case lag_stalled:
        return fmt::format("is in group {}, which is {} records behind and has stopped committing.",
                           health.group, health.amount);
    case lag_growing:
        return fmt::format(
            "is in group {}, whose lag of {} records is growing. Add consumers or process faster.",
            health.group, health.amount);
    case retrying:
        return "keeps sending requests to brokers that are not the leader. See 'ripariumctl events'.";
    case throttled:
        return fmt::format("is throttled for {} ms. Raise its quota or lower its rate.", health.amount);
    }
    return {};
}

boost::json::object health_json(const api::ClientHealth& health) {
    boost::json::object object{{"state", base::name_of_enum(client_state_names, health.state)}};
    if (health.cause == api::ClientCause::none) return object;

    object["cause"] = base::name_of_enum(client_cause_names, health.cause);
    object["since_ms"] = health.since_ms;
    object["message"] = health_cause_text(health);

    if (health.has_exited) object["exited"] = true;
    if (!health.topic.empty()) object["topic"] = health.topic;
    if (!health.group.empty()) object["group"] = health.group;
    if (!health.az.empty()) object["az"] = health.az;
    if (health.broker >= 0) object["broker"] = health.broker;
    if (health.error != kafka::ErrorCode::none) object["error"] = kafka::name(health.error);
    if (health.denial) object["denial"] = local::refusal_json(*health.denial);
    return object;
}

} // namespace ctl
