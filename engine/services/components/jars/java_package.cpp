#include "services/components/jars/java_package.h"

#include "base/assert.h"
#include "base/crc32c.h"
#include "base/text.h"
#include "services/components/embedded_files.h"

#include <algorithm>
#include <fmt/format.h>

namespace components {

std::vector<PinnedJar> JavaPackage::jars() const {
    std::vector<PinnedJar> all;
    for (const std::string& line : base::split(lock, '\n')) {
        if (line.empty() || line.starts_with('#')) continue;

        const auto columns = base::split(line, ' ');
        const auto parts = base::split(columns[0], ':');
        RIPARIUM_ASSERT(columns.size() == 3 && (parts.size() == 3 || parts.size() == 5),
                        "a lock file has a malformed line");

        const std::string &group = parts[0], &artifact = parts[1], &release = parts[2];
        const std::string file =
            artifact + '-' + release + (parts.size() == 5 ? '-' + parts[4] + '.' + parts[3] : ".jar");
        std::string group_path = group;
        std::ranges::replace(group_path, '.', '/');

        const bool is_taken = std::ranges::count(all, file, &PinnedJar::file_name) > 0;
        all.push_back({columns[0], fmt::format("{}/{}/{}/{}", group_path, artifact, release, file),
                       is_taken ? group + '.' + file : file, std::stoll(columns[1]), columns[2]});
    }

    return all;
}

std::int64_t JavaPackage::download_bytes() const {
    std::int64_t total = 0;
    for (const PinnedJar& jar : jars()) total += jar.bytes;
    return total;
}

std::string JavaPackage::version() const {
    return fmt::format("{:08x}", base::crc32c(base::as_bytes(lock)));
}

std::string JavaPackage::revision() const {
    std::string text;
    for (const auto& [path, content] : sources) text.append(path).append(content);
    return fmt::format("{}-{:08x}", version(), base::crc32c(base::as_bytes(text)));
}

JavaPackage embedded_package(std::string_view name, const std::vector<std::string_view>& modules) {
    JavaPackage package{std::string(name), {}, {}};
    const std::string lock = fmt::format("locks/{}.lock", name);
    for (const EmbeddedFile& file : java_files)
        if (file.path == lock) package.lock = file.content;

    for (const std::string_view folder : modules) {
        const std::string main = fmt::format("{}/src/main/", folder);
        for (const EmbeddedFile& file : java_files)
            if (file.path.starts_with(main)) package.sources[file.path.substr(main.size())] = file.content;
    }

    RIPARIUM_ASSERT(!package.lock.empty(), "a Java package has no lock file");
    return package;
}

} // namespace components
