#include "kafka/client/cluster_client.h"

#include "base/hash.h"
#include "kafka/client/admin/users.h"
#include "kafka/records/reader.h"
#include "kafka/wire/messages/admin/configs.h"
#include "kafka/wire/messages/admin/records_admin.h"
#include "kafka/wire/messages/admin/topics.h"
#include "kafka/wire/messages/sasl.h"
#include "support/scripted_cluster.h"
#include "support/test_program.h"

using namespace std::chrono_literals;
using client::ClusterClient;
using client::ClusterOptions;
using kafka::ErrorCode;
using test_support::ScriptedCluster;
using Call = test_support::ScriptedBroker::Call;

namespace {

class Client {
public:
    explicit Client(std::vector<net::Endpoint> bootstrap, base::Duration timeout = 10s)
        : cluster(context, clock, options(std::move(bootstrap), timeout)) {}
    ~Client() {
        cluster.close();
        context.restart();
        context.poll();
    }
    Client(const Client&) = delete;
    Client& operator=(const Client&) = delete;

    static ClusterOptions options(std::vector<net::Endpoint> bootstrap, base::Duration timeout) {
        ClusterOptions options;
        options.bootstrap = std::move(bootstrap);
        options.operation_timeout = timeout;
        options.missing_topic_timeout = 50ms;
        options.retry_pause = 1ms;
        return options;
    }
    template <class T>
    T run(client::Awaitable<T> work) {
        return test_support::run(context, std::move(work));
    }

    boost::asio::io_context context{1};
    base::SystemClock clock;
    ClusterClient cluster;
};

client::ProducerRecord record(std::string_view key, std::string_view value) {
    client::ProducerRecord request;
    request.topic = "orders";
    request.key.emplace(key.begin(), key.end());
    request.value.emplace(value.begin(), value.end());
    return request;
}

template <class T>
ErrorCode code_of(const base::Result<T>& result) {
    return result ? ErrorCode::none : result.error().code;
}

/// Responds to CreateTopics with these error codes in order, and then repeats the last one.
void script_create_topics(test_support::ScriptedBroker& broker, std::vector<ErrorCode> codes,
                          std::string message) {
    auto turn = std::make_shared<std::size_t>(0);
    broker.on(wire::CreateTopicsRequest::api, [=](Call call) {
        wire::CreateTopicsResponse::CreatableTopicResult result;
        result.name = call.body<wire::CreateTopicsRequest>().topics.at(0).name;
        result.error_code = static_cast<std::int16_t>(codes[std::min(*turn, codes.size() - 1)]);
        ++*turn;
        result.error_message = message;

        wire::CreateTopicsResponse response;
        response.topics.push_back(std::move(result));
        call.answer(response);
    });
}

} // namespace

class ClusterClientTest : public QObject {
    Q_OBJECT
private slots:
    void metadata_lists_brokers_topics_and_leaders() {
        ScriptedCluster scripted(3, 6);
        Client client(scripted.bootstrap());
        const auto metadata = client.run(client.cluster.metadata());
        QVERIFY(metadata);
        QCOMPARE(metadata->cluster_id, std::string("scripted"));
        QCOMPARE(metadata->nodes.size(), std::size_t{3});
        QCOMPARE(metadata->topics.at(0).partitions.size(), std::size_t{6});
        QCOMPARE(metadata->topics.at(0).partitions[4].leader, 1);
    }

    void a_missing_topic_fails_quickly() {
        ScriptedCluster scripted(1, 1);
        Client client(scripted.bootstrap());

        const auto result = client.run(client.cluster.metadata(std::vector<std::string>{"nothing"}));
        QCOMPARE(code_of(result), ErrorCode::unknown_topic_or_partition);
        VERIFY_CONTAINS(result.error().detail, "nothing");

        auto request = record("k", "v");
        request.topic = "nothing";
        QCOMPARE(code_of(client.run(client.cluster.produce_one(request))),
                 ErrorCode::unknown_topic_or_partition);
    }

    void metadata_requests_survive_one_dead_broker() {
        ScriptedCluster scripted(3, 3);
        scripted.brokers[0]->down();
        Client client(scripted.bootstrap());
        QVERIFY(client.run(client.cluster.metadata()));
        scripted.brokers[1]->down();
        scripted.brokers[0]->up();
        QVERIFY(client.run(client.cluster.metadata()));
    }

    void a_request_fails_at_its_timeout_when_all_brokers_are_down() {
        ScriptedCluster scripted(2, 1);
        for (const auto& broker : scripted.brokers) broker->down();
        Client client(scripted.bootstrap(), 50ms);
        QCOMPARE(code_of(client.run(client.cluster.metadata())), ErrorCode::network_exception);
    }

    void a_leader_with_another_or_no_cluster_id_gets_no_record() {
        for (const auto& id : {std::optional<std::string>("other"), std::optional<std::string>()}) {
            ScriptedCluster scripted(2, 1);
            scripted.move_leader(0, 1);
            scripted.brokers[1]->on(wire::MetadataRequest::api, [id](Call call) {
                wire::MetadataResponse response;
                response.cluster_id = id;
                call.answer(response);
            });

            Client client({scripted.brokers[0]->endpoint()});
            QCOMPARE(code_of(client.run(client.cluster.produce_one(record("k", "v")))),
                     ErrorCode::inconsistent_cluster_id);
            QCOMPARE(scripted.brokers[1]->count(wire::ProduceRequest::api), 0);
        }
    }

    void records_are_partitioned_by_key() {
        ScriptedCluster scripted(3, 6);
        Client client(scripted.bootstrap());

        for (const std::string key : {"a", "b", "customer-17", ""}) {
            const auto produced = client.run(client.cluster.produce_one(record(key, "v")));
            QVERIFY(produced);
            QCOMPARE(produced->partition, base::partition_of_key(base::as_bytes(key), 6));
            QCOMPARE_GT(produced->latency.count(), 0);
        }

        auto chosen = record("a", "v");
        chosen.partition = 5;
        const auto produced = client.run(client.cluster.produce_one(chosen));
        QCOMPARE(produced->partition, 5);
    }

    void keyless_records_go_round_robin_and_nulls_are_preserved() {
        ScriptedCluster scripted(1, 3);
        Client client(scripted.bootstrap());

        client::ProducerRecord request;
        request.topic = "orders";
        request.codec = records::Codec::zstd;
        request.timestamp_ms = 77;
        client::RecordHeader header;
        header.key = "h";
        request.headers.push_back(header);

        for (const int partition : {0, 1, 2, 0})
            QCOMPARE(client.run(client.cluster.produce_one(request))->partition, partition);

        const std::lock_guard lock(scripted.mutex);
        auto reader = records::BatchReader::open(scripted.parts[0].batches.at(1));
        records::RecordView view;
        QVERIFY(reader);
        QVERIFY(reader->next(view));

        QCOMPARE(view.offset, std::int64_t{1});
        QCOMPARE(view.timestamp, std::int64_t{77});
        QVERIFY(!view.key);
        QVERIFY(!view.value);
        QVERIFY(!view.headers.at(0).value);
        QCOMPARE(reader->header().codec(), records::Codec::zstd);
    }

    void the_client_follows_a_leader_change() {
        ScriptedCluster scripted(2, 1);
        Client client(scripted.bootstrap());
        QCOMPARE(client.run(client.cluster.produce_one(record("k", "1")))->offset, std::int64_t{0});

        scripted.move_leader(0, 1);
        QCOMPARE(client.run(client.cluster.produce_one(record("k", "2")))->offset, std::int64_t{1});

        scripted.brokers[1]->down();
        scripted.move_leader(0, 0);
        QCOMPARE(client.run(client.cluster.list_offsets("orders", {}, client::latest))->at(0).offset,
                 std::int64_t{2});
    }

    void a_record_that_may_have_been_written_is_not_sent_again() {
        ScriptedCluster scripted(1, 1);
        int requests = 0;
        scripted.brokers[0]->on(wire::ProduceRequest::api, [&](Call call) {
            ++requests;
            call.exchange.close_connection("test");
        });
        Client client(scripted.bootstrap());

        bool may_be_written = false;
        QCOMPARE(code_of(client.run(client.cluster.produce_one(record("k", "v"), &may_be_written))),
                 ErrorCode::network_exception);
        QVERIFY(may_be_written);

        may_be_written = false;
        auto unknown = record("k", "v");
        unknown.topic = "unknown";
        QVERIFY(!client.run(client.cluster.produce_one(unknown, &may_be_written)));
        QVERIFY(!may_be_written);

        scripted.brokers[0]->loop().run([&] { QCOMPARE(requests, 1); });
    }

    void acks_zero_has_no_offset_and_does_not_wait() {
        ScriptedCluster scripted(1, 1);
        Client client(scripted.bootstrap());
        auto request = record("k", "v");
        request.acks = 0;
        QCOMPARE(client.run(client.cluster.produce_one(request))->offset, std::int64_t{-1});
        QCOMPARE(client.run(client.cluster.produce_one(record("k", "v")))->offset, std::int64_t{1});
    }

    void list_offsets_finds_earliest_latest_and_by_timestamp() {
        ScriptedCluster scripted(2, 2);
        scripted.append(0, {"a", "b", "c"}, 1000);
        scripted.append(1, {"d"}, 5000);
        Client client(scripted.bootstrap());

        QCOMPARE(client.run(client.cluster.list_offsets("orders", {}, client::latest))->at(0).offset,
                 std::int64_t{3});
        QCOMPARE(client.run(client.cluster.list_offsets("orders", {1}, client::earliest))->at(0).offset,
                 std::int64_t{0});

        const auto by_time = client.run(client.cluster.list_offsets("orders", {}, 1002));
        QCOMPARE(by_time->at(0).offset, std::int64_t{2});
        QCOMPARE(by_time->at(1).offset, std::int64_t{0});
        QCOMPARE(client.run(client.cluster.list_offsets("orders", {0}, 9999))->at(0).offset,
                 std::int64_t{-1});
    }

    void list_offsets_sends_one_request_per_leader() {
        ScriptedCluster scripted(2, 40);
        Client client(scripted.bootstrap());
        QCOMPARE(client.run(client.cluster.list_offsets("orders", {}, client::latest))->size(),
                 std::size_t{40});
        for (const auto& broker : scripted.brokers) QCOMPARE(broker->count(wire::ListOffsetsRequest::api), 1);
    }

    void create_topic_returns_the_brokers_error_message() {
        ScriptedCluster scripted(1, 1);
        Client client(scripted.bootstrap());
        client::NewTopic topic;
        topic.name = "new";

        script_create_topics(*scripted.brokers[0], {ErrorCode::invalid_replication_factor},
                             "one broker, three replicas");
        const auto refused = client.run(client.cluster.create_topic(topic));
        QCOMPARE(code_of(refused), ErrorCode::invalid_replication_factor);
        QCOMPARE(refused.error().detail, std::string("one broker, three replicas"));

        script_create_topics(*scripted.brokers[0], {ErrorCode::topic_already_exists}, "");
        QCOMPARE(code_of(client.run(client.cluster.create_topic(topic))), ErrorCode::topic_already_exists);
    }

    void topic_already_exists_after_a_timed_out_attempt_counts_as_success() {
        ScriptedCluster scripted(1, 1);
        Client client(scripted.bootstrap());
        client::NewTopic topic;
        topic.name = "new";
        script_create_topics(*scripted.brokers[0],
                             {ErrorCode::request_timed_out, ErrorCode::topic_already_exists}, "");
        QVERIFY(client.run(client.cluster.create_topic(topic)));
    }

    void a_stored_password_is_not_reported_as_failed_when_the_broker_then_restarts() {
        test_support::ScriptedBroker broker;
        bool restarts = false;

        broker.on(wire::AlterUserScramCredentialsRequest::api, [&](Call call) {
            wire::AlterUserScramCredentialsResponse response;
            response.results.emplace_back().user = "carol";
            restarts = true;
            call.answer(response);
        });
        broker.on(wire::MetadataRequest::api, [&](Call call) {
            if (std::exchange(restarts, false)) return call.exchange.close_connection("restarting");
            call.answer(wire::MetadataResponse());
        });

        Client client({broker.endpoint()});
        const auto done = client.run(
            client::set_password(client.cluster, "carol", "secret", security::ScramMechanism::sha512, 4096));
        QCOMPARE(code_of(done), ErrorCode::none);
    }

    void the_default_value_is_converted_to_the_unit_of_the_topic_config() {
        using Synonym = std::tuple<const char*, const char*, std::int8_t>;

        const auto default_of = [](const char* key, std::int8_t source, std::vector<Synonym> synonyms) {
            ScriptedCluster scripted(1, 1);
            scripted.brokers[0]->on(wire::DescribeConfigsRequest::api, [=](Call call) {
                wire::DescribeConfigsResponse response;
                auto& config = response.results.emplace_back().configs.emplace_back();
                config.name = key;
                config.value = "5";
                config.config_source = source;

                for (const auto& [name, value, from] : synonyms) {
                    auto& synonym = config.synonyms.emplace_back();
                    synonym.name = name;
                    synonym.value = value;
                    synonym.source = from;
                }

                call.answer(response);
            });

            Client client(scripted.bootstrap());
            return client.run(client.cluster.describe_topic_config("orders"))
                ->at(0)
                .default_value.value_or("none");
        };

        const Synonym own{"retention.ms", "5", 1};
        QCOMPARE(default_of("retention.ms", 1, {own, {"log.retention.hours", "168", 5}}),
                 std::string("604800000"));
        QCOMPARE(default_of("retention.ms", 1, {own, {"log.retention.minutes", "3", 4}}),
                 std::string("180000"));
        QCOMPARE(default_of("retention.ms", 1, {own, {"log.retention.hours", "-1", 4}}), std::string("-1"));
        QCOMPARE(default_of("segment.ms", 1, {{"log.roll.hours", "24", 4}}), std::string("86400000"));
        QCOMPARE(default_of("retention.ms", 5, {{"log.retention.hours", "168", 5}}), std::string("5"));
        // Apache Kafka may omit the default.
        QCOMPARE(default_of("retention.ms", 1, {own}), std::string("none"));
    }

    void described_configs_include_their_default() {
        ScriptedCluster scripted(1, 1);
        scripted.brokers[0]->on(wire::DescribeConfigsRequest::api, [](Call call) {
            wire::DescribeConfigsResponse::DescribeConfigsResourceResult config;
            config.name = "retention.ms";
            config.value = "5";
            config.config_source = 1;
            config.config_type = 5;
            config.documentation = "How long";

            for (const auto& [value, source] : {std::pair("5", 1), std::pair("604800000", 5)}) {
                wire::DescribeConfigsResponse::DescribeConfigsSynonym synonym;
                synonym.name = "retention.ms";
                synonym.value = value;
                synonym.source = static_cast<std::int8_t>(source);
                config.synonyms.push_back(std::move(synonym));
            }

            wire::DescribeConfigsResponse::DescribeConfigsResult result;
            result.configs.push_back(config);
            wire::DescribeConfigsResponse response;
            response.results.push_back(std::move(result));
            call.answer(response);
        });

        Client client(scripted.bootstrap());
        const auto configs = client.run(client.cluster.describe_topic_config("orders"));
        QVERIFY(configs);

        QCOMPARE(configs->at(0).value, "5");
        QCOMPARE(configs->at(0).default_value, "604800000");
        QCOMPARE(configs->at(0).documentation, std::string("How long"));
    }

    void records_are_deleted_at_the_leader() {
        ScriptedCluster scripted(2, 2);
        for (const auto& broker : scripted.brokers) {
            broker->on(wire::DeleteRecordsRequest::api, [](Call call) {
                const auto request = call.body<wire::DeleteRecordsRequest>();

                wire::DeleteRecordsResponse::DeleteRecordsPartitionResult result;
                result.partition_index = request.topics.at(0).partitions.at(0).partition_index;
                result.low_watermark = request.topics.at(0).partitions.at(0).offset;

                wire::DeleteRecordsResponse::DeleteRecordsTopicResult topic;
                topic.partitions.push_back(result);
                wire::DeleteRecordsResponse response;
                response.topics.push_back(std::move(topic));
                call.answer(response);
            });
        }

        Client client(scripted.bootstrap());
        QCOMPARE(client.run(client.cluster.delete_records("orders", 1, 7)).value(), std::int64_t{7});
        QCOMPARE(scripted.brokers[1]->count(wire::DeleteRecordsRequest::api), 1);
        QCOMPARE(code_of(client.run(client.cluster.delete_records("orders", 9, 7))),
                 ErrorCode::unknown_topic_or_partition);
    }

    void close_fails_in_flight_requests() {
        ScriptedCluster scripted(1, 1);
        scripted.brokers[0]->on(wire::ProduceRequest::api,
                                [&](Call call) { scripted.brokers[0]->hold(std::move(call)); });
        Client client(scripted.bootstrap());

        ErrorCode code = ErrorCode::none;
        boost::asio::co_spawn(client.context, client.cluster.produce_one(record("k", "v")),
                              [&](const std::exception_ptr&, const base::Result<client::Produced>& result) {
                                  code = code_of(result);
                              });
        client.context.restart();
        while (scripted.brokers[0]->count(wire::ProduceRequest::api) == 0) client.context.poll_one();

        client.cluster.close();
        while (code == ErrorCode::none) client.context.run_one();
        QCOMPARE(code, ErrorCode::network_exception);
    }
};

RIPARIUM_TEST(ClusterClientTest)
#include "cluster_client_test.moc"
