#pragma once
// Transaction commands. A transaction is hanging if it is open in a partition but unknown to its coordinator
// (KIP-664). Runs on the ClusterClient's thread and returns its errors. The client must outlive the call.

#include "api/commands/transaction_commands.h"
#include "kafka/client/admin/transactions.h"

namespace admin {

client::Awaitable<base::Result<api::TransactionsResponse>>
describe_transactions(client::ClusterClient& client, api::DescribeTransactions command);
/// `command` must outlive the call.
client::Awaitable<base::Result<>> abort_transaction(const client::ClusterClient& client,
                                                    const api::AbortTransaction& command);
client::Awaitable<base::Result<>> abort_hanging(const client::ClusterClient& client,
                                                const api::AbortHangingTransaction& command);

/// `before` and `after` were fetched before and after `known`. A transaction that began or ended in between
/// appears in only one of them, and is not reported as hanging.
api::TransactionsResponse merge_transactions(const std::vector<client::TransactionRow>& known,
                                             const std::vector<client::OpenProducer>& before,
                                             const std::vector<client::OpenProducer>& after);

} // namespace admin
