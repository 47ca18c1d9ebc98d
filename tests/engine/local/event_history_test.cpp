// The saved events of a cluster: limits, damaged files, failed writes and restarts.

#include "api/commands/lifecycle_commands.h"
#include "base/text.h"
#include "session/ipc/served_cluster.h"
#include "session/local/control/control_socket.h"
#include "session/local/embedded_cluster.h"
#include "session/local/history/event_history_file.h"
#include "session/local/history/stored_event.h"
#include "support/test_program.h"
#include "watcher.h"

#include <QFile>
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

std::string saved_home_file(const QString& name) {
    QFile file(RIPARIUM_TEST_DATA "/saved_homes/" + name);
    return file.open(QIODevice::ReadOnly) ? file.readAll().toStdString() : "missing";
}

struct HistoryFolder {
    std::size_t saved() const { return local::EventHistoryFile::load(path).history.events().size(); }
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

        History restored;
        QCOMPARE(restored.read(history.serialize()), 0U);
        const auto events = restored.events();
        QCOMPARE(events.size(), History::max_events + 2);
        QCOMPARE(std::get<api::GroupRebalanced>(events[0].body).group, std::string("billing"));
        QCOMPARE(std::get<api::TopicDeleted>(events[1].body).topic, std::string("orders"));
    }
    void a_line_that_cannot_be_read_is_counted_and_costs_no_other() {
        for (const char* line :
             {"{\"time_ms\": 1, \"topic_del", R"({"time_ms": 1, "topic_renamed": {}})",
              R"({"time_ms": 1, "cluster_state_changed": {"state": "hibernating"}})",
              R"({"time_ms": 1, "topic_deleted": {"topic": 5}})",
              R"({"time_ms": 9223372036854775807, "topic_deleted": {}})",
              R"({"time_ms": 1, "group_rebalanced": {"pause_ms": -9223372036854775808}})"}) {
            const std::string intact = History().add(topic_deleted("orders"));
            History history;
            FOR_CASE(line, QCOMPARE(history.read(intact + line + '\n' + intact), 1U));
            FOR_CASE(line, QCOMPARE(history.events().size(), 2U));
        }
    }
    void an_interrupted_append_is_no_damage() {
        const std::string line = History().add(topic_deleted("orders"));
        History history;
        QCOMPARE(history.read(line + line.substr(0, 20)), 0U);
        QCOMPARE(history.events().size(), 1U);
    }
    void members_may_be_missing_or_unknown() {
        const std::string line = R"({"time_ms": 1, "topic_created": {"owner": "ada", "topic": "orders"}})"
                                 "\n";
        History history;
        QCOMPARE(history.read(line), 0U);
        QCOMPARE(std::get<api::TopicCreated>(history.events().at(0).body).topic, std::string("orders"));
        VERIFY_ENDS_WITH(history.serialize(), line);
    }
    void every_released_event_is_read_whole_from_both_formats() {
        const HistoryFolder folder;
        std::ofstream(folder.path / "events.bin") << saved_home_file("every_event.bin");
        const auto converted = local::EventHistoryFile::load(folder.path);
        VERIFY_EMPTY(converted.damaged);

        const std::string lines = saved_home_file("every_event.jsonl");
        History named;
        QCOMPARE(named.read(lines), 0U);

        // Each member of the file must come back. A later build may have added others.
        const auto events = named.events();
        const auto converted_events = converted.history.events();
        const auto expected = base::split(lines, '\n');
        QCOMPARE(events.size(), 28U);
        QCOMPARE(converted_events.size(), events.size());
        for (std::size_t i = 0; i < events.size(); ++i) {
            const base::JsonObject written = local::to_stored_event(events[i]);
            base::JsonObject merged = written;
            base::merge(merged, base::parse_object(expected.at(i)).value());
            QCOMPARE(base::json_text(written), base::json_text(merged));
            QCOMPARE(base::json_text(local::to_stored_event(converted_events[i])), base::json_text(written));
        }
    }
    void a_conversion_that_is_repeated_adds_no_event() {
        const HistoryFolder folder;
        std::ofstream(folder.path / "events.bin") << saved_home_file("every_event.bin");
        local::EventHistoryFile file(folder.path);
        file.replace(local::EventHistoryFile::load(folder.path).history);
        file.flush();
        QVERIFY(!exists(folder.path / "events.bin"));

        std::ofstream(folder.path / "events.bin") << saved_home_file("every_event.bin");
        QCOMPARE(folder.saved(), 28U);
    }
    void a_changed_byte_of_the_first_format_is_reported() {
        const HistoryFolder folder;
        const std::string bytes = saved_home_file("every_event.bin");
        QCOMPARE_GT(bytes.size(), 1000U);
        for (std::size_t at = 0; at < bytes.size(); at += 7) {
            std::string flipped = bytes;
            flipped[at] = static_cast<char>(~flipped[at]);
            std::ofstream(folder.path / "events.bin") << flipped;
            QCOMPARE(local::EventHistoryFile::load(folder.path).damaged.size(), 1U);
        }
    }
    void the_file_is_private_and_bounded() {
        const HistoryFolder folder;
        History history;
        local::EventHistoryFile file(folder.path);
        file.replace(history);

        for (int i = 0; i < 30; ++i) {
            file.append(history.add(topic_deleted(std::string(1'200'000, 'x'))), history);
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
        const auto on_disk = [&] { return local::EventHistoryFile::load(folder.path).history.events(); };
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
