#include "session/local/services/history_service.h"

#include "base/log.h"
#include "kafka/node/disk_pool.h"
#include "platform/damaged_files.h"

namespace local {

HistoryService::HistoryService(ClusterContext& cluster) : cluster_(cluster) {
    cluster.row.loaded_at_ms = cluster.clock.wall_ms();
    for (api::Event& event : EventHistoryFile::load(cluster.data_dir.path()).history.events())
        cluster.feed.event(std::move(event.body), event.time_ms);
}

void HistoryService::on_opened() {
    // The file is read again, because another process may have run the cluster in the meantime.
    EventHistoryFile::Loaded loaded = EventHistoryFile::load(cluster_.data_dir.path());
    history_ = std::move(loaded.history);
    for (const std::filesystem::path& file : loaded.damaged) {
        const auto kept = platform::set_aside_damaged(file, "the event history is damaged");
        if (!kept) return base::log::warn("cluster", "Events are not being saved: {}", kept.error().detail);
    }

    file_ = std::make_shared<EventHistoryFile>(cluster_.data_dir.path());
    file_->replace(history_); // This removes an incomplete line and restricts the file's permissions.
    save_new_events();
    flush_in_background();
}

void HistoryService::tick() {
    constexpr int retry_interval_s = 10;
    if (!file_ || !file_->has_failed() || ++seconds_since_retry_ < retry_interval_s) return;
    seconds_since_retry_ = 0;
    file_->replace(history_);
    flush_in_background();
}

void HistoryService::on_stopped() {
    if (!file_) return;

    save_new_events();
    // Lifecycle reports this state only after it has unlocked the folder.
    if (cluster_.row.state == api::ClusterState::stopping) {
        const api::Event stopped{cluster_.clock.wall_ms(),
                                 api::ClusterStateChanged{api::ClusterState::stopped, {}}};
        file_->append(history_.add(stopped), history_);
    }

    if (file_->has_failed()) file_->replace(history_);
    std::exchange(file_, nullptr)->flush();
}

void HistoryService::save_new_events() {
    if (!file_) return;

    std::string entries;
    for (const api::Event& event : cluster_.state.events_since(next_event_)) {
        const auto* change = std::get_if<api::ClusterStateChanged>(&event.body);
        if (change && change->state == api::ClusterState::stopped) continue; // on_stopped() has saved it.
        entries += history_.add(event);
    }
    if (entries.empty()) return;

    file_->append(entries, history_);
    flush_in_background();
}

std::vector<api::Event> HistoryService::events() {
    save_new_events();
    return history_.events();
}

void HistoryService::flush_in_background() {
    if (cluster_.fleet) cluster_.fleet->disk_pool().run([file = file_] { file->flush(); });
}

} // namespace local
