#pragma once
// Export to Apache Kafka: writes the configuration with which Kafka 4.x can start each node on the folders
// and addresses of a stopped cluster.

#include "api/commands/command.h"
#include "api/commands/fault_commands.h"
#include "base/result.h"
#include "platform/disk.h"
#include "session/local/tiered/remote_restore.h"
#include "session/local/topology/node_list.h"

namespace local {

/// The folder below the data folder that the files go to.
inline constexpr const char* kafka_export_folder = "kafka";

/// The properties of one node. Pure.
std::string server_properties(const NodeList& list, const NodeList::Node& node,
                              const std::filesystem::path& data_dir);

/// Brings remote segments back, and writes DIR/kafka/<node>.properties and DIR/kafka/README.md. Fails if the
/// cluster is running or was never started, or if the folder cannot be written. Any thread that may block.
base::Result<api::ExportKafkaResponse> write_kafka_export(platform::Disk& disk,
                                                          const std::filesystem::path& data_dir,
                                                          const RestoreOptions& options = {});
/// Uses the real file system.
base::Result<api::ExportKafkaResponse> write_kafka_export(const std::filesystem::path& data_dir,
                                                          const RestoreOptions& options = {});

} // namespace local
