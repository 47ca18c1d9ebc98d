#include "services/workload/producer.h"

#include "base/hash.h"

#include <algorithm>

namespace workload {

using namespace std::chrono_literals;
using api::LoadGeneratorState;

namespace {

constexpr int call_timeout_ms = 500;         ///< Timeout of one blocking call, to stay responsive.
constexpr auto transaction_duration = 100ms; ///< Kafka Streams' commit interval with exactly-once.
constexpr std::int64_t no_offset = -1;

Settings settings_of(const api::ProducerPlan& plan, const std::string& name) {
    static constexpr const char* codecs[] = {"none", "gzip", "snappy", "lz4", "zstd"};
    const bool plain = plan.delivery == api::Delivery::plain;
    Settings settings{{"acks", std::to_string(plain ? plan.acks : -1)},
                      {"enable.idempotence", plain ? "false" : "true"},
                      {"compression.type", codecs[static_cast<std::size_t>(plan.compression)]},
                      // Matches Java's buffer.memory. Oversized records are left for the broker to reject.
                      {"queue.buffering.max.kbytes", "32768"},
                      {"message.max.bytes", "33554432"}};
    std::int32_t timeout_ms = plan.timeout_ms;
    if (plan.delivery == api::Delivery::transactional) {
        constexpr std::int32_t transaction_ms = 60'000;
        timeout_ms = std::min(timeout_ms, transaction_ms);
        settings.emplace_back("transactional.id", name);
        settings.emplace_back("transaction.timeout.ms", std::to_string(transaction_ms));
    }
    settings.emplace_back("message.timeout.ms", std::to_string(timeout_ms));
    return settings;
}

} // namespace

Producer::Producer(const api::ProducerPlan& plan, const GeneratorContext& context,
                   const serde::Encoder* encoder)
    : plan_(plan), context_(context), encoder_(encoder), control_(context.control), report_(context.report),
      rng_(base::Rng::from_system()), orders_(base::Rng::from_system()),
      rate_limiter_(plan.rate, clock_.now()), events_(context.report) {}

void Producer::run() {
    while (control_.should_run()) {
        if (!client_ && !open()) return report_.set_state(LoadGeneratorState::failed);
        if (control_.desired_state() == DesiredState::pause)
            wait_while_paused();
        else if (prepare())
            produce_step();
        if (report_.is_due()) report_.publish();
    }
    finish();
}

bool Producer::open() {
    const auto conf = configure(context_, events_, settings_of(plan_, report_.row.name));
    if (!conf) return false;
    std::string refused;
    conf->set("dr_cb", static_cast<RdKafka::DeliveryReportCb*>(this), refused);
    client_.reset(RdKafka::Producer::create(conf.get(), refused));
    if (!client_) report_.add_error(refused);
    // Keep the numbering across clients, because a loss is only detected as a gap.
    if (run_id_ == 0) run_id_ = rng_.next();
    partitions_ = 0;
    may_write_ = !is_transactional();
    return client_ != nullptr;
}

/// Returns true once the topic's metadata is known and producing is allowed.
bool Producer::prepare() {
    if (partitions_ == 0 || clock_.now() >= refresh_partitions_at_) find_partitions();
    if (partitions_ == 0) {
        client_->poll(100);
        return false;
    }
    if (!may_write_) {
        const Error error =
            with_retries(DesiredState::stop, [this] { return client_->init_transactions(call_timeout_ms); });
        if (!control_.should_run()) return false;
        if (error) restart_client(error.get());
        may_write_ = !error;
        if (error) return false;
    }
    report_.set_state(LoadGeneratorState::running);
    return true;
}

void Producer::find_partitions() {
    refresh_partitions_at_ = clock_.now() + 1min;
    std::string refused;
    const std::unique_ptr<RdKafka::Topic> topic(
        RdKafka::Topic::create(client_.get(), plan_.topic, nullptr, refused));
    if (!topic) return report_.add_error(refused);
    RdKafka::Metadata* raw_metadata = nullptr;
    const RdKafka::ErrorCode error = client_->metadata(false, topic.get(), &raw_metadata, call_timeout_ms);
    const std::unique_ptr<RdKafka::Metadata> metadata(raw_metadata);
    if (error != RdKafka::ERR_NO_ERROR) return report_.add_error(RdKafka::err2str(error));
    for (const RdKafka::TopicMetadata* one : *metadata->topics()) {
        if (one->topic() != plan_.topic) continue;
        if (one->err() != RdKafka::ERR_NO_ERROR) report_.add_error(RdKafka::err2str(one->err()));
        if (!one->partitions()->empty()) partitions_ = static_cast<std::int32_t>(one->partitions()->size());
    }
    sequences_.resize(std::max(sequences_.size(), static_cast<std::size_t>(partitions_)));
}

void Producer::wait_while_paused() {
    if (transaction_started_at_) end_transaction();
    report_.set_state(LoadGeneratorState::paused);
    if (client_) client_->poll(50);
    rate_limiter_ = RateLimiter(plan_.rate, clock_.now());
}

void Producer::produce_step() {
    const bool has_room = send_due();
    if (!client_) return;
    const auto left =
        std::chrono::ceil<std::chrono::milliseconds>(rate_limiter_.next() - clock_.now()).count();
    // Send in bursts: waking up for each record would cost more than sending it.
    client_->poll(!has_room ? 20 : left <= 0 ? 0 : static_cast<int>(std::clamp<std::int64_t>(left, 5, 50)));
    if (transaction_started_at_ && clock_.now() - *transaction_started_at_ >= transaction_duration)
        end_transaction();
    std::string why;
    if (client_ && client_->fatal_error(why) != RdKafka::ERR_NO_ERROR) restart_client(nullptr);
}

/// Returns false if the client cannot accept more records for now.
bool Producer::send_due() {
    const std::int64_t due = rate_limiter_.due(clock_.now());
    if (due > 0 && is_transactional() && !transaction_started_at_ && !begin_transaction()) return false;
    for (std::int64_t i = 0; i < due; ++i)
        if (!send_one()) return false;
    return true;
}

std::int32_t Producer::partition_of(const std::string& key) {
    if (!key.empty()) return base::partition_of_key(base::as_bytes(key), partitions_);
    next_partition_ = (next_partition_ + 1) % partitions_;
    return next_partition_;
}

std::optional<std::string> Producer::next_value(const std::string& customer) {
    if (!encoder_) return orders_.order(customer, clock_.wall_ms(), plan_.size);
    const auto sample = encoder_->encode_sample(rng_);
    if (sample) return std::string(base::as_text(*sample));
    report_.add_error("Cannot generate a record of the schema", serde::describe(sample.error()));
    return {};
}

bool Producer::send_one() {
    const std::string customer = orders_.customer(plan_.keys > 0 ? plan_.keys : 1000);
    const std::string key = plan_.keys > 0 ? customer : std::string();
    auto value = next_value(customer);
    if (!value) return false;
    const std::int32_t partition = partition_of(key);
    std::int64_t& sequence = sequences_[static_cast<std::size_t>(partition)];
    std::unique_ptr<RdKafka::Headers> headers(RdKafka::Headers::create());
    headers->add(number_header, number_text({run_id_, sequence}));
    const RdKafka::ErrorCode error = client_->produce(
        plan_.topic, partition, RdKafka::Producer::RK_MSG_COPY, value->data(), value->size(),
        key.empty() ? nullptr : key.data(), key.size(), 0, headers.get(), reinterpret_cast<void*>(sequence));
    if (error == RdKafka::ERR__QUEUE_FULL) return false;
    if (error == RdKafka::ERR__STATE || error == RdKafka::ERR__FATAL) {
        // The transaction has already failed. Ending it reports the cause.
        if (transaction_started_at_) transaction_started_at_ = clock_.now() - transaction_duration;
        return false;
    }
    rate_limiter_.sent(1);
    ++report_.row.sent;
    if (error == RdKafka::ERR_NO_ERROR) {
        (void)headers.release(); // The client owns them now.
        ++sequence;
        return true;
    }
    ++report_.row.failed;
    report_.add_error(RdKafka::err2str(error));
    if (error == RdKafka::ERR__UNKNOWN_PARTITION || error == RdKafka::ERR__UNKNOWN_TOPIC) partitions_ = 0;
    return partitions_ > 0;
}

void Producer::dr_cb(RdKafka::Message& message) {
    if (message.err() != RdKafka::ERR_NO_ERROR) {
        ++report_.row.failed;
        return report_.add_error(RdKafka::err2str(message.err()));
    }
    // Without an offset, the write is unconfirmed: either acks=0, or librdkafka before 2.3 assumed success
    // after a lost connection (librdkafka#4438).
    const auto sequence = reinterpret_cast<std::intptr_t>(message.msg_opaque());
    const UncommittedRecord one{message.partition(), message.offset() < 0 ? no_offset : sequence,
                                message.latency()};
    if (transaction_started_at_)
        uncommitted_.push_back(one);
    else
        record_delivery(one.partition, one.sequence, one.latency_us);
}

void Producer::record_delivery(std::int32_t partition, std::int64_t sequence, std::int64_t latency_us) {
    ++report_.row.acknowledged;
    report_.record_latency(latency_us);
    if (sequence != no_offset) context_.audit.acknowledged({plan_.topic, partition}, {run_id_, sequence});
}

/// Recreates the client, as a supervisor would, because it is unusable after a fatal error.
void Producer::restart_client(const RdKafka::Error* error) {
    std::string why;
    if (error)
        report_.add_error(RdKafka::err2str(error->code()), error->str());
    else
        report_.add_error(RdKafka::err2str(client_->fatal_error(why)), why);
    client_->purge(RdKafka::Producer::PURGE_QUEUE | RdKafka::Producer::PURGE_INFLIGHT);
    client_->flush(call_timeout_ms); // Delivers a failure report for each purged record.
    client_.reset();
    report_.row.failed += static_cast<std::int64_t>(uncommitted_.size());
    uncommitted_.clear();
    transaction_started_at_.reset();
    control_.wait(1s);
}

void Producer::finish() {
    if (!control_.killed()) report_.set_state(LoadGeneratorState::stopping);
    if (transaction_started_at_ && !control_.killed()) end_transaction();
    while (client_ && client_->outq_len() > 0 && !control_.killed()) {
        client_->flush(100);
        if (report_.is_due()) report_.publish();
    }
    const bool killed = control_.killed();
    client_.reset(); // Discards unsent records.
    report_.set_state(killed ? LoadGeneratorState::killed : LoadGeneratorState::stopped);
}

// ---- transactions

/// Retries while the error is retriable, until the desired state reaches `give_up_at`.
template <class Call>
Producer::Error Producer::with_retries(DesiredState give_up_at, Call call) {
    for (;;) {
        Error error(call());
        if (!error || !error->is_retriable() || control_.desired_state() >= give_up_at) return error;
        if (report_.is_due()) report_.publish();
        control_.wait(20ms);
    }
}

bool Producer::begin_transaction() {
    const Error error(client_->begin_transaction());
    if (error)
        restart_client(error.get());
    else
        transaction_started_at_ = clock_.now();
    return !error;
}

void Producer::end_transaction() {
    const Error error =
        with_retries(DesiredState::kill, [this] { return client_->commit_transaction(call_timeout_ms); });
    if (control_.killed()) return;
    if (error && !error->txn_requires_abort()) return restart_client(error.get());
    if (error) {
        report_.add_error(RdKafka::err2str(error->code()), error->str());
        return abort_transaction();
    }
    for (const UncommittedRecord& one : uncommitted_)
        record_delivery(one.partition, one.sequence, one.latency_us);
    uncommitted_.clear();
    transaction_started_at_.reset();
}

void Producer::abort_transaction() {
    const Error error =
        with_retries(DesiredState::kill, [this] { return client_->abort_transaction(call_timeout_ms); });
    if (control_.killed()) return;
    if (error) return restart_client(error.get());
    report_.row.failed += static_cast<std::int64_t>(uncommitted_.size());
    uncommitted_.clear();
    transaction_started_at_.reset();
}

} // namespace workload
