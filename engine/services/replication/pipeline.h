#pragma once
// Moves records from the source to the target while no leader changes. Each batch is fetched, converted,
// announced in a checkpoint and then produced. A partition has one batch in flight, and no batch is sent
// twice: after any error, a new pipeline starts from the end of the target's logs. Private to
// engine/services/replication. One thread. Source: decision 0072.
//
// Two runs read different records if the source deletes some in between. If their batches have the same
// sequence numbers, the target stores one and acknowledges both. Where that is possible, a batch counts as
// written only after it was read back.

#include "services/replication/checkpoint_store.h"
#include "services/replication/copy_state.h"

#include <list>

namespace wire {
struct ProduceResponse;
}

namespace replication {

class Pipeline final : public Pollable, public std::enable_shared_from_this<Pipeline> {
public:
    /// REQUIRES: claim_partitions() has run, and `state.topics` keeps its entries while the pipeline exists.
    Pipeline(CopyState& state, CheckpointStore& store);
    void start();
    void poll() override;

    /// Whether everything up to the partitions' ends is written. Never true with `follow`.
    bool done() const;
    /// Stops fetching and sending.
    void halt();
    bool has_writes_in_flight() const;

private:
    struct Lane {
        TopicCopy* topic = nullptr;
        PartitionCopy* copy = nullptr;
        PartitionRef target;
        std::list<OutgoingBatch> queue;
        std::size_t queued_bytes = 0;
        std::int64_t announced = -1;    ///< The target offset up to which the queue is in a saved checkpoint.
        bool unsaved = false;           ///< It is in `unsaved_`.
        bool scheduled = false;         ///< Its first batch is in Writer::ready or in flight.
        bool unconfirmed = false;       ///< Its first batch is acknowledged, but not read back yet.
        std::int64_t contested_end = 0; ///< Batches that start below this offset are read back.
    };
    /// A broker handles one request of a connection at a time, so there are several connections.
    struct Writer {
        std::vector<std::shared_ptr<BrokerLink>> links;
        std::deque<std::size_t> ready;
    };

    std::size_t enqueue(std::size_t index, const std::vector<FetchedBatch>& batches);
    void start_confirming();
    void mark_unsaved(std::size_t index);
    void save_checkpoints();
    void schedule(std::size_t index);
    void produce(Writer& writer, const std::shared_ptr<BrokerLink>& link);
    void on_produced(const std::vector<std::size_t>& sent, const wire::ProduceResponse& response);
    void acknowledge(std::size_t index, std::int64_t base_offset);
    void complete_batch(std::size_t index);
    [[noreturn]] void throw_rejection(Lane& lane, const base::Error& error);
    void update_progress();

    CopyState& state_;
    CheckpointStore& store_;
    Throttle throttle_;
    std::vector<Lane> lanes_;
    std::map<std::int32_t, Writer> writers_;
    std::shared_ptr<Fetcher> fetcher_, watcher_, confirmer_;
    std::shared_ptr<BrokerLink> store_link_;
    std::deque<std::size_t> unsaved_;
    std::size_t queued_bytes_ = 0, max_queued_bytes_;
    base::TimestampMs last_poll_ms_;
    bool halted_ = false;
};

/// The error of a run that a later one has replaced.
CopyError superseded_error(const std::string& partition);

} // namespace replication
