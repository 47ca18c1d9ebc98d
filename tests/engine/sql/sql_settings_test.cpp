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
        QVERIFY(jaas->login_module.ends_with(".PlainLoginModule"));
        QCOMPARE(jaas->options["password"], password);
        QVERIFY(!properties.contains("metric.reporters"));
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
        QVERIFY(!config.environment.contains("AWS_ACCESS_KEY_ID"));
        QCOMPARE(config.environment["AWS_PROFILE"], "dev");
        QVERIFY(config.properties["sasl.jaas.config"].ends_with("\"false\" awsRoleArn=\"role\";"));
    }

    void a_named_server_has_its_urls_and_credentials() {
        const auto servers =
            *settings_of({{"ksql.url", "https://a/, https://b"}, {"ksql.basic.auth.user.info", "u:p"}})
                 ->ksqldb;
        QVERIFY(servers.urls == (std::vector<std::string>{"https://a", "https://b"}));
        QCOMPARE(servers.prototype.headers.at(0).second, "Basic dTpw");
    }

    void unusable_settings_are_explained() {
        for (const char* count : {"x", "11", "-1", "99999999999"})
            QVERIFY(error_of({{"sql.servers", count}}).contains(u"0 to 10"));
        QVERIFY(error_of({{"sql.servers", "1"}, {"ksql.url", "http://a"}}).contains(u"both set"));
        QVERIFY(error_of({{"sql.service.id", "../a"}}).contains(u"letters"));
        api::ClientProperties oauth{{"sasl.mechanism", "OAUTHBEARER"}, {"sasl.oauthbearer.token", "t"}};
        QCOMPARE(error_of(oauth), QString());
        oauth["sql.servers"] = "1";
        QVERIFY(error_of(oauth).contains(u"cannot connect with OAUTHBEARER"));
    }
};

RIPARIUM_TEST(SqlSettingsTest)
#include "sql_settings_test.moc"
