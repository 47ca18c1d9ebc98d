#pragma once
// Builds the Model of a schema and its registry references: it finds resources and anchors and resolves
// `$ref`. It never fetches a URL. Invalid input throws SchemaError. One thread. Private to engine/serde.

#include "serde/json_schema/model.h"
#include "serde/schema/schema.h"

namespace serde::json_schema {

enum class Draft { v4, v6, v7, v2019_09, v2020_12 };

struct Document {
    std::string name; ///< The name of the reference; empty for the schema itself.
    JsonTree tree;
    std::vector<std::uint64_t> hashes;
    std::map<std::uint32_t, const Subschema*> loaded; ///< By node.

    [[noreturn]] void fail(std::uint32_t node, const std::string& message) const;
    void expect(std::uint32_t node, JsonKind kind) const;
    std::string string(std::uint32_t node) const;
};

/// A document, or a subschema with its own `$id`.
struct Resource {
    Document* document;
    std::uint32_t node;
    std::string uri;
    Draft draft;
    NamedSubschemas* dynamic_anchors;
    NamedSubschemas anchors;
};

class Loader {
public:
    explicit Loader(Model& model) : model_(model) {}

    /// Fills the model and returns the JSON of the schema itself.
    JsonTree load(const SchemaSource& source);

    // For read_keywords():
    const Subschema* load_subschema(Resource& parent, std::uint32_t node);
    const Pattern* load_pattern(const Document& document, std::uint32_t node, const std::string& source);
    struct Reference {
        Subschema* from;
        Resource* resource;
        std::uint32_t node;
        bool dynamic;
    };
    /// Notes a reference, which is resolved when all documents are loaded.
    void add_reference(const Reference& reference) { references_.push_back(reference); }

private:
    Resource& load_document(const std::string& name, std::string_view text, std::string uri, Draft draft);
    Resource& add_resource(Document& document, std::uint32_t node, std::string uri, Draft draft);
    /// Reads `$schema` and `$id`, and returns the resource to which `schema` belongs.
    Resource& identify(Resource& parent, const Subschema& schema);
    Resource& find_resource(const Reference& reference, const std::string& location);
    const Subschema* follow_pointer(Resource& resource, std::string_view pointer);
    void resolve(const Reference& reference);

    Model& model_;
    std::list<Document> documents_;
    std::list<Resource> resources_;
    std::map<std::string, Resource*> by_uri_, by_name_;
    std::list<Reference> references_;
    /// The children of the nodes that pointers have passed through.
    std::map<const JsonTree::Node*, std::map<std::string, std::uint32_t>> indexes_;
    Budget budget_{2'000'000};
    int instructions_left_ = Pattern::max_total_instructions;
    int depth_ = 0;
};

} // namespace serde::json_schema
