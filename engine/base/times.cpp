#include "base/times.h"

#include <chrono>
#include <fmt/format.h>

namespace base {

std::string iso_time(TimestampMs ms) {
    using namespace std::chrono;
    const sys_time<milliseconds> at{milliseconds(ms)};
    const year_month_day date(floor<days>(at));
    const hh_mm_ss time(at - floor<days>(at));
    return fmt::format("{:04}-{:02}-{:02}T{:02}:{:02}:{:02}.{:03}Z", int(date.year()), unsigned(date.month()),
                       unsigned(date.day()), time.hours().count(), time.minutes().count(),
                       time.seconds().count(), time.subseconds().count());
}

std::string amz_time(TimestampMs ms) {
    std::string text = iso_time(ms);
    text.erase(text.find('.'));
    std::erase_if(text, [](char c) { return c == '-' || c == ':'; });
    return text + 'Z';
}

std::optional<TimestampMs> parse_timestamp(std::string_view text) {
    bool sound = true;

    const auto skip = [&](char c) {
        const bool there = text.starts_with(c);
        if (there) text.remove_prefix(1);
        return there;
    };

    const auto at_digit = [&] { return !text.empty() && text[0] >= '0' && text[0] <= '9'; };

    const auto take = [&](int digits, char then) {
        int number = 0;
        for (; digits > 0 && at_digit(); --digits, text.remove_prefix(1))
            number = number * 10 + text[0] - '0';

        sound = sound && digits == 0;
        skip(then);
        return number;
    };

    using namespace std::chrono;
    const int y = take(4, '-'), m = take(2, '-'), d = take(2, 'T');
    const year_month_day date{year(y), month(unsigned(m)), day(unsigned(d))};
    if (!sound || !date.ok()) return std::nullopt;

    milliseconds since = sys_days(date).time_since_epoch();
    if (text.empty()) return since.count();

    const int h = take(2, ':'), min = take(2, ':'), s = take(2, '.');
    since += hours(h) + minutes(min) + seconds(s);
    for (int worth = 100; at_digit(); worth /= 10, text.remove_prefix(1))
        since += milliseconds((text[0] - '0') * worth);

    if (const int ahead = skip('+') ? 1 : skip('-') ? -1 : 0) {
        since -= ahead * hours(take(2, ':'));
        since -= ahead * minutes(take(2, 'Z'));
    }
    skip('Z');

    return sound && text.empty() && h < 24 && min < 60 && s <= 60 ? std::optional(since.count())
                                                                  : std::nullopt;
}

} // namespace base
