#include "api/rows/fault_rule_text.h"

#include <fmt/format.h>

namespace api {

Text fault_rule_text(const FaultRule& rule, std::string_view api_name) {
    using enum FaultRule::When;

    Text requests = Text::verbatim(api_name);
    if (!rule.topic.empty()) requests = Text("%1 of %2", requests, rule.topic);
    if (!rule.client.empty()) requests = Text("%1 from client %2", requests, rule.client);
    if (rule.broker != 0) requests = Text("%1 at broker %2", requests, rule.broker);

    std::vector<Text> effects;
    if (rule.delay_ms > 0) effects.push_back(Text("%1 delay", Text::duration(rule.delay_ms)));
    if (rule.error != kafka::ErrorCode::none) effects.push_back(Text::verbatim(kafka::name(rule.error)));
    if (rule.close == FaultRule::Close::before_handling) effects.push_back(Text("connection closed"));
    if (rule.close == FaultRule::Close::after_handling) effects.push_back(Text("response dropped"));

    Text frequency =
        rule.when == every ? Text("one in %1", rule.amount) : Text("number %1 only", rule.amount);
    if (rule.amount == 1) frequency = rule.when == every ? Text("always") : Text("once");
    if (rule.when == percent) frequency = Text::verbatim(fmt::format("{} %", rule.amount));
    effects.push_back(frequency);

    return Text::join({requests, Text::join(effects, ", ")}, ": ");
}

} // namespace api
