#include "serde/filter.h"

#include "base/json/literals.h"
#include "base/text_scan.h"
#include "base/utf8.h"

#include <charconv>
#include <cmath>

namespace serde {
namespace {

constexpr std::string_view decimal_digit_chars = "0123456789";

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

std::optional<int> compare_as_numbers(std::string_view a, std::string_view b) {
    const auto whole_a = parse_filter_number<std::int64_t>(a), whole_b = parse_filter_number<std::int64_t>(b);
    if (whole_a && whole_b) return three_way_compare(*whole_a, *whole_b);

    // Rounding keeps the order of two numbers, so only those that round alike need more digits.
    const auto rough_a = parse_filter_number<double>(a), rough_b = parse_filter_number<double>(b);
    if (rough_a && rough_b && (*rough_a < *rough_b || *rough_a > *rough_b))
        return three_way_compare(*rough_a, *rough_b);

    const auto real_a = parse_filter_number<long double>(a), real_b = parse_filter_number<long double>(b);
    if (!real_a || !real_b || std::isnan(*real_a) || std::isnan(*real_b)) return {};

    // IDs can have more digits than a floating-point number.
    const auto is_digits = [](std::string_view it) {
        return it.find_first_not_of(decimal_digit_chars) == std::string_view::npos;
    };
    if (a.size() == b.size() && is_digits(a) && is_digits(b)) return three_way_compare(a, b);
    return three_way_compare(*real_a, *real_b);
}

/// Whether `value` is text that can stand for a value of this kind, as "true" does.
bool spells_kind(const Scalar& value, ValueKind kind) {
    if (value.kind != ValueKind::text) return false;
    if (kind == ValueKind::boolean) return value.text == "true" || value.text == "false";
    return kind == ValueKind::structure && (value.text.starts_with('{') || value.text.starts_with('['));
}

bool is_ascii_text(std::string_view text) {
    return base::size_before<base::byte_tests::non_ascii>(text) == text.size();
}

/// Returns nullopt if the types cannot be compared.
std::optional<int> compare_typed(const Scalar& a, const Scalar& b) {
    if (a.kind == ValueKind::number || b.kind == ValueKind::number)
        if (const auto order = compare_as_numbers(a.text, b.text)) return order;

    const auto is_text = [](const Scalar& it) { return it.kind == ValueKind::text || it.is_also_text; };
    if (a.kind != b.kind && !(is_text(a) && is_text(b)) && !spells_kind(a, b.kind) && !spells_kind(b, a.kind))
        return {};

    const bool is_json = a.kind == ValueKind::structure || b.kind == ValueKind::structure;
    if (!is_json && is_ascii_text(a.text) && is_ascii_text(b.text))
        return three_way_compare(a.text.compare(b.text), 0);

    const auto normal = [is_json](const Scalar& it) {
        std::string text = normalized(it.text, {.unescape = is_json});
        if (is_json) remove_json_spacing(text);
        return text;
    };
    return three_way_compare(normal(a).compare(normal(b)), 0);
}

/// Reads a field as a time. The magnitude of a number tells its unit, for all times from 1974 to 2243.
std::optional<std::int64_t> field_time_ms(const Scalar& field, std::int64_t zone_offset_ms) {
    if (const auto time = parse_date_time(field.text, zone_offset_ms)) return time->ms;
    const auto number = parse_filter_number<double>(field.text);
    if (!number) return {};

    // A number of days, as in Avro's date, has no zone.
    if (std::abs(*number) < 1e5) return static_cast<std::int64_t>(*number * 864e5) - zone_offset_ms;

    // Seconds, milliseconds, microseconds and nanoseconds.
    static constexpr std::pair<double, double> units[] = {{1e11, 1e3}, {1e14, 1}, {1e17, 1e-3}, {1e20, 1e-6}};
    constexpr double rounding_error_ms = 5e-4;
    for (const auto& [limit, ms] : units) {
        if (std::abs(*number) < limit) {
            return static_cast<std::int64_t>(std::floor(*number * ms + rounding_error_ms));
        }
    }
    return {};
}

/// The digits of a written time that follow its milliseconds.
std::string submillisecond_digits(std::string_view time) {
    const std::size_t dot = time.find('.');
    if (dot == std::string_view::npos) return {};

    std::string_view fraction = time.substr(dot + 1);
    fraction = fraction.substr(0, fraction.find_first_not_of(decimal_digit_chars));
    return std::string(fraction.substr(std::min<std::size_t>(3, fraction.size())));
}

std::string mismatch_example(const Scalar& value) {
    constexpr std::size_t max_bytes = 40;
    std::string start;
    std::string_view rest = value.text;
    while (!rest.empty() && start.size() < max_bytes)
        base::append_utf8(start, std::max(U' ', base::take_utf8(rest)));
    if (!rest.empty()) start += "…";
    if (value.kind != ValueKind::text) return start;

    std::string literal;
    base::append_json_text(literal, start);
    return literal;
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
    if (a.kind == ValueKind::number || b.kind == ValueKind::number)
        if (const auto order = compare_as_numbers(a.text, b.text)) return *order;
    return three_way_compare(a.text.compare(b.text), 0);
}

/// The record under evaluation, and what could not be decoded in it.
class Filter::LazyRecord {
public:
    /// `undecodable` may be null.
    LazyRecord(ParsedRecord& record, std::optional<Decoded>* undecodable)
        : record_(record), undecodable_(undecodable) {}

    bool has_undecodable() const { return has_undecodable_; }
    void stop_reporting() { undecodable_ = nullptr; }

    /// Whether the operand is a field of a key or value that cannot be decoded. If so, reports that.
    bool is_unknown(const Operand& operand) {
        if (!undecodable_ || !is_in_payload(operand) || operand.path.empty()) return false;

        ParsedPayload& part = payload_of(operand);
        return part.hides_fields() && report(part);
    }

    /// Whether the node looks for a constant in a whole key or value that cannot be decoded. If so, reports
    /// that.
    bool may_hide_constant(const Node& node) {
        const bool is_payload = is_in_payload(node.a) && node.a.path.empty() && !node.a.is_type;
        const bool has_constant = node.b.root == Root::constant && node.b.constant.kind != ValueKind::null;
        if (!undecodable_ || !is_payload || !has_constant) return false;

        ParsedPayload& part = payload_of(node.a);
        return !part.is_null() && node.search.may_be_hidden_in(part.decoded(), part.bytes()) && report(part);
    }

    /// Calls the predicate for each value of the operand. Returns true at the first match.
    template <class ScalarPredicate>
    bool any(const Operand& operand, const ScalarPredicate& use) {
        if (!operand.is_type) return any_value(operand, use);

        bool exists = false;
        const auto use_type = [&](const Scalar& type) {
            exists = true;
            return use(type);
        };
        return any_value(operand, use_type) || (!exists && use(name_of(ValueType::missing)));
    }

private:
    static bool is_in_payload(const Operand& it) { return it.root == Root::key || it.root == Root::value; }
    static Scalar name_of(ValueType type) { return {ValueKind::text, std::string(name(type))}; }
    static Scalar number(const Operand& operand, std::int64_t value) {
        return operand.is_type ? name_of(ValueType::number)
                               : Scalar{ValueKind::number, std::to_string(value)};
    }

    static Scalar whole(ParsedPayload& part) {
        if (part.is_null()) return {ValueKind::null, "null"};

        const JsonTree* const tree = part.tree();
        const Decoded& decoded = part.decoded();
        Scalar value = tree ? scalar_of(*tree, 0) : Scalar{ValueKind::text, decoded.text};
        value.is_also_text = tree && decoded.format == Format::text && value.kind != ValueKind::structure;
        value.payload = &decoded;
        value.bytes = part.bytes();
        return value;
    }

    bool report(ParsedPayload& part) {
        if (undecodable_) *undecodable_ = part.decoded();
        return has_undecodable_ = true;
    }

    ParsedPayload& payload_of(const Operand& operand) {
        ParsedPayload& part =
            record_.payload(operand.root == Root::key ? RecordPart::key : RecordPart::value);
        const bool is_opaque = !part.is_null() && !part.tree() && part.decoded().is_undecodable_frame();
        if (is_opaque) report(part);
        return part;
    }

    template <class ScalarPredicate>
    bool any_value(const Operand& operand, const ScalarPredicate& use) {
        const RecordFields& fields = record_.fields();
        switch (operand.root) {
        case Root::constant:
            return use(operand.constant);
        case Root::value:
        case Root::key:
            return any_in_payload(payload_of(operand), operand, use);
        case Root::header:
            for (const auto& [header_name, bytes] : fields.headers) {
                const bool searches_all = operand.constant.kind == ValueKind::missing;
                if (searches_all && use(Scalar{ValueKind::text, std::string(header_name)})) return true;
                if (!searches_all && header_name != operand.constant.text) continue;

                ParsedPayload header;
                header.reset_to_header(bytes);
                if (any_in_payload(header, operand, use)) return true;
            }
            return false;
        case Root::partition:
            return use(number(operand, fields.partition));
        case Root::offset:
            return use(number(operand, fields.offset));
        case Root::timestamp:
            return use(number(operand, fields.timestamp_ms));
        case Root::size:
            return use(number(operand, fields.size()));
        }
        return false;
    }

    template <class ScalarPredicate>
    static bool any_in_payload(ParsedPayload& part, const Operand& operand, const ScalarPredicate& use) {
        std::string storage;
        if (operand.path.empty())
            return use(operand.is_type ? name_of(part.whole(storage).type) : whole(part));

        const JsonTree* const tree = part.tree();
        const auto use_node = [&](std::uint32_t node) {
            return use(operand.is_type ? name_of(value_at(*tree, node, storage).type)
                                       : scalar_of(*tree, node));
        };
        return tree && operand.path.any(*tree, std::cref(use_node));
    }

    ParsedRecord& record_;
    std::optional<Decoded>* undecodable_;
    bool has_undecodable_ = false;
};

bool Filter::matches(const RecordFields& record, std::optional<Decoded>* undecodable,
                     FilterEvidence* evidence) const {
    ParsedRecord parsed(key_, value_);
    parsed.reset(record);
    return matches(parsed, undecodable, evidence);
}

bool Filter::matches(ParsedRecord& record, std::optional<Decoded>* undecodable,
                     FilterEvidence* evidence) const {
    if (undecodable) undecodable->reset();
    LazyRecord subject(record, undecodable);
    const bool matched = evaluate(nodes_.size() - 1, subject);
    if (!evidence) return matched;

    // Only the comparisons that have decided the result can have hidden a match.
    subject.stop_reporting();
    collect_evidence(subject, *evidence);
    // A record that cannot be decoded may have any field.
    if (matched || subject.has_undecodable()) evidence->suspects_.clear();
    return matched;
}

bool Filter::evaluate(std::size_t index, LazyRecord& subject) const {
    const Node& node = nodes_[index];
    // An unknown field must not help a record to match, even under a negation.
    if (subject.is_unknown(node.a) || subject.is_unknown(node.b)) return node.is_negated;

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
            return holds(node, a, b);
        });
    });
    if (found && !any_match && subject.may_hide_constant(node) && node.op == Operator::contains)
        return node.is_negated;
    if (found) return any_match;

    const Scalar missing{Scalar::Kind::null, "null"}; // A missing value compares as null.
    return subject.any(node.b, [&](const Scalar& b) { return holds(node, missing, b); }) ||
           subject.any(node.a, [&](const Scalar& a) { return holds(node, a, missing); });
}

std::optional<int> Filter::order_of(const Node& node, const Scalar& a, const Scalar& b) const {
    if (node.tests_equality() && a.payload && b.kind == ValueKind::text &&
        is_displayed_as(*a.payload, b.text))
        return 0;

    // The key 7 is not the key "007", and the key 20577 is not the key "2026-05-04".
    if (node.tests_equality() && a.is_also_text && b.kind == ValueKind::text)
        return three_way_compare(a.text.compare(b.text), 0);
    if (!node.time) return compare_typed(a, b);

    const WrittenTime& time = times_[*node.time];
    const auto ms = node.a.root == Root::timestamp ? parse_filter_number<std::int64_t>(a.text)
                                                   : field_time_ms(a, time.zone_offset_ms);
    if (!ms) return compare_typed(a, b);

    if (*ms == time.ms && a.kind == ValueKind::text) {
        const std::string wanted = submillisecond_digits(b.text);
        std::string found = submillisecond_digits(a.text);
        found.resize(wanted.size(), '0');
        return three_way_compare(found.compare(wanted), 0);
    }

    if (node.tests_equality() && *ms >= time.ms && *ms < time.ms + time.precision_ms) return 0;
    return three_way_compare(*ms, time.ms);
}

bool Filter::holds(const Node& node, const Scalar& a, const Scalar& b) const {
    if (a.kind == ValueKind::null || b.kind == ValueKind::null)
        return node.op == (a.kind == b.kind ? Operator::equal : Operator::not_equal);
    if (node.op == Operator::contains) {
        if (node.b.root != Root::constant) return TextSearch(b.text).is_in(a.text);
        const bool is_binary =
            a.payload && (a.payload->format == Format::hex || a.payload->format == Format::uuid);
        return is_binary ? node.search.is_in(*a.payload, a.bytes) : node.search.is_in(a.text);
    }

    const std::optional<int> order = order_of(node, a, b);
    if (!order) return node.op == Operator::not_equal;

    switch (node.op) {
    case Operator::equal:
        return *order == 0;
    case Operator::not_equal:
        return *order != 0;
    case Operator::less:
        return *order < 0;
    case Operator::less_or_equal:
        return *order <= 0;
    case Operator::greater:
        return *order > 0;
    default:
        return *order >= 0;
    }
}

// ---- why nothing matches

/// Also examines the comparisons that && and || skipped, so that the result is true of every record.
void Filter::collect_evidence(LazyRecord& subject, FilterEvidence& evidence) const {
    if (!std::exchange(evidence.has_records_, true)) {
        for (std::size_t i = 0; i < nodes_.size(); ++i) {
            const Node& node = nodes_[i];
            const bool accepts_missing =
                node.op == (node.b.constant.kind == ValueKind::null ? Operator::equal : Operator::not_equal);
            const bool is_any_header =
                node.a.root == Root::header && node.a.constant.kind == ValueKind::missing;
            if (node.a.root != Root::constant && !is_any_header && accepts_missing == node.is_negated)
                evidence.suspects_[i] = {.field = node.a.source, .compared_with = node.b.source};
        }
    }

    for (auto suspect = evidence.suspects_.begin(); suspect != evidence.suspects_.end();) {
        const bool is_cleared = is_comparable(nodes_[suspect->first], subject, suspect->second);
        suspect = is_cleared ? evidence.suspects_.erase(suspect) : std::next(suspect);
    }
}

bool Filter::is_comparable(const Node& node, LazyRecord& subject, FilterMismatch& mismatch) const {
    const bool takes_any_type = node.op == Operator::exists || node.op == Operator::contains ||
                                node.b.constant.kind == ValueKind::null;

    return subject.any(node.a, [&](const Scalar& a) {
        if (takes_any_type) return true;
        if (a.kind == ValueKind::null) return false;
        if (mismatch.found == ValueKind::missing) mismatch.field = node.b.source; // `a` exists.

        return subject.any(node.b, [&](const Scalar& b) {
            if (b.kind == ValueKind::null) return false;
            if (order_of(node, a, b)) return true;
            if (mismatch.found == ValueKind::missing)
                mismatch = {node.a.source, a.kind, mismatch_example(a), node.b.source};
            return false;
        });
    });
}

std::optional<FilterMismatch> FilterEvidence::mismatch() const {
    for (const auto& [node, suspect] : suspects_)
        if (suspect.found != ValueKind::missing) return suspect;
    if (suspects_.empty()) return {};
    return suspects_.begin()->second;
}

void FilterEvidence::merge(const FilterEvidence& other) {
    if (!other.has_records_) return;
    if (!std::exchange(has_records_, true)) suspects_ = other.suspects_;

    std::erase_if(suspects_, [&](const auto& entry) { return !other.suspects_.contains(entry.first); });
    for (auto& [node, suspect] : suspects_)
        if (suspect.found == ValueKind::missing) suspect = other.suspects_.at(node);
}

std::vector<TextSearch> Filter::highlights(Root part) const {
    std::vector<TextSearch> searches;
    for (const Node& node : nodes_) {
        const bool looks_for_text = node.op == Operator::equal || node.op == Operator::contains;
        if (looks_for_text && node.a.root == part && !node.a.is_type && !node.is_negated &&
            !node.search.empty())
            searches.push_back(node.search);
    }
    return searches;
}

MemberSet Filter::value_members() const {
    MemberSet members;
    for (const Node& node : nodes_) {
        for (const Operand* operand : {&node.a, &node.b})
            if (operand->root == Root::value) members.add(JsonPath(operand->path).take_first_name());
    }
    return members;
}

bool Filter::set_times(std::vector<WrittenTime> times) {
    if (times.size() != times_.size()) return false;
    times_ = std::move(times);
    return true;
}

std::string phrase(const FilterProblem& problem) {
    const auto what = [&]() -> std::string {
        switch (problem.why) {
        case FilterProblem::Why::value_missing:
            return "a value is missing, such as $.total, \"text\" or 10";
        case FilterProblem::Why::unknown_word:
            return "unknown word; use $, key, headers, partition, offset, timestamp, size, typeof(), "
                   "true, false or null, and put text in quotes";
        case FilterProblem::Why::bad_path:
            return "invalid path; expected .name, [0], [*] or [\"name\"]";
        case FilterProblem::Why::open_quote:
            return "unterminated string";
        case FilterProblem::Why::open_parenthesis:
            return "a parenthesis is not closed";
        case FilterProblem::Why::unexpected:
            return "&& or || is missing";
        case FilterProblem::Why::too_deep:
            return "a filter can have at most 50 levels, 4,000 parts and 16 regular expressions";
        case FilterProblem::Why::bad_number:
            return "invalid number; put text in quotes";
        case FilterProblem::Why::needs_integer:
            return "a partition, an offset or a size is a whole number, as in offset >= 100";
        case FilterProblem::Why::needs_time:
            return "expected a time, such as \"2026-05-04 10:30\", 2026-05-04T10:30Z or now-1h";
        case FilterProblem::Why::needs_equality:
            return "null, true and false can only be compared with == or !=";
        case FilterProblem::Why::bad_regex:
            return "expected a short regular expression such as /^R-[0-9]+$/, without lookaround or "
                   "backreferences";
        case FilterProblem::Why::needs_type:
            return "compare typeof(FIELD) with \"string\", \"number\", \"boolean\", \"object\", \"array\", "
                   "\"null\", \"missing\" or \"undecodable\"";
        case FilterProblem::Why::needs_field:
            return "a condition needs a field without quotes, such as $.status or key";
        }
        return {};
    };

    return "character " + std::to_string(problem.at + 1) + ": " + what();
}

} // namespace serde
