#include "serde/export_checksum.h"

#include "base/crc32c.h"
#include "serde/json_tree.h"

#include <algorithm>
#include <charconv>
#include <fmt/format.h>

namespace serde {
namespace {

/// Returns the significant digits and their power of ten, such as "15e-1" for 1.50. No digit is lost.
std::string canonical_decimal(std::string_view number) {
    const std::size_t exponent_at = number.find_first_of("eE");
    std::int32_t written_exponent = 0;
    if (exponent_at != number.npos) {
        const char* const first = number.data() + exponent_at + (number[exponent_at + 1] == '+' ? 2 : 1);
        if (std::from_chars(first, number.data() + number.size(), written_exponent).ec != std::errc())
            return std::string(number);
    }

    std::string digits(number.substr(0, exponent_at));
    const std::size_t point = std::min(digits.find('.'), digits.size());
    std::erase(digits, '.');
    const std::size_t first = digits.find_first_not_of("-0"), end = digits.find_last_not_of("-0") + 1;
    if (first == digits.npos) return "0";

    const std::int64_t exponent =
        written_exponent + static_cast<std::int64_t>(point) - static_cast<std::int64_t>(end);
    return fmt::format("{}{}e{}", number.starts_with('-') ? "-" : "", digits.substr(first, end - first),
                       exponent);
}

void append_canonical_node(std::string& out, const JsonTree& tree, std::uint32_t index) {
    const JsonTree::Node& node = tree.node(index);
    if (node.kind != JsonKind::object && node.kind != JsonKind::array) {
        const std::string text =
            node.kind == JsonKind::number ? canonical_decimal(tree.raw(index)) : tree.value(index);
        out += fmt::format("{}{}:{}", node.kind == JsonKind::string ? '"' : '=', text.size(), text);
        return;
    }

    std::vector<std::pair<std::string, std::uint32_t>> children;
    for (std::uint32_t row = 0; row < node.child_count; ++row) {
        const std::uint32_t child = tree.child(index, row);
        children.emplace_back(tree.has_name(child) ? tree.name(child) : "", child);
    }
    std::ranges::sort(children);

    out += node.kind == JsonKind::object ? '{' : '[';
    for (const auto& [name, child] : children) {
        out += fmt::format("{}:{}", name.size(), name);
        append_canonical_node(out, tree, child);
    }
    out += ']';
}

} // namespace

std::string checksum_of_json(std::string_view json) {
    const auto parsed = JsonTree::parse(std::string(json));
    const auto* tree = std::get_if<JsonTree>(&parsed);
    if (!tree) return checksum_of_bytes(base::as_bytes(json));

    std::string canonical;
    append_canonical_node(canonical, *tree, 0);
    return checksum_of_bytes(base::as_bytes(canonical));
}

std::string checksum_of_bytes(base::Bytes bytes) {
    return fmt::format("{:08x}", base::crc32c(bytes));
}

std::string export_checksum(std::string_view json, base::Bytes bytes) {
    return checksum_of_json(json) + '-' + checksum_of_bytes(bytes);
}

} // namespace serde
