// A cluster as another process sees it over the control socket, including request capture.
#include "api/commands/fault_commands.h"
#include "api/commands/lifecycle_commands.h"
#include "api/commands/schema_commands.h"
#include "api/commands/wire_commands.h"
#include "serde/filter.h"
#include "session/ipc/codec.h"
#include "session/ipc/served_cluster.h"
#include "session/local/control/control_socket.h"
#include "session/local/embedded_cluster.h"
#include "support/test_program.h"
#include "watcher.h"

#include <QTemporaryDir>
#include <sys/socket.h>

using namespace cluster_test;

namespace {

struct RemoteSession {
    explicit RemoteSession(const std::filesystem::path& folder)
        : session([folder] { return local::connect_control_socket(folder); }, true) {}
    ipc::ServedCluster session;
    Watcher watch{session};
};

struct HostCluster {
    HostCluster() {
        watch.ask(api::StartCluster{});
        watch.ask(create(topic("orders", 1)));
    }
    QTemporaryDir home;
    std::filesystem::path folder = home.path().toStdString();
    local::EmbeddedCluster session{*api::preset("ha"), {.data_dir = folder}};
    Watcher watch{session};
};

} // namespace

class RemoteSessionTest : public QObject {
    Q_OBJECT
private slots:
    void changes_by_a_remote_session_persist_after_it_disconnects() {
        HostCluster host;
        {
            RemoteSession remote(host.folder);
            remote.session.submit(api::ScanRecords{.topic = "orders", .start = api::LiveTail{}});
            for (const char* value : {R"({"n":1})", R"({"n":2})"})
                remote.watch.ask(produce(record("orders", "k", value)));

            VERIFY_HOLDS(remote.watch.ask(api::KillNode{{api::NodeKind::broker, 3}}), api::Done);
            QVERIFY(remote.watch.wait_for(
                [&] { return remote.watch.brokers[3].state == api::NodeState::offline; }));
        }

        RemoteSession remote(host.folder);
        const auto parsed = serde::Filter::parse("$.n > 1 && timestamp > now", {}, {}, {.now_ms = 0});
        const auto filter = std::make_shared<serde::Filter>(std::get<serde::Filter>(parsed));
        remote.watch.ask(api::ScanRecords{.topic = "orders", .start = api::FromOldest{}, .where = filter});
        QCOMPARE(remote.watch.records.size(), 1U);

        QVERIFY(remote.watch.cluster.capabilities.served);
        QCOMPARE(remote.watch.faults.size(), 1);
        QVERIFY(!remote.watch.events.empty());
        QVERIFY(host.watch.wait_for([&] { return host.watch.faults.size() == 1; }));
        VERIFY_EMPTY(host.watch.records);

        VERIFY_HOLDS(remote.watch.ask(api::StopCluster{}), api::Done);
        VERIFY_HOLDS(remote.watch.ask(create(topic("late", 1))), api::Failed);

        host.watch.ask(api::StartCluster{});
        QVERIFY(remote.watch.wait_for_state(api::ClusterState::running));
    }

    void a_remote_filter_decodes_what_a_load_generator_wrote_with_a_schema() {
        HostCluster host;
        VERIFY_HOLDS(host.watch.ask(api::EnableSchemaRegistry{}), api::Done);
        const std::string schema = R"({"type":"enum","name":"State","symbols":["PAID"]})";
        VERIFY_HOLDS(host.watch.ask(api::RegisterSchema{"states", {.text = schema}}),
                     api::RegisteredSchemaResponse);

        RemoteSession remote(host.folder);
        const auto start = [&](const char* subject) {
            return remote.watch.ask(api::StartLoadGenerators{
                "writer", api::ProducerPlan{.topic = "orders", .value_subject = subject}});
        };

        VERIFY_HOLDS(start("missing"), api::Failed);
        VERIFY_HOLDS(start("states"), api::Done);

        const auto filter =
            std::make_shared<serde::Filter>(std::get<0>(serde::Filter::parse("$ == \"PAID\"")));
        remote.session.submit(api::ScanRecords{
            .topic = "orders", .start = api::LiveTail{}, .where = filter, .resolve_schemas = true});
        QVERIFY(remote.watch.wait_for([&] { return !remote.watch.records.empty(); }));
    }

    void acknowledgements_reach_a_remote_scan() {
        constexpr std::size_t count = 6000; // More than the pages that need no acknowledgement.
        HostCluster host;
        host.watch.ask(api::ProduceRecords{std::vector(count, record("orders", "k", "v"))});

        RemoteSession remote(host.folder);
        const api::RequestId scan = remote.session.submit(api::scan_of_all_matches({.topic = "orders"}));
        QVERIFY(remote.watch.wait_for([&, end = std::chrono::steady_clock::now() + wait_limit] {
            remote.session.submit(api::AcknowledgePage{scan});
            return remote.watch.finished.contains(scan) || std::chrono::steady_clock::now() > end;
        }));
        QCOMPARE(remote.watch.records.size(), count);
    }

    void a_crashed_host_is_distinguished_from_a_stopped_one() {
        std::optional<HostCluster> host(std::in_place);
        std::atomic<int> descriptor = -1;
        ipc::ServedCluster interrupted(
            [&descriptor, folder = host->folder]() -> base::Result<int> {
                auto socket = local::connect_control_socket(descriptor < 0 ? folder : folder / "gone");
                if (socket) descriptor = *socket;
                return socket;
            },
            true);
        Watcher watch(interrupted);
        RemoteSession remote(host->folder);
        QVERIFY(watch.wait_for_state(api::ClusterState::running));
        QVERIFY(remote.watch.wait_for_state(api::ClusterState::running));
        ::shutdown(descriptor, SHUT_RDWR);
        QVERIFY(watch.wait_for_state(api::ClusterState::stopped));
        QCOMPARE(watch.cluster.watch.warnings.size(), 1U);

        host->watch.ask(api::StopCluster{});
        host.reset();
        QVERIFY(remote.watch.wait_for([&] { return !remote.watch.cluster.failure.empty(); }));
        VERIFY_EMPTY(remote.watch.cluster.watch.warnings);
    }

    void a_produce_is_traced_to_both_followers_and_their_log_files() {
        HostCluster host;
        host.watch.ask(api::StartCapture{1, {.nodes = true}, 60'000});
        for (int i = 0; i < 5; ++i) host.watch.ask(produce(record("orders", "k", "v")));

        const auto produces = host.watch.ask(api::ReadWire{.api = 0}).get<api::WireResponse>().exchanges;
        QCOMPARE_GE(produces.size(), 4);

        const auto trace =
            host.watch.ask(api::FollowExchange{produces.end()[-2].number}).get<api::WireResponse>().exchanges;
        QCOMPARE(trace.size(), 5U);
        QVERIFY(trace[1].of_node);
        QCOMPARE(trace[1].from, trace[2].from);
        QCOMPARE(trace[3].from, trace[4].from);
        QCOMPARE_NE(trace[1].from, trace[3].from);

        for (const std::int32_t broker : {1, 2, 3}) {
            const auto files =
                host.watch.ask(api::ReadLogFiles{"orders", 0, broker}).get<api::LogFilesResponse>();
            QCOMPARE(files.batches.size(), 5U);
            QCOMPARE(files.batches[4].position + files.batches[4].size, files.segments.at(0).size);
        }
    }

    void a_truncated_request_is_not_decoded() {
        const std::string bytes = ipc::encode(ipc::IpcRequest{7, produce(record("orders", "k", "v"))});
        for (std::size_t size = 0; size <= bytes.size(); ++size) {
            ipc::IpcRequest request;
            QCOMPARE(ipc::decode(bytes.substr(0, size), request), size == bytes.size());
        }
    }
};

RIPARIUM_TEST(RemoteSessionTest)
#include "remote_session_test.moc"
