#pragma once
// A load generator that consumes topics in a consumer group, with a processing delay per record. Used on the
// generator's thread.

#include "services/workload/audit.h"
#include "services/workload/client.h"
#include "services/workload/partition_queues.h"

#include <map>

namespace workload {

class Consumer final : private RdKafka::RebalanceCb {
public:
    Consumer(const api::ConsumerPlan& plan, const GeneratorContext& context);
    /// Runs until it is stopped or killed, or the client has a fatal error.
    void run();

private:
    using Partitions = std::vector<RdKafka::TopicPartition*>;

    bool open();
    void rebalance_cb(RdKafka::KafkaConsumer* client, RdKafka::ErrorCode what,
                      Partitions& partitions) override;
    void on_assigned(Partitions& partitions);
    void on_revoked(const Partitions& partitions);
    void set_paused(bool paused);
    void handle_message(RdKafka::Message& message);
    void process_record(RdKafka::Message& message);
    void publish_progress();
    void finish();

    const api::ConsumerPlan plan_;
    const GeneratorContext context_;
    RunControl& control_;
    Report& report_;
    base::SystemClock clock_;
    ErrorForwarder events_;
    std::unique_ptr<RdKafka::KafkaConsumer, ClientDeleter> client_;
    PartitionQueues queues_;
    std::map<TopicAndPartition, std::int64_t> positions_; ///< Per assigned partition; -1 if unknown.
    bool paused_ = false;
};

} // namespace workload
