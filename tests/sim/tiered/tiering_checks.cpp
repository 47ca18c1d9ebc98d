#include "sim/tiered/tiering_checks.h"

#include "kafka/tiering/segment_id.h"
#include "sim/tiered/remote_tier.h"

#include <fmt/format.h>

namespace sim {

using tiering::SegmentMetadata;
using tiering::SegmentState;

namespace {

Key key_of_segment(const SegmentMetadata& segment) {
    return {segment.partition.topic_id, segment.partition.partition};
}

std::string segment_name(const SegmentMetadata& segment) {
    return fmt::format("segment {}-{} of {}-{} from epoch {}", segment.start_offset.value,
                       segment.end_offset.value, segment.partition.topic, segment.partition.partition,
                       origin_of(segment).leader_epoch.value);
}

bool holds_live_records(const StoredSegment& segment, const DataLog& log) {
    return segment.matches(log, std::max(log.log_start(), segment.metadata->leader_epochs.front().start));
}

} // namespace

bool StoredSegment::matches(const DataLog& log, Offset offset) const {
    const auto index = static_cast<std::size_t>(offset.value);
    return offset >= metadata->start_offset && offset <= metadata->end_offset && offset < log.log_end() &&
           records[index] == log.records()[index];
}

void TieringChecks::violate(const SegmentMetadata& segment, std::string_view what) {
    checks_.violate(fmt::format("{} {}", segment_name(segment), what));
}

bool TieringChecks::is_finished(const SegmentMetadata& segment) const {
    const tiering::SegmentPtr known = cache_.log(segment.partition).segment(segment.id);
    return known && known->state == SegmentState::copy_finished;
}

Offset TieringChecks::copied_until(const Key& key, const DataLog& log, tiering::OffsetRange range) const {
    for (const auto& [partition, remote] : cache_.logs()) {
        if (Key{partition.topic_id, partition.partition} != key) continue;
        for (const auto& [position, segment] : remote.finished()) {
            if (range.empty() || segment->end_offset < range.start) continue;
            const StoredSegment& stored = store_.at(segment->id);
            while (!range.empty() && stored.matches(log, range.start)) range.start += 1;
        }
    }

    return range.start;
}

void TieringChecks::records_deleted(const Key& key, Offset below) {
    expired_below_[key] = std::max(expired_below_[key], below);
}

void TieringChecks::decided(const Key& key, const DataLog& log, const tiering::LeaderState& state,
                            const tiering::Step& step) {
    if (!state.policy.enabled) disabled_at_[key] = std::max(disabled_at_[key], state.image_offset);
    if (const auto* advance = std::get_if<tiering::AdvanceLogStart>(&step))
        check_log_start(key, log, state, advance->offset);

    const auto* write = std::get_if<tiering::WriteMetadata>(&step);
    if (!write || !unclean()) return;

    for (const tiering::MetadataRecord& record : write->records) {
        const auto* update = std::get_if<tiering::SegmentUpdate>(&record);
        const auto stored = update ? store_.find(update->id) : store_.end();
        if (stored == store_.end() || holds_live_records(stored->second, log)) continue;
        if (origin_of(*stored->second.metadata).leader_epoch < log.latest_epoch())
            abandoned_.insert(update->id);
    }
}

void TieringChecks::check_log_start(const Key& key, const DataLog& log, const tiering::LeaderState& state,
                                    Offset start) {
    const tiering::TopicPolicy& policy = state.policy;
    // A new leader's high watermark lags, but what its predecessor has copied is committed.
    const Offset committed = copied_until(key, log, {state.high_watermark, log.log_end()});
    const Record& newest = log.records().at(static_cast<std::size_t>(start.value - 1));

    if (!policy.enabled && start <= log.local_log_start()) {
        world_.count("log starts moved by disabling");
    } else if (policy.retention_bytes >= 0 && (committed - start) * record_bytes >= policy.retention_bytes) {
        world_.count("log starts moved by size");
    } else if (policy.retention_ms >= 0 &&
               cluster_.remote->wall_ms() - newest.timestamp_ms >= policy.retention_ms) {
        world_.count("log starts moved by time");
    } else if (start <= expired_below_[key]) {
        world_.count("stale log starts corrected");
    } else if (!deleted_topics_.contains(key.first)) {
        checks_.violate(
            fmt::format("partition {} drops the records below {} too early", key.second, start.value));
    }

    records_deleted(key, start);
}

void TieringChecks::deleting_local_segment(const Key& key, const DataLog& log) {
    const tiering::OffsetRange needed{std::max(log.local_log_start(), expired_below_[key]),
                                      log.segments()[1]};
    if (needed.empty() || deleted_topics_.contains(key.first)) return;
    world_.count("local segments offloaded");
    if (const Offset missing = copied_until(key, log, needed); missing < needed.end) {
        checks_.violate(fmt::format("offset {} of partition {} is deleted locally without a durable copy",
                                    missing.value, key.second));
    }
}

void TieringChecks::read(const StoredSegment& segment, const DataLog& log, Offset offset) {
    world_.count("remote reads");
    if (!segment.matches(log, offset))
        violate(*segment.metadata, fmt::format("gave the wrong record for offset {}", offset.value));
}

void TieringChecks::gap_reported(const Key& key, Offset end) {
    if (end > expired_below_[key]) {
        checks_.violate(
            fmt::format("offset {} of partition {} is in neither tier", end.value - 1, key.second));
    }
}

void TieringChecks::written(const tiering::MetadataRecord& record) {
    const auto* update = std::get_if<tiering::SegmentUpdate>(&record);
    const tiering::SegmentPtr before = update ? cache_.log(update->partition).segment(update->id) : nullptr;
    const bool applied = cache_.apply(record).has_value();
    if (!before) return;

    const bool finishes = update->state == SegmentState::copy_finished;
    const bool was_finished = before->state == SegmentState::copy_finished;
    if (!applied) {
        if (finishes && !before->custom_metadata) world_.count("copies that finished after their abort");
        if (!finishes && was_finished) world_.count("aborts of finished copies");
        return;
    }

    world_.trace(fmt::format("{:>6} {} moves {} to state {}", cluster_.remote->wall_ms(), update->broker_id,
                             segment_name(*before), static_cast<int>(update->state)));
    if (was_finished) return check_deletion(*before);
    if (update->state == SegmentState::delete_started) world_.count("copies aborted");
    if (!finishes || deleted_topics_.contains(before->partition.topic_id)) return;

    world_.count("segments copied");
    const auto stored = store_.find(before->id);
    if (stored == store_.end() || !stored->second.complete)
        violate(*before, "is finished without its objects");
}

void TieringChecks::check_deletion(const SegmentMetadata& segment) {
    const Key key = key_of_segment(segment);
    if (deleted_topics_.contains(key.first))
        world_.count("segments of deleted topics");
    else if (segment.end_offset < expired_below_[key])
        world_.count("segments expired");
    else if (origin_of(segment).image_offset <= disabled_at_[key])
        world_.count("segments deleted by disabling");
    else if (abandoned_.contains(segment.id))
        world_.count("segments of abandoned lineages");
    else
        violate(segment, "is deleted although it is valid");
    records_deleted(key, segment.end_offset + 1);
}

void TieringChecks::uploaded(const StoredSegment& segment) {
    const SegmentMetadata& uploaded = *segment.metadata;
    const tiering::RemoteLog& remote = cache_.log(uploaded.partition);
    if (remote.discarded(uploaded.id))
        world_.count("uploads after their abort");
    else if (!remote.segment(uploaded.id))
        violate(uploaded, "is uploaded before its metadata");

    // Only committed records may be copied.
    checks_.consumed(key_of_segment(uploaded), uploaded.start_offset,
                     {segment.records.begin() + uploaded.start_offset.value, segment.records.end()});
}

void TieringChecks::removed(const SegmentMetadata& segment) {
    if (deleted_topics_.contains(segment.partition.topic_id)) return;
    if (is_finished(segment)) violate(segment, "is removed although it is finished");
    if (!cache_.log(segment.partition).segment(segment.id)) world_.count("objects without metadata removed");
}

void TieringChecks::audit() {
    const metadata::ClusterImage& image = cluster_.brokers.begin()->second->image();
    for (const auto& [id, stored] : store_)
        if (!is_finished(*stored.metadata)) return violate(*stored.metadata, "is an orphan");

    for (const auto& [partition, remote] : cache_.logs()) {
        for (const auto* pending : {&remote.copying(), &remote.deleting()})
            if (!pending->empty()) return violate(*pending->begin()->second, "is still in progress");
        if (!image.topic(partition.topic_id) && !remote.empty())
            return violate(*remote.finished().begin()->second, "outlives its topic");
    }

    for (const auto& [name, topic] : image.topics()) {
        for (std::size_t i = 0; i < topic.partitions.size(); ++i) {
            audit_partition({topic.id, static_cast<std::int32_t>(i), name},
                            *cluster_.brokers.at(topic.partitions[i].leader.value));
        }
    }
}

void TieringChecks::audit_partition(const tiering::TopicIdPartition& partition, BrokerHost& leader) {
    const Key key{partition.topic_id, partition.partition};
    const DataLog& log = leader.disk().at(key);
    const tiering::TopicPolicy policy = leader.tiered().policy(key);

    for (const auto& [position, segment] : cache_.log(partition).finished()) {
        if (!policy.enabled || !holds_live_records(store_.at(segment->id), log))
            return violate(*segment, "is kept although no record of it is needed");
    }

    const std::string name = fmt::format("{}-{}", partition.topic, partition.partition);
    if (log.log_start() > expired_below_[key])
        return checks_.violate(fmt::format("{} has lost the records below {}", name, log.log_start().value));

    const Offset needed = policy.copies() ? log.segments().back() : log.local_log_start();
    const Offset copied = copied_until(key, log, {log.log_start(), needed});
    if (copied < needed)
        return checks_.violate(fmt::format("offset {} of {} is not in the remote tier", copied.value, name));

    for (Offset offset = log.log_start(); offset < needed; offset += 1) {
        if (!leader.tiered().read(key, offset))
            return checks_.violate(fmt::format("offset {} of {} cannot be read", offset.value, name));
    }
    audit_retention(cache_.log(partition).finished(), log, policy);
}

void TieringChecks::audit_retention(const tiering::RemoteLog::Segments& finished, const DataLog& log,
                                    const tiering::TopicPolicy& policy) {
    if (finished.empty() || !policy.copies()) return;

    const SegmentMetadata& oldest = *finished.begin()->second;
    // The sizes of overlapping segments are rounded down, which one more record makes up for.
    const std::int64_t bytes_after = (log.log_end() - (oldest.end_offset + 2)) * record_bytes;
    const std::int64_t age_ms = cluster_.remote->wall_ms() - oldest.max_timestamp_ms;

    if ((policy.retention_bytes >= 0 && bytes_after >= policy.retention_bytes) ||
        (policy.retention_ms >= 0 && age_ms >= policy.retention_ms))
        violate(oldest, "outlives its retention");
}

} // namespace sim
