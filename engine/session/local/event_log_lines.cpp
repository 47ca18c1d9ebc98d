#include "session/local/event_log_lines.h"

#include "api/acl_text.h"
#include "base/text.h"
#include "session/local/control/rows_json.h"

#include <boost/json/serialize.hpp>

namespace local {

namespace {

void append_log_fields(const boost::json::object& members, std::string& text) {
    for (const auto& [key, value] : members) {
        if (key == "event" || key.ends_with("time_ms") || key == "since_ms" || value == "") continue;
        if (value.is_object()) {
            append_log_fields(value.get_object(), text);
        } else {
            text += fmt::format(" {}={}", std::string_view(key),
                                value.is_string()   ? std::string(value.get_string())
                                : value.is_double() ? fmt::format("{:g}", value.get_double())
                                                    : boost::json::serialize(value));
        }
    }
}

/// The rule that decided, as Kafka's StandardAuthorizer prints it. An IAM policy has no such form.
std::string denying_rule(const api::AccessRefused& denial) {
    if (denial.acl) {
        const auto& [pattern, principal, host, operation, allows] = *denial.acl;
        return fmt::format("MatchingAcl(acl=StandardAcl(resourceType={}, resourceName={}, patternType={}, "
                           "principal={}, host={}, operation={}, permissionType=DENY))",
                           api::kafka_name(pattern.kind), pattern.name, api::kafka_name(pattern.pattern),
                           principal, host, api::kafka_name(operation));
    }

    switch (denial.cause) {
    case api::RefusalCause::acl_missing:
        return "DefaultDeny";
    case api::RefusalCause::policy_missing:
        return fmt::format("DefaultDeny(no IAM policy allows {})", denial.detail);
    default:
        return fmt::format("Deny({})", denial.detail);
    }
}

/// The text of Kafka's kafka.authorizer.logger (StandardAuthorizerData.buildAuditMessage).
std::string authorizer_text(const api::AccessRefused& denial) {
    std::string type; // "TransactionalId"
    for (const std::string& word : base::split(api::kafka_name(denial.resource->kind), '_'))
        type += word.substr(0, 1) + base::lower_case(word.substr(1));
    return fmt::format(
        "Principal = {} is Denied operation = {} from host = {} on resource = {}:LITERAL:{} for "
        "request = {} with resourceRefCount = 1 based on rule {}{}",
        denial.principal, api::kafka_name(*denial.operation), denial.host, type, denial.resource->name,
        denial.api, denying_rule(denial), denial.times > 1 ? fmt::format(" ({} times)", denial.times) : "");
}

} // namespace

base::log::Line to_log_line(const api::Event& event) {
    using base::log::Level;
    const auto* denial = std::get_if<api::AccessRefused>(&event.body);
    if (denial && denial->operation && denial->resource) {
        return {event.time_ms, Level::info, api::authorizer_category,
                fmt::format("broker-{}", denial->broker), authorizer_text(*denial)};
    }
    const boost::json::object fields = event_json(event);
    const std::string name(fields.at("event").as_string());
    base::log::Line line{event.time_ms, Level::info, "state-change", {}, name + ':'};
    std::ranges::replace(line.text, '_', ' ');
    append_log_fields(fields, line.text);
    for (const char* category : {"alarm", "fault", "group"})
        if (name.starts_with(category)) line.category = category;
    if (denial) line.category = "security";

    for (const char* key : {"to", "coordinator", "broker"}) {
        if (const auto* id = fields.if_contains(key); id && id->is_int64() && id->get_int64() > 0)
            line.node = fmt::format("broker-{}", id->get_int64());
    }
    if (const auto* elected = std::get_if<api::ControllerElected>(&event.body))
        line.node = fmt::format("controller-{}", elected->controller);
    const auto* isr = std::get_if<api::IsrChanged>(&event.body);
    if (isr && isr->leader > 0) line.node = fmt::format("broker-{}", isr->leader);

    const auto* state = fields.if_contains("state");
    if ((isr && isr->after.size() < isr->before.size()) ||
        (state && (*state == "ALARM" || *state == "fenced")) || line.category == "security" ||
        name == "fault_started" || name == "replica_truncated")
        line.level = Level::warn;
    if (name == "records_lost" || name == "log_dir_failed") line.level = Level::error;
    return line;
}

} // namespace local
