#pragma once
// The coordinator of share groups (KIP-932), and a model of a share consumer.

#include "engine/groups/fake_topics.h"
#include "engine/groups/response_error.h"
#include "kafka/groups/share/share_groups.h"
#include "support/checks.h"

#include <QTest>

#include <map>

namespace test_support {

using kafka::ErrorCode;
using std::chrono::milliseconds;

/// The fields of a heartbeat, for brace initialization.
struct ShareHeartbeatParams {
    std::string group_id;
    std::string member_id;
    std::int32_t member_epoch = 0;
    std::optional<std::string> rack_id;
    std::optional<std::vector<std::string>> subscribed_topic_names;

    operator groups::ShareHeartbeat() const {
        groups::ShareHeartbeat request;
        request.group_id = group_id;
        request.member_id = member_id;
        request.member_epoch = member_epoch;
        request.rack_id = rack_id;
        request.subscribed_topic_names = subscribed_topic_names;
        return request;
    }
};

/// A group coordinator with its log, and a fake share coordinator whose result the test chooses.
struct ShareFixture {
    ShareFixture() { restart(); }

    void restart() {
        core.emplace(settings, topics, [this](const std::string& id) { return others.contains(id); });
        for (const records::KeyValue& record : log) {
            std::optional<base::Bytes> value;
            if (record.value) value = base::Bytes(*record.value);

            const auto replayed = core->replay(base::Bytes(record.key), value);
            QVERIFY(replayed);
            QVERIFY(*replayed);
        }

        core->loaded(now);
        taken_over = core->take_ready().taken_over;
    }
    void pass(base::Duration time) {
        now.instant += time;
        now.wall += std::chrono::duration_cast<milliseconds>(time).count();
        if (core->next_deadline() <= now.instant) core->tick(now);
        settle();
    }
    /// Processes output until the coordinator has none left.
    void settle() {
        for (;;) {
            groups::ShareReady ready = core->take_ready();
            for (groups::OutgoingResponse& item : ready.responses) {
                QVERIFY2(item.token != 0 && answers.emplace(item.token, std::move(item.response)).second,
                         "each request is answered once");
            }
            appends.insert(appends.end(), ready.append.begin(), ready.append.end());
            calls.insert(calls.end(), ready.calls.begin(), ready.calls.end());

            if (!holds_appends && appends_done < appends.size()) {
                const groups::Append& item = appends[appends_done++];
                if (log_code == ErrorCode::none)
                    log.insert(log.end(), item.records.begin(), item.records.end());
                core->stored(now, item.id, log_code);
            } else if (!holds_calls && calls_done < calls.size()) {
                const groups::ShareCall& item = calls[calls_done++];
                core->called(now, item.id, groups::ShareGroups::Codes(item.partitions.size(), share_code));
            } else {
                return;
            }
        }
    }
    /// Completes the appends and calls that were held.
    void release() {
        holds_appends = holds_calls = false;
        settle();
    }
    /// Completes the oldest held call, with one code per partition.
    void complete_call(const groups::ShareGroups::Codes& codes) {
        QCOMPARE(calls.at(calls_done).partitions.size(), codes.size());
        core->called(now, calls[calls_done++].id, codes);
        settle();
    }

    // ---- Requests. Each returns the token of its response.
    groups::Token ask(const ShareHeartbeatParams& request) {
        core->heartbeat(now, {.token = next_token, .client_id = client_id, .client_host = client_host},
                        request);
        settle();
        return next_token++;
    }
    groups::Token join(const std::string& member, const std::vector<std::string>& names = {"jobs"}) {
        return ask({.group_id = "workers", .member_id = member, .subscribed_topic_names = names});
    }
    groups::Token leave(const std::string& member) { return ask({"workers", member, -1}); }
    groups::Token alter_offsets(const std::vector<std::string>& names,
                                const std::vector<std::int32_t>& partitions = {0}) {
        wire::AlterShareGroupOffsetsRequest request;
        request.group_id = "workers";
        for (const std::string& name : names) {
            request.topics.emplace_back().topic_name = name;
            for (const std::int32_t index : partitions)
                request.topics.back().partitions.emplace_back().partition_index = index;
        }

        core->alter_offsets(now, next_token, request);
        settle();
        return next_token++;
    }
    groups::Token delete_offsets(const std::vector<std::string>& names) {
        wire::DeleteShareGroupOffsetsRequest request;
        request.group_id = "workers";
        for (const std::string& name : names) request.topics.emplace_back().topic_name = name;
        core->delete_offsets(now, next_token, request);
        settle();
        return next_token++;
    }
    groups::Token delete_group() {
        core->delete_group(now, next_token, "workers");
        settle();
        return next_token++;
    }

    const groups::ShareGroup& state() const { return *core->find("workers"); }
    ErrorCode error_of(groups::Token token) const { return error_in(answers.at(token)); }
    template <class Response>
    Response response_to(groups::Token token) {
        settle();
        return std::get<Response>(answers.at(token));
    }
    groups::ShareHeartbeatResponse send_heartbeat(const ShareHeartbeatParams& request) {
        return response_to<groups::ShareHeartbeatResponse>(ask(request));
    }

    groups::ShareSettings settings{.assignment_interval_ms = 0};
    FakeTopics topics;
    std::set<std::string> others; ///< IDs of groups of other types.
    std::optional<groups::ShareGroups> core;
    groups::Now now{base::Instant(std::chrono::hours(1)), 1'700'000'000'000};
    std::vector<records::KeyValue> log;
    std::vector<groups::Append> appends;
    std::vector<groups::ShareCall> calls;
    std::size_t appends_done = 0, calls_done = 0;
    bool holds_appends = false, holds_calls = false;
    std::vector<groups::LoadedGroup> taken_over;
    std::string client_id = "app", client_host;
    std::map<groups::Token, groups::CoordinatorResponse> answers;
    groups::Token next_token = 1;
    ErrorCode log_code = ErrorCode::none;   ///< The result of every append.
    ErrorCode share_code = ErrorCode::none; ///< The result of every share coordinator call.
};

struct ShareClient {
    std::string id;
    std::int32_t epoch = 0;
    std::map<base::TopicId, std::vector<std::int32_t>> reads{};
    std::int32_t interval_ms = 0;

    ErrorCode send_heartbeat(ShareFixture& fixture) {
        ShareHeartbeatParams request;
        request.group_id = "workers";
        request.member_id = id;
        request.member_epoch = epoch;
        if (epoch == 0) request.subscribed_topic_names = {"jobs"};

        const auto response = fixture.send_heartbeat(request);
        if (response.error_code == 0) epoch = response.member_epoch;
        interval_ms = response.heartbeat_interval_ms;

        if (response.assignment) reads.clear();
        if (response.assignment) {
            for (const auto& topic : response.assignment->topic_partitions)
                reads[topic.topic_id] = topic.partitions;
        }
        return static_cast<ErrorCode>(response.error_code);
    }
    std::size_t count() const { return reads.empty() ? 0 : reads.begin()->second.size(); }
};

} // namespace test_support
