// Tests DescribeLogDirs and cordoned.log.dirs (KIP-1066).
#ifndef Q_MOC_RUN
#include "kafka/wire/messages/admin/log_dirs.h"
#include "kafka/wire/messages/replica_dirs.h"
#include "support/node_rig.h"
#include "support/test_program.h"
#endif

#include <QTest>

using kafka::ErrorCode;
using test_support::NodeFixture;

namespace {

constexpr int log_dirs_timeout_ms = 20'000;

struct LogDirsFixture : NodeFixture {
    LogDirsFixture() : NodeFixture(1, {{"min.insync.replicas", "1"}}) {}

    /// Describes the broker's only log directory. Returns std::nullopt if the request fails.
    std::optional<wire::DescribeLogDirsResponse::DescribeLogDirsResult> described() {
        wire::DescribeLogDirsResponse response;
        if (!call(1, wire::DescribeLogDirsRequest(), response, 5) || response.results.size() != 1)
            return std::nullopt;
        return response.results[0];
    }
    bool cordoned() {
        const auto dir = described();
        return dir && dir->is_cordoned;
    }
    base::Result<> cordon(const char* folders) {
        return run(client().alter_broker_config(1, {{"cordoned.log.dirs", folders}}));
    }
    ErrorCode create(const std::string& name) {
        client::NewTopic topic;
        topic.name = name;
        topic.partitions = 2;
        topic.replication_factor = 1;
        const auto created = run(client().create_topic(topic));
        return created ? ErrorCode::none : created.error().code;
    }
    ErrorCode move_to(const std::string& path) {
        wire::AlterReplicaLogDirsRequest request;
        auto& dir = request.dirs.emplace_back();
        dir.path = path;
        auto& topic = dir.topics.emplace_back();
        topic.name = "orders";
        topic.partitions = {0};

        wire::AlterReplicaLogDirsResponse response;
        if (!call(1, request, response, 2)) return ErrorCode::network_exception;
        return static_cast<ErrorCode>(response.results.at(0).partitions.at(0).error_code);
    }
};

} // namespace

class LogDirsTest : public QObject {
    Q_OBJECT
private slots:
    void describe_log_dirs_returns_partitions_and_disk_usage() {
        LogDirsFixture rig;
        QTRY_VERIFY_WITH_TIMEOUT(rig.ready(), log_dirs_timeout_ms);
        QCOMPARE(rig.create("orders"), ErrorCode::none);

        const auto partitions = [&] {
            const auto dir = rig.described();
            return dir && dir->topics.size() == 1 ? dir->topics[0].partitions.size() : 0;
        };
        QTRY_COMPARE_WITH_TIMEOUT(partitions(), std::size_t{2}, log_dirs_timeout_ms);

        const auto dir = rig.described();
        QVERIFY(dir);
        QCOMPARE(dir->error_code, std::int16_t{0});
        QCOMPARE(dir->log_dir, rig.config(1).folder.string());
        QCOMPARE_GE(dir->total_bytes, dir->usable_bytes);
        QCOMPARE_GT(dir->usable_bytes, 0);
        QVERIFY(!dir->is_cordoned);
    }

    void other_files_of_the_host_use_none_of_a_volume() {
        constexpr std::int64_t small = 100'000'000, larger_than_host = std::int64_t{1} << 60;
        LogDirsFixture rig;
        QTRY_VERIFY_WITH_TIMEOUT(rig.ready(), log_dirs_timeout_ms);

        for (const std::int64_t size : {small, larger_than_host}) {
            rig.config(1).volumes->set_size(base::BrokerId(1), size);
            const auto dir = rig.described();
            QVERIFY(dir);
            QCOMPARE(dir->usable_bytes, dir->total_bytes);
            QCOMPARE(dir->total_bytes == size, size == small);
        }
    }

    void a_cordoned_directory_is_reported_and_gets_no_new_partitions() {
        LogDirsFixture rig;
        QTRY_VERIFY_WITH_TIMEOUT(rig.ready(), log_dirs_timeout_ms);
        QCOMPARE(rig.create("orders"), ErrorCode::none);

        const std::string folder = rig.config(1).folder.string();
        QTRY_COMPARE_WITH_TIMEOUT(rig.move_to(folder), ErrorCode::none, log_dirs_timeout_ms);

        QVERIFY(rig.cordon("*"));
        QTRY_VERIFY_WITH_TIMEOUT(rig.cordoned(), log_dirs_timeout_ms);
        QCOMPARE(rig.move_to(folder), ErrorCode::invalid_replica_assignment);

        // The controller learns of the change with the next heartbeat. Each attempt uses a new topic name.
        int attempts = 0;
        const auto create_another = [&] { return rig.create("late-" + std::to_string(++attempts)); };
        QTRY_COMPARE_WITH_TIMEOUT(create_another(), ErrorCode::invalid_replication_factor,
                                  log_dirs_timeout_ms);

        QVERIFY(rig.cordon(""));
        QTRY_COMPARE_WITH_TIMEOUT(create_another(), ErrorCode::none, log_dirs_timeout_ms);
    }
};

RIPARIUM_TEST(LogDirsTest)
#include "log_dirs_test.moc"
