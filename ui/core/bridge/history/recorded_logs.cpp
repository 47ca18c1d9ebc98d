#include "ui/core/bridge/history/recorded_logs.h"

#include "analysis/progress.h"
#include "ui/core/bridge/replica_log.h"

#include <algorithm>

namespace ui {

namespace {

std::vector<const api::TopicRow*> topicsToSample(const api::RowStore& live, const std::string& shownTopic) {
    constexpr std::ptrdiff_t max_topics = 8;
    constexpr std::int32_t max_other_partitions = 48;

    std::vector<const api::TopicRow*> topics;
    for (const auto& [key, topic] : live.topics)
        if (!topic.internal || key.name == shownTopic) topics.push_back(&topic);

    const auto rank = [&](const api::TopicRow* topic) {
        return std::pair(topic->name == shownTopic, topic->records_in_rate);
    };
    const auto last = topics.begin() + std::min(max_topics, std::ssize(topics));
    std::ranges::partial_sort(topics, last, std::greater(), rank);
    topics.erase(last, topics.end());

    std::int32_t room = max_other_partitions;
    std::erase_if(topics, [&](const api::TopicRow* topic) {
        if (topic->name == shownTopic) return false;
        if (topic->partitions > room) return true;

        room -= topic->partitions;
        return false;
    });
    return topics;
}

/// A commit can be newer than the reported end of its log. Without the topic's rate, which is not recorded,
/// it would count as out of range in the replay.
void limitToHighWatermarks(const api::RowStore& live, api::GroupRow& group) {
    for (api::GroupOffset& commit : group.offsets) {
        if (api::lag_of(live, commit) == 0)
            commit.offset = live.partitions.at({commit.topic, commit.partition}).high_watermark;
    }
}

} // namespace

void RecordedLogs::Sample::addTopic(const api::RowStore& live, const api::TopicRow& topic) {
    Topic& recorded = topics[topic.name];
    recorded.id = topic.id;

    for (auto it = live.partitions.lower_bound({topic.name, 0});
         it != live.partitions.end() && it->first.topic == topic.name; ++it) {
        const api::PartitionRow& row = it->second;
        if (!row.offsets_unknown) {
            recorded.logs.push_back({row.key.partition, row.log_start_offset, row.high_watermark,
                                     row.log_end_offset, row.progress});
        }
    }
    entries += recorded.logs.size();
}

void RecordedLogs::Sample::addCommits(const api::GroupRow& group) {
    const auto [recorded, isNew] =
        groups.try_emplace({group.id}, api::GroupRow{.id = group.id, .members = group.members});
    if (!isNew) return;

    for (const api::GroupOffset& offset : group.offsets)
        if (topics.contains(offset.topic)) recorded->second.offsets.push_back(offset);
    entries += recorded->second.offsets.size();
}

void RecordedLogs::sample(const api::RowStore& live, Moment moment, const std::string& shownTopic) {
    Sample& next = samples_.emplace_back();
    next.moment = moment;
    for (const api::TopicRow* topic : topicsToSample(live, shownTopic)) next.addTopic(live, *topic);
    for (const auto& [name, topic] : next.topics)
        if (const api::GroupRow* group = shownGroupOf(live, name)) next.addCommits(*group);
    for (auto& [key, group] : next.groups) limitToHighWatermarks(live, group);

    entries_ += next.entries;
    while (entries_ > max_entries) dropOldest();
}

void RecordedLogs::forgetBefore(Moment moment) {
    while (samples_.size() > 1 && samples_[1].moment <= moment) dropOldest();
}

void RecordedLogs::shift(Moment by) {
    for (Sample& sample : samples_) sample.moment += by;
}

void RecordedLogs::dropOldest() {
    entries_ -= samples_.front().entries;
    samples_.pop_front();
}

void RecordedLogs::seek(api::RowStore& past, Moment moment) const {
    past.groups.clear();
    for (auto& [key, row] : past.partitions) {
        row.offsets_unknown = true;
        row.progress.clear();
    }

    const auto later = std::ranges::upper_bound(samples_, moment, {}, &Sample::moment);
    if (later == samples_.begin()) return;

    const Sample& found = *std::prev(later);
    past.groups = found.groups;
    for (const auto& [name, topic] : found.topics) {
        const auto existing = past.topics.find({name});
        if (existing == past.topics.end() || existing->second.id != topic.id) continue;

        for (const Log& log : topic.logs) {
            const auto row = past.partitions.find({name, log.partition});
            if (row == past.partitions.end()) continue;

            row->second.offsets_unknown = false;
            row->second.log_start_offset = log.start;
            row->second.high_watermark = log.highWatermark;
            row->second.log_end_offset = log.end;
            row->second.progress = log.followers;
        }
    }
}

} // namespace ui
