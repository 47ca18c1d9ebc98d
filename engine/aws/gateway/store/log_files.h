// The streams and events of one CloudWatch Logs group, in a folder of their own. They are not in the account
// store, which is copied and saved on every write. Thread: gateway. Private to engine/aws/gateway.
//
//   streams.json   the streams by name
//   NUMBER.log     a segment with one JSON event per line; a line that kill -9 or a full disk tore is skipped
//
// Errors are those of platform::Disk, and name the path. Source: decision 0078.
#pragma once

#include "base/json/fields.h"
#include "platform/disk.h"

#include <map>

namespace gateway {

struct LogStream {
    base::TimestampMs created = 0;
    std::int64_t first_id = 0; ///< Events with a smaller ID belong to a deleted stream of the same name.

    void fields(base::JsonFields& f);
};

struct LogEvent {
    std::string stream;
    base::TimestampMs time = 0, ingested = 0;
    std::string message;
    std::int64_t id = 0; ///< Increases with each stored event. append() ignores it.
};

class LogFiles {
public:
    /// Beyond `max_bytes`, a group loses its oldest segments.
    static constexpr std::size_t segment_bytes = 1 << 20, max_bytes = 8 << 20;
    /// A further stream replaces the oldest one.
    static constexpr std::size_t max_streams = 1000;

    /// `disk` must outlive this object. The folder is created by the first write.
    LogFiles(platform::Disk& disk, std::filesystem::path folder) : disk_(disk), folder_(std::move(folder)) {}

    /// A missing file gives no streams. While it is damaged, this and the functions that need it fail.
    base::Result<std::map<std::string, LogStream>> streams() const;
    /// Leaves an existing stream as it is.
    base::Result<> create_stream(const std::string& name, base::TimestampMs now);
    base::Result<> delete_stream(const std::string& name);

    base::Result<> append(const std::vector<LogEvent>& events);
    /// Returns the events of the existing streams in the order of their IDs.
    base::Result<std::vector<LogEvent>> read() const;
    /// Deletes the segments that were last written before `time`.
    void expire(base::TimestampMs time);
    std::uint64_t stored_bytes() const;
    base::Result<> remove_all();

private:
    struct Segment {
        std::int64_t number = 0;
        platform::DirectoryEntry file;
    };
    /// Oldest first.
    std::vector<Segment> segments() const;
    base::Result<> save(const std::map<std::string, LogStream>& streams);

    platform::Disk& disk_;
    std::filesystem::path folder_;
};

} // namespace gateway
