#include "sim/copier.h"

#include "kafka/metadata/topic_names.h"

#include <algorithm>

namespace sim {

using kafka::ErrorCode;
using transactions::Producer;

namespace {

constexpr int max_failures = 12;
constexpr Duration retry_backoff = ms(20);

} // namespace

void Copier::begin() {
    writer_.producer = {};
    is_member_ = false;
    init();
}

void Copier::send_to_coordinator(const Coordinators::TransactionRequest& request,
                                 const Reply<Producer>& on_response) {
    send_request<Producer>(
        key(metadata::transaction_state_topic),
        [request](BrokerHost& broker, const auto& reply) {
            broker.coordinators().send_request(request, reply);
        },
        on_response, writer_.version >= 2);
}

/// Sends the current producer id and epoch, so that a replaced process learns that it is fenced (KIP-360).
void Copier::init() {
    const std::int32_t timeout_ms = 500 + world_.pick(1500);
    send_to_coordinator(
        [writer = writer_, timeout_ms](auto& core, const auto& now, auto token) {
            core.init(now, token, writer.id, timeout_ms, writer.producer);
        },
        [this](ErrorCode code, const Producer& producer) {
            if (code == ErrorCode::producer_fenced) {
                world_.count("producers fenced");
                return stop();
            }
            if (code != ErrorCode::none) return later(retry_backoff, [this] { init(); });

            writer_.producer = producer;
            sequences_.clear();

            if (std::exchange(is_member_, true)) return find_positions();
            Member::begin();
        });
}

void Copier::work() {
    if (must_join()) return join();
    if (quiescing_ || positions_.empty()) return later(ms(50), [this] { work(); });

    const auto chosen = std::next(positions_.begin(), world_.pick(static_cast<int>(positions_.size())));
    const auto [partition, from] = *chosen;

    send_request<BrokerHost::CommittedRead>(
        key(ApplicationChecks::source, partition),
        [at = key(ApplicationChecks::source, partition), from = Offset(from)](BrokerHost& broker,
                                                                              const auto& reply) {
            const auto read = broker.serve_read_committed(at, from);
            reply(read ? ErrorCode::none : ErrorCode::not_leader_or_follower,
                  read.value_or(BrokerHost::CommittedRead()));
        },
        [this, partition = partition](ErrorCode code, const BrokerHost::CommittedRead& read) {
            if (code != ErrorCode::none || read.records.empty()) return later(pace_, [this] { work(); });
            copy(partition, read.records.size());
        });
}

void Copier::copy(std::int32_t partition, std::size_t available) {
    transaction_ = {};
    transaction_.attempt = checks_.begin_attempt(writer_.id);
    transaction_.partition = partition;
    transaction_.from = positions_.at(partition);
    transaction_.commits = world_.percent(85);
    transaction_.partitions_added = writer_.version >= 2;

    transaction_.targets.resize(std::min<std::size_t>(available, 1 + world_.rng.below(5)));
    for (std::int32_t& target : transaction_.targets)
        target = world_.pick(partitions_of(ApplicationChecks::copies));

    next_step();
}

void Copier::next_step() {
    if (!transaction_.partitions_added) return add_partitions();
    if (transaction_.written < transaction_.targets.size()) return write();
    if (!transaction_.offsets_committed) return commit_offsets();
    end();
}

bool Copier::should_retry(ErrorCode code) {
    switch (code) {
    case ErrorCode::network_exception:
    case ErrorCode::request_timed_out:
    case ErrorCode::not_leader_or_follower:
    case ErrorCode::not_enough_replicas:
    case ErrorCode::not_enough_replicas_after_append:
    case ErrorCode::kafka_storage_error:
    case ErrorCode::not_coordinator:
    case ErrorCode::coordinator_not_available:
    case ErrorCode::coordinator_load_in_progress:
    case ErrorCode::concurrent_transactions:
        return ++transaction_.failures < max_failures;
    default:
        return false;
    }
}

Reply<EmptyResponse> Copier::step(std::function<void()> done) {
    return [this, done = std::move(done)](ErrorCode code, const EmptyResponse&) {
        if (code == ErrorCode::none) {
            done();
            return later(world_.between({}, step_), [this] { next_step(); });
        }

        refused(code);
        if (should_retry(code)) return later(retry_backoff, [this] { next_step(); });

        world_.count("transactions abandoned");
        init();
    };
}

void Copier::add_partitions() {
    std::vector<transactions::TopicPartition> partitions{{std::string(metadata::consumer_offsets_topic), 0}};
    for (const std::int32_t target : transaction_.targets)
        partitions.emplace_back(ApplicationChecks::copies, target);

    const auto on_response = step([this] { transaction_.partitions_added = true; });
    send_to_coordinator(
        [writer = writer_, partitions](auto& core, const auto& now, auto token) {
            core.add(now, token, writer.id, writer.producer, partitions);
        },
        [on_response](ErrorCode code, const Producer&) { on_response(code, {}); });
}

void Copier::write() {
    const std::int32_t target = transaction_.targets[transaction_.written];

    Record record;
    record.kind = Record::Kind::transactional;
    record.producer = writer_.producer.id.value;
    record.producer_epoch = writer_.producer.epoch;
    record.sequence = sequences_[target];
    record.body =
        cluster_.add_body({{},
                           transaction_.attempt,
                           transaction_.partition,
                           Offset(transaction_.from + static_cast<std::int64_t>(transaction_.written))});

    const Key to = key(ApplicationChecks::copies, target);
    send_request<EmptyResponse>(
        to,
        [to, record, writer = writer_](BrokerHost& broker, const auto& reply) {
            broker.coordinators().produce(to, writer, record, reply);
        },
        step([this, target] {
            ++sequences_[target];
            ++transaction_.written;
        }),
        writer_.version >= 2);
}

void Copier::commit_offsets() {
    const std::int64_t offset = transaction_.from + static_cast<std::int64_t>(transaction_.targets.size());
    send_request<EmptyResponse>(
        key(metadata::consumer_offsets_topic),
        [request = commit_request(transaction_.partition, offset), writer = writer_](BrokerHost& broker,
                                                                                     const auto& reply) {
            broker.coordinators().commit_in_transaction(request, writer, reply);
        },
        step([this] { transaction_.offsets_committed = true; }), writer_.version >= 2);
}

void Copier::end() {
    if (transaction_.commits) checks_.wants_commit(transaction_.attempt);

    const auto failed = step([] {});
    send_to_coordinator(
        [writer = writer_, commits = transaction_.commits](auto& core, const auto& now, auto token) {
            core.end(now, token, writer.id, writer.producer, commits, writer.version);
        },
        [this, failed](ErrorCode code, const Producer& next) {
            if (code == ErrorCode::none)
                ended(next);
            else
                failed(code, {});
        });
}

void Copier::ended(const Producer& next) {
    if (transaction_.commits) {
        checks_.commit_confirmed(transaction_.attempt);
        positions_[transaction_.partition] += static_cast<std::int64_t>(transaction_.targets.size());
    }

    if (next.id != base::no_producer) {
        writer_.producer = next;
        sequences_.clear();
    }

    later(pace_, [this] { work(); });
}

} // namespace sim
