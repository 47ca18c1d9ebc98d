#include "services/workload/consumer.h"

#include <algorithm>

namespace workload {

using namespace std::chrono_literals;
using api::LoadGeneratorState;

namespace {

Settings settings_of(const api::ConsumerPlan& plan) {
    return {{"group.id", plan.group},
            {"partition.assignment.strategy", plan.assignor},
            {"session.timeout.ms", std::to_string(plan.session_ms)},
            {"max.poll.interval.ms",
             std::to_string(std::max(300'000, plan.session_ms))}, // At least the session timeout.
            {"auto.offset.reset", plan.from_beginning ? "earliest" : "latest"},
            // Notice added partitions and changed ACLs in seconds instead of five minutes.
            {"topic.metadata.refresh.interval.ms", "5000"},
            {"metadata.max.age.ms", "900000"},
            // Prefetch only a fetch or two, like the Java consumer, instead of 64 MB per generator.
            {"queued.min.messages", "1000"},
            {"queued.max.messages.kbytes", "16384"}};
}

std::optional<RecordNumber> record_number_of(RdKafka::Message& message) {
    RdKafka::Headers* headers = message.headers();
    if (!headers) return std::nullopt;
    const RdKafka::Headers::Header header = headers->get_last(number_header);
    if (header.err() != RdKafka::ERR_NO_ERROR || !header.value()) return std::nullopt;
    return parse_number({static_cast<const char*>(header.value()), header.value_size()});
}

struct PartitionList {
    std::vector<RdKafka::TopicPartition*> all;
    ~PartitionList() { RdKafka::TopicPartition::destroy(all); }
};

} // namespace

Consumer::Consumer(const api::ConsumerPlan& plan, const GeneratorContext& context)
    : plan_(plan), context_(context), control_(context.control), report_(context.report),
      events_(context.report) {}

void Consumer::run() {
    if (!open()) return report_.set_state(LoadGeneratorState::failed);
    while (control_.should_run()) {
        set_paused(control_.desired_state() == DesiredState::pause);
        const std::unique_ptr<RdKafka::Message> message(client_->consume(50));
        if (message) handle_message(*message);
        if (report_.is_due()) publish_progress();
        std::string why;
        if (client_->fatal_error(why) == RdKafka::ERR_NO_ERROR) continue;
        report_.add_error(RdKafka::err2str(client_->fatal_error(why)), why);
        queues_.clear();
        client_.reset();
        return report_.set_state(LoadGeneratorState::failed);
    }
    finish();
}

bool Consumer::open() {
    const auto conf = configure(context_, events_, settings_of(plan_));
    if (!conf) return false;
    std::string refused;
    conf->set("rebalance_cb", static_cast<RdKafka::RebalanceCb*>(this), refused);
    client_.reset(RdKafka::KafkaConsumer::create(conf.get(), refused));
    if (!client_) {
        report_.add_error(refused);
        return false;
    }
    const RdKafka::ErrorCode error = client_->subscribe(plan_.topics);
    if (error != RdKafka::ERR_NO_ERROR) report_.add_error(RdKafka::err2str(error));
    return error == RdKafka::ERR_NO_ERROR;
}

// ---- rebalancing

void Consumer::rebalance_cb(RdKafka::KafkaConsumer* client, RdKafka::ErrorCode what, Partitions& partitions) {
    const bool cooperative = client->rebalance_protocol() == "COOPERATIVE";
    if (what == RdKafka::ERR__ASSIGN_PARTITIONS) {
        on_assigned(partitions);
        if (cooperative)
            delete client->incremental_assign(partitions);
        else
            client->assign(partitions);
        if (paused_) client->pause(partitions);
        if (control_.desired_state() == DesiredState::run) report_.set_state(LoadGeneratorState::running);
    } else {
        on_revoked(partitions);
        if (paused_) client->resume(partitions); // Otherwise librdkafka keeps them paused when they return.
        if (cooperative && what == RdKafka::ERR__REVOKE_PARTITIONS)
            delete client->incremental_unassign(partitions);
        else
            client->unassign();
    }
}

/// Fetches the committed offsets, because the client does not expose the ones that it looks up.
void Consumer::on_assigned(Partitions& partitions) {
    constexpr int timeout_ms = 1000;
    const RdKafka::ErrorCode error = client_->committed(partitions, timeout_ms);
    if (error != RdKafka::ERR_NO_ERROR) report_.add_error(RdKafka::err2str(error));
    for (const RdKafka::TopicPartition* one : partitions)
        positions_[{one->topic(), one->partition()}] = std::max<std::int64_t>(-1, one->offset());
    rd_kafka_queue_t* const records = rd_kafka_queue_get_consumer(client_->c_ptr());
    for (const RdKafka::TopicPartition* one : partitions)
        queues_.forward(client_->c_ptr(), one->topic(), one->partition(), records);
    rd_kafka_queue_destroy(records);
}

void Consumer::on_revoked(const Partitions& partitions) {
    for (const RdKafka::TopicPartition* one : partitions) positions_.erase({one->topic(), one->partition()});
}

/// A paused consumer keeps polling, so it stays in its group.
void Consumer::set_paused(bool paused) {
    if (paused == paused_) return;
    PartitionList held;
    for (const auto& [place, position] : positions_)
        held.all.push_back(RdKafka::TopicPartition::create(place.topic, place.partition));
    if (paused)
        client_->pause(held.all);
    else
        client_->resume(held.all);
    paused_ = paused;
    if (paused || report_.row.state == LoadGeneratorState::paused)
        report_.set_state(paused ? LoadGeneratorState::paused : LoadGeneratorState::running);
}

// ---- records

void Consumer::handle_message(RdKafka::Message& message) {
    switch (message.err()) {
    case RdKafka::ERR_NO_ERROR:
        return process_record(message);
    case RdKafka::ERR__TIMED_OUT: // No record was available.
        return;
    default:
        report_.add_error(RdKafka::err2str(message.err()), message.errstr());
    }
}

void Consumer::process_record(RdKafka::Message& message) {
    const TopicAndPartition place{message.topic_name(), message.partition()};
    positions_[place] = message.offset() + 1;
    const std::int64_t since_written = clock_.wall_ms() - message.timestamp().timestamp;
    report_.record_latency(std::max<std::int64_t>(0, since_written) * 1000);
    ++report_.row.read;
    const auto reading = context_.audit.read(plan_.group, place, message.offset(), record_number_of(message));
    if (reading == Audit::ReadResult::redelivered) ++report_.row.read_again;
    if (reading == Audit::ReadResult::duplicate) ++report_.row.written_twice;
    if (plan_.delay_ms > 0) control_.wait(std::chrono::milliseconds(plan_.delay_ms));
}

void Consumer::publish_progress() {
    api::LoadGeneratorRow& row = report_.row;
    row.missing = 0;
    row.partitions.clear();
    for (const auto& [place, position] : positions_) {
        row.missing += context_.audit.missing(plan_.group, place);
        row.partitions.push_back({place.topic, place.partition, position});
    }
    report_.publish();
}

/// To the group, destroying a client without closing it looks like a crashed process.
void Consumer::finish() {
    if (!control_.killed()) {
        report_.set_state(LoadGeneratorState::stopping);
        const std::unique_ptr<RdKafka::Queue> queue(RdKafka::Queue::create(client_.get()));
        const std::unique_ptr<RdKafka::Error> error(client_->close(queue.get()));
        while (!error && !client_->closed() && !control_.killed()) delete queue->consume(50);
    }
    const bool killed = control_.killed();
    queues_.clear();
    client_.reset();
    positions_.clear();
    report_.row.partitions.clear();
    report_.set_state(killed ? LoadGeneratorState::killed : LoadGeneratorState::stopped);
}

} // namespace workload
