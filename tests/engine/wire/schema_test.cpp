// The committed schema listing turns every protocol change into a reviewable diff. RIPARIUM_REGENERATE=1
// rewrites it.

#include "kafka/wire/lister.h"
#include "support/test_program.h"

#include <QFile>

class SchemaTest : public QObject {
    Q_OBJECT
private slots:
    void the_messages_match_the_committed_schema() {
        QByteArray actual;
        for (const wire::MessageType& type : wire::message_types()) {
            actual += QByteArray::fromStdString(wire::list_schema(type.name, *type.make())) + '\n';
        }

        QFile file(QStringLiteral(RIPARIUM_TEST_DATA "/wire_schema.txt"));
        if (qEnvironmentVariableIsSet("RIPARIUM_REGENERATE")) {
            QVERIFY(file.open(QIODevice::WriteOnly));
            QCOMPARE(file.write(actual), actual.size());
            return;
        }

        QVERIFY(file.open(QIODevice::ReadOnly));
        const QList<QByteArray> expected_lines = file.readAll().split('\n');
        const QList<QByteArray> actual_lines = actual.split('\n');

        for (qsizetype i = 0; i < qMin(expected_lines.size(), actual_lines.size()); ++i) {
            QCOMPARE(actual_lines[i], expected_lines[i]);
        }
        QCOMPARE(actual_lines.size(), expected_lines.size());
    }
};

RIPARIUM_TEST(SchemaTest)
#include "schema_test.moc"
