#pragma once
// The per-user file that records which local cluster answers on localhost:9092. Any thread or process; it
// blocks on file I/O. Source: decision 0074.

#include "base/result.h"

#include <filesystem>
#include <optional>

namespace local {

inline constexpr std::uint16_t default_kafka_port = 9092;

struct DefaultPortOwner {
    std::filesystem::path data_dir; ///< Canonical. Empty if the user has chosen that no cluster has the port.
    bool temporary = false;         ///< The assignment ends when that cluster stops.
};

/// What is known when a cluster starts that does not own the port.
struct DefaultPortCandidate {
    bool first_start = false;
    bool owner_exists = false; ///< The owner's data folder exists.
    bool port_in_use = false;
};

/// Whether a starting cluster becomes the owner without being asked. `owner` is unset if there has been none.
bool takes_default_port(const std::optional<DefaultPortOwner>& owner, const DefaultPortCandidate& candidate);

class DefaultPortFile {
public:
    /// Uses $XDG_STATE_HOME/riparium.
    DefaultPortFile();
    /// With an empty path, no cluster has the port and none can get it.
    explicit DefaultPortFile(const std::filesystem::path& state_dir);

    /// A damaged file counts as the choice of no cluster.
    std::optional<DefaultPortOwner> owner() const;
    bool is_owned_by(const std::filesystem::path& data_dir) const;

    /// Makes this cluster the owner.
    base::Result<> assign(const std::filesystem::path& data_dir, bool temporary) const;
    /// Like assign(), but only if takes_default_port() says so. Of two concurrent calls, one succeeds.
    base::Result<> assign_if_unowned(const std::filesystem::path& data_dir, bool temporary,
                                     bool first_start) const;
    /// If this cluster is the owner, no cluster has the port until the user chooses one.
    base::Result<> release(const std::filesystem::path& data_dir) const;

private:
    template <class Change>
    base::Result<> update(Change change) const;

    std::filesystem::path file_;
};

} // namespace local
