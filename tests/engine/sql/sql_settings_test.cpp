#include "features/sql/sql_settings.h"
#include "session/contexts/jaas.h"
#include "support/test_program.h"

#include <QTest>

class SqlSettingsTest : public QObject {
    Q_OBJECT

    static base::Result<sql::SqlSettings> settings_of(api::ClientProperties properties) {
        api::Context context;
        context.bootstrap_servers = "SASL_SSL://broker";
        context.properties = std::move(properties);
        return sql::sql_settings(context);
    }
    static QString error_of(const api::ClientProperties& properties) {
        const auto settings = settings_of(properties);
        return settings ? QString() : QString::fromStdString(settings.error().detail);
    }

private slots:
    void a_context_cannot_make_the_server_load_a_class() {
        qputenv("USER", "corp\\ann");
        const std::string password = "\"; Evil required x=\\";
        auto properties = settings_of({{"sasl.mechanism", "PLAIN"},
                                       {"sasl.jaas.config", "Evil required username=ann;"},
                                       {"sasl.password", password},
                                       {"metric.reporters", "Evil"}})
                              ->config->properties;

        auto jaas = contexts::parse_jaas(properties["sasl.jaas.config"]);
        VERIFY_ENDS_WITH(jaas->login_module, ".PlainLoginModule");
        QCOMPARE(jaas->options["password"], password);

        VERIFY_NOT_CONTAINS(properties, "metric.reporters");
        QCOMPARE(properties["bootstrap.servers"], "broker:9092");
        QCOMPARE(properties["ksql.service.id"], "riparium_corpann_");
    }

    void a_profile_replaces_the_keys_of_the_environment() {
        qputenv("AWS_ACCESS_KEY_ID", "other");
        auto config =
            *settings_of(
                 {{"sasl.mechanism", "AWS_MSK_IAM"}, {"aws.profile", "dev"}, {"aws.role.arn", "role"}})
                 ->config;
        qunsetenv("AWS_ACCESS_KEY_ID");

        VERIFY_NOT_CONTAINS(config.environment, "AWS_ACCESS_KEY_ID");
        QCOMPARE(config.environment["AWS_PROFILE"], "dev");
        VERIFY_ENDS_WITH(config.properties["sasl.jaas.config"], "\"false\" awsRoleArn=\"role\";");
    }

    void a_named_server_has_its_urls_and_credentials() {
        const auto servers =
            *settings_of({{"ksql.url", "https://a/, https://b"}, {"ksql.basic.auth.user.info", "u:p"}})
                 ->ksqldb;
        QCOMPARE(servers.urls, (std::vector<std::string>{"https://a", "https://b"}));
        QCOMPARE(servers.prototype.headers.at(0).second, "Basic dTpw");
    }

    void unusable_settings_are_explained() {
        for (const char* count : {"x", "11", "-1", "99999999999"})
            VERIFY_CONTAINS(error_of({{"sql.servers", count}}), u"0 to 10");
        VERIFY_CONTAINS(error_of({{"sql.servers", "1"}, {"ksql.url", "http://a"}}), u"both set");
        VERIFY_CONTAINS(error_of({{"sql.service.id", "../a"}}), u"letters");
        api::ClientProperties oauth{{"sasl.mechanism", "OAUTHBEARER"}, {"sasl.oauthbearer.token", "t"}};
        QCOMPARE(error_of(oauth), QString());
        oauth["sql.servers"] = "1";
        VERIFY_CONTAINS(error_of(oauth), u"cannot connect with OAUTHBEARER");
    }
};

RIPARIUM_TEST(SqlSettingsTest)
#include "sql_settings_test.moc"
