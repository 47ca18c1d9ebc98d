#pragma once
// Reads a container's environment, and the files and volumes at the paths of the common Kafka images.
// Thread: main, before any other starts. Source: decision 0179.

#include "features/containers/kafka_environment.h"

namespace containers {

/// Adds the file's content to `text`.
base::Result<> read_mounted_file(const std::string& path, std::string& text);

base::Result<ContainerConfig> read_container_environment(bool has_layout);

/// Sets `config.log_dir` to the folder to use, and adds warnings about it.
void select_data_volume(ContainerConfig& config);

/// Whether `path` outlasts the container.
bool is_in_volume(const std::string& path);

} // namespace containers
