#include "app/ctl/commands/client_health_text.h"

#include "analysis/text/application_text.h"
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

std::string health_label(const api::ClientHealth& health) {
    const std::string state(base::name_of_enum(client_state_names, health.state));
    return health.cause == api::ClientCause::none
               ? state
               : fmt::format("{} ({})", state, base::name_of_enum(client_cause_names, health.cause));
}

std::string health_cause_text(const api::ClientHealth& health) {
    const api::ClientHealthText text = api::client_health_text(health);
    return api::Text::join({text.cause, text.remedy}, ". ").english();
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
