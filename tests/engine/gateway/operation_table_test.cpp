// The operation tables must be complete and agree with the service models.
#include "aws/gateway/service.h"
#include "support/test_program.h"

namespace {

using gateway::Effect;
using gateway::Operation;
using gateway::Permission;

struct GetThing {
    static constexpr aws::OperationName operation{"things", "GetThing"};
    void fields(base::JsonFields&) {}
};
void empty_handler(gateway::Call&, const GetThing&) {}

/// Compares rows with a model that has only the operation GetThing.
QString table_errors(std::vector<Operation> rows) {
    const auto model = gateway::ServiceModel::parse(R"({
        "service": "things",
        "protocols": ["rest-json"],
        "operations": {
            "GetThing": {"route": "GET /{clusterArn}", "members": {"clusterArn": {"type": "string"}}}
        }
    })");

    QStringList errors;
    for (const std::string& error :
         gateway::declaration_errors({"things", "Invalid", std::move(rows)}, *model))
        errors << QString::fromStdString(error);
    return errors.join(' ');
}

// A row cannot leave out its effect or permission.
static_assert(!std::is_constructible_v<Operation, Permission, decltype(&empty_handler)>);
static_assert(!std::is_constructible_v<Operation, Effect, decltype(&empty_handler)>);

} // namespace

class OperationTableTest : public QObject {
    Q_OBJECT
private slots:
    void every_table_agrees_with_its_model() {
        std::map<std::string, gateway::ServiceModel, std::less<>> models;
        for (const std::string_view text : gateway::embedded_models()) {
            const auto model = gateway::ServiceModel::parse(text);
            QVERIFY(model);
            models[model->name] = *model;
        }

        const std::vector<gateway::Service> services = gateway::declared_services();
        QCOMPARE(models.size(), services.size());
        for (const gateway::Service& service : services) {
            for (const std::string& error :
                 gateway::declaration_errors(service, models[std::string(service.name)]))
                QFAIL(error.c_str());
        }
    }
    void incomplete_and_contradictory_rows_are_reported() {
        const Operation good{Effect::reads, gateway::needs("things:GetThing", gateway::cluster_resource),
                             empty_handler};

        const auto with = [&](auto member, auto value) {
            Operation row = good;
            row.*member = value;
            return table_errors({row});
        };

        QCOMPARE(table_errors({good}), "");
        QCOMPARE(table_errors({}), "things GetThing has 0 rows in the table.");
        QCOMPARE(table_errors({good, good}), "things GetThing has 2 rows in the table.");

        VERIFY_CONTAINS(with(&Operation::name, "GetOther"), "GetOther has no model");
        VERIFY_CONTAINS(with(&Operation::effect, Effect{}), "whether it writes");
        VERIFY_CONTAINS(with(&Operation::effect, Effect::writes), "writes on a GET route");
        VERIFY_CONTAINS(with(&Operation::permission, Permission()), "no permission");
        VERIFY_CONTAINS(with(&Operation::permission, gateway::needs("", gateway::any_resource)),
                        "no IAM action");
        VERIFY_CONTAINS(
            with(&Operation::permission, gateway::needs("a:B", {gateway::Resource::Type::arn, "arn"})),
            "\"arn\", which its input lacks");
        VERIFY_CONTAINS(with(&Operation::permission, gateway::needs_on_topic({{wire::AclOperation::create}})),
                        "\"topicName\", which its input lacks");
    }
    /// Catches a row that was copied without changing its action.
    void an_action_has_the_name_of_its_operation() {
        for (const gateway::Service& service : gateway::declared_services()) {
            for (const Operation& operation : service.operations) {
                if (operation.permission.kind == Permission::Kind::api_action) {
                    QVERIFY2(operation.permission.action.ends_with(':' + std::string(operation.name)),
                             operation.name.data());
                }
            }
        }
    }
    void only_sts_needs_no_permission() {
        for (const gateway::Service& service : gateway::declared_services()) {
            for (const Operation& operation : service.operations)
                QCOMPARE(operation.permission.kind == Permission::Kind::none, service.name == "sts");
        }
    }
    /// With the resource "*", a Deny statement for one cluster would not apply.
    void an_operation_on_a_cluster_is_authorized_against_it() {
        for (const char* service : {"kafka", "riparium"}) {
            for (const Operation& operation : gateway::service_by_name(service).operations) {
                if (operation.model->input.member("clusterArn"))
                    FOR_CASE(operation.name, QCOMPARE(operation.permission.resource.member, "clusterArn"));
            }
        }
    }
    void routes_and_statuses_come_from_the_model() {
        const gateway::OperationModel& untag =
            *gateway::service_by_name("kafka").operation("UntagResource").model;
        QCOMPARE(untag.route, "DELETE /v1/tags/{resourceArn}");
        QCOMPARE(untag.status, 204);
    }
};

RIPARIUM_TEST(OperationTableTest)
#include "operation_table_test.moc"
