#include "aws/gateway/cloudwatch/metric_math.h"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <fmt/format.h>
#include <numeric>
#include <optional>
#include <set>
#include <utility>

namespace gateway {
namespace {

/// AWS's types S, TS and TS[], and the strings and keywords that some functions take.
struct MathValue {
    enum Kind { scalar, series, array, text };
    Kind kind = scalar;
    double number = 0;
    std::vector<MetricSeries> all = {}; ///< Exactly one for `series`.
    std::string word = {};

    bool has_series() const { return kind == series || kind == array; }
    /// The value at a time. For an array, `index` selects the series.
    std::optional<double> at(std::size_t index, std::int64_t time) const {
        if (kind == scalar) return number;
        const Datapoints& points = all[kind == array ? index : 0].points;
        const auto found = points.find(time);
        return found == points.end() ? std::nullopt : std::optional(found->second);
    }
};
using MathArguments = std::vector<MathValue>;

void require_math(bool holds, std::string_view message) {
    if (!holds) throw MathError{std::string(message)};
}

/// A value that is not finite, as after a division by zero, is dropped.
void set_point(Datapoints& points, std::int64_t time, double value) {
    if (std::isfinite(value)) points[time] = value;
}

struct MathOperator {
    std::string_view token;
    int precedence;
    double (*apply)(double, double);
};

// A token comes before the tokens that are its prefixes.
constexpr int unary_minus_precedence = 6;
constexpr MathOperator math_operators[] = {
    {"||", 1, [](double a, double b) -> double { return a != 0 || b != 0; }},
    {"OR", 1, [](double a, double b) -> double { return a != 0 || b != 0; }},
    {"&&", 2, [](double a, double b) -> double { return a != 0 && b != 0; }},
    {"AND", 2, [](double a, double b) -> double { return a != 0 && b != 0; }},
    {"==", 3, [](double a, double b) -> double { return a == b; }},
    {"!=", 3, [](double a, double b) -> double { return a != b; }},
    {"<=", 3, [](double a, double b) -> double { return a <= b; }},
    {">=", 3, [](double a, double b) -> double { return a >= b; }},
    {"<", 3, [](double a, double b) -> double { return a < b; }},
    {">", 3, [](double a, double b) -> double { return a > b; }},
    {"+", 4, [](double a, double b) { return a + b; }},
    {"-", 4, [](double a, double b) { return a - b; }},
    {"*", 5, [](double a, double b) { return a * b; }},
    {"/", 5, [](double a, double b) { return a / b; }},
    {"^", 6, [](double a, double b) { return std::pow(a, b); }}};

/// A value that only one side has is combined with 0.
MathValue apply_operator(double (*apply)(double, double), const MathValue& left, const MathValue& right) {
    require_math(left.kind != MathValue::text && right.kind != MathValue::text,
                 "An operator needs numbers or time series.");
    require_math(left.kind != MathValue::array || right.kind != MathValue::array,
                 "An operator cannot combine two arrays.");

    const bool left_leads = left.kind >= right.kind;
    const MathValue& other = left_leads ? right : left;
    MathValue result = left_leads ? left : right;
    result.number = apply(left.number, right.number);

    for (std::size_t i = 0; i < result.all.size(); ++i) {
        Datapoints times = std::exchange(result.all[i].points, {});
        if (other.has_series()) times.insert(other.all[0].points.begin(), other.all[0].points.end());
        for (const auto& [time, unused] : times) {
            set_point(result.all[i].points, time,
                      apply(left.at(i, time).value_or(0), right.at(i, time).value_or(0)));
        }
    }
    return result;
}

/// Returns NaN if there are no values.
double reduce_values(std::string_view function, const std::vector<double>& values) {
    const auto count = static_cast<double>(values.size());
    if (function == "DATAPOINT_COUNT") return count;
    if (values.empty()) return std::nan("");
    if (function == "MIN") return std::ranges::min(values);
    if (function == "MAX") return std::ranges::max(values);

    const double sum = std::accumulate(values.begin(), values.end(), 0.0);
    if (function == "SUM") return sum;
    if (function == "AVG") return sum / count;

    double squares = 0;
    for (const double value : values) squares += (value - sum / count) * (value - sum / count);
    return std::sqrt(squares / count);
}

/// A time series gives a scalar, and an array gives a time series.
MathValue aggregate_series(std::string_view function, const MathValue& input) {
    if (input.kind == MathValue::series) {
        std::vector<double> values;
        for (const auto& [time, value] : input.all[0].points) values.push_back(value);
        return {MathValue::scalar, reduce_values(function, values)};
    }

    std::map<std::int64_t, std::vector<double>> columns;
    for (const MetricSeries& one : input.all)
        for (const auto& [time, value] : one.points) columns[time].push_back(value);

    MetricSeries result{{}, input.all.empty() ? 60 : input.all[0].period_s};
    for (const auto& [time, values] : columns) {
        // AVG treats missing values as 0.
        set_point(result.points, time,
                  function == "AVG" ? reduce_values("SUM", values) / static_cast<double>(input.all.size())
                                    : reduce_values(function, values));
    }
    return {MathValue::series, 0, {result}};
}

/// The functions that compute each point from itself and the points before it.
MathValue transform_series(std::string_view function, MathValue input) {
    for (MetricSeries& one : input.all) {
        double sum = 0, before = std::nan("");
        std::int64_t time_before = 0;

        for (const auto& [time, value] : std::exchange(one.points, {})) {
            sum += value;
            set_point(one.points, time,
                      function == "ABS"     ? std::fabs(value)
                      : function == "CEIL"  ? std::ceil(value)
                      : function == "FLOOR" ? std::floor(value)
                      : function == "LOG"   ? std::log(value)
                      : function == "LOG10" ? std::log10(value)
                      : function == "DIFF"  ? value - before
                      : function == "RATE"  ? (value - before) / static_cast<double>(time - time_before)
                                            : sum);
            before = value;
            time_before = time;
        }
    }

    return input;
}

MathValue fill_series(MathValue input, const MathValue& filler, const TimeRange& range) {
    const bool repeats = filler.word == "REPEAT", interpolates = filler.word == "LINEAR";
    require_math(filler.kind <= MathValue::series || repeats || interpolates,
                 "FILL fills with a number, a time series, REPEAT or LINEAR.");

    for (MetricSeries& one : input.all) {
        const Datapoints known = one.points;
        for (std::int64_t time = range.first_period(one.period_s); time < range.end_s; time += one.period_s) {
            const auto next = known.lower_bound(time);
            if (next != known.end() && next->first == time) continue;

            if (filler.kind != MathValue::text) {
                set_point(one.points, time, filler.at(0, time).value_or(std::nan("")));
            } else if (next != known.begin() && (repeats || next != known.end())) {
                const auto [since, value] = *std::prev(next);
                const double slope =
                    repeats ? 0 : (next->second - value) / static_cast<double>(next->first - since);
                set_point(one.points, time, value + slope * static_cast<double>(time - since));
            }
        }
    }
    return input;
}

MathValue choose_series(const MathArguments& given) {
    require_math(
        (given.size() == 2 || given.size() == 3) &&
            std::ranges::all_of(given, [](const MathValue& it) { return it.kind <= MathValue::series; }),
        "IF takes a condition and one or two values, each a number or a time series.");

    if (given[0].kind == MathValue::scalar) {
        require_math(given[1].has_series() && given.back().has_series(),
                     "IF with a constant condition chooses between time series.");
        if (given[0].number != 0) return given[1];
        return given.size() == 3 ? given[2] : MathValue{MathValue::series, 0, {MetricSeries()}};
    }

    MathValue result = given[0];
    for (const auto& [time, condition] : std::exchange(result.all[0].points, {})) {
        if (condition != 0)
            set_point(result.all[0].points, time, given[1].at(0, time).value_or(0));
        else if (given.size() == 3)
            set_point(result.all[0].points, time, given[2].at(0, time).value_or(std::nan("")));
    }
    return result;
}

bool is_listed(std::string_view word, std::initializer_list<std::string_view> words) {
    return std::ranges::count(words, word) > 0;
}

/// Parses and evaluates in one pass.
class MathEvaluator {
public:
    MathEvaluator(const std::vector<MathQuery>& queries, const TimeRange& range)
        : queries_(queries), range_(range) {}

    MathValue value_of(const std::string& id) {
        const auto query = std::ranges::find(queries_, id, &MathQuery::id);
        require_math(query != queries_.end(), fmt::format("There is no query with the ID \"{}\".", id));
        if (query->expression.empty()) return {MathValue::series, 0, {query->series}};
        if (const auto known = results_.find(id); known != results_.end()) return known->second;

        require_math(started_.insert(id).second, fmt::format("The expression {} depends on itself.", id));
        const std::string_view outer = std::exchange(rest_, query->expression);
        const std::int32_t outer_period_s = std::exchange(period_s_, query->series.period_s);

        MathValue value = expression(0);
        skip_spaces();
        require_math(rest_.empty(), fmt::format("Unexpected text: {}", rest_));
        require_math(value.has_series(), "The result must be a time series or an array of time series.");

        rest_ = outer;
        period_s_ = outer_period_s;

        for (MetricSeries& one : value.all) {
            one.label =
                value.kind == MathValue::array ? query->series.label + ' ' + one.label : query->series.label;
        }
        return results_[id] = std::move(value);
    }

    /// Counts the size of a value against the limit of work.
    MathValue charged(MathValue value) {
        for (const MetricSeries& one : value.all)
            charge(std::ssize(one.points) + 16 + std::ssize(one.label) / 16);
        return value;
    }

private:
    void charge(std::int64_t points) {
        constexpr std::int64_t max_work = 2'000'000;
        require_math(
            (work_ += points) <= max_work,
            "The expressions process too many datapoints. Use a longer period or a shorter time range.");
    }

    void skip_spaces() { rest_.remove_prefix(std::min(rest_.find_first_not_of(" \t\r\n"), rest_.size())); }

    bool take(std::string_view token) {
        skip_spaces();
        if (!rest_.starts_with(token)) return false;
        rest_.remove_prefix(token.size());
        return true;
    }

    MathValue expression(int min_precedence) {
        constexpr int max_depth = 64;
        require_math(++depth_ <= max_depth, "The expression is nested too deeply.");

        MathValue left = charged(operand());
        for (;;) {
            skip_spaces();
            const auto next = std::ranges::find_if(
                math_operators, [this](const MathOperator& it) { return rest_.starts_with(it.token); });
            if (next == std::end(math_operators) || next->precedence < min_precedence) break;

            take(next->token);
            const MathValue right = expression(next->precedence + (next->token != "^"));
            // One time series is combined with every series of an array.
            if (left.has_series() && right.has_series()) {
                for (const auto& [one, many] :
                     {std::pair<const MathValue*, const MathValue*>(&left, &right), {&right, &left}}) {
                    if (one->kind == MathValue::series)
                        charge(std::ssize(one->all[0].points) * std::ssize(many->all));
                }
            }
            left = charged(apply_operator(next->apply, left, right));
        }

        --depth_;
        return left;
    }

    MathArguments list(std::string_view close) {
        MathArguments items;
        if (take(close)) return items;
        do items.push_back(expression(0));
        while (take(","));
        require_math(take(close), fmt::format("\"{}\" is missing.", close));
        return items;
    }

    MathValue operand() {
        if (take("-")) {
            return apply_operator([](double a, double b) { return a - b; }, {},
                                  expression(unary_minus_precedence));
        }

        if (take("(")) {
            MathValue inner = expression(0);
            require_math(take(")"), "\")\" is missing.");
            return inner;
        }

        if (take("[")) {
            MathValue array{MathValue::array};
            for (const MathValue& item : list("]")) {
                require_math(item.has_series(), "An array can hold only time series.");
                array.all.insert(array.all.end(), item.all.begin(), item.all.end());
            }
            return array;
        }

        for (const std::string_view quote : {"\"", "'"}) {
            if (take(quote)) {
                const std::string text(rest_.substr(0, rest_.find(quote)));
                rest_.remove_prefix(text.size());
                require_math(take(quote), "A closing quote is missing.");
                return {MathValue::text, 0, {}, text};
            }
        }

        if (!rest_.empty() && (rest_[0] == '.' || (rest_[0] >= '0' && rest_[0] <= '9'))) {
            MathValue number;
            const auto read = std::from_chars(rest_.data(), rest_.data() + rest_.size(), number.number);
            require_math(read.ec == std::errc(), fmt::format("Invalid number: {}", rest_));
            rest_.remove_prefix(static_cast<std::size_t>(read.ptr - rest_.data()));
            return number;
        }

        const std::string name(rest_.substr(0, rest_.find_first_not_of(math_name_characters)));
        require_math(!name.empty(), rest_.empty() ? "The expression ends too early."
                                                  : fmt::format("Unexpected text: {}", rest_));
        rest_.remove_prefix(name.size());

        if (name == "REPEAT" || name == "LINEAR") return {MathValue::text, 0, {}, name};
        if (is_listed(name, {"ANOMALY_DETECTION_BAND",
                             "DATE",
                             "DAY",
                             "DB_PERF_INSIGHTS",
                             "DIFF_TIME",
                             "EPOCH",
                             "FIRST",
                             "HOUR",
                             "INSIGHT_RULE_METRIC",
                             "LAMBDA",
                             "LAST",
                             "MINUTE",
                             "MONTH",
                             "REMOVE_EMPTY",
                             "SEARCH",
                             "SELECT",
                             "SERVICE_QUOTA",
                             "SLICE",
                             "SORT",
                             "YEAR"}))
            throw MathError{fmt::format("Riparium does not support {} in metric math.", name), true};
        return take("(") ? call(name, list(")")) : value_of(name);
    }

    MathValue call(const std::string& name, const MathArguments& given) {
        const auto takes = [&](bool holds, std::string_view what) {
            require_math(holds, fmt::format("{} takes {}.", name, what));
        };

        const bool of_series = given.size() == 1 && given[0].has_series();
        if (is_listed(name, {"SUM", "AVG", "MIN", "MAX", "STDDEV", "DATAPOINT_COUNT"})) {
            takes(of_series, "one time series or one array, such as [m1, m2]");
            return aggregate_series(name, given[0]);
        }
        if (is_listed(name, {"ABS", "CEIL", "FLOOR", "LOG", "LOG10", "DIFF", "RATE", "RUNNING_SUM"})) {
            takes(of_series, "one time series or one array");
            return transform_series(name, given[0]);
        }

        if (name == "IF") return choose_series(given);
        if (name == "FILL") {
            takes(given.size() == 2 && given[0].has_series(), "a time series or an array, and a filler");
            for (const MetricSeries& one : given[0].all) {
                charge(std::max<std::int64_t>(0, range_.end_s - range_.first_period(one.period_s)) /
                       one.period_s);
            }
            return fill_series(given[0], given[1], range_);
        }

        if (name == "TIME_SERIES") {
            takes(given.size() == 1 && given[0].kind == MathValue::scalar, "one number");
            return fill_series({MathValue::series, 0, {MetricSeries{{}, period_s_}}}, given[0], range_);
        }
        if (name == "PERIOD") {
            takes(of_series && given[0].kind == MathValue::series, "one time series");
            return {MathValue::scalar, static_cast<double>(given[0].all[0].period_s)};
        }
        if (name == "METRIC_COUNT") {
            takes(of_series, "one array");
            return {MathValue::scalar, static_cast<double>(given[0].all.size())};
        }

        require_math(name == "METRICS",
                     fmt::format("There is no function {}. Function names are in upper case.", name));
        takes(given.empty() || (given.size() == 1 && given[0].kind == MathValue::text),
              "nothing or one string");

        MathValue array{MathValue::array};
        for (const MathQuery& query : queries_) {
            if (query.expression.empty() &&
                (given.empty() || query.id.find(given[0].word) != std::string::npos))
                array.all.push_back(query.series);
        }
        return array;
    }

    static constexpr std::string_view math_name_characters =
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_";
    const std::vector<MathQuery>& queries_;
    const TimeRange range_;
    std::map<std::string, MathValue> results_;
    std::set<std::string> started_;
    std::string_view rest_;      ///< The unread part of the current expression.
    std::int32_t period_s_ = 60; ///< The period of the current expression.
    int depth_ = 0;
    std::int64_t work_ = 0;
};

} // namespace

std::int64_t TimeRange::first_period(std::int32_t period_s) const {
    return period_start(std::max(start_s, end_s - max_periods * period_s), period_s);
}

std::vector<std::vector<MetricSeries>> evaluate_math(const std::vector<MathQuery>& queries,
                                                     const TimeRange& range) {
    MathEvaluator evaluator(queries, range);
    std::vector<std::vector<MetricSeries>> results;

    for (const MathQuery& query : queries) {
        try {
            results.push_back(evaluator.charged(evaluator.value_of(query.id)).all);
        } catch (MathError& error) {
            error.message = fmt::format("Error in expression '{}': {}", query.id, error.message);
            throw;
        }
    }
    return results;
}

} // namespace gateway
