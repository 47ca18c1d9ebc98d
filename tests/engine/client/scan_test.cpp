#include "kafka/records/control.h"
#include "serde/filter.h"
#include "support/scan_browser.h"
#include "support/test_program.h"

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/steady_timer.hpp>

using namespace std::chrono_literals;
using client::Scan;
using client::ScanPage;
using client::ScanQuery;
using test_support::Browser;
using test_support::ScriptedCluster;
using Start = ScanQuery::Start;

namespace {

ScanQuery from(Start start, std::int64_t value = 0) {
    ScanQuery query;
    query.start = start;
    query.start_value = value;
    return query;
}

std::vector<std::string> numbered(int first, int count) {
    std::vector<std::string> values;
    for (int i = 0; i < count; ++i) values.push_back(std::to_string(first + i));
    return values;
}

base::Buffer transactional_batch(std::int64_t producer, std::string_view value) {
    records::BatchOptions options;
    options.transactional = true;
    options.producer_id = producer;
    options.producer_epoch = 0;
    options.base_sequence = 0;
    records::BatchBuilder builder(options);
    builder.add(1, std::nullopt, base::as_bytes(value));
    return std::move(builder).build();
}

base::Buffer keyed_batch(std::string_view key, const char* value, std::int64_t time,
                         records::BatchOptions options = {}) {
    records::BatchBuilder builder(options);
    builder.add(time, base::as_bytes(key), value ? std::optional(base::as_bytes(value)) : std::nullopt);
    return std::move(builder).build();
}

void rewrite_and_compact(ScriptedCluster& scripted, std::string_view key, int old_batch) {
    scripted.append_batch(0, keyed_batch(key, "new", 2));
    const std::lock_guard lock(scripted.mutex);
    scripted.parts[0].batches.erase(scripted.parts[0].batches.begin() + old_batch);
}

ScanQuery latest_from(Start start) {
    ScanQuery query = from(start);
    query.latest_per_key = true;
    return query;
}

} // namespace

class ScanTest : public QObject {
    Q_OBJECT
private slots:
    void a_scan_from_oldest_covers_all_partitions() {
        ScriptedCluster scripted(2, 2);
        scripted.append(0, {"a", "c"}, 1000);
        scripted.append(0, {"e"}, 3000);
        scripted.append(1, {"b"}, 1001);

        Browser browser(scripted);
        browser.all(from(Start::oldest));

        QCOMPARE(browser.records.size(), std::size_t{4});
        QCOMPARE(browser.last.total, std::int64_t{4});
        QCOMPARE(browser.last.scanned, std::int64_t{4});
        QCOMPARE(browser.last.matched, std::int64_t{4});
        QCOMPARE_GT(browser.last.bytes_read, 0);
        QVERIFY(!browser.last.failure);
        QVERIFY(!browser.last.cancelled);
    }

    void consecutive_scans_reuse_the_connection() {
        ScriptedCluster scripted(1, 1);
        scripted.append(0, {"a"}, 1000);

        Browser browser(scripted);
        browser.all(from(Start::oldest));
        const int connections = scripted.brokers[0]->connections();

        for (int i = 0; i < 3; ++i) browser.all(from(Start::oldest));
        QCOMPARE(browser.last.matched, 1);
        QVERIFY(!browser.last.failure);
        QCOMPARE(scripted.brokers[0]->connections(), connections);
    }

    void a_scan_from_newest_merges_partitions_by_timestamp() {
        ScriptedCluster scripted(2, 2);
        scripted.append(0, {"1", "2", "3", "4"}, 1000);
        scripted.append(1, {"x", "y"}, 1003);

        // "4" and "x" have the same timestamp, so the lower partition comes first.
        ScanQuery query = from(Start::newest);
        query.limit = 3;
        Browser browser(scripted);
        browser.all(query);
        QCOMPARE(browser.values(), std::string("4 x y"));
        QCOMPARE(browser.last.total, std::int64_t{5});
    }

    void a_record_carries_the_metadata_of_its_batch() {
        ScriptedCluster scripted(1, 1);

        records::BatchOptions options;
        options.codec = records::Codec::gzip;
        options.producer_id = 7;
        options.producer_epoch = 2;
        options.base_sequence = 40;
        options.partition_leader_epoch = 5;
        scripted.append(0, {"a", "b"}, 1000, options);

        Browser browser(scripted);
        browser.all(from(Start::offset, 1));
        QCOMPARE(browser.values(), std::string("b"));

        const client::ScanRecord& record = browser.records.at(0);
        QCOMPARE(base::as_text(record.key->bytes()), std::string_view("k1"));
        QCOMPARE(record.offset, std::int64_t{1});
        QCOMPARE(record.timestamp_ms, std::int64_t{1001});
        QCOMPARE(record.batch_count, 2);
        QCOMPARE(record.sequence, 41);
        QCOMPARE(record.producer_id, std::int64_t{7});
        QCOMPARE(record.leader_epoch, 5);
        QCOMPARE(record.size, 3);
        QCOMPARE(record.codec, records::Codec::gzip);
    }

    void a_scan_from_a_timestamp_starts_at_the_first_record_at_or_after_it() {
        ScriptedCluster scripted(1, 1);
        scripted.append(0, {"a", "b", "c"}, 1000);

        Browser browser(scripted);
        browser.all(from(Start::time, 1001));
        QCOMPARE(browser.values(), std::string("b c"));

        Browser later(scripted);
        later.all(from(Start::time, 5000));
        QCOMPARE(later.values(), std::string());
        QVERIFY(later.last.finished);
        QVERIFY(!later.last.failure);
    }

    void the_next_page_omits_a_partition_that_ends_before_the_start_offset() {
        ScriptedCluster scripted(1, 2);
        scripted.append(0, {"a", "b", "c", "d"}, 2000);
        scripted.append(1, {"short"}, 1000);
        Browser browser(scripted);
        ScanQuery query = from(Start::offset, 2);
        query.limit = 1;
        browser.read(query);
        QCOMPARE(browser.values(), std::string("c"));

        query.after = browser.last.next;
        browser.read(query);
        QCOMPARE(browser.values(), std::string("d"));
    }

    void the_text_filter_searches_keys_and_values_and_counts_scanned_records() {
        ScriptedCluster scripted(1, 1);
        scripted.append(0, {"apple", "pear", "pineapple"}, 1000);

        ScanQuery query = from(Start::oldest);
        query.contains = std::make_shared<serde::TextSearch>("apple");
        Browser browser(scripted);
        browser.all(query);
        QCOMPARE(browser.values(), std::string("apple pineapple"));
        QCOMPARE(browser.last.scanned, std::int64_t{3});
        QCOMPARE(browser.last.matched, std::int64_t{2});

        Browser keys(scripted);
        query.contains = std::make_shared<serde::TextSearch>("k1");
        keys.all(query);
        QCOMPARE(keys.values(), std::string("pear"));
    }

    void a_scan_stops_at_its_limit_and_pages_hold_at_most_500() {
        ScriptedCluster scripted(1, 1);
        for (int i = 0; i < 40; ++i) scripted.append(0, numbered(i * 100, 100), 1000 + i * 100);

        ScanQuery query = from(Start::oldest);
        query.limit = 1700;
        Browser browser(scripted);
        browser.all(query);

        QCOMPARE(browser.records.size(), std::size_t{1700});
        QCOMPARE(browser.last.matched, std::int64_t{1700});
        QCOMPARE_LE(browser.largest, 500);
        for (std::size_t i = 0; i < browser.records.size(); ++i)
            QCOMPARE(browser.records[i].offset, static_cast<std::int64_t>(i));
    }

    void an_empty_topic_is_finished_at_once() {
        ScriptedCluster scripted(2, 4);
        Browser browser(scripted);
        browser.all(from(Start::oldest));
        VERIFY_EMPTY(browser.records);
        QVERIFY(browser.last.finished);
        QVERIFY(!browser.last.failure);
        QCOMPARE(browser.pages, 1);
    }

    void a_live_tail_shows_only_new_records_and_ends_when_cancelled() {
        ScriptedCluster scripted(2, 2);
        scripted.append(0, {"old"}, 1000);
        Browser browser(scripted);
        browser.start(from(Start::live));

        const auto waiting = [&] {
            std::size_t held = 0;
            for (const auto& broker : scripted.brokers)
                broker->loop().run([&] { held += broker->held().size(); });
            return held == 2;
        };
        browser.run_until(waiting);

        scripted.append(0, {"new"}, 2000);
        scripted.append(1, {"newer"}, 2001);
        browser.run_until([&] { return browser.records.size() == 2; });
        QCOMPARE(browser.last.total, std::int64_t{0});
        QVERIFY(!browser.last.finished);

        browser.scan->cancel();
        browser.finish();
        QVERIFY(browser.last.cancelled);
        QVERIFY(!browser.last.failure);
        QCOMPARE(browser.records.size(), std::size_t{2});
    }

    void a_paused_scan_reads_nothing_until_it_is_resumed() {
        ScriptedCluster scripted(1, 1);
        scripted.append(0, {"a"}, 1000);
        Browser browser(scripted);

        browser.start(from(Start::oldest));
        browser.scan->pause(true);

        boost::asio::steady_timer timer(browser.context, 60ms);
        bool over = false;
        timer.async_wait([&](const boost::system::error_code&) { over = true; });
        browser.run_until([&] { return over; });
        QCOMPARE(browser.pages, 0);
        QCOMPARE(scripted.brokers[0]->count(wire::FetchRequest::api), 0);

        browser.scan->pause(false);
        browser.finish();
        QCOMPARE(browser.values(), std::string("a"));
    }

    void a_scan_follows_leaders_that_move_and_survives_a_lost_broker() {
        ScriptedCluster scripted(3, 3);
        for (std::size_t p = 0; p < 3; ++p)
            for (int i = 0; i < 20; ++i) scripted.append(p, {std::string(20'000, 'x')}, 1000 + i);

        Browser browser(scripted);
        ScanQuery query = from(Start::oldest);
        query.limit = 1000;
        browser.start(query);
        browser.run_until([&] { return !browser.records.empty(); });

        scripted.move_leader(0, 2);
        scripted.move_leader(1, 2);
        scripted.brokers[0]->down();
        browser.finish();
        QVERIFY(!browser.last.failure);
        QCOMPARE(browser.records.size(), std::size_t{60});
    }

    void records_deleted_by_retention_during_a_scan_are_skipped() {
        ScriptedCluster scripted(1, 1);
        scripted.append(0, numbered(0, 10), 1000);
        scripted.append(0, numbered(10, 10), 2000);

        scripted.brokers[0]->on(wire::ListOffsetsRequest::api, [&, first = true](auto call) mutable {
            wire::ListOffsetsResponse::ListOffsetsPartitionResponse result;
            const auto timestamp =
                call.template body<wire::ListOffsetsRequest>().topics.at(0).partitions.at(0).timestamp;

            const std::lock_guard lock(scripted.mutex);
            result.offset = timestamp == -1 ? 20 : first ? 0 : 10;
            if (timestamp == -2) first = false;
            scripted.parts[0].start = 10;

            wire::ListOffsetsResponse::ListOffsetsTopicResponse topic;
            topic.partitions.push_back(result);
            wire::ListOffsetsResponse response;
            response.topics.push_back(std::move(topic));
            response.topics[0].name = call.template body<wire::ListOffsetsRequest>().topics[0].name;
            call.answer(response);
        });

        Browser browser(scripted);
        browser.all(from(Start::oldest));
        QCOMPARE(browser.records.size(), std::size_t{10});
        QCOMPARE(browser.records.at(0).offset, std::int64_t{10});
    }

    void read_committed_hides_aborted_records_and_markers_are_hidden_by_default() {
        ScriptedCluster scripted(1, 1);
        scripted.append_batch(0, transactional_batch(1, "aborted"));
        scripted.append_batch(0, transactional_batch(2, "committed"));
        for (const std::int64_t producer : {1, 2}) {
            records::TransactionMarker marker;
            marker.committed = producer == 2;
            scripted.append_batch(0, records::build_marker(marker, producer, 0, 1));
        }
        scripted.append_batch(0, transactional_batch(1, "next"));

        wire::FetchResponse::AbortedTransaction aborted;
        aborted.producer_id = 1;
        scripted.aborted.push_back(aborted);

        ScanQuery query = from(Start::oldest);
        Browser everything(scripted);
        everything.all(query);
        QCOMPARE(everything.values(), std::string("aborted committed next"));

        query.read_committed = true;
        Browser committed(scripted);
        committed.all(query);
        QCOMPARE(committed.values(), std::string("committed next"));
    }

    void transaction_status_and_markers_are_returned_on_request() {
        ScriptedCluster scripted(1, 1);
        scripted.append_batch(0, transactional_batch(1, "aborted"));
        records::TransactionMarker marker;
        scripted.append_batch(0, records::build_marker(marker, 1, 0, 1));
        scripted.append(0, {"plain"}, 2);

        scripted.parts[0].stable_end = 3;
        scripted.append_batch(0, transactional_batch(2, "open"));
        scripted.append(0, {"behind it"}, 3);

        wire::FetchResponse::AbortedTransaction aborted;
        aborted.producer_id = 1;
        scripted.aborted.push_back(aborted);

        ScanQuery query = from(Start::oldest);
        query.mark_aborted = query.control = true;
        Browser browser(scripted);
        browser.all(query);

        using TransactionStatus = client::ScanRecord::TransactionStatus;
        std::string description;
        for (const client::ScanRecord& record : browser.records) {
            description += record.control.empty()
                               ? std::string(base::as_text(record.value->bytes())) +
                                     (record.transaction_status == TransactionStatus::aborted   ? "!"
                                      : record.transaction_status == TransactionStatus::pending ? "?"
                                                                                                : "") +
                                     ' '
                               : std::string(record.control) + ' ';
        }
        QCOMPARE(description, std::string("aborted! ABORT plain open? behind it? "));
        QCOMPARE(browser.records.back().batch_offset, std::int64_t{4});
    }

    void a_filter_expression_is_applied_to_each_record() {
        ScriptedCluster scripted(2, 2);
        scripted.append(0, {"{\"total\":7}", "{\"total\":12}", "no order"}, 1000);
        scripted.append(1, {"{\"total\":11}"}, 2000);

        auto filter = serde::Filter::parse("$.total > 10 && partition == 0");
        ScanQuery query = from(Start::newest);
        query.where = std::make_shared<const serde::Filter>(std::move(std::get<serde::Filter>(filter)));

        Browser browser(scripted);
        browser.all(query);
        QCOMPARE(browser.values(), std::string("{\"total\":12}"));
        QCOMPARE(browser.last.scanned, std::int64_t{4});
    }

    void an_end_time_finds_records_that_are_out_of_order() {
        ScriptedCluster scripted(1, 1);
        scripted.append(0, {"early"}, 1000);
        scripted.append(0, {"late"}, 3000);
        scripted.append(0, {"delayed"}, 2000);

        Browser browser(scripted);
        for (const Start start : {Start::oldest, Start::newest}) {
            ScanQuery query = from(start);
            query.until_ms = 2000;
            browser.read(query);
            QCOMPARE(browser.values(), "early delayed");
            QCOMPARE(browser.last.matched, 2);
        }
    }

    void filters_apply_to_the_latest_record_of_each_key() {
        ScriptedCluster scripted(2, 2);
        scripted.append_batch(0, keyed_batch("a", "a-open", 20));
        scripted.append_batch(0, keyed_batch("a", "a-paid", 10));
        scripted.append_batch(0, keyed_batch("b", "b-open", 30));
        scripted.append_batch(1, keyed_batch("c", "c-open", 40));
        scripted.append_batch(1, keyed_batch("b", nullptr, 50));

        Browser browser(scripted);
        ScanQuery query = latest_from(Start::oldest);
        browser.read(query);
        QCOMPARE(browser.values(), "a-paid c-open null");

        query.contains = std::make_shared<serde::TextSearch>("open");
        browser.read(query);
        QCOMPARE(browser.values(), "c-open");

        query.until_ms = 35;
        browser.read(query);
        QCOMPARE(browser.values(), "b-open");

        query.max_key_bytes = 150;
        QVERIFY(browser.read(query).empty());
        VERIFY_CONTAINS(browser.last.failure.value().detail, "fewer partitions");
    }

    void pages_of_latest_records_ignore_aborted_and_later_versions() {
        ScriptedCluster scripted(1, 1);
        scripted.append_batch(0, keyed_batch("a", "a1", 1));
        scripted.append_batch(0, keyed_batch("b", "b1", 2));

        records::BatchOptions transaction;
        transaction.transactional = true;
        transaction.producer_id = 1;
        transaction.producer_epoch = 0;
        transaction.base_sequence = 0;
        scripted.append_batch(0, keyed_batch("b", "aborted", 3, transaction));
        scripted.aborted.emplace_back().producer_id = 1;

        Browser browser(scripted);
        ScanQuery query = latest_from(Start::newest);
        query.limit = 1;
        browser.read(query);
        QCOMPARE(browser.values(), "b1");

        scripted.append_batch(0, keyed_batch("a", "a2", 4));
        query.after = browser.last.next;
        query.before = browser.last.ends;
        browser.read(query);
        QCOMPARE(browser.values(), "a1");
    }

    void a_key_that_is_compacted_between_two_pages_causes_a_warning() {
        ScriptedCluster scripted(1, 1);
        for (const char* key : {"a", "b", "c"}) scripted.append_batch(0, keyed_batch(key, key, 1));

        Browser browser(scripted);
        ScanQuery query = latest_from(Start::newest);
        query.limit = 1;
        query.pace = 1h;
        browser.read(query);
        QVERIFY(browser.last.warnings.empty());

        rewrite_and_compact(scripted, "a", 0);
        query.after = browser.last.next;
        query.before = browser.last.ends;
        browser.read(query);
        VERIFY_CONTAINS(browser.last.warnings.at(0), "compaction");
    }

    void a_key_that_is_compacted_after_the_first_pass_causes_a_warning() {
        ScriptedCluster scripted(1, 1);
        const std::string fills_a_fetch(60'000, 'x');
        for (const std::string& key : numbered(0, 8))
            scripted.append_batch(0, keyed_batch(key, fills_a_fetch.c_str(), 1));

        Browser browser(scripted);
        ScanQuery query = latest_from(Start::oldest);
        query.topic = "orders";
        query.pace = 0ms;

        std::string warnings;
        browser.scan = Scan::start(browser.cluster, query, [&](ScanPage page) {
            if (!page.records.empty() && page.records[0].offset == 0) rewrite_and_compact(scripted, "6", 6);
            for (const std::string& warning : page.warnings) warnings += warning;
            browser.last = std::move(page);
        });
        browser.finish();
        VERIFY_CONTAINS(warnings, "Keys are missing");
    }

    void flow_control_delivers_one_page_for_each_acknowledgement() {
        ScriptedCluster scripted(1, 1);
        scripted.append(0, numbered(0, 6000), 1000);
        ScanQuery query = from(Start::oldest);
        query.limit = 6000;
        query.flow_control = true;

        Browser browser(scripted);
        browser.start(query);
        for (int allowed = Scan::max_unacknowledged_pages; !browser.last.finished; ++allowed) {
            browser.run_until([&] { return browser.pages >= allowed; });
            browser.context.poll();
            QCOMPARE(browser.pages, allowed);
            browser.scan->acknowledge_page();
        }
        QCOMPARE(browser.records.size(), 6000U);
    }

    void results_that_are_limited_by_size_continue_without_gaps() {
        ScriptedCluster scripted(2, 2);
        for (int i = 0; i < 12; ++i)
            scripted.append(i % 2, {std::string(i % 3 == 0 ? 1000 : 1, 'x')}, 1000 + i);

        Browser browser(scripted);
        for (const Start start : {Start::oldest, Start::newest}) {
            for (const auto order : {ScanQuery::Order::written, ScanQuery::Order::time}) {
                ScanQuery query = from(start);
                query.order = order;
                query.max_bytes = 500;

                std::vector<std::string> times;
                do {
                    for (const auto& record : browser.read(query))
                        times.push_back(std::to_string(record.timestamp_ms));
                    QCOMPARE_LE(browser.records.size(), 3U);
                    query.after = browser.last.next;
                } while (!query.after.empty());

                std::ranges::sort(times);
                QCOMPARE(times, numbered(1000, 12));
            }
        }
    }

    void large_records_make_short_pages() {
        ScriptedCluster scripted(1, 1);
        for (int i = 0; i < 3; ++i) scripted.append(0, {std::string(1 << 20, 'x')}, 1000 + i);

        Browser browser(scripted);
        QCOMPARE(browser.read(from(Start::newest)).size(), 3U);
        QCOMPARE(browser.largest, 2U);
    }

    void a_corrupt_batch_fails_the_scan_with_its_offset() {
        ScriptedCluster scripted(1, 1);
        scripted.append(0, {"good"}, 1000);
        records::BatchOptions options;
        options.codec = records::Codec::zstd;
        scripted.append(0, {"bad"}, 1001, options);

        {
            const std::lock_guard lock(scripted.mutex);
            auto bytes = scripted.parts[0].batches.at(1).writable();
            std::fill(bytes.begin() + 61, bytes.end(), base::Byte{0xff});
        }

        Browser browser(scripted);
        browser.all(from(Start::oldest));
        QVERIFY(browser.last.failure);
        VERIFY_CONTAINS(browser.last.failure->detail, "offset 1");
    }

    void a_missing_topic_fails_the_scan() {
        ScriptedCluster scripted(1, 1);
        Browser browser(scripted);
        ScanQuery query = from(Start::oldest);
        query.topic = "nothing";
        browser.all(query);
        QCOMPARE(browser.last.failure->code, kafka::ErrorCode::unknown_topic_or_partition);
    }

    void a_scan_can_be_cancelled_before_it_starts_and_from_its_page_callback() {
        ScriptedCluster scripted(1, 1);
        scripted.append(0, numbered(0, 100), 1000);
        Browser browser(scripted);
        browser.start(from(Start::oldest));
        browser.scan->cancel();
        QCOMPARE(browser.pages, 0);
        browser.finish();
        QVERIFY(browser.last.cancelled);
        VERIFY_EMPTY(browser.records);
        browser.scan->cancel();

        std::shared_ptr<Scan> live_scan;
        int finished = 0;
        ScanQuery live = from(Start::live);
        live.topic = "orders";
        live_scan = Scan::start(browser.cluster, live, [&](const ScanPage& page) {
            finished += page.finished ? 1 : 0;
            live_scan->cancel();
        });
        browser.run_until([&] { return scripted.brokers[0]->count(wire::FetchRequest::api) > 0; });
        scripted.append(0, {"live"}, 5000);
        browser.run_until([&] { return finished == 1; });
        QCOMPARE(finished, 1);
    }
};

RIPARIUM_TEST(ScanTest)
#include "scan_test.moc"
