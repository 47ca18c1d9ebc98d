#include "serde/json_schema/uri.h"

#include "base/text.h"

#include <charconv>
#include <fmt/ranges.h>

namespace serde::json_schema {
namespace {

/// The length of "https:", or 0.
std::size_t scheme_size(std::string_view uri) {
    const std::size_t at = uri.find_first_of(":/?");
    return at != std::string_view::npos && uri[at] == ':' ? at + 1 : 0;
}

} // namespace

std::string resolve_uri(std::string_view base, std::string_view reference) {
    if (reference.empty()) return std::string(base);
    if (scheme_size(reference) > 0) return std::string(reference);

    std::size_t path_at = scheme_size(base);
    if (reference.starts_with("//")) return std::string(base.substr(0, path_at)).append(reference);
    const bool has_authority = base.substr(path_at).starts_with("//");
    if (has_authority) path_at = std::min(base.find('/', path_at + 2), base.size());

    std::string path(base.substr(path_at));
    if (has_authority && path.empty()) path.push_back('/');
    path.resize(reference.starts_with('/') ? 0 : path.rfind('/') + 1);

    std::vector<std::string> segments;
    for (std::string& segment : base::split(path.append(reference), '/')) {
        if (segment == ".." && !segments.empty() && segments.back() != "..") {
            if (!segments.back().empty()) segments.pop_back();
        } else if (segment != ".") {
            segments.push_back(std::move(segment));
        }
    }

    return fmt::format("{}{}", base.substr(0, path_at), fmt::join(segments, "/"));
}

std::vector<std::string> pointer_tokens(std::string_view fragment) {
    std::vector<std::string> tokens;
    for (std::size_t i = 0; i < fragment.size(); ++i) {
        auto c = static_cast<unsigned char>(fragment[i]);
        if (c == '/' || tokens.empty()) {
            tokens.emplace_back();
            continue;
        }

        const std::string_view next = fragment.substr(i + 1, 2);
        unsigned char decoded = 0;
        if (c == '%' && std::from_chars(next.begin(), next.end(), decoded, 16).ptr - next.begin() == 2) {
            c = decoded;
            i += 2;
        } else if (c == '~' && (next.starts_with('0') || next.starts_with('1'))) {
            c = fragment[++i] == '0' ? '~' : '/';
        }
        tokens.back() += static_cast<char>(c);
    }
    return tokens;
}

} // namespace serde::json_schema
