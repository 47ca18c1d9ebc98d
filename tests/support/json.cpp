#include "support/json.h"

#include "base/utf8.h"

#include <cstdlib>

namespace support {
namespace {

class Parser {
public:
    explicit Parser(std::string_view text) : remaining_(text) {}

    std::optional<Json> document() {
        Json json = value();
        skip_json_whitespace();
        if (failed_ || !remaining_.empty()) return std::nullopt;
        return json;
    }

private:
    void skip_json_whitespace() {
        remaining_.remove_prefix(std::min(remaining_.find_first_not_of(" \t\r\n"), remaining_.size()));
    }
    bool consume_literal(std::string_view word) {
        skip_json_whitespace();
        if (!remaining_.starts_with(word)) return false;
        remaining_.remove_prefix(word.size());
        return true;
    }
    Json fail() {
        failed_ = true;
        return {};
    }

    Json value() {
        skip_json_whitespace();
        if (failed_ || remaining_.empty()) return fail();

        if (consume_literal("null")) return {};
        if (consume_literal("true")) return {true};
        if (consume_literal("false")) return {false};
        if (remaining_[0] == '"') return {text()};
        if (consume_literal("[")) return array();
        if (consume_literal("{")) return object();
        return number();
    }
    Json number() {
        const std::size_t size = std::min(remaining_.find_first_not_of("+-0123456789.eE"), remaining_.size());
        if (size == 0) return fail();
        Json json{Json::Number{std::string(remaining_.substr(0, size))}};
        remaining_.remove_prefix(size);
        return json;
    }
    Json array() {
        Json::Array items;
        if (consume_literal("]")) return {items};
        do {
            items.push_back(value());
        } while (!failed_ && consume_literal(","));
        return consume_literal("]") ? Json{items} : fail();
    }
    Json object() {
        Json::Object members;
        if (consume_literal("}")) return {members};

        do {
            skip_json_whitespace();
            std::string name = text();
            if (!consume_literal(":")) return fail();
            members[name] = value();
        } while (!failed_ && consume_literal(","));

        return consume_literal("}") ? Json{members} : fail();
    }
    std::string text() {
        std::string out;
        if (!consume_literal("\"")) return failed_ = true, out;

        while (!remaining_.empty() && remaining_[0] != '"') {
            const char c = remaining_[0];
            remaining_.remove_prefix(1);
            if (c == '\\') {
                escape(out);
            } else {
                out += c;
            }
        }

        if (!consume_literal("\"")) failed_ = true;
        return out;
    }
    void escape(std::string& out) {
        constexpr std::string_view letters = "\"\\/bfnrt";
        constexpr std::string_view meanings = "\"\\/\b\f\n\r\t";

        const std::size_t simple = remaining_.empty() ? std::string_view::npos : letters.find(remaining_[0]);
        if (simple != std::string_view::npos) {
            out += meanings[simple];
            remaining_.remove_prefix(1);
        } else {
            char32_t c = unit();
            if (c >= 0xd800 && c < 0xdc00 && remaining_.starts_with("\\")) {
                remaining_.remove_prefix(1);
                c = 0x10000 + ((c - 0xd800) << 10U) + (unit() - 0xdc00);
            }
            base::append_utf8(out, c);
        }
    }
    char32_t unit() {
        if (remaining_.size() < 5 || remaining_[0] != 'u') {
            failed_ = true;
            return base::replacement_character;
        }
        const std::string digits(remaining_.substr(1, 4));
        remaining_.remove_prefix(5);
        return static_cast<char32_t>(std::strtoul(digits.c_str(), nullptr, 16));
    }

    std::string_view remaining_;
    bool failed_ = false;
};

bool is_integer_text(const std::string& number) {
    return number.find_first_of(".eE") == std::string::npos;
}

bool json_numbers_equal(const Json::Number& a, const Json::Number& b) {
    if (is_integer_text(a.text) && is_integer_text(b.text)) return a.text == b.text;
    return std::strtod(a.text.c_str(), nullptr) == std::strtod(b.text.c_str(), nullptr);
}

std::optional<std::string> array_difference(const Json::Array& expected, const Json::Array& actual) {
    if (expected.size() != actual.size()) {
        return ": " + std::to_string(expected.size()) + " elements expected, not " +
               std::to_string(actual.size());
    }
    for (std::size_t i = 0; i < expected.size(); ++i) {
        if (const auto d = difference(expected[i], actual[i])) return "[" + std::to_string(i) + "]" + *d;
    }
    return std::nullopt;
}

std::optional<std::string> object_difference(const Json::Object& expected, const Json::Object& actual) {
    for (const auto& [name, value] : expected) {
        const auto other = actual.find(name);
        if (other == actual.end()) return "." + name + ": missing";
        if (const auto d = difference(value, other->second)) return "." + name + *d;
    }

    for (const auto& [name, value] : actual) {
        if (!expected.contains(name)) return "." + name + ": not expected";
    }

    return std::nullopt;
}

} // namespace

std::optional<Json> parse_json(std::string_view text) {
    return Parser(text).document();
}

std::optional<std::string> difference(const Json& expected, const Json& actual) {
    if (expected.value.index() != actual.value.index()) return ": another kind of value";

    if (const auto* array = expected.array()) return array_difference(*array, *actual.array());
    if (const auto* object = expected.object()) return object_difference(*object, *actual.object());

    if (const auto* number = expected.number()) {
        if (json_numbers_equal(*number, *actual.number())) return std::nullopt;
        return ": " + number->text + " expected, not " + actual.number()->text;
    }
    if (const auto* text = expected.text()) {
        if (*text == *actual.text()) return std::nullopt;
        return ": \"" + *text + "\" expected, not \"" + *actual.text() + "\"";
    }

    if (expected.boolean() == nullptr || *expected.boolean() == *actual.boolean()) return std::nullopt;
    return ": true and false differ";
}

} // namespace support
