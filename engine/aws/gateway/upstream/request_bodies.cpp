#include "aws/gateway/upstream/request_bodies.h"

#include "base/text.h"

#include <algorithm>
#include <charconv>
#include <map>

namespace gateway {
namespace {

/// Returns the ASCII character that "&NAME;" stands for, or zero.
char xml_entity_character(std::string_view name) {
    constexpr std::pair<std::string_view, char> entities[] = {
        {"amp", '&'}, {"lt", '<'}, {"gt", '>'}, {"quot", '"'}, {"apos", '\''}};
    for (const auto& [known, character] : entities)
        if (name == known) return character;

    if (!name.starts_with('#')) return 0;
    const bool is_hex = name.starts_with("#x");
    const char* const end = name.data() + name.size();
    unsigned code = 0;
    const bool is_number =
        std::from_chars(name.data() + (is_hex ? 2 : 1), end, code, is_hex ? 16 : 10).ptr == end;
    return is_number && code < 128 ? static_cast<char>(code) : '\0';
}

/// Reads elements that have no attributes, comments or CDATA sections.
class PlainXmlReader {
public:
    explicit PlainXmlReader(std::string_view xml) : rest_(xml) {}

    /// Consumes white space, and then `text` if it comes next.
    bool skip(std::string_view text) {
        rest_ = base::trimmed(rest_);
        if (!rest_.starts_with(text)) return false;
        rest_.remove_prefix(text.size());
        return true;
    }

    /// Consumes and returns the text before `end`.
    std::string_view read_until(char end) {
        const std::string_view text = rest_.substr(0, rest_.find(end));
        rest_.remove_prefix(text.size());
        return text;
    }

    /// Adds the next element to `values`. Fails unless it is new and contains only text.
    bool read_value(std::map<std::string, std::string>& values) {
        if (!skip("<")) return false;
        const std::string name(read_until('>'));
        constexpr std::string_view names[] = {"Key",  "VersionId", "ETag", "LastModifiedTime",
                                              "Size", "Quiet"};
        if (!skip(">") || std::ranges::count(names, name) == 0 || values.contains(name)) return false;

        std::string& value = values[name];
        for (std::string_view text = read_until('<'); !text.empty();) {
            const std::size_t last = text[0] == '&' ? text.find(';') : 0;
            if (last == text.npos || text[0] == '\r') return false; // Parsers change a carriage return.
            value += last > 0 ? xml_entity_character(text.substr(1, last - 1)) : text[0];
            text.remove_prefix(last + 1);
        }

        return value.find('\0') == value.npos && skip("</" + name + '>');
    }

    bool at_end() const { return rest_.empty(); }

private:
    std::string_view rest_;
};

bool is_name_text(std::string_view text, const std::string& punctuation) {
    return base::lower_case(text).find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789_" + punctuation) ==
           text.npos;
}

/// Returns the table of `table`, `"table"` or `"table"."index"` at the start of the text.
std::string leading_table_name(std::string_view text) {
    text = base::trimmed(text);
    text = text.substr(0, text.find(' '));
    if (text.ends_with(';')) text.remove_suffix(1);
    if (is_name_text(text, "")) return std::string(text);
    if (text.size() < 2 || !text.starts_with('"') || !text.ends_with('"')) return {};
    text = text.substr(1, text.size() - 2);
    text = text.substr(0, text.find("\".\""));
    return is_name_text(text, ".-") ? std::string(text) : std::string();
}

} // namespace

std::optional<std::vector<ObjectIdentifier>> parse_delete_objects(std::string_view xml) {
    constexpr std::size_t max_objects = 1000;
    PlainXmlReader reader(xml);
    if (reader.skip("<?xml ")) {
        const std::string declaration = base::lower_case(reader.read_until('?'));
        const bool is_utf8 = declaration.find("encoding") == xml.npos ||
                             declaration.find("encoding=\"utf-8\"") != xml.npos ||
                             declaration.find("encoding='utf-8'") != xml.npos;
        if (!is_utf8 || !reader.skip("?>")) return std::nullopt;
    }

    if (!reader.skip("<Delete")) return std::nullopt;
    reader.read_until('<'); // An attribute cannot contain this character.

    std::vector<ObjectIdentifier> objects;
    std::map<std::string, std::string> options;
    while (!reader.skip("</Delete>")) {
        if (!reader.skip("<Object>")) {
            if (!reader.read_value(options) || options.contains("Key")) return std::nullopt;
            continue;
        }

        std::map<std::string, std::string> values;
        while (!reader.skip("</Object>"))
            if (!reader.read_value(values)) return std::nullopt;
        if (objects.size() == max_objects) return std::nullopt;
        objects.push_back({values["Key"], values["VersionId"]});
    }

    if (objects.empty() || !reader.at_end()) return std::nullopt;
    return objects;
}

std::optional<PartiqlTarget> parse_partiql_target(std::string statement) {
    struct Verb {
        std::string_view first_word, before_table;
        const char* action;
    };
    constexpr Verb verbs[] = {{"select", "from", "PartiQLSelect"},
                              {"exists", "from", "PartiQLSelect"},
                              {"insert", "into", "PartiQLInsert"},
                              {"update", "update", "PartiQLUpdate"},
                              {"delete", "from", "PartiQLDelete"}};

    std::ranges::replace_if(statement, [](char c) { return c == '\n' || c == '\r' || c == '\t'; }, ' ');
    statement.insert(0, 1, ' ');
    const std::string lower = base::lower_case(statement);

    for (const Verb& verb : verbs) {
        if (!base::trimmed(lower).starts_with(verb.first_word)) continue;
        const std::size_t at = lower.find(verb.before_table), end = at + verb.before_table.size();

        // The keyword must be a word of its own, outside of any string, comment, quoted name or path.
        const std::string_view head = base::trimmed(std::string_view(lower).substr(0, at));
        const bool is_keyword = at != lower.npos && lower[at - 1] == ' ' && lower[end] == ' ' &&
                                is_name_text(head, " ,.*[](\"") && std::ranges::count(head, '"') % 2 == 0 &&
                                !head.ends_with('.');
        return PartiqlTarget{verb.action, is_keyword ? leading_table_name(statement.substr(end)) : ""};
    }
    return std::nullopt;
}

} // namespace gateway
