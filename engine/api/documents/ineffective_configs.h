#pragma once
// The one list of Kafka configs that a local cluster accepts, as Kafka does, but does not act on. Whatever
// sets one reports it from here. Pure; any thread.

#include <optional>
#include <string>
#include <string_view>

namespace api {

/// Whether a config is set in the brokers' static configuration or on a running cluster.
enum class ConfigUse { at_start, dynamic };

/// Returns "KEY has no effect in Riparium." and the reason, or nullopt for a key that works or is unknown.
std::optional<std::string> no_effect_warning(std::string_view key, ConfigUse use = ConfigUse::dynamic);

} // namespace api
