#include "session/admin/resources/seeding.h"

#include "io/net/completion_token.h"
#include "kafka/client/scan/scan.h"
#include "session/admin/resources/seed_file.h"

#include <algorithm>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/this_coro.hpp>

namespace admin {

using client::Awaitable;

namespace {

bool same_payload(const std::optional<base::Buffer>& stored, const serde::Payload& seeded) {
    return stored && seeded ? std::ranges::equal(stored->bytes(), *seeded) : !stored && !seeded;
}

struct RecordLookup {
    explicit RecordLookup(const boost::asio::any_io_executor& executor) : timer(executor) {}
    boost::asio::steady_timer timer; ///< Cancelled when the scan has finished.
    std::vector<client::ScanRecord> records;
    std::optional<base::Error> failure = base::Error(kafka::ErrorCode::request_timed_out);
};

/// Whether the record at `offset` of the expected record's partition has its key and value.
Awaitable<base::Result<bool>> holds_record(client::ClusterClient& client, const std::string& topic,
                                           std::int64_t offset, const serde::RecordDraft& expected) {
    client::ScanQuery query;
    query.topic = topic;
    query.partitions.push_back(*expected.partition);
    query.start = client::ScanQuery::Start::offset;
    query.start_value = offset;
    query.limit = 1;
    const auto executor = co_await boost::asio::this_coro::executor;
    const auto lookup = std::make_shared<RecordLookup>(executor);
    lookup->timer.expires_after(client.options().operation_timeout);
    const auto scan = client::Scan::start(client, std::move(query), [lookup](client::ScanPage page) {
        for (client::ScanRecord& record : page.records) lookup->records.push_back(std::move(record));
        if (!page.finished) return;
        lookup->failure = page.failure;
        lookup->timer.cancel();
    });
    co_await lookup->timer.async_wait(net::awaiting);
    scan->cancel();
    if (lookup->failure) co_return *lookup->failure;
    co_return !lookup->records.empty() && lookup->records[0].offset == offset &&
        same_payload(lookup->records[0].key, expected.key) &&
        same_payload(lookup->records[0].value, expected.value);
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

Awaitable<base::Result<std::vector<client::ProducerRecord>>>
missing_seed_records(client::ClusterClient& client, const api::TopicSpec& topic) {
    std::vector<client::ProducerRecord> missing;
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
            missing.push_back(seed_record(topic.name, seed[index][i]));
    co_return missing;
}

Awaitable<base::Result<>> write_seed(client::ClusterClient& client, const api::TopicSpec& topic) {
    auto missing = co_await missing_seed_records(client, topic);
    if (!missing) co_return missing.error();
    const auto done = co_await client.produce_all(std::move(*missing));
    if (done.failure) co_return *done.failure;
    co_return base::Result<>();
}

} // namespace admin
