#include "services/monitoring/log_store.h"

#include "base/enum_names.h"
#include "base/text.h"
#include "kafka/records/codec.h"
#include "platform/posix_disk.h"

#include <fmt/chrono.h>
#include <fmt/ranges.h>

namespace monitoring {
namespace {

/// Turns "arn:aws:kafka:REGION:ACCOUNT:cluster/NAME/UUID" into "REGION/NAME-UUID". The ARN is from a file, so
/// it must not be able to name another folder.
std::string cluster_key(const std::string& arn) {
    const std::vector<std::string> fields = base::split(arn, ':');
    const bool has_region = fields.size() > 3 && !fields[3].empty() &&
                            fields[3].find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-") == arn.npos;
    std::string cluster = arn.substr(arn.find('/') + 1);
    std::ranges::replace_if(cluster, [](char c) { return c == '/' || c == '\0'; }, '-');
    return fmt::format("{}/{}", has_region ? fields[3] : "us-east-1", cluster == ".." ? "-" : cluster);
}

} // namespace

LogStore::LogStore(Database& database, std::int64_t max_lines) : database_(database), max_lines_(max_lines) {
    database_.run("CREATE TABLE IF NOT EXISTS lines (id INTEGER PRIMARY KEY AUTOINCREMENT, time_ms, level, "
                  "category, node, text)");
    database_.run("CREATE TABLE IF NOT EXISTS delivered (folder PRIMARY KEY, id)");
}

base::Result<> LogStore::add(const std::vector<base::log::Line>& lines) {
    if (lines.empty()) return {};

    return database_.transaction([&] {
        for (const base::log::Line& line : lines) {
            database_.run("INSERT INTO lines VALUES (NULL, ?, ?, ?, ?, substr(?, 1, 1000))",
                          {line.time_ms, base::name_of_enum(base::log::log_level_names, line.level),
                           line.category, line.node, line.text});
        }

        constexpr std::int64_t thirty_days_ms = 30 * 86'400'000LL;
        database_.run("DELETE FROM lines WHERE id <= last_insert_rowid() - ?", {max_lines_});
        database_.run(
            "DELETE FROM lines WHERE id < (SELECT id FROM lines WHERE time_ms >= ? ORDER BY id LIMIT 1)",
            {lines.back().time_ms - thirty_days_ms});
    });
}

api::LogsResponse LogStore::read(const api::ReadLogs& request) {
    static const std::string matching = "SELECT * FROM lines WHERE id > ? AND time_ms >= ? AND instr(?, "
                                        "level) AND ? IN ('', category) AND ? IN "
                                        "('', node) AND instr(lower(text), lower(?)) ORDER BY id ";
    static const std::string first = matching + "LIMIT ?", newest = matching + "DESC LIMIT ?";

    const auto wanted =
        std::span(base::log::log_level_names).subspan(static_cast<std::size_t>(request.level));
    const std::string levels = fmt::to_string(fmt::join(wanted, " "));

    api::LogsResponse response{{}, database_.number("SELECT max(id) FROM lines")};
    database_.run((request.after < 0 ? newest : first).c_str(),
                  {request.after, request.since_ms, levels, request.category, request.node, request.text,
                   request.limit},
                  [&](Database::Row row) {
                      const auto level =
                          base::parse_enum<base::log::Level>(base::log::log_level_names, row.text(2))
                              .value_or(base::log::Level::info);
                      response.events.push_back(
                          {row.number(0), {row.number(1), level, row.text(3), row.text(4), row.text(5)}});
                  });

    if (request.after < 0)
        std::ranges::reverse(response.events);
    else if (!response.events.empty() && std::ssize(response.events) == request.limit)
        response.last = response.events.back().id;
    return response;
}

base::Result<> LogStore::deliver(api::LogKind kind, const std::filesystem::path& folder,
                                 const std::string& cluster_arn) {
    constexpr std::string_view broker = "broker-", levels[] = {"TRACE", "DEBUG", "INFO", "WARN", "ERROR"};

    const bool of_broker = kind == api::LogKind::broker;
    const std::string destination = folder.native() + (of_broker ? "" : "\nauthorizer");
    const api::LogsResponse fresh = read(
        {.after = database_.number("SELECT id FROM delivered WHERE folder = ?", {destination}), .limit = -1});

    std::map<std::pair<std::string, std::string>, std::pair<std::string, std::string>>
        files; // Keyed by hour and node; holds name and content.
    for (const auto& [id, line] : fresh.events) {
        // The node name becomes part of a file name, and the database may be untrusted.
        if (!api::is_delivered_in(kind, line) || line.node.find('/') != std::string::npos) continue;

        const std::tm time = fmt::gmtime(line.time_ms / 1000);
        auto& [name, content] = files[{fmt::format("{:%Y-%m-%d-%H}", time), line.node}];

        // Named after its first line, so that redelivery after a crash overwrites the same file.
        if (name.empty())
            name = fmt::format("Broker-{}_{:%H-%M}_{:08x}.log.gz", line.node.substr(broker.size()), time, id);
        content += fmt::format("[{:%Y-%m-%d %H:%M:%S},{:03}] {} {} ({})\n", time, line.time_ms % 1000,
                               base::name_of_enum(levels, line.level), line.text, line.category);
    }
    platform::PosixDisk disk;
    const auto root = folder / "AWSLogs/000000000000" /
                      (of_broker ? "KafkaBrokerLogs" : "KafkaAuthorizerLogs") / cluster_key(cluster_arn);
    if (const auto made = disk.make_folder(root); !made) return made;

    for (const auto& [key, file] : files) {
        std::vector<base::Byte> packed;
        records::compress(records::Codec::gzip, records::default_level(records::Codec::gzip),
                          base::as_bytes(file.second), packed);

        if (const auto made = disk.make_folder(root / key.first); !made) return made;
        if (const auto written = platform::replace_file(disk, root / key.first / file.first, packed, true);
            !written)
            return written;
    }

    if (!fresh.events.empty())
        database_.run("REPLACE INTO delivered VALUES (?, ?)", {destination, fresh.last});
    return database_.outcome();
}

} // namespace monitoring
