#pragma once
// An api::Session that runs a local cluster's brokers and controllers on background threads of this process.
// Its threads are `control` (lifecycle and the admin client), `loop-N` (the nodes) and `disk-N` (blocking
// I/O). The constructor starts only the control thread.

#include "api/rows/layout.h"
#include "api/session.h"
#include "base/uuid.h"
#include "session/local/topology/address_registry.h"
#include "session/local/topology/published_listener.h"

#include <filesystem>
#include <memory>

namespace api {
struct ClusterResources;
}

namespace local {

/// When a cluster answers on localhost:9092 (decision 0074).
enum class DefaultPortPolicy {
    never,
    if_chosen,
    if_unowned, ///< Also if no other cluster has the port when this one starts.
};

struct EmbeddedOptions {
    /// Holds one folder per node. Empty: a fresh temporary folder, removed after a clean stop.
    std::filesystem::path data_dir;
    /// The number of node threads; 0 derives it from the number of cores.
    int loops = 0;
    /// The nice value of the load generators' threads. A window raises it to stay responsive. Threads that
    /// host nodes never lower their priority, because other processes would starve them (decision 0049).
    int load_generator_niceness = 0;
    /// The layout's `.riparium` file. It is reloaded at each start and saved when brokers are added or
    /// removed.
    std::filesystem::path document;
    /// The master key file for encryption at rest. It is created if it is missing and the cluster is not
    /// encrypted yet. If empty, nothing is encrypted and an encrypted cluster cannot start.
    std::filesystem::path master_key;
    /// Opens ports 11001 and 11002 regardless of the cluster's settings.
    bool open_monitoring = false;
    /// An optional callback that overrides the stored layout from this start on. Called on `control`.
    std::function<void(api::ClusterLayout&)> override_layout;
    /// The registry of the address ranges of the user's clusters. If empty, other clusters are ignored.
    std::filesystem::path address_registry = AddressRegistry::default_path();
    DefaultPortPolicy default_port = DefaultPortPolicy::if_chosen;
    /// They replace the listeners of ListenerPlan::reach.
    std::vector<PublishedListener> published{};
    /// The port of the schema registry on the addresses of `published`. 0 selects the usual one.
    std::uint16_t published_registry_port = 0;
    /// The ID of a new cluster. The start fails if the data folder has another.
    std::optional<base::Uuid> cluster_id{};
    /// Whether the caller applies the document's `iam` section. If not, that section fails the start.
    /// If so, IAM clients wait for the first UseAccount after the start.
    bool applies_iam_section = false;
    /// Applied at each start like those of a document, if there is no document. May be null.
    std::shared_ptr<const api::ClusterResources> resources{};
    /// An optional callback that changes the defaults of the document or the preset. Unlike
    /// `override_layout`, it yields to settings that were made at run time. Called on any thread.
    std::function<void(api::ClusterLayout&)> adapt_defaults{};
    /// A client ID whose connections and denials are not reported, or empty. It grants no access. A lab gives
    /// it to the probes that check its tasks, some of which must fail (decision 0172).
    std::string unreported_client{};
    /// The ways into the cluster that the caller opens. They are only reported.
    std::vector<api::EntryPoint> entry_points{};
};

class EmbeddedCluster final : public api::Session {
public:
    EmbeddedCluster(api::ClusterLayout layout, EmbeddedOptions options);
    /// Stops the cluster cleanly if it runs; waits for it.
    ~EmbeddedCluster() override;

    api::RequestId submit(api::Command command) override;
    api::Batch drain() override;
    void set_wake(std::function<void()> fn) override;

    /// Whether a service has registered a handler for this command type. Any thread.
    bool handles(const std::type_info& command) const;

private:
    struct Services;
    std::unique_ptr<Services> services_;
};

} // namespace local
