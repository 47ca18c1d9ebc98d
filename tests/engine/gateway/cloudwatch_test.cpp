// The parts of CloudWatch that need no cluster: CBOR, metric math, alarm rules and the lag of pipelines.
#include "aws/gateway/cloudwatch/alarm_rule.h"
#include "aws/gateway/cloudwatch/cbor.h"
#include "aws/gateway/cloudwatch/metric_history.h"
#include "support/test_program.h"

#include <fmt/ranges.h>

#ifndef Q_MOC_RUN
namespace {

/// Returns the JSON of {"a": ITEM}, or "invalid".
std::string decoded_cbor_item(const QByteArray& hex) {
    const auto object = gateway::parse_cbor(QByteArray::fromHex("a16161" + hex).toStdString());
    return object ? base::json_text(object->at("a")) : "invalid";
}

/// Evaluates over four minutes, in which m1 is 30 20 0 0 and m2 is 20 - 20 -. A dash is a missing value.
std::string math_result(const std::string& expression) {
    try {
        const auto results =
            gateway::evaluate_math({{"e", expression},
                                    {"m1", "", {"one", 60, {{0, 30}, {60, 20}, {120, 0}, {180, 0}}}},
                                    {"m2", "", {"two", 60, {{0, 20}, {120, 20}}}},
                                    {"twice", "2 * m1"}},
                                   {0, 240});

        std::vector<std::string> values;
        for (const gateway::MetricSeries& series : results[0]) {
            for (const int time : {0, 60, 120, 180})
                values.push_back(series.points.contains(time) ? fmt::to_string(series.points.at(time)) : "-");
        }
        return fmt::format("{}", fmt::join(values, " "));
    } catch (const gateway::MathError& error) {
        return error.is_unsupported ? "unsupported" : error.message;
    }
}

/// `datapoints` has five characters, oldest first: X breaches, 0 does not and - is missing. Returns the state
/// for each kind of TreatMissingData: A is ALARM, O is OK, I is INSUFFICIENT_DATA and = is unchanged.
std::string alarm_states(std::string_view datapoints, int datapoints_to_alarm) {
    std::string states;
    for (const char* missing : {"missing", "ignore", "breaching", "notBreaching"}) {
        const auto rule = gateway::AlarmRule::parse({{"Namespace", "n"},
                                                     {"MetricName", "m"},
                                                     {"Statistic", "Sum"},
                                                     {"Period", 300},
                                                     {"EvaluationPeriods", 3},
                                                     {"DatapointsToAlarm", datapoints_to_alarm},
                                                     {"Threshold", 1},
                                                     {"ComparisonOperator", "GreaterThanThreshold"},
                                                     {"TreatMissingData", missing}});

        const gateway::TimeRange range = rule.range(1'000'003);
        gateway::Datapoints points;
        for (std::int64_t start = range.start_s; const char point : datapoints) {
            if (point != '-') points[start] = point == 'X' ? 2 : 1;
            start += 300;
        }

        const api::AlarmState from_ok = rule.evaluate(points, range, api::AlarmState::ok).state;
        states += from_ok != rule.evaluate(points, range, api::AlarmState::alarm).state
                      ? '='
                      : "IOA"[static_cast<int>(from_ok)];
    }

    return states;
}

pipelines::PipelineStatus lagging_mapping(const std::string& function, std::int64_t lag) {
    return {.kind = "mapping",
            .region = "us-east-1",
            .state = "Enabled",
            .target = "arn:aws:lambda:us-east-1:000000000000:function:" + function,
            .lag = lag};
}

} // namespace
#endif

class CloudWatchTest : public QObject {
    Q_OBJECT
private slots:
    void cbor_items_are_decoded_as_in_rfc_8949() {
        const std::pair<const char*, const char*> items[] = {{"1903e8", "1000"},
                                                             {"3903e7", "-1000"},
                                                             {"1bffffffffffffffff", "18446744073709551615"},
                                                             {"f93e00", "1.5E0"},
                                                             {"f9c400", "-4E0"},
                                                             {"fa47c35000", "1E5"},
                                                             {"f97c00", "\"Infinity\""},
                                                             {"f97e00", "\"NaN\""},
                                                             {"f7", "null"},
                                                             {"c11a514b67b0", "1363896240"},
                                                             {"4401020304", "\"AQIDBA==\""},
                                                             {"7f657374726561646d696e67ff", "\"streaming\""},
                                                             {"9f018202039f0405ffff", "[1,[2,3],[4,5]]"},
                                                             {"bf6162f5ff", "{\"b\":true}"}};
        for (const auto& [hex, json] : items) QCOMPARE(decoded_cbor_item(hex), json);
    }

    void malformed_cbor_is_rejected() {
        for (const char* hex : {"", "19", "0101", "1c", "1f", "ff", "f0", "9f01", "7f01ff", "7f7fffff",
                                "a10101", "bf6162ff", "c201", "c160", "3bffffffffffffffff",
                                "9bffffffffffffffff", "bbffffffffffffffff", "7bffffffffffffffff"})
            FOR_CASE(hex, QCOMPARE(decoded_cbor_item(hex), "invalid"));
        for (const char* nested : {"81", "9f", "c1", "a16161"})
            QCOMPARE(decoded_cbor_item(QByteArray(nested).repeated(100'000) + "01"), "invalid");
    }

    void cbor_responses_tag_their_times() {
        QCOMPARE(QByteArray::fromStdString(
                     gateway::to_cbor({{"Timestamps", base::JsonArray(1, 1.5)}, {"n", -1000}}))
                     .toHex(),
                 "a26a54696d657374616d707381c1fb3ff8000000000000616e3903e7");
    }

    void metric_math_follows_the_user_guide() {
        const std::pair<const char*, const char*> cases[] = {{"m1 + m2", "50 20 20 0"},
                                                             {"m1 / m2", "1.5 - 0 -"},
                                                             {"1 + 2 * -m2 ^ 2 / 100", "-7 - -7 -"},
                                                             {"m1 - 5 - 5", "20 10 -10 -10"},
                                                             {"(m1 < m2)", "0 0 1 0"},
                                                             {"m1 > 15 AND m2 > 15", "1 0 0 0"},
                                                             {"m1 >= 30 || m2", "1 0 1 0"},
                                                             {"twice + twice", "120 80 0 0"},
                                                             {"SUM(METRICS())", "50 20 20 0"},
                                                             {"AVG([m1, m2])", "25 10 10 0"},
                                                             {"MIN([m1, m2])", "20 20 0 0"},
                                                             {"m2 / MAX(m1) * 3", "2 - 2 -"},
                                                             {"METRICS(\"2\") / 10", "2 - 2 -"},
                                                             {"FILL(m2, 1)", "20 1 20 1"},
                                                             {"FILL(m2, m1)", "20 20 20 0"},
                                                             {"FILL(m1 / m2, REPEAT)", "1.5 1.5 0 0"},
                                                             {"FILL(m1 / m2, LINEAR)", "1.5 0.75 0 -"},
                                                             {"IF(m1, m2, 5)", "20 0 5 5"},
                                                             {"IF(m1 < 25, m1)", "- 20 0 0"},
                                                             {"RATE(m1) * PERIOD(m1)", "- -10 -20 0"},
                                                             {"ABS(DIFF(m1))", "- 10 20 0"},
                                                             {"TIME_SERIES(7)", "7 7 7 7"},
                                                             {"SEARCH('x', 'Sum')", "unsupported"}};
        for (const auto& [expression, values] : cases) QCOMPARE(math_result(expression), values);
    }

    void an_invalid_or_costly_expression_is_an_error() {
        const std::pair<std::string, const char*> cases[] = {{"m1 +", "ends too early"},
                                                             {"m3", "no query"},
                                                             {"e + 1", "depends on itself"},
                                                             {"SUM(m1)", "must be a time series"},
                                                             {"sum(m1)", "no function"},
                                                             {"SUM(m1, m2)", "takes one"},
                                                             {"m1 m2", "Unexpected"},
                                                             {"[m1] + [m2]", "two arrays"},
                                                             {std::string(2000, '('), "too deeply"},
                                                             {std::string(2000, '-'), "too deeply"}};
        for (const auto& [expression, error] : cases) VERIFY_CONTAINS(math_result(expression), error);

        std::vector<gateway::MathQuery> doubling{{"e0", "", {"m", 60, {{0, 1}}}}};
        for (int i = 1; i < 40; ++i)
            doubling.push_back({fmt::format("e{}", i), fmt::format("[e{0}, e{0}]", i - 1)});
        QVERIFY_THROWS_EXCEPTION(gateway::MathError, gateway::evaluate_math(doubling, {0, 60}));
    }

    void missing_data_is_treated_as_in_the_tables_of_the_user_guide() {
        QCOMPARE(alarm_states("0-X-X", 3), "OOOO");
        QCOMPARE(alarm_states("0----", 3), "OOOO");
        QCOMPARE(alarm_states("-----", 3), "I=AO");
        QCOMPARE(alarm_states("0XX-X", 3), "AAAA");
        QCOMPARE(alarm_states("--X--", 3), "A=AO");
        QCOMPARE(alarm_states("----X", 3), "==AO");

        QCOMPARE(alarm_states("0-X-X", 2), "AAAA");
        QCOMPARE(alarm_states("00X0X", 2), "AAAA");
        QCOMPARE(alarm_states("0-X--", 2), "OOAO");
        QCOMPARE(alarm_states("----0", 2), "OOAO");
        QCOMPARE(alarm_states("---X-", 2), "A=AO");
    }

    void pipelines_publish_their_lag_by_function_and_by_stream() {
        gateway::MetricHistory history;
        const pipelines::PipelineStatus stream{.kind = "firehose",
                                               .id = "archive",
                                               .region = "eu-west-1",
                                               .state = "ACTIVE",
                                               .source = "arn",
                                               .lag = 9};
        pipelines::PipelineStatus disabled = lagging_mapping("idle", 1);
        disabled.state = "Disabled";

        history.record(
            60, {lagging_mapping("billing", 4), lagging_mapping("billing:live", 30), stream, disabled});
        history.record(61, {lagging_mapping("billing", 10)});

        const gateway::CloudWatchMetric lag{
            "AWS/Lambda", "OffsetLag", {gateway::MetricDimension{"FunctionName", "billing"}}};
        QCOMPARE(history.metrics("us-east-1"), std::vector{lag});
        QCOMPARE(history.metrics("eu-west-1").at(0).dimension("DeliveryStreamName"), "archive");
        const gateway::MetricQuery average{.statistic = "Average", .period_s = 60};
        QCOMPARE(gateway::period_statistics(history.samples("", lag), average, {0, 120}),
                 (gateway::Datapoints{{60, 20}}));
    }

    void the_lag_history_is_bounded() {
        using History = gateway::MetricHistory;
        History history;

        std::vector<pipelines::PipelineStatus> many;
        while (many.size() <= History::max_series)
            many.push_back(lagging_mapping(std::to_string(many.size()), 1));
        history.record(0, many);
        QCOMPARE(history.metrics("").size(), History::max_series);

        history.record(100, {lagging_mapping("new", 1)});
        QCOMPARE(history.metrics("").size(), History::max_series);

        history.record(History::retention_s, {});
        QCOMPARE(history.metrics("").size(), 1U);
    }
};

RIPARIUM_TEST(CloudWatchTest)
#include "cloudwatch_test.moc"
