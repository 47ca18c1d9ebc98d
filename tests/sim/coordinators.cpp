#include "sim/coordinators.h"

#include "kafka/metadata/topic_names.h"
#include "sim/broker_host.h"
#include "sim/shared_partitions.h"

namespace sim {

using kafka::ErrorCode;

namespace {

constexpr Duration verify_backoff = ms(20);
constexpr Duration verify_timeout = ms(800);

ErrorCode code_of(const wire::JoinGroupResponse& response) {
    return static_cast<ErrorCode>(response.error_code);
}
ErrorCode code_of(const wire::SyncGroupResponse& response) {
    return static_cast<ErrorCode>(response.error_code);
}
ErrorCode code_of(const wire::ConsumerGroupHeartbeatResponse& response) {
    return static_cast<ErrorCode>(response.error_code);
}
ErrorCode code_of(const wire::OffsetCommitResponse& response) {
    for (const auto& topic : response.topics) {
        for (const auto& partition : topic.partitions)
            if (partition.error_code != 0) return static_cast<ErrorCode>(partition.error_code);
    }
    return ErrorCode::none;
}

/// Maps a verification error to the code that the producer receives.
ErrorCode producer_error_of(ErrorCode code) {
    switch (code) {
    case ErrorCode::none:
    case ErrorCode::invalid_txn_state:
    case ErrorCode::invalid_producer_id_mapping:
    case ErrorCode::invalid_producer_epoch:
        return code;
    case ErrorCode::producer_fenced:
        return ErrorCode::invalid_producer_epoch;
    default:
        return ErrorCode::not_enough_replicas;
    }
}

template <class S>
ErrorCode availability_error(const std::unique_ptr<S>& shard) {
    if (!shard) return ErrorCode::not_coordinator;
    return shard->loaded() ? ErrorCode::none : ErrorCode::coordinator_load_in_progress;
}

} // namespace

Coordinators::Coordinators(Cluster& cluster, BrokerHost& broker)
    : cluster_(cluster), world_(cluster.world), broker_(broker),
      shared_(std::make_unique<SharedPartitions>(cluster, broker)) {}

Coordinators::~Coordinators() = default;

// ---- Partition events

void Coordinators::role_changed(const Key& key) {
    const auto* topic = broker_.image().topic(key.first);

    const auto update_shard = [&]<class S>(std::unique_ptr<S>& shard) {
        if (!broker_.leader_of(key)) {
            // Move the shard out first, because a failed request may be retried from its callback.
            if (const auto gone = std::move(shard)) gone->resign();
        } else if (!shard) {
            shard = std::make_unique<S>(cluster_, broker_, key);
            shard->committed();
        }
    };

    if (topic && topic->name == metadata::consumer_offsets_topic) update_shard(groups_);
    if (topic && topic->name == metadata::transaction_state_topic) update_shard(transactions_);
    if (topic && topic->name == metadata::share_group_state_topic) update_shard(share_states_);

    shared_->role_changed(key);
}

void Coordinators::committed(const Key& key) {
    if (groups_ && groups_->key() == key) groups_->committed();
    if (transactions_ && transactions_->key() == key) transactions_->committed();
    if (share_states_ && share_states_->key() == key) share_states_->committed();
}

void Coordinators::call_share_coordinator(const ShareStateRequest& request,
                                          const Reply<shares::Coordinator::Result>& reply) {
    if (const ErrorCode code = availability_error(share_states_); code != ErrorCode::none)
        return reply(code, {});
    share_states_->send_request(request, reply);
}

// ---- Groups

template <class Response, class Request>
void Coordinators::call_group_coordinator(const Request& request, const Reply<Response>& reply) {
    if (const ErrorCode code = availability_error(groups_); code != ErrorCode::none) return reply(code, {});
    const auto caller = groups_->caller([reply](const groups::CoordinatorResponse& answer) {
        const auto& response = std::get<Response>(answer);
        reply(code_of(response), response);
    });
    request(groups_->core(), groups_->now(), caller);
    groups_->perform();
}

void Coordinators::join(const wire::JoinGroupRequest& request, const Reply<wire::JoinGroupResponse>& reply) {
    call_group_coordinator([&](auto& core, auto now, auto& caller) { core.join(now, caller, request); },
                           reply);
}

void Coordinators::sync(const wire::SyncGroupRequest& request, const Reply<wire::SyncGroupResponse>& reply) {
    call_group_coordinator([&](auto& core, auto now, auto& caller) { core.sync(now, caller, request); },
                           reply);
}

void Coordinators::consumer_heartbeat(const wire::ConsumerGroupHeartbeatRequest& request,
                                      const Reply<wire::ConsumerGroupHeartbeatResponse>& reply) {
    call_group_coordinator(
        [&](auto& core, auto now, auto& caller) { core.consumer_heartbeat(now, caller, request); }, reply);
}

void Coordinators::heartbeat(const wire::HeartbeatRequest& request, const Reply<EmptyResponse>& reply) {
    if (const ErrorCode code = availability_error(groups_); code != ErrorCode::none) return reply(code, {});
    const ErrorCode code = groups_->core().heartbeat(groups_->now(), request);
    groups_->perform();
    reply(code, {});
}

void Coordinators::commit(const wire::OffsetCommitRequest& request, const groups::Producer& transaction,
                          const Reply<EmptyResponse>& reply) {
    std::optional<groups::Producer> of;
    if (transaction.id >= 0) of = transaction;
    const Reply<wire::OffsetCommitResponse> on_response = [reply](ErrorCode code, const auto&) {
        reply(code, {});
    };
    call_group_coordinator([&](auto& core, auto now, auto& caller) { core.commit(now, caller, request, of); },
                           on_response);
}

void Coordinators::offsets(const std::string& group, const std::string& topic,
                           const std::vector<std::int32_t>& partitions, const Reply<Positions>& reply) {
    ErrorCode code = availability_error(groups_);
    Positions positions;
    if (code != ErrorCode::none) return reply(code, positions);

    wire::OffsetFetchRequest::OffsetFetchRequestTopics request_topic;
    request_topic.name = topic;
    request_topic.partition_indexes = partitions;

    const auto answers = groups_->core().offsets(group, {{request_topic}}, true);
    for (const auto& partition : answers.at(0).partitions) {
        if (partition.error_code != 0) code = static_cast<ErrorCode>(partition.error_code);
        positions[partition.partition_index] = std::max<std::int64_t>(0, partition.committed_offset);
    }

    reply(code, positions);
}

// ---- Transactions

void Coordinators::send_request(const TransactionRequest& request,
                                const Reply<transactions::Producer>& reply) {
    if (const ErrorCode code = availability_error(transactions_); code != ErrorCode::none)
        return reply(code, {});
    request(transactions_->core(), transactions_->now(), transactions_->expect(reply));
    transactions_->perform();
}

void Coordinators::admit(const Writer& writer, const transactions::TopicPartition& partition,
                         const Done& reply) {
    if (const ErrorCode code = availability_error(transactions_); code != ErrorCode::none) return reply(code);
    if (writer.version < 2) return reply(transactions_->core().verify(writer.id, writer.producer, partition));
    send_request(
        [&](auto& core, auto& now, auto token) {
            core.add_for_broker(now, token, writer.id, writer.producer, {partition});
        },
        [reply](ErrorCode code, const auto&) { reply(code); });
}

void Coordinators::verify_append(const Key& key, const Writer& writer, Instant until,
                                 const Done& on_verified) {
    const auto& producer = writer.producer;
    // Leadership may have moved between retries.
    if (!broker_.leader_of(key)) return on_verified(ErrorCode::not_leader_or_follower);
    if (broker_.disk().at(key).producers().in_transaction(producer.id, producer.epoch))
        return on_verified(ErrorCode::none);

    int& markers = markers_[{key, producer.id.value}];
    const auto answered = [this, key, writer, until, on_verified, &markers,
                           before = markers](ErrorCode code) {
        // A verification that began before a marker is not valid after it.
        if (markers != before) code = ErrorCode::concurrent_transactions;
        if (code != ErrorCode::concurrent_transactions || world_.now() > until)
            return on_verified(producer_error_of(code));
        world_.on(broker_.host(), world_.now() + verify_backoff, [this, key, writer, until, on_verified] {
            verify_append(key, writer, until, on_verified);
        });
    };

    const auto& image = broker_.image();
    const auto* coordinators = image.topic(metadata::transaction_state_topic);
    const HostId coordinator = coordinators ? broker_.leader_hint({coordinators->id, 0}) : -1;
    const transactions::TopicPartition partition{image.topic(key.first)->name, key.second};

    broker_.call(
        coordinator,
        [writer, partition](BrokerHost& broker, const Done& done) {
            broker.coordinators().admit(writer, partition, done);
        },
        answered);
}

void Coordinators::produce(const Key& key, const Writer& writer, const Record& record,
                           const Reply<EmptyResponse>& reply) {
    if (!broker_.leader_of(key)) return reply(ErrorCode::not_leader_or_follower, {});

    const auto append = [this, key, record, reply](ErrorCode code) {
        if (code != ErrorCode::none) return reply(code, {});
        broker_.append(key, record, world_.now() + ms(1000),
                       [reply](ErrorCode stored) { reply(stored, {}); });
    };

    const auto written = broker_.disk().at(key).check(record);
    if (written && *written) return append(ErrorCode::none); // A duplicate.
    verify_append(key, writer, world_.now() + verify_timeout, append);
}

void Coordinators::commit_in_transaction(const wire::OffsetCommitRequest& request, const Writer& writer,
                                         const Reply<EmptyResponse>& reply) {
    if (const ErrorCode code = availability_error(groups_); code != ErrorCode::none) return reply(code, {});
    verify_append(groups_->key(), writer, world_.now() + verify_timeout,
                  [this, request, writer, reply](ErrorCode code) {
                      if (code != ErrorCode::none) return reply(code, {});
                      commit(request, {writer.producer.id.value, writer.producer.epoch}, reply);
                  });
}

void Coordinators::write_marker(const Key& key, const Record& marker, const Done& done) {
    const bool of_groups = groups_ && groups_->key() == key;
    if (of_groups && !groups_->loaded()) return done(ErrorCode::coordinator_load_in_progress);

    ++markers_[{key, marker.producer}];
    broker_.append(key, marker, Instant::max(), [this, key, marker, done](ErrorCode code) {
        // Deferred, so that it runs after the deferred callbacks of earlier commits.
        world_.on(broker_.host(), world_.now(), [this, key, marker, done, code] {
            if (code == ErrorCode::none && groups_ && groups_->key() == key && groups_->loaded())
                groups_->transaction_ended(marker.producer, marker.kind == Record::Kind::commit);
            done(code);
        });
    });
}

} // namespace sim
