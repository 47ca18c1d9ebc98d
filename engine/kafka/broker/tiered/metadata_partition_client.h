#pragma once
// Produces to and consumes one partition of `__remote_log_metadata` over the inter-broker listener. It sends
// one request at a time, and none unless a caller is waiting. Thread: the node's loop.

#include "base/bytes.h"
#include "base/result.h"
#include "base/types.h"
#include "io/net/loop.h"

#include <list>
#include <optional>
#include <vector>

namespace metadata {
struct PartitionInfo;
}
namespace wire {
struct Message;
}

namespace broker {

class BrokerCalls;
class BrokerContext;

class MetadataPartitionClient {
public:
    using Values = std::vector<std::vector<base::Byte>>;
    using Callback = std::function<void(base::Result<>)>;

    /// `apply` receives each committed value once, in log order. Stop `calls` before destroying this object.
    MetadataPartitionClient(BrokerContext& broker, BrokerCalls& calls, std::int32_t index,
                            std::function<void(base::Bytes)> apply);

    /// Appends the values with acks=all, and consumes up to them. A retry may append them twice. Without
    /// values, it consumes what is committed now. `done` runs in a later turn. Error: REPLICA_NOT_AVAILABLE
    /// after some seconds without progress; the values may still be committed.
    void submit(Values values, Callback done);

private:
    struct Operation {
        Values values;
        Callback done;
        base::Instant since;             ///< The liveness time of the last progress.
        std::uint64_t request = 0;       ///< The last request that was sent for it.
        std::optional<base::Offset> end; ///< It is complete once the records below this offset are consumed.
    };

    const metadata::PartitionInfo* partition() const;
    void poll();
    void send_next();
    void list_end_offset();
    void produce();
    void fetch();
    void call(std::shared_ptr<wire::Message> request, std::shared_ptr<wire::Message> response,
              std::int16_t version, std::function<base::Result<>()> handle);
    void set_end(base::Offset end);
    base::Result<> consume(const base::Buffer& batches);
    void complete_operations();

    BrokerContext& broker_;
    BrokerCalls& calls_;
    std::int32_t index_;
    std::function<void(base::Bytes)> apply_;
    std::list<Operation> operations_;
    base::Offset position_{0};                    ///< The next offset to consume.
    std::uint64_t request_ = 0;                   ///< The number of the last request.
    std::optional<base::LeaderEpoch> sent_epoch_; ///< Set while that request is in flight.
    bool wrote_last_ = false;                     ///< Reads and writes take turns.
    bool truncated_ = false; ///< The log has lost consumed records, so nothing more is sent.
    std::string last_error_;
    net::Timer timer_;
};

} // namespace broker
