// Fault injection rules: decides when a rule triggers and builds its error response. Any thread.
#pragma once

#include "base/rng.h"
#include "kafka/capture/frames.h"

#include <atomic>

namespace capture {

/// Case-insensitive lookup by Kafka's names, such as "Produce" or "NOT_ENOUGH_REPLICAS".
std::optional<std::int16_t> find_api_key(std::string_view name);
std::optional<kafka::ErrorCode> find_error_code(std::string_view name);
/// All error codes except NONE.
std::vector<kafka::ErrorCode> error_codes();

/// Whether an error can be injected for this API. Delays and disconnects work for every API.
bool supports_error_injection(std::int16_t api);
/// Returns why the rule is invalid, or an empty string.
std::string problem_of(const api::FaultRule& rule);
/// An untranslated description, such as "Produce of orders: NOT_ENOUGH_REPLICAS, every 10".
std::string describe_rule(const api::FaultRule& rule);

/// An active rule. All brokers share its counters.
struct ArmedRule {
    api::FaultKey key;
    api::FaultRule rule;
    std::atomic<std::int64_t> matched{0}, triggered{0};

    /// Counts a matching request and returns whether the rule triggers.
    bool should_trigger(base::Rng& rng);
};

/// Builds a response with `code` for every item in `request`. REQUIRES: supports_error_injection(api), and
/// the API is not Produce or Fetch, whose handlers fail each topic themselves.
std::unique_ptr<wire::Message> make_error_response(std::int16_t api, std::int16_t version,
                                                   const wire::Field& request, kafka::ErrorCode code);

} // namespace capture
