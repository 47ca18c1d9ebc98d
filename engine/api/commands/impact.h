#pragma once
// What a command does to its cluster. Every command declares it, and the read-only guard, the confirmation in
// production and attached sessions decide by it alone. Values only; any thread. Source: decision 0143.

#include "api/text.h"

#include <cstddef>
#include <string>
#include <vector>

namespace api {

/// In ascending order of danger.
enum class Effect {
    /// Leaves the cluster as it is. It may change the session, or the metrics and alarms on this machine.
    reads,
    /// Adds something, or makes a change that loses nothing. A read-only context refuses it.
    changes,
    /// Can lose data, make consumers skip or repeat records, lock clients out, or flood a topic. A production
    /// context requires a confirmation.
    destroys,
};

/// Selects the sentence of a confirmation. Impact::count counts the last word, unless a comment names a unit.
enum class Risk {
    unspecified,
    create_internal_topics,
    delete_topics,
    truncate_partitions,
    add_partitions,      ///< Counts the partitions that the topic will have.
    reassign_partitions, ///< 0 means the rest of a plan.
    unclean_election,    ///< Counts partitions. 0 means every offline one.
    alter_configs,
    delete_groups,
    delete_offsets, ///< Counts topics.
    reset_offsets,
    join_groups,
    write_records, ///< 0 means all of an input that has not been read yet.
    start_generators,
    abort_transactions,
    add_acls,
    remove_acls,
    alter_quotas,
    alter_users,
    delete_users,
    delete_schemas, ///< Counts subjects.
    alter_registry_settings,
    alter_connectors,
    run_statements,
    apply_changes,
    copy_subjects,
    copy_topics,
};

struct Impact {
    Effect effect = Effect::destroys;
    Risk risk = Risk::unspecified; ///< This and the next two members describe only Effect::destroys.
    std::size_t count = 0;
    /// What the user types to confirm. No name, or one that cannot be typed, stands for the cluster's.
    std::vector<std::string> names{};
    /// The command names files of this machine or carries its keys, so an attached session refuses it.
    bool needs_this_machine = false;
};

/// Returns an impact with Effect::destroys.
Impact destructive(Risk risk, std::size_t count, std::vector<std::string> names = {});

/// Returns the distinct names that confirm the impact, sorted. There is at least one.
std::vector<std::string> names_to_confirm(const Impact& impact, const std::string& cluster_name);

/// Describes a destructive impact, such as "This deletes 2 topics with all records."
Text impact_text(const Impact& impact);

} // namespace api
