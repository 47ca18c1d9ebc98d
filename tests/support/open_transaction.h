#pragma once
// A producer that begins a transaction, writes one record and abandons it. Runs on the test's thread.

#include "kafka/client/coordinators.h"
#include "kafka/client/waiting_client.h"
#include "kafka/records/builder.h"
#include "kafka/wire/messages/produce.h"
#include "kafka/wire/messages/producer_ids.h"
#include "kafka/wire/messages/transactions.h"

#include <boost/asio/io_context.hpp>

namespace support {

/// Writes to partition 0 of `topic`.
inline client::Awaitable<base::Result<>> begin_and_abandon_transaction(client::ClusterClient& cluster,
                                                                       std::string id, std::string topic) {
    const client::StatePtr state = cluster.state();
    constexpr std::int16_t stable_init = 4, client_add = 3, transactional_produce = 9;

    wire::InitProducerIdRequest init;
    init.transactional_id = id;
    init.transaction_timeout_ms = 60'000;

    const auto judge_init = [](const wire::InitProducerIdResponse& response) {
        return client::broker_error(response.error_code);
    };
    const auto made = co_await client::call_coordinator<wire::InitProducerIdResponse>(
        state, client::transaction_coordinator, id, init, judge_init, stable_init);
    if (!made) co_return made.error();

    wire::AddPartitionsToTxnRequest add;
    add.v3_and_below_transactional_id = id;
    add.v3_and_below_producer_id = made->producer_id;
    add.v3_and_below_producer_epoch = made->producer_epoch;
    auto& added = add.v3_and_below_topics.emplace_back();
    added.name = topic;
    added.partitions.push_back(0);

    const auto judge_add = [](const wire::AddPartitionsToTxnResponse& response) {
        const auto& results = response.results_by_topic_v3_and_below.at(0).results_by_partition;
        return client::broker_error(results.at(0).partition_error_code);
    };
    const auto open = co_await client::call_coordinator<wire::AddPartitionsToTxnResponse>(
        state, client::transaction_coordinator, id, add, judge_add, client_add);
    if (!open) co_return open.error();

    records::BatchOptions options;
    options.transactional = true;
    options.producer_id = made->producer_id;
    options.producer_epoch = made->producer_epoch;
    options.base_sequence = 0;
    records::BatchBuilder builder(options);
    builder.add(1, std::nullopt, base::as_bytes("left open"));

    wire::ProduceRequest produce;
    produce.transactional_id = id;
    produce.acks = -1;
    produce.timeout_ms = 20'000;
    auto& written = produce.topic_data.emplace_back();
    written.name = topic;
    written.partition_data.emplace_back().records =
        wire::Records::of(base::Buffers{std::move(builder).build()});

    const auto leader = co_await state->leader(topic, 0);
    if (!leader) co_return leader.error();

    wire::ProduceResponse response;
    const auto done = co_await leader->connection->call(produce, response, transactional_produce);
    if (!done) co_return done.error();

    const std::int16_t code = response.responses.at(0).partition_responses.at(0).error_code;
    if (code != 0) co_return client::broker_error(code);
    co_return base::Result<>();
}

/// `bootstrap` is the bootstrap string from the cluster's row.
inline client::ClusterOptions options_for(const std::string& bootstrap) {
    client::ClusterOptions options;
    const std::string first = bootstrap.substr(0, bootstrap.find(','));
    const auto colon = first.find(':');
    options.bootstrap.emplace_back(first.substr(0, colon),
                                   static_cast<std::uint16_t>(std::stoi(first.substr(colon + 1))));
    return options;
}

inline base::Result<> leave_transaction_open(const std::string& bootstrap, std::string id,
                                             std::string topic) {
    client::WaitingClient client(options_for(bootstrap));
    return client.wait(begin_and_abandon_transaction(*client, std::move(id), std::move(topic)));
}

} // namespace support
