#include "base/result.h"
#include "base/types.h"
#include "support/test_program.h"

#include <QProcess>

#include <map>
#include <optional>
#include <vector>

class ChecksTest : public QObject {
    Q_OBJECT

    enum class Light { red, green };
    struct Opaque {};

    static void fail_each_check() {
        const base::Result<int> refused = base::Error(kafka::ErrorCode::not_controller, "Ask node 2.");
        const std::string topic = "orders";

        [&] { QVERIFY(refused); }();
        [&] { QCOMPARE(topic, "payments"); }();
        [&] { FOR_CASE(topic, QCOMPARE_LT(topic.size(), 6)); }();
        [&] { QCOMPARE_GT(topic.size(), 6); }();
        [&] { QCOMPARE_LE(topic.size(), 5); }();
        [&] { QCOMPARE_GE(topic.size(), 7); }();
        [&] { QCOMPARE_NE(topic.size(), 6); }();
        [&] { QCOMPARE_EQ(0.1 + 0.2, 0.3); }();
        [&] { VERIFY_CONTAINS(topic, "pay"); }();
        [&] { VERIFY_NOT_CONTAINS(topic, "der"); }();
        [&] { VERIFY_STARTS_WITH(topic, "ers"); }();
        [&] { VERIFY_ENDS_WITH(topic, "ord"); }();
        [&] { VERIFY_FAILS_WITH(refused, "node 3"); }();
        [&] { VERIFY_EMPTY(topic); }();
        [&] { TRY_VERIFY_CONTAINS_WITH_TIMEOUT(topic, "pay", 1); }();
        [&] { QCOMPARE(std::string(9000, 'a') + "left", std::string(9000, 'a') + "right"); }();
    }

private slots:
    void values_are_printed() {
        using support::printed;

        QCOMPARE(printed(kafka::ErrorCode::not_controller), "NOT_CONTROLLER");
        QCOMPARE(printed(std::vector{Light::red, Light::green, Light{2}, Light{-1}}), "[red, green, 2, -1]");
        QCOMPARE(printed(std::string_view("a\n\0", 3)), "\"a\\n\\x00\"");
        QCOMPARE(printed(QStringList{"a"}), "[\"a\"]");
        QCOMPARE(printed(std::optional(base::Offset(7))), "7");
        QCOMPARE(printed(std::optional<int>()), "nullopt");
        QCOMPARE(printed(std::chrono::milliseconds(1500)), "1.5 s");
        QCOMPARE(printed(std::map<int, bool>{{1, true}}), "[(1, true)]");
        QCOMPARE(printed(Opaque()), "<ChecksTest::Opaque>");
    }

    void qcompare_keeps_the_rules_of_qt() {
        QCOMPARE(0.1 + 0.2, 0.3);
        QCOMPARE(std::string("orders").c_str(), "orders");
    }

    void a_negative_number_is_less_than_any_size() {
        QCOMPARE_LT(-1, std::size_t{0});
        QCOMPARE_GT(std::size_t{0}, -1);
    }

    void a_failed_check_prints_its_values_and_the_error() {
        // The checks fail in a second process, which runs only this function.
        if (qEnvironmentVariableIsSet("RIPARIUM_FAIL_CHECKS")) return fail_each_check();

        QProcess child;
        child.setEnvironment(QProcess::systemEnvironment() << "RIPARIUM_FAIL_CHECKS=1");
        child.start(QCoreApplication::applicationFilePath(), {"checks", QTest::currentTestFunction()});
        QVERIFY(child.waitForFinished());
        const QByteArray output = child.readAllStandardOutput();

        // QVERIFY2 is Qt's own, so it also notices if the redefined checks never fail.
        QVERIFY2(child.exitCode() != 0 && output.count("Check failed") == 16, output.constData());
        VERIFY_CONTAINS(output, "refused\n   Actual: error: Ask node 2 (NOT_CONTROLLER)");
        VERIFY_CONTAINS(output, "Actual  : \"orders\"\n   Expected: \"payments\"");
        VERIFY_CONTAINS(output, "topic.size() < 6\n   Case: orders\n   Left : 6");
        VERIFY_CONTAINS(output, "topic.size() <= 5\n   Left : 6\n   Right: 5");
        VERIFY_CONTAINS(output, "topic contains \"pay\"\n   Left : \"orders\"");
        VERIFY_CONTAINS(output, "aaaleft\"\n   Expected: ...aaa");
    }
};

RIPARIUM_TEST(ChecksTest)
#include "checks_test.moc"
