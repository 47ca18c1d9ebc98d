#include "serde/document/document_edit.h"

#include "base/text.h"
#include "serde/json_tree.h"

#include <algorithm>
#include <boost/algorithm/string/replace.hpp>
#include <span>

namespace serde {
namespace {

bool has_same_content(const DocumentNode& a, const DocumentNode& b) {
    return a.kind == b.kind && a.key == b.key && (a.kind == DocumentNode::Kind::null || a.text == b.text) &&
           std::ranges::equal(a.children, b.children, has_same_content);
}

/// Indents all lines but the first, and ends without a line feed.
std::string print_nested(const DocumentNode& node, DocumentFormat format, const std::string& indent) {
    std::string text = print_tree(node, format);
    text.pop_back();
    return boost::replace_all_copy(text, "\n", '\n' + indent);
}

/// JSON has no comments, so the whole list is replaced.
std::optional<std::string> with_json_list(std::string_view text, const DocumentNode& list) {
    std::string edited(text.substr(text.find('{')));
    const auto parsed = JsonTree::parse(edited);
    const auto* tree = std::get_if<JsonTree>(&parsed);
    if (!tree) return std::nullopt;

    const std::string value = print_nested(list, DocumentFormat::json, "  ");
    if (const auto old = tree->member(0, list.key))
        return edited.replace(tree->node(*old).raw_at, tree->node(*old).raw_size, value);

    const std::size_t end = edited.find_last_not_of(" \t\r\n", edited.rfind('}') - 1) + 1;
    const std::string separator = tree->node(0).child_count > 0 ? "," : "";
    return edited.insert(end, separator + "\n  \"" + list.key + "\": " + value);
}

/// Puts `block` in place of the lines [first, end).
struct LineReplacement {
    std::size_t first = 0, end = 0;
    std::string block;
};

/// A YAML text in block style. Lines count from 0.
class YamlLines {
public:
    explicit YamlLines(std::string_view text) {
        while (!text.empty()) {
            const std::size_t size = std::min(text.find('\n'), text.size() - 1) + 1;
            lines_.push_back(text.substr(0, size));
            text.remove_prefix(size);
        }
    }

    std::size_t size() const { return lines_.size(); }
    std::size_t line_of(const DocumentNode& node) const {
        return std::min(static_cast<std::size_t>(node.line - 1), size() - 1);
    }
    std::size_t indent(std::size_t line) const {
        return std::min(lines_[line].find_first_not_of(' '), lines_[line].size());
    }
    bool starts_item(std::size_t line) const {
        const std::string_view content = base::trimmed(lines_[line]);
        return content == "-" || content.starts_with("- ");
    }
    /// An item's dash may have a line of its own.
    std::size_t line_of_item(const DocumentNode& item) const {
        const std::size_t line = line_of(item);
        return line > 0 && base::trimmed(lines_[line - 1]) == "-" ? line - 1 : line;
    }

    std::string_view at(std::size_t line) const { return lines_[line]; }
    /// A # in a quoted text also counts.
    bool may_have_comment(std::size_t first, std::size_t end) const {
        return std::ranges::any_of(std::span(lines_).subspan(first, end - first),
                                   [](std::string_view line) { return line.find('#') != line.npos; });
    }

    /// Returns the line after the member or item that starts at `first`. Comments that follow it stay out.
    std::size_t end_of_block(std::size_t first) const {
        std::size_t end = first + 1;
        for (std::size_t line = end; line < size(); ++line) {
            const std::string_view content = base::trimmed(lines_[line]);
            if (content.empty()) continue;

            const bool is_unindented_item = !starts_item(first) && starts_item(line);
            if (indent(line) > indent(first) || is_unindented_item)
                end = line + 1;
            else if (!content.starts_with('#'))
                break;
        }
        return end;
    }

    /// REQUIRES: the replacements are in the order of their lines.
    std::string replaced(std::vector<LineReplacement> replacements) const {
        std::string text;
        std::size_t line = 0;
        for (auto& [first, end, block] : replacements) {
            for (; line < first; ++line) text += lines_[line];

            if (!text.empty() && !text.ends_with('\n')) block.insert(0, 1, '\n');
            if (lines_.front().ends_with("\r\n")) boost::replace_all(block, "\n", "\r\n");
            text += block;
            line = std::max(line, end);
        }

        for (; line < size(); ++line) text += lines_[line];
        return text;
    }

private:
    std::vector<std::string_view> lines_; ///< With their line endings.
};

std::string yaml_item_text(const ListEdit& edit, std::size_t columns) {
    if (!edit.item) return {};
    const std::string indent(columns, ' ');
    return indent + "- " + print_nested(*edit.item, DocumentFormat::yaml, indent + "  ") + '\n';
}

/// Replaces only the edited items. Fails unless the list is [] or in block style.
std::optional<std::string> with_yaml_items(std::string_view text, const DocumentNode& old,
                                           const DocumentNode& list, const std::vector<ListEdit>& edits) {
    constexpr std::string_view empty_list = " []";

    const YamlLines lines(text);
    const std::size_t key_line = lines.line_of(old);
    const auto key_start = static_cast<std::size_t>(lines.at(key_line).data() - text.data());
    const std::size_t colon = lines.at(key_line).find(':');
    if (colon == text.npos) return std::nullopt;
    const std::size_t value_start = key_start + colon + 1;

    std::vector<LineReplacement> replacements;
    if (old.children.empty()) {
        if (!text.substr(value_start).starts_with(empty_list)) return std::nullopt;
        const std::size_t end = lines.end_of_block(key_line);
        for (const ListEdit& edit : edits)
            replacements.push_back({end, end, yaml_item_text(edit, lines.indent(key_line) + 2)});
        return lines.replaced(std::move(replacements)).erase(value_start, empty_list.size());
    }

    for (const ListEdit& edit : edits) {
        const bool appends = edit.index == old.children.size();
        const std::size_t first =
            lines.line_of_item(appends ? old.children.back() : old.children[edit.index]);
        if (first <= key_line || !lines.starts_item(first)) return std::nullopt;

        const std::size_t end = lines.end_of_block(first);
        replacements.push_back({appends ? end : first, end, yaml_item_text(edit, lines.indent(first))});
    }

    std::string edited = lines.replaced(std::move(replacements));
    if (list.children.empty()) edited.insert(value_start, empty_list);
    return edited;
}

/// Replaces the whole list only if it must, and if no comment is lost.
std::optional<std::string> with_yaml_list(std::string_view text, const DocumentNode& root,
                                          const DocumentNode& list, const std::vector<ListEdit>& edits) {
    const YamlLines lines(text);
    const DocumentNode* old = root.find(list.key);
    if (auto edited = old ? with_yaml_items(text, *old, list, edits) : std::nullopt) return edited;

    const std::size_t first = lines.line_of(old ? *old : root.children.back());
    if (old && lines.may_have_comment(first, lines.end_of_block(first))) return std::nullopt;

    const std::string indent(lines.indent(first), ' ');
    const DocumentNode member{.kind = DocumentNode::Kind::map, .children = {list}};
    const std::string block = indent + print_nested(member, DocumentFormat::yaml, indent) + '\n';
    return old ? lines.replaced({{first, lines.end_of_block(first), block}})
               : lines.replaced({{lines.size(), lines.size(), block}});
}

/// REQUIRES: the edits are sorted by index, and none is beyond the end.
std::vector<DocumentNode> edited_items(std::vector<DocumentNode> old, const std::vector<ListEdit>& edits) {
    std::vector<DocumentNode> items;
    std::size_t next = 0;
    for (const ListEdit& edit : edits) {
        for (; next < edit.index; ++next) items.push_back(std::move(old[next]));
        if (edit.item) items.push_back(*edit.item);
        next = edit.index + 1;
    }

    for (; next < old.size(); ++next) items.push_back(std::move(old[next]));
    return items;
}

} // namespace

std::optional<std::string> edit_document_list(std::string_view text, const ListEdit& edit) {
    return edit_document_items(text, {edit});
}

std::optional<std::string> edit_document_items(std::string_view text, std::vector<ListEdit> edits) {
    std::ranges::stable_sort(edits, {}, &ListEdit::index);
    const std::string& key = edits.front().key;

    const bool is_json = format_of_text(text) == DocumentFormat::json;
    const auto root = parse_tree(text);
    if (!root || root->kind != DocumentNode::Kind::map || (!is_json && root->children.empty()))
        return std::nullopt;

    DocumentNode expected = *root;
    if (!expected.find(key)) expected.add(key, DocumentNode::Kind::list);
    DocumentNode& list = *std::ranges::find(expected.children, key, &DocumentNode::key);
    if (list.kind != DocumentNode::Kind::list || edits.back().index > list.children.size())
        return std::nullopt;
    list.children = edited_items(std::move(list.children), edits);

    auto edited = is_json ? with_json_list(text, list) : with_yaml_list(text, *root, list, edits);
    if (!edited) return std::nullopt;

    const auto actual = parse_tree(*edited);
    if (!actual || !has_same_content(*actual, expected)) return std::nullopt;
    return edited;
}

} // namespace serde
