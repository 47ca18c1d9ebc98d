#include "base/secrets/secrets.h"

#include "base/text.h"

#include <algorithm>
#include <cstring>
#include <mutex>
#include <set>

namespace base {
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

/// Names are compared in lower case and without punctuation.
constexpr std::string_view secret_words[] = {"password", "passwd",     "passphrase",
                                             "secret",   "privatekey", "userinfo"};
/// These count only at the end of a name, because keys such as token.endpoint.url hold no secret.
constexpr std::string_view secret_endings[] = {
    "pwd",         "token",           "secretkey",     "secretkeyid",      "apikey",
    "accesskey",   "keystorekey",     "accountkey",    "keypem",           "credential",
    "credentials", "credentialsjson", "authorization", "oauthbearerconfig"};

std::string letters_of(std::string_view name) {
    std::string letters;
    for (const char c : name)
        if (is_alphanumeric(c)) letters += base::lower_case(c);
    return letters;
}

bool is_secret_name(std::string_view name) {
    const auto is_ending = [letters = letters_of(name)](std::string_view word) {
        return letters.ends_with(word);
    };
    return std::ranges::any_of(secret_words, is_ending) || std::ranges::any_of(secret_endings, is_ending);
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
    const bool is_quoted_in_sql = rest.starts_with('\'') || rest.starts_with('`');
    const std::size_t sign = rest.find_first_not_of(' ', is_member || is_quoted_in_sql ? 1 : 0);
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

/// Removes the last word of a name such as "db.pass" or "db_pass", and returns it in lower case.
std::string take_last_word(std::string_view& name) {
    const std::string_view word(std::find_if_not(name.rbegin(), name.rend(), is_alphanumeric).base(),
                                name.end());
    name.remove_suffix(std::min(word.size() + 1, name.size()));
    return lower_case(word);
}

/// Whether a statement assigns a string to an option or a variable whose name suggests a secret, as in
/// 'db.pass' = 'x'. Such a name is too uncertain for is_secret(), which refuses a cluster file.
bool assigns_likely_secret(std::string_view statement) {
    constexpr std::string_view last_words[] = {"pw", "pass", "pin", "auth", "keyfile", "sas", "creds"};
    constexpr std::string_view kinds_of_key[] = {"sas", "auth", "license", "signing", "encryption", "shared"};

    // Elsewhere, as in `WHERE auth = 'failed'`, a name without single quotes is a column.
    const std::string lower = lower_case(statement);
    const bool has_bare_options = lower.find("define") != npos || lower.find("connector") != npos;

    for (std::size_t sign = statement.find('='); sign != npos; sign = statement.find('=', sign + 1)) {
        const std::size_t quote = statement.find_first_not_of(' ', sign + 1);
        if (quote == npos || statement[quote] != '\'' || reference_size(statement.substr(quote + 1)) > 0)
            continue;

        std::string_view name = statement.substr(0, sign);
        name = name.substr(0, name.find_last_not_of(' ') + 1);
        if (!has_bare_options && !name.ends_with('\'')) continue;

        name = name.substr(0, name.find_last_not_of("'\"`") + 1);
        const std::string word = take_last_word(name);
        if (std::ranges::count(last_words, word) > 0) return true;
        if (word == "key" && std::ranges::count(kinds_of_key, take_last_word(name)) > 0) return true;
    }
    return false;
}

struct Registry {
    std::mutex mutex;
    std::set<std::string> values; ///< It only grows, so views of its elements stay valid.
};

Registry& registry() {
    static auto* const instance = new Registry; // Never destroyed: threads may log during exit().
    return *instance;
}

std::vector<std::string_view> registered_secrets() {
    const std::lock_guard lock(registry().mutex);
    return {registry().values.begin(), registry().values.end()};
}

/// Replaces `parts`, which point into `text`, and each occurrence of the `known` secrets.
std::string mask(std::string_view text, const std::vector<std::string_view>& parts,
                 const std::vector<std::string_view>& known) {
    std::string hidden(text.size(), false);
    for (const std::string_view it : parts)
        std::fill_n(hidden.begin() + (it.data() - text.data()), it.size(), true);

    const auto in_word = [&](std::size_t at) { return at < text.size() && is_alphanumeric(text[at]); };
    for (const std::string_view secret : known) {
        for (std::size_t at = 0; !secret.empty() && at < text.size();) {
            // Unlike string_view::find, memmem takes linear time.
            const void* match = memmem(text.data() + at, text.size() - at, secret.data(), secret.size());
            if (!match) break;
            at = static_cast<std::size_t>(static_cast<const char*>(match) - text.data());

            const bool is_match = secret.size() >= 12 || (!in_word(at - 1) && !in_word(at + secret.size()));
            if (is_match) std::fill_n(&hidden[at], secret.size(), true);
            at += is_match ? secret.size() : 1;
        }
    }

    std::string masked;
    for (std::size_t at = 0; at < text.size(); ++at) {
        if (!hidden[at])
            masked += text[at];
        else if (at == 0 || !hidden[at - 1])
            masked += secret_mask;
    }
    return masked;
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

bool is_secret(std::string_view key, std::string_view value) {
    if (value.empty() || value == "true" || value == "false" || is_config_provider_reference(value))
        return false;
    return secret_scan::is_secret_name(key) || !embedded_credentials(value).empty();
}

bool is_secret_client_key(std::string_view key) {
    const auto contains = [letters = secret_scan::letters_of(key)](std::string_view word) {
        return letters.find(word) != secret_scan::npos;
    };
    return secret_scan::is_secret_name(key) || std::ranges::any_of(secret_scan::secret_words, contains) ||
           contains("jaas") || lower_case(key).ends_with(".key");
}

bool statement_has_secret(std::string_view statement) {
    std::string line = ' ' + std::string(statement); // Thus a character precedes every value.
    std::ranges::replace_if(line, [](char c) { return c == '\n' || c == '\r' || c == '\t'; }, ' ');
    if (secret_scan::assigns_likely_secret(line)) return true;

    return std::ranges::any_of(embedded_credentials(line), [](std::string_view value) {
        // A join condition such as a.token = b.token has none.
        return *(value.data() - 1) == '\'' || value.find('.') == secret_scan::npos ||
               !secret_scan::is_secret_name(value);
    });
}

bool may_be_ordinary_word(std::string_view secret) {
    const auto is_letter = [](char c) { return c >= 'a' && c <= 'z'; };
    return secret.size() < 6 || (secret.size() < 12 && std::ranges::all_of(secret, is_letter));
}

void register_secret(std::string_view value) {
    secret_scan::Registry& registry = secret_scan::registry();
    const std::lock_guard lock(registry.mutex);
    registry.values.emplace(value);
}

std::string mask_secrets(std::string_view text, const std::vector<std::string>& known) {
    std::vector<std::string_view> values = secret_scan::registered_secrets();
    values.insert(values.end(), known.begin(), known.end());
    return secret_scan::mask(text, embedded_credentials(text), values);
}

std::string mask_message(std::string_view text) {
    std::vector<std::string_view> passwords;
    for (std::size_t at = text.find("://"); at != secret_scan::npos; at = text.find("://", at + 1)) {
        if (const auto password = secret_scan::login_password(text.substr(at + 3), ':'); !password.empty())
            passwords.push_back(password);
    }
    std::vector<std::string_view> values = secret_scan::registered_secrets();
    std::erase_if(values, may_be_ordinary_word);
    return secret_scan::mask(text, passwords, values);
}

} // namespace base
