#include "base/caller.h"

namespace base {

std::optional<Principal> parse_principal(std::string_view text) {
    const auto colon = text.find(':');
    if (colon == 0 || colon == std::string_view::npos || colon + 1 == text.size()) return std::nullopt;
    return Principal{std::string(text.substr(0, colon)), std::string(text.substr(colon + 1))};
}

} // namespace base
