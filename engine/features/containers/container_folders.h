#pragma once
// Adapts to the file systems of hardened containers. Thread: main. Source: decision 0181.

#include <filesystem>

namespace containers {

/// A file in the data folder of a container's own cluster, once that is ready. The health check reads it.
inline constexpr const char* ready_marker = "ready";

/// If the home folder or /tmp is not writable, points the XDG variables or TMPDIR at a private folder in
/// $RIPARIUM_SCRATCH_DIR, which the image sets. REQUIRES: no other thread runs.
void replace_read_only_folders();

/// Kubernetes' fsGroup opens all files of a volume to a group at each start, but keys must be private.
void restore_private_modes(const std::filesystem::path& data_dir);

} // namespace containers
