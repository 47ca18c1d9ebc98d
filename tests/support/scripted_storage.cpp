// ScriptedSession's tiered storage.
#include "api/commands/storage_commands.h"
#include "support/scripted_session.h"

namespace support {

void ScriptedSession::add_tiered_topic(const std::string& name) {
    run_storage(api::EnableTieredStorage{});
    add_topic(name, 4, 4'000'000);

    api::TopicRow& topic = topics_.at(name);
    topic.remote_storage = true;
    topic.retention_ms = -1;
    topic.local_retention_ms = topic.segment_ms = 3'600'000;
    topic.segment_bytes = 48 << 20;
    topic.size = 0;

    for (std::int32_t p = 0; p < topic.partitions; ++p) {
        api::PartitionRow& row = partitions_.at({name, p});
        const std::int64_t local_start = 800'000 - p * 150'000, copied = 950'000 - p / 2 * 250'000;
        row.remote = api::RemoteLogState{
            local_start, copied - 1,        copied * 412, 8, p / 2 * 2 * topic.segment_bytes,
            p / 2 * 2,   p == 1 ? 2.4e6 : 0};
        row.size = (row.log_end_offset - local_start) * 412;

        topic.size += row.size * topic.replication_factor;
        topic.remote_size += row.remote->size;
        feed_.put(row);
    }

    feed_.put(topic);
}

void ScriptedSession::publish_store_error(const std::string& error) {
    for (auto& [key, row] : partitions_) {
        if (!row.remote) continue;
        row.remote->store_error = error;
        feed_.put(row);
    }
}

bool ScriptedSession::run_storage(const api::Command& command) {
    if (!command.is_one_of(api::StorageCommands())) return false;

    if (const auto* enable = command.get_if<api::EnableTieredStorage>())
        cluster_.layout->tiered_storage = enable->store;
    if (const auto* enforce = command.get_if<api::EnforceVolumeSize>())
        cluster_.layout->enforce_volume_size = enforce->enabled;

    if (const auto* set = command.get_if<api::SetRemoteStore>()) {
        using enum api::FaultKind;
        for (const auto& [key, fault] : std::map(faults_))
            if (fault.kind == remote_store_slow || fault.kind == remote_store_unavailable) lift(key);
        if (set->state == api::RemoteStoreState::slow)
            add_fault({.kind = remote_store_slow, .disk_delay_ms = set->delay_ms});
        if (set->state == api::RemoteStoreState::unavailable) {
            add_fault({.kind = remote_store_unavailable});
            publish_store_error("The remote store is unavailable (injected fault).");
        }
    }

    feed_.put(cluster_);
    return true;
}

} // namespace support
