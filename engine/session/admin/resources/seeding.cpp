#include "session/admin/resources/seeding.h"

#include "session/admin/awaitables.h"
#include "session/admin/resources/seed_file.h"

#include <algorithm>

namespace admin {

using client::Awaitable;

namespace {

/// Every apply seeds as this producer, and a record's sequence number is its offset. The leader therefore
/// stores it once, whoever sends it. Brokers allocate IDs upwards from 0, and never reach this one.
constexpr std::int64_t seed_producer_id = 0x5EED'0000'0000;

bool same_payload(const std::optional<base::Buffer>& stored, const serde::Payload& seeded) {
    return stored && seeded ? std::ranges::equal(stored->bytes(), *seeded) : !stored && !seeded;
}

/// Whether the record at `offset` of the expected record's partition has its key and value.
Awaitable<base::Result<bool>> holds_record(client::ClusterClient& client, const std::string& topic,
                                           std::int64_t offset, const serde::RecordDraft& expected) {
    client::ScanQuery query;
    query.topic = topic;
    query.partitions.push_back(*expected.partition);
    query.start = client::ScanQuery::Start::offset;
    query.start_value = offset;
    query.limit = 1;
    const auto found = co_await collect_records(client, std::move(query));
    if (!found) co_return found.error();
    co_return !found->empty() && found->front().offset == offset &&
        same_payload(found->front().key, expected.key) && same_payload(found->front().value, expected.value);
}

client::ProducerRecord seed_record(const std::string& topic, serde::RecordDraft& draft) {
    client::ProducerRecord record;
    record.topic = topic;
    record.partition = draft.partition;
    record.key = std::move(draft.key);
    record.value = std::move(draft.value);
    record.timestamp_ms = draft.timestamp_ms;
    for (auto& [name, value] : draft.headers) {
        client::RecordHeader& header = record.headers.emplace_back();
        header.key = std::move(name);
        header.value = std::move(value);
    }
    return record;
}

} // namespace

Awaitable<base::Result<MissingSeed>> missing_seed_records(client::ClusterClient& client,
                                                          const api::TopicSpec& topic) {
    MissingSeed missing;
    missing.sequences.producer_id = seed_producer_id;
    auto records = read_seed_file(topic.seed);
    if (!records) co_return records.error();
    const std::vector<std::int32_t> all_partitions;
    const auto ends = co_await client.list_offsets(topic.name, all_partitions, client::latest);
    if (!ends) co_return ends.error();
    if (ends->empty()) co_return base::Error(kafka::ErrorCode::leader_not_available);
    auto seed = assign_seed(std::move(*records), static_cast<std::int32_t>(ends->size()));
    std::vector<std::size_t> written(seed.size());
    bool complete = true;
    for (const client::PartitionOffset& end : *ends) {
        const auto index = static_cast<std::size_t>(end.partition);
        if (index >= seed.size() || end.offset < 0 || end.offset > std::ssize(seed[index])) co_return missing;
        written[index] = static_cast<std::size_t>(end.offset);
        missing.sequences.next[end.partition] = static_cast<std::int32_t>(end.offset);
        complete = complete && written[index] == seed[index].size();
    }
    if (complete) co_return missing;
    for (std::size_t index = 0; index < seed.size(); ++index) {
        if (written[index] == 0) continue;
        const auto last = static_cast<std::int64_t>(written[index] - 1);
        const auto is_seed = co_await holds_record(client, topic.name, last, seed[index][written[index] - 1]);
        if (!is_seed) co_return is_seed.error();
        if (!*is_seed) co_return missing;
    }
    for (std::size_t index = 0; index < seed.size(); ++index)
        for (std::size_t i = written[index]; i < seed[index].size(); ++i)
            missing.records.push_back(seed_record(topic.name, seed[index][i]));
    co_return missing;
}

Awaitable<base::Result<>> write_seed(client::ClusterClient& client, const api::TopicSpec& topic) {
    auto missing = co_await missing_seed_records(client, topic);
    if (!missing) co_return missing.error();
    const auto done =
        co_await client::produce_sequenced(client, std::move(missing->records), missing->sequences);
    if (done.failure) co_return *done.failure;
    co_return base::Result<>();
}

} // namespace admin
