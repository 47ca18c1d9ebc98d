#pragma once
// Reads the configuration of a container that was written for an image of Kafka. Pure; any thread.
// Sources: Apache Kafka's docker/examples/README.md, and decision 0179.

#include "api/rows/layout.h"
#include "base/uuid.h"
#include "features/containers/image_settings.h"
#include "features/containers/several_brokers.h"
#include "session/local/topology/published_listener.h"

namespace containers {

struct InitialTopic {
    std::string name;
    std::int32_t partitions = 1;
    std::int16_t replication_factor = -1;
    std::map<std::string, std::string> configs{};
};

struct ContainerConfig {
    bool has_layout = false;    ///< As in the inputs.
    std::int64_t node_id = 1;   ///< As configured.
    std::int32_t broker_id = 1; ///< The same, if Riparium allows that ID.
    ClusterMembership membership;
    bool is_controller_only = false; ///< No cluster runs, and only `controller_listener` applies.
    std::optional<base::Uuid> cluster_id;
    bool keeps_stored_id = false; ///< `cluster_id` is only for a new cluster.
    std::string log_dir;          ///< Empty if it is not set.
    std::optional<metadata::ListenerAddress> controller_listener;
    std::optional<api::ListenerPlan> plan;             ///< Unset keeps the layout's listeners.
    std::optional<api::ClientCertificate> certificate; ///< Unset keeps the layout's, also with a `plan`.
    std::vector<local::PublishedListener> listeners;   ///< Without their `addresses`.
    std::map<std::string, std::string> broker_config;
    std::map<std::string, std::string>
        image_config; ///< The settings behind `certificate` and `topics`, and the authorizer.
    std::map<std::string, std::string> passwords; ///< For PLAIN and SCRAM, by user name.
    std::set<std::string> user_sources;           ///< The variables that hold them.
    std::vector<InitialTopic> topics;
    std::vector<std::string> warnings;
};

/// Fails with `invalid_config`. The message names the variable and the fix, and quotes no password.
base::Result<ContainerConfig> read_container_config(const ContainerInputs& inputs);

} // namespace containers
