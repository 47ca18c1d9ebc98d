#include "profile/profiler.h"

#include "profile/field_set.h"
#include "profile/summary_groups.h"
#include "profile/time_buckets.h"

#include <algorithm>
#include <atomic>
#include <fmt/format.h>

namespace profile {
namespace {

/// Decoding can expand a record many times. A worker that has this much waits for the next round.
constexpr std::size_t max_worker_bytes = 4 << 20;

/// The first step of a round, for some of its records.
class RoundWorker {
public:
    RoundWorker(const Selection& selection, const serde::MemberSet& needed)
        : conditions_(selection.conditions), record_(selection.key_decoder, selection.value_decoder),
          fields_{.schemas = selection.schemas, .topic_decoder = selection.topic_decoder} {
        record_.payload(serde::RecordPart::value).limit_to(needed);
    }

    /// Continues its chunk, and then takes further ones until they run out or its memory is full.
    void work(std::span<const RecordChunk> chunks, std::atomic<std::size_t>& next_chunk,
              std::stop_token stop) {
        while (bytes() < max_worker_bytes && !stop.stop_requested()) {
            if (has_unfinished_chunk()) {
                add(chunk_->records[next_record_++]);
                if (next_record_ == chunk_->records.size()) chunk_ = nullptr;
                continue;
            }

            const std::size_t index = next_chunk++;
            if (index >= chunks.size()) return;
            if (!chunks[index].records.empty()) chunk_ = &chunks[index];
            next_record_ = 0;
        }
    }
    bool has_unfinished_chunk() const { return chunk_ != nullptr; }

    void clear() {
        times.clear();
        series.clear();
        if (columns) columns->clear();
        if (summary) summary->clear();
    }

    // What the second step takes. Each is set if the query needs it.
    std::optional<FieldColumns> columns;
    std::optional<SummaryRows> summary;
    std::optional<FieldReader> split_field;
    std::vector<std::int64_t> times; ///< The valid timestamps of the matches.
    Table series;                    ///< With `split_field`: its value for each of `times`.

    // The totals of all rounds.
    std::int64_t records = 0, matches = 0, undecodable = 0;
    std::int64_t first_ms = std::numeric_limits<std::int64_t>::max(), last_ms = -1;
    std::optional<serde::Decoded> first_undecodable;
    serde::FilterEvidence evidence;

private:
    std::size_t bytes() const {
        return series.bytes() + (columns ? columns->value_bytes() : 0) + (summary ? summary->bytes() : 0);
    }

    void add(const RecordChunk::Record& record) {
        const auto headers = std::span(chunk_->headers).subspan(record.first_header, record.header_count);
        fields_.headers.assign(headers.begin(), headers.end());
        fields_.key = record.key;
        fields_.value = record.value;
        fields_.partition = chunk_->partition;
        fields_.offset = record.offset;
        fields_.timestamp_ms = record.timestamp_ms;
        record_.reset(fields_);

        ++records;
        if (is_valid_time(record.timestamp_ms)) {
            first_ms = std::min(first_ms, record.timestamp_ms);
            last_ms = std::max(last_ms, record.timestamp_ms);
        }

        hidden_.reset();
        if (conditions_.match(record_, &hidden_, &evidence))
            add_match();
        else if (hidden_)
            count_undecodable(*hidden_);
    }

    void add_match() {
        ++matches;
        if (is_valid_time(fields_.timestamp_ms)) {
            times.push_back(fields_.timestamp_ms);
            if (split_field) series.add(series_of_record());
        }

        serde::ParsedPayload* const without_fields = columns ? columns->add(record_) : nullptr;
        serde::ParsedPayload* const without_group = summary ? summary->add(record_) : nullptr;
        if (without_fields || without_group)
            count_undecodable((without_fields ? without_fields : without_group)->decoded());
    }

    TypedText series_of_record() {
        if (split_field->undecodable_payload(record_)) return {ValueType::missing};

        TypedText found{ValueType::null};
        split_field->for_each(record_, [&](TypedText value) { found = value; });
        return found;
    }

    void count_undecodable(const serde::Decoded& payload) {
        if (undecodable++ > 0) return;
        first_undecodable = payload;
        first_undecodable->text.clear();
    }

    const serde::RecordConditions& conditions_;
    serde::ParsedRecord record_;
    serde::RecordFields fields_;
    std::optional<serde::Decoded> hidden_;
    const RecordChunk* chunk_ = nullptr;
    std::size_t next_record_ = 0;
};

bool has_large_record(const RecordChunk& chunk) {
    constexpr std::size_t large_bytes = 1 << 20;
    return std::ranges::any_of(chunk.records,
                               [](const auto& it) { return it.value && it.value->size() > large_bytes; });
}

serde::MemberSet needed_members(const Query& query, const Selection& selection) {
    const auto& where = selection.conditions.where;
    serde::MemberSet members = where ? where->value_members() : serde::MemberSet();
    if (query.wants_fields) members.add(std::nullopt);

    std::vector<std::string> names = query.summary ? query.summary->inputs() : std::vector<std::string>();
    names.push_back(query.split_by);
    for (const std::string& name : names) {
        auto column = serde::RecordColumn::parse(name);
        if (column && column->kind == serde::RecordColumn::Kind::value)
            members.add(column->path.take_first_name());
    }
    return members;
}

base::Result<FieldReader> parse_split_field(const std::string& text) {
    auto field = FieldReader::parse(text);
    if (!field || !field->column().path.has_wildcard()) return field;
    return base::Error(
        base::ErrorCategory::invalid_argument,
        fmt::format("{} cannot split the histogram, because a record can have several values.", text));
}

} // namespace

struct Profiler::State {
    Query query;
    Selection selection;
    std::deque<RoundWorker> workers;
    TimeBuckets buckets{query.zone};
    FieldSet fields;
    std::optional<SummaryGroups> groups;

    /// The second step of a round.
    base::Result<> aggregate(const ParallelFor& run);
    Summary summary() const;
};

Profiler::Profiler(std::unique_ptr<State> state) : state_(std::move(state)) {}
Profiler::Profiler(Profiler&&) noexcept = default;
Profiler::~Profiler() = default;

base::Result<Profiler> Profiler::create(Query query, Selection selection, std::size_t workers) {
    auto state = std::make_unique<State>(std::move(query), std::move(selection));
    const Query& wanted = state->query;
    if (wanted.summary) state->groups.emplace(*wanted.summary);

    const serde::MemberSet needed = needed_members(wanted, state->selection);
    while (state->workers.size() < workers) {
        RoundWorker& worker = state->workers.emplace_back(state->selection, needed);
        if (wanted.wants_fields) worker.columns.emplace();

        if (wanted.summary) {
            auto rows = SummaryRows::create(*wanted.summary, wanted.zone);
            if (!rows) return rows.error();
            worker.summary = std::move(*rows);
        }
        if (!wanted.split_by.empty()) {
            auto field = parse_split_field(wanted.split_by);
            if (!field) return field.error();
            worker.split_field = std::move(*field);
        }
    }
    return Profiler(std::move(state));
}

base::Result<> Profiler::State::aggregate(const ParallelFor& run) {
    std::vector<const FieldColumns*> columns;
    for (const RoundWorker& worker : workers) {
        for (std::size_t i = 0; i < worker.times.size(); ++i)
            buckets.add(worker.times[i], worker.split_field ? worker.series.cell(i, 0) : TypedText());

        if (worker.columns) columns.push_back(&*worker.columns);
        if (!worker.summary) continue;
        if (const auto added = groups->add(*worker.summary); !added) return added;
    }

    // Beside a large summary, the fields become estimates sooner.
    const std::size_t field_bytes = max_field_bytes - (groups ? groups->bytes() / 2 : 0);
    if (!columns.empty())
        if (const auto added = fields.add(columns, field_bytes, run); !added) return added;
    for (RoundWorker& worker : workers) worker.clear();
    return {};
}

base::Result<> Profiler::add(std::span<const RecordChunk> chunks, const ParallelFor& run,
                             std::stop_token stop) {
    std::deque<RoundWorker>& workers = state_->workers;
    std::atomic<std::size_t> next_chunk = 0;

    // The tree of a record can take twenty times its size, so only one worker at a time builds a large one.
    const std::size_t used = std::ranges::any_of(chunks, has_large_record) ? 1 : workers.size();

    while (next_chunk < chunks.size() || std::ranges::any_of(workers, &RoundWorker::has_unfinished_chunk)) {
        run(used, [&](std::size_t index) { workers[index].work(chunks, next_chunk, stop); });
        if (stop.stop_requested()) return {};
        if (const auto added = state_->aggregate(run); !added) return added;
    }
    return {};
}

Summary Profiler::State::summary() const {
    const SummaryQuery& wanted = *query.summary;
    Summary result = groups->summary();

    const std::vector<std::string> names = wanted.inputs();
    for (std::size_t column = 0; column < names.size(); ++column) {
        SummaryRows::Evidence total;
        for (const RoundWorker& worker : workers) {
            total.has_values = total.has_values || worker.summary->evidence(column).has_values;
            total.non_numbers += worker.summary->evidence(column).non_numbers;
        }

        if (column >= wanted.by.size()) result.non_numbers.push_back(total.non_numbers);
        if (!total.has_values && !is_time_step(names[column]) &&
            !std::ranges::contains(result.absent_fields, names[column]))
            result.absent_fields.push_back(names[column]);
    }
    return result;
}

Result Profiler::result(const ParallelFor& run) {
    Result result{.histogram = state_->buckets.histogram()};
    serde::FilterEvidence evidence;

    for (const RoundWorker& worker : state_->workers) {
        result.records += worker.records;
        result.matches += worker.matches;
        result.undecodable += worker.undecodable;
        evidence.merge(worker.evidence);
        if (worker.last_ms < 0) continue;

        result.first_ms = result.last_ms < 0 ? worker.first_ms : std::min(result.first_ms, worker.first_ms);
        result.last_ms = std::max(result.last_ms, worker.last_ms);
    }

    result.mismatch = evidence.mismatch();
    if (state_->query.wants_fields) state_->fields.describe(result, state_->query.zone, run);
    if (state_->groups) result.summary = state_->summary();
    if (result.matches == 0) result.summary.absent_fields.clear();
    return result;
}

std::optional<serde::Decoded> Profiler::first_undecodable() const {
    for (const RoundWorker& worker : state_->workers)
        if (worker.first_undecodable) return worker.first_undecodable;
    return {};
}

} // namespace profile
