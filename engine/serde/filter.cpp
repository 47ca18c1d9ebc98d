#include "serde/filter.h"

#include <charconv>

namespace serde {
namespace {

template <class Number>
std::optional<Number> parse_filter_number(std::string_view text) {
    Number number{};
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
    if (error != std::errc() || end != text.data() + text.size() || text.empty()) return {};
    return number;
}

template <class Number>
int three_way_compare(Number a, Number b) {
    return a < b ? -1 : a > b ? 1 : 0;
}

} // namespace

Scalar scalar_of(const JsonTree& tree, std::uint32_t node) {
    switch (tree.node(node).kind) {
    case JsonKind::null:
        return {Scalar::Kind::null, "null"};
    case JsonKind::boolean:
        return {Scalar::Kind::boolean, tree.value(node)};
    case JsonKind::number:
        return {Scalar::Kind::number, tree.value(node)};
    case JsonKind::string:
        return {Scalar::Kind::text, tree.value(node)};
    default:
        return {Scalar::Kind::structure, std::string(tree.raw(node))};
    }
}

int compare(const Scalar& a, const Scalar& b) {
    const auto is_number = [](const Scalar& it) { return it.kind == Scalar::Kind::number; };
    if (is_number(a) || is_number(b)) {
        const auto whole_a = parse_filter_number<std::int64_t>(a.text),
                   whole_b = parse_filter_number<std::int64_t>(b.text);
        if (whole_a && whole_b) return three_way_compare(*whole_a, *whole_b);

        const auto real_a = parse_filter_number<long double>(a.text),
                   real_b = parse_filter_number<long double>(b.text);
        if (real_a && real_b) return three_way_compare(*real_a, *real_b);
    }

    return three_way_compare(a.text.compare(b.text), 0);
}

/// The record under evaluation. Its key and value are decoded lazily, at most once.
class Filter::LazyRecord {
public:
    LazyRecord(const Filter& filter, const FilterInput& record) : filter_(filter), record_(record) {
        key_.context = {record.schemas, find_schema_header(record.headers, RecordPart::key)};
        value_.context = {record.schemas, find_schema_header(record.headers, RecordPart::value)};
    }

    std::optional<Decoded> undecodable() const {
        return value_.undecodable ? value_.undecodable : key_.undecodable;
    }

    /// Calls the predicate for each value of the operand. Returns true at the first match.
    template <class ScalarPredicate>
    bool any(const Operand& operand, const ScalarPredicate& use) {
        switch (operand.root) {
        case Root::constant:
            return use(operand.constant);
        case Root::value:
            return any_in_payload(value_, filter_.value_, record_.value, operand.path, use);
        case Root::key:
            return any_in_payload(key_, filter_.key_, record_.key, operand.path, use);
        case Root::header:
            for (const auto& [name, bytes] : record_.headers) {
                if (name != operand.constant.text) continue;
                DecodedPayload header;
                if (any_in_payload(header, {}, bytes, operand.path, use)) return true;
            }
            return false;
        case Root::partition:
            return use(number(record_.partition));
        case Root::offset:
            return use(number(record_.offset));
        case Root::timestamp:
            return use(number(record_.timestamp_ms));
        }
        return false;
    }

private:
    struct DecodedPayload {
        bool read = false;
        DecodeContext context;
        std::optional<Decoded> undecodable;
        std::optional<JsonTree> tree;
        Scalar plain; ///< Used if the payload is not JSON.
    };

    static Scalar number(std::int64_t value) { return {Scalar::Kind::number, std::to_string(value)}; }

    template <class ScalarPredicate>
    static bool any_in_payload(DecodedPayload& part, const Decoder& decoder,
                               const std::optional<base::Bytes>& bytes, const JsonPath& path,
                               const ScalarPredicate& use) {
        if (!std::exchange(part.read, true)) {
            part.plain = {Scalar::Kind::null, "null"};
            if (bytes) {
                Decoded decoded = decoder.decode(*bytes, part.context);
                if (decoded.is_undecodable_frame()) part.undecodable = decoded;
                part.tree = decoded.tree();
                if (!part.tree) part.plain = {Scalar::Kind::text, std::move(decoded.text)};
            }
        }

        if (part.tree)
            return path.any(*part.tree, [&](std::uint32_t node) { return use(scalar_of(*part.tree, node)); });
        return path.empty() && use(part.plain);
    }

    const Filter& filter_;
    const FilterInput& record_;
    DecodedPayload key_, value_;
};

bool Filter::matches(const FilterInput& record, std::optional<Decoded>* undecodable) const {
    LazyRecord subject(*this, record);
    const bool matched = evaluate(nodes_.size() - 1, subject);
    if (undecodable) *undecodable = subject.undecodable();
    return matched;
}

bool Filter::evaluate(std::size_t index, LazyRecord& subject) const {
    const Node& node = nodes_[index];
    switch (node.op) {
    case Operator::logical_and:
        return evaluate(node.left, subject) && evaluate(node.right, subject);
    case Operator::logical_or:
        return evaluate(node.left, subject) || evaluate(node.right, subject);
    case Operator::logical_not:
        return !evaluate(node.left, subject);
    case Operator::exists:
        return subject.any(node.a, [](const Scalar& it) {
            return it.kind != Scalar::Kind::null && !(it.kind == Scalar::Kind::boolean && it.text == "false");
        });
    default:
        break;
    }

    bool found = false;
    const bool any_match = subject.any(node.a, [&](const Scalar& a) {
        return subject.any(node.b, [&](const Scalar& b) {
            found = true;
            return compare_with(node.op, a, b);
        });
    });
    if (found) return any_match;

    const Scalar missing{Scalar::Kind::null, "null"}; // A missing value compares as null.
    return subject.any(node.b, [&](const Scalar& b) { return compare_with(node.op, missing, b); });
}

bool Filter::compare_with(Operator op, const Scalar& a, const Scalar& b) {
    const bool null_a = a.kind == Scalar::Kind::null, null_b = b.kind == Scalar::Kind::null;
    const bool no_order = null_a || null_b;
    const int order = no_order ? 0 : compare(a, b);

    switch (op) {
    case Operator::equal:
        return null_a == null_b && order == 0;
    case Operator::not_equal:
        return null_a != null_b || order != 0;
    case Operator::less:
        return !no_order && order < 0;
    case Operator::less_or_equal:
        return !no_order && order <= 0;
    case Operator::greater:
        return !no_order && order > 0;
    case Operator::greater_or_equal:
        return !no_order && order >= 0;
    default:
        return !no_order && a.text.find(b.text) != std::string::npos;
    }
}

std::string phrase(const FilterProblem& problem) {
    const auto what = [&]() -> std::string {
        switch (problem.why) {
        case FilterProblem::Why::value_missing:
            return "a value is missing, such as $.total, \"text\" or 10";
        case FilterProblem::Why::unknown_word:
            return "unknown word; use $, key, headers, partition, offset, timestamp, true, false or null, "
                   "and put text in quotes";
        case FilterProblem::Why::bad_path:
            return "invalid path; expected .name, [0], [*] or [\"name\"]";
        case FilterProblem::Why::open_quote:
            return "unterminated string";
        case FilterProblem::Why::open_parenthesis:
            return "a parenthesis is not closed";
        case FilterProblem::Why::unexpected:
            return "&& or || is missing";
        case FilterProblem::Why::too_deep:
            return "there are too many parentheses";
        }
        return {};
    };

    return "character " + std::to_string(problem.at + 1) + ": " + what();
}

} // namespace serde
