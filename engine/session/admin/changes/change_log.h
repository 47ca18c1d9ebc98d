#pragma once
// The stored changes of one cluster. The file has a line with its version, and then JSON objects that are
// only appended. The first object with an ID is the change, and later ones replace some of its members.
// Several processes may use the file at once. It is not synced, so a power cut can lose the last changes.
// One thread, which may block briefly. Source: decision 0195.

#include "api/commands/change_commands.h"
#include "base/json/members.h"
#include "base/result.h"

#include <filesystem>

namespace admin {

inline constexpr const char* change_log_name = "changes.jsonl";
inline constexpr std::int64_t change_log_version = 1;

class ChangeLog {
public:
    /// At least this many are kept unless they are large, and at most half as many more.
    static constexpr std::size_t kept_changes = 1000;
    /// Of these, at most this many are writes of records or schemas.
    static constexpr std::size_t kept_writes = 100;

    /// Reads the file if the folder or the file has changed. Nothing is stored while `folder` is empty.
    void load(const std::filesystem::path& folder);

    /// Oldest first, as of the last load() or write.
    const std::vector<api::Change>& changes() const { return changes_; }
    const api::Change* find(std::int64_t id) const;
    /// Fails if the file cannot be read, or is from a newer Riparium.
    api::ResponseBody describe() const;
    /// See ClusterRow::changes_revision.
    std::int64_t revision() const { return revision_; }

    /// Returns the new ID, or 0 if the change cannot be saved. It creates the folder. Consecutive
    /// writes to one topic within a minute share an ID, because an import sends thousands of commands.
    std::int64_t add(api::Change change);
    void set_outcome(std::int64_t id, api::ChangeOutcome outcome, const std::string& error,
                     std::int64_t plan_id);

private:
    using Stamp = std::array<std::int64_t, 4>;

    std::filesystem::path path() const { return folder_ / change_log_name; }
    Stamp read_stamp() const;
    base::Result<std::string> read_text() const;
    base::Result<> read();
    /// Returns false if the line is damaged.
    bool apply(std::string_view line);
    void link_undos();
    /// These three require the folder's lock.
    bool append(const base::JsonObject& members);
    base::Result<> write_at_end(const std::string& text);
    void trim();

    std::filesystem::path folder_;
    Stamp stamp_{};
    std::int64_t revision_ = 0;
    std::vector<api::Change> changes_;
    std::size_t complete_bytes_ = 0; ///< After a crash or a full disk, a part of a line may follow.
    std::int64_t damaged_lines_ = 0;
    base::Result<> readable_;
    std::string write_error_; ///< Of the last write.
};

} // namespace admin
