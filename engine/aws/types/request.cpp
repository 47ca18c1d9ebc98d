#include "aws/types/request.h"

#include "base/times.h"

#include <cmath>

namespace aws {

base::Json write_epoch_seconds(base::TimestampMs time) {
    return static_cast<double>(time) / 1000;
}

base::Json write_iso_time(base::TimestampMs time) {
    return base::Json(::base::iso_time(time));
}

std::optional<base::TimestampMs> read_time(const base::Json& json) {
    if (json.is_string()) return ::base::parse_timestamp(json.get_string());
    if (json.is_number()) return std::llround(json.to_number<double>() * 1000);
    return std::nullopt;
}

} // namespace aws
