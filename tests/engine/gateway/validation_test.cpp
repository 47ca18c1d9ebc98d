// Input validation against the embedded service models.
#include "aws/gateway/encodings.h"
#include "aws/gateway/service.h"
#include "support/test_program.h"

namespace {

/// Returns the validated input as JSON, or "TYPE: MESSAGE".
QString validated_input(const char* service, const char* operation, const base::JsonObject& given) {
    try {
        return QString::fromStdString(base::json_text(
            gateway::validate_as(service, operation, given, gateway::service_by_name(service).invalid)));
    } catch (const gateway::ApiError& error) {
        return QString::fromStdString(error.type + ": " + error.message);
    }
}

} // namespace

class ValidationTest : public QObject {
    Q_OBJECT
private slots:
    void invalid_input_is_rejected_with_the_services_error_type_data() {
        QTest::addColumn<QByteArray>("call");
        QTest::addColumn<QString>("error");

        const auto row = [](const char* name, const char* call, const char* input, const char* error) {
            QTest::newRow(name) << QByteArray(call) + ' ' + input << QString::fromUtf8(error);
        };

        row("missing", "kafka DeleteCluster", "{}",
            "BadRequestException: The parameter clusterArn is required.");
        row("null", "kafka DeleteCluster", R"({"clusterArn":null})", "clusterArn is required.");
        row("nested", "kafka CreateClusterV2", R"({"clusterName":"a","serverless":{"vpcConfigs":[{}]}})",
            "subnetIds is required.");
        row("not_a_string", "kafka DeleteCluster", R"({"clusterArn":1})", "clusterArn must be a string.");
        row("not_an_object", "kafka CreateClusterV2", R"({"clusterName":"a","serverless":[]})",
            "serverless must be an object.");
        row("map_value", "kafka TagResource", R"({"resourceArn":"a","tags":{"a":1}})",
            "tags must be a string.");

        row("below", "kafka ListClusters", R"({"maxResults":0})", "maxResults must be 1 to 100.");
        row("above", "kafka ListClusters", R"({"maxResults":101})", "maxResults must be 1 to 100.");
        row("fraction", "kafka ListClusters", R"({"maxResults":1.5})", "maxResults must be a whole number.");
        row("overflow", "kafka UpdateBrokerCount",
            R"({"clusterArn":"a","currentVersion":"b","targetNumberOfBrokerNodes":4294967299})",
            "must be a 32-bit integer.");
        row("only_min", "logs FilterLogEvents", R"({"logGroupName":"a","startTime":-1})",
            "InvalidParameterException: The parameter startTime must be at least 0.");

        row("too_short", "iam DeletePolicy", R"({"PolicyArn":"arn:x"})",
            "ValidationError: The parameter PolicyArn must be 20 to 2048 characters long.");
        row("partial_match", "iam CreateUser", R"({"UserName":"alice/x"})",
            "UserName must match the pattern");
        row("trailing_newline", "iam CreateUser", R"({"UserName":"alice\n"})",
            "UserName must match the pattern");
        row("enum", "monitoring DescribeAlarms", R"({"StateValue":"ok"})",
            "InvalidParameterValue: The parameter StateValue must be one of [OK, ALARM, INSUFFICIENT_DATA].");
        row("list_size", "logs FilterLogEvents", R"({"logGroupName":"a","logStreamNames":[]})",
            "logStreamNames must be 1 to 100 items long.");

        row("blob", "kafka CreateConfiguration", R"({"name":"a","serverProperties":"!"})", "must be base64.");
        row("time", "monitoring GetMetricData", R"({"MetricDataQueries":[],"StartTime":"soon","EndTime":1})",
            "StartTime must be a time.");
        row("own_model", "riparium PutEndpoint", R"({"enabled":1})",
            "ValidationException: The parameter enabled must be true or false.");
    }
    void invalid_input_is_rejected_with_the_services_error_type() {
        QFETCH(QByteArray, call);
        QFETCH(QString, error);
        const QList<QByteArray> parts = call.split(' ');
        const QString result =
            validated_input(parts[0], parts[1], base::parse_object(parts[2].data()).value());
        VERIFY_CONTAINS(result, error);
    }
    void members_that_no_handler_implements_are_dropped() {
        QCOMPARE(validated_input("iam", "CreateUser", {{"UserName", "alice"}, {"Other", 1}}),
                 R"({"UserName":"alice"})");
    }
    void query_parameters_are_converted_to_their_types() {
        QCOMPARE(validated_input("monitoring", "GetMetricStatistics",
                                 gateway::parse_form("Namespace=N&MetricName=M&Period=60&StartTime=1.5&"
                                                     "EndTime=1970-01-01T00:01:00Z&Dimensions=&"
                                                     "Statistics.member.2=Sum&Statistics.member.1=Average")),
                 R"({"Namespace":"N","MetricName":"M","Dimensions":[],"StartTime":1500,"EndTime":60000,)"
                 R"("Period":60,"Statistics":["Average","Sum"]})");
    }
    void ec2_members_have_their_wire_names() {
        QCOMPARE(validated_input("ec2", "DescribeSubnets",
                                 gateway::parse_form("SubnetId.1=a&Filter.1.Name=b&Filter.1.Value.1=c")),
                 R"({"Filter":[{"Name":"b","Value":["c"]}],"SubnetId":["a"]})");
    }
    void string_length_is_counted_in_characters() {
        std::string name;
        for (int i = 0; i < 255; ++i) name += "\u00e9";
        VERIFY_STARTS_WITH(validated_input("monitoring", "DescribeAlarms", {{"AlarmNamePrefix", name}}), '{');
        VERIFY_ENDS_WITH(validated_input("monitoring", "DescribeAlarms", {{"AlarmNamePrefix", name + 'x'}}),
                         "must be 1 to 255 characters long.");
    }
    void overrides_replace_botocores_limits() {
        QCOMPARE(validated_input("sts", "GetSessionToken", {{"DurationSeconds", 3}}),
                 R"({"DurationSeconds":3})");
        VERIFY_STARTS_WITH(
            validated_input(
                "kafka", "UpdateBrokerCount",
                {{"clusterArn", "a"}, {"currentVersion", "b"}, {"targetNumberOfBrokerNodes", 30}}),
            '{');
    }
    void a_malformed_model_is_rejected() {
        for (const char* members :
             {R"({"a":{"type":"text"}})", R"({"a":{"type":"string","requried":true}})", R"({"a":1})",
              R"({"a":{"type":"list"}})", R"({"a":{"type":"string","pattern":"a**"}})"})
            QVERIFY2(!gateway::parse_structure(base::parse_object(members).value()), members);
    }
};

RIPARIUM_TEST(ValidationTest)
#include "validation_test.moc"
