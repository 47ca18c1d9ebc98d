#pragma once
// The entry point of the fuzzer for `__remote_log_metadata`.

#include <cstddef>
#include <cstdint>

namespace fuzz {

/// Replays record values, each preceded by one byte with its length. Aborts if a record does not round-trip,
/// or if a view that was refreshed after each record differs from a new one.
void replay_remote_log_metadata(const std::uint8_t* data, std::size_t size);

} // namespace fuzz
