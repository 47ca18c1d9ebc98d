#pragma once
// A scripted broker that passes a connection test, a SOCKS5 proxy, and assertions on messages.

#include "api/contexts/context.h"
#include "kafka/wire/messages/admin/acls.h"
#include "kafka/wire/messages/admin/configs.h"
#include "kafka/wire/messages/groups/group_admin.h"
#include "kafka/wire/messages/metadata.h"
#include "kafka/wire/messages/sasl.h"
#include "support/scripted_broker.h"
#include "support/test_program.h"

#include <algorithm>
#include <arpa/inet.h>
#include <atomic>
#include <mutex>
#include <poll.h>
#include <set>
#include <thread>

namespace contexts_test {

template <class T>
std::string error_of(const base::Result<T>& result) {
    return result ? "no error" : result.error().detail;
}

inline api::Context context_of(std::string servers, api::ClientProperties properties = {}) {
    api::Context context;
    context.bootstrap_servers = std::move(servers);
    context.properties = std::move(properties);
    return context;
}

/// Change the members only while no client is connected, and use `loop().run()` for that.
class HealthyBroker : public test_support::ScriptedBroker {
public:
    HealthyBroker() {
        on(wire::MetadataRequest::api, [this](Call call) { answer_metadata(std::move(call)); });
        on(wire::DescribeAclsRequest::api, [this](Call call) {
            wire::DescribeAclsResponse response;
            if (deny_cluster) {
                response.error_code =
                    static_cast<std::int16_t>(kafka::ErrorCode::cluster_authorization_failed);
            }
            call.answer(response);
        });

        on(wire::ListGroupsRequest::api, [](Call call) { call.answer(wire::ListGroupsResponse()); });
        on(wire::DescribeGroupsRequest::api, [this](Call call) {
            wire::DescribeGroupsResponse response;
            response.groups.emplace_back().error_code =
                static_cast<std::int16_t>(deny_groups ? kafka::ErrorCode::group_authorization_failed
                                                      : kafka::ErrorCode::not_coordinator);
            call.answer(response);
        });

        on(wire::DescribeConfigsRequest::api, [](Call call) {
            wire::DescribeConfigsResponse response;
            response.results.emplace_back();
            call.answer(response);
        });
    }
    ~HealthyBroker() override { down(); }

    /// Like Kafka, it then closes a connection that asks for metadata before any client has logged in.
    void require_sasl(const std::string& mechanism, const std::function<bool(const std::string&)>& accepts,
                      std::int64_t session_ms = 0) {
        loop().run([&] { locked_ = true; });

        on(wire::SaslHandshakeRequest::api, [mechanism](Call call) {
            wire::SaslHandshakeResponse response;
            response.mechanisms = {mechanism};
            if (call.body<wire::SaslHandshakeRequest>().mechanism != mechanism)
                response.error_code = static_cast<std::int16_t>(kafka::ErrorCode::unsupported_sasl_mechanism);
            call.answer(response);
        });

        on(wire::SaslAuthenticateRequest::api, [this, accepts, session_ms](Call call) {
            wire::SaslAuthenticateResponse response;
            response.session_lifetime_ms = session_ms;
            locked_ =
                !accepts(std::string(base::as_text(call.body<wire::SaslAuthenticateRequest>().auth_bytes)));
            if (locked_)
                response.error_code = static_cast<std::int16_t>(kafka::ErrorCode::sasl_authentication_failed);
            call.answer(response);
        });
    }
    std::string address() const { return endpoint().text(); }
    void advertise(std::vector<net::Endpoint> brokers) {
        loop().run([&] { advertised_ = std::move(brokers); });
    }

    std::atomic<bool> deny_cluster = false, deny_groups = false;

private:
    void answer_metadata(Call call) {
        if (locked_) return call.exchange.close_connection("not authenticated");

        wire::MetadataResponse response;
        response.cluster_id = "healthy";
        for (const net::Endpoint& at : advertised_.empty() ? std::vector{endpoint()} : advertised_) {
            auto& broker = response.brokers.emplace_back();
            broker.node_id = static_cast<std::int32_t>(response.brokers.size());
            broker.host = at.host;
            broker.port = at.port;
        }

        if (!call.body<wire::MetadataRequest>().topics) response.topics.emplace_back().name = "orders";
        call.answer(response);
    }

    bool locked_ = false;
    std::vector<net::Endpoint> advertised_;
};

inline sockaddr_in loopback_address(std::uint16_t port) {
    sockaddr_in address{};
    address.sin_family = AF_INET;
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    address.sin_port = htons(port);
    return address;
}

/// A bound port. It refuses connections, or with `listening` it accepts them and never responds.
class IdlePort {
public:
    explicit IdlePort(bool listening) : descriptor(::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0)) {
        sockaddr_in bound = loopback_address(0);
        socklen_t size = sizeof bound;
        const bool ready = ::bind(descriptor, reinterpret_cast<sockaddr*>(&bound), size) == 0 &&
                           ::getsockname(descriptor, reinterpret_cast<sockaddr*>(&bound), &size) == 0 &&
                           (!listening || ::listen(descriptor, 16) == 0);
        RIPARIUM_ASSERT(ready, "a test can bind a port");
        endpoint = {"127.0.0.1", ntohs(bound.sin_port)};
    }
    ~IdlePort() { ::close(descriptor); }
    IdlePort(const IdlePort&) = delete;
    IdlePort& operator=(const IdlePort&) = delete;

    const int descriptor;
    net::Endpoint endpoint;
};

/// A SOCKS5 proxy that knows one name, `broker.invalid`, as 127.0.0.1.
class SocksProxy {
public:
    ~SocksProxy() { ::shutdown(port_.descriptor, SHUT_RDWR); }
    std::string address() const { return port_.endpoint.text(); }

private:
    static std::string receive(int from, std::size_t size) {
        std::string bytes(size, '\0');
        (void)::recv(from, bytes.data(), size, MSG_WAITALL);
        return bytes;
    }
    static void send(int to, std::string_view bytes) {
        (void)::send(to, bytes.data(), bytes.size(), MSG_NOSIGNAL);
    }

    static void relay(int client, int server) {
        std::array<pollfd, 2> ends{pollfd{client, POLLIN, 0}, pollfd{server, POLLIN, 0}};
        while (::poll(ends.data(), 2, -1) > 0) {
            const bool from_client = ends[0].revents != 0;
            std::array<char, 4096> chunk;
            const ssize_t count = ::recv(from_client ? client : server, chunk.data(), chunk.size(), 0);
            if (count <= 0) return;
            send(from_client ? server : client, {chunk.data(), static_cast<std::size_t>(count)});
        }
    }
    static void serve(int client) {
        using namespace std::string_view_literals;
        const bool greeted = receive(client, 3) == "\5\1\0"sv;
        send(client, "\5\0"sv);

        const std::string head = receive(client, 5);
        const bool by_name = head.starts_with("\5\1\0\3"sv);
        const std::string host = receive(client, by_name ? static_cast<unsigned char>(head[4]) : 3);

        const sockaddr_in target =
            loopback_address(base::load_be<std::uint16_t>(base::as_bytes(receive(client, 2)).data()));
        const int server = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
        const bool connected =
            greeted && host == "broker.invalid" &&
            ::connect(server, reinterpret_cast<const sockaddr*>(&target), sizeof target) == 0;
        send(client, connected ? "\5\0\0\1\0\0\0\0\0\0"sv : "\5\4\0\1\0\0\0\0\0\0"sv);

        if (connected) relay(client, server);
        ::close(server);
        ::close(client);
    }

    IdlePort port_{true};
    std::jthread accepting_{[this] {
        std::vector<std::jthread> sessions;
        for (int client; (client = ::accept(port_.descriptor, nullptr, nullptr)) >= 0;)
            sessions.emplace_back(serve, client);
    }};
};

} // namespace contexts_test
