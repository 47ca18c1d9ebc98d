#pragma once
// What `serve --container` adds: the environment's configuration, published listeners and remote access.
// Thread: main; apply() also runs on `control`. Source: decision 0179.

#include "app/ctl/cluster_runner.h"
#include "app/ctl/command.h"
#include "features/containers/kafka_environment.h"
#include "features/containers/probe_port.h"
#include "io/net/tls/tunnel.h"

namespace ctl {

/// Returns $RIPARIUM_TOKEN or the text of $RIPARIUM_TOKEN_FILE, or "" without either. Fails if it is too
/// short.
base::Result<std::string> read_token();

/// With --container and no layout, adds $RIPARIUM_PRESET as --preset.
Invocation with_preset_variable(Invocation call);

class ContainerMode {
public:
    /// Reads the environment, checks the volume, and completes `options`.
    base::Result<> configure(const Invocation& call, local::EmbeddedOptions& options);
    bool is_controller_only() const { return config_.is_controller_only; }
    /// Stands in for a separate controller until a signal arrives, so that services that depend on it start.
    void idle_as_controller();
    /// The layout without a preset or a cluster file.
    api::ClusterLayout single_broker_layout() const;
    /// Remembers the declared layout, and calls apply().
    void start_from(api::ClusterLayout& declared);
    /// A setting that only an earlier start's environment had gets its declared value back.
    void apply(api::ClusterLayout& layout) const;
    /// If the environment has topics, or has or had users, applies them in a run without published listeners.
    /// No client can then log in with an old password, be refused with a new one, or auto-create such a
    /// topic.
    base::Result<> provision(const api::ClusterLayout& layout, local::EmbeddedOptions options);
    /// Opens the port for `cluster attach`, and marks the container as healthy.
    base::Result<> on_ready(const ClusterRunner& runner);
    /// The lines of Kafka's log that Testcontainers and scripts wait for.
    std::string started_lines() const;
    const std::string& token() const { return token_; }

private:
    base::Result<> prepare_volume();
    /// Stores the names that the environment has set, with the earlier ones until those are removed.
    base::Result<> save_names() const;

    containers::ContainerConfig config_;
    api::ClusterLayout declared_;
    std::string token_;
    std::filesystem::path data_dir_;
    std::int32_t first_range_ = 0; ///< Set at the first start.
    std::vector<std::string> removed_keys_, removed_users_;
    std::unique_ptr<net::TunnelServer> remote_access_;
    std::optional<containers::ProbePort> controller_port_;
};

} // namespace ctl
