#pragma once
// The request and the progress of a copy between two clusters. Values only; any thread.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace api {

struct CopyOptions {
    std::vector<std::string> topic_patterns; ///< Regular expressions that must match a whole topic name.
    bool groups = false; ///< Also commits the translated offsets of the groups that consume these topics.
    bool acls = false;
    bool follow = false;                        ///< Keeps copying new records until it is stopped.
    std::int64_t max_bytes_per_second = 0;      ///< 0 for no limit.
    std::optional<std::int64_t> newest_records; ///< Copies only this many records of each topic.
    bool verify = true;   ///< Ends by reading both clusters again to compare counts and checksums.
    bool schemas = false; ///< First copies all subjects of the schema registry, with their IDs and versions.
    std::vector<std::string> masks{}; ///< The fields to replace with pseudonyms (decision 0144).
    /// If there are any, all other fields, keys and headers are replaced too (decision 0144).
    std::vector<std::string> kept_fields{};
    /// The target is a new local clone, which keeps the source's min.insync.replicas. Its groups get the lag
    /// that they had when the copy began.
    bool fills_clone = false;

    bool replaces_fields() const { return !masks.empty() || !kept_fields.empty(); }
};

enum class CopyPhase { planning, copying, following, groups, verifying, finished, stopped, failed };
enum class Verification { pending, matches, differs, skipped };

struct TopicCopyProgress {
    std::string topic;
    std::int64_t offsets_total = 0; ///< The source offsets to cover; an upper bound of the record count.
    std::int64_t offsets_done = 0;  ///< Includes earlier runs of the same copy.
    std::int64_t records = 0;       ///< Records written in this run.
    Verification verification = Verification::pending;
    std::string detail;       ///< The verified count and checksum, or what differs.
    std::int64_t skipped = 0; ///< Records that this run left out, because they cannot be masked.
};

struct CopyProgress {
    CopyPhase phase = CopyPhase::planning;
    bool resumed = false; ///< An earlier run had copied some of the records.
    std::vector<TopicCopyProgress> topics;
    std::int64_t bytes = 0; ///< Written in this run.
    double bytes_per_second = 0;
    std::int32_t groups = 0; ///< Groups whose offsets were committed.
    std::int32_t acls = 0;
    std::string retrying; ///< The error that the copy is currently retrying, if any.
    std::vector<std::string> warnings;
    std::string failure;                       ///< In phase `failed`: the cause and the next step.
    std::int32_t schemas = 0;                  ///< Schema versions written in this run.
    std::vector<std::string> created_topics{}; ///< In this run.
    bool wrote_checkpoints = false;            ///< In this run.
};

} // namespace api
