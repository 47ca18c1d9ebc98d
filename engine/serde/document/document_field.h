#pragma once
// Reads typed values from a document's tree. The first error is kept with its file, line and path, and
// invalid values are returned as empty, so a section is read without checking each step. Not thread-safe.

#include "base/result.h"
#include "serde/document/document_tree.h"

#include <map>
#include <optional>

namespace serde {

/// Shared by all fields of one document.
struct DocumentErrors {
    std::string file; ///< If empty, errors name only the path.
    std::optional<base::Error> first;
};

/// A place in a document, which may be absent. Reading an absent field is an error.
class DocumentField {
public:
    using Words = std::vector<std::string_view>;

    DocumentField(const DocumentNode& root, DocumentErrors& errors)
        : node_(&root), line_(root.line), errors_(&errors) {}

    explicit operator bool() const { return node_ != nullptr; }
    bool is(DocumentNode::Kind kind) const { return node_ && node_->kind == kind; }
    const std::string& key() const { return node_->key; }
    const DocumentNode& node() const { return *node_; }
    DocumentField operator[](std::string_view name) const;
    /// Follows a path such as "azs[1].name".
    DocumentField at_path(std::string_view path) const;

    /// Such as "shop.yaml:12: topics[0].name".
    std::string location() const;
    /// `line_of` is a field whose line is more exact than this one's.
    void fail(std::string_view message, const DocumentField* line_of = nullptr) const;

    /// Requires a map whose keys are all `known`.
    void expect_keys(const Words& known) const;
    std::vector<DocumentField> members() const;
    std::vector<DocumentField> items() const;
    /// Requires a string that is not empty, unless `may_be_empty`, and that fits into a Kafka request.
    std::string text(bool may_be_empty = false) const;
    /// Like text(), but of any length.
    std::string long_text(bool may_be_empty = false) const;
    std::int64_t integer(std::int64_t minimum, std::int64_t maximum) const;
    double positive_number() const;
    bool boolean() const;
    /// Returns the index of the field's word in `words`.
    std::size_t choice(const Words& words) const;
    /// Reads Kafka settings, whose values are strings, numbers, booleans or lists of strings.
    std::map<std::string, std::string> settings() const;

private:
    DocumentField child(const DocumentNode* node, std::string path) const;
    bool expect(DocumentNode::Kind kind, std::string_view message) const;

    const DocumentNode* node_;
    std::string path_; ///< Empty for the root.
    int line_;         ///< For an absent field, its parent's.
    DocumentErrors* errors_;
};

} // namespace serde
