#include "io/crypto/distinguished_name.h"

#include "io/crypto/openssl.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <optional>

namespace crypto {

using base::ErrorCategory;

namespace {

struct Keyword {
    int nid;
    const char* text;
};
constexpr std::array<Keyword, 9> keywords{{{NID_commonName, "CN"},
                                           {NID_countryName, "C"},
                                           {NID_localityName, "L"},
                                           {NID_stateOrProvinceName, "ST"},
                                           {NID_organizationName, "O"},
                                           {NID_organizationalUnitName, "OU"},
                                           {NID_streetAddress, "STREET"},
                                           {NID_domainComponent, "DC"},
                                           {NID_userId, "UID"}}};

// ---- writing

std::string numeric_oid(const ASN1_OBJECT& type) {
    const int size = OBJ_obj2txt(nullptr, 0, &type, 1);
    if (size <= 0) return {};
    std::string text(static_cast<std::size_t>(size) + 1, '\0');
    OBJ_obj2txt(text.data(), size + 1, &type, 1);
    text.pop_back();
    return text;
}

/// Formats the value of an attribute without a keyword as hexadecimal DER.
std::string der_as_hex(const ASN1_STRING& value) {
    ASN1_TYPE type;
    type.type = ASN1_STRING_type(&value);
    type.value.asn1_string = const_cast<ASN1_STRING*>(&value);

    unsigned char* bytes = nullptr;
    const int size = i2d_ASN1_TYPE(&type, &bytes);

    std::string text = "#";
    for (int i = 0; i < size; ++i) text += fmt::format("{:02x}", bytes[i]);

    OPENSSL_free(bytes);
    return text;
}

std::string escaped(std::string_view value) {
    constexpr std::string_view special = ",=+<>#;\"\\";

    const auto blank = [](char c) { return c == ' ' || c == '\r'; };
    const auto first = static_cast<std::size_t>(std::ranges::find_if_not(value, blank) - value.begin());
    std::size_t end = value.size();
    while (end > first && blank(value[end - 1])) --end;

    std::string text;
    for (std::size_t i = 0; i < value.size(); ++i) {
        const char c = value[i];
        if (c == '\0') {
            text += "\\00";
            continue;
        }

        if (i < first || i >= end || special.find(c) != std::string_view::npos) text += '\\';
        text += c;
    }

    return text;
}

std::string text_of(const X509_NAME_ENTRY& entry) {
    const ASN1_OBJECT& type = *X509_NAME_ENTRY_get_object(&entry);
    const ASN1_STRING& value = *X509_NAME_ENTRY_get_data(&entry);

    const auto* known = std::ranges::find(keywords, OBJ_obj2nid(&type), &Keyword::nid);
    if (known == keywords.end()) return numeric_oid(type) + '=' + der_as_hex(value);

    unsigned char* bytes = nullptr;
    const int size = ASN1_STRING_to_UTF8(&bytes, &value);
    if (size < 0) return std::string(known->text) + '=' + der_as_hex(value);

    std::string text = std::string(known->text) + '=' +
                       escaped({reinterpret_cast<const char*>(bytes), static_cast<std::size_t>(size)});
    OPENSSL_free(bytes);
    return text;
}

// ---- reading

struct Attribute {
    std::string type, value;
    bool joined = false; ///< Joined to the previous attribute by '+'.
};

int hex_digit_value(char c) {
    if (c >= '0' && c <= '9') return c - '0';
    const char lower = static_cast<char>(c | 0x20);
    return lower >= 'a' && lower <= 'f' ? lower - 'a' + 10 : -1;
}

base::Error invalid_name(std::string_view text, std::string_view why) {
    return {ErrorCategory::invalid_argument,
            fmt::format("\"{}\" is not a valid distinguished name: {}. Example: CN=app,O=Acme.", text, why)};
}

/// Consumes a value from the front of `rest`, up to an unescaped ',' or '+'.
std::optional<std::string> take_value(std::string_view& rest) {
    std::string value;
    std::size_t keep = 0; // The length without trailing unescaped spaces.

    while (!rest.empty() && rest.front() != ',' && rest.front() != '+') {
        char c = rest.front();
        rest.remove_prefix(1);

        const bool escape = c == '\\';
        if (escape) {
            if (rest.empty()) return std::nullopt;

            const int high = hex_digit_value(rest[0]), low = rest.size() > 1 ? hex_digit_value(rest[1]) : -1;
            const bool code = high >= 0 && low >= 0;
            c = code ? static_cast<char>(high * 16 + low) : rest[0];
            rest.remove_prefix(code ? 2 : 1);
        } else if (c == '"' || c == ';' || c == '<' || c == '>' || c == '\0' || (c == '#' && value.empty())) {
            return std::nullopt;
        }

        if (c == ' ' && !escape && value.empty()) continue;
        value += c;
        if (c != ' ' || escape) keep = value.size();
    }

    value.resize(keep);
    return value;
}

/// Consumes "type=value" and the separator after it.
std::optional<Attribute> take_attribute(std::string_view& rest) {
    const auto equals = rest.find('=');
    if (equals == std::string_view::npos) return std::nullopt;

    std::string_view type = rest.substr(0, equals);
    while (!type.empty() && type.front() == ' ') type.remove_prefix(1);
    while (!type.empty() && type.back() == ' ') type.remove_suffix(1);

    rest.remove_prefix(equals + 1);
    auto value = take_value(rest);
    if (!value || value->empty() || type.empty()) return std::nullopt;
    return Attribute{std::string(type), std::move(*value)};
}

base::Result<std::vector<Attribute>> attributes_of(std::string_view text) {
    std::vector<Attribute> found;
    std::string_view rest = text;
    bool joined = false;

    do {
        if (!found.empty()) {
            joined = rest.front() == '+';
            rest.remove_prefix(1);
        }

        auto next = take_attribute(rest);
        if (!next) return invalid_name(text, fmt::format("part {} is not TYPE=VALUE", found.size() + 1));

        next->joined = joined;
        found.push_back(std::move(*next));
    } while (!rest.empty());

    return found;
}

/// Returns OpenSSL's name for an attribute type. Accepts UID and DC in any case, and numeric OIDs.
std::string openssl_attribute_type(std::string type) {
    for (const Keyword& keyword : keywords)
        if (::strcasecmp(keyword.text, type.c_str()) == 0) return OBJ_nid2sn(keyword.nid);
    const bool digits = type.find_first_not_of("0123456789.") == std::string::npos;
    return digits ? type : std::string();
}

} // namespace

std::string distinguished_name(const X509_name_st& name) {
    std::string text, group;
    int set = -1;

    for (int i = 0, count = X509_NAME_entry_count(&name); i < count; ++i) {
        const X509_NAME_ENTRY* entry = X509_NAME_get_entry(&name, i);
        const bool joined = i > 0 && X509_NAME_ENTRY_set(entry) == set;
        set = X509_NAME_ENTRY_set(entry);
        if (joined) {
            group += '+' + text_of(*entry);
            continue;
        }

        if (i > 0) text = text.empty() ? group : group + ',' + text;
        group = text_of(*entry);
    }

    return text.empty() ? group : group + ',' + text;
}

base::Result<> read_distinguished_name(std::string_view text, X509_name_st& into) {
    const auto attributes = attributes_of(text);
    if (!attributes) return attributes.error();

    // The text lists the most specific attribute first, but the certificate lists it last.
    auto end = attributes->end();
    while (end != attributes->begin()) {
        auto begin = end - 1;
        while (begin->joined) --begin;

        for (auto at = begin; at != end; ++at) {
            const std::string type = openssl_attribute_type(at->type);
            if (type.empty())
                return invalid_name(text, fmt::format("{} is not a known attribute type", at->type));
            if (X509_NAME_add_entry_by_txt(&into, type.c_str(), MBSTRING_UTF8,
                                           reinterpret_cast<const unsigned char*>(at->value.data()),
                                           static_cast<int>(at->value.size()), -1, at == begin ? 0 : -1) != 1)
                return invalid_name(text, fmt::format("{} cannot be \"{}\"", at->type, at->value));
        }

        end = begin;
    }

    return {};
}

} // namespace crypto
