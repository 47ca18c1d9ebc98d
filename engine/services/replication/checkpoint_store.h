#pragma once
// The compacted topic on the target that holds the state of all copies. Private to
// engine/services/replication. One thread. Its records are:
//
//   TOPIC-PARTITION   a Checkpoint
//   /run              no content; the record's offset is the number of a run
//   /producer/ID      a producer id; all runs use the first one in the log
//   /configs/TOPIC    the configs to restore after the copy, one KEY=VALUE or KEY (no override) per line

#include "services/replication/fetcher.h"

namespace replication {

/// A request takes no further checkpoints once it has this size.
inline constexpr std::size_t max_checkpoint_bytes = 512 << 10;

class CheckpointStore {
public:
    explicit CheckpointStore(Cluster& target) : target_(target) {}

    /// Creates the topic and registers this run, unless that is done.
    void open();
    std::int64_t run() const { return run_; }
    std::int64_t producer_id() const { return producer_id_; }

    using CheckpointCallback = std::function<void(const std::string& partition, base::Result<Checkpoint>)>;
    /// Reads the whole topic, oldest first.
    void load(const CheckpointCallback& visit);
    /// Reads what is saved after the last load(), while the result exists.
    std::shared_ptr<Fetcher> watch(CheckpointCallback visit);

    /// Saves `records` in the background, and calls `on_saved` if `owner` still exists.
    void save(const std::shared_ptr<BrokerLink>& link, const std::vector<records::KeyValue>& records,
              std::weak_ptr<void> owner, std::function<void()> on_saved);
    std::shared_ptr<BrokerLink> new_link() const;
    /// Saves `records` and waits. Returns the offset of the first.
    std::int64_t append(const std::vector<records::KeyValue>& records);

    /// The configs that a copy has overridden, with the values to restore, by topic.
    const std::map<std::string, client::ConfigChanges>& overridden_configs() const { return overridden_; }
    /// Saves an entry of overridden_configs() and waits. Empty `originals` remove it.
    void save_overridden_configs(const std::string& topic, const client::ConfigChanges& originals);

private:
    PartitionRef locate() const;
    void create_topic();
    void allocate_producer_id();
    /// Returns the record's offset.
    std::int64_t append(std::string_view key, std::optional<std::string> value);
    void apply(const records::RecordView& record, const CheckpointCallback& visit);

    Cluster& target_;
    bool opened_ = false;
    std::int64_t run_ = -1, producer_id_ = -1, loaded_to_ = 0;
    std::map<std::string, client::ConfigChanges> overridden_;
};

records::KeyValue key_value(std::string_view key, std::optional<std::vector<base::Byte>> value);

} // namespace replication
