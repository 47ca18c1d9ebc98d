#pragma once
// Plausible values for sample records, chosen by the words in a field's name: "customerEmail" gets an email
// address and "unit_price" an amount. They depend only on the generator, never on the clock. Any thread.

#include "base/rng.h"

#include <string>
#include <string_view>

namespace serde {

/// Returns printable ASCII that needs no escaping in JSON. The names of JSON Schema's common formats, such as
/// "email", "uuid", "date-time", "date", "uri", "hostname" and "ipv4", give a value of that format.
std::string sample_string(base::Rng& rng, std::string_view field);
/// Returns a number from 0 to 999,999.
std::int32_t sample_int32(base::Rng& rng, std::string_view field);
/// Like sample_int32(), but a name such as "created_at" gets a timestamp in milliseconds.
std::int64_t sample_int64(base::Rng& rng, std::string_view field);
/// Returns a number with at most two decimal places.
double sample_double(base::Rng& rng, std::string_view field);
/// Returns milliseconds since the epoch: in 2026, or decades earlier for a date of birth.
std::int64_t sample_timestamp_ms(base::Rng& rng, std::string_view field);

} // namespace serde
