#pragma once
// Replication invariants: there is one leader per partition and epoch; committed records never change and are
// on every later leader; a write is acknowledged only when min.insync.replicas brokers have it; and no
// producer's records are lost or duplicated.

#include "sim/broker_host.h"

#include <optional>

namespace sim {

class ClusterChecks {
public:
    explicit ClusterChecks(Cluster& cluster) : cluster_(cluster) {}

    /// Turns off the checks of the committed history, which an unclean election may change.
    void allow_unclean_elections() { unclean_ = true; }
    bool unclean() const { return unclean_; }

    void led(BrokerHost& broker, const Key& key, const replica::Leader& leader);
    void committed(BrokerHost& broker, const Key& key, Offset from, Offset to);
    void acknowledged(BrokerHost& broker, const Key& key, Offset offset);
    /// Called when the controller has made a decision or the active controller has changed.
    void decided();
    /// The active controller of the newest epoch, or null if only deposed controllers remain.
    const ControllerHost* controller() const;
    /// A consumer received these records.
    void consumed(const Key& key, Offset from, const std::vector<Record>& records);
    /// Runs the final checks. REQUIRES: all faults are healed and the cluster had time to recover.
    void audit();

    const std::optional<std::string>& violation() const { return violation_; }
    void violate(const std::string& what) {
        if (!violation_) violation_ = what;
    }
    std::uint64_t commits() const { return commits_; }

private:
    struct CommittedLog { ///< The committed history of one partition.
        std::vector<Record> records;
        std::vector<LeaderEpoch> committed_in;
        std::map<std::int32_t, HostId> leaders;
    };
    struct Membership { ///< The last observed ISR and ELR members, with their broker epochs.
        LeaderEpoch controller = base::no_epoch;
        std::int32_t partition_epoch = -1;
        std::map<BrokerId, std::int64_t> members;
    };
    void check_copies(const BrokerHost& broker, const Key& key, Offset offset);
    void check_members(const metadata::ClusterImage& image, const Key& key,
                       const metadata::PartitionInfo& info);
    void check_eligible_replicas_kept(const metadata::ClusterImage& image, const Key& key,
                                      const metadata::PartitionInfo& info);
    void audit_partition(const metadata::ClusterImage& image, const Key& key);
    void audit_sequences(const Key& key, const std::vector<Record>& records);

    Cluster& cluster_;
    std::optional<std::string> violation_;
    std::map<Key, CommittedLog> committed_logs_;
    std::map<Key, Membership> known_;
    LeaderEpoch newest_; ///< The highest epoch of any active controller so far.
    std::uint64_t commits_ = 0;
    bool unclean_ = false;
};

} // namespace sim
