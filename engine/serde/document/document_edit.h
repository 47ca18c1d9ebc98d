#pragma once
// Changes one list in the text of a document, and keeps the comments and the formatting of the rest. Pure;
// any thread.

#include "serde/document/document_tree.h"

#include <optional>
#include <vector>

namespace serde {

struct ListEdit {
    std::string key;                  ///< A top-level key. A missing list is added.
    std::size_t index = 0;            ///< The size of the list appends an item.
    std::optional<DocumentNode> item; ///< A map. If unset, the item is removed.
};

/// Returns nullopt if the new text would not parse as intended, as when the item defines a YAML anchor.
std::optional<std::string> edit_document_list(std::string_view text, const ListEdit& edit);
/// Makes several edits at the cost of one. Each index refers to the old list.
/// REQUIRES: at least one edit, all with the same key, and no index twice, except to append.
std::optional<std::string> edit_document_items(std::string_view text, std::vector<ListEdit> edits);

} // namespace serde
