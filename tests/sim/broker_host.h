#pragma once
// A simulated broker process. It runs the production leader and follower cores over logs that can lose their
// unsynced tail, replays the metadata log into an image, and keeps a session with the active controller.

#include "kafka/replica/follower.h"
#include "kafka/replica/leader.h"
#include "kafka/shares/share_partition.h"
#include "sim/controller_host.h"
#include "sim/coordinators.h"
#include "sim/data_log.h"
#include "sim/faults.h"
#include "sim/tiered/tiered_broker.h"

#include <set>

namespace sim {

class BrokerHost;
/// The payload of a simulated record.
struct Body {
    std::vector<records::KeyValue> records; ///< Set for records that a coordinator wrote.
    int attempt = -1;                       ///< For a copied record: its transaction.
    std::int32_t partition = -1;            ///< For a copied record: its source.
    Offset offset{-1};
};
/// All processes of one run, and the callbacks of the invariant checks.
struct Cluster {
    World& world;
    Network& network;
    Quorums& quorums;
    std::map<HostId, std::unique_ptr<ControllerHost>> controllers;
    std::map<HostId, std::unique_ptr<BrokerHost>> brokers;
    GroupTopics::Rows topics;
    Duration lag_max = ms(1500);
    std::int32_t min_isr = 2;
    /// The maximum extra delay of AlterPartition responses and metadata updates.
    Duration max_metadata_delay{};
    groups::Settings groups;
    transactions::Settings transactions;
    shares::Settings shares;
    RemoteTier* remote = nullptr;           ///< Only in the "tiered" model.
    std::int64_t next_producer_id = 10'000; ///< Stands in for the controller's allocation.
    std::vector<Body> bodies = std::vector<Body>(1);
    std::uint32_t add_body(Body body) {
        bodies.push_back(std::move(body));
        return static_cast<std::uint32_t>(bodies.size() - 1);
    }
    std::set<base::TopicId> deleted_topics; ///< Those of which a broker has deleted a replica.
    // Callbacks for the invariant checks.
    /// Called once per committed record, in log order.
    std::function<void(const std::string& topic, std::int32_t partition, const Record&)> on_record;
    std::function<void(BrokerHost&, const Key&, const replica::Leader&)> on_leader;
    std::function<void(BrokerHost&, const Key&, Offset from, Offset to)> on_commit;
    std::function<void(BrokerHost&, const Key&, Offset)> on_ack;
    /// A leader in this epoch delivers these records to a share group member.
    std::function<void(const Key&, std::int32_t epoch, const std::vector<shares::Acquired>&)> on_shared;
    std::function<void(BrokerHost&)> on_stopped; ///< Called after a controlled shutdown.
};

class BrokerHost {
public:
    BrokerHost(Cluster& cluster, HostId host) : cluster_(cluster), world_(cluster.world), host_(host) {}

    void start();
    void die(Loss loss);
    /// Damages the folder of a broker that is not running.
    void damage_folder(Loss loss);
    /// Requests a controlled shutdown.
    void stop() { stopping_ = true; }
    /// Makes the disk full, or frees it again.
    void fill(bool full) { full_ = full; }
    HostId host() const { return host_; }
    bool up() const { return image_ != nullptr; }
    /// The broker epoch of this process, or -1 if it has not registered.
    std::int64_t epoch() const { return epoch_; }
    const metadata::ClusterImage& image() const { return *image_; }
    Coordinators& coordinators() { return *coordinators_; }
    TieredBroker& tiered() { return *tiered_; }
    const std::map<Key, DataLog>& disk() const { return disk_; }
    const replica::Leader* leader_of(const Key& key) const;
    /// The partition's leader according to this broker's metadata, or -1 if there is none.
    HostId leader_hint(const Key& key) const;

    /// Sends a request to a broker, possibly this one. `on_response` is called exactly once.
    void call(HostId to, const std::function<void(BrokerHost&, const Done&)>& serve, const Done& on_response);

    using Produced = Done;
    /// Appends as the leader. `done` is called when the record is committed or `deadline` passes.
    void append(const Key& key, Record record, Instant deadline, const Produced& done);
    /// Returns committed records starting at `from`, or nothing if this broker is not the leader.
    std::optional<std::vector<Record>> serve_read(const Key& key, Offset from) const;
    /// The result of a read_committed fetch, including the aborted transactions to skip.
    struct CommittedRead {
        std::vector<Record> records;
        std::vector<storage::AbortedTransaction> aborted;
        Offset end{0}; ///< The last stable offset.
    };
    std::optional<CommittedRead> serve_read_committed(const Key& key, Offset from);

private:
    friend class TieredBroker;
    struct Partition {
        replica::Assignment assignment;
        std::unique_ptr<replica::Leader> leader;
        std::optional<replica::Follower> follower;
        Offset high_watermark{0};
        std::map<replica::WaiterId, std::pair<Offset, Produced>> waiting;
    };
    struct PartitionFetch {
        Key key;
        replica::FetchState state;
    };
    struct PartitionData {
        Key key;
        replica::LeaderResponse answer;
        std::vector<Record> records; ///< With OFFSET_OUT_OF_RANGE, the history for DataLog::restart().
    };
    using Fetched = std::function<void(const std::vector<PartitionData>&)>;
    struct DelayedFetch {
        std::vector<PartitionFetch> fetch;
        Instant deadline;
        Fetched done;
        bool seen = false; ///< The fetch was already tried once.
    };
    using Reply = std::function<void(Action)>;

    // Controller session.
    void send_request(std::function<void(ControllerHost&, const Reply&)> serve, Action failed);
    void register_self();
    void send_heartbeat();
    void stopped();
    void fetch_metadata();
    void on_metadata(const Voter::Reply& reply);
    void send(const Key& key, const replica::Proposal& proposal);

    // Partitions.
    void publish(const metadata::ImageDelta* delta);
    void assign(const Key& key, const metadata::PartitionInfo& info);
    void remove_replica(Key key);
    void lead(const Key& key, Partition& partition, const replica::Assignment& next);
    void perform(const Key& key, replica::Effects effects);
    std::vector<Record> read(const Key& key, Offset from, Offset limit) const;
    void finish(const Key& key, Partition& partition, const replica::CompletedProduce& answered);
    void tick();

    // Replication.
    void fetch_all();
    void fetch_from(HostId leader);
    void serve_fetch(HostId from, std::int64_t broker_epoch, const std::vector<PartitionFetch>& fetch,
                     Fetched done);
    std::optional<std::vector<PartitionData>> try_complete(DelayedFetch& delayed);
    bool may_have_new_data(const PartitionFetch& fetch) const;
    bool read_partition(const PartitionFetch& fetch, PartitionData& answer);
    void complete_delayed_fetches();
    void on_fetched(const std::vector<PartitionFetch>& fetch, const std::vector<PartitionData>& responses);
    void apply_fetched(const PartitionFetch& fetch, const PartitionData& answer);

    Cluster& cluster_;
    World& world_;
    HostId host_;
    std::map<Key, DataLog> disk_;

    std::unique_ptr<metadata::ClusterImage> image_;
    replica::ActiveBrokers active_;
    std::map<Key, Partition> partitions_;
    std::unique_ptr<Coordinators> coordinators_;
    std::unique_ptr<TieredBroker> tiered_;         ///< Null without a remote tier.
    wire::BrokerRegistrationRequest registration_; ///< For this incarnation.
    std::int64_t epoch_ = -1;
    std::int64_t clean_epoch_ = -1; ///< The clean shutdown file; it survives the process.
    bool stopping_ = false;
    bool full_ = false;
    bool published_ = false;
    std::uint64_t metadata_fetch_id_ = 0; ///< The id of the metadata fetch in flight.
    std::uint64_t fetch_calls_ = 0;
    Offset seen_{-1}; ///< The last metadata offset, including control records.
    LeaderEpoch seen_epoch_{0};
    HostId controller_ = 101;
    std::map<HostId, std::uint64_t> fetching_; ///< The id of the fetch in flight, by leader.
    std::vector<DelayedFetch> delayed_fetches_;
    replica::WaiterId next_waiter_ = 1;
};

} // namespace sim
