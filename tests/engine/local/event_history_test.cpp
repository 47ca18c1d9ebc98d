// The saved events of a cluster: limits, damaged files, failed writes and restarts.

#include "api/commands/lifecycle_commands.h"
#include "session/ipc/served_cluster.h"
#include "session/local/control/control_socket.h"
#include "session/local/embedded_cluster.h"
#include "session/local/history/event_history_file.h"
#include "support/test_program.h"
#include "watcher.h"

#include <QTemporaryDir>
#include <fstream>
#include <sys/stat.h>

namespace {

constexpr std::int64_t history_now = 1'800'000'000'000;

template <class Body>
std::ptrdiff_t count_events(const std::vector<api::Event>& events) {
    return std::ranges::count_if(events,
                                 [](const api::Event& it) { return std::holds_alternative<Body>(it.body); });
}

api::Event topic_deleted(std::string name, std::int64_t time_ms = history_now) {
    return {time_ms, api::TopicDeleted{std::move(name)}};
}

struct HistoryFolder {
    std::size_t saved() const { return local::EventHistoryFile::load(path, history_now).events().size(); }
    QTemporaryDir home;
    std::filesystem::path path = home.path().toStdString(), file = path / local::event_history_name;
};

} // namespace

class EventHistoryTest : public QObject {
    Q_OBJECT
    using History = local::EventHistory;

private slots:
    void a_flood_of_one_kind_does_not_evict_the_others() {
        History history;
        history.add({history_now, api::GroupRebalanced{.group = "billing"}});
        history.add(topic_deleted("orders"));
        for (std::size_t i = 0; i < History::max_events + 10; ++i)
            history.add({history_now, api::AccessRefused{}});

        const auto events = History::parse(history.serialize(), history_now).events();
        QCOMPARE(events.size(), History::max_events + 2);
        QCOMPARE(std::get<api::GroupRebalanced>(events[0].body).group, std::string("billing"));
        QCOMPARE(std::get<api::TopicDeleted>(events[1].body).topic, std::string("orders"));
    }
    void corruption_loses_only_the_events_after_it() {
        History history;
        history.add(topic_deleted("first"));
        const std::size_t intact = history.serialize().size();
        history.add(topic_deleted("second"));
        const std::string bytes = history.serialize();

        for (std::size_t at = 0; at < bytes.size(); ++at) {
            std::string flipped = bytes;
            flipped[at] = static_cast<char>(~flipped[at]);

            const std::size_t expected = at < intact ? 0 : 1;
            QCOMPARE(History::parse(flipped, history_now).events().size(), expected);
            QCOMPARE(History::parse(bytes.substr(0, at), history_now).events().size(), expected);
        }
    }
    void expired_and_implausible_events_are_skipped() {
        History history;
        history.add(topic_deleted("old", history_now - History::max_age_ms - 1));
        history.add(topic_deleted("future", INT64_MAX));
        history.add({history_now, api::GroupRebalanced{.pause_ms = INT64_MIN}});
        history.add(topic_deleted("kept"));
        QCOMPARE(History::parse(history.serialize(), history_now).events().size(), 1U);
    }
    void events_with_an_enum_out_of_range_are_skipped() {
        api::GroupRebalanced rebalance;
        rebalance.members.emplace_back().cause = static_cast<api::GroupCause>(100);

        api::AccessRefused denial;
        denial.acl = api::Acl{};
        denial.acl->resource.kind = static_cast<api::ResourceKind>(0);

        api::FaultRow fault;
        fault.node = api::NodeRef{static_cast<api::NodeKind>(2), 1};

        History history;
        history.add({history_now, api::ClusterStateChanged{static_cast<api::ClusterState>(-1), {}}});
        history.add({history_now, rebalance});
        history.add({history_now, denial});
        history.add({history_now, api::FaultStarted{fault}});
        history.add({history_now, api::ClusterStateChanged{api::ClusterState::failed, {}}});

        QCOMPARE(History::parse(history.serialize(), history_now).events().size(), 1U);
    }
    void the_file_is_private_and_bounded() {
        const HistoryFolder folder;
        History history;
        local::EventHistoryFile file(folder.path);
        file.replace(history);

        for (int i = 0; i < 30; ++i) {
            file.append(history.add(topic_deleted(std::string(300'000, 'x'))), history);
            file.flush();
            QCOMPARE_LE(file_size(folder.file), local::EventHistoryFile::max_bytes);
        }

        QCOMPARE(folder.saved(), 3U);
        using std::filesystem::perms;
        QCOMPARE(status(folder.file).permissions(), perms::owner_read | perms::owner_write);
    }
    void a_fifo_or_a_link_is_replaced_and_never_opened() {
        const HistoryFolder folder;
        QCOMPARE(::mkfifo(folder.file.c_str(), 0600), 0);
        QCOMPARE(folder.saved(), 0U);

        History history;
        history.add(topic_deleted("orders"));
        std::ofstream(folder.path / "target") << history.serialize();
        remove(folder.file);
        create_symlink(folder.path / "target", folder.file);
        QCOMPARE(folder.saved(), 0U);

        local::EventHistoryFile file(folder.path);
        file.replace(History());
        file.flush();
        QCOMPARE(file_size(folder.path / "target"), history.serialize().size());
    }
    void a_replacement_recovers_from_a_full_disk() {
        const HistoryFolder folder;
        History history;
        local::EventHistoryFile file(folder.path);
        file.replace(history);
        file.flush();

        remove(folder.file);
        create_symlink("/dev/full", folder.file);
        file.append(history.add(topic_deleted("orders")), history);
        file.flush();
        QVERIFY(file.has_failed());

        file.replace(history);
        file.flush();
        QVERIFY(!file.has_failed());
        QCOMPARE(folder.saved(), 1U);
    }
    void events_survive_a_restart_and_reach_attached_sessions() {
        const HistoryFolder folder;
        const base::SystemClock clock;
        const auto on_disk = [&] {
            return local::EventHistoryFile::load(folder.path, clock.wall_ms()).events();
        };
        {
            local::EmbeddedCluster first(*api::preset("dev"), {.data_dir = folder.path});
            cluster_test::Watcher watch(first);
            VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Done);
            watch.ask(cluster_test::create(cluster_test::topic("orders", 1)));
            QTRY_COMPARE(count_events<api::TopicCreated>(on_disk()), 1); // It would survive kill -9.
        }
        local::EmbeddedCluster second(*api::preset("dev"), {.data_dir = folder.path});
        const std::vector<api::Event> replayed = second.drain().events;
        QCOMPARE(count_events<api::TopicCreated>(replayed), 1);
        QCOMPARE(std::get<api::ClusterStateChanged>(replayed.back().body).state, api::ClusterState::stopped);

        cluster_test::Watcher watch(second);
        VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Done);
        watch.ask(api::StopCluster{});
        VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Done);
        ipc::ServedCluster attached([&] { return local::connect_control_socket(folder.path); }, true);
        cluster_test::Watcher guest(attached);
        QVERIFY(guest.wait_for_state(api::ClusterState::running));
        // Two complete runs of four states each, then "starting" and "running".
        QVERIFY(guest.wait_for([&] { return count_events<api::ClusterStateChanged>(guest.events) >= 10; }));
        QCOMPARE(count_events<api::ClusterStateChanged>(guest.events), 10);
        QCOMPARE(count_events<api::TopicCreated>(guest.events), 1);
    }
};

RIPARIUM_TEST(EventHistoryTest)
#include "event_history_test.moc"
