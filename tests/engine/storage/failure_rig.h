#pragma once
// Helpers that fail each disk operation in turn, damage files, and describe the outcome.

#include "base/crc32c.h"
#include "base/log.h"
#include "log_rig.h"

#include <QString>

namespace test {

/// Counts this thread's log lines at or above a level while it is in scope.
struct LoggedLines final : base::log::Journal {
    explicit LoggedLines(base::log::Level from = base::log::Level::warn) : level(from) {
        base::log::set_journal(this);
    }
    ~LoggedLines() override { base::log::set_journal(nullptr); }
    base::log::Level min_level() const override { return level; }
    void write(base::log::Line line) override { count += line.level >= level ? 1 : 0; }

    base::log::Level level;
    int count = 0;
};

template <class T>
Result<> status_of(const Result<T>& result) {
    return result ? Result<>() : Result<>(result.error());
}

template <class T>
bool fails_with(const Result<T>& result, std::string_view text) {
    return !result && result.error().detail.find(text) != std::string::npos;
}

/// Returns `bytes` with the big-endian `value` at position `at`.
template <class T>
std::vector<Byte> patched(std::vector<Byte> bytes, std::size_t at, T value) {
    base::store_be(&bytes.at(at), value);
    return bytes;
}

template <class T>
void patch_file(MemoryDisk& disk, const path& name, std::size_t at, T value) {
    disk.put(name, patched(disk.content(name), at, value));
}

inline void put_text(MemoryDisk& disk, const path& name, std::string_view text) {
    disk.put(name, {text.begin(), text.end()});
}

/// Counts the disk operations of `action`.
inline int operations_of(const MemoryDisk& disk, const std::function<void()>& action) {
    const std::uint64_t before = disk.operations();
    action();
    return static_cast<int>(disk.operations() - before);
}

/// Appends a batch at `offset` as a follower does.
inline Result<> replicate(Log& log, std::int64_t offset, base::Buffer batch = batch_of(1, "x", 1000)) {
    records::set_base_offset(batch.writable(), offset);
    records::set_leader_epoch(batch.writable(), 0);
    const auto staged = log.append_as_follower(batch, *records::parse_header(batch.bytes()));
    return staged ? log.write_staged() : status_of(staged);
}

/// The offsets in the names of the files that end with `suffix`, such as "0 2 4".
inline QString offsets_of_files(const MemoryDisk& disk, std::string_view suffix) {
    QString all;
    for (const path& name : disk.files()) {
        if (const auto offset = parse_offset_file_name(name.filename().string(), suffix))
            all += ' ' + QString::number(offset->value);
    }
    return all.trimmed();
}

inline QString file_names(const MemoryDisk& disk) {
    std::string all;
    for (const path& name : disk.files()) all += ' ' + name.filename().string();
    return QString::fromStdString(all);
}

/// What clients can learn about a log: offsets, epochs, aborted transactions, producers and batches.
inline QString state_of(Log& log) {
    std::string all = fmt::format("{}-{} aborted {} producers {:x}", log.log_start_offset().value,
                                  log.log_end_offset().value, log.aborted().entries().size(),
                                  base::crc32c(log.producers().encode_snapshot()));
    for (const auto& entry : log.epochs()) all += fmt::format(" {}:{}", entry.epoch.value, entry.start.value);
    for (const auto& bytes : batches(log, log.local_log_start_offset()))
        all += fmt::format(" {:x}", base::crc32c(bytes));
    return QString::fromStdString(all);
}

/// Runs an action once for each of its disk operations, on a new Rig, and fails that operation. The action
/// must return the disk's error, log a warning, or have the same outcome as on a healthy disk.
template <class Rig>
struct FailureSweep {
    std::function<void(Rig&)> prepare;
    std::function<Result<>(Rig&)> action;
    /// Describes the outcome. If it is unset, no failure may pass silently.
    std::function<QString(Rig&)> outcome;
    /// Whether repeating a failed action must lead to the healthy outcome.
    bool retry = false;

    /// Returns the first violation, or an empty string.
    QString run() const {
        QString healthy;
        for (std::uint64_t n = 0, operations = 0; n <= operations; ++n) {
            Rig rig;
            prepare(rig);

            const std::uint64_t before = rig.disk.operations();
            LoggedLines warnings;
            if (n > 0) rig.disk.fail_operation(n, "injected");
            const Result<> result = action(rig);
            rig.disk.heal();

            const auto violation = [n](const QString& what) {
                return QString("operation %1: %2").arg(n).arg(what);
            };
            if (!result && !fails_with(result, "injected")) return violation(result.error().detail.c_str());

            if (n == 0) {
                operations = rig.disk.operations() - before;
                if (operations == 0 || warnings.count > 0)
                    return "the healthy run did no I/O or logged a warning";
                if (outcome) healthy = outcome(rig);
            } else if (result ? warnings.count == 0 : retry) {
                if (!result && !action(rig)) return violation("the retry failed");
                const QString found = outcome ? outcome(rig) : "the failure was ignored";
                if (found != healthy) return violation(found);
            }
        }
        return {};
    }
};

} // namespace test
