#include "base/base64.h"

#include <algorithm>

namespace base {
namespace {

int sextet_of(char c) {
    if (c >= 'A' && c <= 'Z') return c - 'A';
    if (c >= 'a' && c <= 'z') return c - 'a' + 26;
    if (c >= '0' && c <= '9') return c - '0' + 52;
    if (c == '+' || c == '-') return 62;
    if (c == '/' || c == '_') return 63;
    return -1;
}

} // namespace

std::string to_base64(Bytes bytes) {
    constexpr std::string_view alphabet = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
    std::string out;
    out.reserve((bytes.size() + 2) / 3 * 4);

    for (; !bytes.empty(); bytes = bytes.subspan(std::min<std::size_t>(3, bytes.size()))) {
        const auto at = [&](std::size_t i) { return i < bytes.size() ? std::uint32_t{bytes[i]} : 0U; };
        const std::uint32_t group = at(0) << 16U | at(1) << 8U | at(2);
        out += alphabet[group >> 18U];
        out += alphabet[group >> 12U & 63U];
        out += bytes.size() > 1 ? alphabet[group >> 6U & 63U] : '=';
        out += bytes.size() > 2 ? alphabet[group & 63U] : '=';
    }
    return out;
}

std::optional<std::vector<Byte>> from_base64(std::string_view text) {
    constexpr std::size_t max_padding = 2;
    for (std::size_t i = 0; i < max_padding && text.ends_with('='); ++i) text.remove_suffix(1);
    if (text.size() % 4 == 1) return std::nullopt;

    std::vector<Byte> out;
    out.reserve(text.size() * 3 / 4);
    std::uint32_t bits = 0;
    unsigned have = 0;

    for (const char c : text) {
        const int sextet = sextet_of(c);
        if (sextet < 0) return std::nullopt;
        bits = bits << 6U | static_cast<std::uint32_t>(sextet);
        have += 6;

        if (have < 8) continue;
        have -= 8;
        out.push_back(static_cast<Byte>(bits >> have & 255U));
    }
    return out;
}

} // namespace base
