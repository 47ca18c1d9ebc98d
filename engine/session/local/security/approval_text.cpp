#include "session/local/security/approval_text.h"

#include "base/secrets/secrets.h"
#include "base/text.h"

#include <algorithm>
#include <fmt/ranges.h>

namespace local {
namespace {

/// The user's name stays, unless it is the whole login and thus a token.
std::string masked_authority(std::string_view authority) {
    const std::size_t at = authority.rfind('@');
    if (at == std::string_view::npos) return std::string(authority);

    const std::size_t colon = authority.substr(0, at).find(':');
    const std::string_view user = colon == std::string_view::npos ? "" : authority.substr(0, colon + 1);
    return fmt::format("{}{}{}", user, base::secret_mask, authority.substr(at));
}

bool looks_like_token(std::string_view text) {
    constexpr std::size_t min_size = 20;
    const auto is_in_token = [](unsigned char c) { return std::isalnum(c) || c == '-' || c == '_'; };
    const auto is_rare_in_names = [](unsigned char c) { return std::isdigit(c) || std::isupper(c); };
    return text.size() >= min_size && std::ranges::all_of(text, is_in_token) &&
           std::ranges::any_of(text, is_rare_in_names);
}

std::string masked_path(std::string_view path) {
    std::vector<std::string> segments = base::split(path, '/');
    std::ranges::replace_if(segments, looks_like_token, std::string(base::secret_mask));
    return fmt::to_string(fmt::join(segments, "/"));
}

std::string masked_query(std::string_view query) {
    std::vector<std::string> parameters = base::split(query, '&');
    for (std::string& parameter : parameters) {
        const std::size_t equals = parameter.find('=');
        if (equals == std::string::npos) continue;

        const std::string name = parameter.substr(0, equals), value = parameter.substr(equals + 1);
        if (base::is_secret(name, value) || looks_like_token(value))
            parameter = fmt::format("{}={}", name, base::secret_mask);
    }
    return fmt::to_string(fmt::join(parameters, "&"));
}

/// Only the password of a URL is masked, because a command could run the value of a variable. `credential`
/// points into `text`.
bool may_be_masked(std::string_view credential, std::string_view text) {
    const auto start = static_cast<std::size_t>(credential.data() - text.data());
    return text.substr(start + credential.size()).starts_with('@') &&
           credential.find_first_of("$`;|&<>()\\/?#'\" \t\r\n") == std::string_view::npos;
}

std::string masked_text(std::string_view text) {
    std::string masked;
    std::size_t copied = 0;

    for (const std::string_view credential : base::embedded_credentials(text)) {
        if (!may_be_masked(credential, text)) continue;

        const auto start = static_cast<std::size_t>(credential.data() - text.data());
        masked.append(text.substr(copied, start - copied)).append(base::secret_mask);
        copied = start + credential.size();
    }
    return masked.append(text.substr(copied));
}

} // namespace

std::string masked_url(std::string_view url) {
    const std::size_t scheme_end = url.find("://");
    if (scheme_end == std::string_view::npos) return std::string(url);

    const std::size_t authority = scheme_end + 3;
    const std::size_t path = std::min(url.find_first_of("/?#\\", authority), url.size());
    const std::size_t query = std::min(url.find('?', path), url.size());
    return fmt::format("{}{}{}{}", url.substr(0, authority),
                       masked_authority(url.substr(authority, path - authority)),
                       masked_path(url.substr(path, query - path)), masked_query(url.substr(query)));
}

std::string masked_value(const api::Approval& approval) {
    if (approval.kind == api::ApprovalKind::webhook) return masked_url(approval.value);
    if (approval.kind == api::ApprovalKind::command) return masked_text(approval.value);
    return approval.value;
}

} // namespace local
