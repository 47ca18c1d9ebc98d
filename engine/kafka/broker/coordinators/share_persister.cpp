#include "kafka/broker/coordinators/share_persister.h"

#include "base/log.h"
#include "kafka/broker/broker_context.h"
#include "kafka/broker/coordinators/coordinators.h"
#include "kafka/wire/messages/list_offsets.h"

#include <algorithm>
#include <map>
#include <utility>

namespace broker {

using kafka::ErrorCode;

namespace {

/// This allows time for a coordinator to fail over and load its log.
constexpr auto share_call_timeout = std::chrono::seconds(10);
constexpr auto share_retry_backoff = std::chrono::milliseconds(100);

/// Whether a retry, possibly on another coordinator, may succeed.
bool is_retriable_share_error(ErrorCode code) {
    switch (code) {
    case ErrorCode::not_coordinator:
    case ErrorCode::coordinator_not_available:
    case ErrorCode::coordinator_load_in_progress:
    case ErrorCode::network_exception:
    case ErrorCode::request_timed_out:
        return true;
    default:
        return false;
    }
}

/// Batches and retries the per-partition calls of one request type.
template <class Request, class Response>
class BatchedCalls {
public:
    using PartitionRequest = typename Request::PartitionData;
    using PartitionResponse = typename Response::PartitionResult;
    using OnDone = std::function<void(base::Result<PartitionResponse>)>;

    explicit BatchedCalls(BrokerContext& broker) : broker_(broker), timer_(broker.loop()) {}

    void enqueue(shares::ShareKey key, PartitionRequest data, OnDone done) {
        data.partition = key.partition;
        const base::Instant until = broker_.loop().turn_time() + share_call_timeout;
        send_soon({std::move(key), std::move(data), std::move(done), until});
    }

private:
    struct Call {
        shares::ShareKey key;
        PartitionRequest data;
        OnDone done;
        base::Instant until;
    };
    using Calls = std::vector<Call>;

    void send_soon(Call call) {
        queued_calls_.push_back(std::move(call));
        if (queued_calls_.size() > 1) return;
        broker_.loop().at_turn_end(net::TurnEnd::publish, [this, alive = std::weak_ptr(alive_)] {
            if (!alive.expired()) flush();
        });
    }

    /// Retries the call after a backoff, or fails it once its deadline has passed.
    void retry_later(Call call, const base::Error& why) {
        if (broker_.loop().turn_time() >= call.until) {
            base::log::warn("broker", "the share coordinator of {} is not responding: {}", call.key.text(),
                            why.detail);
            return call.done(base::Error(ErrorCode::coordinator_not_available, why.detail));
        }

        calls_to_retry_.push_back(std::move(call));
        if (timer_.armed()) return;
        timer_.set_after(share_retry_backoff, [this] {
            for (Call& one : std::exchange(calls_to_retry_, {})) send_soon(std::move(one));
        });
    }

    void flush() {
        std::map<std::pair<base::BrokerId, std::string>, Calls> together;
        for (Call& call : std::exchange(queued_calls_, {})) {
            const auto coordinator = broker_.coordinators().share_states().coordinator_of(call.key.text());
            if (coordinator)
                together[{*coordinator, call.key.group}].push_back(std::move(call));
            else
                retry_later(std::move(call), coordinator.error());
        }

        for (auto& [to, calls] : together) send(to.first, std::move(calls));
    }

    void send(base::BrokerId to, Calls calls) {
        const auto request = std::make_shared<Request>();
        request->group_id = calls.front().key.group;

        std::map<base::TopicId, std::vector<PartitionRequest>> topics;
        for (const Call& call : calls) topics[call.key.topic].push_back(call.data);
        for (auto& [id, partitions] : topics) {
            auto& topic = request->topics.emplace_back();
            topic.topic_id = id;
            topic.partitions = std::move(partitions);
        }

        const auto response = std::make_shared<Response>();
        const auto sent = std::make_shared<Calls>(std::move(calls));
        broker_.coordinators().calls().call(
            to, request, response, Request::api.versions.max,
            [this, sent, response, alive = std::weak_ptr(alive_)](const base::Result<>& called) {
                if (!alive.expired()) on_response(std::move(*sent), called, *response);
            });
    }

    void on_response(Calls calls, const base::Result<>& called, const Response& response) {
        for (Call& call : calls) {
            const PartitionResponse* result = called ? find_result(call.key, response) : nullptr;
            if (!result) {
                retry_later(std::move(call),
                            called ? base::Error(ErrorCode::network_exception) : called.error());
                continue;
            }

            const auto code = static_cast<ErrorCode>(result->error_code);
            base::Error error(code);
            if (result->error_message) error.detail = *result->error_message;

            if (code == ErrorCode::none)
                call.done(*result);
            else if (is_retriable_share_error(code))
                retry_later(std::move(call), error);
            else
                call.done(error);
        }
    }

    static const PartitionResponse* find_result(const shares::ShareKey& key, const Response& response) {
        for (const auto& topic : response.results) {
            if (topic.topic_id != key.topic) continue;
            for (const PartitionResponse& partition : topic.partitions)
                if (partition.partition == key.partition) return &partition;
        }
        return nullptr;
    }

    BrokerContext& broker_;
    Calls queued_calls_;   ///< Sent at the end of this turn.
    Calls calls_to_retry_; ///< Retried after a backoff.
    net::Timer timer_;
    std::shared_ptr<bool> alive_ = std::make_shared<bool>(true);
};

/// Finds the current leader epoch of a partition. This broker's metadata can lag, so the leader confirms it.
/// An offset that was stored with an older epoch would look truncated, and its records would be redelivered.
class LeaderEpochLookup {
public:
    using OnDone = std::function<void(base::Result<base::LeaderEpoch>)>;

    explicit LeaderEpochLookup(BrokerContext& broker) : broker_(broker), timer_(broker.loop()) {}

    void start(shares::ShareKey key, OnDone done) {
        send({std::move(key), std::move(done), broker_.loop().turn_time() + share_call_timeout});
    }

private:
    struct Call {
        shares::ShareKey key;
        OnDone done;
        base::Instant until;
    };

    void send(const Call& call) {
        const auto* partition =
            broker_.image().partition(call.key.topic, base::PartitionIndex(call.key.partition));
        if (!partition || partition->leader == base::no_broker) return retry_later(call);

        const auto request = std::make_shared<wire::OffsetForLeaderEpochRequest>();
        request->topics.emplace_back().topic = broker_.image().topic(call.key.topic)->name;
        auto& query = request->topics[0].partitions.emplace_back();
        query.partition = call.key.partition;
        query.current_leader_epoch = query.leader_epoch = partition->leader_epoch.value;

        const auto response = std::make_shared<wire::OffsetForLeaderEpochResponse>();
        const auto on_response = [this, call, response, epoch = partition->leader_epoch,
                                  alive = std::weak_ptr(alive_)](const base::Result<>& called) {
            if (alive.expired()) return;
            const bool has_result =
                called && response->topics.size() == 1 && response->topics[0].partitions.size() == 1;
            if (has_result && response->topics[0].partitions[0].error_code == 0) return call.done(epoch);
            retry_later(call);
        };

        broker_.coordinators().calls().call(partition->leader, request, response,
                                            wire::OffsetForLeaderEpochRequest::api.versions.max, on_response);
    }

    void retry_later(const Call& call) {
        if (broker_.loop().turn_time() >= call.until)
            return call.done(base::Error(ErrorCode::leader_not_available));
        calls_to_retry_.push_back(call);
        if (timer_.armed()) return;
        timer_.set_after(share_retry_backoff, [this] {
            for (const Call& one : std::exchange(calls_to_retry_, {})) send(one);
        });
    }

    BrokerContext& broker_;
    std::vector<Call> calls_to_retry_;
    net::Timer timer_;
    std::shared_ptr<bool> alive_ = std::make_shared<bool>(true);
};

/// Adapts a callback that needs only success or failure.
auto status_only(SharePersister::OnDone done) {
    return [done = std::move(done)](const auto& outcome) {
        if (outcome)
            done({});
        else
            done(outcome.error());
    };
}

} // namespace

struct SharePersister::Calls {
    explicit Calls(BrokerContext& broker)
        : initialize(broker), remove(broker), read(broker), write(broker), summarize(broker),
          leader_epoch(broker) {}

    BatchedCalls<wire::InitializeShareGroupStateRequest, wire::InitializeShareGroupStateResponse> initialize;
    BatchedCalls<wire::DeleteShareGroupStateRequest, wire::DeleteShareGroupStateResponse> remove;
    BatchedCalls<wire::ReadShareGroupStateRequest, wire::ReadShareGroupStateResponse> read;
    BatchedCalls<wire::WriteShareGroupStateRequest, wire::WriteShareGroupStateResponse> write;
    BatchedCalls<wire::ReadShareGroupStateSummaryRequest, wire::ReadShareGroupStateSummaryResponse> summarize;
    LeaderEpochLookup leader_epoch;
};

SharePersister::SharePersister(BrokerContext& broker) : calls_(std::make_unique<Calls>(broker)) {}

SharePersister::~SharePersister() = default;

void SharePersister::initialize(shares::ShareKey key, std::int32_t state_epoch, std::int64_t start,
                                OnDone done) {
    if (start < 0) return reset(std::move(key), base::LeaderEpoch(-1), state_epoch, start, std::move(done));
    calls_->leader_epoch.start(key, [=, this](const base::Result<base::LeaderEpoch>& epoch) {
        if (!epoch) return done(epoch.error());
        reset(key, *epoch, state_epoch, start, done);
    });
}

void SharePersister::reset(shares::ShareKey key, base::LeaderEpoch leader_epoch, std::int32_t state_epoch,
                           std::int64_t start, OnDone done) {
    wire::InitializeShareGroupStateRequest::PartitionData data;
    data.log_epoch = leader_epoch.value;
    data.state_epoch = state_epoch;
    data.start_offset = start;
    calls_->initialize.enqueue(std::move(key), data, status_only(std::move(done)));
}

void SharePersister::remove(shares::ShareKey key, OnDone done) {
    calls_->remove.enqueue(std::move(key), {}, status_only(std::move(done)));
}

void SharePersister::read(shares::ShareKey key, base::LeaderEpoch leader_epoch,
                          std::function<void(base::Result<State>)> done) {
    wire::ReadShareGroupStateRequest::PartitionData data;
    data.leader_epoch = leader_epoch.value;
    calls_->read.enqueue(std::move(key), data, std::move(done));
}

void SharePersister::write(shares::ShareKey key, Change change, OnDone done) {
    calls_->write.enqueue(std::move(key), std::move(change), status_only(std::move(done)));
}

void SharePersister::summarize(shares::ShareKey key, std::function<void(base::Result<Summary>)> done) {
    calls_->summarize.enqueue(std::move(key), {}, std::move(done));
}

} // namespace broker
