#pragma once
// Tiered storage in one simulated broker process. It drives the production tasks, rolls and deletes local
// segments at random, reads from the remote tier and bootstraps followers.

#include "kafka/tiering/deleted_topics_task.h"
#include "kafka/tiering/partition_task.h"
#include "sim/data_log.h"

namespace sim {

class BrokerHost;
struct Cluster;
class RemoteTier;

class TieredBroker {
public:
    TieredBroker(Cluster& cluster, BrokerHost& broker);

    void tick();
    /// Tries to carry out FollowerStep::Do::restart_from_remote.
    void bootstrap(const Key& key);
    /// Serves DeleteRecords. REQUIRES: this broker leads, and the offset is committed.
    void delete_records(const Key& key, base::Offset below);
    /// Reads one record from the remote tier and checks it. Returns false if it is not available.
    bool read(const Key& key, base::Offset offset);
    const tiering::TopicPolicy& policy(const Key& key) { return refreshed(key).policy; }
    bool uploading() const { return uploads_ > 0; }

private:
    struct Replica {
        tiering::TopicIdPartition partition;
        tiering::TopicPolicy policy;
        base::Offset policy_at{-1}; ///< The image offset that `policy` comes from.
        tiering::RemoteView view;
        std::shared_ptr<tiering::PartitionTask> task;
    };
    /// A leader's response to ListOffsets for its earliest local offset.
    struct LeaderStart {
        base::Offset log_start, local_start;
        base::LeaderEpoch previous_epoch;
        std::vector<Record> history; ///< For DataLog::restart(), if the leader has no remote part.
    };

    void poll_metadata();
    void apply_metadata(std::size_t end);
    Replica& refreshed(const Key& key);
    void maintain(const Key& key);
    tiering::LeaderState leader_state(const Key& key);
    void run_task(const Key& key);
    void run_deleted_topics();
    void perform(const Key& key, const tiering::Step& step, std::function<void(tiering::StepResult)> done);
    void advance_log_start(const Key& key, base::Offset to);
    void restart(const Key& key, const LeaderStart& leader);

    Cluster& cluster_;
    World& world_;
    RemoteTier& remote_;
    BrokerHost& broker_;
    tiering::TaskOptions options_;
    tiering::MetadataCache cache_;
    std::size_t applied_ = 0; ///< The metadata records in the cache.
    bool caught_up_ = false;  ///< The cache has all records from before this process started.
    std::map<Key, Replica> replicas_;
    tiering::DeletedTopicsTask deleted_topics_;
    int offload_percent_; ///< The chance per tick that local retention applies.
    int uploads_ = 0;
};

} // namespace sim
