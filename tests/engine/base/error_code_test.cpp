#include "base/error.h"
#include "base/error_code.h"
#include "support/test_program.h"

#include <set>
#include <string>

namespace {

constexpr int highest_code = 133;
constexpr int retired_code = 11; // STALE_CONTROLLER_EPOCH was removed with ZooKeeper.

} // namespace

class ErrorCodeTest : public QObject {
    Q_OBJECT
private slots:
    void only_an_error_of_kafka_is_shown_with_its_name() {
        const base::Error keyring(base::ErrorCategory::io, "Locked."),
            disk(kafka::ErrorCode::kafka_storage_error, "Full.");
        QCOMPARE(base::Error(keyring, "No key.").with_name(), "No key");
        QCOMPARE(base::Error(disk, "No room.").with_name(), "No room (KAFKA_STORAGE_ERROR)");
    }
    void an_error_keeps_its_category() {
        for (int i = 0; i <= static_cast<int>(base::ErrorCategory::other); ++i)
            QVERIFY(base::Error(base::ErrorCategory(i), {}).is(base::ErrorCategory(i)));
    }
    void every_code_has_a_unique_name_and_message() {
        std::set<std::string_view> names;
        std::set<std::string_view> messages;

        for (int i = -1; i <= highest_code; ++i) {
            if (i == retired_code) continue;

            const auto code = static_cast<kafka::ErrorCode>(i);
            QVERIFY2(names.insert(kafka::name(code)).second, std::to_string(i).c_str());
            QVERIFY2(messages.insert(kafka::message(code)).second, std::to_string(i).c_str());
            QVERIFY(!kafka::message(code).ends_with('.'));
        }
    }
    void names_match_apache_kafka() {
        QCOMPARE(std::string(kafka::name(kafka::ErrorCode::none)), std::string("NONE"));
        QCOMPARE(std::string(kafka::name(kafka::ErrorCode::not_leader_or_follower)),
                 std::string("NOT_LEADER_OR_FOLLOWER"));
    }
    void an_undefined_code_is_unknown_server_error() {
        QCOMPARE(std::string(kafka::name(static_cast<kafka::ErrorCode>(9999))),
                 std::string("UNKNOWN_SERVER_ERROR"));
    }
    void only_transient_errors_are_retriable() {
        QVERIFY(kafka::retriable(kafka::ErrorCode::not_enough_replicas));
        QVERIFY(!kafka::retriable(kafka::ErrorCode::message_too_large));
    }
};

RIPARIUM_TEST(ErrorCodeTest)
#include "error_code_test.moc"
