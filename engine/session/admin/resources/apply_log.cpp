#include "session/admin/resources/apply_log.h"

#include "base/topics/service_topics.h"
#include "kafka/client/admin/topics.h"
#include "kafka/client/concurrently.h"
#include "session/admin/awaitables.h"

#include <fmt/format.h>
#include <sstream>

namespace admin {

using client::Awaitable;

namespace {

using ApplyState = api::ApplyLogEntry::State;
/// By topic name. The empty name stands for entries without a topic.
using TopicIdTexts = std::map<std::string, std::string>;
/// By record key, the entry and the offset of its record.
using StoredApplyEntries = std::map<std::string, std::pair<api::ApplyLogEntry, std::int64_t>>;

base::Error apply_log_error(const base::Error& error) {
    return {error, fmt::format("Cannot use the topic {}, which records the INSERT statements that have "
                               "run: {} ({}). Check that you may create, read and write it.",
                               base::apply_topic, error.detail, kafka::name(error.code))};
}

Awaitable<base::Result<TopicIdTexts>> read_topic_ids(client::ClusterClient& client) {
    const std::optional<std::vector<std::string>> all;
    const auto metadata = co_await client.metadata(all);
    if (!metadata) co_return metadata.error();
    TopicIdTexts ids;
    ids[""] = "-";
    for (const client::Topic& topic : metadata->topics)
        ids[topic.name] = topic.id.is_zero() ? topic.name : topic.id.text();
    co_return ids;
}

Awaitable<base::Result<std::int64_t>> sum_end_offsets(client::ClusterClient& client,
                                                      const std::string& topic) {
    std::int64_t sum = 0;
    if (topic.empty()) co_return sum;
    const std::vector<std::int32_t> all;
    const auto ends = co_await client.list_offsets(topic, all, client::latest);
    if (!ends) co_return ends.error();
    for (const client::PartitionOffset& end : *ends) sum += std::min(end.offset, std::int64_t{1} << 44);
    co_return sum;
}

StoredApplyEntries replay_apply_log(const std::vector<client::ScanRecord>& records) {
    constexpr std::int64_t max_statement_ms = 180'000; // A statement waits up to two minutes for a server.
    const std::int64_t now_ms = base::SystemClock().wall_ms();

    StoredApplyEntries stored;
    for (const client::ScanRecord& record : records) {
        if (!record.key || !record.value) continue;

        std::istringstream value{std::string(base::as_text(record.value->bytes()))};
        api::ApplyLogEntry entry;
        int state = 0;
        auto& current = stored[std::string(base::as_text(record.key->bytes()))];
        if (!(value >> entry.version >> state >> entry.records) || entry.version != current.first.version + 1)
            continue;

        entry.state = static_cast<ApplyState>(state);
        if (entry.state == ApplyState::started && record.timestamp_ms < now_ms - max_statement_ms)
            entry.state = ApplyState::abandoned;
        current = {entry, record.offset};
    }

    return stored;
}

Awaitable<base::Result<StoredApplyEntries>> scan_apply_log(client::ClusterClient& client,
                                                           std::optional<std::vector<base::Byte>> key) {
    constexpr std::int64_t max_records = 500'000;

    client::ScanQuery query;
    query.topic = base::apply_topic;
    query.start = client::ScanQuery::Start::offset;
    query.key = std::move(key);
    query.limit = max_records;
    query.pace = {};

    const auto records = co_await collect_records(client, std::move(query));
    if (!records) co_return apply_log_error(records.error());
    if (std::ssize(*records) >= max_records) {
        co_return base::Error(
            base::ErrorCategory::invalid_argument,
            fmt::format("The topic {} is too large to read. Delete it, and apply again.", base::apply_topic));
    }

    co_return replay_apply_log(*records);
}

Awaitable<base::Result<>> create_apply_log(client::ClusterClient& client) {
    client::NewTopic topic;
    topic.name = base::apply_topic;
    topic.partitions = 1;
    topic.configs["cleanup.policy"] = "delete";
    topic.configs["retention.ms"] = topic.configs["retention.bytes"] = "-1";

    auto done = co_await client.create_topic(topic);
    if (done || done.error().code == kafka::ErrorCode::topic_already_exists)
        done = co_await client::await_topic(client, topic.name);
    if (!done) co_return apply_log_error(done.error());
    co_return done;
}

client::ProducerRecord apply_log_record(const std::string& topic_id, const api::ApplyLogEntry& entry) {
    const std::string key = topic_id + ' ' + entry.key;
    const std::string value =
        fmt::format("{} {} {}", entry.version, static_cast<int>(entry.state), entry.records);

    client::ProducerRecord record;
    record.topic = base::apply_topic;
    record.partition = 0;
    record.key.emplace(key.begin(), key.end());
    record.value.emplace(value.begin(), value.end());
    return record;
}

} // namespace

Awaitable<base::Result<api::ApplyLogResponse>> read_apply_log(client::ClusterClient& client,
                                                              api::ReadApplyLog command) {
    const auto ids = co_await read_topic_ids(client);
    if (!ids) co_return ids.error();

    base::Result<StoredApplyEntries> stored;
    if (ids->contains(std::string(base::apply_topic))) stored = co_await scan_apply_log(client, std::nullopt);
    if (!stored) co_return stored.error();

    api::ApplyLogResponse response;
    command.topics.emplace_back();
    std::erase_if(command.topics, [&](const std::string& topic) { return !ids->contains(topic); });

    std::vector<Awaitable<base::Result<std::int64_t>>> sums;
    for (const std::string& topic : command.topics) sums.push_back(sum_end_offsets(client, topic));
    const auto counts = co_await client::collect_concurrently(std::move(sums));

    for (std::size_t index = 0; const std::string& topic : command.topics) {
        const base::Result<std::int64_t>& count = counts[index++];
        if (!count) co_return count.error();
        response.record_counts[topic] = *count;

        const std::string prefix = ids->at(topic) + ' ';
        for (auto it = stored->lower_bound(prefix); it != stored->end() && it->first.starts_with(prefix);
             ++it) {
            api::ApplyLogEntry& entry = it->second.first;
            entry.topic = topic;
            entry.key = it->first.substr(prefix.size());
            response.entries[topic][entry.key] = entry;
        }
    }

    co_return response;
}

Awaitable<base::Result<>> write_apply_log(client::ClusterClient& client, api::WriteApplyLog command) {
    api::ApplyLogEntry& first = command.entries.at(0);
    const bool claims = first.state == ApplyState::started;

    if (claims && !first.topic.empty()) {
        const auto visible = co_await client::await_topic(client, first.topic); // It may be new.
        if (!visible) co_return visible;

        const auto count = co_await sum_end_offsets(client, first.topic);
        if (!count) co_return count.error();
        first.records = *count;
    }

    const auto ids = co_await read_topic_ids(client);
    if (!ids) co_return ids.error();

    if (!ids->contains(std::string(base::apply_topic))) {
        const auto created = co_await create_apply_log(client);
        if (!created) co_return created;
    }

    std::vector<client::ProducerRecord> records;
    for (const api::ApplyLogEntry& entry : command.entries) {
        if (!ids->contains(entry.topic)) {
            co_return base::Error(kafka::ErrorCode::unknown_topic_or_partition,
                                  fmt::format("Topic {} was deleted meanwhile. Apply again.", entry.topic));
        }
        records.push_back(apply_log_record(ids->at(entry.topic), entry));
    }

    const auto written = co_await client.produce_all(records);
    if (written.failure) co_return apply_log_error(*written.failure);
    if (!claims) co_return base::Result<>();

    const auto stored = co_await scan_apply_log(client, records[0].key);
    if (!stored) co_return stored.error();
    if (!stored->empty() && stored->begin()->second.second == written.first_offset)
        co_return base::Result<>();
    co_return base::Error(kafka::ErrorCode::invalid_update_version,
                          "Another apply has started this statement. Apply again when it has finished.");
}

} // namespace admin
