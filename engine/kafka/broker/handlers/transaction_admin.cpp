// DescribeTransactions (API 65) and ListTransactions (66). Source: KIP-664.

#include "kafka/wire/messages/transaction_admin.h"
#include "kafka/broker/background_work.h"
#include "kafka/broker/broker_context.h"
#include "kafka/broker/coordinators/coordinators.h"
#include "kafka/broker/handlers/handlers.h"
#include "kafka/broker/handlers/sliced_reply.h"
#include "kafka/broker/handlers/transactions.h"
#include "kafka/groups/topic_pattern.h"
#include "kafka/node/codes.h"
#include "platform/thread.h"

#include <algorithm>
#include <chrono>
#include <ctime>
#include <set>

namespace broker {

using kafka::ErrorCode;

namespace {

using DescribedTransaction = wire::DescribeTransactionsResponse::TransactionState;

void describe(BrokerContext& broker, const node::Request& request, const std::string& id,
              DescribedTransaction& response) {
    response.transactional_id = id;
    const ErrorCode authz_error =
        broker.access().authorize_transactional_id(request, wire::AclOperation::describe, id);
    if (authz_error != ErrorCode::none) {
        response.error_code = node::to_wire(authz_error);
        return;
    }

    const auto shard = transaction_shard(broker, id);
    if (!shard) {
        response.error_code = node::to_wire(shard.error().code);
        return;
    }

    const transactions::Transaction* found = (*shard)->core().find(id);
    if (!found) {
        response.error_code = node::to_wire(ErrorCode::transactional_id_not_found);
        return;
    }

    response.transaction_state = name(found->state);
    response.transaction_timeout_ms = found->timeout_ms;
    response.transaction_start_time_ms = found->started;
    response.producer_id = found->producer_id.value;
    response.producer_epoch = found->producer_epoch;

    for (const auto& [topic, partition] : found->partitions) {
        if (!broker.access().is_allowed_on_topic(request, wire::AclOperation::describe, topic)) continue;
        if (response.topics.empty() || response.topics.back().topic != topic)
            response.topics.emplace_back().topic = topic;
        response.topics.back().partitions.push_back(partition);
    }
}

/// Runs on the worker thread, because an id can be 32 KB long and a regex can have thousands of instructions.
void keep_matching(wire::ListTransactionsResponse& response, const groups::TopicPattern& pattern) {
    // Reading the clock costs more than an ordinary match, and one match cannot be interrupted. A step is
    // one instruction on one byte.
    constexpr std::size_t steps_between_checks = 100'000, max_steps_per_match = 2'000'000;
    const auto deadline = platform::thread_cpu_time() + std::chrono::milliseconds(100);
    std::size_t unchecked_steps = 0;
    bool timed_out = false;

    std::erase_if(response.transaction_states, [&](const auto& row) {
        const std::size_t steps = pattern.program_size() * row.transactional_id.size();
        unchecked_steps += steps;
        if (!timed_out && unchecked_steps > steps_between_checks) {
            unchecked_steps = 0;
            timed_out = steps > max_steps_per_match || platform::thread_cpu_time() > deadline;
        }
        return timed_out || !pattern.matches(row.transactional_id);
    });

    if (!timed_out) return;
    response.transaction_states.clear();
    response.error_code = node::to_wire(ErrorCode::request_timed_out);
}

} // namespace

void handle_describe_transactions(BrokerContext& broker, node::Request request) {
    wire::DescribeTransactionsRequest body;
    if (!request.read(body)) return;

    const auto response = std::make_shared<wire::DescribeTransactionsResponse>();
    const std::size_t rows = body.transactional_ids.size();
    auto add_row = [&broker, response, body = std::move(body)](const node::Request& sliced_request,
                                                               std::size_t index) -> AddedRow {
        auto& row = response->transaction_states.emplace_back();
        describe(broker, sliced_request, body.transactional_ids[index], row);
        return row;
    };

    reply_in_slices(broker, std::move(request), response, rows, std::move(add_row));
}

void handle_list_transactions(BrokerContext& broker, node::Request request) {
    wire::ListTransactionsRequest body;
    if (!request.read(body)) return;

    wire::ListTransactionsResponse response;
    std::optional<groups::TopicPattern> pattern; // Matches transactional ids, not topics.
    if (const auto& text = body.transactional_id_pattern; text && !text->empty()) {
        auto parsed = groups::TopicPattern::parse(*text);
        if (!parsed) {
            response.error_code = node::to_wire(parsed.error().code);
            return request.reply(response);
        }
        pattern = std::move(*parsed);
    }

    CoordinatorLog& log = broker.coordinators().transactions();
    if (const ErrorCode error = log.listing_error(); error != ErrorCode::none) {
        response.error_code = node::to_wire(error);
        return request.reply(response);
    }

    std::set<transactions::State> states;
    for (const std::string& name : body.state_filters) {
        if (const auto state = transactions::state_named(name))
            states.insert(*state);
        else
            response.unknown_state_filters.push_back(name);
    }

    const std::set<std::int64_t> producers(body.producer_id_filters.begin(), body.producer_id_filters.end());
    const base::TimestampMs now = broker.clock().wall_ms();
    const auto wanted = [&](const transactions::Transaction& transaction) {
        if (!body.state_filters.empty() && !states.contains(transaction.state)) return false;
        if (!producers.empty() && !producers.contains(transaction.producer_id.value)) return false;
        return body.duration_filter < 0 || now - transaction.started > body.duration_filter;
    };

    log.each([&](CoordinatorShard& shard) {
        static_cast<TransactionShard&>(shard).core().each(
            [&](const std::string& id, const auto& transaction) {
                if (!wanted(transaction)) return;
                if (!broker.access().is_allowed(request, wire::AclOperation::describe,
                                                wire::ResourceType::transactional_id, id))
                    return;

                auto& row = response.transaction_states.emplace_back();
                row.transactional_id = id;
                row.producer_id = transaction.producer_id.value;
                row.transaction_state = name(transaction.state);
            });
    });

    if (!pattern) return request.reply(response);
    const auto filtered = std::make_shared<wire::ListTransactionsResponse>(std::move(response));
    broker.background().run([filtered, pattern = *pattern] { keep_matching(*filtered, pattern); },
                            [filtered, waiting = std::make_shared<node::Request>(std::move(request))] {
                                waiting->reply(*filtered);
                            });
}

} // namespace broker
