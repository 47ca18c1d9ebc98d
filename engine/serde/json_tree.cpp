#include "serde/json_tree.h"

#include "base/text_scan.h"
#include "base/utf8.h"
#include "serde/normal_text.h"

#include <algorithm>

namespace serde {

namespace {

bool is_space(char c) {
    return c <= ' ' && (c == ' ' || c == '\t' || c == '\n' || c == '\r');
}
bool is_digit(char c) {
    return c >= '0' && c <= '9';
}
bool is_hex(char c) {
    return is_digit(c) || (c >= 'a' && c <= 'f') || (c >= 'A' && c <= 'F');
}

constexpr auto find_backslash = [](base::byte_tests::Word word) {
    return base::byte_tests::equal_to(word, '\\');
};

} // namespace

/// One pass over the text. The open containers are `open_` and its ancestors.
///
/// Each step takes a position and returns the next one, or null after it has set `problem_`. No step accepts
/// the null character that ends a std::string, so none has to test for the end of the text.
class JsonParser {
public:
    JsonParser(JsonTree& tree, JsonLimits limits)
        : nodes_(tree.nodes_), begin_(tree.text_.c_str()), end_(begin_ + tree.text_.size()), limits_(limits) {
    }

    std::optional<Problem> run() {
        const auto size = static_cast<std::size_t>(end_ - begin_);
        if (size > 0xffff'0000U) return Problem{Why::too_many_values, 0};

        const char* at = skip_space(begin_);
        if (at == end_) return Problem{Why::empty, size};

        // A typical record then needs no reallocation.
        nodes_.reserve(std::min<std::size_t>(size / 8 + 1, 28));

        do {
            const std::size_t outer_depth = depth_;
            at = take_value(at);
            if (at) at = take_until_value(skip_space(at), depth_ > outer_depth);
            if (!at) return problem_;
        } while (depth_ > 0);

        if (at != end_) return Problem{Why::trailing, offset_of(at)};
        return {};
    }

private:
    using Why = Problem::Why;

    std::uint32_t offset_of(const char* at) const { return static_cast<std::uint32_t>(at - begin_); }
    std::string_view rest(const char* at) const { return {at, static_cast<std::size_t>(end_ - at)}; }

    const char* fail(const char* at, Why why) {
        // A syntax error at the end of the text is reported as truncated input.
        const bool is_limit = why == Why::too_deep || why == Why::too_many_values;
        problem_ = {at == end_ && !is_limit ? Why::truncated : why, offset_of(at)};
        return nullptr;
    }

    static const char* skip_space(const char* at) {
        while (is_space(*at)) ++at;
        return at;
    }

    /// Takes a scalar, or opens a container.
    const char* take_value(const char* at) {
        has_escapes_ = false;
        if (*at == '"') return add_node(JsonKind::string, at, take_string(at));
        if (*at == '-' || is_digit(*at)) return add_node(JsonKind::number, at, take_number(at));
        if (*at == '{') return open_container(JsonKind::object, at);
        if (*at == '[') return open_container(JsonKind::array, at);

        if (rest(at).starts_with("null")) return add_node(JsonKind::null, at, at + 4);
        if (rest(at).starts_with("true")) return add_node(JsonKind::boolean, at, at + 4);
        if (rest(at).starts_with("false")) return add_node(JsonKind::boolean, at, at + 5);
        return fail(at, Why::unexpected);
    }

    /// Takes the closing brackets, the comma and the member name that precede the next value.
    const char* take_until_value(const char* at, bool is_first) {
        for (; depth_ > 0 && *at == (in_object_ ? '}' : ']'); is_first = false)
            at = skip_space(close_container(at));
        if (depth_ == 0) return at;

        if (!is_first) {
            if (*at != ',') return fail(at, Why::unexpected);
            at = skip_space(at + 1);
        }
        return in_object_ ? take_name(at) : at;
    }

    const char* open_container(JsonKind kind, const char* at) {
        if (depth_ >= limits_.max_depth) return fail(at, Why::too_deep);
        if (!add_node(kind, at, at)) return nullptr;

        open_ = node_count_ - 1;
        in_object_ = kind == JsonKind::object;
        ++depth_;
        return at + 1;
    }

    const char* close_container(const char* at) {
        JsonTree::Node& node = nodes_[open_];
        node.raw_size = offset_of(at + 1) - node.raw_at;

        open_ = node.parent;
        in_object_ = nodes_[open_].kind == JsonKind::object;
        --depth_;
        return at + 1;
    }

    const char* take_name(const char* from) {
        if (*from != '"') return fail(from, Why::unexpected);

        has_escapes_ = false;
        const char* at = take_string(from);
        if (!at) return nullptr;
        name_at_ = offset_of(from + 1);
        name_size_ = offset_of(at - 1) - name_at_;
        name_has_escapes_ = has_escapes_;

        at = skip_space(at);
        return *at == ':' ? skip_space(at + 1) : fail(at, Why::unexpected);
    }

    const char* take_string(const char* at) {
        for (++at; at; at = take_escape(at + 1)) {
            at += base::size_before<base::byte_tests::json_special>(rest(at));
            if (*at == '"') return at + 1;
            if (*at != '\\') return fail(at, Why::bad_string);
            has_escapes_ = true;
        }
        return nullptr;
    }

    const char* take_escape(const char* at) {
        if (*at == '"' || std::string_view("\\/bfnrt").find(*at) != std::string_view::npos) return at + 1;
        if (*at != 'u') return fail(at, Why::bad_string);

        for (int i = 0; i < 4; ++i)
            if (!is_hex(*++at)) return fail(at, Why::bad_string);
        return at + 1;
    }

    const char* take_digits(const char* at) {
        if (!is_digit(*at)) return fail(at, Why::bad_number);
        while (is_digit(*at)) ++at;
        return at;
    }

    const char* take_number(const char* at) {
        if (*at == '-') ++at;
        if (*at == '0' && is_digit(at[1])) return fail(at + 1, Why::bad_number);

        at = take_digits(at);
        if (at && *at == '.') at = take_digits(at + 1);
        if (!at || (*at != 'e' && *at != 'E')) return at;
        return take_digits(at[1] == '+' || at[1] == '-' ? at + 2 : at + 1);
    }

    /// Returns `to`, which is null if the value is invalid.
    const char* add_node(JsonKind kind, const char* from, const char* to) {
        if (!to) return nullptr;
        if (node_count_ >= limits_.max_nodes) return fail(to, Why::too_many_values);

        // Growing a large list would hold two copies of it. Reserved pages take no memory until they are
        // used.
        constexpr std::size_t many_nodes = 500'000, min_bytes_per_node = 2;
        if (node_count_ == many_nodes)
            nodes_.reserve(std::min(limits_.max_nodes, offset_of(end_) / min_bytes_per_node + 1));

        JsonTree::Node& node = nodes_.emplace_back();
        ++node_count_;
        node.kind = kind;
        node.value_has_escapes = has_escapes_;
        node.raw_at = offset_of(from);
        node.raw_size = static_cast<std::uint32_t>(to - from);
        if (depth_ == 0) return to;

        node.parent = open_;
        node.row = nodes_[open_].child_count++;
        if (in_object_) {
            node.name_at = name_at_;
            node.name_size = name_size_;
            node.name_has_escapes = name_has_escapes_;
        }
        return to;
    }

    std::vector<JsonTree::Node>& nodes_;
    const char *begin_, *end_;
    JsonLimits limits_;
    Problem problem_;

    std::size_t depth_ = 0;
    std::uint32_t open_ = 0, node_count_ = 0;
    std::uint32_t name_at_ = 0, name_size_ = 0;
    bool in_object_ = false, name_has_escapes_ = false;
    bool has_escapes_ = false; ///< Of the last string.
};

std::variant<JsonTree, Problem> JsonTree::parse(std::string text, JsonLimits limits) {
    JsonTree tree;
    tree.text_ = std::move(text);
    if (const auto problem = tree.build(limits)) return *problem;
    return tree;
}

std::optional<Problem> JsonTree::assign(std::string_view text, JsonLimits limits) {
    text_ = text;
    nodes_.clear();
    return build(limits);
}

// With all steps inlined, the parser keeps its state in registers.
[[gnu::flatten]] std::optional<Problem> JsonTree::build(JsonLimits limits) {
    const auto problem = JsonParser(*this, limits).run();
    if (problem) nodes_.clear();
    link_children();
    return problem;
}

void JsonTree::link_children() {
    // Nodes are in document order, so a parent has its range of the child list before its children need it.
    children_.resize(nodes_.size());
    std::uint32_t index = 0, next = 0;
    for (Node& n : nodes_) {
        n.first_child = next;
        next += n.child_count;
        if (index > 0) children_[nodes_[n.parent].first_child + n.row] = index;
        ++index;
    }
}

std::string_view JsonTree::unescape(std::string_view raw, std::string& storage) {
    storage.resize(raw.size()); // No escape is shorter than its character.
    char* end = storage.data();

    while (true) {
        const std::size_t plain = base::copy_before<find_backslash>(raw, end);
        end += plain;
        raw.remove_prefix(plain);
        if (raw.empty()) break;

        if (raw[1] == '"') { // By far the most frequent escape, in JSON that is nested in a string.
            *end++ = '"';
            raw.remove_prefix(2);
            continue;
        }
        std::string character;
        base::append_utf8(character, take_json_escape(raw).value());
        end = std::ranges::copy(character, end).out;
    }

    storage.resize(static_cast<std::size_t>(end - storage.data()));
    return storage;
}

std::string JsonTree::name(std::uint32_t index) const {
    std::string storage;
    return std::string(name(index, storage));
}

std::string JsonTree::value(std::uint32_t index) const {
    std::string storage;
    const std::string_view text = value(index, storage);
    if (!nodes_[index].value_has_escapes) storage = text;
    return storage;
}

std::optional<std::uint32_t> JsonTree::member(std::uint32_t object, std::string_view wanted) const {
    const Node& in = nodes_[object];
    if (in.kind != JsonKind::object) return {};

    for (std::uint32_t row = in.child_count; row-- > 0;) {
        const std::uint32_t index = child(object, row);
        if (nodes_[index].name_has_escapes ? name(index) == wanted : raw_name(index) == wanted) return index;
    }
    return {};
}

bool JsonTree::exceeds_double_precision(std::uint32_t index) const {
    if (nodes_[index].kind != JsonKind::number) return false;
    std::string_view digits = raw(index);
    if (digits.find_first_of(".eE") != std::string_view::npos) return false;
    if (digits.front() == '-') digits.remove_prefix(1);
    constexpr std::string_view limit = "9007199254740992"; // 2^53
    return digits.size() > limit.size() || (digits.size() == limit.size() && digits > limit);
}

std::string JsonTree::pretty() const {
    std::string out;
    out.reserve(text_.size() * 2);
    std::vector<std::uint32_t> open; // The containers that are not closed yet.
    std::vector<std::uint32_t> left; // The number of children left in each of them.

    const auto newline = [&] {
        out += '\n';
        // The indentation is capped. Otherwise a small, deeply nested text could expand to gigabytes.
        out.append(std::min<std::size_t>(open.size(), 40) * 2, ' ');
    };

    for (std::uint32_t i = 0; i < size(); ++i) {
        const Node& n = nodes_[i];
        if (has_name(i)) {
            out += '"';
            out += raw_name(i);
            out += "\": ";
        }

        const bool container = n.kind == JsonKind::object || n.kind == JsonKind::array;
        if (container && n.child_count > 0) {
            out += n.kind == JsonKind::object ? '{' : '[';
            open.push_back(i);
            left.push_back(n.child_count);
            newline();
            continue;
        }
        out += container ? (n.kind == JsonKind::object ? std::string_view("{}") : std::string_view("[]"))
                         : raw(i);

        while (!open.empty() && --left.back() == 0) {
            const bool object = nodes_[open.back()].kind == JsonKind::object;
            open.pop_back();
            left.pop_back();
            newline();
            out += object ? '}' : ']';
        }

        if (open.empty()) break;
        out += ',';
        newline();
    }

    return out;
}

} // namespace serde
