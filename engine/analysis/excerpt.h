#pragma once
// Shortens untrusted text for display. Pure; any thread.

#include "base/utf8.h"

#include <algorithm>

namespace api {

/// Returns valid UTF-8 of about `limit` bytes at most. An ellipsis shows that the text goes on.
inline std::string excerpt(std::string_view text, std::size_t limit = 400) {
    std::string start;
    while (!text.empty() && start.size() < limit) base::append_utf8(start, base::take_utf8(text));
    return text.empty() ? start : start + "…";
}

/// Like excerpt(), but skips ahead if the first difference from `other` would be cut off.
inline std::string excerpt_at_difference(std::string_view text, std::string_view other,
                                         std::size_t limit = 400) {
    const auto common = static_cast<std::size_t>(std::ranges::mismatch(text, other).in1 - text.begin());
    if (common <= limit / 2 || std::max(text.size(), other.size()) <= limit) return excerpt(text, limit);

    const std::size_t kept = text.size() - common + limit / 4;
    while (text.size() > kept) (void)base::take_utf8(text);
    return "…" + excerpt(text, limit);
}

} // namespace api
