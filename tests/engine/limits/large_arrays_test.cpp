// Every array field of every API that a broker or a controller serves is made large, with distinct and with
// repeated elements, for a client with all rights and for one with none. The CPU time must grow linearly, and
// the request must keep the limits of decision 0051. RIPARIUM_FULL_SIZE=1 uses the largest arrays that are
// accepted.
#ifndef Q_MOC_RUN
#include "array_grower.h"
#include "base/base64.h"
#include "engine/broker/access_rows.h"
#include "kafka/broker/api_handlers.h"
#include "kafka/controller/api_handlers.h"
#include "kafka/node/request_limits.h"
#include "kafka/records/builder.h"
#include "kafka/wire/api_table.h"
#include "kafka/wire/json.h"
#include "kafka/wire/messages/groups/groups.h"
#include "kafka/wire/registry.h"
#include "measured_rig.h"
#include "support/wire_json.h"
#endif

#include <set>

using namespace test_support;

namespace {

const bool full_size = qEnvironmentVariableIsSet("RIPARIUM_FULL_SIZE");
#ifdef __SANITIZE_THREAD__
constexpr std::size_t default_array_size = 1000; // TSan measures no costs, and is over 30 times slower.
#else
constexpr std::size_t default_array_size = 10'000;
#endif

struct Sample {
    std::int16_t key;
    wire::Versions versions;
    std::string_view json;
    std::int32_t node = 1; ///< The node that gets the request.
};

/// APIs that return a large response entry for a short name. Their cost is bounded by the response size
/// limit, not by the request size, and they close the connection at that limit.
const std::set<std::string_view> apis_with_large_rows{"Metadata",          "OffsetFetch",
                                                      "DescribeGroups",    "DescribeConfigs",
                                                      "DescribeProducers", "DescribeShareGroupOffsets"};

/// The requests of access_rows.h are the samples. These replace the ones that stop at the first check.
/// "@n" is a new number in each request, and "@batch" is a record batch.
// clang-format off
constexpr Sample deeper_samples[] = {
    {0, {3, 12},
     R"({"acks":-1,"timeoutMs":60000,)"
     R"("topicData":[{"name":"orders","partitionData":[{"index":0,"records":"@batch"}]}]})"},
    {0, {13, 13},
     R"({"acks":1,"timeoutMs":60000,)"
     R"("topicData":[{"topicId":"@id","partitionData":[{"index":0,"records":"@batch"}]}]})"},
    {2, {1, 11},
     R"({"replicaId":-1,"topics":[{"name":"orders","partitions":[{"partitionIndex":0,"timestamp":1}]}]})"},
    {8, {2, 9}, R"({"groupId":"g@n","topics":[{"name":"orders","partitions":[{"partitionIndex":0}]}]})"},
    {8, {10, 10}, R"({"groupId":"g@n","topics":[{"topicId":"@id","partitions":[{"partitionIndex":0}]}]})"},
    {11, {0, 3},
     R"({"groupId":"g@n","sessionTimeoutMs":600000,"protocolType":"consumer",)"
     R"("protocols":[{"name":"range"}]})"},
    {19, {2, 7},
     R"({"topics":[{"name":"new","numPartitions":1,"replicationFactor":1,)"
     R"("configs":[{"name":"retention.ms","value":"1"}]}],"validateOnly":true})"},
    {19, {2, 7},
     R"({"topics":[{"name":"new","numPartitions":-1,"replicationFactor":-1,)"
     R"("assignments":[{"partitionIndex":0,"brokerIds":[1]}]}],"validateOnly":true})"},
    {27, {1, 2}, R"({"markers":[{"producerId":7,"topics":[{"name":"orders","partitionIndexes":[0]}]}]})"},
    {30, {1, 3},
     R"({"creations":[{"resourceType":2,"resourceName":"acl@n-","resourcePatternType":3,)"
     R"("principal":"User:a","host":"*","operation":3,"permissionType":3}]})"},
    {31, {1, 3},
     R"({"filters":[{"resourceTypeFilter":1,"resourceNameFilter":null,"patternTypeFilter":1,)"
     R"("principalFilter":"User:b","hostFilter":null,"operation":1,"permissionType":1}]})"},
    {33, {0, 2},
     R"({"resources":[{"resourceType":2,"resourceName":"orders",)"
     R"("configs":[{"name":"retention.ms","value":"1"}]}],"validateOnly":true})"},
    {44, {0, 1},
     R"({"resources":[{"resourceType":32,"resourceName":"billing",)"
     R"("configs":[{"name":"consumer.session.timeout.ms","value":"50000"}]}],"validateOnly":true})"},
    {45, {0, 1}, R"({"topics":[{"name":"orders","partitions":[{"partitionIndex":0,"replicas":[1]}]}]})"},
    {46, {0, 0}, R"({"topics":[{"name":"orders","partitionIndexes":[0]}]})"},
    {49, {0, 1},
     R"({"entries":[{"entity":[{"entityType":"user","entityName":"a"}],)"
     R"("ops":[{"key":"producer_byte_rate","value":1000}]}],"validateOnly":true})"},
    {68, {0, 1},
     R"({"groupId":"g@n","memberId":"m","memberEpoch":0,"rebalanceTimeoutMs":1000,)"
     R"("subscribedTopicNames":["other"],"topicPartitions":[]})"},
    {76, {1, 1}, R"({"groupId":"g@n","memberId":"m","memberEpoch":0,"subscribedTopicNames":["other"]})"},
    {88, {0, 0},
     R"({"groupId":"g@n","memberId":"m","memberEpoch":0,"rebalanceTimeoutMs":1000,"activeTasks":[],)"
     R"("standbyTasks":[],"warmupTasks":[],)"
     R"("topology":{"subtopologies":[{"subtopologyId":"0","sourceTopics":["other"]}]}})"},
};
// clang-format on

std::vector<Sample> samples_of(std::int16_t key) {
    std::vector<Sample> samples;
    for (const Sample& sample : deeper_samples)
        if (sample.key == key) samples.push_back(sample);
    if (!samples.empty()) return samples;
    for (const AccessRow& row : broker_rows)
        if (row.key == key) samples.push_back({key, row.versions, row.json});
    return samples;
}

std::vector<Sample> controller_samples_of(std::int16_t key) {
    std::vector<Sample> samples;
    for (const AccessRow& row : controller_rows())
        if (row.key == key) samples.push_back({key, row.versions, row.json});
    if (samples.empty()) samples = samples_of(key);
    for (Sample& sample : samples) sample.node = NodeFixture::controller_id;
    return samples;
}

class LargeArrayFixture : public RequestCostFixture {
public:
    explicit LargeArrayFixture(bool allowed)
        : RequestCostFixture(Settings{{"allow.everyone.if.no.acl.found", allowed ? "true" : "false"}}) {}

    /// Creates state that makes a short name expensive: a large topic, and a group with much metadata.
    void prepare() {
        create_topic("orders", full_size ? 10'000 : 50);
        topic_id_ = on_loop([this] { return broker(1).topic_id("orders"); }).text();

        QTRY_VERIFY(succeeds(8, 8,
                             fmt::format(R"({{"groupId":"billing","topics":[{{"name":"orders","partitions":)"
                                         R"([{{"partitionIndex":0,"committedMetadata":"{}"}}]}}]}})",
                                         std::string(4000, 'm'))));
        QTRY_VERIFY(succeeds(22, 4, R"({"transactionalId":"tx","transactionTimeoutMs":60000})"));
        QTRY_VERIFY(succeeds(
            83, 0, R"({"groupId":"billing","topics":[{"topicId":"@id","partitions":[{"partition":0}]}]})"));

        wire::JoinGroupRequest join;
        join.group_id = "billing";
        join.session_timeout_ms = join.rebalance_timeout_ms = 1'800'000;
        join.protocol_type = "connect";
        join.protocols.emplace_back().name = "default";
        join.protocols[0].metadata.resize(500'000);

        wire::JoinGroupResponse joined;
        QVERIFY(call(1, join, joined, 3));
        QVERIFY(succeeds(14, 2,
                         fmt::format(R"({{"groupId":"billing","generationId":{},"memberId":"{}"}})",
                                     joined.generation_id, joined.member_id)));
    }

    /// Returns the limit violations for one array field, or an empty result if there are none.
    std::string check(const Sample& sample, const std::string& path, bool distinct) {
        const std::size_t limit = node::request_limits(sample.key).max_elements - 10;
        const std::size_t large = full_size ? limit : std::min(limit, default_array_size);
        const bool large_rows = apis_with_large_rows.contains(wire::api_name(sample.key));
        // The controller rejects more than 10,000 changes, so the cost of its APIs does not grow beyond that.
        const bool capped = limit <= 50'000;
        const double share =
            large_rows || capped ? 1 : static_cast<double>(large) / static_cast<double>(limit);

        std::string problem;
        // Work left over from earlier requests can fall into a measurement, so only a repeated failure
        // counts.
        for (int attempt = 0; attempt < 3; ++attempt) {
            const RequestCost quarter = cost_of(sample, {path, large / 4, distinct});
            RequestCost whole = cost_of(sample, {path, large, distinct});
            if (whole.longest_turn_ms > 100) {
                qInfo("%s, %s: longest turn %.0f ms", path.c_str(), distinct ? "distinct" : "repeated",
                      whole.longest_turn_ms);
            }

            // Absolute times depend on the machine, so the default run checks only how the time grows.
            if (!full_size) whole.longest_turn_ms = 0;
            problem = whole.violation(share);
            // Four times the elements take four times as long when the work is linear, and 16 times when
            // quadratic.
            if (resource_usage_is_meaningful && whole.cpu_ms > 9 * quarter.cpu_ms + 40)
                problem = fmt::format("the time grew from {:.0f} to {:.0f} ms", quarter.cpu_ms, whole.cpu_ms);
            if (resource_usage_is_meaningful && whole.memory_mb > 9 * quarter.memory_mb + 40)
                problem = fmt::format("the memory grew from {} to {} MB", quarter.memory_mb, whole.memory_mb);

            // The controller closes a Fetch or FetchSnapshot that is not for the metadata partition alone.
            const bool raft = sample.node == controller_id && wire::api_name(sample.key).starts_with("Fetch");
            const bool may_close = raft || (large_rows && (full_size || !distinct));
            if (!may_close && whole.responses.empty()) problem = "there was no response";
            if (problem.empty()) return {};
        }

        return fmt::format("v{} {}, {}: {}\n", sample.versions.max, path, distinct ? "distinct" : "repeated",
                           problem);
    }

private:
    std::unique_ptr<wire::Message> request_of(std::int16_t key, std::int16_t version, std::string json) {
        records::BatchBuilder batch;
        batch.add(1000, std::nullopt, base::as_bytes("value"));

        const std::pair<std::string_view, std::string> marks[] = {
            {"@id", topic_id_},
            {"@v", "0"},
            {"@n", std::to_string(++requests_)},
            {"@batch", base::to_base64(std::move(batch).build().bytes())}};
        for (const auto& [mark, value] : marks) {
            if (const auto at = json.find(mark); at != std::string::npos)
                json.replace(at, mark.size(), value);
        }

        auto request = wire::make_request(key);
        if (const std::string error = support::fill_from_json(*request, version, json); !error.empty())
            qFatal("%s: %s", json.c_str(), error.c_str());
        return request;
    }

    bool succeeds(std::int16_t key, std::int16_t version, const std::string& json) {
        const auto response = wire::make_response(key);
        return call(1, *request_of(key, version, json), *response, version) &&
               wire::to_json(*response, version).find("\"errorCode\":0") != std::string::npos;
    }

    RequestCost cost_of(const Sample& sample, ArrayGrower::Goal goal) {
        const std::int16_t version = sample.versions.max;
        auto request = request_of(sample.key, version, std::string(sample.json));
        ArrayGrower grower(version, version >= request->info().flexible_since, std::move(goal));
        request->fields(grower);
        const auto frame = frame_of(*request, version);
        request.reset();
        return measure(frame, 1, sample.node);
    }

    std::string topic_id_ = base::Uuid().text();
    int requests_ = 0;
};

} // namespace

class LargeArraysTest : public QObject {
    Q_OBJECT
    std::optional<LargeArrayFixture> allowed_, denied_;

private slots:
    void initTestCase() {
        allowed_.emplace(true).prepare();
        denied_.emplace(false);
        QTRY_VERIFY(denied_->ready());
    }
    void cleanupTestCase() {
        denied_.reset();
        allowed_.reset();
    }

    void every_array_costs_linear_time_and_bounded_memory_data() {
        QTest::addColumn<std::int16_t>("key");
        QTest::addColumn<bool>("to_controller");
        for (const auto& api : broker::broker_apis())
            QTest::newRow(std::string(wire::api_name(api.key)).c_str()) << api.key << false;
        for (const auto& api : controller::controller_apis())
            QTest::newRow(fmt::format("controller {}", wire::api_name(api.key)).c_str()) << api.key << true;
    }
    void every_array_costs_linear_time_and_bounded_memory() {
        QFETCH(std::int16_t, key);
        QFETCH(bool, to_controller);

        const std::vector<Sample> samples = to_controller ? controller_samples_of(key) : samples_of(key);
        QVERIFY(!samples.empty());

        std::string problems;
        for (const Sample& sample : samples) {
            const auto blank = wire::make_request(key);
            ArrayFinder finder(sample.versions.max, sample.versions.max >= blank->info().flexible_since);
            blank->fields(finder);

            for (const std::string& path : finder.paths) {
                problems += allowed_->check(sample, path, true);
                problems += allowed_->check(sample, path, false);
                if (const std::string problem = denied_->check(sample, path, true); !problem.empty())
                    problems += "without rights: " + problem;
            }
        }

        VERIFY_EMPTY(problems);
    }
};

RIPARIUM_TEST(LargeArraysTest)
#include "large_arrays_test.moc"
