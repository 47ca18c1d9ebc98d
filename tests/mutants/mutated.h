#pragma once
// The runtime support for sources that conditions.py has mutated. A mutation is active if its number equals
// the environment variable RIPARIUM_MUTANT. RIPARIUM_MUTANT_TRACE names a file with one byte per mutation,
// which is set when that mutation would have changed a value.

#include <cstdlib>
#include <fcntl.h>
#include <sys/mman.h>
#include <type_traits>
#include <unistd.h>

namespace mutants {

inline const int chosen = std::getenv("RIPARIUM_MUTANT") ? std::atoi(std::getenv("RIPARIUM_MUTANT")) : 0;

inline char* const trace = []() -> char* {
    const char* path = std::getenv("RIPARIUM_MUTANT_TRACE");
    if (path == nullptr) return nullptr;
    const int file = ::open(path, O_RDWR);
    return static_cast<char*>(::mmap(nullptr, ::lseek(file, 0, SEEK_END), PROT_WRITE, MAP_SHARED, file, 0));
}();

constexpr bool pick(int number, bool mutated, bool original) {
    if (std::is_constant_evaluated() || mutated == original) return original;
    if (trace != nullptr) trace[number] = 1;
    return chosen == number ? mutated : original;
}
constexpr bool less(int number, const auto& a, const auto& b) {
    return pick(number, a <= b, a < b);
}
constexpr bool less_equal(int number, const auto& a, const auto& b) {
    return pick(number, a < b, a <= b);
}
constexpr bool greater(int number, const auto& a, const auto& b) {
    return pick(number, a >= b, a > b);
}
constexpr bool greater_equal(int number, const auto& a, const auto& b) {
    return pick(number, a > b, a >= b);
}

} // namespace mutants
