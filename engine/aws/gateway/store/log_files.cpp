#include "aws/gateway/store/log_files.h"

#include <algorithm>
#include <charconv>
#include <fmt/format.h>

namespace gateway {
namespace {

constexpr const char* streams_file = "streams.json";
/// An event's ID is its segment's number times this, plus its position in the segment.
constexpr std::int64_t ids_per_segment = 1 << 24;

} // namespace

void LogStream::fields(base::JsonFields& f) {
    f("created", created);
    f("firstId", first_id);
}

base::Result<std::map<std::string, LogStream>> LogFiles::streams() const {
    std::map<std::string, LogStream> all;
    const std::filesystem::path file = folder_ / streams_file;
    if (!disk_.exists(file)) return all;

    const auto bytes = platform::read_file(disk_, file);
    if (!bytes) return bytes.error();

    const auto json = base::parse_object(base::as_text(*bytes));
    if (json && base::read_json(*json, all, {})) return all;
    return base::Error(base::ErrorCategory::corruption,
                       fmt::format("{} is damaged. Restore it, or delete the log group.", file.string()));
}

base::Result<> LogFiles::save(const std::map<std::string, LogStream>& streams) {
    if (const auto made = disk_.make_folder(folder_); !made) return made;
    return platform::replace_file(disk_, folder_ / streams_file,
                                  base::as_bytes(base::json_text(base::to_json(streams))), false);
}

base::Result<> LogFiles::create_stream(const std::string& name, base::TimestampMs now) {
    auto all = streams();
    if (!all) return all.error();
    if (all->contains(name)) return {};

    const auto creation_time = [](const auto& entry) { return entry.second.created; };
    if (all->size() >= max_streams) all->erase(std::ranges::min_element(*all, {}, creation_time));

    const std::vector<Segment> stored = segments();
    const std::int64_t next_id = stored.empty() ? 0
                                                : stored.back().number * ids_per_segment +
                                                      static_cast<std::int64_t>(stored.back().file.size);
    (*all)[name] = {now, next_id};
    return save(*all);
}

base::Result<> LogFiles::delete_stream(const std::string& name) {
    auto all = streams();
    if (!all) return all.error();

    all->erase(name);
    return save(*all);
}

std::vector<LogFiles::Segment> LogFiles::segments() const {
    std::vector<Segment> found;
    const auto entries = disk_.list(folder_);
    if (!entries) return found;
    for (const platform::DirectoryEntry& entry : *entries) {
        std::uint32_t number = 0;
        std::from_chars(entry.name.data(), entry.name.data() + entry.name.size(), number);
        if (entry.name == fmt::format("{:010}.log", number)) found.push_back({number, entry});
    }
    return found;
}

base::Result<> LogFiles::append(const std::vector<LogEvent>& events) {
    // Each event begins with a line break, which ends a torn line before it.
    std::string text;
    for (const LogEvent& event : events) {
        text +=
            '\n' + base::json_text(base::JsonObject{
                       {"s", event.stream}, {"t", event.time}, {"i", event.ingested}, {"m", event.message}});
    }
    if (text.size() > max_bytes)
        return base::Error(base::ErrorCategory::invalid_argument, "The batch is larger than a log group.");

    std::vector<Segment> stored = segments();
    if (stored.empty() || stored.back().file.size >= segment_bytes)
        stored.push_back({stored.empty() ? 0 : stored.back().number + 1, {}});
    const Segment& last = stored.back();

    std::uint64_t total = text.size();
    for (const Segment& segment : stored) total += segment.file.size;
    for (std::size_t i = 0; i + 1 < stored.size() && total > max_bytes; ++i) {
        if (const auto removed = disk_.remove(folder_ / stored[i].file.name); !removed) return removed;
        total -= stored[i].file.size;
    }
    const auto file =
        disk_.open(folder_ / fmt::format("{:010}.log", last.number), platform::OpenMode::create);
    if (!file) return file.error();

    const base::Bytes parts[] = {base::as_bytes(text)};
    const auto written = (*file)->pwritev(parts, last.file.size);
    if (!written) (void)(*file)->truncate(last.file.size); // The caller retries the whole batch.
    return written;
}

base::Result<std::vector<LogEvent>> LogFiles::read() const {
    const auto known = streams();
    if (!known) return known.error();

    std::vector<LogEvent> events;
    for (const Segment& segment : segments()) {
        const auto bytes = platform::read_file(disk_, folder_ / segment.file.name, ids_per_segment);
        if (!bytes) return bytes.error();

        const std::string_view text = base::as_text(*bytes);
        for (std::size_t at = 0, end = 0; at < text.size(); at = end + 1) {
            end = std::min(text.find('\n', at), text.size());
            const auto line = base::parse_object(text.substr(at, end - at));
            const auto stream = line ? known->find(base::text_at(*line, "s")) : known->end();
            const std::int64_t id = segment.number * ids_per_segment + static_cast<std::int64_t>(at);
            if (stream != known->end() && id >= stream->second.first_id) {
                events.push_back({stream->first, base::number_at(*line, "t"), base::number_at(*line, "i"),
                                  base::text_at(*line, "m"), id});
            }
        }
    }

    return events;
}

void LogFiles::expire(base::TimestampMs time) {
    const std::vector<Segment> stored = segments();
    for (const Segment& segment : stored) {
        if (segment.file.modified_ms >= time || segment.file.size == 0) continue;
        // An empty successor keeps the IDs increasing.
        if (&segment == &stored.back() &&
            !platform::write_new_file(disk_, folder_ / fmt::format("{:010}.log", segment.number + 1), {}))
            return;
        (void)disk_.remove(folder_ / segment.file.name); // The next call tries again.
    }
}

std::uint64_t LogFiles::stored_bytes() const {
    std::uint64_t total = 0;
    for (const Segment& segment : segments()) total += segment.file.size;
    return total;
}

base::Result<> LogFiles::remove_all() {
    return disk_.exists(folder_) ? platform::remove_tree(disk_, folder_) : base::Result<>();
}

} // namespace gateway
