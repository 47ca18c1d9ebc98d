#pragma once
// A plan as the JSON file of `kafka-reassign-partitions.sh --reassignment-json-file`. Extra keys, which that
// tool ignores, detect a stale plan and list the brokers to add and remove. Pure; any thread.
// Source: Kafka's ReassignPartitionsCommand.parsePartitionReassignmentData; decision 0156.

#include "api/commands/plan_commands.h"

namespace api {

inline constexpr std::size_t max_plan_file_mib = 64;

/// Writes one line for each partition.
std::string plan_file_text(const ClusterPlan& plan);

/// Also reads the files of Kafka's tool. The error is in full sentences, and names the partition and the
/// reason. It checks only the form: pass the result to check_plan().
base::Result<ClusterPlan> parse_plan_file(std::string_view text);

} // namespace api
