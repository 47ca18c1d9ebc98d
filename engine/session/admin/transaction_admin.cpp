#include "session/admin/transaction_admin.h"

#include "kafka/client/admin/group_batch.h"

#include <algorithm>

namespace admin {

using client::Awaitable;
using client::OpenProducer;
using client::TransactionRow;

namespace {

bool is_open(const TransactionRow& row) {
    return row.state == "Ongoing" || row.state.starts_with("Prepare");
}

/// While a transaction completes, the coordinator removes its partitions from the list one by one.
bool covers(const TransactionRow& row, const OpenProducer& producer) {
    if (!is_open(row) || row.producer_id != producer.producer_id) return false;
    return row.state != "Ongoing" ||
           std::ranges::count(row.partitions, std::pair(producer.topic, producer.partition)) > 0;
}

api::TransactionPartition to_api_transaction_partition(const OpenProducer& producer) {
    api::TransactionPartition place{producer.topic, producer.partition, producer.first_offset, {}, 0};
    if (producer.written_ms >= 0) place.written_ms = producer.written_ms;
    place.coordinator_epoch = std::max(0, producer.coordinator_epoch);
    return place;
}

api::Transaction to_api_transaction(const TransactionRow& row, const std::vector<OpenProducer>& producers) {
    api::Transaction transaction;
    transaction.id = row.id;
    transaction.state = row.state;
    transaction.producer_id = row.producer_id;
    transaction.producer_epoch = row.producer_epoch;
    if (is_open(row) && row.started_ms > 0) transaction.started_ms = row.started_ms;
    transaction.timeout_ms = row.timeout_ms;

    for (const auto& [topic, partition] : row.partitions) {
        const auto open = std::ranges::find_if(producers, [&](const OpenProducer& candidate) {
            return candidate.producer_id == row.producer_id && candidate.topic == topic &&
                   candidate.partition == partition;
        });
        if (open != producers.end())
            transaction.places.push_back(to_api_transaction_partition(*open));
        else
            transaction.places.push_back({topic, partition, {}, {}, 0});
    }

    return transaction;
}

/// The APIs of KIP-664 arrived together, so one message explains the lack of any of them.
base::Error explain_missing_api(base::Error error) {
    if (error.code == kafka::ErrorCode::unsupported_version) {
        error.detail =
            "Listing and aborting transactions needs Kafka 3.0 or later (KIP-664): " + error.detail;
    }
    return error;
}

} // namespace

api::TransactionsResponse merge_transactions(const std::vector<TransactionRow>& known,
                                             const std::vector<OpenProducer>& before,
                                             const std::vector<OpenProducer>& after) {
    api::TransactionsResponse response;
    for (const OpenProducer& producer : after) {
        const bool stays = std::ranges::any_of(before, [&](const OpenProducer& candidate) {
            return candidate.topic == producer.topic && candidate.partition == producer.partition &&
                   candidate.producer_id == producer.producer_id &&
                   candidate.first_offset == producer.first_offset;
        });
        if (!stays || std::ranges::any_of(known, [&](const auto& row) { return covers(row, producer); }))
            continue;

        api::Transaction& hanging = response.transactions.emplace_back();
        hanging.producer_id = producer.producer_id;
        hanging.producer_epoch = producer.producer_epoch;
        hanging.places.push_back(to_api_transaction_partition(producer));
    }

    for (const TransactionRow& row : known) response.transactions.push_back(to_api_transaction(row, after));
    return response;
}

Awaitable<base::Result<api::TransactionsResponse>> describe_transactions(client::ClusterClient& client,
                                                                         api::DescribeTransactions command) {
    client::PartitionErrors unchecked;
    if (command.find_held_back) {
        auto partitions = co_await client::unstable_partitions(client, unchecked);
        if (!partitions) co_return partitions.error();
        command.held_back = std::move(*partitions);
    }
    const auto before = co_await client::open_producers(client, command.held_back, unchecked);
    if (!before) co_return explain_missing_api(before.error());
    const auto known = co_await client::list_transactions(client);
    if (!known) co_return explain_missing_api(known.error());

    // The open transactions of an offline coordinator would look like hanging ones.
    const auto is_offline = co_await client::has_offline_coordinator(client, "__transaction_state");
    if (!is_offline) co_return is_offline.error();
    if (*is_offline) {
        co_return base::Error(kafka::ErrorCode::coordinator_not_available,
                              "The transactions cannot be listed, because a partition of __transaction_state "
                              "is offline. Try again when its brokers are back.");
    }

    const auto after = co_await client::open_producers(client, command.held_back, unchecked);
    if (!after) co_return after.error();

    api::TransactionsResponse response = merge_transactions(*known, *before, *after);
    for (const auto& [key, error] : unchecked) {
        if (error.code != kafka::ErrorCode::unknown_topic_or_partition) {
            response.unchecked[key] = kafka::name(error.code);
        }
    }
    co_return std::move(response);
}

Awaitable<base::Result<>> abort_transaction(const client::ClusterClient& client,
                                            const api::AbortTransaction& command) {
    const auto aborted = co_await client::abort_transaction(client, command.id);
    if (!aborted) co_return explain_missing_api(aborted.error());
    co_return aborted;
}

Awaitable<base::Result<>> abort_hanging(const client::ClusterClient& client,
                                        const api::AbortHangingTransaction& command) {
    OpenProducer producer;
    producer.topic = command.topic;
    producer.partition = command.partition;
    producer.producer_id = command.producer_id;
    producer.producer_epoch = command.producer_epoch;
    producer.coordinator_epoch = command.coordinator_epoch;
    return client::abort_hanging(client, std::move(producer));
}

} // namespace admin
