#include "session/local/topology/data_format.h"

#include "base/properties.h"
#include "io/crypto/keyring.h"
#include "kafka/controller/quorum_state.h"
#include "platform/posix_disk.h"
#include "session/admin/changes/change_log.h"
#include "session/local/faults/loss_list.h"
#include "session/local/history/event_history.h"
#include "session/local/security/account_file.h"
#include "session/local/security/at_rest.h"
#include "session/local/topology/document.h"
#include "session/local/topology/node_list.h"

#include <cstdlib>
#include <fstream>

namespace local {

namespace fs = std::filesystem;

namespace {

struct VersionedFile {
    fs::path path;
    std::int64_t supported = 0;
    std::string_view member = "version";
};

std::vector<fs::path> subfolders_of(const fs::path& folder) {
    std::vector<fs::path> subfolders;
    std::error_code error, ignored;
    for (fs::directory_iterator at(folder, error), end; !error && at != end; at.increment(error))
        if (at->is_directory(ignored)) subfolders.push_back(at->path());
    return subfolders;
}

std::vector<VersionedFile> versioned_files_of(const fs::path& folder) {
    constexpr std::int64_t meta_properties_version = 1; // Kafka's MetaPropertiesVersion.V1
    std::vector<VersionedFile> files{
        {folder / node_list_name, data_folder_version},
        {folder / node_list_name, document_version, "layout.version"},
        {folder / node_list_name, document_version, "document.version"},
        {folder / loss_list_name, loss_list_version},
        {folder / event_history_name, event_history_version},
        {folder / admin::change_log_name, admin::change_log_version},
        {folder / keyring_file, crypto::keyring_version},
        {folder / account_store_file, account_store_version},
        {folder / own_account_folder / account_store_file, account_store_version}};

    for (const fs::path& node : subfolders_of(folder)) {
        files.push_back({node / "meta.properties", meta_properties_version});
        files.push_back({node / "__cluster_metadata-0/quorum-state", controller::max_quorum_state_version,
                         "data_version"});
    }
    return files;
}

/// Returns an empty object if the file cannot be read.
base::JsonObject read_versioned_file(const fs::path& path) {
    constexpr std::size_t max_bytes = 1U << 30U;
    std::error_code ignored;
    if (!fs::is_regular_file(path, ignored)) return {};

    if (path.extension() == ".jsonl") {
        std::array<char, 256> first_line{};
        std::ifstream(path).getline(first_line.data(), first_line.size());
        return base::parse_object(first_line.data()).value_or(base::JsonObject());
    }

    platform::PosixDisk disk;
    const auto bytes = platform::read_file(disk, path, max_bytes);
    if (!bytes) return {};
    if (path.extension() != ".properties")
        return base::parse_object(base::as_text(*bytes)).value_or(base::JsonObject());

    base::JsonObject numbers;
    if (const auto properties = base::read_properties(base::as_text(*bytes))) {
        for (const base::Property& property : *properties)
            numbers[property.key] = std::strtoll(property.value.c_str(), nullptr, 10);
    }
    return numbers;
}

} // namespace

base::Result<> check_folder_format(const fs::path& folder) {
    if (folder.empty()) return {};

    // An account writes to the folders of its own clusters as soon as it opens.
    std::vector<fs::path> folders;
    if (std::error_code ignored; fs::exists(folder / account_store_file, ignored))
        folders = subfolders_of(folder / "clusters");
    folders.insert(folders.begin(), folder);

    for (const fs::path& each : folders) {
        for (const VersionedFile& file : versioned_files_of(each)) {
            const base::JsonObject content = read_versioned_file(file.path);
            const auto supported =
                base::check_stored_version(file.path.string(), content, file.supported, file.member);
            if (!supported) return supported;
        }
    }
    return {};
}

} // namespace local
