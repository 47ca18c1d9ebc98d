#pragma once
// Profiler answers a Query about any number of records, within bounded memory. It does no I/O and starts no
// thread. Call it from one thread at a time.
//
// It works in rounds of two parallel steps. First each worker decodes and filters some records, and takes the
// matches apart. Then each field takes its values from all workers, as do the summary and the histogram. No
// two tasks of a step write to the same object, so nothing is locked, and a result is consistent between
// rounds.

#include "profile/profile.h"
#include "profile/record_chunk.h"
#include "serde/record_conditions.h"

#include <memory>
#include <stop_token>

namespace profile {

/// Which records match, and how they are decoded.
struct Selection {
    serde::RecordConditions conditions;
    serde::Decoder key_decoder, value_decoder;
    const serde::SchemaCache* schemas = nullptr;
    decltype(serde::RecordFields::topic_decoder) topic_decoder = nullptr;
};

/// Calls `task` with each number below `count`, on any threads, and returns when all calls have.
using ParallelFor = std::function<void(std::size_t count, const std::function<void(std::size_t)>& task)>;

class Profiler {
public:
    /// Fails if a field of the query is malformed or unsuitable.
    static base::Result<Profiler> create(Query query, Selection selection, std::size_t workers);
    Profiler(Profiler&&) noexcept;
    ~Profiler();

    /// Fails if a limit is exceeded. After a failure or a stop, the profiler must not be used.
    base::Result<> add(std::span<const RecordChunk> chunks, const ParallelFor& run,
                       std::stop_token stop = {});
    /// The result lacks `undecodable_reason`, for which the caller has first_undecodable().
    Result result(const ParallelFor& run);
    std::optional<serde::Decoded> first_undecodable() const;

private:
    struct State;
    explicit Profiler(std::unique_ptr<State> state);

    std::unique_ptr<State> state_;
};

} // namespace profile
