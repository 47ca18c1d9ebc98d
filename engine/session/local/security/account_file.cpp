#include "session/local/security/account_file.h"

#include "base/log.h"
#include "platform/posix_disk.h"
#include "platform/private_files.h"
#include "session/local/topology/data_format.h"

#include <fmt/format.h>

namespace local {
namespace {

base::Result<base::JsonObject> read_json_object(const std::filesystem::path& file) {
    constexpr std::size_t max_bytes = 1U << 30U; // The same limit as the gateway uses for its store.
    platform::PosixDisk disk;
    const auto content = platform::read_file(disk, file, max_bytes);
    if (!content) return content.error();

    auto object = base::parse_object(base::as_text(*content));
    if (!object) {
        return base::Error(base::ErrorCategory::invalid_argument,
                           fmt::format("{} is not a JSON object. Repair or delete it.", file.string()));
    }
    return std::move(*object);
}

} // namespace

base::Result<base::JsonObject> read_account_store(const std::filesystem::path& account) {
    const std::filesystem::path file = account / account_store_file;
    auto store = read_json_object(file);
    if (!store) return store;

    if (const auto supported = base::check_stored_version(file.string(), *store, account_store_version);
        !supported)
        return supported.error();
    return store;
}

base::Result<base::JsonObject> read_account_file(const std::filesystem::path& data_dir) {
    std::error_code error;
    return exists(data_dir / account_file, error) ? read_json_object(data_dir / account_file)
                                                  : base::JsonObject();
}

base::Result<> write_account_file(const std::filesystem::path& data_dir, base::JsonObject document) {
    document.erase("iam");
    if (const auto stored = read_account_file(data_dir); stored && *stored == document) return {};
    return platform::write_private_file(data_dir / account_file, base::json_text(document));
}

base::Result<std::string> load_account_document(const std::filesystem::path& data_dir) {
    auto document = read_account_file(data_dir);
    if (!document) return document.error();
    if (document->empty()) return std::string();

    const std::filesystem::path account = base::text_at(*document, "account");
    if (const auto store = read_account_store(account); store && account.is_absolute()) {
        (*document)["iam"] = base::object_at(*store, "iam");
    } else {
        base::log::warn(
            "cluster",
            "IAM logins are refused, because the cluster's account in {} cannot be read. Start the "
            "account, or delete {} to detach the cluster from it.",
            account.string(), (data_dir / account_file).string());
        (*document)["iam"] = base::JsonObject{{"anyCredentials", false}};
    }

    return base::json_text(*document);
}

} // namespace local
