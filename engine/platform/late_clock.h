#pragma once
// Lets other programs see a wall clock that is behind, until it is corrected. It has no effect on a program
// that does not read the time through the shared C library, such as one in Go. One thread at a time.
// Source: decision 0174.

#include "platform/descriptor.h"

#include <chrono>
#include <map>

namespace platform {

class LateClock {
public:
    explicit LateClock(std::chrono::seconds lag);
    ~LateClock() { correct(); }
    LateClock(const LateClock&) = delete;
    LateClock& operator=(const LateClock&) = delete;

    /// What to add to the environment of a program that starts while this object exists.
    std::map<std::string, std::string> variables() const;
    /// Makes the clock of those programs jump to the real time.
    void correct();
    /// Also makes their monotonic clocks jump by the lag, as if they had been suspended. Timers and timeouts
    /// become due. From then on, a deadline that bypasses the C library is late, so restart them soon.
    void advance_timers();

private:
    std::chrono::seconds lag_, lead_{0};
    Descriptor lag_file_;
};

} // namespace platform
