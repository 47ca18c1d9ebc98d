#include "session/local/topology/document.h"
#include "support/test_program.h"

#include <QTemporaryDir>
#include <fstream>
#include <sstream>

namespace {

constexpr const char* valid_document_json = R"({"version": 1, "name": "lab", "azs": [
    {"name": "a", "brokers": [{"id": 1, "storage_gib": 10}]},
    {"name": "b", "brokers": [{"id": 2, "storage_gib": 20}]}]})";

std::string replaced(const std::string& from, const std::string& to) {
    std::string text = valid_document_json;
    return text.replace(text.find(from), from.size(), to);
}

std::string content_of(const std::filesystem::path& path) {
    std::ostringstream out;
    out << std::ifstream(path).rdbuf();
    return out.str();
}

} // namespace

class DocumentTest : public QObject {
    Q_OBJECT
private slots:
    void every_preset_round_trips() {
        for (const auto name : api::preset_names()) {
            api::ClusterLayout layout = *api::preset(name);
            layout.broker_config["ssl.principal.mapping.rules"] = "RULE:\"quoted\"";
            layout.plaintext_port = 19092;
            layout.address_range = 33;

            const auto again = local::parse_document(local::print_document(layout));
            QVERIFY(again);
            QCOMPARE(local::print_document(*again), local::print_document(layout));
            QCOMPARE(*again, layout);
        }
    }
    void listeners_and_broker_config_may_be_left_out() {
        const auto layout = local::parse_document(valid_document_json);
        QVERIFY(layout);
        QCOMPARE(layout->plaintext_port, std::uint16_t{9092});
        QCOMPARE(layout->azs[1].brokers[0].storage_bytes, 20LL << 30);
        QCOMPARE(layout->address_range, 0);
    }
    void an_error_names_the_path_data() {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("path");

        const auto row = [](const char* name, const std::string& text, const char* path) {
            QTest::newRow(name) << QString::fromStdString(text) << QString::fromUtf8(path);
        };

        row("not json", "{", "this is not valid JSON");
        row("not an object", "[]", "document: ");
        row("newer version", replaced("\"version\": 1", "\"version\": 2"), "version: ");
        row("version as text", replaced("\"version\": 1", "\"version\": \"1\""), "version: ");
        row("missing name", replaced("\"name\": \"lab\", ", ""), "name: ");
        row("unknown key", replaced("\"version\"", "\"colour\": 1, \"version\""), "colour: ");
        row("unknown key below", replaced("\"storage_gib\": 20", "\"storage_gib\": 20, \"x\": 1"),
            "azs[1].brokers[0].x: ");
        row("wrong type", replaced("\"id\": 2", "\"id\": \"2\""), "azs[1].brokers[0].id: ");
        row("broker twice", replaced("\"id\": 2", "\"id\": 1"), "azs[1].brokers[0].id: ");
        row("az twice", replaced("\"name\": \"b\"", "\"name\": \"a\""), "azs[1].name: ");
        row("no list of brokers", replaced(", \"brokers\": [{\"id\": 1, \"storage_gib\": 10}]", ""),
            "azs[0].brokers: ");
        row("no broker", "{\"name\": \"lab\", \"azs\": [{\"name\": \"a\", \"brokers\": []}]}", "azs: ");
        row("no range", replaced("\"version\"", "\"addresses\": \"127.12.1.0/24\", \"version\""),
            "addresses: ");
        row("too small", replaced("\"storage_gib\": 10", "\"storage_gib\": 0"),
            "azs[0].brokers[0].storage_gib: ");
    }
    void invalid_broker_configs_are_rejected() {
        const auto error_for = [](const std::string& key, const std::string& value) {
            const auto layout = local::parse_document(replaced(
                "\"version\"", "\"broker_config\": {\"" + key + "\": \"" + value + "\"}, \"version\""));
            return layout ? std::string() : layout.error().detail;
        };

        QCOMPARE(error_for("log.cleanup.policy", "compact"), std::string());
        QCOMPARE(error_for("log.cleanup.policy", "delete,"),
                 std::string("broker_config: Configuration 'log.cleanup.policy' values must not be empty."));
        QCOMPARE(error_for("num.partition", "3"),
                 std::string("broker_config: Unknown broker config name: num.partition."));
        QCOMPARE(
            error_for("listeners", "PLAINTEXT://:1"),
            std::string("broker_config: listeners is derived from the cluster's layout and cannot be set."));
    }
    void an_error_names_the_path() {
        QFETCH(QString, text);
        QFETCH(QString, path);
        const auto layout = local::parse_document(text.toStdString());
        QVERIFY(!layout.has_value());
        VERIFY_STARTS_WITH(layout.error().detail, path.toStdString());
    }
    void a_saved_document_loads_and_an_invalid_one_is_not_modified() {
        QTemporaryDir dir;
        const std::filesystem::path path = dir.filePath(QStringLiteral("lab.riparium")).toStdString();
        const auto layout = *local::parse_document(valid_document_json);

        QVERIFY(local::save_document(path, layout));
        QCOMPARE(local::load_document(path)->name, layout.name);

        std::ofstream(path) << "{\"version\": 7}";
        const auto bad = local::load_document(path);
        QVERIFY(!bad.has_value());
        VERIFY_STARTS_WITH(bad.error().detail, path.string());
        QCOMPARE(content_of(path), std::string("{\"version\": 7}"));
        QVERIFY(!local::load_document(path.parent_path() / "missing.riparium").has_value());
    }
};

RIPARIUM_TEST(DocumentTest)
#include "document_test.moc"
