#include "kafka/broker/tiered/tiering_inputs.h"

#include "kafka/broker/broker_context.h"
#include "kafka/broker/replication/partition.h"
#include "kafka/storage/tiered/log_tiering.h"

#include <algorithm>

namespace broker {
namespace {

tiering::TopicPolicy tiering_policy_of(const metadata::EffectiveTopicConfig& config) {
    return {.enabled = config.remote_storage_enable,
            .copy_disabled = config.remote_log_copy_disable,
            .retention_ms = config.cleanup_delete ? config.retention_ms : -1,
            .retention_bytes = config.cleanup_delete ? config.retention_bytes : -1};
}

} // namespace

tiering::TopicIdPartition tiering_id_of(const Partition& partition) {
    return {partition.topic_id(), partition.name().partition.value, partition.name().topic};
}

tiering::Lineage lineage_of(const Partition& partition) {
    tiering::Lineage lineage{.log_start = partition.log_start(), .log_end = partition.log_end()};
    if (const storage::Log* log = partition.log())
        for (const auto& entry : log->epochs()) lineage.epochs.push_back({entry.epoch, entry.start});
    return lineage;
}

base::Result<tiering::LeaderState> leader_state_of(Partition& partition, BrokerContext& broker) {
    storage::Log& log = *partition.log();
    const auto closed = log.tiering().closed_segments(partition.log_start());
    if (!closed) return closed.error();

    const replica::Leader& leader = *partition.leader();
    const auto follows = [](const replica::Progress& replica) { return replica.in_sync && replica.log_end; };
    tiering::LeaderState state{
        .policy = tiering_policy_of(partition.config()),
        .lineage = lineage_of(partition),
        .high_watermark = partition.high_watermark(),
        .last_stable_offset = partition.last_stable_offset(),
        .low_watermark = leader.low_watermark(),
        .all_replicas_follow = std::ranges::all_of(leader.progress(broker.loop().liveness_time()), follows),
        .image_offset = broker.image().last_offset()};

    state.segments.reserve(closed->size() + 1);
    const auto add = [&](const storage::ClosedSegment& segment) {
        state.segments.push_back({{segment.base_offset, segment.next_offset},
                                  static_cast<std::int64_t>(segment.size),
                                  segment.max_timestamp,
                                  !segment.has_aborted_transactions});
    };
    std::ranges::for_each(*closed, add);
    add(log.tiering().active_segment());
    return state;
}

} // namespace broker
