#include "serde/schema/compatibility.h"

#include <fmt/format.h>

namespace serde {

std::vector<std::string> check_compatibility(CompatibilityLevel level, const Schema& proposed,
                                             const Schema& earlier, std::int64_t earlier_version) {
    using enum CompatibilityLevel;
    if (level == none) return {};
    if (proposed.type() != earlier.type()) {
        return {fmt::format("Version {} is {}, but the new schema is {}. Use another subject, or set the "
                            "compatibility level to NONE.",
                            earlier_version, name_of(earlier.type()), name_of(proposed.type()))};
    }

    std::vector<std::string> messages;
    const auto add = [&](std::string_view direction, const std::vector<Incompatibility>& found) {
        for (const Incompatibility& one : found) {
            messages.push_back(fmt::format("Not {} compatible with version {} at {}: {} {} ({})", direction,
                                           earlier_version, one.path, one.message, one.remedy, one.rule));
        }
    };

    if (level != forward && level != forward_transitive)
        add("backward", proposed.check_reads(earlier, Direction::backward));
    if (level != backward && level != backward_transitive)
        add("forward", earlier.check_reads(proposed, Direction::forward));
    return messages;
}

} // namespace serde
