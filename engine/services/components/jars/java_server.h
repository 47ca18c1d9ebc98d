// The options, environment and settings that all long-running JVMs have in common. Pure; any thread.
#pragma once

#include "services/components/child_process.h"

namespace components {

/// The environment variable with the cluster ID that a server's Kafka clients require (ClusterIdCheck.java).
inline constexpr const char* cluster_id_variable = "RIPARIUM_HELPER_CLUSTER_ID";

/// Environment variables, or the entries of a .properties file.
using Settings = std::map<std::string, std::string>;

/// Selects the variables of the user's environment that a server gets. `prefix` is that of the variables
/// with JVM options, such as "KAFKA_" for KAFKA_OPTS and KAFKA_HEAP_OPTS.
Settings server_environment(const Settings& user, const std::string& prefix);
/// Turns each variable PREFIX_A_B into the setting a.b. `prefix` includes its underscore.
Settings settings_from_environment(const Settings& user, std::string_view prefix);
/// Whether it is 1 to 200 letters, digits, '.', '_' or '-'.
bool is_plain_name(std::string_view name);
/// REQUIRES: the keys are plain names.
std::string properties_text(const Settings& settings);

/// Returns `java`, options for a quick start and a small footprint, `options`, and then the user's options
/// from `environment`. The caller appends the class path and the main class.
platform::CommandLine server_jvm(const std::string& java, const std::vector<std::string>& options,
                                 const Settings& environment, const std::string& prefix);

} // namespace components
