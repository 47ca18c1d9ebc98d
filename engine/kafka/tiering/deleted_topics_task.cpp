#include "kafka/tiering/deleted_topics_task.h"

#include "base/planted.h"
#include "kafka/tiering/segment_id.h"

#include <utility>

namespace tiering {

namespace {

/// False if the segment's topic may have been created after the image.
bool image_is_recent(const KnownTopics& topics, const SegmentMetadata& segment) {
    return origin_of(segment).image_offset <= topics.image_offset ||
           RIPARIUM_PLANTED(unknown_topic_is_deleted);
}

/// Ignores the topic's name, because a key holds only the start of a long one. Returns null if there is no
/// metadata.
const RemoteLog* log_of_listed(const MetadataCache& cache, const TopicIdPartition& listed) {
    const auto found = cache.logs().lower_bound({listed.topic_id, listed.partition, {}});
    const bool matches = found != cache.logs().end() && found->first.topic_id == listed.topic_id &&
                         found->first.partition == listed.partition;
    return matches ? &found->second : nullptr;
}

} // namespace

std::optional<Step> DeletedTopicsTask::next(const KnownTopics& topics, const MetadataCache& cache, Now now) {
    if (in_flight_ != Activity::none || !backoff_.ready(now.instant)) return std::nullopt;

    if (deleter_.idle()) deleter_.start(recorded_segments(topics, cache));
    if (auto step = deleter_.next(cache, options_.broker_id, now.wall_ms)) {
        in_flight_ = Activity::deletion;
        sweeps_.request(now.instant + options_.late_upload_delay);
        return step;
    }

    if (auto orphans = listed_segments(topics, cache); !orphans.empty()) {
        in_flight_ = Activity::orphan_removal;
        return RemoveSegments{std::move(orphans)};
    }

    if (!sweeps_.due(now.instant)) return std::nullopt;
    in_flight_ = Activity::sweep;
    return ListSegments();
}

void DeletedTopicsTask::done(StepResult result, base::Instant now) {
    const Activity activity = std::exchange(in_flight_, Activity::none);
    if (activity == Activity::deletion) deleter_.done(result.ok);
    if (deleter_.idle()) backoff_.record(result.ok, now, options_);
    if (activity != Activity::sweep || !result.ok) return;
    sweeps_.swept(now, options_);
    listed_ = std::move(result.listed);
}

std::vector<SegmentPtr> DeletedTopicsTask::recorded_segments(const KnownTopics& topics,
                                                             const MetadataCache& cache) {
    const auto& logs = cache.logs();
    std::vector<SegmentPtr> segments;

    auto it = logs.upper_bound(last_partition_);
    for (std::size_t visited = 0; visited < logs.size() && segments.empty(); ++visited, ++it) {
        if (it == logs.end()) it = logs.begin();
        const RemoteLog& log = it->second;
        if (log.empty() || topics.contains(it->first.topic_id)) continue;

        last_partition_ = it->first;
        for (const RemoteLog::Segments* group : {&log.deleting(), &log.copying(), &log.finished()}) {
            for (const auto& [key, segment] : *group) {
                if (segments.size() >= options_.max_deletions) break;
                if (image_is_recent(topics, *segment)) segments.push_back(segment);
            }
        }
    }

    return segments;
}

std::vector<SegmentPtr> DeletedTopicsTask::listed_segments(const KnownTopics& topics,
                                                           const MetadataCache& cache) {
    std::vector<SegmentPtr> segments;
    for (; !listed_.empty() && segments.size() < options_.max_deletions; listed_.pop_back()) {
        SegmentMetadata& segment = listed_.back();

        const bool deleted = !topics.contains(segment.partition.topic_id) && image_is_recent(topics, segment);
        const RemoteLog* log = log_of_listed(cache, segment.partition);
        // Another copy of the cluster may have created a topic that this metadata has never had.
        const bool foreign = !log && origin_of(segment) != SegmentOrigin();
        if ((deleted && !foreign) || (log && log->discarded(segment.id)))
            segments.push_back(std::make_shared<const SegmentMetadata>(std::move(segment)));
    }

    if (listed_.empty()) listed_.shrink_to_fit();
    return segments;
}

} // namespace tiering
