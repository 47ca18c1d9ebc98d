#pragma once
// TopicAnalyzer computes the statistics of any number of records in a few megabytes of memory. No I/O; one
// thread at a time.

#include "api/commands/topic_statistics.h"

#include <map>
#include <optional>
#include <unordered_map>
#include <unordered_set>

namespace api {

class TopicAnalyzer {
public:
    /// Up to this many distinct keys, their number is exact.
    static constexpr std::size_t max_sampled_keys = 100'000;
    /// Up to this many distinct keys, the count of each is exact.
    static constexpr std::size_t max_counted_keys = 10'000;
    static constexpr std::size_t max_hot_keys = 10;
    static constexpr std::size_t max_key_prefix = 256; ///< In bytes.

    /// Makes a partition count towards the skew even if it has no records.
    void add_partition(std::int32_t partition) { partitions_[partition].partition = partition; }
    /// An unset key or value is null.
    void add(std::int32_t partition, std::optional<base::Bytes> key, std::optional<base::Bytes> value);
    TopicStatistics statistics() const;

private:
    /// A histogram whose buckets keep the 10 most significant bits of a size.
    class SizeHistogram {
    public:
        void add(const std::optional<base::Bytes>& bytes);
        SizeStatistics statistics() const;

    private:
        std::map<std::int64_t, std::int64_t> buckets_; ///< The count, by the bucket's lowest size.
        std::int64_t count_ = 0, nulls_ = 0, bytes_ = 0, min_ = 0, max_ = 0;
    };

    void sample_key(std::uint64_t hash);
    void count_key(std::uint64_t hash, std::int32_t partition, base::Bytes key);
    std::vector<KeyStatistics> hot_keys() const;

    SizeHistogram key_sizes_, value_sizes_;
    std::map<std::int32_t, PartitionStatistics> partitions_;
    std::unordered_set<std::uint64_t> sampled_keys_; ///< The hashes that end in `sample_bits_` zero bits.
    int sample_bits_ = 0;
    std::unordered_map<std::uint64_t, KeyStatistics> counted_keys_; ///< By hash.
    std::int64_t decrements_ = 0; ///< How often all of `counted_keys_` were decremented.
};

} // namespace api
