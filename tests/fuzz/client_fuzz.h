#pragma once
// The entry point of the Kafka client's fuzzer. It talks to a broker on the loopback interface.

#include <cstddef>
#include <cstdint>

namespace fuzz {

inline constexpr std::uint8_t client_operation_count = 24;

/// Byte 0 selects an operation of the client. Each following pair of bytes decides how the broker corrupts
/// its next response; zeros, like the end of the input, leave it intact. Aborts if the operation never ends
/// or if its result is inconsistent. Returns whether the operation succeeded.
bool talk_to_any_broker(const std::uint8_t* data, std::size_t size);

} // namespace fuzz
