#include "app/ctl/commands/group_progress.h"

#include "analysis/group_meter.h"
#include "analysis/text/application_text.h"
#include "api/commands/record_commands.h"
#include "app/ctl/health_report.h"
#include "app/ctl/output.h"
#include "app/ctl/progress.h"
#include "base/clock.h"
#include "base/enum_names.h"

#include <fmt/format.h>

#include <cmath>
#include <ranges>
#include <set>
#include <thread>

namespace ctl {
namespace {

std::int64_t outlook_clock_ms() {
    return base::SystemClock().wall_ms();
}

using Position = std::tuple<std::string, std::int32_t, std::int64_t>;

Position position_of(const api::GroupOffset& place) {
    return {place.topic, place.partition, place.offset};
}

/// Where the group has records to read. A lag that is an estimate counts the partitions without a commit from
/// their beginning, and so does this.
std::vector<api::GroupOffset> next_records_of(const GroupReading& reading,
                                              const api::GroupProgress& progress) {
    Offsets positions = progress.is_lag_estimate ? reading.starts : Offsets();
    for (const api::GroupOffset& commit : reading.group.offsets)
        positions[{commit.topic, commit.partition}] = commit.offset;

    std::erase_if(positions, [&](const auto& entry) {
        const auto end = reading.ends.find(entry.first);
        return end == reading.ends.end() || entry.second >= end->second;
    });
    return offset_list(positions);
}

/// One request serves all groups. A group has no age if that of one of its next records is not known, because
/// that one may be the oldest.
void read_next_record_ages(BlockingSession& cluster, std::span<const GroupReading> readings,
                           std::span<GroupOutlook> outlooks) {
    api::FindRecordTimes request;
    std::set<Position> requested;
    for (const auto& [reading, outlook] : std::views::zip(readings, outlooks)) {
        for (const api::GroupOffset& place : next_records_of(reading, outlook.progress))
            if (requested.insert(position_of(place)).second) request.places.push_back(place);
    }
    if (request.places.empty()) return;

    constexpr std::int64_t no_record = INT64_MAX;
    std::map<Position, std::int64_t> times;
    if (const auto response = cluster.finish_read(cluster.start_read(request), std::chrono::seconds(5))) {
        for (const auto& [place, time_ms] : response->times) times[position_of(place)] = time_ms;
        for (const api::GroupOffset& place : response->exhausted) times[position_of(place)] = no_record;
    }

    for (auto&& [reading, outlook] : std::views::zip(readings, outlooks)) {
        std::int64_t oldest_ms = no_record;
        for (const api::GroupOffset& place : next_records_of(reading, outlook.progress))
            oldest_ms = std::min(oldest_ms, times.try_emplace(position_of(place), -1).first->second);

        outlook.next_record_age_ms.reset();
        if (oldest_ms >= 0 && oldest_ms != no_record)
            outlook.next_record_age_ms = std::max<std::int64_t>(0, outlook_clock_ms() - oldest_ms);
    }
}

/// Measures one group of an external cluster.
class WatchedGroup {
public:
    WatchedGroup(GroupReading reading, GroupOutlook& outlook)
        : reading_(std::move(reading)), outlook_(outlook) {
        observe();

        // The meter would find these current too, but only after it has watched them.
        constexpr std::int64_t few_records = 1000;
        const bool has_only_new_records =
            outlook.next_record_age_ms.value_or(INT64_MAX) < api::commit_wait_ms &&
            outlook.progress.lag <= few_records;
        api::GroupProgress& progress = outlook.progress;
        if (progress.state == api::GroupState::behind && has_only_new_records) {
            progress = {.id = progress.id,
                        .state = api::GroupState::current,
                        .lag = progress.lag,
                        .catch_up_seconds = 0};
        }
    }

    bool needs_time() const {
        const api::GroupProgress& progress = outlook_.progress;
        const bool is_open = progress.state == api::GroupState::unknown ||
                             progress.state == api::GroupState::behind ||
                             (progress.state == api::GroupState::catching_up && !progress.catch_up_seconds);
        const std::int64_t patience_ms = (has_committed_ ? 2 : 1) * api::commit_wait_ms;
        return is_open && !has_failed_ && !reading_.group.offsets.empty() &&
               read_ms_ - began_ms_ < patience_ms;
    }

    void poll(BlockingSession& cluster) {
        auto group = describe_group(cluster, reading_.group.id);
        has_failed_ = !group;
        if (!group) return;

        has_committed_ |= group->offsets != reading_.group.offsets;
        reading_.group = std::move(*group);
        reading_.ends = available_offsets_at(cluster, reading_.ends, api::latest_timestamp);
        observe();

        if (outlook_.progress.is_lag_estimate && !needs_time())
            read_next_record_ages(cluster, {&reading_, 1}, {&outlook_, 1});
    }

private:
    void observe() {
        const auto log_range = [this](const api::PartitionKey& key) {
            const auto start = reading_.starts.find({key.topic, key.partition});
            const auto end = reading_.ends.find({key.topic, key.partition});
            const bool is_known = start != reading_.starts.end() && end != reading_.ends.end();
            return is_known ? api::LogRange{start->second, end->second} : api::LogRange{.is_known = false};
        };

        const api::Group& group = reading_.group;
        const std::int64_t previous_ms = std::exchange(read_ms_, outlook_clock_ms());
        const api::GroupRow row{
            group.id,      group.state,           static_cast<std::int32_t>(group.members.size()),
            group.offsets, group.members,         group.type,
            read_ms_,      read_ms_ - previous_ms};
        outlook_.progress = meter_.observe(row, log_range, read_ms_);
    }

    GroupReading reading_;
    GroupOutlook& outlook_;
    api::GroupMeter meter_;
    std::int64_t began_ms_ = outlook_clock_ms(), read_ms_ = began_ms_;
    bool has_committed_ = false, has_failed_ = false;
};

void watch_external_groups(BlockingSession& cluster, const std::vector<GroupReading>& readings,
                           std::vector<GroupOutlook>& outlooks) {
    std::vector<WatchedGroup> groups;
    for (auto&& [reading, outlook] : std::views::zip(readings, outlooks))
        if (!reading.group.details_unknown) groups.emplace_back(reading, outlook);

    constexpr std::ptrdiff_t max_watched = 5; // Each takes requests of its own.
    if (std::ranges::count_if(groups, &WatchedGroup::needs_time) > max_watched) return;

    const DelayedProgress progress("Measuring how fast the group reads");
    while (std::ranges::any_of(groups, &WatchedGroup::needs_time)) {
        std::this_thread::sleep_for(std::chrono::milliseconds(150));
        for (WatchedGroup& group : groups)
            if (group.needs_time()) group.poll(cluster);
    }
}

/// The rule for stalls needs the rows of the whole cluster, so it runs only where it can find one.
void add_stalls(const Invocation& call, std::vector<GroupOutlook>& outlooks) {
    using enum api::GroupState;
    std::set<std::string> suspects;
    for (const auto& [progress, age_ms] : outlooks) {
        // A time to catch up comes from recent commits.
        const bool advances = progress.catch_up_seconds > 0;
        if (progress.state != stopped && !advances && age_ms >= api::overdue_age_ms)
            suspects.insert(progress.id);
    }
    if (suspects.empty()) return;

    BlockingSession cluster(call, BlockingSession::Rows::with);
    api::RowStore rows = cluster.rows();
    std::erase_if(rows.groups, [&](const auto& entry) { return !suspects.contains(entry.first.id); });

    const auto stalls = read_stalled_groups(cluster, std::move(rows), {}, {});
    if (!stalls) return;
    for (GroupOutlook& outlook : outlooks) {
        const auto stall = std::ranges::find(*stalls, outlook.progress.id, &api::StalledGroup::id);
        if (stall != stalls->end()) outlook.progress = api::with_stall(outlook.progress, &*stall);
    }
}

} // namespace

std::vector<GroupOutlook> read_outlooks(const Invocation& call, BlockingSession& cluster,
                                        std::vector<GroupReading> readings) {
    std::vector<GroupOutlook> outlooks;
    for (const GroupReading& reading : readings) {
        GroupOutlook& outlook = outlooks.emplace_back(api::GroupProgress{reading.group.id});
        if (cluster.is_external()) continue;

        const auto measured = cluster.request(api::DescribeGroupProgress{reading.group.id});
        if (measured && !measured->groups.empty()) outlook.progress = measured->groups.front();
    }

    read_next_record_ages(cluster, readings, outlooks);
    if (cluster.is_external()) watch_external_groups(cluster, readings, outlooks);
    add_stalls(call, outlooks);
    return outlooks;
}

std::string outlook_text(const GroupOutlook& outlook) {
    api::GroupProgress progress = outlook.progress;
    if (progress.state == api::GroupState::unknown) return {};
    if (!progress.is_lag_estimate) progress.lag.reset(); // The table has a newer one.

    const api::Description text = api::group_progress_text(progress, outlook.next_record_age_ms);
    std::string lines = fmt::format("{}. {}", text.title.english(), text.detail.english());
    if (progress.read_rate > 0 && progress.write_rate) {
        lines += fmt::format(" Records per second: {:.1f} read, {:.1f} written.", *progress.read_rate,
                             *progress.write_rate);
    }
    if (progress.advice) lines += ' ' + api::advice_text(*progress.advice).english();
    return printable(lines) + '\n';
}

void add_outlook_json(boost::json::object& group, const GroupOutlook& outlook) {
    constexpr std::string_view states[] = {"unknown",        "current", "behind", "catching_up",
                                           "falling_behind", "stalled", "stopped"};
    const auto number = [](std::optional<double> value) {
        return value ? boost::json::value(std::round(*value * 10) / 10) : boost::json::value();
    };

    const api::GroupProgress& progress = outlook.progress;
    const auto seconds = [](std::int64_t ms) { return static_cast<double>(ms) / 1000; };
    group["progress"] = base::name_of_enum(states, progress.state);
    group["estimated_lag"] =
        progress.is_lag_estimate ? boost::json::value(*progress.lag) : boost::json::value();
    group["next_record_age_seconds"] = number(outlook.next_record_age_ms.transform(seconds));
    group["read_rate"] = number(progress.read_rate);
    group["write_rate"] = number(progress.write_rate);
    group["catch_up_seconds"] = number(progress.catch_up_seconds);
    group["never_catches_up"] = progress.never_catches_up;
    group["advice"] = progress.advice ? boost::json::value(api::advice_text(*progress.advice).english())
                                      : boost::json::value();
}

} // namespace ctl
