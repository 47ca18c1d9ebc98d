#include "io/net/peer_user.h"

#include "support/test_program.h"

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>

namespace {

struct LoopbackConnection {
    using tcp = boost::asio::ip::tcp;

    LoopbackConnection() {
        client.connect(acceptor.local_endpoint());
        acceptor.accept(server);
        local = {"127.0.0.1", server.local_endpoint().port()};
        remote = {"127.0.0.1", server.remote_endpoint().port()};
    }

    net::PeerKind peer() const { return net::identify_peer(local, remote); }

    boost::asio::io_context context;
    tcp::acceptor acceptor{context, {boost::asio::ip::address_v4::loopback(), 0}};
    tcp::socket client{context}, server{context};
    net::Endpoint local, remote;
};

} // namespace

class PeerUserTest : public QObject {
    Q_OBJECT
private slots:
    void a_connected_peer_is_identified_even_after_a_half_close() {
        LoopbackConnection connection;
        QCOMPARE(connection.peer(), net::PeerKind::owner);
        connection.client.shutdown(boost::asio::socket_base::shutdown_send);
        QCOMPARE(connection.peer(), net::PeerKind::owner);
    }

    void a_closed_peer_is_not_mistaken_for_root() {
        LoopbackConnection connection;
        connection.client.close();
        QCOMPARE(connection.peer(), net::PeerKind::stranger);
    }

    void a_listening_socket_is_not_mistaken_for_the_peer() {
        const LoopbackConnection connection;
        QCOMPARE(net::identify_peer({"127.0.0.1", 1}, connection.local), net::PeerKind::stranger);
    }

    void a_server_is_recognised_before_it_accepts_but_not_after_it_closes() {
        QVERIFY(platform::can_identify_peers());
        LoopbackConnection connection;
        LoopbackConnection::tcp::socket queued(connection.context);
        queued.connect(connection.acceptor.local_endpoint());
        QVERIFY(net::is_own_server({"127.0.0.1", queued.local_endpoint().port()}, connection.local));
        QVERIFY(net::is_own_server(connection.remote, connection.local));
        connection.server.close();
        QVERIFY(!net::is_own_server(connection.remote, connection.local));
    }
};

RIPARIUM_TEST(PeerUserTest)
#include "peer_user_test.moc"
#include "platform/peers.h"
