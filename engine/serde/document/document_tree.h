#pragma once
// JSON or YAML text as a tree that knows its line numbers. It is safe for
// text from strangers. Pure; any thread.

#include "base/result.h"
#include <string>
#include <string_view>
#include <vector>

namespace serde {

inline constexpr std::size_t max_document_bytes = 64U << 20U;

enum class DocumentFormat { json, yaml };

struct DocumentNode {
    enum class Kind { null, boolean, number, string, list, map };
    Kind kind = Kind::null;
    int line = 1;     ///< Of the key, if the node has one.
    std::string key;  ///< Set for a member of a map.
    std::string text; ///< A scalar as it was written, without quotes and escapes.
    std::vector<DocumentNode> children;

    /// Returns the member of a map, or null.
    const DocumentNode* find(std::string_view name) const;
    /// Appends a child. The result is valid until the next one is appended.
    DocumentNode& add(std::string name, Kind child_kind, std::string child_text = {});
};

struct SyntaxError {
    int line = 1;
    std::string message;
};

struct YamlOptions {
    std::size_t max_depth = 32;
    std::size_t max_mebibytes = 192; ///< Of the tree, after its aliases are expanded.
    /// Limits the characters that can begin a value, within what yaml-cpp reads ahead. It may hold a few
    /// hundred bytes for each.
    std::ptrdiff_t max_indicators = 400'000;
    /// If set, `!Tag value` becomes a map whose only key is key_of_tag("Tag"). Otherwise tags are errors.
    std::string (*key_of_tag)(const std::string& tag) = nullptr;
};
base::Result<DocumentNode, SyntaxError> parse_yaml_tree(std::string_view text, const YamlOptions& options);

/// Text that starts with "{" is JSON, and any other is YAML.
DocumentFormat format_of_text(std::string_view text);
/// Expands YAML's aliases and merge keys. Limits the size, the depth and the result of that expansion.
base::Result<DocumentNode, SyntaxError> parse_tree(std::string_view text);
/// REQUIRES: `root` is a map, or a list for JSON.
std::string print_tree(const DocumentNode& root, DocumentFormat format);

/// Returns what YAML takes a scalar without quotes for.
DocumentNode::Kind plain_scalar_kind(std::string_view text);

} // namespace serde
