#include "app/ctl/records/copy_reporter.h"

#include "app/ctl/command.h"
#include "app/ctl/output.h"
#include "app/ctl/quantities.h"
#include "app/ctl/table.h"
#include "platform/signals.h"

#include <atomic>
#include <cmath>
#include <csignal>
#include <fmt/format.h>
#include <utility>

namespace ctl {
namespace {

using api::CopyPhase;

std::atomic<bool> copy_interrupted{false};

std::string time_left_text(double seconds) {
    if (seconds >= 2 * 3600) return fmt::format("{:.1f} h", seconds / 3600);
    return seconds >= 120 ? fmt::format("{:.0f} min", seconds / 60)
                          : fmt::format("{:.0f} s", std::ceil(seconds));
}

} // namespace

void catch_copy_interrupt(SecondInterrupt second) {
    for (const int signal : platform::termination_signals()) {
        // A closing terminal sends SIGHUP twice: once from the shell and once from the kernel.
        const bool once = second == SecondInterrupt::terminates && signal != platform::sighup;
        platform::handle_signal(signal, [](int) { copy_interrupted = true; },
                                {.restarts_calls = true, .once = once});
    }
}

bool is_copy_interrupted() {
    return copy_interrupted;
}

std::int64_t copied_records(const api::CopyProgress& progress) {
    std::int64_t records = 0;
    for (const api::TopicCopyProgress& topic : progress.topics) records += topic.records;
    return records;
}

void CopyReporter::update(const api::CopyProgress& progress) {
    for (const std::string& warning : progress.warnings)
        if (warnings_shown_.insert(warning).second) note("Warning: " + warning);
    if (std::exchange(retrying_, progress.retrying) != retrying_ && !retrying_.empty())
        note("Retrying: " + retrying_);
    if (!line_) line_.emplace();
    line_->update(text_of(progress));
}

void CopyReporter::note(const std::string& text) {
    line_.reset();
    report_done(printable(text));
}

std::string CopyReporter::text_of(const api::CopyProgress& progress) {
    double total = 0, done = 0;
    for (const api::TopicCopyProgress& topic : progress.topics) {
        total += static_cast<double>(topic.offsets_total);
        done += static_cast<double>(topic.offsets_done);
    }

    const std::string amount =
        fmt::format("{}, {}, {}/s", pluralize(copied_records(progress), "record"),
                    size_text(static_cast<double>(progress.bytes)), size_text(progress.bytes_per_second));

    switch (progress.phase) {
    case CopyPhase::planning:
        return progress.schemas > 0 ? "Copied " + pluralize(progress.schemas, "schema version")
                                    : "Preparing the topics";
    case CopyPhase::copying: {
        if (!first_sample_) first_sample_.emplace(Clock::now(), done);
        const double elapsed = std::chrono::duration<double>(Clock::now() - first_sample_->first).count(),
                     advanced = done - first_sample_->second;
        return fmt::format("Copying: {:.0f}%, {}{}", total > 0 ? std::floor(100 * done / total) : 100, amount,
                           advanced > 0 ? ", ETA " + time_left_text((total - done) * elapsed / advanced)
                                        : "");
    }
    case CopyPhase::following:
        return fmt::format("Following: lag {:.0f}, {}", total - done, amount);
    case CopyPhase::groups:
        return "Translating group offsets";
    case CopyPhase::verifying:
        return "Verifying counts and checksums";
    default:
        return {};
    }
}

} // namespace ctl
