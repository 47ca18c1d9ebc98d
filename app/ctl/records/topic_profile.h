#pragma once
// Reads one topic for `topic fields`, `topic summarize` and `topic compare`, and says what the figures cover.

#include "app/ctl/cluster_selection.h"
#include "profile/profile.h"

#include <boost/json/object.hpp>

namespace ctl {

struct TopicProfile {
    std::string topic;
    profile::TimeZone zone;
    std::shared_ptr<const profile::Result> result;
    /// Estimates of the selected records, of their size, and of those that are outside the sample.
    std::int64_t total = 0, total_bytes = 0, unread = 0;
    std::int64_t blocked = 0; ///< The offsets behind an open transaction.

    /// Such as "about 2500000 records (575.0 MB)".
    std::string size_text() const;
    boost::json::object coverage_json() const;
    /// Prints on standard error which records were counted, and which were not.
    void report_coverage() const;
    /// Null for a negative time.
    boost::json::value time_json(std::int64_t ms) const;
};

/// Takes the selection options and --all from `call`. Throws a Failure.
TopicProfile read_topic_profile(const Invocation& call, const ClusterSelection& cluster,
                                const std::string& topic, profile::Query query);

} // namespace ctl
