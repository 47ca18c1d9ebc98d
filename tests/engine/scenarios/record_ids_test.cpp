// How IDs are read, matched and chosen, and which outputs count as the same.

#include "features/scenarios/audit/comparison/record_content.h"
#include "features/scenarios/audit/comparison/used_ids.h"
#include "support/test_program.h"
#include "tally_run.h"

namespace tally_test {

class RecordIdsTest : public QObject {
    Q_OBJECT

    using Texts = std::vector<std::string>;

    static Texts values_of(const serde::RecordFields& record, std::string_view field) {
        return scenarios::RecordContent(record).values(scenarios::RecordField::parse(field));
    }

    static std::uint32_t stable_fingerprint(std::string_view value, std::int64_t timestamp_ms) {
        serde::RecordFields record;
        record.value = base::as_bytes(value);
        record.timestamp_ms = timestamp_ms;
        return scenarios::RecordContent(record).fingerprints().stable;
    }

    static std::int64_t first_free(const Texts& ids, int job = 0, int jobs = 1) {
        scenarios::UsedIds used;
        for (const std::string& id : ids) used.add(id);

        base::Rng rng(1);
        return used.first_free(job, jobs, rng);
    }

private slots:
    void a_number_is_whole_only_if_no_digit_is_lost() {
        QCOMPARE(scenarios::whole_number("-42.0"), -42);
        QCOMPARE(scenarios::whole_number("9.0e+15"), 9'000'000'000'000'000);
        QCOMPARE(scenarios::whole_number("9007199254740993"), 9'007'199'254'740'993);

        for (const char* text : {"", "42x", "1.5", "1.2.3", "9007199254740993.0", "99999999999999999999"})
            FOR_CASE(text, QVERIFY(!scenarios::whole_number(text)));
    }

    void only_uuids_match_in_any_case_and_without_hyphens() {
        const std::tuple<const char*, const char*, bool> cases[] = {
            {"123e4567-e89b-12d3-a456-426614174000", "123E4567-E89B-12D3-A456-426614174000", true},
            {"123e4567-e89b-12d3-a456-426614174000", "123e4567e89b12d3a456426614174000", true},
            {"123e4567-e89b-12d3-a456-426614174000", "123e4567-e89b-12d3-a456-426614174001", false},
            {"123e4567-e89b-12d3-a456-42661417400x", "123e4567-e89b-12d3-a456-42661417400X", false},
            {"ab", "AB", false},
            {"1-23", "12-3", false},
        };
        for (const auto& [first, second, is_same] : cases) {
            FOR_CASE(second,
                     QCOMPARE(scenarios::hash_of_id(first) == scenarios::hash_of_id(second), is_same));
        }
    }

    void a_field_selects_its_ids_in_the_value() {
        const std::tuple<const char*, std::string, Texts> cases[] = {
            {"$.id", R"({"id":null})", {}},
            {"$.id", R"({"id":[1,null,2]})", {"1", "2"}},
            {"$.id", R"({"id":{"shop":1,"number":2}})", {R"({"shop":1,"number":2})"}},
            {"$.id", R"({"id":[[1,2]]})", {"[1,2]"}},
            {"$.key", R"({"key":1})", {"1"}},
            {"order.id", R"({"order":{"id":1}})", {"1"}},
            {"headers", R"({"headers":1})", {"1"}},
            {"value.id", R"({"id":1})", {"1"}},
            {"value", "order-1", {"order-1"}},
            {"value", std::string("\0\x2a", 2), {"42"}},
            {"value", std::string("\0\0\0\0\x01\0\0\0", 8), {"16777216"}},
            {"key", R"({"key":1})", {}},
        };
        for (const auto& [field, value, ids] : cases) {
            serde::RecordFields record;
            record.value = base::as_bytes(value);
            FOR_CASE(field + (" in " + value), QCOMPARE(values_of(record, field), ids));
        }
    }

    void a_field_selects_its_ids_in_the_key_or_a_header() {
        const std::string_view key = "[1,2]", trace = "abc", id = "order-1";
        serde::RecordFields record;
        record.key = base::as_bytes(key);
        record.headers = {
            {"trace", base::as_bytes(trace)}, {"null", std::nullopt}, {"id", base::as_bytes(id)}};

        QCOMPARE(values_of(record, "key"), (Texts{"1", "2"}));
        QCOMPARE(values_of(record, "headers.id"), Texts{"order-1"});
        for (const char* field : {"headers.null", "headers.absent", "headers.id.number", "value"})
            FOR_CASE(field, VERIFY_EMPTY(values_of(record, field)));
    }

    void a_new_time_or_uuid_makes_no_new_output_but_other_content_does() {
        constexpr std::int64_t now_ms = 1'800'000'000'000;
        const std::tuple<std::string, std::string, bool> cases[] = {
            {"123e4567-e89b-12d3-a456-426614174000", "00000000-e89b-12d3-a456-426614174000", true},
            {"2027-01-15T08:00:00", "2027-01-15T08:00:05", true},
            {"2027-01-15 08:00:00.000Z", "2027-01-15 08:00:05.000Z", true},
            {"1800000000", "1800000005", true},
            {"1800000000.25", "1800000005.5", true},
            {"1800000000000", "1800000005000", true},
            {"1800000000000000", "1800000005000000", true},
            {"1800000000000000000", "1800000005000000000", true},
            {"1800000000", "1800086400", false}, // The second is a day later.
            {"4006381333931", "4006381333948", false},
            {"2027-01-15 08:00", "2027-01-15 09:00", false},
            {"2027-01-15-invoice-1", "2027-01-15-invoice-2", false},
            {"shop-customer:invoice-1", "shop-customer:invoice-2", false},
            {"invoice-lines:number-1", "invoice-lines:number-2", false},
        };
        for (const auto& [first, second, is_same] : cases) {
            for (const bool is_json : {false, true}) {
                const auto fingerprint = [&](const std::string& text) {
                    return stable_fingerprint(is_json ? fmt::format(R"({{"id":1,"x":"{}"}})", text) : text,
                                              now_ms);
                };
                FOR_CASE(second, QCOMPARE(fingerprint(first) == fingerprint(second), is_same));
            }
        }
    }

    void a_small_number_is_no_time_in_a_record_without_a_timestamp() {
        QCOMPARE_NE(stable_fingerprint(R"({"line":1})", -1), stable_fingerprint(R"({"line":2})", -1));
    }

    void new_ids_continue_above_the_last_number_of_a_used_one() {
        const std::pair<Texts, std::int64_t> cases[] = {
            {{"100001"}, 200'001},
            {{"4.2e+05"}, 500'001},
            {{"shop-9-order-250000-eu"}, 300'001},
            {{"250000", "no number", "-900000", "1800000000000"}, 300'001},
        };
        for (const auto& [used, first] : cases) FOR_CASE(used.back(), QCOMPARE(first_free(used), first));
    }

    void new_ids_start_at_random_if_no_used_one_leaves_room_above_it() {
        const std::int64_t random_start = first_free({});
        QCOMPARE(first_free({"1350000000"}), random_start);
        QCOMPARE(first_free({"1499999999"}), random_start);
        QCOMPARE_GT(first_free({"1350000000", std::to_string(random_start)}), random_start);
    }

    void parallel_jobs_keep_to_their_own_ranges() {
        constexpr int jobs = 100, range = 1'500'000'000 / jobs;
        QCOMPARE(first_free({"250000"}, 1, jobs) / range, 1);

        Texts crowded;
        for (int id = 0; id < 2 * range; id += 50'000) crowded.push_back(std::to_string(id));
        QCOMPARE(first_free(crowded, 0, jobs) / range, 0);
    }
};

RIPARIUM_TEST(RecordIdsTest)

} // namespace tally_test

#include "record_ids_test.moc"
