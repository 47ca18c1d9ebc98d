#include "aws/msk/yaml.h"

#include "serde/document/document_tree.h"

#include <boost/json/parse.hpp>

namespace msk {
namespace {

std::string intrinsic_function(const std::string& tag) {
    return tag == "Ref" ? tag : "Fn::" + tag;
}

base::Error template_error(int line, std::string_view message) {
    return {base::ErrorCategory::invalid_argument, at_line(line, message)};
}

base::Result<> convert_template(const serde::DocumentNode& node, base::Json& value) {
    using enum serde::DocumentNode::Kind;
    if (node.key.size() > max_template_key)
        return template_error(node.line, "a key is longer than 255 bytes.");

    if (node.kind == map) {
        value.emplace_object();
    } else if (node.kind == list) {
        value.emplace_array();
    } else if (node.kind == null) {
        value = nullptr;
    } else if (node.kind == boolean) {
        value = node.text.starts_with('t') || node.text.starts_with('T');
    } else {
        // Other numbers stay text, because they are versions such as 3.10.
        boost::system::error_code ignored;
        value = node.kind == string ? base::Json() : boost::json::parse(node.text, ignored);
        if (!value.is_int64()) value = node.text;
    }

    for (const serde::DocumentNode& child : node.children) {
        base::Json& place =
            node.kind == map ? value.get_object()[child.key] : value.get_array().emplace_back(nullptr);
        if (auto converted = convert_template(child, place); !converted) return converted;
    }
    return {};
}

void record_lines(const serde::DocumentNode& node, SourceLines& lines) {
    for (const serde::DocumentNode& child : node.children) {
        record_lines(child, node.kind == serde::DocumentNode::Kind::map
                                ? lines.members.try_emplace(child.key, SourceLines{child.line}).first->second
                                : lines);
    }
}

} // namespace

base::Result<base::Json> parse_yaml(std::string_view text, SourceLines* lines) {
    const auto tree = serde::parse_yaml_tree(
        text,
        {.max_depth = 64, .max_mebibytes = 20, .max_indicators = 100'000, .key_of_tag = intrinsic_function});
    if (!tree) return template_error(tree.error().line, tree.error().message);
    base::Json value;
    if (const auto converted = convert_template(*tree, value); !converted) return converted.error();
    if (lines) record_lines(*tree, *lines);
    return value;
}

} // namespace msk
