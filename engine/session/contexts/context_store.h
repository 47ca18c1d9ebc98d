#pragma once
// The user's saved contexts, which the window and ripariumctl share. Secrets are kept in the desktop keyring
// or, without one, in a file of mode 0600. Every call reads the files again, and changes are atomic and
// locked against other processes. Any thread that may block, because the keyring may prompt the user.

#include "api/contexts/context.h"
#include "base/result.h"

#include <filesystem>
#include <map>

namespace contexts {

/// Why each file cannot be read, by the name of its context.
using DamagedContexts = std::map<std::string, base::Error>;

class ContextStore {
public:
    /// The user's configuration folder.
    static std::filesystem::path default_folder();
    explicit ContextStore(std::filesystem::path folder = default_folder());

    /// Sorted by name, without secrets. It never uses the keyring. A damaged file is left out, and is added
    /// to `damaged`.
    base::Result<std::vector<api::Context>> list(DamagedContexts* damaged = nullptr) const;
    /// Includes the secrets. For an unknown name, the error lists the known ones.
    base::Result<api::Context> load(const std::string& name) const;
    /// Adds the stored secrets that `context.secret_keys` names, for testing an edited context.
    base::Result<api::Context> with_secrets(api::Context context) const;
    /// Saves what differs from `original`, the context as list() returned it, and keeps what others have
    /// changed since. An `original` without a name adds a new context. It never replaces a damaged file.
    base::Result<> save(const api::Context& edited, const api::Context& original = {}) const;
    /// Also deletes its secrets.
    base::Result<> remove(const std::string& name) const;

    /// Where the context's secrets are.
    enum class SecretLocation { none, keyring, file };
    base::Result<SecretLocation> secret_location(const std::string& name) const;

    /// The context that ripariumctl uses when no cluster is named. Empty for none.
    base::Result<std::string> current() const;
    base::Result<> set_current(const std::string& name) const;
    /// The private folder for the context's metrics, alarms and templates. It may not exist yet; remove()
    /// deletes it. Empty for an invalid name.
    std::filesystem::path state_folder(const std::string& name) const;
    /// The folder of a cluster's plan, which all its contexts share. Empty without a home folder.
    static std::filesystem::path plan_folder(const std::string& cluster_id);
    /// Likewise, for the cluster's recorded changes.
    static std::filesystem::path change_folder(const std::string& cluster_id);

private:
    std::filesystem::path folder_;
};

} // namespace contexts
