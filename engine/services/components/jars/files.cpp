#include "services/components/jars/files.h"

#include <algorithm>
#include <fstream>
#include <sstream>

namespace components {

namespace fs = std::filesystem;

std::string file_content(const fs::path& file) {
    std::ostringstream content;
    content << std::ifstream(file, std::ios::binary).rdbuf();
    return std::move(content).str();
}

void append_to_file(const fs::path& file, std::string_view data) {
    fs::create_directories(file.parent_path());
    std::ofstream stream(file, std::ios::binary | std::ios::app);
    if (!(stream << data << std::flush))
        throw fs::filesystem_error("write", file, {errno, std::generic_category()});
}

std::vector<fs::path> folder_entries(const fs::path& folder) {
    std::vector<fs::path> entries;
    std::error_code error;
    for (fs::directory_iterator entry(folder, error), end; !error && entry != end; entry.increment(error))
        entries.push_back(entry->path());
    std::sort(entries.begin(), entries.end());
    return entries;
}

} // namespace components
