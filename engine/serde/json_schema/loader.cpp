#include "serde/json_schema/loader.h"

#include "serde/json_schema/keywords.h"
#include "serde/json_schema/uri.h"
#include "serde/schema/utf8_json.h"

#include <fmt/format.h>

namespace serde::json_schema {
namespace {

constexpr std::size_t max_subschemas = 50'000, max_uri_size = 2048;
constexpr int max_nesting = 100;

std::optional<Draft> draft_of(std::string_view uri) {
    if (uri.ends_with('#')) uri.remove_suffix(1);
    int index = 0;
    for (const char* name : {"draft-04", "draft-06", "draft-07", "draft/2019-09", "draft/2020-12"}) {
        if (uri.ends_with(fmt::format("://json-schema.org/{}/schema", name)))
            return static_cast<Draft>(index);
        ++index;
    }
    return std::nullopt;
}

/// Returns the parts of a URI before and after "#".
std::pair<std::string, std::string> split_fragment(const std::string& uri) {
    const std::size_t at = uri.find('#');
    return {uri.substr(0, at), at == std::string::npos ? "" : uri.substr(at + 1)};
}

[[noreturn]] void throw_in_document(const std::string& name, const SchemaError& error) {
    if (name.empty()) throw error;
    throw SchemaError{fmt::format("in the reference \"{}\": {}", excerpt(name), describe(error))};
}

} // namespace

void Document::fail(std::uint32_t node, const std::string& message) const {
    throw_in_document(name, error_at(tree, node, message));
}

void Document::expect(std::uint32_t node, JsonKind kind) const {
    if (tree.node(node).kind != kind) {
        fail(node, fmt::format("expected {}, found {}", name_of(static_cast<Type>(kind)),
                               name_of(static_cast<Type>(tree.node(node).kind))));
    }
}

std::string Document::string(std::uint32_t node) const {
    expect(node, JsonKind::string);
    return tree.value(node);
}

JsonTree Loader::load(const SchemaSource& source) try {
    const Resource& root = load_document("", source.text, "", Draft::v7); // Confluent's default draft.
    for (const auto& [name, text] : source.dependencies) {
        const std::string location = split_fragment(name).first;
        by_name_[location] = &load_document(name, text, resolve_uri(root.uri, location), root.draft);
    }

    for (const Reference& reference : references_) resolve(reference); // The list can grow meanwhile.

    for (const Reference& reference : references_) {
        int length = 0;
        for (const Subschema* schema = reference.from; schema; schema = schema->ref) {
            if (++length > max_nesting)
                reference.resource->document->fail(reference.node, "the chain of $ref is cyclic or too long");
        }
    }

    return std::move(root.document->tree);
} catch (const Undecidable& problem) {
    throw SchemaError{problem.reason};
}

Resource& Loader::load_document(const std::string& name, std::string_view text, std::string uri,
                                Draft draft) {
    auto tree = parse_utf8_json(text);
    if (!tree) throw_in_document(name, tree.error());

    budget_.spend(tree->size());
    Document& document = documents_.emplace_back(Document{name, std::move(*tree), {}, {}});
    document.hashes = value_hashes(document.tree);

    Resource& resource = add_resource(document, 0, std::move(uri), draft);
    load_subschema(resource, 0);
    return resource;
}

Resource& Loader::add_resource(Document& document, std::uint32_t node, std::string uri, Draft draft) {
    Resource& resource = resources_.emplace_back(
        Resource{&document, node, std::move(uri), draft, &model_.dynamic_anchors.emplace_back(), {}});
    by_uri_.emplace(resource.uri, &resource);
    return resource;
}

const Subschema* Loader::load_subschema(Resource& parent, std::uint32_t node) {
    Document& document = *parent.document;
    const Subschema*& loaded = document.loaded[node];
    if (loaded) return loaded;

    if (depth_ == max_nesting)
        document.fail(node, fmt::format("the schema is nested more than {} levels deep", max_nesting));
    if (model_.subschemas.size() == max_subschemas)
        document.fail(node, fmt::format("the schema has more than {} subschemas", max_subschemas));

    Subschema& schema = model_.subschemas.emplace_back();
    loaded = &schema;
    schema.node = node;
    schema.hash = document.hashes[node];

    const JsonKind kind = document.tree.node(node).kind;
    if (kind == JsonKind::boolean) {
        schema.literal = document.tree.raw(node) == "true";
        return &schema;
    }
    if (kind != JsonKind::object) document.fail(node, R"(expected a schema, such as {"type": "string"})");

    Resource& resource = identify(parent, schema);
    schema.dynamic_anchors = resource.dynamic_anchors;

    ++depth_;
    read_keywords(*this, resource, schema);
    --depth_;
    return &schema;
}

Resource& Loader::identify(Resource& parent, const Subschema& schema) {
    Document& document = *parent.document;
    const JsonTree& tree = document.tree;

    Draft draft = parent.draft;
    if (const auto declared = tree.member(schema.node, "$schema"))
        draft = draft_of(document.string(*declared)).value_or(draft);
    if (schema.node == 0) parent.draft = draft;

    const auto id = tree.member(schema.node, draft == Draft::v4 ? "id" : "$id");
    if (!id || (draft <= Draft::v7 && schema.node != 0 && tree.member(schema.node, "$ref"))) return parent;

    const auto [location, anchor] = split_fragment(document.string(*id));
    Resource* resource = &parent;
    if (!location.empty()) {
        std::string uri = resolve_uri(parent.uri, location);
        if (uri.size() > max_uri_size) document.fail(*id, "the URI is too long");
        budget_.spend((parent.uri.size() + location.size()) / 4);

        if (schema.node == 0) {
            parent.uri = std::move(uri);
            by_uri_.emplace(parent.uri, &parent);
        } else {
            resource = &add_resource(document, schema.node, std::move(uri), draft);
        }
    }

    if (!anchor.empty()) resource->anchors.emplace(anchor, &schema);
    return *resource;
}

const Pattern* Loader::load_pattern(const Document& document, std::uint32_t node, const std::string& source) {
    const Pattern& pattern = model_.patterns.try_emplace(source, source, instructions_left_).first->second;
    if (!pattern.syntax_error().empty())
        document.fail(node, "invalid regular expression: " + pattern.syntax_error());
    return &pattern;
}

Resource& Loader::find_resource(const Reference& reference, const std::string& location) {
    if (location.empty()) return *reference.resource;

    budget_.spend(reference.resource->uri.size() / 4);
    const std::string uri = resolve_uri(reference.resource->uri, location);
    if (const auto found = by_uri_.find(uri); found != by_uri_.end()) return *found->second;
    if (const auto found = by_name_.find(location); found != by_name_.end()) return *found->second;

    // The meta-schemas need no reference. Only their outermost type is checked.
    if (draft_of(uri)) return load_document(uri, R"({"type":["object","boolean"]})", uri, Draft::v7);
    reference.resource->document->fail(
        reference.node,
        fmt::format("cannot resolve \"{}\": register that schema, and add a reference with this name",
                    excerpt(location)));
}

const Subschema* Loader::follow_pointer(Resource& resource, std::string_view pointer) {
    const JsonTree& tree = resource.document->tree;
    std::uint32_t node = resource.node;
    for (const std::string& token : pointer_tokens(pointer)) {
        auto& index = indexes_[&tree.node(node)];
        if (index.empty()) {
            for (const std::uint32_t child : children(tree, node))
                index[tree.has_name(child) ? tree.name(child) : std::to_string(tree.node(child).row)] = child;
        }

        const auto found = index.find(token);
        if (found == index.end()) return nullptr;
        node = found->second;
    }

    // A pointer can lead into a value such as `const`, whose text is then read once more.
    if (!resource.document->loaded.contains(node)) budget_.spend(tree.raw(node).size() / 4);
    return load_subschema(resource, node);
}

void Loader::resolve(const Reference& reference) {
    const Document& document = *reference.resource->document;
    const std::string uri = document.string(reference.node);
    const auto [location, fragment] = split_fragment(uri);
    Resource& resource = find_resource(reference, location);

    const Subschema* target = nullptr;
    if (fragment.empty() || fragment.starts_with('/')) target = follow_pointer(resource, fragment);
    if (!target && resource.anchors.contains(fragment)) target = resource.anchors.at(fragment);
    if (!target)
        document.fail(reference.node, fmt::format("cannot resolve \"{}\": no such definition", excerpt(uri)));

    (reference.dynamic ? reference.from->dynamic_ref : reference.from->ref) = target;
    if (reference.dynamic && resource.dynamic_anchors->contains(fragment))
        reference.from->dynamic_name = fragment;
}

} // namespace serde::json_schema
