#include "kafka/client/connection.h"

#include "kafka/wire/messages/metadata.h"
#include "support/scripted_broker.h"
#include "support/test_program.h"

#include <boost/asio/use_awaitable.hpp>

using namespace std::chrono_literals;
using client::Awaitable;
using client::Connection;
using client::ConnectionOptions;
using test_support::ScriptedBroker;
using Call = ScriptedBroker::Call;

namespace {

/// Responds with the requested topic names as the cluster ID, so that responses can be distinguished.
void echo_topics(Call call) {
    wire::MetadataResponse response;
    response.cluster_id = "";
    const auto request = call.body<wire::MetadataRequest>();
    if (request.topics)
        for (const auto& topic : *request.topics) *response.cluster_id += topic.name.value_or("");
    call.answer(response);
}

wire::MetadataRequest metadata_request(std::string name) {
    wire::MetadataRequest request;
    wire::MetadataRequest::MetadataRequestTopic topic;
    topic.name = std::move(name);
    request.topics.emplace();
    request.topics->push_back(std::move(topic));
    return request;
}

class Caller {
public:
    explicit Caller(net::Endpoint endpoint, ConnectionOptions options = {}) {
        auto connected =
            test_support::run(context, Connection::connect(context, std::move(endpoint), std::move(options)));
        if (connected) connection = std::move(*connected);
        if (!connected) error = connected.error();
    }
    ~Caller() {
        connection.reset();
        context.restart();
        context.poll();
    }
    Caller(const Caller&) = delete;
    Caller& operator=(const Caller&) = delete;

    base::Result<> negotiate() { return test_support::run(context, connection->negotiate()); }
    base::Result<std::string> topics(std::string name, base::Duration timeout = {}) {
        const wire::MetadataRequest request = metadata_request(std::move(name));
        wire::MetadataResponse response;
        const auto done = test_support::run(context, connection->call(request, response, timeout));
        if (!done) return done.error();
        return response.cluster_id.value_or("");
    }

    boost::asio::io_context context{1};
    std::shared_ptr<Connection> connection;
    base::Error error{kafka::ErrorCode::none, ""};
};

kafka::ErrorCode error_code_of(const base::Result<std::string>& result) {
    return result ? kafka::ErrorCode::none : result.error().code;
}

} // namespace

class ConnectionTest : public QObject {
    Q_OBJECT
private slots:
    void a_call_uses_the_negotiated_version() {
        ScriptedBroker broker;
        std::int16_t version = -1;
        const auto handler = [&](Call call) {
            version = call.version();
            echo_topics(std::move(call));
        };

        wire::Versions range;
        range.min = 1;
        range.max = 9;
        broker.on(wire::MetadataRequest::api, handler, range);

        Caller client(broker.endpoint());
        QVERIFY(client.negotiate());
        QCOMPARE(client.topics("orders").value(), std::string("orders"));
        broker.loop().run([] {});
        QCOMPARE(version, std::int16_t{9});
    }

    void api_versions_is_retried_with_the_brokers_version() {
        ScriptedBroker broker;
        broker.on(wire::MetadataRequest::api, echo_topics);

        const auto old = [](Call call) {
            wire::ApiVersionsResponse response;
            wire::ApiVersionsResponse::ApiVersion version;
            version.api_key = wire::ApiVersionsRequest::api.key;
            version.max_version = 2;
            response.api_keys.push_back(version);

            const bool known = call.version() <= 2;
            if (!known)
                response.error_code = static_cast<std::int16_t>(kafka::ErrorCode::unsupported_version);
            const std::int16_t response_version = known ? call.version() : std::int16_t{0};
            call.exchange.respond(
                wire::encode_response(call.request.header.correlation_id, response, response_version));
        };
        broker.on(wire::ApiVersionsRequest::api, old);

        Caller client(broker.endpoint());
        QVERIFY(client.negotiate());
        QCOMPARE(broker.count(wire::ApiVersionsRequest::api), 2);
        QCOMPARE(client.connection->version_for(wire::ApiVersionsRequest::api).value(), std::int16_t{2});

        QCOMPARE(error_code_of(client.topics("x")), kafka::ErrorCode::unsupported_version);
        QVERIFY(client.connection->open());
    }

    void calls_are_pipelined() {
        ScriptedBroker broker;

        const auto respond_after_three = [&](Call call) {
            broker.hold(std::move(call));
            if (broker.held().size() < 3) return;

            std::vector<Call> calls;
            calls.swap(broker.held());
            for (Call& held : calls) echo_topics(std::move(held));
        };
        broker.on(wire::MetadataRequest::api, respond_after_three);

        Caller client(broker.endpoint());
        std::string received;
        int done = 0;

        std::vector<wire::MetadataRequest> requests;
        std::vector<wire::MetadataResponse> responses(3);
        for (const char* name : {"a", "b", "c"}) requests.push_back(metadata_request(name));

        for (std::size_t i = 0; i < 3; ++i) {
            boost::asio::co_spawn(client.context, client.connection->call(requests[i], responses[i]),
                                  [&, i](const std::exception_ptr&, const base::Result<>& result) {
                                      if (result) received += *responses[i].cluster_id;
                                      ++done;
                                  });
        }

        client.context.restart();
        while (done < 3) client.context.run_one();
        QCOMPARE(received, std::string("abc"));
    }

    void a_disconnect_fails_all_pending_calls() {
        ScriptedBroker broker;
        broker.on(wire::MetadataRequest::api, [&](Call call) {
            if (call.body<wire::MetadataRequest>().topics->front().name == "stay")
                return broker.hold(std::move(call));
            call.exchange.close_connection("test");
        });

        Caller client(broker.endpoint());
        int failed = 0;
        const auto stay = metadata_request("stay");
        wire::MetadataResponse response;
        boost::asio::co_spawn(client.context, client.connection->call(stay, response),
                              [&](const std::exception_ptr&, const base::Result<>& result) {
                                  if (!result && result.error().code == kafka::ErrorCode::network_exception)
                                      ++failed;
                              });

        QCOMPARE(error_code_of(client.topics("go")), kafka::ErrorCode::network_exception);
        while (failed == 0) client.context.run_one();

        QVERIFY(!client.connection->open());
        QCOMPARE(error_code_of(client.topics("later")), kafka::ErrorCode::network_exception);
    }

    void a_call_without_a_response_times_out_and_closes_the_connection() {
        ScriptedBroker broker;
        broker.on(wire::MetadataRequest::api, [&](Call call) { broker.hold(std::move(call)); });
        Caller client(broker.endpoint());
        QCOMPARE(error_code_of(client.topics("x", 20ms)), kafka::ErrorCode::request_timed_out);
        QVERIFY(!client.connection->open());
    }

    void the_timeout_is_extended_after_the_client_was_paused() {
        ScriptedBroker broker;
        broker.on(wire::MetadataRequest::api, [&](Call call) { broker.hold(std::move(call)); });
        Caller client(broker.endpoint());

        const wire::MetadataRequest request = metadata_request("x");
        wire::MetadataResponse response;
        std::optional<base::Result<>> done;
        const auto began = std::chrono::steady_clock::now();
        boost::asio::co_spawn(client.context, client.connection->call(request, response, 500ms),
                              [&](const std::exception_ptr&, base::Result<> result) { done = result; });

        client.context.restart();
        while (broker.count(wire::MetadataRequest::api) == 0) client.context.poll();
        QTRY_COMPARE_GT(std::chrono::steady_clock::now(), began + 900ms); // The client's loop is not running.
        client.context.poll();
        QVERIFY(!done);

        broker.loop().run([&] {
            echo_topics(std::move(broker.held().front()));
            broker.held().clear();
        });
        while (!done && client.context.run_one() > 0) {
        }
        QVERIFY(done);
        QVERIFY(*done);
    }

    void a_malformed_response_closes_the_connection() {
        for (const std::string& garbage :
             {std::string(), std::string("ab"), std::string("\xff\xff\xff\xff zzz", 8),
              std::string(100, '\xff')}) {
            ScriptedBroker broker;
            broker.on(wire::MetadataRequest::api, [&](Call call) {
                call.exchange.respond({base::Buffer::copy_of(base::as_bytes(garbage))});
            });

            Caller client(broker.endpoint());
            QCOMPARE(error_code_of(client.topics("x")), kafka::ErrorCode::corrupt_message);
            QVERIFY(!client.connection->open());
        }
    }

    void a_body_that_does_not_decode_is_a_corrupt_message() {
        ScriptedBroker broker;
        broker.on(wire::MetadataRequest::api, [&](Call call) {
            base::Buffer header = base::Buffer::uninitialised(4 + 1 + 40);
            std::fill(header.writable().begin(), header.writable().end(), base::Byte{0x7f});
            base::store_be(header.writable().data(), call.request.header.correlation_id);
            header.writable()[4] = 0;
            call.exchange.respond({header});
        });

        Caller client(broker.endpoint());
        QCOMPARE(error_code_of(client.topics("x")), kafka::ErrorCode::corrupt_message);
    }

    void a_connect_error_names_the_address() {
        net::Endpoint closed_endpoint;
        {
            ScriptedBroker broker;
            closed_endpoint = broker.endpoint();
        }

        Caller client(closed_endpoint);
        QCOMPARE(client.connection, nullptr);
        QCOMPARE(client.error.code, kafka::ErrorCode::network_exception);
        VERIFY_CONTAINS(client.error.detail, closed_endpoint.text());

        Caller by_name({"localhost", closed_endpoint.port});
        QCOMPARE(by_name.connection, nullptr);
    }

    void the_connection_can_be_destroyed_during_a_call() {
        ScriptedBroker broker;
        broker.on(wire::MetadataRequest::api, [&](Call call) { broker.hold(std::move(call)); });
        Caller client(broker.endpoint());

        const auto request = metadata_request("x");
        wire::MetadataResponse response;
        kafka::ErrorCode code = kafka::ErrorCode::none;
        boost::asio::co_spawn(client.context, client.connection->call(request, response),
                              [&](const std::exception_ptr&, const base::Result<>& result) {
                                  if (!result) code = result.error().code;
                              });
        client.context.restart();
        client.context.poll();

        client.connection.reset();
        while (code == kafka::ErrorCode::none) client.context.run_one();
        QCOMPARE(code, kafka::ErrorCode::network_exception);
    }
};

RIPARIUM_TEST(ConnectionTest)
#include "connection_test.moc"
