#include "services/components/jars/class_archive.h"

#include "base/hash.h"
#include "platform/descriptor.h"
#include "platform/files.h"
#include "platform/thread.h"
#include "services/components/child_process.h"

#include <fmt/format.h>
#include <fstream>

namespace components {
namespace {

constexpr const char* class_list_file = "classes.lst";

} // namespace

ClassArchive::ClassArchive(JavaInstallation installation) : installation_(std::move(installation)) {
    // A JVM ignores the archive of another JVM, and that of jars with other modification times.
    std::vector<std::filesystem::path> files = installation_.class_path;
    files.push_back(installation_.java.executable);

    std::string key;
    for (std::error_code ignored; const auto& file : files)
        key += file.string() + std::to_string(last_write_time(file, ignored).time_since_epoch().count());

    archive_ =
        installation_.scratch /
        fmt::format("server-{:08x}.jsa", static_cast<std::uint32_t>(base::murmur2(base::as_bytes(key))));
}

std::string ClassArchive::jvm_option(const std::filesystem::path& server_folder) const {
    if (platform::can_access(archive_, platform::Access::read)) return "-XX:SharedArchiveFile=" + archive_;
    return "-XX:DumpLoadedClassList=" + (server_folder / class_list_file).string();
}

void ClassArchive::build_from(const std::filesystem::path& server_folder) {
    if (builder_.joinable() || base::SystemClock().now() < earliest_build_) return;

    std::string classes;
    std::getline(std::ifstream(server_folder / class_list_file), classes, '\0');
    classes.resize(classes.rfind('\n') + 1); // The server may be writing the last line.
    if (classes.empty()) return;

    builder_ = std::jthread([this, classes](const std::stop_token& stop) {
        platform::set_niceness(5);
        const platform::Descriptor lock =
            platform::open_locked(installation_.scratch, platform::LockMode::try_exclusive);
        if (lock && !platform::can_access(archive_, platform::Access::read)) dump(classes, stop);
    });
}

void ClassArchive::dump(const std::string& classes, const std::stop_token& stop) const {
    const std::string partial = installation_.scratch / "server.partial";
    const platform::CommandLine command{{installation_.java.executable, "-Xshare:dump", "-Xmx1g",
                                         "-XX:+UseSerialGC", "-XX:SharedClassListFile=/dev/stdin",
                                         "-XX:SharedArchiveFile=" + partial, "-cp",
                                         installation_.class_path_text()},
                                        {{"LANG", "C.UTF-8"}},
                                        installation_.scratch};
    const auto result = run_process(command, classes, std::chrono::minutes(10), 0, stop);

    const platform::Descriptor file = platform::open_for_reading(partial);
    if (!file) return;

    std::error_code error;
    // A JVM crashes on a damaged archive, so the file must be durable before it gets its name.
    if (result && result->exit_code == 0 && platform::sync_file(file)) {
        for (std::filesystem::directory_iterator old(installation_.scratch, error), end; !error && old != end;
             old.increment(error))
            if (old->path().extension() == ".jsa") platform::remove_file(old->path());
        std::filesystem::rename(partial, archive_, error);
    }

    platform::remove_file(partial);
}

} // namespace components
