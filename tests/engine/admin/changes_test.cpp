// The file of recorded changes, and the recorder against a cluster that the test answers for.
#include "session/admin/changes/change_recorder.h"
#include "support/checks.h"
#include "support/test_program.h"

#include <QTemporaryDir>
#include <QTest>
#include <fstream>
#include <thread>

namespace changes_test {

struct Folder {
    QTemporaryDir home;
    std::filesystem::path path = home.path().toStdString(), file = path / admin::change_log_name;

    admin::ChangeLog open() const {
        admin::ChangeLog log;
        log.load(path);
        return log;
    }
    void append(std::string_view text) const { std::ofstream(file, std::ios::app) << text; }
};

struct RecorderRig : Folder {
    base::SystemClock clock;
    net::Loop loop{"test"};
    api::ClusterRow row;
    std::vector<std::pair<api::RequestId, api::Command>> dispatched;
    api::ResponseBody response;

    router::Responder responder{[this](api::RequestId request_id, api::ResponseBody body) {
        recorder.on_response(request_id, body);
        response = std::move(body);
    }};
    admin::ChangeRecorder recorder{loop,
                                   clock,
                                   responder,
                                   {[this](api::RequestId request_id, api::Command command) {
                                        dispatched.emplace_back(request_id, std::move(command));
                                    },
                                    [this] { return path; }, row, [] {}}};

    void submit(api::Command command) { recorder.submit(responder.next_request_id(), std::move(command)); }
    void answer(api::ResponseBody body) { responder.respond(dispatched.back().first, std::move(body)); }
};

api::AlterConfig set_retention(std::string value) {
    return {{api::ConfigResource::topic, "orders"}, {{"retention.ms", std::move(value)}}};
}

api::ConfigResponse retention_of(std::string value) {
    return {{}, {{"retention.ms", std::move(value), api::ConfigSource::topic}}};
}

class ChangesTest : public QObject {
    Q_OBJECT
private slots:
    void writers_at_the_same_time_lose_no_change() {
        const Folder folder;
        const auto write = [&folder] {
            admin::ChangeLog log = folder.open();
            for (int i = 0; i < 40; ++i)
                log.set_outcome(log.add({.action = "AddAcls"}), api::ChangeOutcome::succeeded, {}, 0);
        };
        {
            const std::jthread first(write), second(write);
        }

        const admin::ChangeLog log = folder.open();
        QCOMPARE(std::ranges::count(log.changes(), api::ChangeOutcome::succeeded, &api::Change::outcome), 80);
    }

    void writes_of_records_do_not_push_out_other_changes() {
        const Folder folder;
        admin::ChangeLog log = folder.open();
        log.add({.action = "ResetGroup"});
        for (int i = 0; i < 1500; ++i) log.add({.action = "ProduceRecords", .subjects = {std::to_string(i)}});
        QCOMPARE(log.add({.action = "ProduceRecords", .subjects = {"1499"}}), 1501);

        QCOMPARE(log.changes().size(), admin::ChangeLog::kept_writes + 1);
        QCOMPARE(log.changes().front().action, "ResetGroup");
        QCOMPARE(log.add({.action = "AddAcls"}), 1502);
    }

    void an_incomplete_line_is_dropped_and_a_damaged_one_is_reported() {
        const Folder folder;
        folder.open().add({.action = "AddAcls", .subjects = {"User:\xff"}});
        folder.append("{\"id\":2,\"act");
        QCOMPARE(folder.open().add({.action = "RemoveAcls"}), 2);
        VERIFY_EMPTY(folder.open().describe().get<api::ChangesResponse>().problem);

        folder.append("garbage\n");
        const auto listed = folder.open().describe().get<api::ChangesResponse>();
        QCOMPARE(listed.changes.size(), 2U);
        VERIFY_CONTAINS(listed.problem, "cannot be read");
    }

    void a_newer_file_is_left_alone_and_does_not_block_a_change() {
        RecorderRig rig;
        const std::string newer = "{\"version\":2}\n";
        rig.append(newer);

        rig.submit(api::DeleteGroups{{"billing"}});
        QVERIFY(rig.dispatched.back().second.is<api::DeleteGroups>());
        QCOMPARE(std::filesystem::file_size(rig.file), newer.size());
        QVERIFY(rig.open().describe().is<api::Failed>());
    }

    void a_change_is_saved_before_it_runs_even_without_its_old_values() {
        RecorderRig rig;
        rig.submit(set_retention("5"));
        rig.answer(api::Failed{kafka::ErrorCode::topic_authorization_failed, "Denied."});

        QVERIFY(rig.dispatched.back().second.is<api::AlterConfig>());
        QCOMPARE(rig.open().changes().at(0).outcome, api::ChangeOutcome::unknown);
        QVERIFY(!rig.open().changes().at(0).has_old_values);

        rig.answer(api::Done{});
        QCOMPARE(rig.open().changes().at(0).outcome, api::ChangeOutcome::succeeded);
        QCOMPARE(rig.row.last_change_id, 1);
    }

    void an_undo_is_refused_if_the_value_changes_after_its_preview() {
        RecorderRig rig;
        rig.submit(set_retention("5"));
        rig.answer(retention_of("9"));
        rig.answer(api::Done{});

        rig.submit(api::UndoPlan{{.id = 1}, set_retention("9")}.command());
        rig.answer(retention_of("7"));

        QVERIFY(rig.dispatched.back().second.is<api::DescribeConfig>());
        VERIFY_CONTAINS(rig.response.get<api::Failed>().detail, "retention.ms was changed since: it is 7");
    }

    void an_undo_removes_only_the_acls_that_were_new() {
        const api::Acl old{{api::ResourceKind::topic, "orders"}, "User:alice"};
        const api::Acl added{{api::ResourceKind::topic, "orders"}, "User:bob"};

        RecorderRig rig;
        router::CommandRouter commands(rig.responder);
        rig.recorder.register_commands(commands);
        rig.submit(api::AddAcls{{old, added}});
        rig.answer(api::AclsResponse{{old}});
        rig.answer(api::Done{});

        commands.dispatch(rig.responder.next_request_id(), api::PlanUndo{});
        rig.answer(api::AclsResponse{{old, added}});
        QCOMPARE(rig.response.get<api::UndoPlan>().command().get<api::RemoveAcls>().acls, std::vector{added});
    }
};

} // namespace changes_test

using changes_test::ChangesTest;
RIPARIUM_TEST(ChangesTest)
#include "changes_test.moc"
