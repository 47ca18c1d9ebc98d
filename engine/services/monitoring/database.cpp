#include "services/monitoring/database.h"

#include "base/stored_format.h"

#include <sqlite3.h>
#include <utility>

namespace monitoring {

namespace {

/// SQLite's user_version. It is 0 in a new file, and in one of the first version.
constexpr std::int64_t metrics_database_version = 2;

} // namespace

std::int64_t Database::Row::number(int column) const {
    return sqlite3_column_int64(statement, column);
}

base::Bytes Database::Row::bytes(int column) const {
    const auto* data = static_cast<const base::Byte*>(sqlite3_column_blob(statement, column));
    return {data, static_cast<std::size_t>(sqlite3_column_bytes(statement, column))};
}

Database::Database(const std::filesystem::path& file) {
    using std::filesystem::perms;
    check(sqlite3_open_v2(file.empty() ? ":memory:" : file.c_str(), &handle_,
                          SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE | SQLITE_OPEN_NOMUTEX, nullptr));

    std::error_code ignored;
    std::filesystem::permissions(file, perms::owner_read | perms::owner_write, ignored);

    sqlite3_busy_timeout(handle_, 1000);
    const std::int64_t version = number("PRAGMA user_version");
    if (const auto supported = base::check_stored_version(file.string(), version, metrics_database_version);
        !supported)
        error_ = supported.error();

    run("PRAGMA journal_mode = WAL");
    run("PRAGMA synchronous = NORMAL"); // A power loss can drop the last rows but not corrupt the file.
    run("PRAGMA cache_size = -512");
    migrate(version);
}

/// The first version has the positions of the log levels instead of their names. Its release ignores the
/// version, so it may have appended such lines to a migrated file.
void Database::migrate(std::int64_t version) {
    if (number("SELECT count(*) FROM sqlite_master WHERE name = 'lines'") > 0 &&
        number("SELECT typeof(level) = 'integer' FROM lines ORDER BY id DESC LIMIT 1") > 0) {
        run("UPDATE lines SET level = CASE level WHEN 0 THEN 'trace' WHEN 1 THEN 'debug' WHEN 2 THEN 'info' "
            "WHEN 3 THEN 'warn' WHEN 4 THEN 'error' ELSE level END");
    }
    if (version < metrics_database_version) run("PRAGMA user_version = 2");
}

std::optional<base::Error> Database::newer_version_error() const {
    return error_ && error_->is(base::ErrorCategory::not_supported) ? error_ : std::nullopt;
}

Database::~Database() {
    for (const auto& [sql, statement] : statements_) sqlite3_finalize(statement);
    sqlite3_close(handle_);
}

void Database::check(int code) {
    if (code == SQLITE_OK || code == SQLITE_DONE || error_) return;
    const bool damaged = code == SQLITE_CORRUPT || code == SQLITE_NOTADB;
    error_.emplace(damaged ? base::ErrorCategory::corruption : base::ErrorCategory::io,
                   sqlite3_errmsg(handle_));
}

void Database::run(const char* sql, std::initializer_list<Value> values,
                   const std::function<void(Row)>& each) {
    if (error_) return;

    sqlite3_stmt*& statement = statements_[sql];
    if (!statement) check(sqlite3_prepare_v2(handle_, sql, -1, &statement, nullptr));
    if (!statement) return;

    int place = 0;
    for (const Value& value : values) {
        ++place;
        if (const auto* number = std::get_if<std::int64_t>(&value))
            sqlite3_bind_int64(statement, place, *number);
        if (const auto* text = std::get_if<std::string_view>(&value)) {
            sqlite3_bind_text(statement, place, text->empty() ? "" : text->data(),
                              static_cast<int>(text->size()), SQLITE_STATIC);
        }
        if (const auto* bytes = std::get_if<base::Bytes>(&value)) {
            sqlite3_bind_blob(statement, place, bytes->data(), static_cast<int>(bytes->size()),
                              SQLITE_STATIC);
        }
    }

    int code = SQLITE_OK;
    while ((code = sqlite3_step(statement)) == SQLITE_ROW)
        if (each) each({statement});
    check(code);
    sqlite3_reset(statement);
}

std::int64_t Database::number(const char* sql, std::initializer_list<Value> values) {
    std::int64_t found = 0;
    run(sql, values, [&](Row row) { found = row.number(0); });
    return found;
}

base::Result<> Database::transaction(const std::function<void()>& write) {
    run("BEGIN");
    write();
    run("COMMIT");
    if (error_) sqlite3_exec(handle_, "ROLLBACK", nullptr, nullptr, nullptr);
    return outcome();
}

base::Result<> Database::outcome() {
    if (auto error = std::exchange(error_, {})) return std::move(*error);
    return {};
}

std::int64_t Database::used() {
    return (number("PRAGMA page_count") - number("PRAGMA freelist_count")) * number("PRAGMA page_size");
}

} // namespace monitoring
