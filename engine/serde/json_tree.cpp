#include "serde/json_tree.h"

#include "base/utf8.h"
#include "serde/normal_text.h"

#include <algorithm>
#include <charconv>

namespace serde {

namespace {

bool is_space(char c) {
    return c == ' ' || c == '\t' || c == '\n' || c == '\r';
}
bool is_digit(char c) {
    return c >= '0' && c <= '9';
}
bool is_hex(char c) {
    return is_digit(c) || (c >= 'a' && c <= 'f') || (c >= 'A' && c <= 'F');
}

/// Resolves escapes of a raw string that the parser accepted.
std::string unescape(std::string_view raw) {
    std::string out;
    out.reserve(raw.size());

    while (!raw.empty()) {
        const std::size_t plain = std::min(raw.find('\\'), raw.size());
        out += raw.substr(0, plain);
        raw.remove_prefix(plain);
        if (raw.empty()) break;

        base::append_utf8(out, take_json_escape(raw).value());
    }

    return out;
}

} // namespace

/// One pass over the text with an explicit stack of open containers.
class JsonParser {
public:
    JsonParser(std::string text, JsonLimits limits) : limits_(limits) { tree_.text_ = std::move(text); }

    std::variant<JsonTree, Problem> run() {
        if (tree_.text_.size() > 0xffff'0000U) return fail(Why::too_many_values);

        skip_space();
        if (at_end()) return fail(Why::empty);

        // A typical record then needs no reallocation.
        tree_.nodes_.reserve(std::min<std::size_t>(tree_.text_.size() / 8 + 1, 28));
        open_containers_.reserve(4);

        bool want_value = true;
        while (want_value || !open_containers_.empty())
            if (!(want_value ? take_value(want_value) : take_after_value(want_value))) return problem_;

        skip_space();
        if (!at_end()) return fail(Why::trailing);

        tree_.link_children();
        return std::move(tree_);
    }

private:
    using Why = Problem::Why;

    Problem fail(Why why) {
        problem_ = {why, position_};
        return problem_;
    }
    bool fail_parse(Why why) {
        // A syntax error at the end of the text is reported as truncated input.
        problem_ = {at_end() && why != Why::too_deep && why != Why::too_many_values ? Why::truncated : why,
                    position_};
        return false;
    }
    bool at_end() const { return position_ >= tree_.text_.size(); }
    char peek() const { return at_end() ? '\0' : tree_.text_[position_]; }
    void skip_space() {
        while (!at_end() && is_space(peek())) ++position_;
    }

    bool take_value(bool& want_value) {
        skip_space();
        const char c = peek();
        if (c == '{' || c == '[')
            return open_container(c == '{' ? JsonKind::object : JsonKind::array, want_value);

        const std::size_t from = position_;
        const auto kind = take_scalar(c);
        if (!kind || !add_node(*kind, from)) return false;

        want_value = false;
        return true;
    }

    std::optional<JsonKind> take_scalar(char c) {
        if (c == '"') return take_string() ? std::optional(JsonKind::string) : std::nullopt;
        if (c == '-' || is_digit(c)) return take_number() ? std::optional(JsonKind::number) : std::nullopt;
        if (take_word("true") || take_word("false")) return JsonKind::boolean;
        if (take_word("null")) return JsonKind::null;
        fail_parse(Why::unexpected);
        return std::nullopt;
    }

    bool take_word(std::string_view word) {
        if (std::string_view(tree_.text_).substr(position_, word.size()) != word) return false;
        position_ += word.size();
        return true;
    }

    bool open_container(JsonKind kind, bool& want_value) {
        if (open_containers_.size() >= limits_.max_depth) return fail_parse(Why::too_deep);
        if (!add_node(kind, position_)) return false;

        open_containers_.push_back(tree_.size() - 1);
        ++position_;
        skip_space();

        if (peek() == (kind == JsonKind::object ? '}' : ']') && !at_end()) {
            close_container();
            want_value = false;
            return true;
        }

        want_value = true;
        return kind == JsonKind::array || take_name();
    }

    void close_container() {
        ++position_;
        JsonTree::Node& node = tree_.nodes_[open_containers_.back()];
        node.raw_size = static_cast<std::uint32_t>(position_) - node.raw_at;
        open_containers_.pop_back();
    }

    bool take_after_value(bool& want_value) {
        skip_space();
        const bool object = tree_.nodes_[open_containers_.back()].kind == JsonKind::object;

        if (peek() == ',') {
            ++position_;
            skip_space();
            want_value = true;
            return object ? take_name() : true;
        }

        if (at_end() || peek() != (object ? '}' : ']')) return fail_parse(Why::unexpected);
        close_container();
        return true;
    }

    bool take_name() {
        if (peek() != '"') return fail_parse(Why::unexpected);

        const std::size_t from = position_ + 1;
        if (!take_string()) return false;
        name_at_ = static_cast<std::uint32_t>(from);
        name_size_ = static_cast<std::uint32_t>(position_ - 1 - from);

        skip_space();
        if (peek() != ':') return fail_parse(Why::unexpected);
        ++position_;
        return true;
    }

    bool take_string() {
        ++position_;

        for (; !at_end(); ++position_) {
            const auto c = static_cast<unsigned char>(peek());
            if (c == '"') {
                ++position_;
                return true;
            }

            if (c < 0x20) return fail_parse(Why::bad_string);
            if (c == '\\' && !take_escape()) return false;
        }
        return fail_parse(Why::truncated);
    }

    bool take_escape() {
        ++position_;
        if (at_end()) return fail_parse(Why::truncated);
        if (peek() != 'u') {
            return std::string_view("\"\\/bfnrt").find(peek()) != std::string_view::npos ||
                   fail_parse(Why::bad_string);
        }

        for (int i = 0; i < 4; ++i) {
            ++position_;
            if (!is_hex(peek())) return fail_parse(Why::bad_string);
        }
        return true;
    }

    bool take_digits() {
        if (!is_digit(peek())) return fail_parse(Why::bad_number);
        while (is_digit(peek())) ++position_;
        return true;
    }

    bool take_number() {
        if (peek() == '-') ++position_;
        if (peek() == '0')
            ++position_;
        else if (!take_digits())
            return false;
        if (is_digit(peek())) return fail_parse(Why::bad_number);

        if (peek() == '.') {
            ++position_;
            if (!take_digits()) return false;
        }

        if (peek() != 'e' && peek() != 'E') return true;
        ++position_;
        if (peek() == '+' || peek() == '-') ++position_;
        return take_digits();
    }

    bool add_node(JsonKind kind, std::size_t from) {
        if (tree_.nodes_.size() >= limits_.max_nodes) return fail_parse(Why::too_many_values);

        // Growing a large list would hold two copies of it. Reserved pages take no memory until they are
        // used.
        constexpr std::size_t many_nodes = 500'000, min_bytes_per_node = 2;
        if (tree_.nodes_.size() == many_nodes)
            tree_.nodes_.reserve(std::min(limits_.max_nodes, tree_.text_.size() / min_bytes_per_node + 1));

        JsonTree::Node node;
        node.kind = kind;
        node.raw_at = static_cast<std::uint32_t>(from);
        node.raw_size = static_cast<std::uint32_t>(position_ - from);

        if (!open_containers_.empty()) {
            node.parent = open_containers_.back();
            JsonTree::Node& parent = tree_.nodes_[node.parent];
            node.row = parent.child_count++;
            if (parent.kind == JsonKind::object) {
                node.name_at = name_at_;
                node.name_size = name_size_;
            }
        }

        tree_.nodes_.push_back(node);
        return true;
    }

    JsonLimits limits_;
    JsonTree tree_;
    Problem problem_;
    std::size_t position_ = 0;
    std::vector<std::uint32_t> open_containers_;
    std::uint32_t name_at_ = 0, name_size_ = 0;
};

std::variant<JsonTree, Problem> JsonTree::parse(std::string text, JsonLimits limits) {
    return JsonParser(std::move(text), limits).run();
}

void JsonTree::link_children() {
    // Nodes are in document order. First reserve a range of the child list for each container, then store
    // each node in its parent's range.
    std::uint32_t next = 0;
    for (Node& n : nodes_) {
        n.first_child = next;
        next += n.child_count;
    }

    children_.resize(next);
    for (std::uint32_t i = 1; i < size(); ++i)
        children_[nodes_[nodes_[i].parent].first_child + nodes_[i].row] = i;
}

std::string JsonTree::name(std::uint32_t index) const {
    const Node& n = nodes_[index];
    return unescape(std::string_view(text_).substr(n.name_at, n.name_size));
}

std::string JsonTree::value(std::uint32_t index) const {
    const std::string_view text = raw(index);
    if (nodes_[index].kind == JsonKind::string) return unescape(text.substr(1, text.size() - 2));
    return std::string(text);
}

std::optional<std::uint32_t> JsonTree::member(std::uint32_t object, std::string_view wanted) const {
    const Node& in = nodes_[object];
    if (in.kind != JsonKind::object) return {};

    for (std::uint32_t row = in.child_count; row-- > 0;) {
        const Node& n = nodes_[child(object, row)];
        const std::string_view raw_name = std::string_view(text_).substr(n.name_at, n.name_size);
        const bool escaped = raw_name.find('\\') != std::string_view::npos;
        if (escaped ? unescape(raw_name) == wanted : raw_name == wanted) return child(object, row);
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
            out += std::string_view(text_).substr(n.name_at, n.name_size);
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
