// Compares every scan order with a reference result: the whole history, sorted and split into pages.

#include "support/scan_browser.h"
#include "support/test_program.h"

#include <QTest>
#include <random>

using client::ScanQuery;
using test_support::Browser;
using test_support::ScriptedCluster;
using Order = ScanQuery::Order;
using Start = ScanQuery::Start;

namespace {

/// A record's position: its sort timestamp, partition and offset.
using Position = std::tuple<std::int64_t, std::int32_t, std::int64_t>;

struct WrittenRecordPosition {
    std::int32_t partition = 0;
    std::int64_t offset = 0, time = 0;
    std::string key;
};

/// Random partitions on random brokers. Timestamps mostly increase, with gaps, replays and values from 1970.
struct History {
    explicit History(unsigned seed) : random(seed), scripted(1 + pick(3), 1 + pick(7)) {
        for (std::size_t p = 0; p < scripted.parts.size(); ++p) {
            std::int64_t time = 1'700'000'000'000 + pick(1000);
            const int batches = pick(12);
            for (int batch = 0; batch < batches; ++batch) write(static_cast<std::int32_t>(p), time);
        }
    }
    int pick(int below) { return static_cast<int>(random() % static_cast<unsigned>(below)); }

    void write(std::int32_t partition, std::int64_t& time) {
        records::BatchOptions options;
        options.codec = pick(2) == 0 ? records::Codec::none : records::Codec::lz4;
        records::BatchBuilder builder(options);

        const int kind = pick(8);
        const std::int64_t back = kind == 0 ? time : kind == 1 ? 500 : 0;
        std::int64_t offset = scripted.parts[static_cast<std::size_t>(partition)].end;

        for (int count = 1 + pick(9); count > 0; --count) {
            time += pick(40);

            WrittenRecordPosition record;
            record.partition = partition;
            record.offset = offset++;
            record.time = time - back + (pick(10) == 0 ? -pick(100) : 0);
            record.time = std::max<std::int64_t>(0, record.time);
            record.key = "k" + std::to_string(pick(30));

            builder.add(record.time, base::as_bytes(record.key), base::as_bytes("value of " + record.key));
            records.push_back(record);
        }

        scripted.append_batch(static_cast<std::size_t>(partition), std::move(builder).build());
    }

    /// The records that `wanted` accepts, ascending by timestamp or by write order.
    template <class Wanted>
    std::vector<Position> sorted(Order order, Wanted wanted) const {
        std::vector<Position> positions;
        std::map<std::int32_t, std::int64_t> latest;

        for (const WrittenRecordPosition& record : records) {
            std::int64_t& reached = latest.try_emplace(record.partition, -1).first->second;
            reached = std::max(reached, record.time);
            if (wanted(record)) {
                positions.emplace_back(order == Order::time ? record.time : reached, record.partition,
                                       record.offset);
            }
        }

        std::sort(positions.begin(), positions.end());
        return positions;
    }

    std::mt19937 random;
    ScriptedCluster scripted;
    std::vector<WrittenRecordPosition> records; ///< In offset order within each partition.
};

bool everything(const WrittenRecordPosition&) {
    return true;
}

std::vector<Position> positions_of(const std::vector<client::ScanRecord>& records) {
    std::vector<Position> positions;
    for (const auto& record : records)
        positions.emplace_back(record.rank_ms, record.partition, record.offset);
    return positions;
}

/// All pages of the query, in the order received.
std::vector<std::vector<Position>> pages_of(Browser& browser, ScanQuery query) {
    std::vector<std::vector<Position>> pages;
    do {
        pages.push_back(positions_of(browser.read(query)));
        query.after = browser.last.next;
    } while (!query.after.empty() && pages.size() < 1000);
    return pages;
}

std::vector<Position> joined(const std::vector<std::vector<Position>>& pages, bool backwards) {
    std::vector<Position> all;
    for (const auto& page : pages) all.insert(backwards ? all.begin() : all.end(), page.begin(), page.end());
    return all;
}

std::size_t max_page_size(const std::vector<std::vector<Position>>& pages) {
    std::size_t max_size = 0;
    for (const auto& page : pages) max_size = std::max(max_size, page.size());
    return max_size;
}

/// Every page but the last is full, and all of them together are `expected`.
void check_pages(const std::vector<std::vector<Position>>& pages, const std::vector<Position>& expected,
                 std::int64_t limit, bool backwards) {
    QCOMPARE(joined(pages, backwards), expected);
    for (std::size_t i = 0; i + 1 < pages.size(); ++i)
        QCOMPARE(static_cast<std::int64_t>(pages[i].size()), limit);
    QCOMPARE_LE(max_page_size(pages), static_cast<std::size_t>(limit));
}

} // namespace

class ScanOrderTest : public QObject {
    Q_OBJECT

    static void seeds() {
        QTest::addColumn<unsigned>("seed");
        for (unsigned seed = 1; seed <= 25; ++seed) QTest::addRow("seed %u", seed) << seed;
    }

private slots:
    void every_order_matches_the_sorted_history_data() { seeds(); }
    void every_order_matches_the_sorted_history() {
        QFETCH(const unsigned, seed);
        History history(seed);
        Browser browser(history.scripted);

        ScanQuery query;
        query.limit = 1 + history.pick(40);
        query.start = Start::oldest;
        check_pages(pages_of(browser, query), history.sorted(Order::written, everything), query.limit, false);

        query.order = Order::time;
        check_pages(pages_of(browser, query), history.sorted(Order::time, everything), query.limit, false);

        query.start = Start::newest;
        check_pages(pages_of(browser, query), history.sorted(Order::time, everything), query.limit, true);
    }

    void a_scan_from_a_timestamp_or_offset_returns_exactly_the_later_records_data() { seeds(); }
    void a_scan_from_a_timestamp_or_offset_returns_exactly_the_later_records() {
        QFETCH(const unsigned, seed);
        History history(seed);
        Browser browser(history.scripted);

        ScanQuery query;
        query.limit = 1 + history.pick(40);
        query.start = Start::time;
        query.start_value = 1'700'000'000'000 + history.pick(1500);
        const auto late = [&](const WrittenRecordPosition& record) {
            return record.time >= query.start_value;
        };
        check_pages(pages_of(browser, query), history.sorted(Order::written, late), query.limit, false);

        query.start = Start::offset;
        query.start_value = history.pick(30);
        std::vector<std::pair<std::int32_t, std::int64_t>> expected, actual;
        for (const WrittenRecordPosition& record : history.records)
            if (record.offset >= query.start_value) expected.emplace_back(record.partition, record.offset);

        for (const Position& position : joined(pages_of(browser, query), false))
            actual.emplace_back(std::get<1>(position), std::get<2>(position));
        std::sort(actual.begin(), actual.end());
        QCOMPARE(actual, expected);
    }

    void newest_pages_walk_back_through_every_partition_data() { seeds(); }
    void newest_pages_walk_back_through_every_partition() {
        QFETCH(const unsigned, seed);
        History history(seed);
        Browser browser(history.scripted);

        ScanQuery query;
        const auto partitions = static_cast<std::int64_t>(history.scripted.parts.size());
        query.limit = 2 * partitions + history.pick(40);

        std::map<std::int32_t, std::int64_t> ends;
        for (const WrittenRecordPosition& record : history.records)
            ends[record.partition] = record.offset + 1;

        const auto pages = pages_of(browser, query);
        for (const auto& page : pages) {
            std::map<std::int32_t, std::vector<std::int64_t>> offsets;
            for (const Position& position : page)
                offsets[std::get<1>(position)].push_back(std::get<2>(position));

            for (auto& [partition, end] : ends) {
                // Each page adjoins the previous one and includes every partition that has records left.
                if (offsets[partition].empty()) QCOMPARE(end, 0);
                for (auto at = offsets[partition].rbegin(); at != offsets[partition].rend(); ++at)
                    QCOMPARE(*at, --end);
            }

            QCOMPARE_LE(static_cast<std::int64_t>(page.size()), query.limit);
        }

        for (const auto& [partition, end] : ends) QCOMPARE(end, std::int64_t{0});
        QCOMPARE(joined(pages, true).size(), history.records.size());
    }

    void the_key_filter_matches_exact_keys_in_all_partitions_data() { seeds(); }
    void the_key_filter_matches_exact_keys_in_all_partitions() {
        QFETCH(const unsigned, seed);
        History history(seed);
        Browser browser(history.scripted);

        ScanQuery query;
        query.limit = 1 + history.pick(10);
        query.key = std::vector<base::Byte>{'k', '1'}; // Keys k10 to k19 and the values also contain "k1".
        const auto same = [](const WrittenRecordPosition& record) { return record.key == "k1"; };

        query.start = Start::oldest;
        check_pages(pages_of(browser, query), history.sorted(Order::written, same), query.limit, false);

        query.start = Start::newest;
        query.order = Order::time;
        check_pages(pages_of(browser, query), history.sorted(Order::time, same), query.limit, true);
    }

    void recently_written_records_are_newest_despite_old_timestamps() {
        ScriptedCluster scripted(2, 4);
        for (int i = 0; i < 100; ++i)
            for (const std::size_t p : {0, 1, 2}) scripted.append(p, {"live"}, 1'700'000'000'000 + i);
        scripted.append(2, {"replayed"}, 1000);
        scripted.append(3, {"into an empty partition"}, 1000);

        Browser browser(scripted);
        ScanQuery query;
        query.limit = 20;
        browser.read(query);
        QCOMPARE(browser.records.size(), std::size_t{20});
        VERIFY_CONTAINS(browser.values(), "replayed");
        VERIFY_CONTAINS(browser.values(), "into an empty partition");

        query.order = Order::time;
        browser.read(query);
        QCOMPARE(browser.records.size(), std::size_t{20});
        VERIFY_NOT_CONTAINS(browser.values(), "replayed");
    }

    void replayed_records_spanning_several_pages_sort_as_newest() {
        ScriptedCluster scripted(1, 2);
        for (int i = 0; i < 50; ++i) scripted.append(0, {"other"}, 1'700'000'000'000 + i);
        scripted.append(1, {"live"}, 1'700'000'000'100);
        for (int i = 0; i < 50; ++i) scripted.append(1, {"replay"}, 1000 + i);

        Browser browser(scripted);
        ScanQuery query;
        query.limit = 10;
        browser.read(query);
        QCOMPARE(browser.values(),
                 std::string("other other replay replay replay replay replay replay replay replay"));
    }

    void a_backfill_is_last_in_write_order_but_not_newest_by_time() {
        ScriptedCluster scripted(2, 6);
        const std::int64_t now = base::SystemClock().wall_ms();
        for (int i = 0; i < 100; ++i) { // Partition 4 has been idle for a long time.
            for (std::size_t p = 0; p < 6; ++p)
                scripted.append(p, {"live"}, now - (p == 4 ? 90'000'000 : 60'000) + i);
        }
        for (const char* value : {"a", "b", "c"}) scripted.append(4, {value}, 1'710'000'000'000);

        Browser browser(scripted);
        ScanQuery query;
        query.limit = 10;
        browser.read(query);
        VERIFY_ENDS_WITH(browser.values(), "live a b c");

        query.order = ScanQuery::Order::time;
        browser.read(query);
        QCOMPARE(browser.values(), std::string("live live live live live live live live live live"));
    }

    void a_short_page_includes_a_partition_with_only_old_records() {
        ScriptedCluster scripted(2, 6);
        for (int i = 0; i < 100; ++i)
            for (std::size_t p = 0; p < 5; ++p) scripted.append(p, {"live"}, 1'700'000'000'000 + i);
        scripted.append(5, {"old"}, 1000);

        Browser browser(scripted);
        ScanQuery query;
        query.limit = 10;
        browser.read(query);
        VERIFY_CONTAINS(browser.values(), "old");
    }

    void a_cancelled_scan_returns_its_partial_results() {
        ScriptedCluster scripted(1, 1);
        for (int i = 0; i < 40; ++i) scripted.append(0, {std::string(20'000, 'x')}, 1000 + i);

        Browser browser(scripted);
        ScanQuery query;
        query.start = Start::oldest;
        query.order = Order::time;
        browser.start(query);
        browser.run_until([&] { return scripted.brokers[0]->count(wire::FetchRequest::api) > 2; });

        browser.scan->cancel();
        browser.finish();
        QVERIFY(browser.last.cancelled);
        VERIFY_EMPTY(browser.last.next);
        QVERIFY(!browser.records.empty());
    }
};

RIPARIUM_TEST(ScanOrderTest)
#include "scan_order_test.moc"
