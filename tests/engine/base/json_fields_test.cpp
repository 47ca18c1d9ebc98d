#include "base/json/fields.h"

#include "support/test_program.h"

#ifndef Q_MOC_RUN
namespace {

enum class Colour { red, green };
constexpr auto enum_names(Colour) {
    return std::array{"RED", "GREEN"};
}

struct Sample {
    std::string name;
    std::int16_t size = 7;
    std::optional<Colour> colour;
    std::vector<std::string> labels;
    std::map<std::string, std::vector<double>> series;
    std::set<std::string> flags;
    base::JsonObject other_members;

    void fields(base::JsonFields& f) {
        f("name", name);
        f("shape.size", size);
        f("shape.colour", colour);
        f.if_set("labels", labels);
        f.if_set("series", series);
        f.if_set("flags", flags);
        f.others(other_members);
    }
};

std::string merge_error(std::string_view json, Sample& sample) {
    const auto read = base::read_json(base::parse_object(json).value(), sample, {});
    return read ? "" : read.error().detail;
}

} // namespace
#endif

class JsonFieldsTest : public QObject {
    Q_OBJECT
private slots:
    void a_document_survives_a_round_trip_with_its_unknown_members() {
        constexpr std::string_view json =
            R"({"name": "a", "shape": {"size": 3, "colour": "GREEN", "depth": 2},
            "labels": ["x"], "series": {"a.b": [0.5]}, "flags": {"on": true}, "note": [1]})";

        Sample sample;
        QCOMPARE(merge_error(json, sample), "");
        QCOMPARE(sample.size, 3);
        QCOMPARE(sample.colour, Colour::green);
        VERIFY_CONTAINS(sample.flags, "on");
        QCOMPARE(sample.other_members, base::parse_object(R"({"note": [1], "shape": {"depth": 2}})"));
        QCOMPARE(base::to_json(sample), base::parse_object(json));
    }

    void unset_members_are_omitted() {
        QCOMPARE(base::json_text(base::to_json(Sample())), R"({"name":"","shape":{"size":7}})");
    }

    void reading_keeps_missing_members_and_replaces_lists() {
        Sample sample;
        QCOMPARE(merge_error(R"({"name": "a", "labels": ["x", "y"], "series": {"a": []}})", sample), "");
        QCOMPARE(merge_error(R"({"name": null, "labels": ["z"], "series": {"b": []}})", sample), "");
        QCOMPARE(sample.name, "a");
        QCOMPARE(sample.labels, std::vector<std::string>{"z"});
        QCOMPARE(sample.series.size(), 2);
    }

    void an_error_names_the_member_and_what_it_must_be() {
        const std::pair<const char*, const char*> cases[] = {
            {R"({"name": 1})", "name must be a string."},
            {R"({"shape": []})", "shape must be an object."},
            {R"({"shape": {"size": 40000}})", "shape.size must be an integer from -32768 to 32767."},
            {R"({"shape": {"size": 1.5}})", "shape.size must be an integer from -32768 to 32767."},
            {R"({"shape": {"colour": "BLUE"}})", "shape.colour must be one of [RED, GREEN]."},
            {R"({"series": {"\u001bx": [1, true]}})", "series.?x.1 must be a number."}};
        for (const auto& [json, message] : cases) {
            Sample sample;
            QCOMPARE(merge_error(json, sample), message);
        }
    }
};

RIPARIUM_TEST(JsonFieldsTest)
#include "json_fields_test.moc"
