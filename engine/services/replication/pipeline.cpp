#include "services/replication/pipeline.h"

#include "kafka/wire/messages/produce.h"

#include <fmt/format.h>

namespace replication {
namespace {

constexpr std::size_t queue_limit = 32 << 20, lane_queue_limit = 4 << 20;
constexpr std::size_t max_produce_bytes = 2 << 20, max_produce_partitions = 500, links_per_broker = 3;
/// A process that was suspended for longer may have been superseded, and the target may have forgotten the
/// sequence numbers that would reject its batches.
constexpr base::TimestampMs max_pause_ms = 30'000;

} // namespace

CopyError superseded_error(const std::string& partition) {
    return {
        fmt::format("Another copy to partition {} was started, and continues the work. This one has stopped.",
                    partition),
        false};
}

Pipeline::Pipeline(CopyState& state, CheckpointStore& store)
    : state_(state), store_(store), throttle_(state.options.max_bytes_per_second),
      store_link_(store.new_link()),
      max_queued_bytes_(std::min(queue_limit, 8 * throttle_.limit(queue_limit))),
      last_poll_ms_(state.loop().clock().wall_ms()) {
    state.for_each_partition(
        [&](const std::string& name, TopicCopy& topic, std::size_t index, PartitionCopy& copy) {
            Lane& lane = lanes_.emplace_back();
            lane.topic = &topic;
            lane.contested_end = topic.compacted ? max_offset : copy.contested_end;
            lane.copy = &copy;
            lane.target = state.target.locate(name, index);

            Writer& writer = writers_[lane.target.leader];
            while (writer.links.size() < links_per_broker)
                writer.links.push_back(state.target.new_link(lane.target.leader));
        });
}

void Pipeline::start() {
    std::vector<ReadRange> ranges;
    std::set<std::string> names;
    for (std::size_t i = 0; i < lanes_.size(); ++i) {
        const Lane& lane = lanes_[i];
        ReadRange& range = ranges.emplace_back();
        range.partition =
            state_.source.locate(lane.target.topic, static_cast<std::size_t>(lane.target.index));
        range.position = lane.copy->checkpoint.acknowledged().source;
        if (!state_.options.follow) range.end = lane.copy->end;
        names.insert(lane.target.name());
    }

    watcher_ = store_.watch([names, run = store_.run()](const std::string& partition,
                                                        const base::Result<Checkpoint>& saved) {
        const bool is_later = saved ? saved->run > run : saved.error().is(base::ErrorCategory::not_supported);
        if (is_later && names.contains(partition)) throw superseded_error(partition);
    });

    Fetcher::Callbacks callbacks;
    callbacks.wants = [this](std::size_t index) {
        return queued_bytes_ < max_queued_bytes_ && lanes_[index].queued_bytes < lane_queue_limit;
    };
    callbacks.consume = [this](std::size_t index, const std::vector<FetchedBatch>& batches) {
        return enqueue(index, batches);
    };
    callbacks.on_response = [this] { save_checkpoints(); };
    fetcher_ = Fetcher::start(state_.source, std::move(ranges), std::move(callbacks));

    start_confirming();
    state_.loop().add(weak_from_this());
}

void Pipeline::start_confirming() {
    std::vector<ReadRange> ranges;
    for (const Lane& lane : lanes_)
        ranges.push_back({lane.target, lane.copy->checkpoint.acknowledged().target, lane.contested_end});

    Fetcher::Callbacks callbacks;
    callbacks.wants = [this](std::size_t index) { return lanes_[index].unconfirmed; };

    callbacks.consume = [this](std::size_t index, const std::vector<FetchedBatch>& batches) {
        Lane& lane = lanes_[index];
        if (batches.size() != 1 || !has_same_records(batches.front(), lane.queue.front())) {
            throw CopyError{fmt::format("Partition {} on the target has other records than this run sent.",
                                        lane.target.name()),
                            true};
        }

        complete_batch(index);
        return batches.size();
    };

    callbacks.on_response = [this] {
        poll();
        fetcher_->poll();
    };

    confirmer_ = Fetcher::start(state_.target, std::move(ranges), std::move(callbacks));
}

bool Pipeline::done() const {
    return !state_.options.follow && fetcher_->done() && queued_bytes_ == 0 && unsaved_.empty() &&
           !store_link_->busy;
}

void Pipeline::halt() {
    update_progress();
    halted_ = true;
    fetcher_.reset();
    watcher_.reset();
    confirmer_.reset();
}

bool Pipeline::has_writes_in_flight() const {
    for (const auto& [id, writer] : writers_) {
        for (const auto& link : writer.links)
            if (link->busy) return true;
    }
    return false;
}

void Pipeline::poll() {
    if (halted_) return;

    const base::TimestampMs now_ms = state_.loop().clock().wall_ms();
    if (now_ms - std::exchange(last_poll_ms_, now_ms) > max_pause_ms)
        throw CopyError{"The copy was suspended.", true};

    save_checkpoints();
    for (auto& [id, writer] : writers_) {
        for (const auto& link : writer.links) {
            if (!link->busy && !writer.ready.empty() && throttle_.allows(state_.loop().now()))
                produce(writer, link);
        }
    }
    update_progress();
}

void Pipeline::update_progress() {
    for (std::size_t i = 0; fetcher_ && i < lanes_.size(); ++i) {
        PartitionCopy& copy = *lanes_[i].copy;
        const ReadRange& range = fetcher_->range(i);
        copy.reached = lanes_[i].queue.empty() ? range.position : copy.checkpoint.acknowledged().source;
        if (state_.options.follow) copy.end = std::max(copy.end, range.last_stable);
    }
}

std::size_t Pipeline::enqueue(std::size_t index, const std::vector<FetchedBatch>& batches) {
    Lane& lane = lanes_[index];
    const auto action = [&] { return fmt::format("read {} on the source", lane.target.name()); };

    BatchConverter converter(lane.copy->checkpoint, store_.producer_id(),
                             throttle_.limit(lane.topic->max_batch_bytes));
    std::size_t used = 0;
    // Responses that were in flight when the queue became full are still used, unless they expand too much.
    for (; used < batches.size() &&
           queued_bytes_ + converter.output_bytes() < queue_limit + lane_queue_limit * 4;
         ++used)
        if (const auto added = converter.add(batches[used]); !added) throw_error(added.error(), action());

    for (OutgoingBatch& batch : converter.finish()) {
        lane.queued_bytes += batch.bytes.size();
        queued_bytes_ += batch.bytes.size();
        lane.queue.push_back(std::move(batch));
        mark_unsaved(index);
    }

    return used;
}

void Pipeline::mark_unsaved(std::size_t index) {
    if (!std::exchange(lanes_[index].unsaved, true)) unsaved_.push_back(index);
}

void Pipeline::save_checkpoints() {
    if (store_link_->busy || unsaved_.empty() || halted_) return;

    std::vector<records::KeyValue> records;
    std::vector<std::pair<std::size_t, std::int64_t>> announced;
    for (std::size_t bytes = 0; !unsaved_.empty() && bytes < max_checkpoint_bytes; unsaved_.pop_front()) {
        Lane& lane = lanes_[unsaved_.front()];
        lane.unsaved = false;
        records.push_back(key_value(lane.target.name(), encode(lane.copy->checkpoint)));
        bytes += records.back().key.size() + records.back().value->size();
        announced.emplace_back(unsaved_.front(), lane.copy->checkpoint.positions.back().target);
    }

    store_.save(store_link_, records, weak_from_this(), [this, announced] {
        for (const auto& [index, offset] : announced) {
            lanes_[index].announced = offset;
            schedule(index);
        }

        poll();
    });
}

void Pipeline::schedule(std::size_t index) {
    Lane& lane = lanes_[index];
    if (lane.scheduled || lane.queue.empty() || lane.queue.front().after.target > lane.announced) return;
    lane.scheduled = true;
    writers_[lane.target.leader].ready.push_back(index);
}

void Pipeline::produce(Writer& writer, const std::shared_ptr<BrokerLink>& link) {
    std::vector<std::size_t> sent;
    std::size_t bytes = 0;
    for (; !writer.ready.empty() && bytes < throttle_.limit(max_produce_bytes) &&
           sent.size() < max_produce_partitions;
         writer.ready.pop_front()) {
        sent.push_back(writer.ready.front());
        bytes += lanes_[sent.back()].queue.front().bytes.size();
    }

    throttle_.record(bytes, state_.loop().now());
    std::ranges::sort(sent);

    wire::ProduceRequest request;
    request.acks = -1;
    request.timeout_ms = 20'000;

    std::int16_t newest = any_version;
    for (const std::size_t index : sent) {
        const Lane& lane = lanes_[index];
        if (request.topic_data.empty() || request.topic_data.back().name != lane.target.topic) {
            request.topic_data.emplace_back().name = lane.target.topic;
            request.topic_data.back().topic_id = lane.target.topic_id;
        }
        if (lane.target.topic_id.is_zero()) newest = max_version_by_name;

        auto& entry = request.topic_data.back().partition_data.emplace_back();
        entry.index = lane.target.index;
        entry.records = wire::Records::of(lane.queue.front().bytes);
    }

    state_.target.send<wire::ProduceResponse>(
        link, std::move(request), newest, weak_from_this(),
        [this, sent](const wire::ProduceResponse& response) { on_produced(sent, response); });
}

void Pipeline::on_produced(const std::vector<std::size_t>& sent, const wire::ProduceResponse& response) {
    ResponseIndex index;
    for (const std::size_t lane : sent) index.add(lanes_[lane].target, lane);

    std::optional<std::pair<std::size_t, base::Error>> rejected;
    for (const auto& topic : response.responses) {
        for (const auto& result : topic.partition_responses) {
            const auto lane = index.take(topic.name, topic.topic_id, result.index);
            if (lane && result.error_code == 0) acknowledge(*lane, result.base_offset);
            if (!lane || result.error_code == 0) continue;

            rejected.emplace(*lane, base::Error(static_cast<kafka::ErrorCode>(result.error_code)));
            if (result.error_message && !result.error_message->empty())
                rejected->second.detail = *result.error_message;
        }
    }

    if (rejected) throw_rejection(lanes_[rejected->first], rejected->second);
    index.require_complete(state_.target);

    poll();
    if (fetcher_) fetcher_->poll();
    if (confirmer_) confirmer_->poll();
}

void Pipeline::acknowledge(std::size_t index, std::int64_t base_offset) {
    Lane& lane = lanes_[index];
    const std::vector<Position>& positions = lane.copy->checkpoint.positions;
    if (base_offset != positions.front().target) {
        throw CopyError{
            fmt::format(
                "Another producer writes to partition {} on the target: a batch was appended at offset {} "
                "instead of {}. Stop that producer, delete the topic on the target, and run the copy again.",
                lane.target.name(), base_offset, positions.front().target),
            false};
    }

    const OutgoingBatch& batch = lane.queue.front();
    lane.topic->records += batch.count;
    state_.progress.bytes += static_cast<std::int64_t>(batch.bytes.size());

    lane.unconfirmed = base_offset < lane.contested_end;
    if (!lane.unconfirmed) return complete_batch(index);
    if (confirmer_) confirmer_->wake(index);
}

void Pipeline::complete_batch(std::size_t index) {
    Lane& lane = lanes_[index];
    const OutgoingBatch& batch = lane.queue.front();
    std::vector<Position>& positions = lane.copy->checkpoint.positions;

    positions.erase(positions.begin());
    lane.queued_bytes -= batch.bytes.size();
    queued_bytes_ -= batch.bytes.size();
    lane.queue.pop_front();

    lane.scheduled = lane.unconfirmed = false;
    schedule(index);
}

void Pipeline::throw_rejection(Lane& lane, const base::Error& error) {
    using kafka::ErrorCode;
    const OutgoingBatch& batch = lane.queue.front();
    const std::string name = lane.target.name();

    switch (error.code) {
    case ErrorCode::out_of_order_sequence_number:
    case ErrorCode::duplicate_sequence_number:
        throw CopyError{
            fmt::format("Partition {} on the target has records of another run of this copy ({}).", name,
                        kafka::name(error.code)),
            true};
    case ErrorCode::message_too_large:
    case ErrorCode::record_list_too_large:
        if (batch.count == 1) {
            throw CopyError{
                fmt::format("The record at offset {} of {} has {} bytes, which the target rejects ({}). "
                            "Raise the topic's max.message.bytes on the target, and run the copy again.",
                            batch.after.source - 1, name, batch.bytes.size(), kafka::name(error.code)),
                false};
        }
        lane.topic->max_batch_bytes = std::min(lane.topic->max_batch_bytes, batch.bytes.size()) / 2;
        throw CopyError{fmt::format("A batch of {} is too large for the target, and is split.", name), true};
    case ErrorCode::invalid_timestamp:
        lane.topic->timestamps_rejected = true;
        lane.topic->configured = false;
        throw CopyError{fmt::format("The target rejects the timestamps of {} (INVALID_TIMESTAMP).", name),
                        true};
    default:
        throw_error(error, fmt::format("write to {} on the target", name));
    }
}

} // namespace replication
