#pragma once
// One partition of `__consumer_offsets` with its coordinator. Appends are committed immediately or when the
// test calls settle(). fail_over() starts a new coordinator from the committed records.

#include "engine/groups/consumer_client.h"
#include "engine/groups/fake_topics.h"
#include "engine/groups/request_params.h"
#include "engine/groups/response_error.h"
#include "kafka/groups/coordinator.h"
#include "support/checks.h"

#include <QTest>

#include <algorithm>
#include <deque>
#include <iterator>
#include <memory>
#include <optional>

namespace test_support {

using std::chrono::milliseconds;
using std::chrono::seconds;

class GroupFixture {
public:
    using Bytes = std::vector<base::Byte>;
    using JoinParams = test_support::JoinParams;
    using CommitParams = test_support::CommitParams;

    explicit GroupFixture(groups::Settings settings = without_delay()) : settings_(std::move(settings)) {
        topics.make("t", 4);
        topics.make("other", 4);
        fail_over();
    }

    static groups::Settings without_delay() {
        groups::Settings settings;
        settings.initial_rebalance_delay = {};
        settings.consumer_assignment_interval_ms = 0;
        return settings;
    }

    FakeTopics topics;

    // ---- Time and the log
    groups::Now now{base::Instant(std::chrono::hours(1)), 1'700'000'000'000};
    std::map<std::string, groups::TopicAccess> topic_access; ///< By member id. The default allows all topics.
    bool auto_commit_appends = true;

    void wait(base::Duration time) {
        const base::Instant end = now.instant + time;
        while (true) { // Like the broker, tick at each deadline that the coordinator requests.
            const base::Instant next = std::min(end, std::max(coordinator->next_deadline(), now.instant));
            pass(next - now.instant);
            coordinator->tick(now);
            perform();

            QCOMPARE_GT(coordinator->next_deadline(), now.instant); // A tick leaves nothing for now.
            if (now.instant >= end) return;
        }
    }
    /// Completes all pending appends with `code`. They are committed only if it is NONE.
    void settle(kafka::ErrorCode code = kafka::ErrorCode::none) {
        while (!appended_.empty()) {
            groups::Append next = std::move(appended_.front());
            appended_.pop_front();
            if (code == kafka::ErrorCode::none)
                for (auto& record : next.records) log.push_back({std::move(record), next.transaction});
            coordinator->stored(now, next.id, code);
            collect_ready();
        }
    }
    /// Replaces the coordinator with a new one that has replayed the log.
    void fail_over() {
        if (coordinator) coordinator->resign(), collect_ready();
        appended_.clear();

        coordinator = std::make_unique<groups::Coordinator>(settings_, topics);
        for (const auto& [record, transaction] : log) {
            std::optional<base::Bytes> value;
            if (record.value) value = base::Bytes(*record.value);
            std::optional<std::int64_t> producer;
            if (transaction) producer = transaction->id;
            QVERIFY(coordinator->replay(record.key, value, producer));
        }

        coordinator->loaded(now);
        perform();
    }
    void fail_over(groups::Settings settings) {
        settings_ = std::move(settings);
        fail_over();
    }
    std::size_t pending_appends() const { return appended_.size(); }
    void perform() {
        collect_ready();
        if (auto_commit_appends) settle();
    }

    // ---- Requests. Each returns the token of its response.
    groups::Token join(const JoinParams& joining) {
        const groups::Caller caller = from(joining.client, joining.version);
        coordinator->join(now, caller, join_request_of(joining));
        perform();
        return caller.token;
    }
    /// Joins as a dynamic member does: the first request gets a member ID and the second one uses it.
    groups::Token join_dynamic(JoinParams joining = {}) {
        const auto first = response_to<wire::JoinGroupResponse>(join(joining));
        joining.member = first ? first->member_id : "?";
        return join(joining);
    }
    /// `parts` is the leader's assignment, as pairs of member ID and assignment bytes.
    groups::Token sync(const wire::JoinGroupResponse& joined,
                       const std::vector<std::pair<std::string, std::string>>& parts = {},
                       const std::string& group = "orders") {
        wire::SyncGroupRequest request;
        request.group_id = group;
        request.generation_id = joined.generation_id;
        request.member_id = joined.member_id;
        for (const auto& [member, part] : parts) {
            auto& assignment = request.assignments.emplace_back();
            assignment.member_id = member;
            assignment.assignment = bytes(part);
        }

        return send_sync(request);
    }
    /// Sends a SyncGroup that names the protocol (KIP-559).
    kafka::ErrorCode sync_with_protocol(const wire::JoinGroupResponse& joined, const char* type,
                                        const char* name) {
        auto request = request_of<wire::SyncGroupRequest>(joined.member_id, joined.generation_id);
        request.protocol_type = type;
        request.protocol_name = name;
        return error_of(send_sync(request));
    }
    template <class Request>
    static Request request_of(const std::string& member, std::int32_t generation,
                              std::optional<std::string> instance = {}) {
        Request request;
        request.group_id = "orders";
        request.generation_id = generation;
        request.member_id = member;
        request.group_instance_id = std::move(instance);
        return request;
    }
    groups::Token send_sync(const wire::SyncGroupRequest& request) {
        const groups::Caller caller = from("app", 5);
        coordinator->sync(now, caller, request);
        perform();
        return caller.token;
    }
    kafka::ErrorCode heartbeat(const wire::JoinGroupResponse& joined,
                               std::optional<std::string> instance = {}) {
        const auto request =
            request_of<wire::HeartbeatRequest>(joined.member_id, joined.generation_id, std::move(instance));
        const auto code = coordinator->heartbeat(now, request);
        perform();
        return code;
    }
    kafka::ErrorCode leave(const std::string& member, std::optional<std::string> instance = {}) {
        groups::Coordinator::Leaving leaving(1);
        leaving[0].member_id = member;
        leaving[0].group_instance_id = std::move(instance);
        const auto answers = coordinator->leave(now, "orders", leaving);
        perform();
        return static_cast<kafka::ErrorCode>(answers.at(0).error_code);
    }
    groups::Token commit(std::int64_t offset, const CommitParams& params = {}) {
        const groups::Caller caller = from("app", params.version);
        coordinator->commit(now, caller, commit_request_of(offset, params), params.transaction);
        perform();
        return caller.token;
    }
    groups::Token delete_group() {
        coordinator->delete_group(now, next_token(), "orders");
        perform();
        return token_;
    }
    groups::Token delete_offset(const std::string& topic, std::int32_t partition = 0) {
        wire::OffsetDeleteRequest request;
        request.group_id = "orders";
        request.topics.emplace_back().name = topic;
        request.topics[0].partitions.emplace_back().partition_index = partition;
        coordinator->delete_offsets(now, next_token(), request);
        perform();
        return token_;
    }
    std::int64_t committed(const std::string& topic = "t", std::int32_t partition = 0,
                           const std::string& group = "orders") {
        return coordinator->offsets(group, {{fetch_request_for(topic, partition)}})
            .at(0)
            .partitions.at(0)
            .committed_offset;
    }
    static wire::OffsetFetchRequest::OffsetFetchRequestTopics fetch_request_for(const std::string& topic,
                                                                                std::int32_t partition) {
        wire::OffsetFetchRequest::OffsetFetchRequestTopics fetch_topic;
        fetch_topic.name = topic;
        fetch_topic.partition_indexes = {partition};
        return fetch_topic;
    }
    std::string state(const std::string& group = "orders") {
        const auto consumers = coordinator->describe_consumers(group);
        return consumers.error_code == 0 ? consumers.group_state : coordinator->describe(group).group_state;
    }

    // ---- The consumer protocol
    groups::Token ask(const groups::ConsumerHeartbeat& request, std::int16_t version = 1) {
        groups::Caller caller = from("app", version);
        caller.access = topic_access[request.member_id];
        coordinator->consumer_heartbeat(now, caller, request);
        perform();
        return caller.token;
    }
    groups::Token ask(const HeartbeatParams& params) { return ask(params, 1); }
    /// Sends the client's heartbeat and applies the immediate response.
    kafka::ErrorCode send_heartbeat(ConsumerClient& client) {
        const auto response = response_to<groups::ConsumerHeartbeatResponse>(ask(client.request()));
        if (!response) return kafka::ErrorCode::request_timed_out;
        client.take(*response);
        return client.last;
    }
    /// Sends heartbeats from all clients until their assignments have converged.
    void settle_members(std::vector<ConsumerClient*> clients) {
        for (int i = 0; i < 5; ++i)
            for (ConsumerClient* client : clients) (void)send_heartbeat(*client);
        QCOMPARE(state(), std::string("Stable"));
    }

    // ---- Responses
    bool is_pending(groups::Token token) const { return !responses_.contains(token); }
    kafka::ErrorCode error_of(groups::Token token) const { return error_in(responses_.at(token)); }
    template <class Response>
    std::optional<Response> response_to(groups::Token token) {
        const auto found = responses_.find(token);
        if (found == responses_.end()) return std::nullopt;
        return std::get<Response>(found->second);
    }
    std::optional<wire::JoinGroupResponse> joined(groups::Token token) {
        return response_to<wire::JoinGroupResponse>(token);
    }
    /// The assignment in a SyncGroup response, a negated error code such as "-25", or "waits" while pending.
    std::string part(groups::Token token) {
        const auto response = response_to<wire::SyncGroupResponse>(token);
        if (!response) return "waits";
        if (response->error_code != 0) return std::to_string(-response->error_code);
        return {response->assignment.begin(), response->assignment.end()};
    }
    /// The error code of a commit's only partition, or -1 while the commit is pending.
    int commit_code(groups::Token token) {
        const auto response = response_to<wire::OffsetCommitResponse>(token);
        return response ? response->topics.at(0).partitions.at(0).error_code : -1;
    }

    static Bytes bytes(const std::string& text) { return {text.begin(), text.end()}; }
    groups::Token next_token() { return ++token_; }

    std::unique_ptr<groups::Coordinator> coordinator;
    struct Logged {
        records::KeyValue record;
        std::optional<groups::Producer> transaction;
    };
    std::vector<Logged> log;                   ///< Committed records.
    std::vector<groups::Rebalance> rebalances; ///< Reported so far.
    std::vector<groups::LoadedGroup> taken_over;

private:
    groups::Caller from(const std::string& client, std::int16_t version) {
        groups::Caller caller;
        caller.token = next_token();
        caller.version = version;
        caller.client_id = client;
        caller.client_host = "/127.0.0.1";
        caller.new_id = std::to_string(caller.token);
        return caller;
    }
    void pass(base::Duration time) {
        now.instant += time;
        now.wall += std::chrono::duration_cast<milliseconds>(time).count();
    }
    void collect_ready() {
        groups::Ready ready = coordinator->take_ready();
        for (auto& append : ready.append) {
            QVERIFY2(!append.records.empty(), "a batch has records");
            appended_.push_back(std::move(append));
        }

        std::ranges::move(ready.rebalances, std::back_inserter(rebalances));
        std::ranges::move(ready.taken_over, std::back_inserter(taken_over));
        for (auto& answered : ready.responses) {
            QVERIFY2(!responses_.contains(answered.token), "each request is answered once");
            responses_.emplace(answered.token, std::move(answered.response));
        }
    }

    groups::Settings settings_;
    std::deque<groups::Append> appended_;
    std::map<groups::Token, groups::CoordinatorResponse> responses_;
    groups::Token token_ = 0;
};

} // namespace test_support
