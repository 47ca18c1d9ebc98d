#include "kafka/broker/tiered/step_runner.h"

#include "base/log.h"
#include "kafka/broker/broker_context.h"
#include "kafka/broker/handlers/fetch.h"
#include "kafka/broker/log/log_manager.h"
#include "kafka/broker/meter.h"
#include "kafka/broker/quotas/client_accounting.h"
#include "kafka/broker/replication/replica_manager.h"
#include "kafka/broker/tiered/remote_metadata_manager.h"
#include "kafka/broker/tiered/remote_thread_pool.h"
#include "kafka/remote_storage/segment_objects.h"
#include "kafka/storage/tiered/log_tiering.h"

#include <utility>

namespace broker {

using remote_storage::ObjectStore;

namespace {

remote_storage::SegmentSource segment_source_of(storage::SegmentUpload upload, std::string path) {
    return {.path = std::move(path),
            .log = {upload.size, std::move(upload.read)},
            .offset_index = std::move(upload.offset_index),
            .time_index = std::move(upload.time_index),
            .transaction_index = std::move(upload.transaction_index),
            .producer_snapshot = std::move(upload.producer_snapshot),
            .leader_epochs = std::move(upload.leader_epochs)};
}

/// Objects with other keys are not ours, and are ignored. REQUIRES: `objects` is sorted by key.
std::vector<tiering::SegmentMetadata>
segments_of_objects(const std::vector<remote_storage::ObjectInfo>& objects) {
    std::vector<tiering::SegmentMetadata> segments;
    for (const remote_storage::ObjectInfo& object : objects) {
        const auto name = remote_storage::parse_object_key(object.key);
        if (!name) continue;

        tiering::SegmentMetadata segment{.partition = {name->topic_id, name->partition, name->topic},
                                         .id = name->segment_id,
                                         .start_offset = name->base_offset};
        if (segments.empty() || segments.back() != segment) segments.push_back(std::move(segment));
    }

    return segments;
}

} // namespace

tiering::Now TieringContext::now() const {
    return {broker.loop().turn_time(), broker.clock().wall_ms()};
}

void StepRunner::run(tiering::Step step) {
    step_ = std::move(step);
    std::visit([this](const auto& alternative) { start(alternative); }, *step_);
}

void StepRunner::start(const tiering::WriteMetadata& step) {
    context_.metadata.write(step.records, [this, stop = cancel_.get_token()](const base::Result<>& written) {
        if (!stop.stop_requested()) finish(written ? Outcome() : Outcome(written.error()));
    });
}

void StepRunner::start(const tiering::CopySegment& step) {
    storage::Log& log = *partition_->log();
    const base::Offset base_offset = step.segment->start_offset;

    auto copy = [segment = step.segment, open = log.tiering().upload_job(base_offset),
                 path = log.folder() / storage::offset_file_name(base_offset, ".log")](
                    ObjectStore& store, const std::stop_token& stop) -> Outcome {
        if (!open) return open.error();
        auto upload = (*open)();
        if (!upload) return upload.error();

        auto custom = remote_storage::copy_segment(
            store, *segment, segment_source_of(std::move(*upload), path.string()), stop);
        if (!custom) return custom.error();
        return tiering::StepResult{.custom_metadata = std::move(*custom)};
    };

    run_on(context_.pools.copiers, std::move(copy), step.segment->size);
}

void StepRunner::start(const tiering::AdvanceLogStart& step) {
    ReplicaManager& replicas = context_.broker.replicas();
    partition_->advance_log_start(step.offset);
    replicas.on_appended(*partition_);
    context_.broker.fetch().on_partition_changed(partition_->key()); // Notify followers immediately.
    replicas.log_manager().checkpoint_now([this, stop = cancel_.get_token()] {
        if (!stop.stop_requested()) finish({});
    });
}

void StepRunner::start(const tiering::RemoveSegments& step) {
    run_on(context_.pools.expiration, [step](ObjectStore& store, const std::stop_token& stop) -> Outcome {
        for (const tiering::SegmentPtr& segment : step.segments) {
            if (const auto removed = remote_storage::delete_segment(store, *segment, stop); !removed)
                return removed.error();
        }
        return {};
    });
}

void StepRunner::start(const tiering::ListSegments& step) {
    run_on(context_.pools.expiration,
           [of = step.partition](ObjectStore& store, const std::stop_token& stop) -> Outcome {
               const auto objects = store.list(
                   of ? remote_storage::partition_prefix(of->topic, of->partition, of->topic_id) : "", stop);
               if (!objects) return objects.error();

               tiering::StepResult result{.listed = segments_of_objects(*objects)};
               if (of) // A key holds only the start of a long topic name.
                   for (tiering::SegmentMetadata& segment : result.listed) segment.partition = *of;
               return result;
           });
}

void StepRunner::run_on(RemoteThreadPool& pool, StoreCall call, std::int64_t bytes) {
    const auto outcome = std::make_shared<Outcome>();
    auto work = [outcome, call = std::move(call), store = context_.broker.config().remote_store](
                    const std::stop_token& stop) { *outcome = call(*store, stop); };
    pool.run({std::move(work), [this, outcome] { finish(std::move(*outcome)); }, cancel_, bytes});
}

void StepRunner::finish(Outcome outcome) {
    const base::log::NodeScope node(context_.broker.config().name);
    const tiering::Step step = std::move(*step_);
    step_.reset();
    record(step, outcome.has_value());

    if (outcome) return done_(step, std::move(*outcome));
    if (std::exchange(error_, outcome.error().detail).empty()) {
        base::log::warn("storage", "{}: a tiered storage task failed and will be retried: {}", subject(),
                        error_);
    }
    done_(step, {.ok = false});
}

void StepRunner::clear_error() {
    if (!std::exchange(error_, {}).empty())
        base::log::info("storage", "{}: the tiered storage task has recovered", subject());
}

void StepRunner::record(const tiering::Step& step, bool ok) const {
    using metrics::Counter;
    Meter& meter = context_.broker.accounting().meter();

    if (const auto* copy = std::get_if<tiering::CopySegment>(&step)) {
        const tiering::SegmentMetadata& segment = *copy->segment;
        meter.count(Counter::remote_copies);
        if (!ok) return meter.count(Counter::remote_copy_errors);

        meter.count(Counter::remote_copy_bytes, segment.size);
        base::log::info("storage", "{}: copied offsets {} to {} ({} bytes) to the remote tier", subject(),
                        segment.start_offset.value, segment.end_offset.value, segment.size);
    } else if (const auto* removal = std::get_if<tiering::RemoveSegments>(&step)) {
        meter.count(Counter::remote_deletes, ok ? std::ssize(removal->segments) : 1);
        if (!ok) return meter.count(Counter::remote_delete_errors);
        base::log::info("storage", "{}: deleted {} remote segments", subject(), removal->segments.size());
    }
}

std::string StepRunner::subject() const {
    return partition_ ? partition_->name().text() : "deleted topics";
}

} // namespace broker
