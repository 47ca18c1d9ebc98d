#pragma once
// ScanProfile takes the records of a scan, and profiles them on threads of its own while the scan reads on.
// Several scans can feed it, one after the other. Thread: the scan's.

#include "base/result.h"
#include "profile/profile.h"
#include "profile/record_chunk.h"

#include <functional>
#include <memory>

namespace serde {
class Decoder;
}

namespace client {

struct ScanQuery;

class ScanProfile {
public:
    /// Takes the topic, the schemas and the conditions from `scan`. Fails if the query is invalid.
    static base::Result<std::shared_ptr<ScanProfile>> create(profile::Query query, const ScanQuery& scan,
                                                             serde::Decoder key, serde::Decoder value);
    struct State;
    explicit ScanProfile(std::unique_ptr<State> state);
    /// Waits until each thread has finished its current record.
    ~ScanProfile();

    /// Returns the latest result, or null if there is none since the last call.
    std::shared_ptr<const profile::Result> take_result();

    // ---- for the scan

    /// `on_change` is called on another thread whenever one of the answers below may have changed. It is not
    /// called after this function has replaced it.
    void listen(std::function<void()> on_change);
    /// `bytes` is the memory that the chunk keeps alive.
    void add(profile::RecordChunk chunk, std::size_t bytes);
    /// Asks for a result that includes all chunks so far.
    void flush();

    /// Whether the scan should wait before it adds more.
    bool is_full() const;
    bool is_flushing() const;
    bool has_result() const;
    /// A limit was exceeded. There are no further results.
    std::optional<base::Error> failure() const;

private:
    std::unique_ptr<State> state_;
};

} // namespace client
