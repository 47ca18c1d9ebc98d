// Checks that the API table in engine/FIDELITY.md matches the handler tables. Set RIPARIUM_REGENERATE=1 to
// regenerate it.

#include "kafka/broker/api_handlers.h"
#include "kafka/controller/api_handlers.h"
#include "kafka/wire/api_table.h"
#include "support/test_program.h"

#include <QFile>
#include <fmt/ranges.h>

namespace {

std::string range(const wire::Versions& versions) {
    return versions.min == versions.max ? std::to_string(versions.min)
                                        : fmt::format("{} to {}", versions.min, versions.max);
}

/// Apache Kafka's version range, without unreleased versions.
wire::Versions released(const wire::Api& api) {
    return {api.versions.min,
            std::min<std::int16_t>(api.versions.max, static_cast<std::int16_t>(api.unstable_since - 1))};
}

std::string join(const std::vector<std::string>& words) {
    return words.empty() ? "none" : fmt::format("{}", fmt::join(words, ", "));
}

QByteArray api_table_markdown() {
    std::string table = "| Key | API | Versions | Apache Kafka 4.3.1 |\n| --: | --- | --- | --- |\n";
    std::vector<std::string> unadvertised, inter_node, missing;

    for (const wire::ApiInfo& info : wire::api_table()) {
        const std::string name = fmt::format("{} ({})", info.name, info.api.key);
        const auto* handler = node::find_api(broker::broker_apis(), info.api.key);

        if (handler && handler->advertised) {
            const wire::Versions kafka_versions = released(info.api);
            const bool same =
                handler->versions.min <= kafka_versions.min && handler->versions.max == kafka_versions.max;
            table += fmt::format("| {} | {} | {} | {} |\n", info.api.key, info.name, range(handler->versions),
                                 same ? "the same" : range(kafka_versions));
        } else if (handler) {
            unadvertised.push_back(name);
        } else if (node::find_api(controller::controller_apis(), info.api.key)) {
            inter_node.push_back(name);
        } else {
            missing.push_back(name);
        }
    }

    table +=
        fmt::format("\nSupported but not advertised: {}.\n\nBetween nodes only: {}.\n\nNot supported: {}.\n",
                    join(unadvertised), join(inter_node), join(missing));
    return QByteArray::fromStdString(table);
}

} // namespace

class FidelityTest : public QObject {
    Q_OBJECT
private slots:
    void the_documented_api_table_matches_the_handler_tables() {
        const QByteArray begin = "<!-- from the handler tables: tests/engine/broker/fidelity_test.cpp -->\n";
        const QByteArray end = "<!-- end -->\n";

        QFile file(QStringLiteral(RIPARIUM_TEST_DATA "/../../engine/FIDELITY.md"));
        QVERIFY(file.open(QIODevice::ReadOnly));
        const QByteArray page = file.readAll();
        file.close();

        const qsizetype from = page.indexOf(begin) + begin.size(), to = page.indexOf(end);
        QCOMPARE_GE(from, begin.size());
        QCOMPARE_GE(to, from);

        if (qEnvironmentVariableIsSet("RIPARIUM_REGENERATE")) {
            QVERIFY(file.open(QIODevice::WriteOnly));
            QCOMPARE_GT(file.write(page.left(from) + api_table_markdown() + page.mid(to)), 0);
            return;
        }

        const QList<QByteArray> documented = page.mid(from, to - from).split('\n');
        const QList<QByteArray> actual = api_table_markdown().split('\n');
        for (qsizetype i = 0; i < qMin(documented.size(), actual.size()); ++i)
            QCOMPARE(documented[i], actual[i]);
        QCOMPARE(documented.size(), actual.size());
    }
};

RIPARIUM_TEST(FidelityTest)
#include "fidelity_test.moc"
