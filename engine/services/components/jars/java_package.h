// A Java package is a set of pinned jars from Maven Central, and optionally sources of Riparium's own, which
// are compiled against them. Pure; any thread. Source: decision 0089.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace components {

struct PinnedJar {
    std::string coordinates;
    std::string path;      ///< In a Maven repository.
    std::string file_name; ///< Unique in its package.
    std::int64_t bytes = 0;
    std::string sha256; ///< In hexadecimal.
};

struct JavaPackage {
    std::string name;
    /// Lines of `GROUP:ARTIFACT:VERSION[:PACKAGING:CLASSIFIER] BYTES SHA256`, as update_locks.py writes them.
    std::string_view lock;
    /// Maps a path such as "java/a/B.java" or "resources/c.json" to its content.
    std::map<std::string_view, std::string_view> sources;

    std::vector<PinnedJar> jars() const;
    std::int64_t download_bytes() const;
    /// Identifies the jars.
    std::string version() const;
    /// Identifies the jars and the sources: version(), a '-' and a checksum.
    std::string revision() const;
};

/// Returns the package with the embedded file locks/`name`.lock, and with the sources of `modules`, which
/// are folders below engine/java. REQUIRES: the lock file exists.
JavaPackage embedded_package(std::string_view name, const std::vector<std::string_view>& modules = {});

} // namespace components
