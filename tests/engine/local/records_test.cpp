// Scans records on a running cluster through the session API, in every order and by key.

#include "api/commands/lifecycle_commands.h"
#include "engine/local/watcher.h"
#include "serde/filter.h"
#include "session/local/embedded_cluster.h"
#include "support/test_program.h"

#include <algorithm>

using namespace cluster_test;

class RecordsTest : public QObject {
    Q_OBJECT

    static constexpr std::int64_t live = 1'700'000'000'000;

    static void write(Watcher& watch, std::int32_t partition, std::int64_t time, const char* key,
                      const char* value) {
        api::ProduceRecord command = record("orders", key, value);
        command.partition = partition;
        command.timestamp_ms = time;
        const auto response = watch.ask(cluster_test::produce(command));
        VERIFY_HOLDS(response, api::ProduceResponse);
        QVERIFY(!response.get<api::ProduceResponse>().failure);
    }

    /// The values of one page, in the order received.
    static std::vector<std::string> read(Watcher& watch, api::ScanRecords scan) {
        watch.records.clear();
        scan.topic = "orders";
        const auto response = watch.ask(std::move(scan));
        std::vector<std::string> values;
        if (is<api::RecordsResponse>(response) && !response.get<api::RecordsResponse>().failure) {
            for (const api::Record& entry : watch.records)
                values.emplace_back(base::as_text(entry.value->bytes()));
        }
        return values;
    }

private slots:
    void records_of_six_partitions_are_returned_in_the_requested_order() {
        local::EmbeddedCluster session(*api::preset("ha"), {});
        Watcher watch(session);
        VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Done);
        VERIFY_HOLDS(watch.ask(create(topic("orders", 6))), api::Done);
        std::vector<std::string> written;
        for (int i = 0; i < 30; ++i) { // Partition 5 stays empty.
            written.push_back("live " + std::to_string(i));
            write(watch, i % 5, live + i, i % 5 < 3 ? "same" : "not the same", written.back().c_str());
        }
        write(watch, 2, 1, "replay", "old into live");
        write(watch, 5, 2, "replay", "old alone");

        api::ScanRecords scan;
        scan.limit = 9;
        scan.start = api::FromOldest{api::RecordOrder::time};
        std::vector<std::string> expected(written.begin(), written.begin() + 7);
        expected.insert(expected.begin(), {"old into live", "old alone"});
        QCOMPARE(read(watch, scan), expected);
        scan.start = api::FromTime{live + 4};
        QCOMPARE(read(watch, scan), std::vector(written.begin() + 4, written.begin() + 13));
        scan.start = api::FromNewest{api::RecordOrder::time};
        QCOMPARE(read(watch, scan), std::vector(written.end() - 9, written.end()));

        scan.limit = 10;
        scan.start = api::FromNewest{};
        // This record was written last, despite its timestamp.
        QCOMPARE(read(watch, scan).back(), std::string("old into live"));
        scan.limit = 12;
        const auto last = read(watch, scan);
        QCOMPARE(last.size(), std::size_t{12});
        QCOMPARE(std::ranges::count(last, "old into live"), 1);
        QCOMPARE(std::ranges::count(last, "old alone"), 1);

        scan.limit = 500;
        scan.start = api::FromOldest{};
        scan.key = record("orders", "same", "").key;
        QCOMPARE(read(watch, scan).size(), std::size_t{18}); // Exact matches only, from three partitions.
    }
    void a_profile_covers_all_partitions_and_more_records_than_a_page() {
        local::EmbeddedCluster session(*api::preset("dev"), {});
        Watcher watch(session);
        VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Done);
        VERIFY_HOLDS(watch.ask(create(topic("orders", 3))), api::Done);

        api::ProduceRecords many;
        for (int i = 0; i < 3000; ++i) {
            api::ProduceRecord& one =
                many.records.emplace_back(record("orders", i % 3 == 0 ? "rare" : "hot", "12345"));
            one.partition = i % 3 == 0 ? 0 : 2;
            if (i >= 2990) one.value.reset();
        }

        VERIFY_HOLDS(watch.ask(std::move(many)), api::ProduceResponse);
        VERIFY_HOLDS(watch.ask(api::DeleteRecords{"orders", 0, 500}), api::Done);

        api::ProfileTopic command{{"orders"}, {.wants_fields = true}};
        const auto response = watch.ask(command).get<api::ProfileResponse>();
        QVERIFY(!response.scan.failure);
        QCOMPARE(response.coverage.records, 2500);
        QCOMPARE(response.result->matches, 2500);
        QCOMPARE(response.result->fields.at(0).top.at(0).count, 2000);
        QCOMPARE(response.result->fields.at(1).types.at(1).count, 10);

        command.sample_records = 500;
        QCOMPARE(watch.ask(command).get<api::ProfileResponse>().coverage.unsampled, 2000);
        QCOMPARE(watch.profiled->fields.at(0).top.at(0).count, 400);

        QVERIFY(watch.ask(api::ProfileTopic{{"absent"}}).get<api::ProfileResponse>().scan.failure);
        VERIFY_HOLDS(watch.ask(api::ProfileTopic{{"orders"}, {.split_by = "nothing"}}), api::Failed);
    }
    void a_profile_follows_new_records_until_it_is_cancelled() {
        local::EmbeddedCluster session(*api::preset("dev"), {});
        Watcher watch(session);
        VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Done);
        VERIFY_HOLDS(watch.ask(create(topic("orders", 3))), api::Done);
        write(watch, 0, live, "a", "1");

        const api::RequestId id =
            session.submit(api::ProfileTopic{{"orders"}, {.wants_partial_results = true}, {}, true});
        for (int count = 1; count < 4; ++count) {
            QVERIFY(watch.wait_for([&] { return watch.profiled && watch.profiled->matches == count; }));
            write(watch, count % 3, live, "a", "1");
        }

        VERIFY_HOLDS(watch.ask(api::CancelScan{id}), api::Done);
        QVERIFY(watch.wait_for([&] { return watch.finished.contains(id); }));
        QVERIFY(watch.finished.at(id).get<api::ProfileResponse>().scan.cancelled);
    }
    void a_profile_does_not_count_transaction_markers() {
        local::EmbeddedCluster session(*api::preset("dev"), {});
        Watcher watch(session);
        VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Done);
        VERIFY_HOLDS(watch.ask(create(topic("orders", 3))), api::Done);

        const api::ProducerPlan plan{
            .topic = "orders", .rate = 500, .delivery = api::Delivery::transactional};
        VERIFY_HOLDS(watch.ask(api::StartLoadGenerators{"writer", plan}), api::Done);
        const auto writer = [&] { return watch.applications.begin()->second; };
        QVERIFY(watch.wait_for([&] { return !watch.applications.empty() && writer().acknowledged > 0; }));

        VERIFY_HOLDS(watch.ask(api::ControlLoadGenerator{writer().id, api::LoadGeneratorAction::stop}),
                     api::Done);
        QVERIFY(watch.wait_for([&] { return api::has_ended(writer().state); }));

        // The last commit is acknowledged before its markers are written.
        const auto profile = [&] {
            return watch.ask(api::ProfileTopic{{"orders"}}).get<api::ProfileResponse>();
        };
        QTRY_COMPARE(profile().result->records, writer().acknowledged);

        const auto response = profile();
        QCOMPARE_GT(response.coverage.records, response.result->records);
        QCOMPARE(response.coverage.unread, 0);
    }
    void a_job_writes_nothing_if_the_topic_would_reject_a_later_record() {
        local::EmbeddedCluster session(*api::preset("dev"), {});
        Watcher watch(session);
        VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Done);
        VERIFY_HOLDS(watch.ask(create(topic("orders", 1))), api::Done);

        api::ProduceRecords first{.records = {record("orders", "k", "v")}, .job = 1};
        first.checked.add(1, 2, true, {});
        first.checked.add(2, 2 << 20, true, {});

        const auto response = watch.ask(std::move(first)).get<api::ProduceResponse>();
        QCOMPARE(response.done, 0);
        VERIFY_CONTAINS(response.failure.value().detail, "Record 2: its 2097152 bytes exceed");
    }
    void bulk_produced_records_can_be_counted_by_time_and_filtered_by_field() {
        local::EmbeddedCluster session(*api::preset("dev"), {});
        Watcher watch(session);
        VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Done);
        VERIFY_HOLDS(watch.ask(create(topic("orders", 3))), api::Done);
        api::ProduceRecords many;
        for (int i = 0; i < 100; ++i) {
            const std::string text = std::to_string(i);
            many.records.push_back(record("orders", text.c_str(), ("{\"total\":" + text + "}").c_str()));
            many.records.back().timestamp_ms = live + i * 10;
        }
        const auto written = watch.ask(std::move(many));
        VERIFY_HOLDS(written, api::ProduceResponse);
        QCOMPARE(written.get<api::ProduceResponse>().done, 100);

        // The sample of a period is its end, and not that of the topic.
        const api::ScanRecords period{
            .topic = "orders", .start = api::FromTime{live + 200}, .until_ms = live + 499};
        VERIFY_HOLDS(watch.ask(api::ProfileTopic{period, {}, 40}), api::ProfileResponse);
        QCOMPARE(watch.profiled->histogram.counts.size(), 59U);
        QCOMPARE(watch.profiled->matches, 30);
        QCOMPARE(watch.profiled->first_ms, live + 200);

        auto filter = serde::Filter::parse("$.total >= 97 || $.total == 3");
        api::ScanRecords scan;
        scan.start = api::FromOldest{};
        scan.where = std::make_shared<const serde::Filter>(std::move(std::get<serde::Filter>(filter)));
        QCOMPARE(read(watch, scan), (std::vector<std::string>{"{\"total\":3}", "{\"total\":97}",
                                                              "{\"total\":98}", "{\"total\":99}"}));
    }
};

RIPARIUM_TEST(RecordsTest)
#include "records_test.moc"
