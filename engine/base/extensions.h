#pragma once
// An extension point: a library declares a struct, and the layers above it add values. The lists are filled
// before main() (features/features.cpp), and are then read from any thread. Source: decision 0121.

#include <vector>

namespace base {

/// In the order of their registration.
template <class Extension>
std::vector<Extension>& extensions() {
    static auto& all = *new std::vector<Extension>; // Detached threads may read it while the process exits.
    return all;
}

} // namespace base
