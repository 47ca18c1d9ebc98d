#include "api/commands/fault_commands.h"
#include "api/commands/lifecycle_commands.h"
#include "engine/local/watcher.h"
#include "io/net/port_forwarder.h"
#include "kafka/client/waiting_client.h"
#include "session/local/control/default_port.h"
#include "session/local/embedded_cluster.h"
#include "support/test_program.h"

#include <QTemporaryDir>
#include <fstream>

using namespace cluster_test;

class DefaultPortTest : public QObject {
    Q_OBJECT

    std::optional<QTemporaryDir> dir_;

    struct Cluster {
        Cluster(const char* preset, local::EmbeddedOptions options)
            : session(*api::preset(preset), std::move(options)) {}
        bool start() { return watch.ask(api::StartCluster{}).is<api::Done>(); }
        const api::DefaultPortRow& port() const { return watch.cluster.default_port; }

        local::EmbeddedCluster session;
        Watcher watch{session};
    };

    local::EmbeddedOptions
    options(const char* name, local::DefaultPortPolicy policy = local::DefaultPortPolicy::if_unowned) const {
        const std::filesystem::path root = dir_->path().toStdString();
        local::EmbeddedOptions options;
        options.data_dir = root / name;
        options.address_registry = root / "state/addresses.json";
        options.loops = 1;
        options.default_port = policy;
        return options;
    }
    static std::string cluster_id_at_localhost() {
        client::ClusterOptions options;
        options.bootstrap = {{"localhost", local::default_kafka_port}};
        options.operation_timeout = std::chrono::seconds(10);
        client::WaitingClient client(std::move(options));
        const auto metadata = client.wait(client->metadata());
        return metadata ? metadata->cluster_id : metadata.error().detail;
    }
    static bool is_port_free() { return net::can_bind({"127.0.0.1", local::default_kafka_port}); }

private slots:
    void init() {
        if (!is_port_free()) QSKIP("Another program uses localhost:9092.");
        dir_.emplace();
    }

    void only_a_new_cluster_replaces_a_deleted_owner() {
        const local::DefaultPortOwner owner{"/first", false}, temporary{"/first", true};
        const local::DefaultPortCandidate existing{false, false, false}, created{true, false, false};

        QVERIFY(local::takes_default_port(std::nullopt, existing));
        QVERIFY(!local::takes_default_port(owner, existing));
        QVERIFY(local::takes_default_port(owner, created));
        QVERIFY(!local::takes_default_port(owner, {true, true, false}));
        QVERIFY(!local::takes_default_port(local::DefaultPortOwner(), created));

        QVERIFY(!local::takes_default_port(temporary, existing));
        QVERIFY(!local::takes_default_port(temporary, {false, true, false}));
        QVERIFY(local::takes_default_port(temporary, {true, true, false}));
        QVERIFY(!local::takes_default_port(temporary, {true, true, true}));
    }

    void a_new_cluster_replaces_an_owner_that_this_build_cannot_start() {
        const std::filesystem::path root = dir_->path().toStdString();
        const local::DefaultPortFile port_file(root / "state");
        std::filesystem::create_directory(root / "old");
        std::ofstream(root / "old/nodes.json") << "{\"version\": 99}";
        QVERIFY(port_file.assign(root / "old", false));

        QVERIFY(port_file.assign_if_unowned(root / "existing", false, false));
        QVERIFY(port_file.is_owned_by(root / "old"));

        QVERIFY(port_file.assign_if_unowned(root / "new", false, true));
        QVERIFY(port_file.is_owned_by(root / "new"));
    }

    void the_first_cluster_keeps_the_port_until_another_is_chosen() {
        Cluster first("single", options("first")), second("single", options("second"));
        QVERIFY(first.start());
        QVERIFY(first.port().listening);
        QCOMPARE(cluster_id_at_localhost(), first.watch.cluster.cluster_id);

        VERIFY_HOLDS(first.watch.ask(api::StopCluster{}), api::Done);
        QVERIFY(first.port().chosen);
        QVERIFY(!first.port().listening);
        QVERIFY(second.start());
        QVERIFY(!second.port().chosen);
        QVERIFY(is_port_free());

        QVERIFY(first.start());
        QVERIFY(first.port().listening);
        VERIFY_HOLDS(second.watch.ask(api::SetDefaultPort{true}), api::Done);
        QCOMPARE(cluster_id_at_localhost(), second.watch.cluster.cluster_id);
        QVERIFY(first.watch.wait_for([&] { return !first.port().chosen; }));

        VERIFY_HOLDS(second.watch.ask(api::SetDefaultPort{false}), api::Done);
        Cluster third("single", options("third"));
        QVERIFY(third.start());
        QVERIFY(!third.port().chosen);
        QVERIFY(is_port_free());
    }

    void a_cluster_that_is_chosen_while_stopped_gets_the_port_at_its_start() {
        Cluster cluster("single", options("first"));
        QVERIFY(cluster.start());
        VERIFY_HOLDS(cluster.watch.ask(api::StopCluster{}), api::Done);

        net::Loop loop("previous");
        auto previous = net::PortForwarder::open(loop, local::default_kafka_port, {});
        QVERIFY(previous);

        VERIFY_HOLDS(cluster.watch.ask(api::SetDefaultPort{true}), api::Done);
        QVERIFY(cluster.start());

        previous->reset();
        QVERIFY(cluster.watch.wait_for([&] { return cluster.port().listening; }));
    }

    void the_port_answers_while_any_broker_is_up() {
        Cluster cluster("ha", options("ha"));
        QVERIFY(cluster.start());
        for (const std::int32_t broker : {1, 2})
            VERIFY_HOLDS(cluster.watch.ask(api::KillNode{{api::NodeKind::broker, broker}}), api::Done);
        QCOMPARE(cluster_id_at_localhost(), cluster.watch.cluster.cluster_id);
    }

    void a_test_cluster_never_takes_the_port() {
        Cluster cluster("single", options("run", local::DefaultPortPolicy::never));
        QVERIFY(cluster.start());
        VERIFY_HOLDS(cluster.watch.ask(api::SetDefaultPort{true}), api::Failed);
        QVERIFY(is_port_free());
    }

    void a_port_of_another_program_is_reported_and_taken_only_on_request() {
        net::Loop loop("other");
        auto other = net::PortForwarder::open(loop, local::default_kafka_port, {});
        Cluster cluster("single", options("first"));
        QVERIFY(other);
        QVERIFY(cluster.start());
        QVERIFY(cluster.port().chosen);
        QVERIFY(!cluster.port().listening);
        VERIFY_CONTAINS(cluster.port().problem, "in use");

        other->reset();
        VERIFY_HOLDS(cluster.watch.ask(api::SetDefaultPort{true}), api::Done);
        QVERIFY(cluster.port().listening);
        VERIFY_EMPTY(cluster.port().problem);
    }
};

RIPARIUM_TEST(DefaultPortTest)
#include "default_port_test.moc"
