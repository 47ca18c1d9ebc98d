#include "kafka/broker/replication/alter_partition_manager.h"

#include "base/log.h"
#include "kafka/broker/broker_context.h"
#include "kafka/broker/controller_channel/controller_channel.h"
#include "kafka/broker/meter.h"
#include "kafka/broker/replication/replica_manager.h"

#include <map>
#include <utility>

namespace broker {

using kafka::ErrorCode;

namespace {

constexpr auto proposal_retry_backoff = std::chrono::milliseconds(50);

void add_proposal(wire::AlterPartitionRequest::TopicData& topic, std::int32_t index,
                  const replica::Proposal& proposal) {
    auto& data = topic.partitions.emplace_back();
    data.partition_index = index;
    data.leader_epoch = proposal.leader_epoch.value;
    data.partition_epoch = proposal.partition_epoch;
    data.leader_recovery_state = proposal.recovering ? 1 : 0;

    for (const auto& member : proposal.isr) {
        auto& state = data.new_isr_with_epochs.emplace_back();
        state.broker_id = member.id.value;
        state.broker_epoch = member.broker_epoch;
    }
}

} // namespace

AlterPartitionManager::AlterPartitionManager(BrokerContext& broker, Meter& meter)
    : broker_(broker), meter_(meter), retry_timer_(broker.loop()), isr_check_timer_(broker.loop()),
      alive_(std::make_shared<AlterPartitionManager*>(this)) {}

AlterPartitionManager::~AlterPartitionManager() {
    *alive_ = nullptr;
}

void AlterPartitionManager::start(base::Duration lag_max) {
    check_interval_ = lag_max / 2;
    check_later();
}

void AlterPartitionManager::propose(const Key& partition, replica::Proposal proposal) {
    const bool again = proposal.again;
    unsent_.insert_or_assign(partition, std::move(proposal));
    if (again) {
        if (!retry_timer_.armed()) retry_timer_.set_after(proposal_retry_backoff, [this] { send(); });
        return;
    }
    send_soon();
}

void AlterPartitionManager::send_soon() {
    if (std::exchange(send_scheduled_, true)) return;
    broker_.loop().at_turn_end(net::TurnEnd::publish, [alive = alive_] {
        if (*alive) (*alive)->send();
    });
}

void AlterPartitionManager::send() {
    send_scheduled_ = false;
    if (!in_flight_.empty() || unsent_.empty()) return;

    auto request = std::make_shared<wire::AlterPartitionRequest>();
    request->broker_id = broker_.config().id.value;
    request->broker_epoch = broker_.channel().broker_epoch();

    std::map<base::TopicId, std::size_t> topics;
    for (auto& [key, proposal] : std::exchange(unsent_, {})) {
        Partition* partition = broker_.replicas().partition(key.topic, key.partition);
        if (!partition || !partition->leads() || !partition->leader()->still_wanted(proposal.id)) continue;

        const auto [at, fresh] = topics.try_emplace(key.topic, request->topics.size());
        if (fresh) request->topics.emplace_back().topic_id = key.topic;
        add_proposal(request->topics[at->second], key.partition, proposal);
        in_flight_.emplace(key, std::move(proposal));
    }

    if (in_flight_.empty()) return;

    const auto response = std::make_shared<wire::AlterPartitionResponse>();
    broker_.channel().call_controller(request, response, [alive = alive_, response](base::Result<> called) {
        if (*alive) (*alive)->handle_response(called, *response);
    });
}

void AlterPartitionManager::handle_response(const base::Result<>& called,
                                            const wire::AlterPartitionResponse& response) {
    const base::log::NodeScope node(broker_.config().name);
    Proposals sent = std::exchange(in_flight_, {});

    const ErrorCode all = called ? static_cast<ErrorCode>(response.error_code) : called.error().code;
    if (all == ErrorCode::none) {
        for (const auto& topic : response.topics) {
            for (const auto& result : topic.partitions) {
                if (const auto found = sent.extract(Key{topic.topic_id, result.partition_index}); found)
                    apply_partition_result(found.key(), found.mapped(), result);
            }
        }
    }

    // Fail the proposals without a result: all of them after a controller change, stale epoch or disconnect.
    for (const auto& [key, proposal] : sent)
        refuse(key, proposal, all == ErrorCode::none ? ErrorCode::unknown_server_error : all);

    if (!unsent_.empty() && !retry_timer_.armed()) send_soon();
}

void AlterPartitionManager::apply_partition_result(
    const Key& key, const replica::Proposal& proposal,
    const wire::AlterPartitionResponse::PartitionData& result) {
    const auto code = static_cast<ErrorCode>(result.error_code);
    if (code != ErrorCode::none) return refuse(key, proposal, code);

    Partition* partition = broker_.replicas().partition(key.topic, key.partition);
    if (!partition || !partition->leads()) return;

    replica::Assignment committed = partition->assignment();
    committed.leader = base::BrokerId(result.leader_id);
    committed.leader_epoch = base::LeaderEpoch(result.leader_epoch);
    committed.partition_epoch = result.partition_epoch;
    committed.isr = metadata::to_replicas(result.isr);
    committed.recovering = result.leader_recovery_state != 0;

    broker_.replicas().apply_effects(*partition, partition->proposal_accepted(proposal.id, committed));
}

void AlterPartitionManager::refuse(const Key& key, const replica::Proposal& proposal, ErrorCode code) {
    Partition* partition = broker_.replicas().partition(key.topic, key.partition);
    if (!partition || !partition->leads()) return;
    meter_.count(metrics::Counter::failed_isr_updates);
    base::log::debug("broker", "ISR of {}: {}", partition->name().text(), kafka::name(code));
    broker_.replicas().apply_effects(*partition, partition->proposal_failed(proposal.id, code));
}

void AlterPartitionManager::brokers_changed() {
    if (std::exchange(check_scheduled_, true)) return;
    broker_.loop().at_turn_end(net::TurnEnd::write, [alive = alive_] {
        if (*alive) (*alive)->check_all();
    });
}

void AlterPartitionManager::check_all() {
    check_scheduled_ = false;
    for (const auto& [key, partition] : broker_.replicas().partitions())
        if (partition->leads()) broker_.replicas().apply_effects(*partition, partition->check_isr());
}

void AlterPartitionManager::check_later() {
    isr_check_timer_.set_after(check_interval_, [this] {
        check_all();
        check_later();
    });
}

} // namespace broker
