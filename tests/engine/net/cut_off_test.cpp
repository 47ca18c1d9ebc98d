// How external clients see a listener while its AZ is cut off, and after it heals.
#include "engine/net/raw_client.h"

#include "io/net/faults/links.h"
#include "platform/blackhole.h"
#include "support/test_program.h"

#include <QTest>
#include <cerrno>

using namespace net_test;

namespace {

constexpr net::Az az = 1;

/// A server in an AZ, on a cluster address or on 127.0.0.1.
struct IsolatedAzFixture {
    explicit IsolatedAzFixture(const std::string& host) {
        net::ListenerConfig config;
        config.endpoint = {host, 0};
        {
            Server free(Server::echo, config); // Only used to find a free port.
            config.endpoint = free.endpoint();
        }

        links.place(config.endpoint, az);
        config.links = &links;
        server = std::make_unique<Server>(Server::echo, config);
    }
    net::Links links;
    std::unique_ptr<Server> server;
};

/// A non-blocking connection attempt.
class Attempt {
public:
    enum class Source { client, node };

    explicit Attempt(const net::Endpoint& to, Source source = Source::client) {
        fd_ = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
        if (source == Source::node) platform::bypass_blackholes(fd_);
        const sockaddr_in target = address(to);
        (void)connect(fd_, reinterpret_cast<const sockaddr*>(&target), sizeof target);
    }
    ~Attempt() { close(fd_); }
    Attempt(const Attempt&) = delete;
    Attempt& operator=(const Attempt&) = delete;

    bool succeeds(int within_ms) const {
        pollfd poll_for{fd_, POLLOUT, 0};
        int error = 0;
        socklen_t size = sizeof error;
        return poll(&poll_for, 1, within_ms) == 1 &&
               getsockopt(fd_, SOL_SOCKET, SO_ERROR, &error, &size) == 0 && error == 0;
    }

private:
    static sockaddr_in address(const net::Endpoint& endpoint) {
        sockaddr_in address{};
        address.sin_family = AF_INET;
        address.sin_port = htons(endpoint.port);
        inet_pton(AF_INET, endpoint.host.c_str(), &address.sin_addr);
        return address;
    }
    int fd_ = -1;
};

} // namespace

class CutOffTest : public QObject {
    Q_OBJECT
private slots:
    void a_response_is_withheld_until_the_az_heals() {
        IsolatedAzFixture rig("127.0.0.1");
        RawClient client(rig.server->endpoint());
        QVERIFY(client.send(frame("before")));
        QCOMPARE(client.receive_frame(), std::string("before"));

        rig.links.cut_az(az, true);
        rig.server->loop().run([] {}); // Let the loop apply the cut.
        QVERIFY(client.send(frame("during")));
        QVERIFY(!client.readable(100));

        rig.links.cut_az(az, false);
        QCOMPARE(client.receive_frame(), std::string("during"));
        rig.server->loop().run([&] { QCOMPARE(rig.server->closed, 0); });
    }

    void a_new_client_cannot_connect_until_the_az_heals() {
        IsolatedAzFixture rig("127.0.0.1");
        rig.links.cut_az(az, true);
        rig.server->loop().run([] {});

        const Attempt outside(rig.server->endpoint());
        QVERIFY(!outside.succeeds(200));

        const Attempt node(rig.server->endpoint(), Attempt::Source::node);
        QVERIFY(node.succeeds(10'000));

        rig.links.cut_az(az, false);
        QVERIFY(outside.succeeds(10'000)); // The kernel retransmits the SYN.
    }

    void a_listener_opened_in_a_cut_az_is_unreachable_too() {
        IsolatedAzFixture rig("127.29.1.1");
        rig.links.cut_az(az, true);
        const net::Endpoint endpoint = rig.server->endpoint();
        rig.server.reset();

        net::ListenerConfig config;
        config.endpoint = endpoint;
        config.links = &rig.links;
        rig.server = std::make_unique<Server>(Server::echo, config);

        const Attempt outside(endpoint);
        QVERIFY(!outside.succeeds(200));

        rig.links.heal();
        QVERIFY(outside.succeeds(10'000));
    }
};

RIPARIUM_TEST(CutOffTest)
#include "cut_off_test.moc"
