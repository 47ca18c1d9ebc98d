#include "api/analysis/connector_secrets.h"

#include "api/commands/connector_status.h"
#include "base/text.h"

#include <algorithm>
#include <cstring>

namespace api {
namespace {
namespace secret_scan {

constexpr auto npos = std::string_view::npos;
/// Bounds every search that may find nothing, which keeps a scan linear.
constexpr std::size_t max_lookahead = 2048;

bool is_alphanumeric(char c) {
    return (c >= '0' && c <= '9') || (base::lower_case(c) >= 'a' && base::lower_case(c) <= 'z');
}

bool is_name_character(char c) {
    return is_alphanumeric(c) || c == '.' || c == '_' || c == '-';
}

/// Only the end counts, because keys such as token.endpoint.url hold no secret.
bool is_secret_name(std::string_view name) {
    constexpr std::string_view endings[] = {
        "password",   "passwd",      "pwd",        "passphrase",      "secret",          "token",
        "secretkey",  "apikey",      "privatekey", "secretaccesskey", "keystorekey",     "accountkey",
        "credential", "credentials", "userinfo",   "authorization",   "sharedaccesskey", "credentialsjson"};
    std::string letters;
    for (const char c : name)
        if (is_alphanumeric(c)) letters += base::lower_case(c);
    return std::any_of(std::begin(endings), std::end(endings),
                       [&](std::string_view ending) { return letters.ends_with(ending); });
}

/// Returns 0 unless `text` starts with a reference.
std::size_t reference_size(std::string_view text) {
    if (!text.starts_with("${")) return 0;
    const std::size_t end = text.substr(0, max_lookahead).find('}');
    return end != npos && text.substr(0, end).find(':') != npos ? end + 1 : 0;
}

std::string_view up_to(std::string_view text, std::string_view delimiters) {
    return text.substr(0, text.find_first_of(delimiters));
}

/// `text` starts with "USER<separator>PASSWORD@", if it has a password.
std::string_view login_password(std::string_view text, char separator) {
    text = text.substr(reference_size(text), max_lookahead);
    const std::size_t start = text.find_first_of(":/@?; \n");
    if (start == npos || text[start] != separator) return {};
    text = up_to(text.substr(start + 1), " \t\r\n\"");
    const std::size_t digits = text.find_first_not_of("0123456789");
    const bool is_port = digits > 0 && digits == text.find_first_of("/?;,");
    const std::size_t at = text.find('@');
    if (is_port || at == npos) return {};
    return text.substr(0, text.rfind('@', text.find_first_of("/?;,", at)));
}

std::string_view quoted_value(std::string_view text) {
    const char quote = text.front() == '{' ? '}' : text.front();
    std::size_t end = 1;
    while (end < text.size() && text[end] != quote) end += text[end] == '\\' ? 2U : 1U;
    return text.substr(1, end - 1);
}

/// Returns the secret value of an option, a JSON member or an HTTP header. `rest` follows its name.
std::string_view option_value(std::string_view name, std::string_view rest) {
    const bool is_member = rest.starts_with('"');
    const std::size_t sign = rest.find_first_not_of(' ', is_member ? 1 : 0);
    if (sign == npos || (rest[sign] != '=' && rest[sign] != ':') || !is_secret_name(name)) return {};
    const bool is_authorization = base::lower_case(name).ends_with("authorization");
    // Prose has colons too: "(using password: YES)".
    if (rest[sign] == ':' && !is_member && !is_authorization && name.find('-') == npos) return {};
    rest.remove_prefix(std::min(rest.find_first_not_of(' ', sign + 1), rest.size()));
    if (rest.empty() || reference_size(rest) > 0) return {};
    if (rest.front() == '"' || rest.front() == '\'' || rest.front() == '{') return quoted_value(rest);
    if (!is_authorization) return up_to(rest, " \t\r\n&;");
    const std::string_view header = up_to(rest, "\r\n,|");
    return header.substr(header.find(' ') + 1);
}

/// Returns the credential that the start of `text` introduces. `name` is the word there, if any.
std::string_view credential_after(std::string_view text, std::string_view name) {
    if (text.starts_with("://")) return login_password(text.substr(3), ':');
    if (text.starts_with(":thin:")) return login_password(text.substr(6), '/'); // Oracle's JDBC URLs.
    if (name == "-----BEGIN" && text.substr(0, 40).find("PRIVATE KEY") != npos)
        return text.substr(0, text.find("-----END"));
    return name.empty() ? name : option_value(name, text.substr(name.size()));
}

} // namespace secret_scan
} // namespace

bool is_config_provider_reference(std::string_view value) {
    return !value.empty() && secret_scan::reference_size(value) == value.size();
}

std::vector<std::string_view> embedded_credentials(std::string_view text) {
    std::vector<std::string_view> found;
    while (!text.empty()) {
        const std::string_view name(
            text.begin(), std::find_if_not(text.begin(), text.end(), secret_scan::is_name_character));
        const std::string_view credential = secret_scan::credential_after(text, name);
        if (credential.empty()) {
            text.remove_prefix(std::max({name.size(), secret_scan::reference_size(text), std::size_t{1}}));
            continue;
        }
        if (!is_config_provider_reference(credential)) found.push_back(credential);
        text = {credential.end(), text.end()};
    }
    return found;
}

bool is_connector_secret(std::string_view key, std::string_view value) {
    if (value.empty() || value == "true" || value == "false" || is_config_provider_reference(value))
        return false;
    return secret_scan::is_secret_name(key) || !embedded_credentials(value).empty();
}

std::string mask_connector_secrets(std::string_view text, const std::vector<std::string>& known) {
    std::string hidden(text.size(), false);
    for (const std::string_view it : embedded_credentials(text))
        std::fill_n(hidden.begin() + (it.data() - text.data()), it.size(), true);
    const auto in_word = [&](std::size_t at) {
        return at < text.size() && secret_scan::is_alphanumeric(text[at]);
    };
    for (const std::string& secret : known)
        for (std::size_t at = 0; !secret.empty() && at < text.size();) {
            // Unlike string_view::find, memmem takes linear time.
            const void* match = memmem(text.data() + at, text.size() - at, secret.data(), secret.size());
            if (!match) break;
            at = static_cast<std::size_t>(static_cast<const char*>(match) - text.data());
            const bool is_match = secret.size() >= 12 || (!in_word(at - 1) && !in_word(at + secret.size()));
            if (is_match) std::fill_n(&hidden[at], secret.size(), true);
            at += is_match ? secret.size() : 1;
        }
    std::string masked;
    for (std::size_t at = 0; at < text.size(); ++at) {
        if (!hidden[at])
            masked += text[at];
        else if (at == 0 || !hidden[at - 1])
            masked += masked_secret;
    }
    return masked;
}

} // namespace api
