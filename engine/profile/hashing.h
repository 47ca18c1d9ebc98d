#pragma once
// Values are identified by a hash of 64 bits. Among ten million, two share one in 3 of a million scans.
// Private to engine/profile.

#include "profile/profile.h"

#include <boost/unordered/unordered_flat_map.hpp>
#include <boost/unordered/unordered_flat_set.hpp>

namespace profile {

/// Only null differs from the other types with the same text.
inline std::uint64_t hash_of(TypedText value) {
    return value.type == ValueType::null ? 0 : std::hash<std::string_view>()(value.text);
}

/// The finalizer is that of SplitMix64.
inline std::uint64_t combine_hashes(std::uint64_t first, std::uint64_t second) {
    std::uint64_t hash = first * 0x9e37'79b9'7f4a'7c15 + second + 1;
    hash = (hash ^ hash >> 30U) * 0xbf58'476d'1ce4'e5b9;
    hash = (hash ^ hash >> 27U) * 0x94d0'49bb'1331'11eb;
    return hash ^ hash >> 31U;
}

struct AlreadyHashed {
    using is_avalanching = std::true_type;
    std::size_t operator()(std::uint64_t hash) const { return hash; }
};

using HashSet = boost::unordered_flat_set<std::uint64_t, AlreadyHashed>;
template <class T>
using HashMap = boost::unordered_flat_map<std::uint64_t, T, AlreadyHashed>;

/// The most memory that a table needs while it gets `more` entries. To grow, it holds two arrays at once.
template <class HashTable>
std::size_t peak_bytes(const HashTable& table, std::size_t more) {
    constexpr std::size_t slot_bytes = sizeof(typename HashTable::value_type) + 1;
    const std::size_t capacity = table.bucket_count();
    const bool may_grow = table.size() + more > capacity / 8 * 7;
    return slot_bytes * (may_grow ? 3 * std::max(capacity, more) : capacity);
}

/// Returns at most max_value_bytes of the text, without splitting a character.
inline std::string_view shown_part(std::string_view text) {
    if (text.size() <= max_value_bytes) return text;

    std::size_t size = max_value_bytes;
    while (size > 0 && (static_cast<unsigned char>(text[size]) & 0xc0U) == 0x80U) --size;
    return text.substr(0, size);
}

} // namespace profile
