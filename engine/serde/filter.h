#pragma once
// A record filter expression, for example:
//
//     $.status == "shipped" && $.total > 10
//     key == "customer-7" || headers.source ~ "eu" || !$.items[*].paid
//
// The reference is resources/guide/filters.md. Immutable; any thread. Source: decision 0168.

#include "serde/filter_mismatch.h"
#include "serde/json_path.h"
#include "serde/parsed_record.h"
#include "serde/text_search.h"
#include "serde/time_text.h"

#include <map>
#include <variant>

namespace serde {

/// A syntax or type error and its byte offset.
struct FilterProblem {
    enum class Why {
        value_missing,    ///< Expected a path, a quoted string or a number.
        unknown_word,     ///< An unknown identifier.
        bad_path,         ///< Expected ".name", "[0]" or "[*]".
        open_quote,       ///< An unterminated string.
        open_parenthesis, ///< An unclosed parenthesis.
        unexpected,       ///< && or || or the end was expected.
        too_deep,         ///< The expression is nested too deeply, or is too long.
        bad_number,       ///< Such as 1.2.3.
        needs_integer,    ///< A partition or an offset is compared with something that it cannot be.
        needs_time,       ///< An invalid time, or the timestamp is compared with something else.
        needs_equality,   ///< null, true or false with an operator other than == and !=.
        needs_field,      ///< Nothing in the comparison comes from the record.
        bad_regex,        ///< Not between slashes, invalid or too large.
        needs_type,       ///< typeof() is not compared with the name of a type.
    };
    Why why = Why::value_missing;
    std::size_t at = 0;
};
/// Returns an English message for the command line, such as "character 14: a value is missing".
std::string phrase(const FilterProblem& problem);

/// An operand's value. For a string, `text` has no quotes.
struct Scalar {
    using Kind = ValueKind;
    Kind kind = Kind::missing;
    std::string text;
    bool is_also_text =
        false; ///< A whole payload of text, whose kind is a guess: the key 42 may be a string.
    const Decoded* payload = nullptr; ///< Set if it is a whole key, value or header, which has these `bytes`.
    base::Bytes bytes = {};
};
Scalar scalar_of(const JsonTree& tree, std::uint32_t node);
/// Compares numerically if one side is a number and the other parses as one, otherwise as text. Negative
/// means a < b.
int compare(const Scalar& a, const Scalar& b);

/// What the comparisons of one filter have met during a scan. One thread.
class FilterEvidence {
public:
    /// The first comparison that no record had suitable values for. A wrong type precedes a missing field.
    std::optional<FilterMismatch> mismatch() const;
    /// Adds what the same filter has met in other records.
    void merge(const FilterEvidence& other);

private:
    friend class Filter;
    bool has_records_ = false;
    std::map<std::size_t, FilterMismatch> suspects_; ///< By node. One suitable record removes the entry.
};

class Filter {
public:
    /// Reads keys and values with these decoders. Relative times are resolved once, here.
    static std::variant<Filter, FilterProblem> parse(std::string_view text, Decoder key = {},
                                                     Decoder value = {}, const TimeContext& time = {});
    /// Whether search text looks like a filter expression: "$.total" does, "$5" does not.
    static bool looks_like_filter(std::string_view text);

    /// Sets `undecodable` if the expression needed a key or value that could not be decoded. No condition
    /// on its fields then holds, negated or not. Without `undecodable`, those fields count as missing.
    bool matches(const RecordFields& record, std::optional<Decoded>* undecodable = nullptr,
                 FilterEvidence* evidence = nullptr) const;
    /// The same, with the record's decoders. This is faster for many records.
    bool matches(ParsedRecord& record, std::optional<Decoded>* undecodable, FilterEvidence* evidence) const;

    enum class Root { constant, value, key, header, partition, offset, timestamp, size };
    /// What to highlight in the value, the key or the headers: the constants that == and ~ look for there.
    std::vector<TextSearch> highlights(Root part) const;

    /// The members of the value that the expression reads.
    MemberSet value_members() const;

    /// The source text of the expression.
    const std::string& text() const { return text_; }
    const Decoder& key_decoder() const { return key_; }
    const Decoder& value_decoder() const { return value_; }
    /// The resolved times. Another process, with its own clock and zone, parses text() and then sets them.
    const std::vector<WrittenTime>& times() const { return times_; }
    /// Returns false if their number is wrong.
    bool set_times(std::vector<WrittenTime> times);

private:
    friend class FilterParser;
    struct Operand {
        Root root = Root::constant;
        Scalar constant; ///< For Root::header, the header's name.
        JsonPath path;
        bool is_type = false; ///< It is inside typeof().
        std::string source;   ///< As written.
        std::size_t at = 0;   ///< The offset of `source`.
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
        Operand a, b; ///< The operands of a comparison. Only that of `contains` can start with a constant.
        std::optional<std::size_t> time; ///< The index in times_, if `b` can be read as a time.
        TextSearch search;               ///< For `b`, if it is a constant.
        bool is_negated = false;         ///< It is inside an odd number of logical_not.

        bool tests_equality() const { return op == Operator::equal || op == Operator::not_equal; }
    };
    class LazyRecord;
    bool evaluate(std::size_t node, LazyRecord& subject) const;
    bool holds(const Node& node, const Scalar& a, const Scalar& b) const;
    /// Negative means a < b. Returns nullopt if their types cannot be compared.
    std::optional<int> order_of(const Node& node, const Scalar& a, const Scalar& b) const;
    void collect_evidence(LazyRecord& subject, FilterEvidence& evidence) const;
    /// Whether the record has values that the node can compare. If not, describes them in `mismatch`.
    bool is_comparable(const Node& node, LazyRecord& subject, FilterMismatch& mismatch) const;

    std::vector<Node> nodes_; ///< The last node is the root.
    std::vector<WrittenTime> times_;
    Decoder key_, value_;
    std::string text_;
};

} // namespace serde
