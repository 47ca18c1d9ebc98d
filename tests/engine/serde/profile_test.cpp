// Fields, summaries and comparisons of records in memory. interop/cli/topic_contents compares them with
// SQLite.

#include "base/rng.h"
#include "profile/comparison.h"
#include "profile/conditions.h"
#include "profile/decimal.h"
#include "profile/profiler.h"
#include "profile/value_counter.h"
#include "serde/avro/avro_schema.h"
#include "support/test_program.h"

#include <fmt/ranges.h>
#include <numeric>
#include <ranges>

class ProfileTest : public QObject {
    Q_OBJECT

    using Kind = profile::Measure::Kind;
    using Values = std::vector<std::string>;

    static constexpr std::int64_t start_ms = 1'792'800'000'000; // 2026-10-24T00:00Z
    /// Berlin's clocks go back from 03:00 to 02:00 on the next day.
    static profile::TimeZone berlin() {
        return {{{0, 2 * profile::hour_ms}, {start_ms + 25 * profile::hour_ms, profile::hour_ms}}};
    }

    /// The records are a minute apart.
    static serde::RecordFields record_of(const Values& values, std::size_t index) {
        const auto number = static_cast<std::int64_t>(index);
        return {.value = base::as_bytes(values[index]),
                .offset = number,
                .timestamp_ms = start_ms + number * profile::minute_ms};
    }
    static base::Result<profile::Result> try_profile(const Values& values, profile::Query query) {
        std::vector<profile::RecordChunk> chunks;
        for (std::size_t index = 0; index < values.size(); ++index) {
            const serde::RecordFields record = record_of(values, index);
            if (index % 100 == 0) chunks.emplace_back();
            chunks.back().records.push_back({{}, record.value, record.offset, record.timestamp_ms});
        }

        auto profiler = profile::Profiler::create(std::move(query), {}, 3);
        if (!profiler) return profiler.error();

        // Each worker gets its turn, as if it were the fastest.
        std::size_t first = 0;
        const auto run = [&](std::size_t count, const auto& task) {
            for (std::size_t i = 0; i < count; ++i) task((first + i) % count);
        };
        for (const profile::RecordChunk& chunk : chunks) {
            ++first;
            if (const auto added = profiler->add({&chunk, 1}, run); !added) return added.error();
        }
        return profiler->result(run);
    }
    static profile::Field field_of(const Values& values, std::string_view path) {
        const auto fields = try_profile(values, {.wants_fields = true}).value().fields;
        const auto found = std::ranges::find(fields, path, &profile::Field::path);
        return found == fields.end() ? profile::Field() : *found;
    }
    static std::string csv_of(const profile::Table& rows, const profile::TableWriter& writer) {
        std::string text;
        for (std::size_t row = 0; row < rows.size(); ++row) text += writer.csv_line(rows, row);
        std::erase(text, '\r');
        return text;
    }
    static std::string summary_of(const Values& values, const profile::SummaryQuery& query) {
        const auto result = try_profile(values, {.summary = query, .zone = berlin()});
        return result ? csv_of(result->summary.rows, query.writer(berlin())) : result.error().detail;
    }
    static std::vector<std::int64_t> offsets_matching(const Values& values, const std::string& text) {
        const auto filter = std::get<serde::Filter>(serde::Filter::parse(text));
        std::vector<std::int64_t> offsets;
        for (std::size_t index = 0; index < values.size(); ++index)
            if (filter.matches(record_of(values, index))) offsets.push_back(static_cast<std::int64_t>(index));
        return offsets;
    }
    static Values generated(int count, const std::function<std::string(int)>& members) {
        Values values;
        for (int i = 0; i < count; ++i) values.push_back('{' + members(i) + '}');
        return values;
    }

private slots:
    void equal_numbers_have_one_text() {
        for (const auto& [written, text] : std::vector<std::pair<const char*, const char*>>{
                 {"1.50", "1.5"},
                 {"15e-1", "1.5"},
                 {"100", "100"},
                 {"1E+2", "100"},
                 {"-0.0", "0"},
                 {"0.00012", "0.00012"},
                 {"1e300", "1e300"},
                 {"-12.5e-40", "-125e-41"},
                 {"18446744073709551615", "18446744073709551615"}}) {
            std::string storage;
            QCOMPARE(profile::canonical_number(written, storage), std::string_view(text));
            QCOMPARE(profile::Decimal::parse(written).value().text(), std::string(text));
        }
        for (const char* other : {"", "-", "1.", ".5", "1e", "1e+-2", "1e9999999", "12 ", "0x10", "NaN"})
            QVERIFY2(!profile::Decimal::parse(other), other);
    }

    void long_integers_and_decimals_stay_exact() {
        const Values values{R"({"id":9007199254740993,"price":0.1})",
                            R"({"id":9223372036854775807,"price":0.2})",
                            R"({"id":9007199254740992,"price":"12345678901234567.89"})"};
        const profile::SummaryQuery query{.measures = {{Kind::sum, "$.id"},
                                                       {Kind::min, "$.id"},
                                                       {Kind::distinct, "$.id"},
                                                       {Kind::sum, "$.price"},
                                                       {Kind::mean, "$.price"}}};
        QCOMPARE(summary_of(values, query),
                 "3,9241386435364257792,9007199254740992,3,12345678901234568.19,4115226300411522.73\n");

        const profile::NumberRange range = field_of(values, "$.id").numbers.value();
        QCOMPARE(range.max, "9223372036854775807");
        QVERIFY(!range.are_percentiles_exact);
    }

    void a_sum_that_needs_more_digits_says_so() {
        const profile::SummaryQuery query{.measures = {{Kind::sum, "$"}}};
        QVERIFY(try_profile({"1e30", "1e-30"}, {.summary = query})->summary.is_rounded);
        QVERIFY(!try_profile({"1e30", "1e-3", "-1e30"}, {.summary = query})->summary.is_rounded);
    }

    void the_repeated_hour_is_its_own_step_and_its_day_has_25() {
        const Values values(3 * 24 * 60, "{}");
        VERIFY_CONTAINS(summary_of(values, {.by = {"hour"}}),
                        "2026-10-25T02:00:00+02:00,60\n2026-10-25T02:00:00+01:00,60\n");
        VERIFY_CONTAINS(summary_of(values, {.by = {"day"}}),
                        "2026-10-25T00:00:00+02:00,1500\n2026-10-26T00:00:00+01:00,1440\n");
        QCOMPARE(summary_of(values, {.by = {"week"}}),
                 "2026-10-19T00:00:00+02:00,2820\n2026-10-26T00:00:00+01:00,1500\n");
        QCOMPARE(summary_of(values, {.by = {"month"}}), "2026-10-01T00:00:00+02:00,4320\n");
    }

    void the_histogram_counts_each_record_in_the_bar_of_its_time() {
        const Values values =
            generated(5000, [](int i) { return fmt::format(R"("n":{})", i % 7 / 3 * (i % 11)); });
        const profile::Histogram found =
            try_profile(values, {.split_by = "$.n", .zone = berlin()})->histogram;
        QCOMPARE_LE(found.bars.size(), 151U);
        QCOMPARE(found.series.size(), profile::Histogram::max_series);
        QCOMPARE(found.series[0].value.text, "0");
        QCOMPARE(std::reduce(found.counts.begin(), found.counts.end()), 5000);

        for (std::size_t bar = 0; bar < found.bars.size(); bar += 7) {
            const auto [from, to] = found.bars[bar];
            const std::string times = fmt::format("timestamp >= {} && timestamp < {}", from, to);
            QCOMPARE(found.counts[bar], std::ssize(offsets_matching(values, times)));
            QCOMPARE(found.series[0].counts[bar],
                     std::ssize(offsets_matching(values, times + " && $.n == 0")));
        }
    }

    void a_measure_in_the_grouped_array_takes_the_values_of_its_element() {
        const Values values{R"({"total":10,"items":[{"sku":"a","n":1},{"sku":"b","n":2},{"sku":"a","n":4}]})",
                            R"({"total":20,"items":[{"sku":"a","n":8}]})", R"({"total":40,"items":[]})"};
        QCOMPARE(summary_of(values, {.by = {"$.items[*].sku"},
                                     .measures = {{Kind::sum, "$.items[*].n"}, {Kind::sum, "$.total"}}}),
                 "a,2,13,30\nb,1,2,10\n,1,,40\n");
        VERIFY_CONTAINS(summary_of(values, {.by = {"$.items[*].sku", "$.tags[*]"}}), "different arrays");
        VERIFY_CONTAINS(summary_of(values, {.by = {"country"}}), "\"country\" is not a field");
    }

    void what_a_summary_leaves_out_is_counted() {
        const Values values{R"({"n":1})",    R"({"n":"2"})", R"({"n":"many"})",
                            R"({"n":null})", "{\"n\":",      "\x89\xfe\x01"};
        const profile::SummaryQuery query{.by = {"$.typo"}, .measures = {{Kind::sum, "$.n"}}};
        const profile::Result result = try_profile(values, {.summary = query}).value();

        QCOMPARE(summary_of(values, query), ",4,3\n");
        QCOMPARE(result.undecodable, 2);
        QCOMPARE(result.summary.non_numbers, std::vector<std::int64_t>{1});
        QCOMPARE(result.summary.absent_fields, Values{"$.typo"});
        QCOMPARE(offsets_matching(values, R"(typeof($) == "undecodable")"),
                 (std::vector<std::int64_t>{4, 5}));
    }

    void each_mark_leads_to_its_records() {
        const Values values = generated(1000, [](int i) {
            return fmt::format(R"("id":{},"total":{}{}{})", i == 700 ? 5 : i, i < 600 ? "1.5" : R"("1.5")",
                               i >= 990 ? R"(,"new":true)" : "", i < 300 ? R"(,"old":1)" : R"(,"old":null)");
        });

        using enum profile::Mark::Kind;
        for (const auto& [path, kind, first, count] :
             {std::tuple("$.total", mixed_types, 600, 400), std::tuple("$.new", appeared, 990, 10),
              std::tuple("$.old", disappeared, 300, 700), std::tuple("$.id", repeats, 5, 2)}) {
            const std::vector<profile::Mark> marks = field_of(values, path).marks;
            QCOMPARE(marks.size(), 1U);
            QCOMPARE(marks[0].kind, kind);

            const std::vector<std::int64_t> offsets = offsets_matching(values, marks[0].filter);
            QCOMPARE(offsets.at(0), first);
            QCOMPARE(std::ssize(offsets), count);
        }
    }

    void chance_is_not_marked() {
        base::Rng rng(7);
        const Values values = generated(60'000, [&](int i) {
            return fmt::format(R"("id":{},"amount":{}.5{})", i, rng.next() % 1'000'000,
                               rng.next() % 2000 == 0 ? R"(,"rare":"x")" : "");
        });
        const profile::Result result = try_profile(values, {.wants_fields = true}).value();
        for (const profile::Field& field : result.fields) QVERIFY2(field.marks.empty(), field.path.c_str());
    }

    void every_value_and_row_has_a_filter_that_finds_its_records() {
        const Values odd{"1",
                         "-2.50",
                         "1e2",
                         "20260504",
                         "1777852800000",
                         "true",
                         "null",
                         R"("")",
                         "\"a\\\"b\\\\c\"",
                         R"("x || y")",
                         "\"line\\nbreak\"",
                         R"("Hà Nội")",
                         R"("007")",
                         R"("today")",
                         R"("null")",
                         "[1,2]"};
        base::Rng rng(11);
        const Values values = generated(400, [&](int) {
            return fmt::format("\"first name\":{},\"a\\\"\\n\":[{},{}]", odd[rng.next() % odd.size()],
                               odd[rng.next() % 6], odd[7 + rng.next() % 6]);
        });

        const profile::Result result = try_profile(values, {.wants_fields = true}).value();
        for (const profile::Field& field : result.fields) {
            if (field.path == R"($["first name"][*])")
                continue; // [*] also goes through the members of an object.
            for (const auto& [value, count] : field.top) {
                QCOMPARE(std::ssize(offsets_matching(values, profile::value_condition(field.path, value))),
                         count);
                QCOMPARE(
                    std::ssize(offsets_matching(values, profile::value_condition(field.path, value, true))),
                    400 - count);
            }
        }

        const profile::SummaryQuery query{.by = {R"($["first name"])", "hour"}};
        const profile::Table rows = try_profile(values, {.summary = query, .zone = berlin()})->summary.rows;
        for (std::size_t row = 0; row < rows.size(); ++row) {
            QCOMPARE(std::ssize(offsets_matching(values, profile::row_condition(query, berlin(), rows, row))),
                     rows.integer(row, 2));
        }
    }

    void decoding_only_the_needed_members_gives_the_same_matches() {
        const std::string text =
            R"({"type":"record","name":"R","fields":[)"
            R"({"name":"tags","type":{"type":"map","values":["null",{"type":"array","items":"double"}]}},)"
            R"({"name":"kind","type":{"type":"enum","name":"K","symbols":["a","b"]}},)"
            R"({"name":"raw","type":{"type":"fixed","name":"F","size":2}},{"name":"id","type":"long"}]})";
        const auto schema = serde::AvroSchema::parse({.text = text}).value();
        const std::vector<base::Byte> body =
            schema->encode(R"({"tags":{"x":[1.5,2],"y":null},"kind":"b","raw":"ab","id":7})", 0).value();
        const serde::MemberSet members =
            std::get<serde::Filter>(serde::Filter::parse("$.id > 1 && key")).value_members();

        const auto decode = [&](base::Bytes bytes) {
            serde::Frame frame;
            frame.body = bytes;
            return serde::decode_frame(frame, *schema, serde::Decoder::max_text_bytes, &members);
        };
        QCOMPARE(decode(body).text, R"({"id":7})");
        QCOMPARE(decode(std::span(body).first(9)).tried.size(), 1U);
        const auto anywhere = std::get<serde::Filter>(serde::Filter::parse("$..id"));
        const bool needs_tags = anywhere.value_members().contains("tags");
        QVERIFY(needs_tags);
    }

    void a_condition_narrows_any_search() {
        QCOMPARE(profile::narrowed("", "key == 1"), "key == 1");
        QCOMPARE(profile::narrowed("$.a || $.b", "key == 1"), "($.a || $.b) && key == 1");
        const auto filter =
            std::get<serde::Filter>(serde::Filter::parse(profile::narrowed("ios", "size > 1")));
        const base::Bytes ios = base::as_bytes("iOS"), web = base::as_bytes("web");
        QVERIFY(filter.matches({.key = ios}));
        QVERIFY(filter.matches({.value = ios}));
        QVERIFY(filter.matches({.value = web, .headers = {{"source", ios}}}));
        QVERIFY(filter.matches({.headers = {{"ios-version", std::nullopt}}}));
        QVERIFY(!filter.matches({.value = web, .headers = {{"source", web}}}));

        QVERIFY(serde::Filter::looks_like_filter(R"(typeof($.a) == "string")"));
        QVERIFY(serde::Filter::looks_like_filter("size == 5"));
        QVERIFY(!serde::Filter::looks_like_filter("size=5"));

        for (const char* wrong : {R"(typeof($.a) == "text")", "typeof($.a)", R"(typeof($.a) > "string")"}) {
            QCOMPARE(std::get<serde::FilterProblem>(serde::Filter::parse(wrong)).why,
                     serde::FilterProblem::Why::needs_type);
        }
    }

    void a_comparison_takes_a_number_and_its_text_for_one_value() {
        const auto side = [](const Values& values) {
            return try_profile(values, profile::comparison_query("$.id"))->summary;
        };
        const profile::Comparison found = profile::compare(
            side({R"({"id":10})", R"({"id":9})", R"({"id":9})", R"({"id":"b"})", "{}", R"({"id":"007"})"}),
            side({R"({"id":"10"})", R"({"id":"a"})", R"({"id":7})", R"({"id":"9"})"}));

        const auto csv = [&](profile::Comparison::Difference it) {
            return csv_of(found.values[it], profile::Comparison::writer());
        };
        QCOMPARE(csv(profile::Comparison::only_here), "007,1,0\nb,1,0\n");
        QCOMPARE(csv(profile::Comparison::only_there), "7,0,1\na,0,1\n");
        QCOMPARE(csv(profile::Comparison::repeated), "9,2,1\n");
        QCOMPARE(found.in_both, 2);
        QCOMPARE(found.without_value_here, 1);
    }

    void counts_stay_within_their_stated_error_after_shrinking() {
        profile::ValueCounter counter;
        const auto add = [&](const std::string& text) {
            const profile::TypedText value{serde::ValueType::string, text};
            if (!counter.count_again(profile::hash_of(value)))
                counter.add(profile::hash_of(value), value, false, 0);
        };
        for (int i = 0; i < 300'000; ++i) {
            add(std::to_string(i / 2));
            if (i > 200'000 && i % 10 == 0) add("hot");
            if (i % 70'000 == 69'999) counter.shrink();
        }

        const profile::ValueCount top = counter.most_frequent(1).at(0);
        QCOMPARE(top.value.text, "hot");
        QCOMPARE_LE(top.count, 9999);
        QCOMPARE_GE(top.count, 9999 - counter.count_error());
        QCOMPARE_LT(std::abs(counter.distinct() - 150'001), 150'001 * profile::distinct_error_percent / 100);
    }

    void too_many_fields_are_left_out_and_too_many_groups_refused() {
        const Values names =
            generated(25'000, [](int i) { return fmt::format(R"("id":{0},"name{0}":1)", i); });
        const profile::Result result = try_profile(names, {.wants_fields = true}).value();
        QVERIFY(result.has_more_fields);
        QCOMPARE_GT(result.fields.size(), 10'000U);
        QCOMPARE(std::ranges::find(result.fields, "$.id", &profile::Field::path)->records, 25'000);

        const Values arrays = generated(210, [](int i) {
            return fmt::format(R"("ids":[{}])",
                               fmt::join(std::views::iota(i * 10'000, (i + 1) * 10'000), ","));
        });
        VERIFY_CONTAINS(summary_of(arrays, {.by = {"$.ids[*]"}}), "The limit is 2 million groups");
    }
};

RIPARIUM_TEST(ProfileTest)
#include "profile_test.moc"
