// Replays the edge-case requests of tests/data/answers.tsv.gz against a running cluster. Each response must
// equal that of Apache Kafka 4.3.1, except for the differences listed here and in engine/FIDELITY.md.
#include "base/base64.h"
#include "interop/protocol/server_process.h"
#include "kafka/wire/api_table.h"
#include "kafka/wire/registry.h"
#include "support/test_program.h"
#include "support/vectors.h"
#include "support/wire_json.h"

#include <QFile>
#include <algorithm>
#include <map>
#include <set>

using support::Json;

namespace {

/// An intended difference: its section/case, its field path, and a quote from its line in FIDELITY.md.
struct Difference {
    std::string_view where, path, why;
};
const std::vector<Difference> listed{
    {"admin/acls-read", "", "The authorizer is always on"},
    {"resources/acl-create", "", "The authorizer is always on"},
    {"resources/acl-delete", "", "The authorizer is always on"},
    {"configs/bad-operation", "responses[0].", "IncrementalAlterConfigs with an unknown operation"},
    {"create/validate-only", "topics[0].configs[32].configSource", "unclean.leader.election.enable=false"},
    {"create/mixed", "topics[1].configs[32].configSource", "unclean.leader.election.enable=false"},
    {"produce/wrong-count", "responses[0].partitionResponses[0].errorMessage", "A rejected Produce"},
    {"produce/two-batches", "responses[0].partitionResponses[0].errorMessage", "A rejected Produce"},
    {"produce/base-offset-7", "responses[0].partitionResponses[0].errorMessage", "A rejected Produce"},
    {"produce/too-large", "responses[0].partitionResponses[0].errorMessage", "A rejected Produce"},
    {"fetch/max-timestamp-empty", "topics[0].partitions[0].",
     "ListOffsets by max timestamp of an empty partition"},
    {"groups/next-gen-join", "heartbeatIntervalMs", "group.consumer.heartbeat.interval.ms"},
    {"groups/classic-join-of-next-gen", "", "whose subscription cannot be read"},
};

/// The APIs that go to the group coordinator and to the transaction coordinator.
const std::set<std::string> group_apis{"JoinGroup",
                                       "SyncGroup",
                                       "Heartbeat",
                                       "LeaveGroup",
                                       "OffsetCommit",
                                       "OffsetFetch",
                                       "OffsetDelete",
                                       "DeleteGroups",
                                       "DescribeGroups",
                                       "ConsumerGroupHeartbeat",
                                       "ConsumerGroupDescribe"};
const std::set<std::string> transaction_apis{"InitProducerId", "AddPartitionsToTxn", "EndTxn",
                                             "DescribeTransactions"};

/// Returns the first group ID or transactional ID in a request, or an empty string.
std::string id_in(const Json& request) {
    for (const char* name : {"groupId", "groupIds", "groups", "groupsNames", "transactionalId",
                             "transactionalIds", "v3AndBelowTransactionalId"}) {
        const auto found = request.object()->find(name);
        if (found == request.object()->end() || found->second.is_null()) continue;
        const Json& first = found->second.array() ? found->second.array()->front() : found->second;
        return first.object() ? id_in(first) : *first.text();
    }
    return {};
}

struct Case {
    std::string name, api;
    std::int16_t version = 0;
    Json request, response;
};

std::vector<Case> cases() {
    std::vector<Case> all;
    for (const support::Columns& line : support::read_vectors("answers.tsv.gz")) {
        const std::size_t space = line[2].rfind(" v");

        Case one;
        one.name = line[0] + '/' + line[1];
        one.api = line[2].substr(0, space);
        one.version = static_cast<std::int16_t>(std::stoi(line[2].substr(space + 2)));
        one.request = *support::parse_json(line[3]);
        one.response = *support::parse_json(line[4]);
        all.push_back(std::move(one));
    }

    return all;
}

std::unique_ptr<wire::Message> request_named(const std::string& api) {
    for (const wire::MessageType& type : wire::message_types())
        if (type.kind == wire::MessageKind::request && type.name == api + "Request") return type.make();
    return nullptr;
}

} // namespace

class RecordedResponsesTest : public QObject {
    Q_OBJECT

private:
    std::unique_ptr<interop::ServerProcess> server_;
    std::unique_ptr<interop::Connection> broker_;
    std::map<std::string, std::string> ids_; ///< Maps a placeholder such as "T1" to its topic ID.
    std::string producer_id_ = "-1";
    std::string member_id_;
    std::map<std::string, Json> values_; ///< Values from earlier responses, by placeholder.
    std::map<int, std::unique_ptr<interop::Connection>> coordinators_;
    std::set<std::string> served_apis_;

    std::string text_of(const std::string& text) const {
        if (text.starts_with("@id:")) return ids_.at(text.substr(4));
        if (text == "@v:memberId") return member_id_;
        if (text.starts_with("@bin:")) return base::to_base64(base::as_bytes(text.substr(5)));

        if (text.starts_with("@b:")) {
            std::string description = text.substr(3);
            if (const auto at = description.find("@pid"); at != std::string::npos)
                description.replace(at, 4, producer_id_);
            return base::to_base64(interop::described_batch(description));
        }

        return text.starts_with('@') ? "RUN-" + text.substr(1) : text;
    }
    void fill_placeholders(Json& json) const {
        if (auto* text = std::get_if<std::string>(&json.value)) {
            const auto known = values_.find(*text);
            if (known != values_.end()) return static_cast<void>(json = known->second);
            *text = text_of(*text);
        }

        if (auto* array = std::get_if<Json::Array>(&json.value))
            for (Json& element : *array) fill_placeholders(element);
        if (auto* object = std::get_if<Json::Object>(&json.value))
            for (auto& [name, value] : *object) fill_placeholders(value);
    }
    std::optional<Json> call(const std::string& api, std::int16_t version, Json request) {
        fill_placeholders(request);

        const auto message = request_named(api);
        const std::string wrong = support::fill_from_json(*message, version, request);
        if (!wrong.empty()) qFatal("%s: %s", api.c_str(), wrong.c_str());

        if (api == "Produce" && request.object()->at("acks").number()->text == "0") {
            broker_->send(*message, version);
            Json none;
            none.value = std::string("NO ANSWER");
            return none;
        }

        const bool is_transaction_api = transaction_apis.contains(api);
        const std::string id = is_transaction_api || group_apis.contains(api) ? id_in(request) : "";
        if (!id.empty()) return coordinator(id, is_transaction_api ? 1 : 0).call(*message, version);

        auto response = broker_->call(*message, version);
        if (!response) broker_ = std::make_unique<interop::Connection>(server_->brokers().front());
        return response;
    }
    Json call_or_abort(const std::string& api, std::int16_t version, const std::string& request) {
        auto response = call(api, version, *support::parse_json(request));
        if (!response) qFatal("%s got no response", api.c_str());
        return *response;
    }
    interop::Connection& coordinator(const std::string& id, int type) {
        const Json found = call_or_abort("FindCoordinator", 3,
                                         R"({"key":")" + id + R"(","keyType":)" + std::to_string(type) + "}");
        const int node = std::stoi(found.object()->at("nodeId").number()->text);

        const auto& all = server_->brokers();
        const auto broker = std::ranges::find(all, node, &interop::ServerProcess::Broker::id);
        if (broker == all.end()) qFatal("%s has no coordinator", id.c_str());

        auto& connection = coordinators_[node];
        if (!connection) connection = std::make_unique<interop::Connection>(*broker);
        return *connection;
    }
    void join_a_group();
    void create(const std::string& name, int partitions, const std::string& configs = "");
    void produce(const std::string& topic, const std::string& batch);
    /// Recreates the state that preceded this case in the recorded run.
    void prepare(const std::string& section, const std::string& name);
    bool is_listed(const std::string& name, const std::string& place, std::set<std::size_t>& used) const;

private slots:
    void initTestCase();
    void every_response_matches_kafka();
    void every_listed_difference_is_explained_in_fidelity();
    void cleanupTestCase();
};

void RecordedResponsesTest::create(const std::string& name, int partitions, const std::string& configs) {
    // The first broker leads every partition, so that one connection reaches all leaders. Every broker has a
    // replica, as in the recorded run.
    std::string brokers;
    for (const auto& broker : server_->brokers())
        brokers += (brokers.empty() ? "" : ",") + std::to_string(broker.id);

    std::string assignments;
    for (int index = 0; index < partitions; ++index) {
        assignments += (index != 0 ? "," : "") + std::string(R"({"partitionIndex":)") +
                       std::to_string(index) + R"(,"brokerIds":[)" + brokers + "]}";
    }

    const Json response = call_or_abort("CreateTopics", 7,
                                        R"({"timeoutMs":5000,"topics":[{"name":"@)" + name +
                                            R"(","numPartitions":-1,"replicationFactor":-1,"assignments":[)" +
                                            assignments + R"(],"configs":[)" + configs + "]}]}");
    const Json::Object& topic = *response.object()->at("topics").array()->front().object();
    QCOMPARE(topic.at("errorCode").number()->text, std::string("0"));
    ids_[name] = *topic.at("topicId").text();
}

void RecordedResponsesTest::produce(const std::string& topic, const std::string& batch) {
    const Json response =
        call_or_abort("Produce", 9,
                      R"({"acks":-1,"timeoutMs":5000,"topicData":[{"name":"@)" + topic +
                          R"(","partitionData":[{"index":0,"records":"@b:)" + batch + R"("}]}]})");
    const Json& partition =
        response.object()->at("responses").array()->front().object()->at("partitionResponses");
    QCOMPARE(partition.array()->front().object()->at("errorCode").number()->text, std::string("0"));
}

void RecordedResponsesTest::initTestCase() {
    server_ = std::make_unique<interop::ServerProcess>(
        QStringList{QStringLiteral("--preset"), QStringLiteral("ha")});
    broker_ = std::make_unique<interop::Connection>(server_->brokers().front());

    const Json versions = call_or_abort("ApiVersions", 0, "{}");
    for (const Json& row : *versions.object()->at("apiKeys").array()) {
        served_apis_.insert(std::string(
            wire::api_name(static_cast<std::int16_t>(std::stoi(row.object()->at("apiKey").number()->text)))));
    }
    served_apis_.insert({"GetTelemetrySubscriptions", "PushTelemetry"}); // Served but not advertised.

    create("T1", 3);
    create("T2", 1, R"({"name":"cleanup.policy","value":"compact"})");
    create("T3", 1);
    create("T4", 1, R"({"name":"max.message.bytes","value":"2000"})");
    create("T5", 1, R"({"name":"message.timestamp.type","value":"LogAppendTime"})");
    create("T6", 2);
    create("TDEL", 1);
}

void RecordedResponsesTest::join_a_group() {
    const auto join = [this] {
        return call_or_abort(
            "JoinGroup", 5,
            R"({"groupId":"@G2","sessionTimeoutMs":10000,"rebalanceTimeoutMs":10000,"memberId":")" +
                member_id_ + R"(","groupInstanceId":null,"protocolType":"consumer",)" +
                R"("protocols":[{"name":"range","metadata":"@bin:m"}]})");
    };

    member_id_ = *join().object()->at("memberId").text();
    QCOMPARE(join().object()->at("generationId").number()->text, std::string("1"));
}

void RecordedResponsesTest::prepare(const std::string& section, const std::string& name) {
    if (name == "delete/again")
        call_or_abort("DeleteTopics", 4, R"({"timeoutMs":5000,"topicNames":["@TDEL"]})");

    if (section == "produce") {
        const Json given =
            call_or_abort("InitProducerId", 4, R"({"transactionalId":null,"transactionTimeoutMs":60000})");
        producer_id_ = given.object()->at("producerId").number()->text;
        produce("T3", "n=2,pid=@pid,seq=0");
        produce("T3", "n=2,pid=@pid,seq=2");
    }

    if (section == "fetch") produce("T1", "n=11"); // The acks-0 case wrote one more record.
    if (name == "admin/scram-delete") {
        call_or_abort("AlterUserScramCredentials", 0,
                      R"({"deletions":[],"upsertions":[{"name":"probe-u","mechanism":1,"iterations":4096,)"
                      R"("salt":"@bin:salt","saltedPassword":"@bin:salted"}]})");
    }

    if (name == "groups/heartbeat-before-sync") join_a_group();
    if (name == "groups/commit-old-generation") {
        call_or_abort("SyncGroup", 3,
                      R"({"groupId":"@G2","generationId":1,"memberId":"@v:memberId","groupInstanceId":null,)"
                      R"("assignments":[{"memberId":"@v:memberId","assignment":"@bin:a"}]})");
        call_or_abort("OffsetCommit", 7,
                      R"({"groupId":"@G2","generationIdOrMemberEpoch":1,"memberId":"@v:memberId",)"
                      R"("groupInstanceId":null,"topics":[{"name":"@T1","partitions":[{"partitionIndex":0,)"
                      R"("committedOffset":5,"committedLeaderEpoch":0,"committedMetadata":"hello"}]}]})");
    }
}

bool RecordedResponsesTest::is_listed(const std::string& name, const std::string& place,
                                      std::set<std::size_t>& used) const {
    for (std::size_t i = 0; i < listed.size(); ++i) {
        if (name != listed[i].where || !place.starts_with(listed[i].path)) continue;
        used.insert(i);
        return true;
    }
    return false;
}

void RecordedResponsesTest::every_response_matches_kafka() {
    std::set<std::string> begun, skipped;
    std::set<std::size_t> used;
    int compared = 0, wrong = 0;

    for (const Case& one : cases()) {
        if (!served_apis_.contains(one.api)) {
            skipped.insert(one.name + " (" + one.api + ")");
            continue;
        }

        const std::string section = one.name.substr(0, one.name.find('/'));
        prepare(begun.insert(section).second ? section : "", one.name);
        const auto response = call(one.api, one.version, one.request);
        if (one.name == "transactions/init") {
            for (const char* name : {"producerId", "producerEpoch"})
                values_["@v:" + std::string(name)] = response->object()->at(name);
        }

        ++compared;
        const auto found_differences =
            response ? interop::differences(one.response, *response)
                     : std::vector<std::string>{"no response, the connection is closed"};
        for (const std::string& place : found_differences) {
            if (is_listed(one.name, place, used)) continue;
            ++wrong;
            qWarning("%s %s v%d: %s", one.name.c_str(), one.api.c_str(), one.version, place.c_str());
        }
    }

    for (const std::string& name : skipped) qInfo("not served yet: %s", name.c_str());
    qInfo("%d responses compared, %zu not served yet", compared, skipped.size());

    QCOMPARE_GT(compared, 60);
    QCOMPARE(wrong, 0);
    for (std::size_t i = 0; i < listed.size(); ++i)
        QVERIFY2(used.contains(i), std::string(listed[i].where).append(" no longer differs").c_str());
}

void RecordedResponsesTest::every_listed_difference_is_explained_in_fidelity() {
    QFile file(QStringLiteral(RIPARIUM_TEST_DATA "/../../engine/FIDELITY.md"));
    QVERIFY(file.open(QIODevice::ReadOnly));
    const QByteArray text = file.readAll();
    for (const Difference& one : listed) QVERIFY2(text.contains(one.why.data()), one.where.data());
}

void RecordedResponsesTest::cleanupTestCase() {
    coordinators_.clear();
    broker_.reset();
    server_.reset();
}

RIPARIUM_TEST(RecordedResponsesTest)
#include "recorded_responses_test.moc"
