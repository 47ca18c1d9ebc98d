#include "serde/json_path.h"

#include "base/json/literals.h"
#include "base/utf8.h"
#include "serde/normal_text.h"
#include "serde/quoted.h"

#include <algorithm>
#include <charconv>

namespace serde {
namespace {

bool is_member_name_char(char c) {
    const auto byte = static_cast<unsigned char>(c);
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_' ||
           c == '-' || c == '@' || byte >= 0x80;
}

std::size_t name_size(std::string_view text) {
    return static_cast<std::size_t>(std::ranges::find_if_not(text, is_member_name_char) - text.begin());
}

} // namespace

std::optional<std::string> take_quoted(std::string_view& text) {
    const char quote = text.front();
    std::string value;
    for (std::string_view rest = text.substr(1); !rest.empty();) {
        if (rest[0] == quote) {
            text = rest.substr(1);
            return value;
        }
        if (const auto escaped = take_json_escape(rest)) {
            base::append_utf8(value, *escaped);
            continue;
        }

        if (rest.starts_with("\\'")) rest.remove_prefix(1);
        value += rest[0];
        rest.remove_prefix(1);
    }
    return {};
}

std::optional<JsonPath> JsonPath::consume(std::string_view& text) {
    JsonPath path;
    // Only the first step may search, which keeps the cost linear.
    if (text.starts_with("..")) {
        path.steps_.emplace_back().kind = Step::Kind::any_depth;
        text.remove_prefix(1);
    }

    while (!text.empty() && (text[0] == '.' || text[0] == '[')) {
        std::string_view rest = text.substr(1);
        Step step;

        if (text[0] == '.') {
            const std::size_t size = name_size(rest);
            if (size == 0) return {};
            step.name = rest.substr(0, size);
            rest.remove_prefix(size);
        } else {
            if (rest.starts_with('*')) {
                step.kind = Step::Kind::each;
                rest.remove_prefix(1);
            } else if (rest.starts_with('"') || rest.starts_with('\'')) {
                auto name = take_quoted(rest);
                if (!name) return {};
                step.name = std::move(*name);
            } else {
                step.kind = Step::Kind::row;
                const auto [end, error] = std::from_chars(rest.data(), rest.data() + rest.size(), step.row);
                if (error != std::errc()) return {};
                rest.remove_prefix(static_cast<std::size_t>(end - rest.data()));
            }

            if (!rest.starts_with(']')) return {};
            rest.remove_prefix(1);
        }

        path.steps_.push_back(std::move(step));
        text = rest;
    }
    return path;
}

std::optional<JsonPath> JsonPath::parse(std::string_view text) {
    while (text.starts_with(' ')) text.remove_prefix(1);
    while (text.ends_with(' ')) text.remove_suffix(1);
    if (text.empty()) return {};

    std::string whole;
    if (text.starts_with('$'))
        text.remove_prefix(1);
    else if (text[0] != '.' && text[0] != '[')
        text = whole = '.' + std::string(text);

    auto path = consume(text);
    return text.empty() ? path : std::nullopt;
}

std::string JsonPath::path_of(const JsonTree& tree, std::uint32_t node) {
    std::vector<std::uint32_t> way;
    for (; node != 0; node = tree.node(node).parent) way.push_back(node);

    std::string path = "$";
    for (auto at = way.rbegin(); at != way.rend(); ++at) {
        path += tree.has_name(*at) ? step_to(tree.name(*at)) : '[' + std::to_string(tree.node(*at).row) + ']';
    }
    return path;
}

std::string JsonPath::step_to(std::string_view name) {
    if (!name.empty() && name_size(name) == name.size()) return '.' + std::string(name);

    std::string step = "[";
    base::append_json_text(step, name);
    return step + ']';
}

bool JsonPath::has_wildcard() const {
    return std::ranges::any_of(steps_, &Step::is_wildcard);
}

JsonPath JsonPath::through_last_wildcard() const {
    JsonPath prefix = *this;
    while (!prefix.empty() && !prefix.steps_.back().is_wildcard()) prefix.steps_.pop_back();
    return prefix;
}

std::optional<JsonPath> JsonPath::after(const JsonPath& prefix) const {
    const auto [rest, unmatched] = std::ranges::mismatch(steps_, prefix.steps_);
    if (unmatched != prefix.steps_.end()) return {};

    JsonPath suffix;
    suffix.steps_.assign(rest, steps_.end());
    return suffix;
}

bool JsonPath::shares_wildcard_with(const JsonPath& other) const {
    const auto difference = std::ranges::mismatch(steps_, other.steps_).in1;
    return std::ranges::any_of(steps_.begin(), difference, &Step::is_wildcard);
}

std::optional<std::string> JsonPath::take_first_name() {
    if (steps_.empty() || steps_[0].kind != Step::Kind::name) return {};
    std::string name = std::move(steps_[0].name);
    steps_.erase(steps_.begin());
    return name;
}

std::optional<std::uint32_t> JsonPath::find(const JsonTree& tree) const {
    std::optional<std::uint32_t> found;
    any(tree, [&](std::uint32_t node) {
        found = node;
        return true;
    });
    return found;
}

bool JsonPath::any(const JsonTree& tree, const std::function<bool(std::uint32_t)>& use,
                   std::uint32_t start) const {
    return any(tree, start, 0, use);
}

bool JsonPath::any(const JsonTree& tree, std::uint32_t node, std::size_t at,
                   const std::function<bool(std::uint32_t)>& use) const {
    if (at == steps_.size()) return use(node);

    const Step& step = steps_[at];
    if (step.kind == Step::Kind::any_depth) {
        for (std::uint32_t start = 0; start < tree.size(); ++start)
            if (any(tree, start, at + 1, use)) return true;
        return false;
    }

    const JsonTree::Node& here = tree.node(node);
    if (step.kind == Step::Kind::name) {
        const auto member = tree.member(node, step.name);
        return member && any(tree, *member, at + 1, use);
    }

    if (step.kind == Step::Kind::row) {
        return here.kind == JsonKind::array && step.row < here.child_count &&
               any(tree, tree.child(node, step.row), at + 1, use);
    }
    for (std::uint32_t row = 0; row < here.child_count; ++row)
        if (any(tree, tree.child(node, row), at + 1, use)) return true;
    return false;
}

} // namespace serde
