#ifndef Q_MOC_RUN
#include "api/commands/topic_commands.h"
#include "session/router/capabilities.h"
#endif
#include "support/test_program.h"

namespace {

using kafka::ErrorCode;

struct RouterFixture {
    /// Returns the error code of the command's response.
    ErrorCode submit(api::Command command) {
        const api::RequestId request_id = responder.next_request_id();
        commands.dispatch(request_id, std::move(command));
        const auto* failed = responses.at(request_id).get_if<api::Failed>();
        return failed ? failed->code : ErrorCode::none;
    }
    void add_delete_topic(router::Precondition precondition) {
        commands.add_immediate<api::DeleteTopics>(std::move(precondition),
                                                  [this](const api::DeleteTopics& command) {
                                                      deleted.push_back(command.names[0]);
                                                      return base::Result<>();
                                                  });
    }

    std::map<api::RequestId, api::ResponseBody> responses;
    router::Responder responder{
        [this](api::RequestId id, api::ResponseBody body) { responses[id] = std::move(body); }};
    router::CommandRouter commands{responder};
    std::vector<std::string> deleted;
};

} // namespace

class CommandRouterTest : public QObject {
    Q_OBJECT
private slots:
    void a_command_reaches_only_the_handler_of_its_type() {
        RouterFixture f;
        f.add_delete_topic({});
        QCOMPARE(f.submit(api::DeleteTopics{{"orders"}}), ErrorCode::none);
        QCOMPARE(f.submit(api::CreateTopics{{api::NewTopic{"orders"}}}), ErrorCode::unsupported_version);
        QCOMPARE(f.deleted, std::vector<std::string>{"orders"});
    }
    void a_failed_precondition_is_the_response() {
        RouterFixture f;
        f.add_delete_topic([]() -> base::Result<> { return base::Error(ErrorCode::broker_not_available); });
        QCOMPARE(f.submit(api::DeleteTopics{{"orders"}}), ErrorCode::broker_not_available);
        VERIFY_EMPTY(f.deleted);
    }
    void a_decorator_decides_whether_the_original_handler_runs() {
        RouterFixture f;
        f.add_delete_topic({});
        f.commands.decorate<api::DeleteTopics>({}, [&](api::RequestId id, api::DeleteTopics command,
                                                       const router::CommandRouter::Handler& next) {
            if (command.names[0] == "internal") return f.responder.fail(id, base::ErrorCategory::refused, "");
            next(id, std::move(command));
        });

        QCOMPARE(f.submit(api::DeleteTopics{{"internal"}}), ErrorCode::policy_violation);
        QCOMPARE(f.submit(api::DeleteTopics{{"orders"}}), ErrorCode::none);
        QCOMPARE(f.deleted, std::vector<std::string>{"orders"});
    }
    void a_response_with_a_callback_does_not_reach_the_sink() {
        RouterFixture f;
        f.add_delete_topic({});
        bool done = false;
        const auto id =
            f.responder.request_with_callback([&](api::ResponseBody body) { done = body.is<api::Done>(); });
        f.commands.dispatch(id, api::DeleteTopics{{"orders"}});
        QVERIFY(done);
        VERIFY_EMPTY(f.responses);
    }
    void capabilities_follow_from_the_registered_commands() {
        RouterFixture f;
        QVERIFY(!router::capabilities_of(f.commands).manage_topics);
        f.commands.add<api::CreateTopics>({}, [](api::RequestId, const api::CreateTopics&) {});
        QVERIFY(router::capabilities_of(f.commands).manage_topics);
        QVERIFY(!router::capabilities_of(f.commands).local_cluster);
    }
};

RIPARIUM_TEST(CommandRouterTest)
#include "command_router_test.moc"
