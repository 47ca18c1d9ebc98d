#include "analysis/topic_analyzer.h"

#include "support/test_program.h"

class TopicAnalyzerTest : public QObject {
    Q_OBJECT

    using Sizes = std::vector<std::int64_t>;

    static void add(api::TopicAnalyzer& analyzer, std::int32_t partition, const std::string& key,
                    int times = 1) {
        for (int i = 0; i < times; ++i) analyzer.add(partition, base::as_bytes(key), base::as_bytes("value"));
    }
    static Sizes percentiles_of(const std::vector<std::size_t>& sizes) {
        api::TopicAnalyzer analyzer;
        const std::vector<base::Byte> bytes(std::ranges::max(sizes));
        for (const std::size_t size : sizes) analyzer.add(0, {}, base::Bytes(bytes).first(size));
        return analyzer.statistics().values.percentiles;
    }

private slots:
    void an_empty_topic_has_no_percentiles_and_no_skew() {
        api::TopicAnalyzer analyzer;
        analyzer.add_partition(0);
        const api::TopicStatistics statistics = analyzer.statistics();
        QCOMPARE(statistics.records, 0);
        QCOMPARE(statistics.skew, 0.0);
        VERIFY_EMPTY(statistics.values.percentiles);
        VERIFY_EMPTY(statistics.hot_keys);
    }
    void null_differs_from_empty_and_has_no_size() {
        api::TopicAnalyzer analyzer;
        analyzer.add(0, {}, base::as_bytes("abc"));
        analyzer.add(0, {}, base::as_bytes("abcde"));
        analyzer.add(0, base::Bytes(), {});

        const api::TopicStatistics statistics = analyzer.statistics();
        QCOMPARE(statistics.records, 3);
        QCOMPARE(statistics.keys.nulls, 2);
        QCOMPARE(statistics.values.nulls, 1);
        QCOMPARE(statistics.distinct_keys, 1);
        QCOMPARE(statistics.values.bytes, 8);
        QCOMPARE(statistics.values.percentiles, (Sizes{3, 3, 5, 5, 5, 5, 5, 5}));
    }
    void small_sizes_are_exact_and_large_ones_within_a_fifth_of_a_percent() {
        std::vector<std::size_t> small, large;
        for (std::size_t i = 1; i <= 1000; ++i) {
            small.push_back(i);
            large.push_back(i * 1237);
        }

        const Sizes ranks{1, 500, 750, 900, 950, 990, 999, 1000};
        QCOMPARE(percentiles_of(small), ranks);

        const Sizes found = percentiles_of(large);
        for (std::size_t i = 0; i < ranks.size(); ++i) {
            QCOMPARE_LE(found[i], ranks[i] * 1237);
            QCOMPARE_GE(found[i] * 1000, ranks[i] * 1237 * 998);
        }
        QCOMPARE(found.front(), 1237);
        QCOMPARE(found.back(), 1'237'000);
    }
    void an_empty_partition_counts_towards_the_skew() {
        api::TopicAnalyzer analyzer;
        add(analyzer, 2, "a", 6);
        add(analyzer, 0, "b", 3);
        for (const std::int32_t partition : {0, 1, 2}) analyzer.add_partition(partition);
        const api::TopicStatistics statistics = analyzer.statistics();
        QCOMPARE(statistics.skew, 2.0);
        QCOMPARE(statistics.partitions.at(1).records, 0);
        QCOMPARE(statistics.partitions.at(2).bytes, 36);
    }
    void few_keys_are_counted_exactly() {
        api::TopicAnalyzer analyzer;
        for (int key = 1; key <= 30; ++key) add(analyzer, 1, std::to_string(key), key);
        add(analyzer, 2, "29", 2);

        const api::TopicStatistics statistics = analyzer.statistics();
        QVERIFY(statistics.distinct_keys_exact);
        QCOMPARE(statistics.distinct_keys, 30);
        QCOMPARE(statistics.hot_key_error, 0);

        QCOMPARE(statistics.hot_keys.size(), api::TopicAnalyzer::max_hot_keys);
        QCOMPARE(base::as_text(statistics.hot_keys[0].prefix), "29");
        QCOMPARE(statistics.hot_keys[0].records, 31);
        QCOMPARE(statistics.hot_keys[0].partition, -1);
        QCOMPARE(statistics.hot_keys[1].partition, 1);
    }
    void long_keys_with_the_same_start_are_distinct() {
        api::TopicAnalyzer analyzer;
        for (const char* end : {"a", "b"}) add(analyzer, 0, std::string(5000, 'k') + end);
        const api::TopicStatistics statistics = analyzer.statistics();
        QCOMPARE(statistics.distinct_keys, 2);
        QCOMPARE(statistics.hot_keys.at(1).size, 5001);
        QCOMPARE(statistics.hot_keys.at(1).prefix.size(), api::TopicAnalyzer::max_key_prefix);
    }
    void many_keys_are_estimated_and_only_the_hot_one_stands_out() {
        api::TopicAnalyzer analyzer;
        for (int i = 0; i < 1'000'000; ++i) {
            add(analyzer, 0, std::to_string(i % 500'000));
            if (i >= 600'000 && i % 100 == 0) add(analyzer, 0, "hot");
        }

        const api::TopicStatistics statistics = analyzer.statistics();
        QVERIFY(!statistics.distinct_keys_exact);
        QCOMPARE_LT(std::abs(statistics.distinct_keys - 500'001), 5000);

        QCOMPARE(statistics.hot_keys.size(), 1U);
        QCOMPARE_LE(statistics.hot_keys[0].records, 4000);
        QCOMPARE_GE(statistics.hot_keys[0].records + statistics.hot_key_error, 4000);
        QCOMPARE_LE(statistics.hot_key_error, 101);
    }
};

RIPARIUM_TEST(TopicAnalyzerTest)
#include "topic_analyzer_test.moc"
