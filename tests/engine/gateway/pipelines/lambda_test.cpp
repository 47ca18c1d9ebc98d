// The decisions and documents of an event source mapping, without a broker or a function.
#include "base/rng.h"
#include "features/pipelines/function.h"
#include "features/pipelines/lambda/event_filter.h"
#include "features/pipelines/lambda/mapping_monitor.h"
#include "features/pipelines/lambda/retry_plan.h"
#include "support/test_program.h"

namespace {

using namespace pipelines;
using std::chrono::milliseconds;

const base::Instant lambda_test_start{std::chrono::hours(1)};

EventRecord order_at(std::int32_t partition, std::int64_t offset, std::size_t value_bytes = 1) {
    return encode_record(
        {{"orders", partition}, offset, 1000 * offset, false, {}, std::string(value_bytes, 'x'), {}});
}

EventBatch orders_up_to(std::int64_t end) {
    EventBatch batch;
    for (std::int64_t offset = 0; offset < end; ++offset) batch.records.push_back(order_at(0, offset));
    return batch;
}

/// Runs a plan whose function fails for the offset `poison`. Returns the steps, with "!" before a discard.
QString steps_with_poison(RetryPolicy policy, std::int64_t poison, bool reports_items) {
    RetryPlan plan(policy);
    plan.start(orders_up_to(4));

    QStringList steps;
    while (!plan.is_done() && steps.size() < 14) {
        const RetryPlan::Step& step = plan.next(0);
        QString text = step.discard ? "!" : "";
        std::vector<bool> failed;
        for (const EventRecord& record : step.records) {
            text += QString::number(record.offset);
            failed.push_back(record.offset == poison);
        }
        steps << text;

        if (!reports_items && text.contains(QString::number(poison))) failed.assign(failed.size(), true);
        if (step.discard)
            plan.on_finished(failed.size());
        else
            plan.on_failed(failed, lambda_test_start);
    }

    return steps.join(' ');
}

bool filter_accepts(const std::string& pattern, std::optional<std::string> value) {
    return EventFilter::parse({pattern}).value().matches(
        {{"orders", 2}, 7, 0, false, {}, std::move(value), {}});
}

AwsResult<Invocation> invoke_locally(FunctionTarget target, const std::stop_token& stop = {}) {
    target.arn = "arn:aws:lambda:eu-west-1:000000000000:function:orders";
    return invoke_function(AwsClient({}, "eu-west-1"), target, "{}", stop);
}

} // namespace

class LambdaTest : public QObject {
    Q_OBJECT
private slots:
    void theEventHasSignedHeadersAndOmitsNulls() {
        const std::vector records{
            encode_record({{"orders", 1}, 5, 99, true, "k", "", {{"h\n", "\x01\xff"}, {"empty", ""}}}),
            encode_record({{"orders", 0}, 7, 98, false, {}, {}, {}})};

        QCOMPARE(build_event({"arn:x", "b:1"}, records),
                 R"({"eventSource":"aws:kafka","eventSourceArn":"arn:x","bootstrapServers":"b:1",)"
                 R"("records":{"orders-0":[)"
                 R"({"topic":"orders","partition":0,"offset":7,"timestamp":98,"timestampType":"CREATE_TIME",)"
                 R"("headers":[]}],)"
                 R"("orders-1":[{"topic":"orders","partition":1,"offset":5,"timestamp":99,)"
                 R"("timestampType":"LOG_APPEND_TIME",)"
                 R"("key":"aw==","value":"","headers":[{"h\u000a":[1,-1]},{"empty":[]}]}]}})");
        QCOMPARE(build_event({{}, "b:1"}, {}),
                 R"({"eventSource":"SelfManagedKafka","bootstrapServers":"b:1","records":{}})");
    }

    void aBatchClosesWhenItIsFullOrItsWindowEnds() {
        Batcher batcher({2, 1 << 20, milliseconds(500)});
        QVERIFY(!batcher.closes_at());

        batcher.add(order_at(0, 0), lambda_test_start);
        QCOMPARE(batcher.closes_at(), lambda_test_start + milliseconds(500));

        batcher.add(order_at(1, 0), lambda_test_start + milliseconds(100));
        batcher.add(order_at(0, 1), lambda_test_start + milliseconds(200));
        QCOMPARE(batcher.closes_at(), lambda_test_start);

        QCOMPARE(offset_ranges(batcher.take().records), "orders-0: 0, orders-1: 0");
        QCOMPARE(batcher.closes_at(), lambda_test_start + milliseconds(700));
    }

    void anEventNeverExceedsTheLimitAndALargerRecordIsAlone() {
        const std::size_t envelope = build_event({}, {}).size();
        for (std::size_t limit = 400; limit < 600; ++limit) {
            Batcher batcher({100, limit, {}});
            for (std::int32_t offset = 0; offset < 12; ++offset)
                batcher.add(order_at(offset % 3, offset, offset == 6 ? 600 : 30), lambda_test_start);

            while (batcher.closes_at()) {
                const EventBatch batch = batcher.take();
                QCOMPARE(batch.too_large, build_event({}, batch.records).size() > envelope + limit);
                QCOMPARE(batch.too_large, offset_ranges(batch.records) == "orders-0: 6");
            }
            QCOMPARE(batcher.buffered_bytes(), 0U);
        }
    }

    void failuresAreRetriedSplitOrDiscarded() {
        QCOMPARE(steps_with_poison({.max_retries = 1, .has_destination = true}, 1, false), "0123 0123 !0123");
        QCOMPARE(steps_with_poison({.max_retries = 1, .has_destination = true}, 1, true), "0123 1 !1");
        QCOMPARE(steps_with_poison({.max_retries = 1, .bisect = true, .has_destination = true}, 1, false),
                 "0123 01 0 1 1 !1 23");
        QCOMPARE(steps_with_poison({.has_destination = true}, 1, true), "0123 1 1 1 1 1 1 1 1 1 1 !1");
    }

    void aRecordThatIsBeingRetriedCountsAsFailedOnceUntilItIsDelivered() {
        RetryPlan plan({.bisect = true});
        MappingMonitor monitor;

        const auto invoke = [&](bool fails) {
            const std::size_t count = plan.next(0).records.size();
            plan.on_failed(std::vector(count, fails), lambda_test_start);
            monitor.add_records(fails ? 0 : static_cast<std::int64_t>(count), 0, plan.failing_records());
        };

        plan.start(orders_up_to(4));
        QCOMPARE(plan.failing_records(), 0);

        for (int attempt = 0; attempt < 26; ++attempt) {
            invoke(true);
            QCOMPARE(monitor.status().failed_records, 4);
        }

        invoke(false);
        QCOMPARE(monitor.status().failed_records, 3);

        while (!plan.is_done()) invoke(false);
        QCOMPARE(monitor.status().failed_records, 0);
        QCOMPARE(monitor.status().delivered_records, 4);
    }

    void nothingIsDiscardedWithoutADestination() {
        QCOMPARE(steps_with_poison({.max_retries = 0, .max_record_age_s = 60}, 1, true),
                 "0123 1 1 1 1 1 1 1 1 1 1 1 1 1");
    }

    void anUnavailableFunctionCostsNoAttemptAndTheBackOffIsLimited() {
        RetryPlan plan({.max_retries = 0, .has_destination = true});
        plan.start(orders_up_to(1));
        plan.on_unavailable(lambda_test_start);
        QCOMPARE(plan.not_before(), lambda_test_start + milliseconds(100));
        for (int i = 0; i < 100; ++i) plan.on_unavailable(lambda_test_start);
        QCOMPARE(plan.not_before(), lambda_test_start + milliseconds(5000));
        QVERIFY(!plan.next(0).discard);
    }

    void onlyExpiredRecordsGoToTheDestination() {
        RetryPlan plan({.max_record_age_s = 60, .has_destination = true});
        plan.start(orders_up_to(4));
        QCOMPARE(plan.next(62'000).discard, DiscardReason::record_age_exceeded);
        QCOMPARE(offset_ranges(plan.next(62'000).records), "orders-0: 0-1");
        plan.on_finished(2);
        QVERIFY(!plan.next(62'000).discard);
        QCOMPARE(offset_ranges(plan.next(62'000).records), "orders-0: 2-3");
    }

    void theCommittedOffsetIsAlwaysTheFirstUnfinishedOne() {
        base::Rng rng(1);
        Batcher batcher({5, 1 << 20, {}});
        RetryPlan plan({.max_retries = 1, .bisect = true, .has_destination = true});
        std::map<std::int32_t, std::set<std::int64_t>> unfinished;
        std::map<std::int32_t, std::int64_t> ends;

        for (int turn = 0; turn < 3000; ++turn) {
            const auto partition = static_cast<std::int32_t>(rng.below(3));
            if (rng.chance(1, 100)) {
                batcher.revoke({"orders", partition});
                plan.revoke({"orders", partition});
                unfinished.erase(partition);
                ends.erase(partition);
            } else if (rng.chance(1, 10)) {
                batcher.skip({"orders", partition}, ends[partition]++);
            } else if (rng.chance(2, 5)) {
                unfinished[partition].insert(ends[partition]);
                batcher.add(order_at(partition, ends[partition]++), lambda_test_start);
            } else if (plan.is_done()) {
                if (batcher.closes_at()) plan.start(batcher.take());
            } else {
                const RetryPlan::Step& step = plan.next(0);
                std::vector<bool> failed;
                for (const EventRecord& record : step.records) {
                    failed.push_back(!step.discard && rng.chance(1, 3));
                    if (!failed.back())
                        QCOMPARE(unfinished[record.partition.partition].erase(record.offset), 1U);
                }
                step.discard ? plan.on_finished(failed.size()) : plan.on_failed(failed, lambda_test_start);
            }

            Offsets expected;
            for (const auto& [number, end] : ends)
                expected[{"orders", number}] = unfinished[number].empty() ? end : *unfinished[number].begin();
            QCOMPARE(batcher.committable(plan.unfinished()), expected);
        }
    }

    void aPartialResponseMustNameRecordsOfTheBatch() {
        const EventBatch batch = orders_up_to(2);
        const auto failures = [&](std::string_view text) {
            return parse_batch_item_failures(text, batch.records);
        };

        for (const char* none :
             {"", "null\n", "{}", R"({"batchItemFailures":null})", R"({"batchItemFailures":[]})"})
            QCOMPARE(failures(none).value(), std::vector({false, false}));
        QCOMPARE(failures(R"({"batchItemFailures":[{"itemIdentifier":{"partition":"orders-0","offset":1}}]})")
                     .value(),
                 std::vector({false, true}));

        for (const char* garbage :
             {"<html>", "[]", R"({"batchItemFailures":1})", R"({"batchItemFailures":[1]})",
              R"({"batchItemFailures":[{"itemIdentifier":{"partition":"orders-0"}}]})",
              R"({"batchItemFailures":[{"itemIdentifier":{"partition":"orders-0","offset":2}}]})"})
            QVERIFY2(!failures(garbage), garbage);
    }

    void filtersFollowEventBridge() {
        const std::string value = R"({"s":"Hello.png","n":5,"z":null,"a":[1,{"b":true}],"ip":"10.0.1.9"})";
        for (const auto& [matching, other] : std::initializer_list<std::pair<std::string, std::string>>{
                 {R"("s":["x","Hello.png"])", R"("s":["hello.png"])"},
                 {R"("n":[5.0],"z":[null])", R"("n":["5"])"},
                 {R"("s":[{"prefix":"He"}])", R"("n":[{"prefix":""}])"},
                 {R"("s":[{"suffix":{"equals-ignore-case":".PNG"}}])", R"("s":[{"suffix":".PNG"}])"},
                 {R"("s":[{"equals-ignore-case":"hello.PNG"}])", R"("s":[{"equals-ignore-case":"hello"}])"},
                 {R"("s":[{"wildcard":"H*l*.png"}])", R"("s":[{"wildcard":"Hello*o.png"}])"},
                 {R"("n":[{"numeric":[">",0,"<=",5]}])", R"("n":[{"numeric":[">",5]}])"},
                 {R"("n":[{"anything-but":[1,2]}])", R"("n":[{"anything-but":5}])"},
                 {R"("s":[{"anything-but":{"prefix":"x"}}])", R"("missing":[{"anything-but":"x"}])"},
                 {R"("missing":{"x":[{"exists":false}]})", R"("missing":[{"exists":true}])"},
                 {R"("a":{"b":[true]})", R"("a":[2])"},
                 {R"("ip":[{"cidr":"10.0.0.0/23"}])", R"("ip":[{"cidr":"10.0.0.0/24"}])"},
                 {R"("$or":[{"n":[1]},{"a":[1]}])", R"("$or":[{"n":[1]},{"a":[5]}])"}}) {
            QVERIFY2(filter_accepts(R"({"value":{)" + matching + "}}", value), matching.c_str());
            QVERIFY2(!filter_accepts(R"({"value":{)" + other + "}}", value), other.c_str());
        }
    }

    void aValueOfAnotherKindIsFilteredByItsMetadataOnly() {
        QVERIFY(!filter_accepts(R"({"value":["a"]})", "b"));
        QVERIFY(!filter_accepts(R"({"value":["a"]})", std::nullopt));
        QVERIFY(filter_accepts(R"({"value":["a"]})", "{}"));
        QVERIFY(filter_accepts(R"({"value":["a"]})", "\xff"));
        QVERIFY(filter_accepts(R"({"value":{"n":[1]},"partition":[2]})", "text"));
        QVERIFY(!filter_accepts(R"({"value":{"n":[1]},"partition":[3]})", "text"));
    }

    void invalidPatternsAreRejected() {
        for (const char* pattern :
             {"", "[]", R"({"a":1})", R"({"a":[]})", R"({"a":[[1]]})", R"({"a":[{"like":"x"}]})",
              R"({"a":[{"numeric":["!",1]}]})", R"({"a":[{"cidr":"10.0.0.0/33"}]})", R"({"$or":{"a":[1]}})",
              R"({"$or":[1]})", R"({"$or":[{"a":1}]})", R"({"headers":{"a":[1]}})",
              R"({"$or":[{"headers":[1]}]})"})
            QVERIFY2(!EventFilter::parse({pattern}), pattern);
    }

    void failedBatchesOutlastSuccessfulOnesWithinTheMemoryLimit() {
        MappingMonitor monitor;
        for (int i = 0; i < 3; ++i)
            monitor.add_batch({.offsets = "same", .error = "failed"}, {"event", {}, {}});
        QCOMPARE(monitor.status().batches.size(), 1U);

        for (int i = 0; i < 200; ++i) monitor.add_batch({}, {});
        QCOMPARE(monitor.status().batches.size(), MappingMonitor::max_batches);
        QCOMPARE(monitor.content(1)->event, "event");

        for (int i = 0; i < 7; ++i) {
            monitor.add_batch({.offsets = std::to_string(i), .error = "failed"},
                              {std::string(6 << 20, 'x'), {}, {}});
        }
        QVERIFY(!monitor.content(203));
        QVERIFY(monitor.content(204));
        QVERIFY(monitor.content(208));
    }

    void aCommandThatFailsOrHangsIsAFunctionError() {
        const Invocation echoed =
            *invoke_locally({.command = "cat; echo $AWS_LAMBDA_FUNCTION_NAME $AWS_REGION >&2"});
        QCOMPARE(echoed.payload + echoed.function_error + echoed.log, "{}orders eu-west-1\n");
        VERIFY_CONTAINS(invoke_locally({.command = "kill -9 $$"})->payload, "Runtime.ExitError");
        const Invocation hung = *invoke_locally({.command = "exec sleep 600", .timeout = milliseconds(20)});
        QCOMPARE(hung.function_error, "Unhandled");
        VERIFY_CONTAINS(hung.payload, "Sandbox.Timedout");
    }

    void aFunctionThatIsBlockedOrUnreachableIsNotRun() {
        QCOMPARE(invoke_locally({.command = "true", .blocked = "Not approved."}).error().message,
                 "Not approved.");
        QVERIFY(!invoke_locally({.url = "http://127.0.0.1:1/"}));
    }
};

RIPARIUM_TEST(LambdaTest)
#include "lambda_test.moc"
