#pragma once
// A fake session that publishes what the test supplies and records the submitted commands.

#include "api/commands/record_commands.h"
#include "ui/core/bridge/session_bridge.h"

#include <QString>
#include <QStringList>
#include <algorithm>

namespace rig {

class FakeSession : public api::Session {
public:
    api::RequestId submit(api::Command command) override {
        submitted.emplace_back(++last, std::move(command));
        return last;
    }
    api::Batch drain() override { return std::exchange(next, {}); }
    void set_wake(std::function<void()>) override {}

    api::RequestId last = 0;
    api::Batch next;
    std::vector<std::pair<api::RequestId, api::Command>> submitted;
};

/// The submitted commands of one type, with their request IDs.
template <class Command>
std::vector<std::pair<api::RequestId, Command>> sent(const FakeSession& session) {
    std::vector<std::pair<api::RequestId, Command>> found;
    for (const auto& [request_id, command] : session.submitted)
        if (const auto* it = command.template get_if<Command>()) found.emplace_back(request_id, *it);
    return found;
}

inline api::ClusterRow runningCluster() {
    api::ClusterRow row;
    row.name = "orders-lab";
    row.state = api::ClusterState::running;
    row.capabilities = {true, true, true, true};
    return row;
}

inline api::TopicRow topic(const std::string& name, int partitions = 6, std::int64_t records = 0) {
    api::TopicRow row;
    row.name = name;
    row.partitions = partitions;
    row.replication_factor = 1;
    row.records = records;
    row.size = records * 240;
    row.cleanup_policy = "delete";
    row.retention_ms = 604'800'000;
    return row;
}

inline std::vector<base::Byte> bytes(std::string_view text) {
    return {text.begin(), text.end()};
}

inline api::Record record(int partition, std::int64_t offset, std::optional<std::string> key,
                          std::optional<std::string> value) {
    api::Record it;
    it.partition = partition;
    it.offset = offset;
    it.timestamp_ms = 1'700'000'000'000 + offset;

    if (key) it.key = base::Buffer::of(bytes(*key));
    if (value) it.value = base::Buffer::of(bytes(*value));
    it.size = static_cast<std::int32_t>((key ? key->size() : 0) + (value ? value->size() : 0));
    return it;
}

/// A bridge over a FakeSession.
struct Cluster {
    Cluster() {
        auto made = std::make_unique<FakeSession>();
        session = made.get();
        bridge = std::make_unique<ui::SessionBridge>(std::move(made));
        session->next.cluster = runningCluster();
        bridge->drainNow();
    }
    void put(std::vector<api::TopicRow> rows) {
        session->next.topics = std::move(rows);
        bridge->drainNow();
    }
    void answer(api::RequestId request_id, api::ResponseBody what) {
        session->next.responses.push_back({request_id, std::move(what)});
        bridge->drainNow();
    }

    FakeSession* session = nullptr;
    std::unique_ptr<ui::SessionBridge> bridge;
};

} // namespace rig
