#include "serde/json_schema/keywords.h"

#include <fmt/ranges.h>

namespace serde::json_schema {
namespace {

class KeywordReader {
public:
    KeywordReader(Loader& loader, Resource& resource, Subschema& schema)
        : loader_(loader), resource_(resource), document_(*resource.document), tree_(document_.tree),
          schema_(schema), keywords_(members(schema.node)) {}

    void read() {
        read_references();
        read_annotations();
        if (resource_.draft <= Draft::v7 && find("$ref")) return; // These drafts ignore its siblings.

        read_values();
        read_combinations();

        read_for(Type::string, &KeywordReader::read_string);
        read_for(Type::number, &KeywordReader::read_number);
        read_for(Type::array, &KeywordReader::read_array);
        read_for(Type::object, &KeywordReader::read_object);

        for (const auto& [name, node] : keywords_)
            if (const BoundKeyword* keyword = find_bound_keyword(name)) read_bound(*keyword, node);
    }

private:
    using Node = std::optional<std::uint32_t>;
    using Members = std::map<std::string, std::uint32_t, std::less<>>;

    Node find(std::string_view keyword, Draft since = Draft::v4) {
        const auto found = keywords_.find(keyword);
        if (found == keywords_.end() || resource_.draft < since) return std::nullopt;
        found_keyword_ = true;
        return found->second;
    }
    void read_for(Type type, void (KeywordReader::*read_group)()) {
        found_keyword_ = false;
        (this->*read_group)();
        if (found_keyword_) schema_.implied_types |= bit(type);
    }

    // These accept an absent keyword, and fail if the value has the wrong type.
    Members members(Node node) const {
        Members found;
        if (!node) return found;
        document_.expect(*node, JsonKind::object);
        for (const std::uint32_t child : children(tree_, *node)) found[tree_.name(child)] = child;
        return found;
    }
    std::vector<std::uint32_t> elements(Node node) const {
        if (!node) return {};
        document_.expect(*node, JsonKind::array);
        return children(tree_, *node);
    }
    bool flag(Node node) const {
        if (node) document_.expect(*node, JsonKind::boolean);
        return node && tree_.raw(*node) == "true";
    }
    StringSet strings(Node node) const {
        StringSet found;
        for (const std::uint32_t child : elements(node)) found.insert(document_.string(child));
        return found;
    }
    const Subschema* subschema(Node node) {
        return node ? loader_.load_subschema(resource_, *node) : nullptr;
    }
    Subschemas subschemas(Node node) {
        Subschemas found;
        for (const std::uint32_t child : elements(node)) found.push_back(subschema(child));
        return found;
    }
    Subschemas branches(Node node) {
        Subschemas found = subschemas(node);
        if (node && found.empty()) document_.fail(*node, "expected at least one schema");
        return found;
    }
    NamedSubschemas named_subschemas(Node node) {
        NamedSubschemas found;
        for (const auto& [name, child] : members(node)) found[name] = subschema(child);
        return found;
    }

    bool is_array(Node node) const { return node && tree_.node(*node).kind == JsonKind::array; }
    std::string value(std::uint32_t node) const { return print(tree_, node, PrintStyle::comparable); }
    Decimal number(std::uint32_t node) const {
        document_.expect(node, JsonKind::number);
        if (tree_.raw(node).size() > 1000) document_.fail(node, "the number has too many digits");
        return Decimal(tree_.raw(node));
    }

    void read_references() {
        if (const Node node = find("$ref")) loader_.add_reference({&schema_, &resource_, *node, false});

        const bool recursive = resource_.draft == Draft::v2019_09;
        if (const Node node = find(recursive ? "$recursiveRef" : "$dynamicRef", Draft::v2019_09))
            loader_.add_reference({&schema_, &resource_, *node, true});
        if (recursive && flag(find("$recursiveAnchor")) && schema_.node == resource_.node)
            resource_.dynamic_anchors->emplace("", &schema_);

        if (const Node node = find("$anchor")) resource_.anchors.emplace(document_.string(*node), &schema_);
        if (const Node node = find("$dynamicAnchor", Draft::v2020_12)) {
            resource_.anchors.emplace(document_.string(*node), &schema_);
            resource_.dynamic_anchors->emplace(document_.string(*node), &schema_);
        }

        named_subschemas(find("definitions"));
        named_subschemas(find("$defs"));
    }

    void read_annotations() {
        for (const char* keyword : {"title", "description"})
            if (const Node node = find(keyword)) document_.expect(*node, JsonKind::string);
        schema_.has_default = find("default").has_value();
        if (const Node node = find("connect.type")) schema_.is_connect_bytes = tree_.value(*node) == "bytes";
        if (const Node node = find("examples"); is_array(node))
            for (const std::uint32_t child : elements(node)) schema_.examples.push_back(value(child));
    }

    void read_values() {
        if (const Node node = find("type")) {
            for (const std::uint32_t name : is_array(node) ? elements(node) : std::vector{*node})
                schema_.types |= bit(type_named(name));
            if (schema_.types == 0) document_.fail(*node, "expected at least one type");
        }

        if (const Node node = find("const", Draft::v6)) schema_.constant = StringSet{value(*node)};
        if (const Node node = find("enum")) {
            schema_.enumeration.emplace();
            for (const std::uint32_t child : elements(node)) schema_.enumeration->insert(value(child));
        }
    }

    Type type_named(std::uint32_t node) const {
        const std::string name = document_.string(node);
        for (const Type type : types_in(~0U))
            if (name == name_of(type)) return type;
        document_.fail(node, fmt::format("unknown type \"{}\": expected one of {}", excerpt(name),
                                         fmt::join(enum_names(Type()), ", ")));
    }

    void read_combinations() {
        schema_.all_of = branches(find("allOf"));
        schema_.any_of = branches(find("anyOf"));
        schema_.one_of = branches(find("oneOf"));
        schema_.negated = subschema(find("not"));
        schema_.condition = subschema(find("if", Draft::v7));
        schema_.then = subschema(find("then", Draft::v7));
        schema_.otherwise = subschema(find("else", Draft::v7));
    }

    void read_bound(const BoundKeyword& keyword, std::uint32_t node) {
        if (keyword.measure == Measure::contains && resource_.draft < Draft::v2019_09) return;

        bool exclusive = keyword.exclusive;
        if (resource_.draft == Draft::v4 && keyword.measure == Measure::value) {
            exclusive = flag(find(keyword.upper ? "exclusiveMaximum" : "exclusiveMinimum"));
            if (keyword.exclusive) return;
        }

        const Decimal limit = number(node);
        if (keyword.measure != Measure::value && (limit.sign() < 0 || !limit.is_integer()))
            document_.fail(node, "expected an integer that is not negative");

        schema_.bounds.push_back({&keyword, limit, exclusive});
        schema_.implied_types |= bit(keyword.type);
    }

    void read_string() {
        if (const Node node = find("format")) schema_.format = document_.string(*node);
        if (const Node node = find("pattern"))
            schema_.pattern = loader_.load_pattern(document_, *node, document_.string(*node));
    }

    void read_number() {
        const Node node = find("multipleOf");
        if (!node) return;
        const Decimal& divisor = schema_.multiple_of.emplace(number(*node));
        if (divisor.sign() <= 0 || divisor.precision() > Decimal::max_divisor_precision) {
            document_.fail(*node, fmt::format("expected a positive number with at most {} significant digits",
                                              Decimal::max_divisor_precision));
        }
    }

    void read_array() {
        const Node items = find("items");
        if (resource_.draft == Draft::v2020_12) {
            if (is_array(items)) document_.fail(*items, "draft 2020-12 lists a tuple in \"prefixItems\"");
            schema_.tuple = subschemas(find("prefixItems"));
            (schema_.tuple.empty() ? schema_.items : schema_.other_items.additional) = subschema(items);
            schema_.contains_evaluates = true;
        } else {
            if (is_array(items))
                schema_.tuple = subschemas(items);
            else
                schema_.items = subschema(items);
            schema_.other_items.additional = subschema(find("additionalItems"));
        }

        schema_.other_items.unevaluated = subschema(find("unevaluatedItems", Draft::v2019_09));
        schema_.contains = subschema(find("contains", Draft::v6));
        schema_.unique_items = flag(find("uniqueItems"));
    }

    void read_object() {
        schema_.properties = named_subschemas(find("properties"));
        for (const auto& [source, node] : members(find("patternProperties"))) {
            const Pattern* pattern = loader_.load_pattern(document_, node, source);
            schema_.pattern_properties.emplace_back(pattern, subschema(node));
        }

        schema_.other_properties = {subschema(find("additionalProperties")),
                                    subschema(find("unevaluatedProperties", Draft::v2019_09))};
        schema_.property_names = subschema(find("propertyNames", Draft::v6));

        // Draft 3's `"required": true` on a property is still common, so other types may have any value.
        if (schema_.types == 0 || (schema_.types & bit(Type::object)))
            schema_.required = strings(find("required"));

        schema_.dependent_schemas = named_subschemas(find("dependentSchemas", Draft::v2019_09));
        for (const auto& [name, node] : members(find("dependentRequired", Draft::v2019_09)))
            schema_.dependent_required[name] = strings(node);
        for (const auto& [name, node] : members(find("dependencies"))) {
            if (is_array(node))
                schema_.dependent_required[name] = strings(node);
            else
                schema_.dependent_schemas[name] = subschema(node);
        }
    }

    Loader& loader_;
    Resource& resource_;
    const Document& document_;
    const JsonTree& tree_;
    Subschema& schema_;
    Members keywords_;
    bool found_keyword_ = false;
};

} // namespace

void read_keywords(Loader& loader, Resource& resource, Subschema& schema) {
    KeywordReader(loader, resource, schema).read();
}

} // namespace serde::json_schema
