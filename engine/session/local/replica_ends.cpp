#include "session/local/replica_ends.h"

#include <algorithm>

namespace local {

void ReplicaEnds::observe(std::int32_t reporter, const node::PartitionReport& report) {
    const auto remember = [&](std::int32_t broker, std::int64_t offset) {
        if (offset >= 0 && ends_[broker].leader_epoch <= report.leader_epoch)
            ends_[broker] = {report.leader_epoch, offset};
    };

    // A replica that is moved away and back starts with an empty log.
    if (report.leader_epoch >= latest_epoch_) {
        latest_epoch_ = report.leader_epoch;
        std::erase_if(ends_, [&](const auto& entry) {
            return entry.first != reporter &&
                   std::ranges::count(report.progress, entry.first, &api::ReplicaProgress::broker) == 0;
        });
    }

    remember(reporter, report.log_end_offset);
    for (const api::ReplicaProgress& follower : report.progress)
        remember(follower.broker, follower.log_end_offset);
}

std::vector<api::ReplicaProgress> ReplicaEnds::progress(const node::PartitionReport& current,
                                                        const std::set<std::int32_t>& emptied) const {
    std::vector<api::ReplicaProgress> followers = current.progress;
    for (api::ReplicaProgress& follower : followers) {
        const auto known = ends_.find(follower.broker);
        if (follower.log_end_offset >= 0 || known == ends_.end() || emptied.contains(follower.broker))
            continue;

        // The two logs agree at most up to the start of the next epoch.
        const End& end = known->second;
        const auto next_epoch = current.epoch_starts.upper_bound(end.leader_epoch);
        const std::int64_t epoch_end =
            next_epoch == current.epoch_starts.end() ? current.log_end_offset : next_epoch->second;

        follower.log_end_offset = end.offset;
        follower.lag = current.log_end_offset - std::min(end.offset, epoch_end);
    }
    return followers;
}

} // namespace local
