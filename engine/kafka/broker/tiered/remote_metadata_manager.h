#pragma once
// Keeps a broker's cache of `__remote_log_metadata`, writes to that topic and creates it, like Kafka's
// TopicBasedRemoteLogMetadataManager. The cache advances only on request (decision 0102).
// Thread: the node's loop. Callbacks run in a later turn, and never after this object is destroyed.
// Error: REPLICA_NOT_AVAILABLE.

#include "kafka/broker/tiered/metadata_partition_client.h"
#include "kafka/tiering/metadata_cache.h"

namespace broker {

class RemoteMetadataManager {
public:
    using Callback = MetadataPartitionClient::Callback;

    explicit RemoteMetadataManager(BrokerContext& broker);
    ~RemoteMetadataManager();

    /// It holds only records that every in-sync replica has synced to disk.
    const tiering::MetadataCache& cache() const { return cache_; }
    bool topic_exists() const { return partition_count() > 0; }
    /// Starts creating the topic, unless it exists or is being created.
    void create_topic();

    /// Reads into the cache all records about the partition that are committed now.
    void sync(const tiering::TopicIdPartition& partition, Callback done);
    /// Likewise, for all partitions. REQUIRES: topic_exists().
    void sync_all(Callback done);
    /// Commits records about one partition, and reads them back into the cache. REQUIRES: there is a record.
    void write(const std::vector<tiering::MetadataRecord>& records, Callback done);

private:
    std::int32_t partition_count() const;
    MetadataPartitionClient& client(std::int32_t index);
    void complete_later(Callback done, base::Result<> result);

    BrokerContext& broker_;
    std::shared_ptr<BrokerCalls> calls_;
    tiering::MetadataCache cache_;
    std::map<std::int32_t, MetadataPartitionClient> clients_;
    bool creating_ = false;
    std::string creation_error_;
    std::shared_ptr<bool> alive_ = std::make_shared<bool>(true);
};

} // namespace broker
