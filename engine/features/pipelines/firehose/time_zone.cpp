#include "features/pipelines/firehose/time_zone.h"

#include "kafka/storage/disk/posix_disk.h"

#include <algorithm>
#include <charconv>
#include <fmt/format.h>

namespace pipelines {
namespace {

bool take_zone_char(std::string_view& text, char c) {
    if (!text.starts_with(c)) return false;
    text.remove_prefix(1);
    return true;
}

unsigned take_zone_number(std::string_view& text) {
    std::uint8_t number = 0;
    text.remove_prefix(static_cast<std::size_t>(
        std::from_chars(text.data(), text.data() + text.size(), number).ptr - text.data()));
    return number;
}

/// Takes [+-]hh[:mm[:ss]], and returns seconds.
std::int64_t take_zone_time(std::string_view& text) {
    const bool negative = !take_zone_char(text, '+') && take_zone_char(text, '-');
    std::int64_t seconds = std::int64_t{take_zone_number(text)} * 3600;
    if (take_zone_char(text, ':')) seconds += take_zone_number(text) * 60;
    if (take_zone_char(text, ':')) seconds += take_zone_number(text);
    return negative ? -seconds : seconds;
}

/// Skips an abbreviation such as CET or <+07>.
void skip_zone_name(std::string_view& text) {
    const std::size_t end = text.starts_with('<') ? text.find('>') : text.find_first_of("+-,0123456789");
    text.remove_prefix(std::min(end, text.size()));
    take_zone_char(text, '>');
}

} // namespace

base::Result<TimeZone> TimeZone::load(const std::string& name) {
    if (name.empty() || name == "UTC") return TimeZone();
    storage::PosixDisk disk;
    if (name.find('.') == name.npos)
        if (const auto file = storage::read_file(disk, "/usr/share/zoneinfo/" + name, 1U << 20U))
            if (auto zone = parse(base::as_text(*file))) return std::move(*zone);
    return base::Error(kafka::ErrorCode::invalid_request,
                       fmt::format("The time zone {} is not known. Use a name such as Asia/Tokyo, and check "
                                   "that the package tzdata is installed.",
                                   name));
}

std::optional<TimeZone> TimeZone::parse(std::string_view file) {
    constexpr std::size_t header = 44;
    const auto count = [&](std::size_t index) -> std::size_t {
        return base::load_be<std::uint32_t>(base::as_bytes(file).data() + 20 + 4 * index);
    };
    // Returns the size of the header and data at the start of `file`, or 0 if they are incomplete.
    const auto block_size = [&](std::size_t time_size) -> std::size_t {
        if (file.size() < header || !file.starts_with("TZif")) return 0;
        const std::size_t size = header + count(0) + count(1) + count(2) * (time_size + 4) +
                                 count(3) * (time_size + 1) + count(4) * 6 + count(5);
        return size < file.size() ? size : 0;
    };
    file.remove_prefix(block_size(4)); // The block of version 1 has 32-bit times.
    const std::size_t size = block_size(8);
    if (size == 0) return std::nullopt;
    TimeZone zone;
    const base::Byte* const times = base::as_bytes(file).data() + header;
    const base::Byte* const type_indexes = times + count(3) * 8;
    const base::Byte* const types = type_indexes + count(3);
    for (std::size_t i = 0; i < count(3); ++i) {
        if (type_indexes[i] >= count(4)) return std::nullopt;
        zone.transitions_.emplace_back(base::load_be<std::int64_t>(times + i * 8),
                                       base::load_be<std::int32_t>(types + type_indexes[i] * 6));
    }
    const std::string_view footer = file.substr(size + 1);
    if (!zone.parse_footer(footer.substr(0, footer.find('\n')))) return std::nullopt;
    return zone;
}

/// The footer is a POSIX TZ string, such as "CET-1CEST,M3.5.0,M10.5.0/3". Its offsets are west of UTC.
bool TimeZone::parse_footer(std::string_view text) {
    skip_zone_name(text);
    standard_offset_ = daylight_offset_ = -take_zone_time(text);
    if (text.empty()) return true;
    skip_zone_name(text);
    daylight_offset_ = text.starts_with(',') ? standard_offset_ + 3600 : -take_zone_time(text);
    for (Rule* rule : {&daylight_start_, &daylight_end_}) {
        if (!take_zone_char(text, ',') || !take_zone_char(text, 'M')) return false;
        for (unsigned* part : {&rule->month, &rule->week, &rule->weekday}) {
            *part = take_zone_number(text);
            take_zone_char(text, '.');
        }
        if (take_zone_char(text, '/')) rule->seconds = take_zone_time(text);
    }
    return text.empty();
}

std::int64_t TimeZone::offset_at(base::TimestampMs time) const {
    namespace chrono = std::chrono;
    const std::int64_t now = time / 1000;
    const auto next = std::ranges::find_if(transitions_, [&](const auto& it) { return it.first > now; });
    if (next != transitions_.end()) return (next == transitions_.begin() ? next : next - 1)->second;
    const chrono::year year =
        chrono::year_month_day(chrono::sys_days(chrono::days((now + standard_offset_) / 86400))).year();
    const auto moment = [&](const Rule& rule, std::int64_t offset_before) {
        const chrono::year_month month = year / chrono::month(rule.month);
        const chrono::weekday weekday(rule.weekday);
        const chrono::sys_days day = rule.week == 5 ? chrono::sys_days(month / weekday[chrono::last])
                                                    : chrono::sys_days(month / weekday[rule.week]);
        return std::int64_t{day.time_since_epoch().count()} * 86400 + rule.seconds - offset_before;
    };
    const std::int64_t start = moment(daylight_start_, standard_offset_),
                       end = moment(daylight_end_, daylight_offset_);
    const bool is_daylight = start < end ? now >= start && now < end : now >= start || now < end;
    return is_daylight ? daylight_offset_ : standard_offset_;
}

} // namespace pipelines
