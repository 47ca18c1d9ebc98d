// A SQLite database with cached prepared statements. The first error is kept until outcome() is called, so
// bulk writers check only once. One thread.
#pragma once

#include "base/bytes.h"
#include "base/result.h"

#include <filesystem>
#include <functional>
#include <map>
#include <optional>
#include <variant>

struct sqlite3;
struct sqlite3_stmt;

namespace monitoring {

class Database {
public:
    using Value = std::variant<std::int64_t, std::string_view, base::Bytes>;
    /// Valid only during the callback.
    struct Row {
        sqlite3_stmt* statement;
        std::int64_t number(int column) const;
        base::Bytes bytes(int column) const;
        std::string text(int column) const { return std::string(base::as_text(bytes(column))); }
    };

    /// Creates the file if needed, accessible only to its owner. An empty path means in-memory.
    /// It migrates a file of an earlier version.
    explicit Database(const std::filesystem::path& file);
    ~Database();
    Database(const Database&) = delete;
    Database& operator=(const Database&) = delete;

    /// Set if a newer Riparium wrote the file. No statement runs until outcome() is called.
    std::optional<base::Error> newer_version_error() const;

    /// `sql` must be a string literal with one statement.
    void run(const char* sql, std::initializer_list<Value> values = {},
             const std::function<void(Row)>& each = {});
    /// Returns the first column of the only row, or 0 if there is none.
    std::int64_t number(const char* sql, std::initializer_list<Value> values = {});
    /// Runs `write` atomically.
    base::Result<> transaction(const std::function<void()>& write);
    /// Returns and clears the stored error. `corruption` means that the file is damaged.
    base::Result<> outcome();
    /// Returns the number of bytes in use.
    std::int64_t used();

private:
    void check(int code);
    void migrate(std::int64_t version);

    sqlite3* handle_ = nullptr;
    std::map<const char*, sqlite3_stmt*> statements_;
    std::optional<base::Error> error_;
};

} // namespace monitoring
