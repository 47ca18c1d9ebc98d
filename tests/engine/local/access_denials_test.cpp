// ACL denials on a running cluster: the reported event and the audit log.
#ifndef Q_MOC_RUN
#include "api/commands/lifecycle_commands.h"
#include "engine/local/watcher.h"
#include "kafka/client/admin/acls.h"
#include "kafka/client/waiting_client.h"
#include "platform/posix_disk.h"
#include "session/local/embedded_cluster.h"
#include "session/local/security/audit_log.h"
#include "support/open_transaction.h"
#include "support/test_program.h"
#endif

#include <QFile>
#include <QTemporaryDir>

using namespace cluster_test;

namespace {

/// An external client, which is subject to ACLs.
class ExternalClient {
public:
    explicit ExternalClient(const Watcher& watch) : client_(support::options_for(watch.cluster.bootstrap)) {}

    kafka::ErrorCode write(const char* topic) {
        client::ProducerRecord record;
        record.topic = topic;
        record.value.emplace();
        const auto done = client_.wait(client_->produce_one(std::move(record)));
        return done ? kafka::ErrorCode::none : done.error().code;
    }
    bool add(const client::Acl& acl) {
        return client_.wait(client::create_acls(*client_, {acl})).has_value();
    }
    bool remove_all() { return client_.wait(client::delete_acls(*client_, {})).has_value(); }

private:
    client::WaitingClient client_;
};

api::Event denial_event(const char* principal) {
    api::AccessRefused refused;
    refused.cause = api::RefusalCause::acl_missing;
    refused.principal = principal;
    return {1, refused};
}

std::string text_in(const QTemporaryDir& folder, const char* name) {
    QFile file(folder.filePath(QString::fromUtf8(name)));
    return file.open(QIODevice::ReadOnly) ? file.readAll().toStdString() : std::string();
}

} // namespace

class AccessDenialsTest : public QObject {
    Q_OBJECT
private slots:
    void a_denial_is_reported_and_audited_and_the_internal_client_is_exempt() {
        QTemporaryDir folder;
        local::EmbeddedOptions options;
        options.data_dir = folder.path().toStdString();
        local::EmbeddedCluster session(*api::preset("ha"), std::move(options));
        Watcher watch(session);
        VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Done);
        VERIFY_HOLDS(watch.ask(create(topic("orders", 1))), api::Done);
        ExternalClient external(watch);
        QCOMPARE(external.write("orders"), kafka::ErrorCode::none);

        client::Acl for_all;
        for_all.name = "orders";
        for_all.principal = "User:*";
        QVERIFY(external.add(for_all));
        client::Acl denial = for_all;
        denial.principal = "User:ANONYMOUS";
        denial.operation = wire::AclOperation::write;
        denial.permission = wire::AclPermission::deny;
        QVERIFY(external.add(denial));
        QTRY_COMPARE_WITH_TIMEOUT(external.write("orders"), kafka::ErrorCode::topic_authorization_failed,
                                  20'000);
        const auto own = watch.ask(produce(record("orders", "k", "v")));
        VERIFY_HOLDS(own, api::ProduceResponse);
        QVERIFY(!own.get<api::ProduceResponse>().failure);
        VERIFY_HOLDS(watch.ask(create(topic("payments", 1))),
                     api::Done); // Forwarded by a broker to the controller.

        const api::AccessRefused* reported = nullptr;
        QVERIFY(watch.wait_for([&] {
            for (const api::Event& event : watch.events)
                if (const auto* body = std::get_if<api::AccessRefused>(&event.body)) reported = body;
            return reported != nullptr;
        }));
        QCOMPARE(reported->cause, api::RefusalCause::acl_denies);
        QCOMPARE(reported->principal, std::string("User:ANONYMOUS"));
        QCOMPARE(reported->api, std::string("Produce"));
        QCOMPARE(reported->operation, std::optional(api::Operation::write));
        QVERIFY(reported->acl);
        QVERIFY(!reported->acl->allow);
        QCOMPARE(reported->acl->resource.name, "orders");
        TRY_VERIFY_CONTAINS_WITH_TIMEOUT(text_in(folder, "audit.jsonl"), "acl_denies", 20'000);

        QVERIFY(external.remove_all());
        QTRY_COMPARE_WITH_TIMEOUT(external.write("orders"), kafka::ErrorCode::none, 20'000);
    }

    void the_audit_log_rotates_and_keeps_the_newest_entries() {
        QTemporaryDir folder;
        platform::PosixDisk disk;

        const std::string line = local::AuditLog::lines_of({denial_event("User:0")});
        VERIFY_ENDS_WITH(line, "}\n");
        QCOMPARE(local::AuditLog::lines_of({api::Event{1, api::TopicDeleted{"orders"}}}), std::string());

        local::AuditLog log(disk, folder.path().toStdString(), {2 * line.size(), 3});
        for (int i = 0; i < 9; ++i) {
            const std::string principal = "User:" + std::to_string(i);
            QVERIFY(log.append(local::AuditLog::lines_of({denial_event(principal.c_str())})));
        }

        const char* const files[] = {"audit.jsonl", "audit.1.jsonl", "audit.2.jsonl"};
        const std::vector<std::string> newest[] = {{"8"}, {"6", "7"}, {"4", "5"}};
        for (int i = 0; i < 3; ++i) {
            const std::string text = text_in(folder, files[i]);
            QCOMPARE(text.size(), newest[i].size() * line.size());
            for (const std::string& principal : newest[i]) VERIFY_CONTAINS(text, "User:" + principal);
        }
        VERIFY_EMPTY(text_in(folder, "audit.3.jsonl"));
    }
};

RIPARIUM_TEST(AccessDenialsTest)
#include "access_denials_test.moc"
