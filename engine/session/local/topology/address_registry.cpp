#include "session/local/topology/address_registry.h"

#include "base/log.h"
#include "io/net/range_claim.h"
#include "platform/damaged_files.h"
#include "platform/descriptor.h"
#include "platform/files.h"
#include "platform/posix_disk.h"

#include <algorithm>
#include <boost/json.hpp>
#include <charconv>
#include <cstdlib>
#include <fmt/format.h>
#include <sstream>

namespace local {

namespace fs = std::filesystem;
namespace json = boost::json;

namespace {

constexpr std::size_t max_address_registry_bytes = 1U << 20U;
constexpr base::TimestampMs range_reuse_delay_ms = 60 * 60 * 1000;
/// The release time of a range that is in use.
constexpr base::TimestampMs not_released = -1;

/// An exclusive lock on the address registry. The kernel releases it if the process ends.
platform::Descriptor lock_address_registry(const fs::path& file) {
    return platform::open_locked(file.string() + ".lock", platform::LockMode::exclusive,
                                 platform::LockFile::create_no_follow);
}

/// Resolves symbolic links, so that each folder has one name.
fs::path canonical_folder(const fs::path& folder) {
    std::error_code error;
    fs::path canonical = fs::weakly_canonical(folder, error);
    return error ? folder : canonical;
}

} // namespace

fs::path AddressRegistry::default_path() {
    const auto variable = [](const char* name) {
        const char* value = std::getenv(name);
        return fs::path(value ? value : "");
    };
    if (const fs::path state = variable("XDG_STATE_HOME"); state.is_absolute())
        return state / "riparium" / "addresses.json";
    const fs::path home = variable("HOME");
    return home.is_absolute() ? home / ".local/state/riparium/addresses.json" : fs::path();
}

std::int32_t AddressRegistry::reserve_range(
    const fs::path& folder,
    const std::function<std::int32_t(const std::set<std::int32_t>& others)>& choose) const {
    if (file_.empty()) return choose({});

    std::error_code error;
    fs::create_directories(file_.parent_path(), error);
    const platform::Descriptor lock = lock_address_registry(file_);

    const Entries before = read();
    const fs::path own = folder.empty() ? fs::path() : canonical_folder(folder);

    Entries entries;
    std::set<std::int32_t> others;
    for (const auto& [range, owner] : before) {
        if (owner == own || !fs::exists(owner, error)) continue;
        entries.emplace(range, owner);
        others.insert(range);
    }

    const std::int32_t range = choose(others);
    if (range > 0 && !own.empty()) entries.insert_or_assign(range, own);
    if (entries != before) write(entries);
    return range;
}

void AddressRegistry::mark_in_use(std::int32_t range) const {
    mark_released(range, not_released);
}

void AddressRegistry::mark_released(std::int32_t range, base::TimestampMs now) const {
    if (range > 0) update_release_times([&](ReleaseTimes& times) { times[range] = now; });
}

std::vector<std::int32_t> AddressRegistry::recently_used(base::TimestampMs now) const {
    std::vector<std::int32_t> ranges;
    update_release_times([&](ReleaseTimes& times) {
        for (auto& [range, time] : times) {
            if (time == not_released && net::RangeClaim(range).is_acquired()) time = now;
            // A range in use is listed too, because it may be released before the caller has chosen one.
            if (time == not_released || time > now - range_reuse_delay_ms) ranges.push_back(range);
        }

        const auto last_use = [&](std::int32_t range) {
            return times[range] == not_released ? now : times[range];
        };
        std::ranges::sort(ranges, std::greater(), last_use);
    });
    return ranges;
}

/// Each line of the file has a range and its release time.
void AddressRegistry::update_release_times(const std::function<void(ReleaseTimes&)>& change) const {
    if (file_.empty()) return;
    std::error_code ignored;
    fs::create_directories(file_.parent_path(), ignored);
    const platform::Descriptor lock = lock_address_registry(file_);

    platform::PosixDisk disk;
    const fs::path file = fs::path(file_).replace_extension(".released");
    ReleaseTimes times;
    if (const auto content = platform::read_file(disk, file, max_address_registry_bytes)) {
        std::istringstream lines{std::string(base::as_text(*content))};
        std::int32_t range = 0;
        for (base::TimestampMs time = 0; lines >> range >> time;) times[range] = time;
    }

    const ReleaseTimes before = times;
    change(times);
    if (times == before) return;

    std::string text;
    for (const auto& [range, time] : times) text += fmt::format("{} {}\n", range, time);
    if (const auto written = platform::replace_file(disk, file, base::as_bytes(text), false); !written) {
        base::log::warn("cluster", "the next cluster may get this one's addresses and clients: {}",
                        written.error().detail);
    }
}

AddressRegistry::Entries AddressRegistry::read() const {
    platform::PosixDisk disk;
    Entries entries;
    if (!disk.exists(file_)) return entries;
    const auto content = platform::read_file(disk, file_, max_address_registry_bytes);
    boost::system::error_code failed;
    const json::value parsed = content ? json::parse(base::as_text(*content), failed) : json::value();
    if (!content || failed || !parsed.is_object()) {
        (void)platform::set_aside_damaged(file_, "it is not a list of address ranges");
        return entries;
    }

    for (const auto& [key, folder] : parsed.as_object()) {
        std::int32_t range = 0;
        std::from_chars(key.data(), key.data() + key.size(), range);
        if (range > 0 && folder.is_string()) entries.emplace(range, std::string(folder.as_string()));
    }
    return entries;
}

void AddressRegistry::write(const Entries& entries) const {
    json::object root;
    for (const auto& [range, folder] : entries) root[std::to_string(range)] = folder.string();
    platform::PosixDisk disk;
    const auto written =
        platform::replace_file(disk, file_, base::as_bytes(json::serialize(root) + "\n"), false);
    if (!written) {
        base::log::warn("cluster", "other clusters may take this one's addresses: {}",
                        written.error().detail);
    }
}

} // namespace local
