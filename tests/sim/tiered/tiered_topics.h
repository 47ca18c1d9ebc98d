#pragma once
// The operator of the "tiered" model, and the faults of its remote tier. During the faults the operator
// changes retention, turns copying or tiering off and on, deletes records, and creates and deletes a second
// topic.

#include "sim/tiered/remote_tier.h"

namespace sim {

class TieredTopics {
public:
    TieredTopics(Cluster& cluster, ClusterChecks& checks);

    wire::CreateTopicsRequest creation_request(std::string_view name, int partitions);
    /// The remote tier heals at `until`.
    void inject_faults(Instant until);

private:
    metadata::ClusterImage::Configs random_configs(bool may_disable);
    void impair_remote_tier();
    void isolate_broker();
    void reconfigure(ControllerHost& controller);
    void create_or_delete_topic(ControllerHost& controller);
    void use_leaders(BrokerHost& broker);

    Cluster& cluster_;
    World& world_;
    RemoteTier remote_;
    // What this seed does.
    bool expires_ = world_.percent(60);
    bool disables_ = world_.percent(35);
    bool isolates_ = world_.percent(50);
    bool deletes_topics_ = world_.percent(35);
};

} // namespace sim
