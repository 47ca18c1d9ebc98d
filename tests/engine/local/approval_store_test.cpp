#include "session/local/security/approval_store.h"
#include "support/test_program.h"

#include <QTemporaryDir>
#include <fstream>

class ApprovalStoreTest : public QObject {
    Q_OBJECT

    struct ApprovedCode {
        ApprovedCode() {
            store.grant(approval);
            std::ofstream(code / "plugin") << "approved";
        }
        std::jthread use() const { return store.begin_use(approval, local::files_fingerprint(code), {code}); }
        bool may_run() const {
            use();
            return store.contains(approval);
        }
        std::filesystem::path approval_file() const {
            using Entries = std::filesystem::directory_iterator;
            return *Entries(*Entries(root / "approvals"));
        }
        void backdate_last_use() const { last_write_time(approval_file(), long_ago); }

        const QTemporaryDir folder;
        const std::filesystem::path root = folder.path().toStdString(), code = root / "code";
        const local::ApprovalStore store{root / "approvals"};
        const api::Approval approval{api::ApprovalKind::command, code, "plugins"};
        const std::filesystem::file_time_type long_ago =
            std::chrono::file_clock::now() - std::chrono::hours(1);
    };

private slots:
    void code_that_changes_after_a_stop_loses_its_approval() {
        const ApprovedCode it;
        it.store.pin(it.approval, local::files_fingerprint(it.code));
        it.backdate_last_use();
        QVERIFY(it.may_run());
        it.store.pin(it.approval, local::files_fingerprint(it.code));
        std::ofstream(it.code / "plugin") << "foreign";
        QVERIFY(!it.may_run());
    }
    void code_that_changes_after_a_crash_loses_its_approval() {
        const ApprovedCode it;
        QVERIFY(it.may_run());
        it.backdate_last_use();
        std::ofstream(it.code / "plugin") << "foreign";
        last_write_time(it.code / "plugin", it.long_ago); // An archive sets this time.
        QVERIFY(!it.may_run());
    }
    void a_folder_that_is_moved_into_place_after_a_crash_loses_the_approval() {
        // A status change time cannot be backdated, so the folders hold no files that would count as new.
        for (const char* moved : {"broker-1", "broker-1/configs"}) {
            const ApprovedCode it;
            create_directories((it.code / moved).parent_path());
            create_directory(it.root / "foreign");
            it.backdate_last_use();

            rename(it.root / "foreign", it.code / moved);
            (void)it.store.begin_use(it.approval, "fingerprint", {it.code / "broker-1/configs"});
            QVERIFY2(!it.store.contains(it.approval), moved);
        }
    }
    void code_that_changes_while_in_use_keeps_its_approval_after_a_crash() {
        const ApprovedCode it;
        std::jthread use = it.use();
        it.backdate_last_use();
        std::ofstream(it.code / "plugin") << "updated";
        QTRY_COMPARE_GT_WITH_TIMEOUT(last_write_time(it.approval_file()), it.long_ago, 30'000);
        use = {};
        QVERIFY(it.may_run());
    }
};

RIPARIUM_TEST(ApprovalStoreTest)
#include "approval_store_test.moc"
