#include "base/json/literals.h"

#include "base/utf8.h"

#include <cmath>
#include <fmt/format.h>

namespace base {

void append_json_text(std::string& out, std::string_view text) {
    out += '"';

    while (!text.empty()) {
        const char32_t c = take_utf8(text);
        if (c == '"' || c == '\\') {
            out += '\\';
            out += static_cast<char>(c);
        } else if (c < 0x20) {
            fmt::format_to(std::back_inserter(out), "\\u{:04x}", static_cast<unsigned>(c));
        } else {
            append_utf8(out, c);
        }
    }

    out += '"';
}

std::string json_number_text(double v) {
    if (!std::isfinite(v)) return fmt::format("\"{}\"", v);
    return fmt::format("{}", v);
}

} // namespace base
