#pragma once
// Makes a cluster in a container or on another machine appear as a local one. The attaching side gets a
// folder with a control socket and listens on the cluster's own 127.N addresses, and a tunnel carries both.
// Whoever has the token is the cluster's owner. One thread that may block. Source: decision 0135.

#include "io/net/range_claim.h"
#include "io/net/tls/tunnel.h"
#include "platform/disk.h"

#include <set>

namespace local {

inline constexpr std::uint16_t remote_access_port = 9099;

/// Accepts attachments on all addresses until the result is destroyed. `version` is Riparium's.
base::Result<std::unique_ptr<net::TunnelServer>> open_remote_access(const std::filesystem::path& data_dir,
                                                                    const std::string& token,
                                                                    const std::string& version);

/// Fails with `refused` for the folder of an Attachment, which has none of the cluster's data. Any thread.
base::Result<> check_not_attached(const std::filesystem::path& folder);

class Attachment {
public:
    Attachment(const net::Endpoint& server, const std::string& token, std::string version);
    /// Removes the folder.
    ~Attachment();

    /// Attaches, or follows added brokers and renewed certificates. After the first success, a `network`
    /// error may pass, as when the container restarts. The message has the next step.
    base::Result<> refresh();
    /// Stands for the cluster's data folder.
    const std::filesystem::path& folder() const { return folder_; }

private:
    base::Result<> create_folder();
    base::Result<> forward_addresses();

    const std::string version_;
    const std::filesystem::path folder_;
    std::unique_ptr<platform::Lock> lock_; ///< Set once the folder is this object's.
    std::string description_;              ///< The last one that was applied.
    std::int32_t range_ = 0;
    net::RangeClaim claim_;
    std::set<net::Endpoint> forwarded_;
    net::TunnelClient tunnel_;
};

} // namespace local
