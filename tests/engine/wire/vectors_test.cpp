// Checks the message declarations against bytes that Apache Kafka encoded for every message and version.

#include "kafka/wire/codec.h"
#include "kafka/wire/inspector.h"
#include "kafka/wire/json.h"
#include "kafka/wire/registry.h"
#include "support/bytes.h"
#include "support/json.h"
#include "support/test_program.h"
#include "support/vectors.h"
#include "support/wire_json.h"

#include <map>

namespace {

using support::flat;
using support::MessageVector;

constexpr std::string_view null_epochs = ",\"assignmentEpochs\":null";

std::unique_ptr<wire::Message> make(const MessageVector& vector) {
    for (const wire::MessageType& type : wire::message_types()) {
        if (type.name == vector.name) return type.make();
    }
    return nullptr;
}

/// Describes how `json` differs from the vector's JSON, if it does.
std::optional<std::string> json_difference(const MessageVector& vector, const std::string& json) {
    const auto expected = support::parse_json(vector.json);
    const auto actual = support::parse_json(json);
    if (!expected || !actual) return "no JSON: " + json;
    return support::difference(*expected, *actual);
}

/// True if every field's byte range lies within its parent's. Order is not checked, because tags may move.
bool ranges_nest(const wire::Field& field) {
    for (const wire::Field& child : field.children) {
        if (child.begin > child.end || child.begin < field.begin || child.end > field.end) return false;
        if (!ranges_nest(child)) return false;
    }
    return true;
}

std::string where(const MessageVector& v) {
    return v.name + " v" + std::to_string(v.version) + " " + v.json;
}

} // namespace

class VectorsTest : public QObject {
    Q_OBJECT
private slots:
    void initTestCase();
    void null_assignment_epochs_are_read_as_absent();
    void every_known_message_decodes_and_encodes_to_kafkas_bytes();
    void json_matches_kafkas_converters();
    void messages_can_be_built_from_kafkas_json();
    void inspected_bodies_are_trees_with_the_same_json();
    void flexible_versions_match_kafka();

private:
    std::vector<MessageVector> vectors_;
    /// Kafka's default for this tagged field of streams groups is an empty list, so it can write a null. The
    /// codec omits a null, which means the same to both: there are no epochs.
    std::vector<MessageVector> with_null_epochs_;
};

void VectorsTest::initTestCase() {
    for (MessageVector& v : support::read_message_vectors()) {
        const bool has_null = v.json.find(null_epochs) != std::string::npos;
        (has_null ? with_null_epochs_ : vectors_).push_back(std::move(v));
    }
}

void VectorsTest::null_assignment_epochs_are_read_as_absent() {
    QVERIFY(!with_null_epochs_.empty());
    for (MessageVector v : with_null_epochs_) {
        for (std::size_t at; (at = v.json.find(null_epochs)) != std::string::npos;)
            v.json.erase(at, null_epochs.size());
        const auto message = make(v);
        QVERIFY(wire::decode(base::Buffer::of(v.bytes), v.version, *message));
        QVERIFY2(!json_difference(v, wire::to_json(*message, v.version)), where(v).c_str());
    }
}

void VectorsTest::every_known_message_decodes_and_encodes_to_kafkas_bytes() {
    std::map<std::string, int> unknown;
    int compared = 0;
    int wrong = 0;

    for (const MessageVector& v : vectors_) {
        const auto message = make(v);
        if (!message) {
            ++unknown[v.name];
            continue;
        }

        ++compared;
        const auto decoded = wire::decode(base::Buffer::of(v.bytes), v.version, *message);
        if (!decoded) {
            qWarning("%s: %s", where(v).c_str(), decoded.error().detail.c_str());
            ++wrong;
        } else if (flat(wire::encode(*message, v.version)) != v.bytes) {
            qWarning("%s: the encoded bytes differ", where(v).c_str());
            ++wrong;
        }
    }

    int lines = 0;
    for (const auto& [name, count] : unknown) {
        qInfo("not declared yet: %s (%d lines)", name.c_str(), count);
        lines += count;
    }
    qInfo("%d lines compared, %d lines of %zu messages not declared yet", compared, lines, unknown.size());

    QCOMPARE_GT(compared, 900);
    QCOMPARE(wrong, 0);
}

void VectorsTest::json_matches_kafkas_converters() {
    for (const MessageVector& v : vectors_) {
        const auto message = make(v);
        if (!message) continue;
        QVERIFY2(wire::decode(base::Buffer::of(v.bytes), v.version, *message).has_value(), where(v).c_str());
        const auto different = json_difference(v, wire::to_json(*message, v.version));
        QVERIFY2(!different, (where(v) + different.value_or("")).c_str());
    }
}

void VectorsTest::messages_can_be_built_from_kafkas_json() {
    for (const MessageVector& v : vectors_) {
        const auto message = make(v);
        if (!message) continue;

        const std::string error = support::fill_from_json(*message, v.version, v.json);
        QVERIFY2(error.empty(), (where(v) + error).c_str());
        QVERIFY2(!json_difference(v, wire::to_json(*message, v.version)), where(v).c_str());

        // Kafka's JSON leaves record batches out, so bytes can be compared only without them.
        const bool has_records = v.json.find("ecords\":\"\"") != std::string::npos;
        QVERIFY2(has_records || flat(wire::encode(*message, v.version)) == v.bytes, where(v).c_str());
    }
}

void VectorsTest::inspected_bodies_are_trees_with_the_same_json() {
    for (const MessageVector& v : vectors_) {
        const auto message = make(v);
        if (!message) continue;

        const wire::Inspection inspection = wire::inspect(base::Buffer::of(v.bytes), v.version, *message);
        QVERIFY2(!inspection.error && !inspection.shortened, where(v).c_str());
        QCOMPARE(inspection.root.end, v.bytes.size());
        QVERIFY2(ranges_nest(inspection.root), where(v).c_str());

        const auto different = json_difference(v, wire::to_json(inspection.root));
        QVERIFY2(!different, (where(v) + different.value_or("")).c_str());
    }
}

void VectorsTest::flexible_versions_match_kafka() {
    for (const MessageVector& v : vectors_) {
        const auto message = make(v);
        if (!message || !v.flexible) continue;
        QVERIFY2(message->info().versions.contain(v.version), where(v).c_str());
        FOR_CASE(where(v), QCOMPARE(message->info().key, v.key));
        FOR_CASE(where(v), QCOMPARE(v.version >= message->info().flexible_since, *v.flexible));
    }
}

RIPARIUM_TEST(VectorsTest)
#include "vectors_test.moc"
