#pragma once
// Answers a ProfileTopic from records in memory, with the engine's own profiler.

#include "api/commands/profile_commands.h"
#include "profile/profiler.h"

inline void run_in_order(std::size_t count, const std::function<void(std::size_t)>& task) {
    for (std::size_t index = 0; index < count; ++index) task(index);
}

/// It applies the filter and the search, but no other part of the selection.
inline api::ProfileResponse profile_response(const api::ProfileTopic& command,
                                             const std::vector<api::Record>& records) {
    std::vector<profile::RecordChunk> chunks;
    for (const api::Record& record : records) {
        const serde::RecordFields fields = serde::fields_of(record);
        chunks.push_back(
            {record.partition,
             {{fields.key, fields.value, record.offset, record.timestamp_ms, 0, fields.headers.size()}},
             fields.headers});
    }

    profile::Selection selection{.conditions = {.where = command.selection.where}};
    if (!command.selection.contains.empty())
        selection.conditions.contains = std::make_shared<serde::TextSearch>(command.selection.contains);

    auto profiler = profile::Profiler::create(command.query, selection, 2);
    const base::Result<> added = profiler ? profiler->add(chunks, run_in_order) : profiler.error();
    if (!added) return {.scan = {.finished = true, .failure = api::Failed{added.error()}}};

    return {.result = std::make_shared<profile::Result>(profiler->result(run_in_order)),
            .scan = {.finished = !command.follows},
            .coverage = {.records = std::ssize(records)},
            .is_following = command.follows};
}
