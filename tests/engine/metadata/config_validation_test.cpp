// Validates every topic and broker config with unusual values and compares the results with Apache Kafka
// 4.3.1. Kafka's results are in tests/data/configs.tsv.gz, and tests/interop/protocol/configs_test.py checks
// them against Kafka.

#include "kafka/metadata/configs/configs.h"
#include "support/test_program.h"
#include "support/vectors.h"

#include <array>
#include <set>

using namespace metadata;

namespace {

struct KafkaResults {
    std::string where; ///< "topic", "static", "one broker" or "all brokers".
    std::string key;
    std::string accepted; ///< For each value, 1 if Kafka accepts it and 0 if not.
};

struct KafkaKey {
    std::string where, name, type;
    std::optional<std::string> kafka_default;
    std::string scope;
    bool internal = false;
};

std::string unescaped(const std::string& text) {
    std::string out;
    for (std::size_t i = 0; i < text.size(); ++i) {
        if (text[i] != '\\') {
            out += text[i];
            continue;
        }

        const char c = text[++i];
        out += c == 't' ? '\t' : c == 'n' ? '\n' : c;
    }

    return out;
}

struct Kafka {
    std::vector<std::string> values;
    std::vector<KafkaKey> keys;
    std::vector<KafkaResults> results;

    Kafka() {
        for (const auto& line : support::read_vectors("configs.tsv.gz")) {
            if (line[0] == "value") values.push_back(unescaped(line.at(1)));
            if (line[0] == "verdict") results.push_back({line.at(1), line.at(2), line.at(3)});
            if (line[0] != "key") continue;

            KafkaKey& key = keys.emplace_back();
            key.where = line.at(1);
            key.name = line.at(2);
            key.type = line.at(3);
            if (line.at(4) != "\\N") key.kafka_default = unescaped(line.at(4));
            key.scope = line.at(5);
            key.internal = line.at(6) == "internal";
        }
    }
};

const Kafka& recorded_kafka_results() {
    static const Kafka data;
    return data;
}

/// Configs that use Amazon MSK's defaults. See engine/FIDELITY.md.
const std::set<std::string_view> other_defaults{"auto.create.topics.enable", "num.network.threads",
                                                "num.replica.fetchers", "unclean.leader.election.enable"};

/// Dynamic-only configs. Kafka ignores them in the static config, but Riparium validates them there.
const std::set<std::string_view> dynamic_only{"follower.replication.throttled.rate",
                                              "leader.replication.throttled.rate",
                                              "replica.alter.log.dirs.io.max.bytes.per.second"};

bool accepts(const KafkaResults& recorded, const std::string& value) {
    // The results were recorded with Kafka's own defaults.
    const StaticConfig as_kafka{{"num.replica.fetchers", "1"}, {"num.network.threads", "3"}};
    ConfigLayers before;
    before.static_broker = &as_kafka;

    if (recorded.where == "topic") return validate_topic_configs({{recorded.key, value}}).has_value();
    if (recorded.where == "static")
        return validate_static_broker_configs({{recorded.key, value}}).has_value();
    return validate_dynamic_broker_configs({{recorded.key, value}}, before, recorded.where == "one broker")
        .has_value();
}

std::string_view type_of(const ConfigDefinition& key) {
    static constexpr std::array<std::string_view, 10> names{"",     "BOOLEAN", "STRING", "INT",   "SHORT",
                                                            "LONG", "DOUBLE",  "LIST",   "CLASS", "PASSWORD"};
    return names.at(static_cast<std::size_t>(key.type));
}

std::string_view scope_of(const ConfigDefinition& key) {
    if (key.scope == DynamicScope::read_only) return "read-only";
    return key.scope == DynamicScope::cluster_wide ? "cluster-wide" : "per-broker";
}

} // namespace

class ConfigValidationTest : public QObject {
    Q_OBJECT
private slots:
    void every_value_is_accepted_or_rejected_as_in_apache_kafka() {
        QStringList different;
        std::size_t compared = 0;

        for (const KafkaResults& recorded : recorded_kafka_results().results) {
            const ConfigDefinition* key = recorded.where == "topic" ? find_topic_config(recorded.key)
                                                                    : find_broker_config(recorded.key);
            if (!key) continue; // every_key_has_kafkas_type_default_and_scope() checks for missing keys.
            if (key->layout_derived || (recorded.where == "static" && dynamic_only.contains(recorded.key)))
                continue;

            QCOMPARE(recorded.accepted.size(), recorded_kafka_results().values.size());
            for (std::size_t i = 0; i < recorded.accepted.size(); ++i, ++compared) {
                if (accepts(recorded, recorded_kafka_results().values[i]) != (recorded.accepted[i] == '1')) {
                    different << QString::fromStdString(
                        recorded.where + ": " + recorded.key + "=" + recorded_kafka_results().values[i] +
                        (recorded.accepted[i] == '1' ? " is accepted" : " is rejected"));
                }
            }
        }

        QVERIFY2(different.isEmpty(), qPrintable("Apache Kafka differs:\n" + different.join("\n")));
        QCOMPARE_GT(compared, 100'000);
    }
    void configs_derived_from_the_layout_cannot_be_set() {
        for (const ConfigDefinition& key : broker_config_definitions()) {
            if (!key.layout_derived) continue;
            const std::string name(key.name), value(key.default_value.value_or("1"));
            QVERIFY2(!validate_static_broker_configs({{name, value}}), name.c_str());
            QVERIFY2(!validate_dynamic_broker_configs({{name, value}}, {}, true), name.c_str());
        }
    }
    void every_key_has_kafkas_type_default_and_scope() {
        std::set<std::string> known;
        for (const KafkaKey& key : recorded_kafka_results().keys) {
            if (key.where == "topic" && key.internal) continue; // Internal segment sizes for Kafka's tests.

            const ConfigDefinition* ours =
                key.where == "topic" ? find_topic_config(key.name) : find_broker_config(key.name);
            QVERIFY2(ours, key.name.c_str());
            FOR_CASE(key.name, QCOMPARE(type_of(*ours), key.type));
            if (key.where == "topic") continue;

            known.insert(key.name);
            FOR_CASE(key.name, QCOMPARE(scope_of(*ours), key.scope));
            QVERIFY2(ours->default_value == key.kafka_default || other_defaults.contains(key.name),
                     key.name.c_str());
            FOR_CASE(key.name,
                     QCOMPARE(ours->only_when_set, key.internal || dynamic_only.contains(key.name)));
        }

        QStringList extra;
        for (const ConfigDefinition& key : broker_config_definitions()) {
            if (!known.contains(std::string(key.name)))
                extra << QString::fromUtf8(key.name.data(), static_cast<qsizetype>(key.name.size()));
        }
        // The authorizer's configs, and one that Amazon MSK has but Kafka 4 removed.
        QCOMPARE(extra, (QStringList{"allow.everyone.if.no.acl.found", "custom.advertised.listeners",
                                     "leader.imbalance.per.broker.percentage",
                                     "riparium.msk.tiered.limits.enable", "super.users"}));
    }
};

RIPARIUM_TEST(ConfigValidationTest)
#include "config_validation_test.moc"
