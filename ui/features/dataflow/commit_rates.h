#pragma once
// Estimates how fast groups consume from how their committed offsets advance. No I/O; one thread.

#include "api/commands/group_commands.h"

#include <QtGlobal>
#include <map>

namespace ui {

class CommitRates {
public:
    /// Records a group's offsets, and returns its records per second by topic. A topic is omitted until its
    /// samples span a commit interval. A rewind, or the first commit for a partition, starts it again.
    std::map<std::string, double> sample(const std::string& group,
                                         const std::vector<api::GroupOffset>& offsets, qint64 nowMs);
    /// Drops the samples before this time.
    void expire(qint64 beforeMs);

private:
    struct Sample {
        qint64 timeMs = 0, partitions = 0;
        double offsets = 0; ///< Their sum, which clients could make overflow an integer.
    };
    std::map<std::pair<std::string, std::string>, std::vector<Sample>> samples_; ///< By group and topic.
};

} // namespace ui
