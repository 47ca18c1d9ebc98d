#pragma once
// The class data sharing archive of an installation (JEP 310), which shortens a server's start. The first
// server lists the classes that it loads, and a background JVM archives them. A failure only costs that time.
// One thread.

#include "base/clock.h"
#include "services/components/jars/java_installation.h"

#include <thread>

namespace components {

class ClassArchive {
public:
    explicit ClassArchive(JavaInstallation installation);

    /// Returns the JVM option that uses the archive, or else writes the class list into `server_folder`.
    std::string jvm_option(const std::filesystem::path& server_folder) const;
    /// Starts to build the archive, at most once, if this running server has written a class list.
    /// That takes far more CPU than one start saves, so nothing happens during the first 30 seconds.
    void build_from(const std::filesystem::path& server_folder);

private:
    void dump(const std::string& classes, const std::stop_token& stop) const;

    const JavaInstallation installation_;
    std::string archive_;
    const base::Instant earliest_build_ = base::SystemClock().now() + std::chrono::seconds(30);
    std::jthread builder_;
};

} // namespace components
