// Reads one .avsc text. It accepts what org.apache.avro.Schema.Parser accepts, and also {"type": NAME} for a
// named type, as Confluent's registry does.

#include "base/text.h"
#include "base/utf8.h"
#include "serde/avro/operations.h"
#include "serde/avro/scalars.h"

#include <cmath>
#include <fmt/format.h>
#include <set>

namespace serde::avro {
namespace {

/// A namespace is copied for every type that is declared or named inside it.
constexpr std::size_t max_name_bytes = 400;
/// The limit for a schema and its dependencies together.
constexpr std::size_t max_json_values = 200'000;

struct KnownLogicalType {
    std::string_view name;
    Kind kind;
    LogicalType logical_type;
    std::uint32_t scale = 0;
};
constexpr KnownLogicalType known_logical_types[] = {
    {"uuid", Kind::string, LogicalType::uuid},
    {"date", Kind::int32, LogicalType::date},
    {"time-millis", Kind::int32, LogicalType::time, 3},
    {"time-micros", Kind::int64, LogicalType::time, 6},
    {"timestamp-millis", Kind::int64, LogicalType::timestamp, 3},
    {"timestamp-micros", Kind::int64, LogicalType::timestamp, 6},
    {"timestamp-nanos", Kind::int64, LogicalType::timestamp, 9},
    {"local-timestamp-millis", Kind::int64, LogicalType::local_timestamp, 3},
    {"local-timestamp-micros", Kind::int64, LogicalType::local_timestamp, 6},
    {"local-timestamp-nanos", Kind::int64, LogicalType::local_timestamp, 9},
};

/// Java allows all Unicode letters. Without Unicode's tables, this excludes the main blocks of symbols.
bool is_name_letter(char32_t c) {
    if (c < 0xc0) return c == '_' || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
    return c != 0xd7 && c != 0xf7 && (c < 0x2000 || c > 0x3004) && c < 0xfff0;
}

bool is_legal_name(std::string_view name) {
    if (name.empty() || !is_name_letter(base::take_utf8(name))) return false;
    while (!name.empty()) {
        if (const char32_t c = base::take_utf8(name); !is_name_letter(c) && (c < '0' || c > '9'))
            return false;
    }
    return true;
}

std::string qualify(const std::string& name, std::string_view space) {
    return space.empty() || name.find('.') != std::string::npos ? name : std::string(space) + '.' + name;
}

class DocumentParser {
public:
    DocumentParser(TypeGraph& graph, Validation validation)
        : graph_(graph), json_(graph.documents.back().json),
          document_(static_cast<std::uint32_t>(graph.documents.size() - 1)), validation_(validation) {}

    std::optional<SchemaError> run() {
        graph_.root = parse_type(0, {});
        return error_;
    }

private:
    void fail(NodeIndex node, std::string message) {
        if (!error_) error_ = graph_.error(document_, node, std::move(message));
    }

    std::optional<NodeIndex> require(NodeIndex object, std::string_view name) {
        const auto found = json_.member(object, name);
        if (!found) fail(object, fmt::format("\"{}\" is missing", name));
        return found;
    }

    std::vector<NodeIndex> read_array(std::optional<NodeIndex> node) {
        std::vector<NodeIndex> items;
        if (node && json_.node(*node).kind != JsonKind::array) fail(*node, "expected an array");
        for (std::uint32_t row = 0; node && !error_ && row < json_.node(*node).child_count; ++row)
            items.push_back(json_.child(*node, row));
        return items;
    }

    std::string read_name(NodeIndex node) {
        std::string name = json_.value(node);
        if (json_.node(node).kind != JsonKind::string) fail(node, "expected a name as a string");
        if (simple_name(name).size() > max_name_bytes || namespace_of(name).size() > max_name_bytes)
            fail(node, fmt::format("a name or namespace is longer than {} bytes", max_name_bytes));
        return error_ ? std::string() : name;
    }

    void check_name(NodeIndex node, std::string_view name) {
        if (name.empty() || (validation_ == Validation::strict && !is_legal_name(name))) {
            fail(node,
                 fmt::format("illegal name \"{}\": use letters, digits and _, and do not start with a digit",
                             name));
        }
    }

    std::optional<std::uint32_t> read_size(NodeIndex object, std::string_view name) const {
        const auto found = json_.member(object, name);
        const auto value = found ? parse_number<std::int32_t>(json_.raw(*found)) : std::nullopt;
        if (!value || *value < 0) return std::nullopt;
        return static_cast<std::uint32_t>(*value);
    }

    TypeIndex parse_type(NodeIndex node, std::string_view space) {
        if (error_) return 0;

        Type type{.document = document_, .node = node};
        const JsonKind form = json_.node(node).kind;
        if (form == JsonKind::string) {
            parse_type_name(type, node, space);
        } else if (form == JsonKind::object) {
            parse_object(type, space);
        } else if (form == JsonKind::array) {
            type.kind = Kind::union_type;
            for (const NodeIndex branch : read_array(node))
                type.members.push_back({.type = parse_type(branch, space), .node = branch});
        } else {
            fail(node, "a type must be a name in quotes, an array or an object");
        }

        graph_.types.push_back(std::move(type));
        return static_cast<TypeIndex>(graph_.types.size() - 1);
    }

    void parse_type_name(Type& type, NodeIndex node, std::string_view space) {
        const std::string name = read_name(node);
        const auto kind = find_kind(name);
        type.kind = kind && is_primitive(*kind) ? *kind : Kind::reference;
        if (type.kind != Kind::reference) return;
        type.node = node;
        type.full_name = qualify(name, space);
    }

    void parse_object(Type& type, std::string_view space) {
        const auto name_node = require(type.node, "type");
        if (!name_node) return;

        const std::string name = read_name(*name_node);
        const auto kind = find_kind(name == "error" ? "record" : name);
        if (!kind || kind == Kind::union_type) return parse_type_name(type, *name_node, space);

        type.kind = *kind;
        if (is_named(type.kind)) parse_full_name(type, space);

        if (kind == Kind::record) {
            for (const NodeIndex field : read_array(require(type.node, "fields")))
                type.members.push_back(parse_field(field, namespace_of(type.full_name)));
            for (const Member& field : type.members) type.has_field_aliases |= !field.aliases.empty();
        } else if (kind == Kind::enumeration) {
            parse_symbols(type);
        } else if (kind == Kind::fixed) {
            const auto size = read_size(type.node, "size");
            if (!size) fail(type.node, "a fixed needs a \"size\" that is an integer from 0");
            type.size = size.value_or(0);
        } else if (kind == Kind::array || kind == Kind::map) {
            if (const auto element = require(type.node, kind == Kind::array ? "items" : "values"))
                type.element = parse_type(*element, space);
        }

        parse_logical_type(type);
    }

    void parse_full_name(Type& type, std::string_view enclosing) {
        const auto node = require(type.node, "name");
        if (!node) return;

        const auto declared = string_member(json_, type.node, "namespace");
        const std::string name = read_name(*node);
        type.full_name = qualify(name, declared ? *declared : enclosing);
        if (type.full_name.rfind('.') == 0) type.full_name.erase(0, 1);

        const std::string_view space = namespace_of(type.full_name);
        const NodeIndex space_node = declared == space ? *json_.member(type.node, "namespace") : *node;
        if (space.size() > max_name_bytes)
            return fail(space_node, fmt::format("a namespace is longer than {} bytes", max_name_bytes));

        check_name(*node, simple_name(name));
        for (const std::string& part : base::split(space, '.')) check_name(space_node, part);
        if (const auto kind = find_kind(type.full_name); kind && is_primitive(*kind))
            fail(*node, name + " is a primitive type and cannot be redefined");

        type.aliases = parse_aliases(type.node, space);
        for (const std::string& alias : type.aliases) check_name(type.node, simple_name(alias));
    }

    std::vector<std::string> parse_aliases(NodeIndex object, std::string_view space) {
        std::vector<std::string> aliases;
        std::set<std::string> seen;
        for (const NodeIndex node : read_array(json_.member(object, "aliases"))) {
            if (std::string alias = qualify(read_name(node), space); seen.insert(alias).second)
                aliases.push_back(std::move(alias));
        }
        return aliases;
    }

    Member parse_field(NodeIndex node, std::string_view space) {
        const auto name = require(node, "name"), type = require(node, "type");
        if (!name || !type || error_) return {};

        Member field{.name = read_name(*name), .node = node, .default_value = json_.member(node, "default")};
        check_name(*name, field.name);
        field.type = parse_type(*type, space);
        field.aliases = parse_aliases(node, {});

        if (const auto order = json_.member(node, "order")) {
            const std::string text = base::lower_case(json_.value(*order));
            if (text != "ascending" && text != "descending" && text != "ignore")
                fail(*order, "the order must be ascending, descending or ignore");
        }
        return field;
    }

    void parse_symbols(Type& type) {
        const auto default_symbol = string_member(json_, type.node, "default");
        for (const NodeIndex node : read_array(require(type.node, "symbols"))) {
            type.members.push_back({.name = read_name(node), .node = node});
            check_name(node, type.members.back().name);
            if (default_symbol == type.members.back().name) type.has_default_symbol = true;
        }
        if (default_symbol && !type.has_default_symbol && validation_ == Validation::strict)
            fail(*json_.member(type.node, "default"), "the default is not one of the symbols");
    }

    /// Ignores an unknown or invalid logical type, as the specification requires.
    void parse_logical_type(Type& type) const {
        const auto name = string_member(json_, type.node, "logicalType");
        for (const KnownLogicalType& known : known_logical_types) {
            if (known.kind != type.kind || name != known.name) continue;
            type.logical_type = known.logical_type;
            type.scale = known.scale;
        }

        const bool fixed = type.kind == Kind::fixed;
        if (name == "uuid" && fixed && type.size == 16) type.logical_type = LogicalType::uuid;
        if (name != "decimal" || (!fixed && type.kind != Kind::bytes)) return;

        const auto scale = read_size(type.node, "scale");
        if (!scale && json_.member(type.node, "scale")) return;
        type.scale = scale.value_or(0);
        type.precision = read_size(type.node, "precision").value_or(0);

        if (fixed &&
            (type.size > max_decimal_bytes || type.precision > std::log10(2.0) * (8.0 * type.size - 1)))
            return;
        if (type.precision > 0 && type.scale <= type.precision && type.scale <= max_decimal_digits)
            type.logical_type = LogicalType::decimal;
    }

    TypeGraph& graph_;
    const JsonTree& json_;
    std::uint32_t document_;
    Validation validation_;
    std::optional<SchemaError> error_;
};

/// Replaces comments, which Java's parser allows, with spaces. Lines and columns stay the same.
std::string without_comments(std::string text) {
    bool in_string = false;
    for (std::size_t i = 0; i + 1 < text.size(); ++i) {
        const char c = text[i];
        if (c == '"') in_string = !in_string;
        if (c == '\\') ++i;
        if (c != '/' || in_string) continue;

        const bool block = text[i + 1] == '*';
        const std::size_t end = text.find(block ? "*/" : "\n", i + 2);
        if (block ? end == std::string::npos : text[i + 1] != '/') break;
        for (std::size_t at = i; at < text.size() && at < (block ? end + 2 : end); ++at)
            if (text[at] != '\n') text[at] = ' ';
    }

    return text;
}

} // namespace

std::optional<SchemaError> parse_document(TypeGraph& graph, const std::string& reference_name,
                                          const std::string& text, Validation validation) {
    auto json = parse_json(without_comments(text));
    if (!json) return in_reference(reference_name, json.error());
    graph.documents.push_back({reference_name, std::move(*json)});

    std::size_t values = 0;
    for (const Document& document : graph.documents) values += document.json.size();
    if (values > max_json_values) {
        return SchemaError{
            fmt::format("the schema and its references exceed the limit of {} JSON values", max_json_values)};
    }

    return DocumentParser(graph, validation).run();
}

} // namespace serde::avro
