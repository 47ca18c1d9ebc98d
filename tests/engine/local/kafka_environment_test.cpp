#include "features/containers/data_volume.h"
#include "features/containers/kafka_environment.h"
#include "support/test_program.h"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>

class KafkaEnvironmentTest : public QObject {
    Q_OBJECT

    /// `words` are NAME=VALUE. A name in lower case is an override of kafka-server-start.
    static base::Result<containers::ContainerConfig> configOf(const std::string& words,
                                                              const char* host = "box") {
        containers::ContainerInputs inputs{.host_name = host, .address = std::string("ip-of-") + host};
        for (const std::string& word : containers::setting_items(words, " ")) {
            if (word[0] >= 'a')
                inputs.overrides += word + '\n';
            else
                inputs.variables[word.substr(0, word.find('='))] = word.substr(word.find('=') + 1);
        }
        return containers::read_container_config(inputs);
    }

    static std::string summaryOf(const std::string& words) {
        const auto config = configOf(words);
        if (!config) return "refused " + config.error().detail;

        std::string text = fmt::format("broker {} users {} evidence [{}] warnings {} {}", config->broker_id,
                                       config->passwords, config->membership.evidence, config->warnings,
                                       config->image_config);
        for (const local::PublishedListener& it : config->listeners)
            text += fmt::format(" {} as {}:{}", it.bound.port, it.advertised.host, it.advertised.port);
        for (const containers::InitialTopic& it : config->topics)
            text += fmt::format(" topic {} {} {}", it.name, it.partitions, it.configs);
        return text;
    }

private slots:
    void theConventionsOfEachImageAreTranslatedOrRefused() {
        const std::string sasl = "KAFKA_CFG_LISTENERS=SASL_PLAINTEXT://:9092 ";
        const std::string two_tls =
            "listeners=IN://:1,OUT://:2 listener.security.protocol.map=IN:SSL,OUT:SSL ";
        const std::string two_sasl =
            "listeners=IN://:1,OUT://:2 listener.security.protocol.map=IN:SASL_PLAINTEXT,OUT:SASL_PLAINTEXT ";
        const std::pair<std::string, std::string> rows[] = {
            {two_tls + "ssl.client.auth=required listener.name.in.ssl.client.auth=none",
             "refused listener.name.in.ssl.client.auth, ssl.client.auth: All listeners share"},
            {two_tls + "ssl.client.auth=required listener.name.in.ssl.client.auth=REQUIRED", "broker 1"},
            {"KAFKA_CFG_LISTENERS=IN://:1,OUT://:2 KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP=IN:SSL,OUT:SSL "
             "KAFKA_TLS_IN_CLIENT_AUTH=none",
             "refused KAFKA_TLS_CLIENT_AUTH, KAFKA_TLS_IN_CLIENT_AUTH"},
            {"listeners=PLAINTEXT://:1,SSL://:2 ssl.client.auth=required "
             "listener.name.plaintext.ssl.client.auth=none",
             R"("ssl.client.auth": "required")"},
            {two_sasl +
                 "sasl.enabled.mechanisms=SCRAM-SHA-512 listener.name.in.sasl.enabled.mechanisms=PLAIN",
             "set these to PLAIN,SCRAM-SHA-512."},
            {two_sasl +
                 "sasl.enabled.mechanisms=SCRAM-SHA-512 listener.name.in.sasl.enabled.mechanisms=PLAIN "
                 "listener.name.out.sasl.enabled.mechanisms=PLAIN",
             "broker 1"},
            {two_tls + "listener.name.in.ssl.keystore.key=a listener.name.out.ssl.keystore.key=b",
             "refused listener.name.in.ssl.keystore.key: Riparium reads no key store"},
            {two_tls + "listener.name.in.ssl.client.auth=required",
             "refused KAFKA_SSL_CLIENT_AUTH, listener.name.in"},
            {two_tls + "listener.name.in.ssl.principal.mapping.rules=RULE:^.*$/admin/",
             "refused KAFKA_SSL_PRINCIPAL_MAPPING_RULES, listener.name.in"},
            {two_sasl + "listener.name.in.oauthbearer.sasl.oauthbearer.sub.claim.name=email",
             "refused KAFKA_SASL_OAUTHBEARER_SUB_CLAIM_NAME, listener.name.in"},
            {two_tls + "ssl.protocol=TLSv1.3 listener.name.in.ssl.protocol=TLSv1.2", "no effect in Riparium"},
            {"allow.everyone.if.no.acl.found=false", "although no authorizer is set"},
            {"KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://k:29092", " 29092 as k:29092"},
            {"KAFKA_CFG_ADVERTISED_LISTENERS=PLAINTEXT://k:29092", " 9092 as k:29092"},
            {"KAFKA_ADVERTISED_LISTENERS=PLAINTEXT_HOST://k:1", " 1 as k:1"},
            {"ALLOW_PLAINTEXT_LISTENER=yes", " 9092 as box:9092"},
            {"ZOOKEEPER_CONNECT=zk:2181", " 9092 as ip-of-box:9092"},
            {"KAFKA_ADVERTISED_HOST_NAME=k KAFKA_ADVERTISED_PORT=7 KAFKA_PORT=8", " 8 as k:7"},
            {"KAFKA_PORT=tcp://10.0.0.1:9092 KAFKA_UI_SERVICE_PORT=80 KAFKA_PORT_9092_TCP_PROTO=tcp",
             "warnings []"},
            {"KAFKA_NODE_ID=2 node.id=3 node.id=4", "broker 4"},
            {"KAFKA_CFG_NODE_ID=0", "ID 1 instead of 0"},
            {"KAFKA_BROKER_ID=1001 KAFKA_ZOOKEEPER_CONNECT=zk", "broker 1 users {} evidence []"},
            {"KAFKA_CREATE_TOPICS=a:3:1,b:1:1:compact",
             R"(topic a 3 {} topic b 1 {"cleanup.policy": "compact"})"},
            {sasl, R"({"user": "bitnami"})"},
            {sasl + "KAFKA_CLIENT_USERS=a,b KAFKA_CLIENT_PASSWORDS=1;2", R"({"a": "1", "b": "2"})"},
            {sasl + "KAFKA_CLIENT_USERS=a,b KAFKA_CLIENT_PASSWORDS=1", "refused KAFKA_CLIENT_PASSWORDS"},
            {sasl + "KAFKA_LISTENERS=PLAINTEXT://:9092", "refused KAFKA_LISTENERS"},
            {"KAFKA_LISTENERS=SASL_PLAINTEXT://:9092 ALLOW_PLAINTEXT_LISTENER=yes", "users {}"},
            {R"(kafka-storage.scram.1=SCRAM-SHA-256=[name="a",password=b=]])", "{\"a\": \"b=]\"}"},
            {"KAFKA_CFG_LISTENERS=SSL://:1", R"("ssl.client.auth": "required")"},
            {"KAFKA_CFG_LISTENERS=SSL://:1 KAFKA_TLS_CLIENT_AUTH=none", R"("ssl.client.auth": "none")"},
            {"KAFKA_CFG_LISTENERS=SASL_SSL://:1 KAFKA_TLS_SASL_SSL_CLIENT_AUTH=required",
             "refused KAFKA_TLS_"},
            {"listeners=SSL://:1 ssl.keystore.key=a ssl.truststore.type=b",
             "refused ssl.keystore.key, ssl.truststore"},
            {"KAFKA_AUTHORIZER_CLASS_NAME=com.example.Opa", "refused KAFKA_AUTHORIZER"},
            {"max.connections.per.ip.overrides=a:0", "refused max.connections.per.ip.overrides"},
            {two_sasl + "listener.name.in.oauthbearer.sasl.server.callback.handler.class="
                        "org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallbackHandler",
             "Unsigned tokens would be accepted"},
            {"controller.quorum.voters=1@a:1,2@b:1", "evidence [controller.quorum"},
            {"process.roles=broker controller.quorum.voters=1@a:1", "evidence []"},
            {"process.roles=broker controller.quorum.voters=1@10.0.0.1:1", "evidence [process.roles"},
            {"process.roles=broker controller.quorum.voters=1@a:1 KUBERNETES_SERVICE_HOST=a",
             "evidence [process.roles"},
            {"process.roles=controller controller.quorum.voters=1@a:1,2@b:1", "refused process.roles"},
            {"offsets.topic.replication.factor=3", "evidence [offsets"},
            {"offsets.topic.replication.factor=3 RIPARIUM_STANDALONE=true", "evidence []"},
            {"broker.id=2 zookeeper.connect=zk", "evidence []"},
            {"broker.id=2 zookeeper.connect=zk KUBERNETES_SERVICE_HOST=a", "evidence [broker.id"}};

        for (const auto& [words, expected] : rows) {
            const std::string summary = summaryOf(words);
            QVERIFY2(summary.find(expected) != summary.npos, (words + " gives " + summary).c_str());
        }
    }

    void onlyTheFirstPodOfAStatefulSetStarts() {
        for (const char* host : {"kafka-0", "kafka-5d8f7-24567"})
            QVERIFY(configOf("KUBERNETES_SERVICE_HOST=a", host)->membership.evidence.empty());
        QVERIFY(!configOf("KUBERNETES_SERVICE_HOST=a", "kafka-1")->membership.evidence.empty());
    }

    void aBrokerThatMayBeOneOfSeveralSaysThatItIsAWholeCluster() {
        const std::pair<const char*, bool> rows[] = {
            {"zookeeper.connect=zk", true},
            {"process.roles=broker controller.quorum.voters=1@a:1", true},
            {"process.roles=broker,controller controller.quorum.voters=1@kafka:9093", false},
            {"zookeeper.connect=zk RIPARIUM_STANDALONE=true", false}};

        for (const auto& [words, warns] : rows) {
            const std::string summary = summaryOf(words);
            QVERIFY2(summary.find("evidence []") != summary.npos, words);
            QCOMPARE(summary.find("is a whole cluster") != summary.npos, warns);
        }
    }

    void theReplacingServiceKeepsSecurityAndQuotesNoPassword() {
        const auto config =
            configOf("KAFKA_CFG_LISTENERS=SASL_PLAINTEXT://k:9092 KAFKA_CLIENT_PASSWORDS=hidden "
                     "delegation.token.secret.key=hidden authorizer.class.name=kafka.security.Acl");
        const std::string error = containers::several_brokers_error(*config);

        QCOMPARE(error.find("hidden"), error.npos);
        for (const char* part : {"Copy KAFKA_CLIENT_PASSWORDS", ":SASL_PLAINTEXT", "NO_ACL_FOUND: \"false\""})
            QVERIFY2(error.find(part) != error.npos, error.c_str());
    }

    void aListenerCanListThePortOfEachBroker() {
        const auto address = metadata::parse_listener_addresses("A://k:30/10/20")->front();
        QCOMPARE((std::vector<int>{address.port_of(1), address.port_of(2), address.port_of(4)}),
                 (std::vector{30, 10, 21}));
        for (const char* text : {"A://k:1/", "A://k:1/0/2", "A://k:1/70000", "A://k:1/2+{broker_id}"})
            QVERIFY2(!metadata::parse_listener_addresses(text), text);
    }

    void theDataIsInTheMountedVolume() {
        struct Row {
            std::string log_dir, mount, unwritable, expected;
        };
        const std::string data = "/var/lib/kafka/data";
        const Row rows[] = {{"", "/etc/hosts", "", data},
                            {"", "/bitnami", "", "/bitnami/kafka/data"},
                            {"", "/kafka", "/kafka", "/kafka"},
                            {data, "/var/lib/kafka", "", "/var/lib/kafka"},
                            {"/tmp/logs", data, "", data},
                            {"/tmp/logs", data, data, "/tmp/logs"},
                            {"/mnt/logs", "/mnt", "/mnt/logs", "/mnt/logs"},
                            {"/mnt2", "/mnt", "/mnt2", data}};

        for (const Row& row : rows) {
            const auto mounts = containers::parse_container_mounts(fmt::format(
                "1 0 0:1 / / rw\n2 1 8:1 /volumes/{:064}/_data {} rw\n3 1 8:1 /volumes/kept/_data {} rw\n", 0,
                data, row.mount));
            const auto can_write = [&](const std::string& folder) { return folder != row.unwritable; };
            QCOMPARE(containers::choose_data_volume(row.log_dir, mounts, can_write), row.expected);
        }
    }
};

RIPARIUM_TEST(KafkaEnvironmentTest)
#include "kafka_environment_test.moc"
