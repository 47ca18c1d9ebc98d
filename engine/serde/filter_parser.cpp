#include "serde/filter.h"

#include "base/text.h"
#include "serde/quoted.h"
#include "serde/time_input.h"

#include <algorithm>
#include <charconv>
#include <cmath>

namespace serde {
namespace {

constexpr std::string_view type_function = "typeof(";
constexpr int max_filter_nesting = 50;
constexpr int max_filter_regexes = 16;         // Each can take a megabyte.
constexpr std::size_t max_filter_nodes = 4000; // Evaluating a chain of conditions is recursive.

std::optional<double> constant_as_number(const Scalar& constant) {
    double number = 0;
    const char* const end = constant.text.data() + constant.text.size();
    const auto parsed = std::from_chars(constant.text.data(), end, number);
    if (parsed.ec != std::errc() || parsed.ptr != end || !std::isfinite(number)) return {};
    return number;
}

std::string_view leading_identifier(std::string_view text) {
    const auto is_letter = [](char c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_';
    };
    return text.substr(0, static_cast<std::size_t>(std::ranges::find_if_not(text, is_letter) - text.begin()));
}

} // namespace

/// A recursive-descent parser. From lowest to highest precedence: ||, &&, !, parentheses, comparison.
class FilterParser {
public:
    using Operator = Filter::Operator;
    using Root = Filter::Root;
    using Why = FilterProblem::Why;

    FilterParser(std::string_view text, Filter& filter, const TimeContext& time)
        : expression_(text), text_(text), filter_(filter), time_(time) {}

    std::optional<FilterProblem> run() {
        parse_or(0);
        skip_space();
        if (!text_.empty()) fail(Why::unexpected);
        return problem_;
    }

private:
    std::size_t position() const { return expression_.size() - text_.size(); }
    void fail(Why why) { fail(why, position()); }
    void fail(Why why, std::size_t at) {
        if (!problem_) problem_ = FilterProblem{why, at};
    }
    void skip_space() {
        const std::size_t spaces = text_.find_first_not_of(" \t\r\n");
        text_.remove_prefix(std::min(spaces, text_.size()));
    }
    bool take(std::string_view sign) {
        skip_space();
        if (!text_.starts_with(sign)) return false;
        text_.remove_prefix(sign.size());
        return true;
    }
    std::size_t add(Operator op, std::size_t left = 0, std::size_t right = 0) {
        Filter::Node& node = filter_.nodes_.emplace_back();
        node.op = op;
        node.left = left;
        node.right = right;
        return filter_.nodes_.size() - 1;
    }

    std::size_t parse_or(int depth) {
        std::size_t left = parse_and(depth);
        while (!problem_ && take("||")) {
            const std::size_t right = parse_and(depth);
            left = add(Operator::logical_or, left, right);
        }
        return left;
    }
    std::size_t parse_and(int depth) {
        std::size_t left = parse_unary(depth);
        while (!problem_ && take("&&")) {
            const std::size_t right = parse_unary(depth);
            left = add(Operator::logical_and, left, right);
        }
        return left;
    }
    std::size_t parse_unary(int depth) {
        if (depth > max_filter_nesting || filter_.nodes_.size() > max_filter_nodes)
            return fail(Why::too_deep), 0;

        if (take("!")) {
            is_negated_ = !is_negated_;
            const std::size_t inner = parse_unary(depth + 1);
            is_negated_ = !is_negated_;
            return add(Operator::logical_not, inner);
        }
        if (!take("(")) return take_comparison();

        const std::size_t inner = parse_or(depth + 1);
        if (!take(")")) fail(Why::open_parenthesis);
        return inner;
    }

    std::size_t take_comparison() {
        static constexpr std::pair<std::string_view, Operator> signs[] = {
            {"==", Operator::equal},         {"!=", Operator::not_equal},
            {"<=", Operator::less_or_equal}, {">=", Operator::greater_or_equal},
            {"<", Operator::less},           {">", Operator::greater},
            {"=", Operator::equal},          {"~", Operator::contains}};

        Filter::Node node{.a = take_operand(), .is_negated = is_negated_};
        if (!problem_ && take("=~")) return take_regex_match(std::move(node));

        for (const auto& [sign, meaning] : signs) {
            if (problem_ || !take(sign)) continue;
            node.op = meaning;
            node.b = take_operand();
            break;
        }

        if (node.a.root == Root::constant && node.b.root == Root::constant) fail(Why::needs_field, node.a.at);
        if (node.a.root == Root::constant && node.op != Operator::contains) swap_operands(node);
        if (node.a.is_type) check_type_name(node);
        if (node.op != Operator::exists && node.b.root == Root::constant) {
            resolve_time(node);
            check_types(node);
            node.search = TextSearch(node.b.constant.text);
        }

        filter_.nodes_.push_back(std::move(node));
        return filter_.nodes_.size() - 1;
    }

    std::size_t take_regex_match(Filter::Node node) {
        if (node.a.root == Root::constant) fail(Why::needs_field, node.a.at);
        if (++regex_count_ > max_filter_regexes) fail(Why::too_deep);

        skip_space();
        node.op = Operator::contains;
        node.b = {.constant = {ValueKind::text}, .at = position()};
        if (auto search = take_regex())
            node.search = std::move(*search);
        else
            fail(Why::bad_regex, node.b.at);

        filter_.nodes_.push_back(std::move(node));
        return filter_.nodes_.size() - 1;
    }

    /// Takes /pattern/ or /pattern/i. Quotes would make escapes such as \b ambiguous.
    std::optional<TextSearch> take_regex() {
        if (!take("/")) return {};

        std::size_t end = 0;
        while (end < text_.size() && text_[end] != '/') end += text_[end] == '\\' ? 2U : 1U;
        if (end >= text_.size()) return {};

        const std::string pattern(text_.substr(0, end));
        text_.remove_prefix(end + 1);
        return TextSearch::for_regex(take("i") ? "(?i)" + pattern : pattern);
    }

    static void swap_operands(Filter::Node& node) {
        static constexpr std::pair<Operator, Operator> mirrors[] = {
            {Operator::less, Operator::greater}, {Operator::less_or_equal, Operator::greater_or_equal}};

        std::swap(node.a, node.b);
        for (const auto& [one, other] : mirrors)
            if (node.op == one || node.op == other) node.op = node.op == one ? other : one;
    }

    /// A quoted text such as "today" or "5m" can be data, so it is a time only next to the timestamp.
    void resolve_time(Filter::Node& node) {
        const Scalar& constant = node.b.constant;
        if (node.a.is_type) return;
        const bool is_time = constant.kind == ValueKind::time || node.a.root == Root::timestamp ||
                             parse_date_time(constant.text, 0);
        const auto time = is_time ? parse_written_time(constant.text, time_) : std::nullopt;
        if (!time) return;

        // A timestamp is displayed with its date, so it contains the date if it is on that day.
        if (node.op == Operator::contains && node.a.root == Root::timestamp) node.op = Operator::equal;
        node.time = filter_.times_.size();
        filter_.times_.push_back(*time);
    }

    void check_type_name(const Filter::Node& node) {
        const bool is_name = node.b.root == Root::constant && node.b.constant.kind == ValueKind::text &&
                             base::parse_enum<ValueType>(value_type_names, node.b.constant.text);
        if (!node.tests_equality() || !(is_name || node.b.is_type))
            fail(Why::needs_type, std::max(node.a.at, node.b.at));
    }

    /// Rejects a comparison with a constant whose result is the same for every record because of its type.
    void check_types(const Filter::Node& node) {
        if (node.a.is_type) return;
        const ValueKind kind = node.b.constant.kind;
        const auto number = constant_as_number(node.b.constant);

        // The missing timestamp is -1.
        const bool is_epoch_ms = number && (*number <= 0 || node.op == Operator::contains ||
                                            parse_time_input(node.b.constant.text).has_value());
        if (node.a.root == Root::timestamp && !node.time && !is_epoch_ms) fail(Why::needs_time, node.b.at);

        // In $.latency > 500ms, the user does not mean a time 500 ms ago.
        const std::string& written = node.b.constant.text;
        const bool is_duration = kind == ValueKind::time && leading_identifier(written).empty() &&
                                 written.find_first_of("-:") == std::string::npos &&
                                 !written.ends_with("ago");
        if (is_duration && node.a.root != Root::timestamp) fail(Why::bad_number, node.b.at);

        const bool is_position =
            node.a.root == Root::partition || node.a.root == Root::offset || node.a.root == Root::size;
        const bool is_whole = number && *number >= 0 && std::trunc(*number) == *number;
        if (is_position && (!number || (node.tests_equality() && !is_whole)))
            fail(Why::needs_integer, node.b.at);

        const bool is_unordered =
            kind == ValueKind::null || (kind == ValueKind::boolean && node.op != Operator::contains);
        if (is_unordered && !node.tests_equality()) fail(Why::needs_equality, node.b.at);
    }

    /// Takes a number, or a time without quotes, which may have spaces in it.
    Scalar take_number_or_time() {
        const std::string_view token = text_.substr(0, text_.find_first_of("&|()=!<>~ \t\r\n"));
        const std::string_view words = base::trimmed(text_.substr(0, text_.find_first_of("&|()=!<>~")));

        Scalar constant{ValueKind::number, std::string(token)};
        if (parse_written_time(words, time_)) {
            constant = {ValueKind::time, std::string(words)};
        } else if (!constant_as_number(constant)) {
            const bool resembles_time = !leading_identifier(token).empty() || token.find('-') == 4;
            fail(resembles_time ? Why::needs_time : Why::bad_number);
        }

        text_.remove_prefix(constant.text.size());
        return constant;
    }

    Filter::Operand take_operand() {
        skip_space();
        const std::size_t start = position();
        if (!take(type_function)) return take_plain_operand();

        Filter::Operand operand = take_plain_operand();
        if (operand.root == Root::constant) fail(Why::needs_field, operand.at);
        if (!take(")")) fail(Why::open_parenthesis);

        operand.is_type = true;
        operand.at = start;
        operand.source = expression_.substr(start, position() - start);
        return operand;
    }

    Filter::Operand take_plain_operand() {
        skip_space();
        Filter::Operand operand{.at = position()};
        const char first = text_.empty() ? '\0' : text_[0];

        if (first == '"' || first == '\'') {
            auto text = take_quoted(text_);
            if (!text) fail(Why::open_quote);
            operand.constant = {Scalar::Kind::text, text.value_or("")};
        } else if (first == '-' || (first >= '0' && first <= '9')) {
            operand.constant = take_number_or_time();
        } else if (take("$") || (leading_identifier(text_) == "value" && take("value"))) {
            operand.root = Root::value;
            take_path(operand);
        } else {
            take_word(operand);
        }

        operand.source = expression_.substr(operand.at, position() - operand.at);
        return operand;
    }

    void take_path(Filter::Operand& operand) {
        auto path = JsonPath::consume(text_);
        if (path)
            operand.path = std::move(*path);
        else
            fail(Why::bad_path);
    }

    void take_word(Filter::Operand& operand) {
        const std::string_view word = leading_identifier(text_);
        if (word.empty()) return fail(Why::value_missing);
        if (word == "now" || word == "today" || word == "yesterday") {
            operand.constant = take_number_or_time();
            return;
        }

        if (word == "true" || word == "false") {
            operand.constant = {Scalar::Kind::boolean, std::string(word)};
        } else if (word == "null") {
            operand.constant = {Scalar::Kind::null, "null"};
        } else if (word == "key") {
            operand.root = Root::key;
        } else if (word == "headers") {
            operand.root = Root::header;
        } else if (word == "partition") {
            operand.root = Root::partition;
        } else if (word == "offset") {
            operand.root = Root::offset;
        } else if (word == "timestamp") {
            operand.root = Root::timestamp;
        } else if (word == "size") {
            operand.root = Root::size;
        } else {
            return fail(Why::unknown_word);
        }

        text_.remove_prefix(word.size());
        if (operand.root == Root::key || operand.root == Root::header) take_path(operand);
        if (problem_ || operand.root != Root::header) return;

        // The first step is the header's name. The other steps are a path into its value. Without any
        // step, ~ searches the names and values of all headers.
        const auto name = operand.path.take_first_name();
        if (!name && operand.path.empty() && base::trimmed(text_).starts_with('~')) return;
        if (!name) return fail(Why::bad_path);
        operand.constant = {Scalar::Kind::text, *name};
    }

    std::string_view expression_, text_;
    Filter& filter_;
    TimeContext time_;
    bool is_negated_ = false;
    int regex_count_ = 0;
    std::optional<FilterProblem> problem_;
};

std::variant<Filter, FilterProblem> Filter::parse(std::string_view text, Decoder key, Decoder value,
                                                  const TimeContext& time) {
    Filter filter;
    filter.text_ = text;
    filter.key_ = std::move(key);
    filter.value_ = std::move(value);
    if (const auto problem = FilterParser(text, filter, time).run()) return *problem;
    return filter;
}

bool Filter::looks_like_filter(std::string_view text) {
    text.remove_prefix(std::min(text.find_first_not_of(" (!"), text.size()));
    if (text.empty()) return false;
    if (text.starts_with(type_function)) return true;

    const std::string_view word = leading_identifier(text);
    const bool value = text[0] == '$';
    // Without a comparison, value.serializer is more likely a text to search for.
    const bool compares_value = word == "value" && text.find_first_of("=<>~") != std::string_view::npos;
    // A log line has size=12 too.
    const bool compares_size = word == "size" && !(text.starts_with("size=") && !text.starts_with("size=="));
    const bool known = compares_value || compares_size || word == "key" || word == "headers" ||
                       word == "partition" || word == "offset" || word == "timestamp";
    if (!value && !known) return false;

    const std::string_view behind = text.substr(value ? 1 : word.size());
    const std::size_t sign = behind.find_first_not_of(' ');
    if (sign == std::string_view::npos) return value;

    // ".name" or "[0]" must follow immediately, but spaces may precede a comparison operator.
    const std::string_view close = word == "headers" || value || compares_value || word == "key" ? ".[" : "";
    return (sign == 0 && close.find(behind[0]) != std::string_view::npos) ||
           std::string_view("=!<>~").find(behind[sign]) != std::string_view::npos;
}

} // namespace serde
