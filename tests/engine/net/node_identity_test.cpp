// Which accepted connections count as nodes of the cluster, and so bypass ACLs and quotas.
#include "engine/net/tls_client.h"

#include "io/net/faults/links.h"
#include "support/test_authority.h"
#include "support/test_program.h"

#include <fmt/format.h>

namespace {

constexpr net::Az node_az = 2;

void report_identity(net::Exchange exchange, const base::Buffer&) {
    const net::Connection& connection = exchange.connection();
    const char* role = connection.caller.node ? "node" : "client";
    exchange.respond(net_test::buffers_of(fmt::format("{} in AZ {}", role, connection.az())));
}

net::Endpoint bind_to_free_port(int socket) {
    sockaddr_in address{};
    address.sin_family = AF_INET;
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    socklen_t size = sizeof address;
    if (bind(socket, reinterpret_cast<const sockaddr*>(&address), size) != 0 ||
        getsockname(socket, reinterpret_cast<sockaddr*>(&address), &size) != 0)
        qFatal("cannot bind a loopback port");
    return {"127.0.0.1", ntohs(address.sin_port)};
}

template <class Client>
std::string identity_of(Client& client) {
    client.send(net_test::frame("?"));
    return client.receive_frame();
}

} // namespace

class NodeIdentityTest : public QObject {
    Q_OBJECT

    net::Links links_;

    net::ListenerConfig listener() {
        net::ListenerConfig config;
        config.links = &links_;
        return config;
    }
    net_test::RawClient::BeforeConnect as_node() {
        return [this](int socket) { links_.register_source(bind_to_free_port(socket), node_az, socket); };
    }

private slots:
    void a_registered_socket_is_a_node_on_a_plaintext_listener() {
        net_test::Server server(report_identity, listener());
        net_test::RawClient node(server.endpoint(), as_node()), client(server.endpoint());
        QCOMPARE(identity_of(node), std::string("node in AZ 2"));
        QCOMPARE(identity_of(client), std::string("client in AZ 0"));
    }

    void a_client_on_the_former_source_port_of_a_node_is_a_client() {
        net_test::Server server(report_identity, listener());
        net_test::RawClient other_connection(server.endpoint());
        // The node has not noticed that its connection is gone, so the port is still registered.
        net_test::RawClient client(server.endpoint(), [&](int socket) {
            links_.register_source(bind_to_free_port(socket), node_az, other_connection.fd());
        });
        QCOMPARE(identity_of(client), std::string("client in AZ 0"));
    }

    void a_client_on_the_listening_port_of_a_stopped_node_is_a_client() {
        net_test::Server server(report_identity, listener());
        net_test::RawClient client(server.endpoint(),
                                   [&](int socket) { links_.place(bind_to_free_port(socket), node_az); });
        QCOMPARE(identity_of(client), std::string("client in AZ 0"));
    }

    void over_tls_a_registered_socket_without_a_node_certificate_is_a_client() {
        test_support::TestAuthority ca;
        net::ListenerConfig config = listener();
        config.protocol = base::SecurityProtocol::ssl;
        config.tls = net::TlsContext::server(ca.node(), net::ClientCertificate::none).value();
        net_test::Server server(report_identity, config);

        net_test::TlsClient client(server.endpoint(), net::TlsContext::client(ca.anonymous_client()).value(),
                                   as_node());
        QVERIFY(client.do_handshake());
        QCOMPARE(identity_of(client), std::string("client in AZ 2"));
    }
};

RIPARIUM_TEST(NodeIdentityTest)
#include "node_identity_test.moc"
