#pragma once
// Remembers where the replicas of one partition were last seen to end. A new leader knows nothing about a
// replica until that fetches, which a failed one does not. A value; any thread. Source: KIP-101.

#include "kafka/node/observer.h"

#include <set>

namespace local {

class ReplicaEnds {
public:
    /// `reporter` may be a former leader that is cut off and still appends.
    void observe(std::int32_t reporter, const node::PartitionReport& report);

    /// Returns the progress in the current leader's report, completed with what earlier leaders knew. The
    /// brokers in `emptied` have lost their logs since.
    std::vector<api::ReplicaProgress> progress(const node::PartitionReport& current,
                                               const std::set<std::int32_t>& emptied) const;

private:
    struct End {
        std::int32_t leader_epoch = -1; ///< The replica was a prefix of this leader's log.
        std::int64_t offset = 0;
    };

    std::map<std::int32_t, End> ends_; ///< By broker.
    std::int32_t latest_epoch_ = -1;
};

} // namespace local
