#include "kafka/broker/tiered/deleted_topics_cleaner.h"

#include "base/log.h"
#include "kafka/broker/broker_context.h"
#include "kafka/broker/tiered/remote_metadata_manager.h"

namespace broker {

DeletedTopicsCleaner::DeletedTopicsCleaner(const TieringContext& context)
    : context_(context), task_(context.options),
      runner_(context, nullptr, std::bind_front(&DeletedTopicsCleaner::on_step_done, this)),
      timer_(context.broker.loop()) {}

bool DeletedTopicsCleaner::is_responsible() const {
    for (const auto& [id, registration] : context_.broker.image().brokers())
        if (registration.active()) return id == context_.broker.config().id;
    return false;
}

void DeletedTopicsCleaner::run() {
    timer_.cancel();
    if (runner_.busy() || !is_responsible()) return;

    const base::log::NodeScope node(context_.broker.config().name);
    const metadata::ClusterImage& image = context_.broker.image();
    const tiering::KnownTopics topics{image.last_offset(),
                                      [&](const base::TopicId& id) { return image.topic(id) != nullptr; }};
    const tiering::Now now = context_.now();
    if (auto step = task_.next(topics, context_.metadata.cache(), now)) return runner_.run(std::move(*step));

    // After a step, the task may be waiting to retry, or to look for an upload that was still running.
    const base::Duration max_wait =
        std::max(context_.options.max_backoff, context_.options.late_upload_delay);
    if (now.instant - last_step_at_ <= max_wait)
        timer_.set_after(std::chrono::seconds(1), [this] { run(); });
    else
        runner_.clear_error();
}

void DeletedTopicsCleaner::on_step_done(const tiering::Step&, tiering::StepResult result) {
    last_step_at_ = context_.now().instant;
    task_.done(std::move(result), last_step_at_);
    run();
}

} // namespace broker
