#pragma once
// Statistics of a topic's records, as AnalyzeTopic reports them. Values only; any thread.

#include "base/bytes.h"

#include <array>
#include <cstdint>
#include <vector>

namespace api {

/// The percentiles of SizeStatistics, in thousandths. The first is the minimum and the last the maximum.
inline constexpr std::array size_quantiles{0, 500, 750, 900, 950, 990, 999, 1000};

/// The sizes of all keys or all values, in bytes before compression.
struct SizeStatistics {
    std::int64_t nulls = 0;
    std::int64_t bytes = 0;
    /// One for each of size_quantiles, by nearest rank, or none if all are null. The minimum, the maximum and
    /// sizes below 1 KiB are exact. The others are up to 0.2 % too low.
    std::vector<std::int64_t> percentiles;
};

struct KeyStatistics {
    std::vector<base::Byte> prefix; ///< The key, or its start if it is long.
    std::int64_t size = 0;          ///< The size of the whole key, in bytes.
    std::int32_t partition = 0;     ///< -1 if the key was seen in several partitions.
    std::int64_t records = 0;       ///< Too low by at most TopicStatistics::hot_key_error.
};

struct PartitionStatistics {
    std::int32_t partition = 0;
    std::int64_t records = 0;
    std::int64_t bytes = 0; ///< The size of keys and values, before compression.
};

struct TopicStatistics {
    std::int64_t records = 0;
    std::int64_t distinct_keys = 0;  ///< A null key does not count.
    bool distinct_keys_exact = true; ///< If false, the standard error is below 1 %.
    SizeStatistics keys, values;
    /// The most frequent keys, most frequent first. It omits keys with at most `hot_key_error` records.
    std::vector<KeyStatistics> hot_keys;
    std::int64_t hot_key_error = 0;              ///< 0 if the counts of `hot_keys` are exact.
    std::vector<PartitionStatistics> partitions; ///< In ascending order.
    /// The records of the largest partition, divided by the mean. 1 is an even spread; 0 without records.
    double skew = 0;
};

} // namespace api
