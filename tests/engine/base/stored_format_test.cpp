#include "base/stored_format.h"
#include "support/test_program.h"

class StoredFormatTest : public QObject {
    Q_OBJECT

    static base::JsonObject object(std::string_view text) { return base::parse_object(text).value(); }

private slots:
    void only_a_newer_version_is_refused() {
        for (const char* text : {R"({})", R"({"version": 1})", R"({"version": 6})"})
            FOR_CASE(text, QVERIFY(base::check_stored_version("a.json", object(text), 6)));

        for (const char* text : {R"({"version": 7})", R"({"version": "7.1"})"}) {
            const auto checked = base::check_stored_version("a.json", object(text), 6);
            VERIFY_FAILS_WITH(checked, "a.json was written by a newer Riparium");
            QCOMPARE(checked.error().category(), base::ErrorCategory::not_supported);
        }
    }

    void an_unknown_member_stays_while_its_owner_does() {
        const auto stored =
            object(R"({"new": [1], "users": {"a": {"id": 1, "mfa": {}}, "b": {"id": 2, "mfa": {}}}})");
        const auto unknown =
            base::unknown_members(stored, object(R"({"users": {"a": {"id": 1}, "b": {"id": 2}}})"));

        base::JsonObject changed = object(R"({"users": {"a": {"id": 3}}})");
        base::restore_unknown_members(changed, unknown);
        QCOMPARE(base::json_text(changed), R"({"users":{"a":{"id":3,"mfa":{}}},"new":[1]})");
    }

    void an_unknown_member_replaces_no_known_one() {
        const auto unknown = base::unknown_members(object(R"({"slow": false})"), {});

        base::JsonObject changed = object(R"({"slow": true})");
        base::restore_unknown_members(changed, unknown);
        QCOMPARE(base::json_text(changed), R"({"slow":true})");
    }
};

RIPARIUM_TEST(StoredFormatTest)
#include "stored_format_test.moc"
