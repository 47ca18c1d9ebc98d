#include "session/local/control/default_port.h"

#include "base/json/fields.h"
#include "io/net/address.h"
#include "platform/private_files.h"
#include "session/local/topology/address_registry.h"
#include "session/local/topology/data_format.h"

#include <boost/json.hpp>

namespace local {

namespace {

struct StoredPortOwner {
    std::string data_dir;
    bool temporary = false;

    void fields(base::JsonFields& f) {
        f("data_dir", data_dir);
        f("temporary", temporary);
    }
};

std::filesystem::path canonical_data_dir(const std::filesystem::path& data_dir) {
    std::error_code error;
    const auto canonical =
        std::filesystem::weakly_canonical(std::filesystem::absolute(data_dir, error) / "", error);
    return error ? data_dir : (canonical / "").parent_path();
}

} // namespace

bool takes_default_port(const std::optional<DefaultPortOwner>& owner, const DefaultPortCandidate& candidate) {
    if (!owner) return true;
    if (owner->data_dir.empty()) return false;
    // A temporary cluster that was killed leaves its folder behind.
    const bool is_gone = !candidate.owner_exists || (owner->temporary && !candidate.port_in_use);
    // The applications of an owner that is gone must not reach the data of another existing cluster.
    return is_gone && candidate.first_start;
}

DefaultPortFile::DefaultPortFile() : DefaultPortFile(AddressRegistry::default_path().parent_path()) {}

DefaultPortFile::DefaultPortFile(const std::filesystem::path& state_dir)
    : file_(state_dir.empty() ? std::filesystem::path() : state_dir / "default-port.json") {}

std::optional<DefaultPortOwner> DefaultPortFile::owner() const {
    if (std::error_code error; !std::filesystem::exists(file_, error)) return std::nullopt;
    const auto text = platform::read_private_file(file_);
    const auto object = text ? base::parse_object(*text) : std::nullopt;
    StoredPortOwner stored;
    if (!object || !base::read_json(*object, stored, "")) return DefaultPortOwner();
    return DefaultPortOwner{stored.data_dir, stored.temporary};
}

bool DefaultPortFile::is_owned_by(const std::filesystem::path& data_dir) const {
    const auto current = data_dir.empty() ? std::nullopt : owner();
    return current && current->data_dir == canonical_data_dir(data_dir);
}

/// Saves the owner that `change` returns, if any, under the lock of the state folder.
template <class Change>
base::Result<> DefaultPortFile::update(Change change) const {
    if (file_.empty()) {
        return base::Error(base::ErrorCategory::io,
                           "Cannot assign localhost:9092, because there is no state folder. Set HOME.");
    }

    std::error_code ignored; // Writing reports the problem.
    std::filesystem::create_directories(file_.parent_path(), ignored);
    const platform::DirectoryLock lock(file_.parent_path());
    const std::optional<DefaultPortOwner> next = change();
    if (!next) return {};

    const auto object = base::to_json(StoredPortOwner{next->data_dir.string(), next->temporary});
    return platform::write_private_file(file_, boost::json::serialize(object) + '\n');
}

base::Result<> DefaultPortFile::assign(const std::filesystem::path& data_dir, bool temporary) const {
    if (data_dir.empty()) {
        return base::Error(base::ErrorCategory::invalid_argument,
                           "This cluster has no data folder yet. Start it first.");
    }
    return update([&] { return DefaultPortOwner{canonical_data_dir(data_dir), temporary}; });
}

base::Result<> DefaultPortFile::assign_if_unowned(const std::filesystem::path& data_dir, bool temporary,
                                                  bool first_start) const {
    if (file_.empty()) return {};

    return update([&]() -> std::optional<DefaultPortOwner> {
        const auto current = owner();

        std::error_code error;
        // A folder that cannot be examined counts as existing.
        const bool exists = current && (std::filesystem::exists(current->data_dir, error) || error);
        const bool is_refused = first_start && exists && !check_folder_format(current->data_dir);
        // Testing the port occupies it for a moment, which could defeat an owner that is starting.
        const bool in_use = current && (current->temporary || is_refused) &&
                            !net::can_bind({"127.0.0.1", default_kafka_port});

        // A folder that this build cannot start counts as deleted, unless another build may be running it.
        const bool has_owner = exists && (!is_refused || in_use);
        if (!takes_default_port(current, {first_start, has_owner, in_use})) return std::nullopt;
        return DefaultPortOwner{canonical_data_dir(data_dir), temporary};
    });
}

base::Result<> DefaultPortFile::release(const std::filesystem::path& data_dir) const {
    return update([&] { return is_owned_by(data_dir) ? std::optional(DefaultPortOwner()) : std::nullopt; });
}

} // namespace local
