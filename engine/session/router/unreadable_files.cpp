#include "session/router/unreadable_files.h"

#include "platform/damaged_files.h"
#include "platform/files.h"
#include "services/monitoring/settings_file.h"
#include "session/router/template_store.h"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace router {

bool UnreadableFiles::update(const std::filesystem::path& folder, std::vector<std::string>& messages) {
    if (folder.empty()) return false;

    std::vector<Stamp> stamps;
    for (const char* name : {template_file_name, monitoring::settings_name}) {
        const auto status = platform::file_status(folder / name).value_or(platform::FileStatus());
        stamps.push_back({status.changed.seconds, status.changed.nanoseconds, status.size});
    }

    if (std::exchange(stamps_, stamps) != stamps) {
        file_errors_.clear();
        if (const auto templates = TemplateStore{folder / template_file_name}.load(); !templates)
            file_errors_.push_back(templates.error().detail);
        if (const auto settings = monitoring::read_settings_file(folder); !settings)
            file_errors_.push_back(settings.error().detail);
    }

    std::vector<std::filesystem::path> set_aside = platform::damaged_files(folder);
    for (const std::filesystem::path& shared : shared_folders_)
        std::ranges::move(platform::damaged_files(shared), std::back_inserter(set_aside));

    std::vector<std::string> found = file_errors_;
    for (const std::filesystem::path& file : set_aside) {
        found.push_back(fmt::format("{} was set aside, and what could not be read from it is missing. "
                                    "Delete it to dismiss this problem.",
                                    file.string()));
    }
    return std::exchange(messages, found) != found;
}

} // namespace router
