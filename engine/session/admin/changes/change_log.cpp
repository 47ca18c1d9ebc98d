#include "session/admin/changes/change_log.h"

#include "base/json/fields.h"
#include "base/log.h"
#include "base/stored_format.h"
#include "base/text.h"
#include "base/utf8.h"
#include "platform/files.h"
#include "platform/posix_disk.h"
#include "platform/posix_io.h"
#include "platform/private_files.h"

#include <algorithm>
#include <cerrno>
#include <fmt/format.h>
#include <ranges>

namespace admin {
namespace {

constexpr std::size_t max_change_log_bytes = std::size_t{4} << 20U;

/// In the order of ConfigResource::Kind.
constexpr std::array<std::string_view, 5> stored_config_kinds{"topic", "broker", "all_brokers", "group",
                                                              "broker_logger"};

struct StoredValue : api::ChangedValue {
    void fields(base::JsonFields& f) {
        f("key", key);
        f("before", before);
        f("after", after);
        f.if_set("secret", is_secret);
    }
};

struct StoredChange : api::Change {
    void fields(base::JsonFields& f) {
        f("id", id);
        f("time_ms", time_ms);
        f("action", action);
        f("subjects", subjects);
        f("outcome", outcome);
        f.if_set("error", error);
        f.if_set("undoes", undoes);

        std::vector<StoredValue> stored;
        for (const api::ChangedValue& value : values) stored.push_back({value});
        f("values", stored);
        values.assign(stored.begin(), stored.end());
        f.if_set("has_old_values", has_old_values);

        config_fields(f);
        f.if_set("quota_entity", quota_owner);
        f.if_set("acls", acls);
        f.if_set("plan_id", plan_id);
    }

    void config_fields(base::JsonFields& f) {
        std::string kind, name;
        if (config_owner) {
            kind = stored_config_kinds.at(config_owner->kind);
            name = config_owner->name;
        }
        f.if_set("config.kind", kind);
        f.if_set("config.name", name);

        const auto index = std::ranges::find(stored_config_kinds, kind) - stored_config_kinds.begin();
        if (index < std::ssize(stored_config_kinds))
            config_owner = {static_cast<api::ConfigResource::Kind>(index), name};
    }
};

bool joins_last_write(const api::Change& change, const api::Change& last) {
    constexpr std::int64_t joined_ms = 60'000;
    return change.action == "ProduceRecords" && last.action == change.action &&
           last.subjects == change.subjects && std::abs(change.time_ms - last.time_ms) < joined_ms;
}

/// An import or a copy of a registry makes thousands of these.
bool is_bulk_write(const api::Change& change) {
    return change.action == "ProduceRecords" || change.action == "RegisterSchema" ||
           change.action == "SetSchemaMode";
}

std::string change_log_header() {
    return fmt::format("{{\"version\":{}}}\n", change_log_version);
}

} // namespace

// ---- reading

void ChangeLog::load(const std::filesystem::path& folder) {
    const bool is_same_folder = std::exchange(folder_, folder) == folder;
    const Stamp stamp = read_stamp();
    if (std::exchange(stamp_, stamp) == stamp && is_same_folder) return;

    const bool was_empty = changes_.empty();
    changes_.clear();
    complete_bytes_ = 0;
    damaged_lines_ = 0;
    readable_ = stamp == Stamp() ? base::Result<>() : read();

    link_undos();
    if (stamp != Stamp() || !was_empty) ++revision_;
}

ChangeLog::Stamp ChangeLog::read_stamp() const {
    const auto status = folder_.empty() ? std::nullopt : platform::link_status(path());
    if (!status) return {};
    return {static_cast<std::int64_t>(status->inode), status->size, status->changed.seconds,
            status->changed.nanoseconds};
}

base::Result<std::string> ChangeLog::read_text() const {
    const auto status = platform::link_status(path());
    if (!status || status->type != platform::FileType::regular) {
        return base::Error(base::ErrorCategory::io,
                           fmt::format("{} is not a regular file. Remove it.", path().string()));
    }

    platform::PosixDisk disk;
    const auto bytes = platform::read_file(disk, path());
    if (!bytes) return bytes.error();

    const std::string_view text = base::as_text(*bytes);
    return std::string(text.substr(0, text.rfind('\n') + 1));
}

base::Result<> ChangeLog::read() {
    const auto text = read_text();
    if (!text) return text.error();
    complete_bytes_ = text->size();

    for (const std::string& line : base::split(*text, '\n')) {
        if (line.starts_with("{\"version\"")) {
            const base::JsonObject header = base::parse_object(line).value_or(base::JsonObject());
            auto supported = base::check_stored_version(path().string(), header, change_log_version);
            if (!supported) return supported;
        } else if (!line.empty() && !apply(line)) {
            ++damaged_lines_;
        }
    }
    return {};
}

bool ChangeLog::apply(std::string_view line) {
    auto object = base::parse_object(line);
    if (!object) return false;

    const std::int64_t id = base::number_at(*object, "id");
    const auto known = std::ranges::lower_bound(changes_, id, {}, &api::Change::id);
    const bool is_new = known == changes_.end();
    if (id <= 0 || id > INT32_MAX || (!is_new && known->id != id)) return false;

    StoredChange change{is_new ? api::Change() : *known};
    if (!base::read_json(base::Json(std::move(*object)), change, "change") || change.action.empty())
        return false;

    (is_new ? changes_.emplace_back() : *known) = std::move(change);
    return true;
}

/// The newest undo counts first, because an undo that was itself undone has no effect.
void ChangeLog::link_undos() {
    std::map<std::int64_t, std::int64_t> undos;
    for (api::Change& change : changes_ | std::views::reverse) {
        const auto undo = undos.find(change.id);
        change.undone_by = undo == undos.end() ? 0 : undo->second;

        const bool is_done =
            change.outcome == api::ChangeOutcome::succeeded || change.outcome == api::ChangeOutcome::started;
        if (change.undoes != 0 && is_done && change.undone_by == 0) undos[change.undoes] = change.id;
    }
}

const api::Change* ChangeLog::find(std::int64_t id) const {
    const auto found = std::ranges::lower_bound(changes_, id, {}, &api::Change::id);
    return found != changes_.end() && found->id == id ? &*found : nullptr;
}

api::ResponseBody ChangeLog::describe() const {
    if (!readable_) return api::Failed{readable_.error()};

    api::ChangesResponse response{changes_, write_error_};
    if (response.problem.empty() && damaged_lines_ > 0) {
        response.problem = fmt::format("Changes may be missing, because {} has lines that cannot be read: "
                                       "{}. Remove those lines, or the file.",
                                       path().string(), damaged_lines_);
    }
    return response;
}

// ---- writing

std::int64_t ChangeLog::add(api::Change change) {
    if (folder_.empty()) return 0;
    if (platform::PosixDisk disk; !disk.exists(folder_) && disk.make_folder(folder_.parent_path()))
        (void)platform::make_private_folder(folder_); // The write reports a failure.

    const platform::DirectoryLock lock(folder_);
    load(std::filesystem::path(folder_));
    if (!changes_.empty() && joins_last_write(change, changes_.back())) return changes_.back().id;

    const std::int64_t id = change.id = changes_.empty() ? 1 : changes_.back().id + 1;
    if (!append(base::to_json(StoredChange{std::move(change)}))) return 0;

    if (changes_.size() > kept_changes * 3 / 2 || complete_bytes_ > max_change_log_bytes) trim();
    return id;
}

void ChangeLog::set_outcome(std::int64_t id, api::ChangeOutcome outcome, const std::string& error,
                            std::int64_t plan_id) {
    if (!find(id)) return;
    const platform::DirectoryLock lock(folder_);
    load(std::filesystem::path(folder_));

    base::JsonObject members{{"id", id}, {"outcome", base::enum_name(outcome)}};
    if (!error.empty()) members["error"] = error;
    if (plan_id != 0) members["plan_id"] = plan_id;
    if (find(id)) append(members);
}

bool ChangeLog::append(const base::JsonObject& members) {
    ++revision_;

    // JSON holds only UTF-8, and a name can be any bytes.
    const std::string line = base::as_utf8(base::json_text(members));
    const std::string text = (complete_bytes_ == 0 ? change_log_header() : "") + line + '\n';
    if (const auto written = readable_ ? write_at_end(text) : readable_; !written) {
        const std::string message = "Changes are not being recorded: " + written.error().detail;
        if (std::exchange(write_error_, message) != message) base::log::warn("cluster", "{}", message);
        return false;
    }

    write_error_.clear();
    complete_bytes_ += text.size();
    stamp_ = read_stamp();

    apply(line);
    link_undos();
    return true;
}

base::Result<> ChangeLog::write_at_end(const std::string& text) {
    auto descriptor =
        platform::open_locked(path(), platform::LockMode::shared, platform::LockFile::create_no_follow);
    if (!descriptor) return platform::io_error("open", path(), errno);

    const auto file = platform::adopt_file(std::move(descriptor), path());
    if (auto cut = file->truncate(complete_bytes_); !cut) return cut;

    const std::array parts{base::as_bytes(text)};
    return file->pwritev(parts, complete_bytes_);
}

/// It copies lines, so that members which this build does not know are kept.
void ChangeLog::trim() {
    const auto text = read_text();
    if (!text) return;

    std::map<std::int64_t, std::string> lines_by_id;
    for (const std::string& line : base::split(*text, '\n')) {
        const auto object = base::parse_object(line);
        if (object) lines_by_id[base::number_at(*object, "id")] += line + '\n';
    }

    std::vector<const std::string*> kept;
    std::size_t bytes = 0, writes = 0;
    for (const api::Change& change : changes_ | std::views::reverse) {
        if (is_bulk_write(change) && ++writes > kept_writes) continue;

        kept.push_back(&lines_by_id[change.id]);
        bytes += kept.back()->size();
        if (kept.size() == kept_changes || bytes > max_change_log_bytes / 2) break;
    }

    std::string content = change_log_header();
    for (const std::string* lines : kept | std::views::reverse) content += *lines;
    if (platform::write_private_file(path(), content)) load(std::filesystem::path(folder_));
}

} // namespace admin
