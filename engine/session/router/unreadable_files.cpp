#include "session/router/unreadable_files.h"

#include "platform/damaged_files.h"
#include "services/monitoring/settings_file.h"
#include "session/router/template_store.h"

#include <fmt/format.h>

namespace router {

std::vector<std::string> unreadable_files(const std::filesystem::path& folder) {
    std::vector<std::string> messages;
    if (folder.empty()) return messages;

    if (const auto templates = TemplateStore{folder / template_file_name}.load(); !templates)
        messages.push_back(templates.error().detail);
    if (const auto settings = monitoring::read_settings_file(folder); !settings)
        messages.push_back(settings.error().detail);

    for (const std::filesystem::path& file : platform::damaged_files(folder)) {
        messages.push_back(fmt::format("{} was set aside, and what could not be read from it is missing. "
                                       "Delete it to dismiss this problem.",
                                       file.string()));
    }
    return messages;
}

} // namespace router
