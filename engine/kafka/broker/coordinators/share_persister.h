#pragma once
// The client of the share coordinators, local or remote. While a coordinator is moving, loading or
// unreachable, requests are retried for a limited time. The requests of one turn are batched per coordinator
// and group. Thread: the node's loop. Source: KIP-932 (persister).
//
//     broker.coordinators().persister().read({group, topic, 3}, leader_epoch, [](base::Result<...> state)
//     {});
//
// Each callback runs once, in a later turn, and never after the broker has stopped.

#include "base/result.h"
#include "base/types.h"
#include "kafka/broker/broker_context.h"
#include "kafka/shares/share_key.h"
#include "kafka/wire/messages/groups/share_state.h"

#include <functional>
#include <memory>

namespace broker {

class BrokerContext;

class SharePersister {
public:
    explicit SharePersister(BrokerContext& broker);
    ~SharePersister();

    /// Errors: COORDINATOR_NOT_AVAILABLE after the retries time out (the call may still have been executed),
    /// and the coordinator's FENCED_LEADER_EPOCH, FENCED_STATE_EPOCH, INVALID_REQUEST (the partition is not
    /// initialised) and UNKNOWN_TOPIC_OR_PARTITION.
    using OnDone = std::function<void(base::Result<>)>;

    /// Called by the group coordinator. `start` is -1 if the group has no start offset yet.
    /// Any other offset is stored with the epoch of the partition's leader. Error: LEADER_NOT_AVAILABLE.
    void initialize(shares::ShareKey key, std::int32_t state_epoch, std::int64_t start, OnDone done);
    void remove(shares::ShareKey key, OnDone done);

    /// Called by the partition leader with its leader epoch. Older epochs are fenced from then on.
    using State = wire::ReadShareGroupStateResponse::PartitionResult;
    void read(shares::ShareKey key, base::LeaderEpoch leader_epoch,
              std::function<void(base::Result<State>)> done);
    /// Replaces the state with one that starts at `start` in the log of `leader_epoch`.
    void reset(shares::ShareKey key, base::LeaderEpoch leader_epoch, std::int32_t state_epoch,
               std::int64_t start, OnDone done);
    /// `change.partition` is set from `key`.
    using Change = wire::WriteShareGroupStateRequest::PartitionData;
    void write(shares::ShareKey key, Change change, OnDone done);

    using Summary = wire::ReadShareGroupStateSummaryResponse::PartitionResult;
    void summarize(shares::ShareKey key, std::function<void(base::Result<Summary>)> done);

private:
    struct Calls; ///< One queue per request type.
    std::unique_ptr<Calls> calls_;
};

} // namespace broker
