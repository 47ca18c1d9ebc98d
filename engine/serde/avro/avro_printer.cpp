// Prints a schema byte for byte as Java's Avro does, because a registry identifies a schema by this text.
// Source: org.apache.avro.Schema and SchemaNormalization.

#include "base/text.h"
#include "base/utf8.h"
#include "serde/avro/operations.h"
#include "serde/avro/scalars.h"
#include "serde/json_writer.h"

#include <algorithm>
#include <cmath>
#include <fmt/format.h>
#include <set>

namespace serde::avro {
namespace {

constexpr std::string_view field_attributes[] = {"name", "type", "doc", "default", "order", "aliases"};
/// The first one is an attribute only of an enum.
constexpr std::string_view type_attributes[] = {"default", "type",    "name",  "namespace", "doc", "aliases",
                                                "fields",  "symbols", "items", "values",    "size"};

/// Quotes a string with the escapes that Jackson chooses.
std::string java_string(std::string_view text) {
    constexpr std::string_view special = "\"\\\n\t\r\b\f", escapes = "\"\\ntrbf";

    std::string out = "\"";
    for (const char c : base::as_utf8(text)) {
        if (const auto at = special.find(c); at != std::string_view::npos)
            out += {'\\', escapes[at]};
        else if (static_cast<base::Byte>(c) < 0x20)
            out += fmt::format("\\u{:04X}", static_cast<int>(c));
        else
            out += c;
    }
    return out + '"';
}

/// Formats a number as Double.toString() does.
std::string java_double(double value) {
    if (!std::isfinite(value)) return std::string(non_finite_json(value));

    const bool plain = value == 0 || (std::abs(value) >= 1e-3 && std::abs(value) < 1e7);
    char buffer[40];
    const std::string text(buffer,
                           std::to_chars(buffer, std::end(buffer), value,
                                         plain ? std::chars_format::fixed : std::chars_format::scientific)
                               .ptr);

    const std::size_t exponent = text.find('e');
    const std::string mantissa = text.substr(0, exponent) + (text.find('.') == std::string::npos ? ".0" : "");
    return plain ? mantissa : fmt::format("{}E{}", mantissa, std::stoi(text.substr(exponent + 1)));
}

class Printer {
public:
    Printer(const TypeGraph& graph, Form form, bool resolved)
        : graph_(graph), form_(form), resolved_(resolved) {}

    std::string run(TypeIndex root) {
        print_type(root, {});
        return out_.take();
    }

private:
    bool has_docs_and_aliases() const { return form_ == Form::registered || form_ == Form::normalized; }

    void print_attribute(std::string_view name, std::string_view text) {
        out_.name(name);
        out_.raw(java_string(text));
    }

    std::string_view relative_name(std::string_view full_name, std::string_view space) const {
        const bool shorten = form_ != Form::parsing_canonical && !space.empty() &&
                             namespace_of(full_name) == space && !find_kind(simple_name(full_name));
        return shorten ? simple_name(full_name) : full_name;
    }

    /// Whether a named type is to be defined here instead of only named.
    bool begin_definition(TypeIndex index) {
        if (form_ == Form::definition && !defined_.empty()) return false;
        if (has_docs_and_aliases() && !resolved_ && graph_.is_imported(graph_[index])) return false;
        return defined_.insert(index).second;
    }

    void print_type(TypeIndex index, std::string_view space) {
        const Type& type = graph_[index];
        if (is_named(type.kind) && !begin_definition(index))
            return out_.text(relative_name(type.full_name, space));
        if (type.kind == Kind::union_type) return print_members(type, space);

        const JsonTree& json = graph_.json_of(type);
        const auto properties = properties_of(
            json, type.node, std::span(type_attributes).subspan(type.kind == Kind::enumeration ? 0 : 1));
        if (is_primitive(type.kind) && properties.empty()) return out_.text(type.name());

        out_.open('{');
        if (is_named(type.kind)) {
            print_name(type, space);
            print_definition(type);
        } else {
            print_attribute("type", type.name());
        }
        if (type.kind == Kind::array || type.kind == Kind::map) {
            out_.name(type.kind == Kind::array ? "items" : "values");
            print_type(type.element, space);
        }

        print_properties(json, properties);
        print_aliases(type.aliases, namespace_of(type.full_name));
        out_.close('}');
    }

    void print_name(const Type& type, std::string_view space) {
        if (!has_docs_and_aliases()) {
            print_attribute("name", type.full_name);
            return print_attribute("type", name_of(type.kind));
        }

        const JsonTree& json = graph_.json_of(type);
        print_attribute("type", *string_member(json, type.node, "type")); // It may be "error".
        print_attribute("name", simple_name(type.full_name));
        if (namespace_of(type.full_name) != space) print_attribute("namespace", namespace_of(type.full_name));
        if (const auto doc = string_member(json, type.node, "doc")) print_attribute("doc", *doc);
    }

    void print_definition(const Type& type) {
        if (type.kind == Kind::fixed) {
            out_.name("size");
            return out_.integer(type.size);
        }
        out_.name(type.kind == Kind::record ? "fields" : "symbols");
        print_members(type, namespace_of(type.full_name));
        if (type.has_default_symbol && has_docs_and_aliases())
            print_attribute("default", *string_member(graph_.json_of(type), type.node, "default"));
    }

    void print_members(const Type& type, std::string_view space) {
        out_.open('[');
        for (const Member& member : type.members) {
            if (type.kind == Kind::record) print_field(graph_.json_of(type), member, space);
            if (type.kind == Kind::enumeration) out_.text(member.name);
            if (type.kind == Kind::union_type) print_type(member.type, space);
        }
        out_.close(']');
    }

    void print_field(const JsonTree& json, const Member& field, std::string_view space) {
        out_.open('{');
        print_attribute("name", field.name);
        out_.name("type");
        print_type(field.type, space);

        if (form_ == Form::parsing_canonical) return out_.close('}');
        if (const auto doc = string_member(json, field.node, "doc"); doc && has_docs_and_aliases())
            print_attribute("doc", *doc);

        if (field.default_value) {
            out_.name("default");
            if (const auto number = quoted_float_default(graph_[field.type], json, *field.default_value))
                out_.raw(java_double(*number));
            else
                print_json(json, *field.default_value);
        }

        const std::string order =
            base::lower_case(string_member(json, field.node, "order").value_or("ascending"));
        if (order != "ascending") print_attribute("order", order);

        print_aliases(field.aliases, {});
        print_properties(json, properties_of(json, field.node, field_attributes));
        out_.close('}');
    }

    void print_aliases(std::vector<std::string> aliases, std::string_view space) {
        if (aliases.empty() || !has_docs_and_aliases()) return;
        if (form_ == Form::normalized) std::sort(aliases.begin(), aliases.end());
        out_.name("aliases");
        out_.open('[');
        for (const std::string& alias : aliases) out_.raw(java_string(relative_name(alias, space)));
        out_.close(']');
    }

    /// Returns the members of `object` other than `attributes`. A repeated name has its first position and
    /// its last value.
    std::vector<NodeIndex> properties_of(const JsonTree& json, NodeIndex object,
                                         std::span<const std::string_view> attributes) const {
        if (form_ == Form::parsing_canonical) return {};

        std::vector<NodeIndex> nodes, sorted;
        std::map<std::string, std::size_t> positions;
        for (std::uint32_t row = 0; row < json.node(object).child_count; ++row) {
            std::string name = json.name(json.child(object, row));
            if (std::find(attributes.begin(), attributes.end(), name) != attributes.end()) continue;

            const std::size_t position = positions.emplace(std::move(name), nodes.size()).first->second;
            nodes.resize(positions.size());
            nodes[position] = json.child(object, row);
        }

        if (form_ == Form::registered) return nodes;
        for (const auto& [name, position] : positions) sorted.push_back(nodes[position]);
        return sorted;
    }

    void print_properties(const JsonTree& json, const std::vector<NodeIndex>& nodes) {
        for (const NodeIndex node : nodes) {
            out_.name(json.name(node));
            print_json(json, node);
        }
    }

    void print_json(const JsonTree& json, NodeIndex node) {
        const JsonKind kind = json.node(node).kind;
        if (kind == JsonKind::string) return out_.raw(java_string(json.value(node)));

        if (kind == JsonKind::object) {
            out_.open('{');
            print_properties(json, properties_of(json, node, {}));
            return out_.close('}');
        }

        if (kind == JsonKind::array) {
            out_.open('[');
            for (std::uint32_t row = 0; row < json.node(node).child_count; ++row)
                print_json(json, json.child(node, row));
            return out_.close(']');
        }

        const std::string_view raw = json.raw(node);
        if (kind == JsonKind::number && raw.find_first_of(".eE") != std::string_view::npos)
            if (const auto number = parse_number<double>(raw)) return out_.raw(java_double(*number));
        out_.raw(raw == "-0" ? "0" : raw);
    }

    const TypeGraph& graph_;
    Form form_;
    bool resolved_;
    std::set<TypeIndex> defined_;
    JsonWriter out_{SIZE_MAX}; // The parser's limits bound the text.
};

} // namespace

std::string print(const TypeGraph& graph, TypeIndex type, Form form, bool resolved) {
    return Printer(graph, form, resolved).run(type);
}

} // namespace serde::avro
