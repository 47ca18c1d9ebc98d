#include "features/pipelines/api/status.h"

#include "base/text.h"
#include "base/utf8.h"

namespace pipelines {

void BatchSummary::fields(base::JsonFields& f) {
    f("id", id);
    f("time", time);
    f("durationMs", duration_ms);
    f("records", records);
    f("bytes", bytes);
    f("attempts", attempts);
    f("offsets", offsets);
    f("error", error);
    f("bucket", bucket);
    f("key", key);
    f("canReplay", can_replay);
}

void PipelineLogLine::fields(base::JsonFields& f) {
    f("time", time);
    f("text", text);
}

std::int64_t PipelineStatus::add_batch(BatchSummary batch) {
    constexpr std::size_t max_batches = 50;
    batch.id = batches.empty() ? 1 : batches.back().id + 1;
    if (batches.size() >= max_batches) batches.erase(batches.begin());
    return batches.emplace_back(std::move(batch)).id;
}

void PipelineStatus::add_log(base::TimestampMs time, std::string_view text) {
    constexpr std::size_t max_lines = 200, max_line_bytes = 2000;
    for (const std::string& line : base::split(text, '\n'))
        if (!line.empty()) log.push_back({time, base::as_utf8(line.substr(0, max_line_bytes))});
    if (log.size() > max_lines) log.erase(log.begin(), log.end() - max_lines);
}

void PipelineStatus::fields(base::JsonFields& f) {
    f("kind", kind);
    f("id", id);
    f("arn", arn);
    f("region", region);
    f("state", state);
    f("source", source);
    f("topics", topics);
    f("group", group);
    f("target", target);

    f("lag", lag);
    f("deliveredRecords", delivered_records);
    f("failedRecords", failed_records);
    f("bufferedBytes", buffered_bytes);
    f("nextFlush", next_flush);

    f("problem", problem);
    f("fix", fix);
    f("batches", batches);
    f("log", log);
}

} // namespace pipelines
