// Describes and changes configs, quotas and transactions on a running cluster through the session API.

#ifndef Q_MOC_RUN
#include "api/commands/config_commands.h"
#include "api/commands/lifecycle_commands.h"
#include "api/commands/quota_commands.h"
#include "engine/local/watcher.h"
#include "session/admin/transaction_admin.h"
#include "session/local/embedded_cluster.h"
#include "support/open_transaction.h"
#endif
#include "support/test_program.h"

using namespace cluster_test;

namespace {

const api::ConfigResource all_brokers{api::ConfigResource::all_brokers, ""};
const api::ConfigResource broker_2{api::ConfigResource::broker, "2"};

api::ConfigEntry entry(Watcher& watch, const api::ConfigResource& owner, const char* key) {
    const auto response = watch.ask(api::DescribeConfig{owner});
    if (const auto* configs = response.get_if<api::ConfigResponse>()) {
        for (const api::ConfigEntry& config : configs->entries)
            if (config.name == key) return config;
    }
    return {};
}

std::string error_of(const api::ResponseBody& response) {
    const auto* failed = response.get_if<api::Failed>();
    return failed ? failed->detail : "";
}

client::OpenProducer open_producer(std::int64_t id, std::int64_t first_offset) {
    client::OpenProducer producer;
    producer.topic = "orders";
    producer.producer_id = id;
    producer.first_offset = first_offset;
    return producer;
}

} // namespace

class AdminCommandsTest : public QObject {
    Q_OBJECT

    static std::vector<api::Transaction> transactions(Watcher& watch) {
        api::DescribeTransactions query;
        for (const auto& [key, row] : watch.partitions) {
            if (row.last_stable_offset && *row.last_stable_offset < row.high_watermark)
                query.held_back.emplace_back(key.topic, key.partition);
        }
        const auto response = watch.ask(std::move(query));
        return is<api::TransactionsResponse>(response)
                   ? response.get<api::TransactionsResponse>().transactions
                   : std::vector<api::Transaction>();
    }

private slots:
    void a_cluster_wide_default_applies_unless_a_broker_overrides_it() {
        local::EmbeddedCluster session(*api::preset("ha"), {});
        Watcher watch(session);
        VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Done);

        const char* key = "log.segment.bytes";
        QCOMPARE(entry(watch, all_brokers, key).source, api::ConfigSource::default_value);

        VERIFY_HOLDS(watch.ask(api::AlterConfig{all_brokers, {{key, "2000000"}}}), api::Done);
        VERIFY_HOLDS(watch.ask(api::AlterConfig{broker_2, {{key, "3000000"}}}), api::Done);
        QTRY_COMPARE(entry(watch, broker_2, key).value, std::optional<std::string>("3000000"));

        const api::ConfigEntry own = entry(watch, broker_2, key);
        QCOMPARE(own.source, api::ConfigSource::dynamic_broker);
        QCOMPARE(own.default_value, std::optional<std::string>("2000000"));
        QCOMPARE(own.default_source, api::ConfigSource::dynamic_default_broker);

        const api::ConfigEntry all = entry(watch, all_brokers, key);
        QCOMPARE(all.value, std::optional<std::string>("2000000"));
        QCOMPARE(all.source, api::ConfigSource::dynamic_default_broker);
        QCOMPARE(all.default_value, std::optional<std::string>("1073741824"));
        QVERIFY(entry(watch, all_brokers, "node.id").read_only);
    }

    void validate_only_checks_a_change_without_applying_it() {
        local::EmbeddedCluster session(*api::preset("single"), {});
        Watcher watch(session);
        VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Done);

        const auto validate = [&](const char* key, const char* value) {
            return error_of(watch.ask(api::AlterConfig{all_brokers, {{key, value}}, true}));
        };

        QCOMPARE(validate("log.segment.bytes", "2000000"), std::string());
        VERIFY_CONTAINS(validate("log.segment.bytes", "-5"), "log.segment.bytes");
        VERIFY_CONTAINS(validate("node.id", "7"), "Cannot update these configs dynamically");
        QCOMPARE(entry(watch, all_brokers, "log.segment.bytes").source, api::ConfigSource::default_value);
    }

    void a_throttled_client_is_reported_in_its_broker_row() {
        local::EmbeddedCluster session(*api::preset("single"), {});
        Watcher watch(session);
        VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Done);
        VERIFY_HOLDS(watch.ask(create(topic("orders", 1))), api::Done);

        const api::ClientQuotaEntity default_client{{"client-id", std::nullopt}};
        VERIFY_HOLDS(watch.ask(api::AlterQuota{default_client, {{"producer_byte_rate", 1}}}), api::Done);

        const auto response = watch.ask(api::DescribeQuotas{});
        const auto& quotas = response.get<api::QuotasResponse>().quotas;
        QCOMPARE(quotas.size(), std::size_t{1});
        QCOMPARE(quotas[0].owner, default_client);
        QCOMPARE(quotas[0].limits.at("producer_byte_rate"), 1.0);

        api::ProduceRecord record = cluster_test::record("orders", "key", "more than one byte a second");
        for (int i = 0; i < 5; ++i) session.submit(produce(record));
        const auto is_throttled = [&] {
            return std::ranges::any_of(watch.brokers[1].clients, [](const api::ClientTraffic& client) {
                return client.throttle_ms > 0 && client.throttled_by == "producer_byte_rate";
            });
        };
        QVERIFY(watch.wait_for(is_throttled));

        QCOMPARE_NE(error_of(watch.ask(api::AlterQuota{{{"ip", "127.0.0.1"}}, {{"producer_byte_rate", 5}}})),
                    "");
        VERIFY_HOLDS(
            watch.ask(api::AlterQuota{default_client, {{"producer_byte_rate", std::optional<double>()}}}),
            api::Done);
        VERIFY_EMPTY(watch.ask(api::DescribeQuotas{}).get<api::QuotasResponse>().quotas);
    }

    void an_open_transaction_holds_back_the_last_stable_offset_until_aborted() {
        local::EmbeddedCluster session(*api::preset("single"), {});
        Watcher watch(session);
        VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Done);
        VERIFY_HOLDS(watch.ask(create(topic("orders", 1))), api::Done);
        VERIFY_EMPTY(transactions(watch));

        const auto left = support::leave_transaction_open(watch.cluster.bootstrap, "copy", "orders");
        QVERIFY(left);
        const auto stable = [&] { return watch.partitions[{"orders", 0}].last_stable_offset; };
        QVERIFY(watch.wait_for([&] { return watch.partitions[{"orders", 0}].high_watermark == 1; }));
        QCOMPARE(stable(), std::optional<std::int64_t>(0));

        const auto open = transactions(watch);
        QCOMPARE(open.size(), std::size_t{1});
        QCOMPARE(open[0].id, std::string("copy"));
        QCOMPARE(open[0].state, std::string("Ongoing"));
        QVERIFY(open[0].started_ms);
        QCOMPARE(open[0].places.size(), std::size_t{1});
        QCOMPARE(open[0].places[0].first_offset, std::optional<std::int64_t>(0));

        VERIFY_HOLDS(watch.ask(api::AbortTransaction{"copy"}), api::Done);
        QVERIFY(watch.wait_for([&] { return stable() == 2; })); // The record and its abort marker.
        QVERIFY(!transactions(watch).at(0).started_ms);
    }

    void a_hanging_transaction_is_detected_and_can_be_aborted() {
        local::EmbeddedCluster session(*api::preset("single"), {});
        Watcher watch(session);
        VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Done);
        VERIFY_HOLDS(watch.ask(create(topic("orders", 1))), api::Done);
        QVERIFY(support::leave_transaction_open(watch.cluster.bootstrap, "copy", "orders"));

        // The coordinator loses its state.
        VERIFY_HOLDS(watch.ask(api::DeleteTopics{{"__transaction_state"}}), api::Done);
        const auto found = [&] {
            const auto all = transactions(watch);
            return all.size() == 1 && all[0].id.empty();
        };
        QTRY_VERIFY_WITH_TIMEOUT(found(), 20'000);
        const api::Transaction hanging = transactions(watch).at(0);

        client::WaitingClient client(support::options_for(watch.cluster.bootstrap));
        client::PartitionErrors unchecked;
        const auto held = client.wait(client::unstable_partitions(*client, unchecked));
        QVERIFY(held);
        QCOMPARE(*held, (client::TopicPartitions{{"orders", 0}}));

        const api::TransactionPartition& place = hanging.places.at(0);
        QCOMPARE(place.topic, std::string("orders"));
        VERIFY_HOLDS(watch.ask(api::AbortHangingTransaction{place.topic, place.partition, hanging.producer_id,
                                                            hanging.producer_epoch, place.coordinator_epoch}),
                     api::Done);
        QVERIFY(watch.wait_for([&] { return watch.partitions[{"orders", 0}].last_stable_offset == 2; }));
        VERIFY_EMPTY(transactions(watch));
    }

    void a_transaction_that_starts_or_ends_between_two_polls_is_not_hanging() {
        const std::vector<client::OpenProducer> before{open_producer(1, 10), open_producer(2, 20)};
        const std::vector<client::OpenProducer> after{open_producer(2, 30), open_producer(3, 40)};
        VERIFY_EMPTY(admin::merge_transactions({}, before, after).transactions);

        const auto unchanged = admin::merge_transactions({}, before, before).transactions;
        QCOMPARE(unchanged.size(), std::size_t{2});

        client::TransactionRow known;
        known.id = "copy";
        known.state = "PrepareCommit"; // In this state, partitions leave the list one by one.
        known.producer_id = 1;
        const auto configs = admin::merge_transactions({known}, before, before).transactions;
        QCOMPARE(configs.size(), std::size_t{2});
        QCOMPARE(configs[0].producer_id, std::int64_t{2});
        QCOMPARE(configs[1].id, std::string("copy"));
    }
};

RIPARIUM_TEST(AdminCommandsTest)
#include "admin_commands_test.moc"
