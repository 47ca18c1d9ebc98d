#include "services/load_generators/consumer.h"

#include <algorithm>
#include <span>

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

std::optional<RecordNumber> record_number_of(const rd_kafka_message_t& message) {
    rd_kafka_headers_t* headers = nullptr;
    const void* value = nullptr;
    std::size_t size = 0;
    if (rd_kafka_message_headers(&message, &headers) ||
        rd_kafka_header_get_last(headers, number_header, &value, &size) || !value)
        return std::nullopt;
    return parse_number({static_cast<const char*>(value), size});
}

} // namespace

Consumer::Consumer(const api::ConsumerPlan& plan, const GeneratorContext& context)
    : plan_(plan), context_(context), control_(context.control), report_(context.report) {}

void Consumer::run() {
    while (control_.should_run()) {
        if (control_.is_suspended()) {
            suspend();
            continue;
        }

        if (!client_ && !open()) return report_.set_state(LoadGeneratorState::failed);
        set_paused(control_.desired_state() == DesiredState::pause);
        if (const KafkaPtr<rd_kafka_message_t> message{rd_kafka_consumer_poll(client_->get(), 50)})
            handle_message(*message);

        if (report_.is_due()) {
            if (has_outdated_protocol(context_, *client_)) {
                discard_client();
                has_lost_commits_ = true;
                continue;
            }

            follow_target(context_, *client_);
            publish_progress();
        }
        if (!report_fatal_error(client_->get(), report_)) continue;

        discard_client();
        return report_.set_state(LoadGeneratorState::failed);
    }

    finish();
}

bool Consumer::open() {
    client_ = open_client(context_, RD_KAFKA_CONSUMER, settings_of(plan_),
                          {.on_rebalance = std::bind_front(&Consumer::on_rebalance, this)});
    if (!client_) return false;
    const auto subscribed = client_->subscribe(plan_.topics);
    if (!subscribed) report_.add_error(subscribed.error().detail);
    return subscribed.has_value();
}

/// Also commits the offsets. To the group, destroying a client without this looks like a crashed process.
void Consumer::leave_group(const std::function<bool()>& gives_up) {
    if (!client_) return;

    // The client commits each record that it hands over, also while it closes. A pause drops the fetched
    // ones.
    rd_kafka_pause_partitions(client_->get(), partition_list(positions_).get());

    const KafkaPtr<rd_kafka_queue_t> queue(rd_kafka_queue_new(client_->get()));
    const KafkaPtr<rd_kafka_error_t> error(rd_kafka_consumer_close_queue(client_->get(), queue.get()));
    while (!error && !rd_kafka_consumer_closed(client_->get()) && !gives_up()) {
        const KafkaPtr<rd_kafka_message_t> message(rd_kafka_consume_queue(queue.get(), 50));
        if (message && !message->err) handle_message(*message);
    }
}

void Consumer::suspend() {
    leave_group([this] { return control_.killed() || !control_.is_suspended(); });
    discard_client();
    wait_while_suspended(context_);
}

void Consumer::discard_client() {
    queues_.clear();
    client_.reset();
    positions_.clear();
}

// ---- rebalancing

void Consumer::on_rebalance(bool assigned, const Offsets& partitions) {
    rd_kafka_t* const client = client_->get();
    const char* const protocol = rd_kafka_rebalance_protocol(client);
    const bool cooperative = protocol && protocol == std::string_view("COOPERATIVE");
    const auto list = partition_list(partitions);

    if (assigned) {
        on_assigned(*list);
        if (cooperative)
            rd_kafka_error_destroy(rd_kafka_incremental_assign(client, list.get()));
        else
            rd_kafka_assign(client, list.get());
        if (paused_) rd_kafka_pause_partitions(client, list.get());
        if (control_.desired_state() == DesiredState::run) report_.set_state(LoadGeneratorState::running);
    } else {
        for (const auto& entry : partitions) positions_.erase(entry.first);
        // Otherwise librdkafka keeps them paused when they return.
        if (paused_) rd_kafka_resume_partitions(client, list.get());
        if (cooperative)
            rd_kafka_error_destroy(rd_kafka_incremental_unassign(client, list.get()));
        else
            rd_kafka_assign(client, nullptr);
    }
}

/// Fetches the committed offsets, because the client does not expose the ones that it looks up.
void Consumer::on_assigned(rd_kafka_topic_partition_list_t& partitions) {
    constexpr int timeout_ms = 1000;
    if (const auto error = rd_kafka_committed(client_->get(), &partitions, timeout_ms))
        report_.add_error(rd_kafka_err2str(error));

    const KafkaPtr<rd_kafka_queue_t> records(rd_kafka_queue_get_consumer(client_->get()));
    for (auto& one : std::span(partitions.elems, partitions.elems + partitions.cnt)) {
        one.err = RD_KAFKA_RESP_ERR_NO_ERROR; // The list becomes the assignment.
        if (one.offset < 0 && has_lost_commits_ && !plan_.from_beginning) {
            one.offset =
                context_.audit.next_offset(plan_.group, {one.topic, one.partition}).value_or(one.offset);
        }

        positions_[{one.topic, one.partition}] = std::max<std::int64_t>(-1, one.offset);
        queues_.forward(client_->get(), one.topic, one.partition, records.get());
    }
}

/// A paused consumer keeps polling, so it stays in its group.
void Consumer::set_paused(bool paused) {
    if (paused == paused_) return;
    if (paused)
        rd_kafka_pause_partitions(client_->get(), partition_list(positions_).get());
    else
        rd_kafka_resume_partitions(client_->get(), partition_list(positions_).get());
    paused_ = paused;
    if (paused || report_.row.state == LoadGeneratorState::paused)
        report_.set_state(paused ? LoadGeneratorState::paused : LoadGeneratorState::running);
}

// ---- records

void Consumer::handle_message(const rd_kafka_message_t& message) {
    if (message.err)
        return report_.add_error(rd_kafka_err2str(message.err), rd_kafka_message_errstr(&message));

    const TopicPartition place{rd_kafka_topic_name(message.rkt), message.partition};
    positions_[place] = message.offset + 1;

    const std::int64_t since_written = clock_.wall_ms() - rd_kafka_message_timestamp(&message, nullptr);
    report_.record_latency(std::max<std::int64_t>(0, since_written) * 1000);
    ++report_.row.read;

    const auto reading = context_.audit.read(plan_.group, place, message.offset, record_number_of(message));
    if (reading == Audit::ReadResult::redelivered) ++report_.row.read_again;
    if (reading == Audit::ReadResult::duplicate) ++report_.row.written_twice;

    if (const std::int32_t delay_ms = control_.delay_ms()) control_.wait(std::chrono::milliseconds(delay_ms));
}

void Consumer::publish_progress() {
    api::LoadGeneratorRow& row = report_.row;
    std::get<api::ConsumerPlan>(row.plan).delay_ms = control_.delay_ms();
    row.missing = 0;
    row.partitions.clear();
    for (const auto& [place, position] : positions_) {
        row.missing += context_.audit.missing(plan_.group, place);
        row.partitions.push_back({place.topic, place.partition, position});
    }
    report_.publish();
}

void Consumer::finish() {
    if (!control_.killed()) {
        report_.set_state(LoadGeneratorState::stopping);
        leave_group([this] { return control_.killed(); });
    }

    const bool killed = control_.killed();
    discard_client();

    report_.row.partitions.clear();
    report_.set_state(killed ? LoadGeneratorState::killed : LoadGeneratorState::stopped);
}

} // namespace workload
