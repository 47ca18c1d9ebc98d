#pragma once
// Samples of the offsets, follower positions and commits of the topic on the canvas and of the busiest other
// topics. They change all the time, so they have a budget of their own and never shorten the recording of the
// cluster's state. UI thread.

#include "api/rows/row_store.h"
#include "ui/core/bridge/history/row_versions.h"

#include <deque>

namespace ui {

class RecordedLogs {
public:
    /// Partitions and commits in all samples. The oldest samples are dropped beyond it.
    static constexpr std::size_t max_entries = 60'000;

    void sample(const api::RowStore& live, Moment moment, const std::string& shownTopic);
    /// Sets the logs and groups of `past` from the last sample up to `moment`. All other logs become unknown.
    void seek(api::RowStore& past, Moment moment) const;
    /// Keeps what a seek to `moment` or later needs.
    void forgetBefore(Moment moment);
    void shift(Moment by);

private:
    void dropOldest();

    struct Log {
        std::int32_t partition = 0;
        std::int64_t start = 0, highWatermark = 0, end = 0;
        std::vector<api::ReplicaProgress> followers;
    };

    struct Topic {
        base::TopicId id;
        std::vector<Log> logs;
    };

    struct Sample {
        Moment moment = 0;
        std::map<std::string, Topic> topics;
        std::map<api::GroupKey, api::GroupRow> groups;
        std::size_t entries = 1;

        void addTopic(const api::RowStore& live, const api::TopicRow& topic);
        void addCommits(const api::GroupRow& group);
    };

    std::deque<Sample> samples_; ///< Oldest first.
    std::size_t entries_ = 0;
};

} // namespace ui
