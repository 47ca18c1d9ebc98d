#include "serde/filter.h"

#include "serde/quoted.h"

#include <algorithm>

namespace serde {
namespace {

constexpr int max_filter_nesting = 50;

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

    FilterParser(std::string_view text, Filter& filter) : expression_(text), text_(text), filter_(filter) {}

    std::optional<FilterProblem> run() {
        parse_or(0);
        skip_space();
        if (!text_.empty()) fail(Why::unexpected);
        return problem_;
    }

private:
    void fail(Why why) {
        if (!problem_) problem_ = FilterProblem{why, expression_.size() - text_.size()};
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
        if (depth > max_filter_nesting) return fail(Why::too_deep), 0;

        if (take("!")) {
            const std::size_t inner = parse_unary(depth + 1);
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

        Filter::Operand a = take_operand();
        Operator op = Operator::exists;
        Filter::Operand b;
        for (const auto& [sign, meaning] : signs) {
            if (problem_ || !take(sign)) continue;
            op = meaning;
            b = take_operand();
            break;
        }

        const std::size_t own = add(op);
        filter_.nodes_[own].a = std::move(a);
        filter_.nodes_[own].b = std::move(b);
        return own;
    }

    Filter::Operand take_operand() {
        skip_space();
        Filter::Operand operand;
        const char first = text_.empty() ? '\0' : text_[0];

        if (first == '"' || first == '\'') {
            auto text = take_quoted(text_);
            if (!text) fail(Why::open_quote);
            operand.constant = {Scalar::Kind::text, text.value_or("")};
        } else if (first == '-' || (first >= '0' && first <= '9')) {
            const std::size_t size = std::min(text_.find_first_not_of("+-.0123456789eE"), text_.size());
            operand.constant = {Scalar::Kind::number, std::string(text_.substr(0, size))};
            text_.remove_prefix(size);
        } else if (first == '$') {
            text_.remove_prefix(1);
            operand.root = Root::value;
            take_path(operand);
        } else {
            take_word(operand);
        }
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
        } else {
            return fail(Why::unknown_word);
        }

        text_.remove_prefix(word.size());
        if (operand.root == Root::key || operand.root == Root::header) take_path(operand);
        if (problem_ || operand.root != Root::header) return;

        // The first step is the header's name. The other steps are a path into its value.
        const auto name = operand.path.take_first_name();
        if (!name) return fail(Why::bad_path);
        operand.constant = {Scalar::Kind::text, *name};
    }

    std::string_view expression_, text_;
    Filter& filter_;
    std::optional<FilterProblem> problem_;
};

std::variant<Filter, FilterProblem> Filter::parse(std::string_view text, Decoder key, Decoder value) {
    Filter filter;
    filter.text_ = text;
    filter.key_ = std::move(key);
    filter.value_ = std::move(value);
    if (const auto problem = FilterParser(text, filter).run()) return *problem;
    return filter;
}

bool Filter::looks_like_filter(std::string_view text) {
    text.remove_prefix(std::min(text.find_first_not_of(" (!"), text.size()));
    if (text.empty()) return false;

    const std::string_view word = leading_identifier(text);
    const bool value = text[0] == '$';
    const bool known =
        word == "key" || word == "headers" || word == "partition" || word == "offset" || word == "timestamp";
    if (!value && !known) return false;

    const std::string_view behind = text.substr(value ? 1 : word.size());
    const std::size_t sign = behind.find_first_not_of(' ');
    if (sign == std::string_view::npos) return value;

    // ".name" or "[0]" must follow immediately, but spaces may precede a comparison operator.
    const std::string_view close = word == "headers" || value || word == "key" ? ".[" : "";
    return (sign == 0 && close.find(behind[0]) != std::string_view::npos) ||
           std::string_view("=!<>~").find(behind[sign]) != std::string_view::npos;
}

} // namespace serde
