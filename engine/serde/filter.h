#pragma once
// A record filter expression, for example:
//
//     $.status == "shipped" && $.total > 10
//     key == "customer-7" || headers.source ~ "eu" || !$.items[*].paid
//
// "$" is the value, "key" the key and "headers.NAME" a header. "partition", "offset" and "timestamp" are
// numbers. The operators are == != < <= > >= and ~ (contains). A path without an operator matches if its
// value exists and is not false. Whitespace is ignored. Immutable; any thread.

#include "serde/decoder.h"
#include "serde/json_path.h"

#include <variant>

namespace serde {

/// Non-owning views of the record fields that a filter can test.
struct FilterInput {
    std::optional<base::Bytes> key, value;
    std::vector<std::pair<std::string_view, std::optional<base::Bytes>>> headers;
    std::int32_t partition = 0;
    std::int64_t offset = 0, timestamp_ms = -1;
    const SchemaCache* schemas = nullptr;
};

/// A filter syntax error and its byte offset.
struct FilterProblem {
    enum class Why {
        value_missing,    ///< Expected a path, a quoted string or a number.
        unknown_word,     ///< An unknown identifier.
        bad_path,         ///< Expected ".name", "[0]" or "[*]".
        open_quote,       ///< An unterminated string.
        open_parenthesis, ///< An unclosed parenthesis.
        unexpected,       ///< && or || or the end was expected.
        too_deep,         ///< The expression is nested too deeply.
    };
    Why why = Why::value_missing;
    std::size_t at = 0;
};
/// Returns an English message for the command line, such as "character 14: a value is missing".
std::string phrase(const FilterProblem& problem);

/// An operand's value. For a string, `text` has no quotes.
struct Scalar {
    enum class Kind { missing, null, boolean, number, text, structure } kind = Kind::missing;
    std::string text;
};
Scalar scalar_of(const JsonTree& tree, std::uint32_t node);
/// Compares numerically if one side is a number and the other parses as one, otherwise as text. Negative
/// means a < b.
int compare(const Scalar& a, const Scalar& b);

class Filter {
public:
    /// Reads keys and values with these decoders.
    static std::variant<Filter, FilterProblem> parse(std::string_view text, Decoder key = {},
                                                     Decoder value = {});
    /// Whether search text looks like a filter expression: "$.total" does, "$5" does not.
    static bool looks_like_filter(std::string_view text);

    /// Sets `undecodable` if the expression needed a framed key or value that could not be decoded.
    bool matches(const FilterInput& record, std::optional<Decoded>* undecodable = nullptr) const;
    /// The source text of the expression.
    const std::string& text() const { return text_; }
    const Decoder& key_decoder() const { return key_; }
    const Decoder& value_decoder() const { return value_; }

private:
    friend class FilterParser;
    enum class Root { constant, value, key, header, partition, offset, timestamp };
    struct Operand {
        Root root = Root::constant;
        Scalar constant; ///< For Root::header, the header's name.
        JsonPath path;
    };
    enum class Operator {
        exists,
        equal,
        not_equal,
        less,
        less_or_equal,
        greater,
        greater_or_equal,
        contains,
        logical_and,
        logical_or,
        logical_not
    };
    struct Node {
        Operator op = Operator::exists;
        std::size_t left = 0, right = 0; ///< The children of a logical operator.
        Operand a, b;                    ///< The operands of a comparison.
    };
    class LazyRecord;
    bool evaluate(std::size_t node, LazyRecord& subject) const;
    static bool compare_with(Operator op, const Scalar& a, const Scalar& b);

    std::vector<Node> nodes_; ///< The last node is the root.
    Decoder key_, value_;
    std::string text_;
};

} // namespace serde
