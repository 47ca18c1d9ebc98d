// Generates a scenario's input, writes it to a cluster, and reads it back with the auditor.

#include "api/commands/lifecycle_commands.h"
#include "api/commands/schema_conversions.h"
#include "engine/local/watcher.h"
#include "features/scenarios/audit/auditor.h"
#include "features/scenarios/audit/comparison/used_ids.h"
#include "features/scenarios/audit/input_feed.h"
#include "features/scenarios/audit/input_source.h"
#include "serde/templates/built_in_templates.h"
#include "session/local/embedded_cluster.h"
#include "support/test_program.h"

class InputFeedTest : public QObject {
    Q_OBJECT

    static scenarios::InputSource source_of(api::ResolvedTemplate source) {
        const auto id = scenarios::RecordField::parse("$.id");
        return scenarios::InputSource::create(std::move(source), {"orders", 6, id, 500, true}).value();
    }
    static std::string second_value(api::ResolvedTemplate source) {
        return std::string(base::as_text(*source_of(std::move(source)).next_batch(2, 0).value()[1].value));
    }

private slots:
    void each_template_gets_unique_ids() {
        const std::pair<std::string, std::string> cases[] = {
            {R"({"id":"{{sequence}}-x"})", R"({"id":"501-x"})"},
            {R"({"id":{{random 1 9}} })", R"({"id":501 })"},
            {R"({"id":"order-7"})", R"({"id":"order-501"})"},
        };
        for (const auto& [text, expected] : cases)
            QCOMPARE(second_value({{.value = {.text = text}}}), expected);
    }

    void samples_of_a_schema_get_unique_ids() {
        api::SchemaResponse schema;
        schema.schema.id = 1;
        schema.source.text =
            R"({"type":"record","name":"Order","fields":[{"name":"id","type":["null","int"]}]})";

        const auto expected = api::to_encoder(schema)->encode(R"({"id":501})");
        QCOMPARE(second_value({{.value = {.subject = "orders-value", .is_sample = true}}, {}, schema}),
                 std::string(base::as_text(*expected)));
    }

    void keys_repeat_and_keep_their_partitions() {
        auto source = source_of({serde::sample_orders(scenarios::InputSource::sample_key_count(6))});
        const auto pair = source.next_batch(2, 0).value();
        QCOMPARE(pair[0].key, pair[1].key);
        QVERIFY(source.next_batch(1, 0, 6));

        std::map<std::string, std::int32_t> by_key;
        std::set<std::int32_t> used;
        for (const serde::RecordDraft& it : source.next_batch(1000, 0).value()) {
            QCOMPARE(by_key.emplace(base::as_text(*it.key), *it.partition).first->second, *it.partition);
            used.insert(*it.partition);
        }
        QCOMPARE(std::ssize(used), 7);
    }

    void ids_follow_earlier_runs_in_the_range_of_their_job() {
        base::Rng rng(1);
        scenarios::UsedIds used;
        used.add("order-250000");
        used.add("800000000");
        QCOMPARE(used.first_free(0, 2, rng), 300'001);
        QCOMPARE(used.first_free(1, 2, rng), 800'100'001);
    }

    void only_inputs_that_could_be_read_need_outputs() {
        api::SessionClient session(
            std::unique_ptr<api::Session>(new local::EmbeddedCluster(*api::preset("single"), {})));
        QVERIFY(session.request(api::StartCluster{}));
        QVERIFY(session.request(cluster_test::create(cluster_test::topic("orders", 1))));

        const auto should_continue = [] { return true; };
        std::vector<const char*> rows;
        const auto list = [&](const std::string&, const scenarios::Auditor::LineSink& sink) {
            for (const char* id : rows) (void)sink(id);
            return base::Result<void, api::Text>();
        };
        scenarios::Auditor auditor(session, {.input_topic = "orders", .list_outputs = "rows"}, list,
                                   should_continue);
        QVERIFY(auditor.open());
        const auto opened = scenarios::InputFeed::open(session, {.topic = "orders"}, should_continue);
        QVERIFY2(opened, opened.error().english().c_str());
        scenarios::InputFeed& feed = **opened;

        // 1 is skipped, 2 and 4 are lost, 5 and 6 are deleted unread, 8 is repeated and 9 is aborted.
        QVERIFY(feed.burst(2));
        const scenarios::PartitionOffsets first_compared{{0, 1}};
        QVERIFY(auditor.begin(first_compared));
        QVERIFY(feed.burst(6));
        QVERIFY(auditor.expect_deletion({{0, 4}}, {{0, 6}}));
        QVERIFY(session.wait_for(api::DeleteRecords{"orders", 0, 6}));

        using enum scenarios::BadRecordStep::Kind;
        for (const auto kind : {duplicate, aborted, corrupt}) QVERIFY(feed.write_bad(kind));
        QTRY_COMPARE_GT_WITH_TIMEOUT(auditor.record_ends("orders")->at(0), 10, 60'000);

        rows = {"3", "7", "8", "8", "9"};
        const auto found = auditor.await_outputs({}, {});
        QVERIFY2(found, found.error().english().c_str());
        QCOMPARE(found->inputs, 5);
        QCOMPARE(found->excused, 2);
        QCOMPARE(found->missing.count, 2);
        QCOMPARE(found->missing.samples[0].input->offset, 1);
        QCOMPARE(found->duplicated.count, 0);
        QCOMPARE(found->aborted.count, 1);

        auditor.advance();
        feed.resume();
        QTRY_COMPARE_GT_WITH_TIMEOUT(auditor.end_offsets("orders")->at(0), 12, 60'000);
        QVERIFY(feed.pause());
        QCOMPARE(auditor.compare()->missing.count, auditor.end_offsets("orders")->at(0) - 12);
    }
};

RIPARIUM_TEST(InputFeedTest)
#include "input_feed_test.moc"
