#pragma once
// Sends commands to a Session and mirrors its rows as the window does. Use it only on the test's thread.

#include "api/commands/profile_commands.h"
#include "api/commands/topic_commands.h"
#include "api/session.h"

#include <chrono>
#include <condition_variable>
#include <mutex>

namespace cluster_test {

#ifdef __SANITIZE_THREAD__ // Tests that wait for thousands of records need ten times as long.
constexpr std::chrono::seconds wait_limit{300};
#else
constexpr std::chrono::seconds wait_limit{30};
#endif

/// Drains a session as the window does: it sleeps until the wake callback runs and never polls.
class Watcher {
public:
    explicit Watcher(api::Session& session) : session_(session) {
        session_.set_wake([this] {
            const std::lock_guard lock(mutex_);
            woken_ = true;
            wake_.notify_all();
        });
    }
    ~Watcher() { session_.set_wake({}); }

    /// Returns whether `condition` became true within `wait_limit`.
    template <class Condition>
    bool wait_for(Condition condition) {
        const auto end = std::chrono::steady_clock::now() + wait_limit;
        for (;;) {
            drain();
            if (condition()) return true;
            std::unique_lock lock(mutex_);
            if (!wake_.wait_until(lock, end, [this] { return woken_; })) return false;
            woken_ = false;
        }
    }
    bool wait_for_state(api::ClusterState state) {
        return wait_for([&] { return cluster.state == state; });
    }
    /// Submits `command` and returns its final response. Scan pages are collected in `records`.
    api::ResponseBody ask(api::Command command) {
        const api::RequestId request_id = session_.submit(std::move(command));
        (void)wait_for([&] { return finished.contains(request_id); });
        return finished.contains(request_id) ? finished.at(request_id) : api::Failed{};
    }

    api::ClusterRow cluster;
    std::map<std::int32_t, api::BrokerRow> brokers;
    std::map<std::int32_t, api::ControllerRow> controllers;
    std::map<std::string, api::AzRow> azs;
    std::map<api::PartitionKey, api::PartitionRow> partitions;
    std::map<api::LinkKey, api::LinkRow> links;
    std::map<api::FaultKey, api::FaultRow> faults;
    std::map<std::string, api::TopicRow> topics;
    std::map<std::int32_t, api::LoadGeneratorRow> applications;
    std::map<std::string, api::GroupRow> groups;
    std::vector<api::Record> records;
    std::shared_ptr<const profile::Result> profiled; ///< The latest of any profile.
    std::vector<api::Event> events;
    std::map<api::RequestId, api::ResponseBody> finished;

private:
    void drain() {
        api::Batch batch = session_.drain();
        if (batch.cluster) cluster = *batch.cluster;

        for (const auto& row : batch.brokers) brokers[row.id] = row;
        for (const auto& key : batch.removed_brokers) brokers.erase(key.id);
        for (const auto& row : batch.controllers) controllers[row.id] = row;
        for (const auto& row : batch.azs) azs[row.name] = row;
        for (const auto& row : batch.partitions) partitions[row.key] = row;
        for (const auto& key : batch.removed_partitions) partitions.erase(key);

        for (const auto& row : batch.links) links[row.key] = row;
        for (const auto& row : batch.faults) faults[row.key] = row;
        for (const auto& key : batch.removed_faults) faults.erase(key);

        for (const auto& row : batch.load_generators) applications[row.id] = row;
        for (const auto& key : batch.removed_load_generators) applications.erase(key.id);
        for (const auto& row : batch.groups) groups[row.id] = row;
        for (const auto& key : batch.removed_groups) groups.erase(key.id);
        for (const auto& row : batch.topics) topics[row.name] = row;
        for (const auto& key : batch.removed_topics) topics.erase(key.name);

        events.insert(events.end(), batch.events.begin(), batch.events.end());
        for (auto& response : batch.responses) on_response(response);
    }
    void on_response(api::Response& response) {
        if (auto* page = response.body.get_if<api::RecordsResponse>()) {
            records.insert(records.end(), page->records.begin(), page->records.end());
            if (!page->finished) return;
        }
        if (const auto* page = response.body.get_if<api::ProfileResponse>(); page && page->result)
            profiled = page->result;
        if (!api::is_last(response.body)) return;
        finished.insert_or_assign(response.request_id, std::move(response.body));
    }

    api::Session& session_;
    std::mutex mutex_;
    std::condition_variable wake_;
    bool woken_ = false;
};

inline api::ProduceRecords produce(const api::ProduceRecord& record, std::size_t copies = 1) {
    return {std::vector(copies, record)};
}

inline api::ProduceRecord record(const char* topic, const char* key, const char* value) {
    api::ProduceRecord record;
    record.topic = topic;

    const auto bytes = [](const char* text) {
        const auto span = base::as_bytes(text);
        return std::vector<base::Byte>(span.begin(), span.end());
    };

    record.key = bytes(key);
    record.value = bytes(value);
    return record;
}

inline api::CreateTopics create(const api::NewTopic& topic) {
    return {{topic}};
}

inline api::NewTopic topic(const char* name, std::int32_t partitions) {
    api::NewTopic command;
    command.name = name;
    command.partitions = partitions;
    return command;
}

template <class T>
bool is(const api::ResponseBody& response) {
    return response.is<T>();
}

} // namespace cluster_test
