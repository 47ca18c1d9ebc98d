#include "api/commands/fault_commands.h"
#include "api/commands/lifecycle_commands.h"
#include "api/commands/load_generator_commands.h"
#include "api/commands/security_commands.h"
#include "engine/local/watcher.h"
#include "io/net/tls/tls.h"
#include "kafka/client/waiting_client.h"
#include "session/local/embedded_cluster.h"
#include "session/local/topology/document.h"
#include "support/test_program.h"

#include <QTemporaryDir>
#include <algorithm>
#include <cstdio>

using namespace cluster_test;

class ListenersTest : public QObject {
    Q_OBJECT

    QTemporaryDir dir_;

    local::EmbeddedOptions options(const char* name) const {
        local::EmbeddedOptions options;
        options.data_dir = dir_.filePath(QString::fromUtf8(name)).toStdString();
        options.loops = 1;
        return options;
    }
    static std::string bootstrap(const Watcher& watch, api::ListenerKind kind) {
        for (const api::ListenerRow& listener : watch.cluster.security.listeners)
            if (listener.kind == kind) return listener.bootstrap;
        return {};
    }
    /// Fetches metadata from this listener as a client that trusts the cluster's CA.
    static base::Result<client::Metadata> fetch_metadata(const Watcher& watch, api::ListenerKind kind) {
        client::ClusterOptions options;
        const auto brokers = net::parse_bootstrap(bootstrap(watch, kind));
        if (!brokers) return brokers.error();
        options.bootstrap = *brokers;
        options.operation_timeout = std::chrono::seconds(10);

        if (kind != api::ListenerKind::plaintext) {
            net::TlsFiles files;
            files.authorities = watch.cluster.security.authority_file;
            const auto tls = net::TlsContext::client(files);
            if (!tls) return tls.error();
            options.connection.tls = *tls;
        }

        client::WaitingClient client(std::move(options));
        return client.wait(client->metadata());
    }
    static bool all_at_port(const client::Metadata& metadata, std::uint16_t port, std::size_t brokers) {
        return metadata.nodes.size() == brokers && std::ranges::all_of(metadata.nodes, [&](const auto& node) {
                   return node.endpoint.port == port;
               });
    }

private slots:
    void each_listener_advertises_its_own_endpoints() {
        api::ClusterLayout layout = *api::preset("ha");
        layout.listeners.tls = layout.listeners.in_cluster_tls = true;
        local::EmbeddedCluster session(layout, options("both"));
        Watcher watch(session);
        VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Done);

        VERIFY_HOLDS(watch.ask(create(topic("orders", 6))), api::Done);
        const auto produced = watch.ask(produce(record("orders", "k", "v")));
        VERIFY_HOLDS(produced, api::ProduceResponse);
        QVERIFY(!produced.get<api::ProduceResponse>().failure);

        const auto plain = fetch_metadata(watch, api::ListenerKind::plaintext);
        QVERIFY2(plain && all_at_port(*plain, 9092, 3), plain ? "" : plain.error().detail.c_str());

        const auto secure = fetch_metadata(watch, api::ListenerKind::tls);
        QVERIFY2(secure && all_at_port(*secure, 9094, 3), secure ? "" : secure.error().detail.c_str());
        VERIFY_EMPTY(bootstrap(watch, api::ListenerKind::scram));
    }

    void a_tls_only_cluster_can_be_managed_and_extended() {
        api::ClusterLayout layout = *api::preset("single");
        layout.listeners.plaintext = false;
        layout.listeners.tls = true;

        local::EmbeddedCluster session(layout, options("closed"));
        Watcher watch(session);
        VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Done);
        VERIFY_HOLDS(watch.ask(create(topic("orders", 1))), api::Done);

        api::AddBroker add_broker;
        add_broker.az = "a";
        VERIFY_HOLDS(watch.ask(add_broker), api::Done);
        QVERIFY(watch.wait_for(
            [&] { return watch.brokers.contains(2) && watch.brokers[2].state == api::NodeState::online; }));

        const auto secure = fetch_metadata(watch, api::ListenerKind::tls);
        QVERIFY2(secure && all_at_port(*secure, 9094, 2), secure ? "" : secure.error().detail.c_str());
    }

    void a_cluster_encrypted_after_creation_needs_its_master_key_to_start() {
        const api::UseMasterKey key{{{}, "entry"}, std::string(64, 'a')};
        {
            local::EmbeddedCluster session(*api::preset("single"), options("locked"));
            Watcher watch(session);
            VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Done);
            VERIFY_HOLDS(watch.ask(create(topic("orders", 1))), api::Done);

            VERIFY_HOLDS(watch.ask(key), api::Failed);
            VERIFY_HOLDS(watch.ask(api::StopCluster{}), api::Done);
            VERIFY_HOLDS(watch.ask(key), api::Done);
        }

        local::EmbeddedCluster session(*api::preset("single"), options("locked"));
        Watcher watch(session);
        VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Failed);
        QCOMPARE(watch.cluster.security.at_rest, api::AtRestRow({key.place, {}}));

        VERIFY_HOLDS(watch.ask(api::UseMasterKey{key.place, std::string(64, 'b')}), api::Failed);
        VERIFY_HOLDS(watch.ask(key), api::Done);

        VERIFY_HOLDS(watch.ask(api::ChangeKey{}), api::Done);
        VERIFY_HOLDS(watch.ask(api::ChangeKey{api::KeyAction::disable, 1}), api::Done);
        VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Failed);

        VERIFY_HOLDS(watch.ask(api::ChangeKey{api::KeyAction::enable, 1}), api::Done);
        VERIFY_HOLDS(watch.ask(api::ChangeKey{api::KeyAction::schedule_deletion, 1}), api::Failed);
        VERIFY_HOLDS(watch.ask(api::ChangeKey{api::KeyAction::re_encrypt}), api::Done);
        VERIFY_HOLDS(watch.ask(api::ChangeKey{api::KeyAction::schedule_deletion, 1}), api::Done);

        VERIFY_HOLDS(watch.ask(api::DecryptCluster{}), api::Done);
        VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Done);
        QVERIFY(!watch.cluster.security.at_rest);
        VERIFY_HOLDS(watch.ask(create(topic("orders", 1))), api::Failed); // The topic still exists.
    }

    void listener_changes_made_while_stopped_apply_at_the_next_start() {
        local::EmbeddedOptions kept = options("stopped.data");
        kept.document = kept.data_dir.parent_path() / "stopped.riparium";
        QVERIFY(local::save_document(kept.document, *api::preset("single")));

        local::EmbeddedCluster session(*api::preset("single"), kept);
        Watcher watch(session);
        VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Done);
        VERIFY_HOLDS(watch.ask(api::StopCluster{}), api::Done);

        VERIFY_HOLDS(watch.ask(api::SwitchListeners{{.plaintext = false}}), api::Failed);
        VERIFY_HOLDS(watch.ask(api::SwitchListeners{{.plaintext = false, .tls = true}}), api::Done);

        VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Done);
        VERIFY_EMPTY(bootstrap(watch, api::ListenerKind::plaintext));
        QVERIFY(fetch_metadata(watch, api::ListenerKind::tls));
    }

    void unapproved_network_exposure_is_shown_as_loopback() {
        api::ClusterLayout layout = *api::preset("single");
        layout.listeners.reach = api::ListenerReach::containers;
        local::EmbeddedCluster session(layout, options("blocked"));
        Watcher watch(session);
        VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Done);
        QCOMPARE(watch.cluster.security.plan.reach, api::ListenerReach::machine);
        QCOMPARE(watch.cluster.layout->listeners.reach, api::ListenerReach::containers);
    }

    void a_stopped_cluster_with_an_unapproved_link_changes_no_setting() {
        local::EmbeddedOptions linked = options("linked.data");
        linked.document = linked.data_dir.parent_path() / "linked.riparium";
        QVERIFY(local::save_document(linked.document, *api::preset("single")));

        const QTemporaryDir outside;
        std::filesystem::create_directory_symlink(outside.path().toStdString(), linked.data_dir);

        local::EmbeddedCluster session(*api::preset("single"), linked);
        Watcher watch(session);
        VERIFY_HOLDS(watch.ask(api::SwitchListeners{{.tls = true}}), api::Failed);
        VERIFY_HOLDS(watch.ask(api::AddRecommendedAlarms{}), api::Failed);
        QVERIFY(std::filesystem::is_empty(linked.data_dir));
    }

    void a_child_process_does_not_inherit_listening_sockets() {
        local::EmbeddedCluster session(*api::preset("single"), options("inherited"));
        Watcher watch(session);
        VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Done);
        const std::unique_ptr<FILE, int (*)(FILE*)> child(::popen("cat", "w"), ::pclose);
        QVERIFY(child);
        VERIFY_HOLDS(watch.ask(api::StopCluster{}), api::Done);
        VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Done);
    }

    void a_listener_added_at_runtime_survives_a_restart() {
        local::EmbeddedCluster session(*api::preset("dev"), options("switched"));
        Watcher watch(session);
        VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Done);
        VERIFY_EMPTY(bootstrap(watch, api::ListenerKind::tls));

        api::SwitchListeners command;
        command.plan.tls = true;
        const auto switched = watch.ask(command);
        QVERIFY2(is<api::Done>(switched),
                 is<api::Failed>(switched) ? switched.get<api::Failed>().detail.c_str() : "");

        const auto secure = fetch_metadata(watch, api::ListenerKind::tls);
        QVERIFY2(secure && all_at_port(*secure, 9094, 3), secure ? "" : secure.error().detail.c_str());

        VERIFY_HOLDS(watch.ask(api::StopCluster{}), api::Done);
        VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Done);
        QVERIFY(fetch_metadata(watch, api::ListenerKind::tls));

        command.plan.plaintext = command.plan.tls = false;
        VERIFY_HOLDS(watch.ask(command), api::Failed);
    }

    void a_running_cluster_switches_from_plaintext_to_tls_and_back() {
        local::EmbeddedCluster session(*api::preset("ha"), options("converted"));
        Watcher watch(session);
        VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Done);
        VERIFY_HOLDS(watch.ask(create(topic("orders", 3))), api::Done);

        api::SwitchListeners command;
        command.plan.plaintext = false;
        command.plan.tls = true;
        VERIFY_HOLDS(watch.ask(command), api::Done);
        QVERIFY(watch.cluster.security.plan.in_cluster_tls);
        VERIFY_EMPTY(bootstrap(watch, api::ListenerKind::plaintext));

        const auto over_tls = watch.ask(produce(record("orders", "k", "secret")));
        VERIFY_HOLDS(over_tls, api::ProduceResponse);
        QVERIFY(!over_tls.get<api::ProduceResponse>().failure);

        VERIFY_HOLDS(watch.ask(api::SwitchListeners{}), api::Done);
        const auto plain = fetch_metadata(watch, api::ListenerKind::plaintext);
        QVERIFY2(plain && all_at_port(*plain, 9092, 3), plain ? "" : plain.error().detail.c_str());
        QVERIFY(watch.wait_for([&] { return watch.topics["orders"].records == 1; }));
    }

    void load_generators_follow_the_cluster_to_tls_and_back_without_a_failure() {
        local::EmbeddedCluster session(*api::preset("ha"), options("generators"));
        Watcher watch(session);
        VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Done);
        VERIFY_HOLDS(watch.ask(create(topic("orders", 3))), api::Done);

        const api::ProducerPlan producer{.topic = "orders", .rate = 200};
        api::ProducerPlan transactional = producer;
        transactional.delivery = api::Delivery::transactional;
        // A member that has not left would hold its partitions for longer than the test waits.
        const api::ConsumerPlan consumer{.group = "billing", .topics = {"orders"}, .session_ms = 600'000};
        VERIFY_HOLDS(watch.ask(api::StartLoadGenerators{"shop", producer}), api::Done);
        VERIFY_HOLDS(watch.ask(api::StartLoadGenerators{"till", transactional}), api::Done);
        VERIFY_HOLDS(watch.ask(api::StartLoadGenerators{"billing", consumer}), api::Done);

        auto& rows = watch.applications;
        QVERIFY(watch.wait_for([&] { return rows[2].acknowledged > 0 && rows[3].read > 0; }));

        for (const api::ListenerPlan& plan : {api::ListenerPlan{.plaintext = false, .scram = true}, {}}) {
            VERIFY_HOLDS(watch.ask(api::SwitchListeners{plan}), api::Done);

            // The margin covers the records since the last reports.
            const std::int64_t plain = rows[1].sent + 200, committed = rows[2].sent + 200;
            QVERIFY(watch.wait_for([&] {
                return rows[1].acknowledged > plain && rows[2].acknowledged > committed &&
                       rows[3].read > plain + committed;
            }));
        }
        QCOMPARE(rows[1].failed + rows[2].failed, 0);
        QCOMPARE(rows[3].missing + rows[3].read_again, 0);

        for (const api::Event& event : watch.events) {
            const auto* refused = std::get_if<api::AccessRefused>(&event.body);
            if (refused) QCOMPARE_NE(refused->cause, api::RefusalCause::plaintext_on_tls);
        }
    }

    void network_rules_change_at_runtime() {
        local::EmbeddedCluster session(*api::preset("single"), options("rules"));
        Watcher watch(session);
        VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Done);
        QVERIFY(fetch_metadata(watch, api::ListenerKind::plaintext));

        VERIFY_HOLDS(watch.ask(api::SetNetworkRules{{{"192.0.2.0/24:9092"}}}), api::Done);
        QVERIFY(!fetch_metadata(watch, api::ListenerKind::plaintext));
        VERIFY_HOLDS(watch.ask(create(topic("orders", 1))), api::Done); // The cluster's own client is exempt.
        QVERIFY(watch.wait_for([&] { return watch.cluster.security.denied_connections > 0; }));

        VERIFY_HOLDS(watch.ask(api::SetNetworkRules{{{"not-an-address"}}}), api::Failed);
        QCOMPARE(watch.cluster.security.network_rules->front().rule, std::string("192.0.2.0/24:9092"));

        VERIFY_HOLDS(watch.ask(api::SetNetworkRules{}), api::Done);
        QVERIFY(fetch_metadata(watch, api::ListenerKind::plaintext));
    }

    void a_plaintext_client_on_a_tls_listener_is_reported() {
        api::ClusterLayout layout = *api::preset("single");
        layout.listeners.tls = true;
        local::EmbeddedCluster session(layout, options("refused"));
        Watcher watch(session);
        VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Done);

        client::ClusterOptions plaintext_options;
        plaintext_options.bootstrap = net::parse_bootstrap(bootstrap(watch, api::ListenerKind::tls)).value();
        plaintext_options.operation_timeout = std::chrono::milliseconds(300);
        client::WaitingClient client(std::move(plaintext_options));
        QVERIFY(!client.wait(client->metadata()));

        QVERIFY(watch.wait_for([&] {
            return std::ranges::any_of(watch.events, [](const api::Event& event) {
                const auto* refused = std::get_if<api::AccessRefused>(&event.body);
                return refused && refused->cause == api::RefusalCause::plaintext_on_tls;
            });
        }));
    }
};

RIPARIUM_TEST(ListenersTest)
#include "listeners_test.moc"
