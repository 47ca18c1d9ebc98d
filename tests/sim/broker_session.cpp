// The requests that a simulated broker sends: registration, heartbeats, metadata fetches and AlterPartition
// to the controllers, and calls to other brokers.
#include "sim/broker_host.h"

namespace sim {

using kafka::ErrorCode;

namespace {

constexpr Duration broker_heartbeat_interval = ms(150);
constexpr Duration rpc_timeout = ms(400);

} // namespace

void BrokerHost::send_request(std::function<void(ControllerHost&, const Reply&)> serve, Action failed) {
    const auto answered = std::make_shared<bool>(false);
    const auto give_up = [this, answered, failed = std::move(failed)] {
        if (std::exchange(*answered, true)) return;
        controller_ = 101 + (controller_ - 101 + 1) % static_cast<int>(cluster_.controllers.size());
        failed();
    };

    ControllerHost& target = *cluster_.controllers.at(controller_);
    cluster_.network.call(
        host_, controller_,
        [&target, &network = cluster_.network, serve = std::move(serve), answered,
         give_up](const Network::Call& call) {
            if (!target.active()) return network.reply(call, give_up);
            serve(target, [&network, call, answered](Action done) {
                network.reply(call, [answered, done = std::move(done)] {
                    if (!std::exchange(*answered, true)) done();
                });
            });
        },
        give_up);

    world_.on(host_, world_.now() + rpc_timeout, give_up);
}

void BrokerHost::call(HostId to, const std::function<void(BrokerHost&, const Done&)>& serve,
                      const Done& on_response) {
    if (to == host_) return serve(*this, on_response);

    const auto completed = std::make_shared<bool>(false);
    const auto answered = [completed, on_response](ErrorCode code) {
        if (!std::exchange(*completed, true)) on_response(code);
    };
    const auto lost = [answered] { answered(ErrorCode::network_exception); };

    world_.on(host_, world_.now() + rpc_timeout, lost);
    if (!cluster_.brokers.contains(to)) return;

    BrokerHost& target = *cluster_.brokers.at(to);
    cluster_.network.call(
        host_, to,
        [&target, &network = cluster_.network, serve, answered](const Network::Call& call) {
            serve(target, [&network, call, answered](ErrorCode code) {
                network.reply(call, [answered, code] { answered(code); });
            });
        },
        lost);
}

void BrokerHost::register_self() {
    const auto retry = [this] { world_.on(host_, world_.now() + ms(30), [this] { register_self(); }); };

    send_request(
        [this, request = registration_, retry](ControllerHost& controller, const Reply& reply) {
            auto decision =
                controller.core().register_broker(request, controller.next_offset(), world_.now());
            controller.commit(std::move(decision.records),
                              [this, reply, retry, response = decision.response](bool committed) {
                                  reply([this, retry, response, committed] {
                                      if (!committed || response.error_code != 0) return retry();
                                      epoch_ = response.broker_epoch;
                                      send_heartbeat();
                                  });
                              });
        },
        retry);
}

void BrokerHost::send_heartbeat() {
    wire::BrokerHeartbeatRequest request;
    request.broker_id = host_;
    request.broker_epoch = epoch_;
    request.current_metadata_offset = seen_.value;
    request.want_shut_down = stopping_;
    request.want_fence = full_;
    for (const auto& [key, partition] : partitions_) {
        if (partition.assignment.leader == base::no_broker) {
            request.leaderless_logs.push_back(metadata::make_log_info(
                key.first, base::PartitionIndex(key.second), partition.assignment.leader_epoch,
                disk_.at(key).epochs(), disk_.at(key).log_end(), partition.high_watermark));
        }
    }

    const auto next = [this](Duration pause) {
        world_.on(host_, world_.now() + pause, [this] { send_heartbeat(); });
    };

    send_request(
        [this, request, next](ControllerHost& controller, const Reply& reply) {
            auto decision = controller.core().heartbeat(request, world_.now());
            controller.commit(std::move(decision.records), [this, reply, next,
                                                            response = decision.response](bool committed) {
                reply([this, next, response, committed] {
                    if (committed && response.should_shut_down) return stopped();
                    // A late registration of an earlier process can replace this one's.
                    if (committed &&
                        static_cast<ErrorCode>(response.error_code) == ErrorCode::stale_broker_epoch)
                        return register_self();
                    next(committed && (full_ || !response.is_fenced) ? broker_heartbeat_interval : ms(20));
                });
            });
        },
        [next] { next(ms(20)); });
}

void BrokerHost::fetch_metadata() {
    raft::FetchRequest request;
    request.replica = BrokerId(host_);
    request.offset = seen_ + 1;
    request.last_epoch = seen_epoch_;
    request.max_wait = ms(300);

    const std::uint64_t id = ++metadata_fetch_id_;
    const HostId target = controller_;
    Voter& voter = cluster_.controllers.at(target)->voter();

    const auto retry = [this, id](Duration pause) {
        if (id != metadata_fetch_id_) return;
        ++metadata_fetch_id_;
        world_.on(host_, world_.now() + pause, [this] { fetch_metadata(); });
    };

    const auto done = [this, id, retry](const Voter::Reply& reply) {
        if (id != metadata_fetch_id_) return;

        on_metadata(reply);
        const auto& fetched = std::get<raft::FetchResponse>(reply.response);
        if (fetched.error == ErrorCode::none) return retry(world_.between({}, cluster_.max_metadata_delay));

        controller_ = 101 + world_.pick(static_cast<int>(cluster_.controllers.size()));
        retry(ms(20));
    };

    cluster_.network.call(
        host_, target,
        [&voter, request, done](const Network::Call& call) { voter.serve(call, request, done); },
        [retry] { retry(ms(20)); });

    world_.on(host_, world_.now() + ms(300) + rpc_timeout, [this, id, retry] {
        if (id == metadata_fetch_id_)
            controller_ = 101 + world_.pick(static_cast<int>(cluster_.controllers.size()));
        retry(Duration{});
    });
}

void BrokerHost::on_metadata(const Voter::Reply& reply) {
    const auto& fetched = std::get<raft::FetchResponse>(reply.response);

    metadata::ImageDelta delta;
    Offset at = fetched.read_from;
    for (const Entry& entry : reply.entries) {
        if (entry.record && at > image_->last_offset())
            (void)image_->apply(entry.record->record, at, entry.epoch, delta);
        // Control records move the position too.
        if (at > seen_) {
            seen_ = at;
            seen_epoch_ = entry.epoch;
        }
        at += 1;
    }

    if (!published_ && (epoch_ < 0 || seen_ < Offset(epoch_))) return;

    // Until the broker has replayed its own registration, the metadata describes its previous incarnation.
    publish(published_ ? &delta : nullptr);
    published_ = true;
}

void BrokerHost::send(const Key& key, const replica::Proposal& proposal) {
    wire::AlterPartitionRequest request;
    request.broker_id = host_;
    request.broker_epoch = epoch_;

    auto& topic = request.topics.emplace_back();
    topic.topic_id = key.first;
    auto& request_partition = topic.partitions.emplace_back();
    request_partition.partition_index = key.second;
    request_partition.leader_epoch = proposal.leader_epoch.value;
    request_partition.partition_epoch = proposal.partition_epoch;
    request_partition.leader_recovery_state = proposal.recovering ? 1 : 0;

    for (const auto& member : proposal.isr) {
        auto& state = request_partition.new_isr_with_epochs.emplace_back();
        state.broker_id = member.id.value;
        state.broker_epoch = member.broker_epoch;
    }

    const auto failed = [this, key, id = proposal.id](ErrorCode code) {
        const auto found = partitions_.find(key);
        if (found != partitions_.end() && found->second.leader)
            perform(key, found->second.leader->proposal_failed(id, code, world_.now()));
    };

    const auto answered = [this, key, id = proposal.id,
                           failed](const wire::AlterPartitionResponse& response) {
        if (response.error_code != 0) return failed(static_cast<ErrorCode>(response.error_code));

        const auto& result = response.topics.at(0).partitions.at(0);
        if (result.error_code != 0) return failed(static_cast<ErrorCode>(result.error_code));

        const auto found = partitions_.find(key);
        if (found == partitions_.end() || !found->second.leader) return;

        replica::Assignment next = found->second.leader->assignment();
        next.leader_epoch = LeaderEpoch(result.leader_epoch);
        next.partition_epoch = result.partition_epoch;
        next.isr = metadata::to_replicas(result.isr);
        next.recovering = result.leader_recovery_state != 0;
        perform(key, found->second.leader->proposal_accepted(id, next, world_.now()));
    };

    send_request(
        [this, request, answered, failed](ControllerHost& controller, const Reply& reply) {
            auto decision = controller.core().alter_partition(request, 3);
            const auto complete = [answered, failed, response = decision.response](bool committed) {
                committed ? answered(response) : failed(ErrorCode::not_controller);
            };

            controller.commit(std::move(decision.records), [this, from = controller.voter().host(), reply,
                                                            complete](bool committed) {
                const Instant when = world_.now() + world_.between({}, cluster_.max_metadata_delay);
                world_.on(from, when, [reply, complete, committed] {
                    reply([complete, committed] { complete(committed); });
                });
            });
        },
        [failed] { failed(ErrorCode::network_exception); });
}

} // namespace sim
