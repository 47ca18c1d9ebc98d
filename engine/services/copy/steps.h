#pragma once
// The steps of a copy other than moving records. Each blocks in the event loop, throws CopyError, and may be
// repeated. They use the metadata of the last Cluster::refresh(). Private to engine/services/copy. One
// thread.

#include "services/copy/checkpoint_store.h"
#include "services/copy/copy_state.h"

#include <set>

namespace replication {

// ---- topics.cpp
/// Returns a warning if the source is read as User:ANONYMOUS and its ACLs may hide topics that the patterns
/// match.
std::optional<std::string> hidden_topics_warning(CopyState& state);
/// Fails if the target reports that it denies creating, extending or writing a topic. It changes nothing.
Pending<void> start_permission_check(CopyState& state);
/// Adds the missing entries of `state.source_configs`, which the functions below need.
void read_source_configs(CopyState& state);
/// Fails if a compacted topic has more partitions on the target than on the source.
void check_key_partitions(CopyState& state);
/// Creates the checkpoint topic and the missing topics and partitions on the target.
void create_topics(CopyState& state, CheckpointStore& store);
/// Only reads the target's configs. The result adjusts them, so that the target accepts and keeps the records
/// as they are.
Pending<void> prepare_to_configure(CopyState& state, CheckpointStore& store);
/// Restores the timestamp configs that the two functions above overrode, also in an earlier run.
void restore_configs(CopyState& state, CheckpointStore& store);

// ---- resume.cpp
/// Fails if resume_partitions() would refuse a partition that exists on the target. It only reads.
/// Returns whether an earlier run has copied records.
bool check_target_partitions(const CopyState& state);
/// Sets each partition's checkpoint and end. Fails if the target's log cannot be continued.
void resume_partitions(CopyState& state, CheckpointStore& store);

// ---- groups.cpp
class GroupSync {
public:
    explicit GroupSync(CopyState& state) : state_(state) {}
    /// Reads the source's offsets now, for every later sync_offsets(). Repeating it changes nothing.
    void pin_offsets();
    /// Commits the translated offsets of the groups that consume the copied topics. Offsets only move
    /// forward, and only while the group has no members on the target.
    void sync_offsets();
    /// Copies the ACLs that apply to the copied topics and to the groups that sync_offsets() has found, as
    /// literal ACLs.
    void sync_acls();

private:
    using PartitionKey = std::pair<std::string, std::size_t>;
    /// Target offsets by source offset.
    using Translations = std::map<PartitionKey, std::map<std::int64_t, std::int64_t>>;
    using GroupOffsets = std::map<PartitionKey, std::int64_t>;

    std::map<std::string, GroupOffsets> read_source_offsets();
    void translate(Translations& wanted);
    void commit(std::map<std::string, GroupOffsets> groups);
    void warn_of_shortened_lags(const std::map<std::string, GroupOffsets>& groups);

    CopyState& state_;
    Translations counted_; ///< The last results for acknowledged records, from which counting can continue.
    std::optional<std::map<std::string, GroupOffsets>> pinned_;
    std::map<std::string, GroupOffsets> committed_;
    std::set<std::string> groups_;
};

// ---- verify.cpp
/// Reads the copied ranges from both clusters, except those that the pipeline has verified, and sets each
/// topic's verification and detail.
void verify_topics(CopyState& state);

} // namespace replication
