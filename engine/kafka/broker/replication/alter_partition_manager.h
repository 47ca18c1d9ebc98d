#pragma once
// Sends ISR changes to the controller. The proposals of one loop turn are batched into one AlterPartition
// request, with one request in flight at a time. Retriable failures are resent after a backoff, and
// rejections are returned to the leader. It also checks for lagging followers every half of
// replica.lag.time.max.ms. Thread: the node's loop. Source: KIP-497, KIP-841, KIP-903.

#include "base/result.h"
#include "io/net/loop.h"
#include "kafka/replica/leader.h"
#include "kafka/replica/types.h"
#include "kafka/wire/messages/alter_partition.h"

#include <memory>
#include <unordered_map>

namespace broker {

class BrokerContext;
class Meter;

class AlterPartitionManager {
public:
    AlterPartitionManager(BrokerContext& broker, Meter& meter);
    ~AlterPartitionManager();

    /// Starts checking followers every half of `lag_max`.
    void start(base::Duration lag_max);
    /// Queues a proposal, replacing any unsent one for the same partition.
    void propose(const replica::TopicPartitionId& partition, replica::Proposal proposal);
    /// Brokers were added, removed or fenced. Every leader checks its ISR at the end of the turn.
    void brokers_changed();

private:
    using Key = replica::TopicPartitionId;
    using Proposals = std::unordered_map<Key, replica::Proposal, replica::TopicPartitionIdHash>;

    void send_soon();
    void send();
    void handle_response(const base::Result<>& called, const wire::AlterPartitionResponse& response);
    void apply_partition_result(const Key& key, const replica::Proposal& proposal,
                                const wire::AlterPartitionResponse::PartitionData& answer);
    void refuse(const Key& key, const replica::Proposal& proposal, kafka::ErrorCode code);
    void check_all();
    void check_later();

    BrokerContext& broker_;
    Meter& meter_;
    Proposals unsent_;
    Proposals in_flight_;
    bool send_scheduled_ = false;  ///< send() runs at the end of this turn
    bool check_scheduled_ = false; ///< check_all() runs at the end of this turn
    base::Duration check_interval_{};
    net::Timer retry_timer_;
    net::Timer isr_check_timer_;
    std::shared_ptr<AlterPartitionManager*> alive_;
};

} // namespace broker
