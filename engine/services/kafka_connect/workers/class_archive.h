#pragma once
// The class data sharing archive of an installation (JEP 310), which shortens a worker's start. The first
// worker lists the classes that it loads, and a background JVM archives them. A failure only costs that time.
// Thread: `connect`.

#include "base/clock.h"
#include "services/kafka_connect/plugins/installation.h"

#include <thread>

namespace kafka_connect {

/// Joins the jars with ':'.
std::string class_path_text(const Installation& installation);

class ClassArchive {
public:
    explicit ClassArchive(Installation installation);

    /// Returns the JVM option that uses the archive, or else writes the class list into `worker_folder`.
    std::string jvm_option(const std::filesystem::path& worker_folder) const;
    /// Starts to build the archive, at most once, if this running worker has written a class list.
    /// That takes far more CPU than one start saves, so nothing happens during the first 30 seconds.
    void build_from(const std::filesystem::path& worker_folder);

private:
    void dump(const std::string& classes, const std::stop_token& stop) const;

    const Installation installation_;
    std::string archive_;
    const base::Instant earliest_build_ = base::SystemClock().now() + std::chrono::seconds(30);
    std::jthread builder_;
};

} // namespace kafka_connect
