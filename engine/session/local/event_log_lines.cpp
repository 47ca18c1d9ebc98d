#include "session/local/event_log_lines.h"

#include "session/local/control/rows_json.h"

#include <boost/json/serialize.hpp>

namespace local {

namespace {

void append_log_fields(const boost::json::object& members, std::string& text) {
    for (const auto& [key, value] : members) {
        if (key == "event" || key.ends_with("time_ms") || key == "since_ms" || value == "") continue;
        if (value.is_object())
            append_log_fields(value.get_object(), text);
        else
            text += fmt::format(" {}={}", std::string_view(key),
                                value.is_string()   ? std::string(value.get_string())
                                : value.is_double() ? fmt::format("{:g}", value.get_double())
                                                    : boost::json::serialize(value));
    }
}

} // namespace

base::log::Line to_log_line(const api::Event& event) {
    using base::log::Level;
    const boost::json::object fields = event_json(event);
    const std::string name(fields.at("event").as_string());
    base::log::Line line{event.time_ms, Level::info, "state-change", {}, name + ':'};
    std::ranges::replace(line.text, '_', ' ');
    append_log_fields(fields, line.text);
    for (const char* category : {"alarm", "fault", "group"})
        if (name.starts_with(category)) line.category = category;
    if (std::holds_alternative<api::AccessRefused>(event.body)) line.category = "security";

    for (const char* key : {"to", "coordinator", "broker"})
        if (const auto* id = fields.if_contains(key); id && id->is_int64() && id->get_int64() > 0)
            line.node = fmt::format("broker-{}", id->get_int64());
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
