#include "session/local/tiered/store_owner.h"

#include "base/log.h"
#include "io/crypto/digest.h"
#include "platform/private_files.h"
#include "session/local/tiered/offline_store.h"
#include "session/local/topology/address_registry.h"

#include <fmt/ranges.h>

namespace local {

namespace fs = std::filesystem;

namespace {

/// Returns an empty path if the store is inside the data folder, or if there is no state folder.
/// The S3 endpoint is ignored, because one server can have several names.
fs::path owner_file_of(const RemoteStoreSpec& spec) {
    const fs::path state = AddressRegistry::default_path().parent_path();
    fs::path root = remote_root_of(spec);
    std::error_code error;
    if (state.empty() || !is_outside_data_dir(spec)) return {};

    if (!spec.config.is_s3())
        if (const fs::path resolved = fs::weakly_canonical(root, error); !error) root = resolved;

    const std::string name = root.lexically_normal();
    const auto digest = crypto::hash(crypto::Digest::sha256, base::as_bytes(name));
    return state / "remote-stores" / fmt::format("{:02x}", fmt::join(digest, ""));
}

} // namespace

base::Result<> claim_remote_store(const RemoteStoreSpec& spec) {
    const fs::path file = owner_file_of(spec);
    if (file.empty()) return {};

    std::error_code error;
    if (const auto owner = platform::read_private_file(file)) {
        if (fs::equivalent(*owner, spec.data_dir, error)) return {};
        if (const auto other = spec_of_last_run(*owner); other && owner_file_of(*other) == file) {
            return base::Error(
                base::ErrorCategory::refused,
                fmt::format("The remote segments in {} belong to {}, which has the same cluster ID. Each "
                            "cluster would delete the other's segments. Give {} a copy of the store, or "
                            "delete the other data folder if you no longer need its records.",
                            remote_root_of(spec).string(), *owner, spec.data_dir.string()));
        }
    }

    fs::create_directories(file.parent_path(), error);
    const fs::path folder = fs::weakly_canonical(fs::absolute(spec.data_dir, error), error);
    if (const auto saved = platform::write_private_file(file, folder.string()); !saved) {
        base::log::warn("cluster", "a copy of the data folder will not be kept from its remote store: {}",
                        saved.error().detail);
    }
    return {};
}

void release_remote_store(const RemoteStoreSpec& spec) {
    std::error_code error;
    fs::remove(owner_file_of(spec), error);
}

} // namespace local
