#pragma once
// Creates a std::stop_source without a false warning. Any thread.

#include <stop_token>

namespace base {

/// libstdc++ 12 passes the source to a constructor as an unused tag. For a local variable at -Og, GCC takes
/// that for a read of uninitialised memory.
[[gnu::noinline]] inline std::stop_source make_stop_source() {
    return {};
}

} // namespace base
