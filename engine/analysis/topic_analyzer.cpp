#include "analysis/topic_analyzer.h"

#include <algorithm>
#include <bit>
#include <string_view>

namespace api {

void TopicAnalyzer::SizeHistogram::add(const std::optional<base::Bytes>& bytes) {
    if (!bytes) {
        ++nulls_;
        return;
    }

    constexpr int significant_bits = 10;
    const auto size = static_cast<std::int64_t>(bytes->size());
    const int dropped_bits = std::max(0, static_cast<int>(std::bit_width(bytes->size())) - significant_bits);
    ++buckets_[size >> dropped_bits << dropped_bits];

    min_ = count_++ == 0 ? size : std::min(min_, size);
    max_ = std::max(max_, size);
    bytes_ += size;
}

SizeStatistics TopicAnalyzer::SizeHistogram::statistics() const {
    SizeStatistics result;
    result.nulls = nulls_;
    result.bytes = bytes_;
    if (count_ == 0) return result;

    auto bucket = buckets_.begin();
    std::int64_t reached = bucket->second;
    for (const int quantile : size_quantiles) {
        const std::int64_t rank = (count_ * quantile + 999) / 1000;
        while (reached < rank) reached += (++bucket)->second;
        result.percentiles.push_back(rank == count_ ? max_ : std::max(min_, bucket->first));
    }
    return result;
}

void TopicAnalyzer::add(std::int32_t partition, std::optional<base::Bytes> key,
                        std::optional<base::Bytes> value) {
    PartitionStatistics& totals = partitions_[partition];
    totals.partition = partition;
    ++totals.records;
    totals.bytes += static_cast<std::int64_t>((key ? key->size() : 0) + (value ? value->size() : 0));

    key_sizes_.add(key);
    value_sizes_.add(value);
    if (!key) return;

    // Keys are identified by a 64-bit hash. A collision among the keys that are kept is unlikely enough.
    const std::uint64_t hash = std::hash<std::string_view>()(base::as_text(*key));
    sample_key(hash);
    count_key(hash, partition, *key);
}

/// Adaptive sampling (Flajolet, "On adaptive sampling", 1990): whenever the sample is full, one more bit of
/// the hash must be zero. The sample then holds one of every 2^bits distinct keys.
void TopicAnalyzer::sample_key(std::uint64_t hash) {
    if (std::countr_zero(hash) < sample_bits_) return;
    sampled_keys_.insert(hash);
    if (sampled_keys_.size() <= max_sampled_keys) return;
    ++sample_bits_;
    std::erase_if(sampled_keys_, [this](std::uint64_t it) { return std::countr_zero(it) < sample_bits_; });
}

/// The algorithm of Misra and Gries ("Finding repeated elements", 1982): a key that finds no free counter
/// cancels one record of every counted key. So no count is too high, or too low by more than `decrements_`.
void TopicAnalyzer::count_key(std::uint64_t hash, std::int32_t partition, base::Bytes key) {
    if (const auto found = counted_keys_.find(hash); found != counted_keys_.end()) {
        ++found->second.records;
        if (found->second.partition != partition) found->second.partition = -1;
    } else if (counted_keys_.size() < max_counted_keys) {
        const base::Bytes prefix = key.first(std::min(key.size(), max_key_prefix));
        counted_keys_[hash] = {
            {prefix.begin(), prefix.end()}, static_cast<std::int64_t>(key.size()), partition, 1};
    } else {
        ++decrements_;
        for (auto it = counted_keys_.begin(); it != counted_keys_.end();)
            it = --it->second.records == 0 ? counted_keys_.erase(it) : std::next(it);
    }
}

std::vector<KeyStatistics> TopicAnalyzer::hot_keys() const {
    // A key that is not counted may have `decrements_` records, so only a higher count stands out.
    std::vector<const KeyStatistics*> candidates;
    for (const auto& [hash, key] : counted_keys_)
        if (key.records > decrements_) candidates.push_back(&key);

    const auto last =
        candidates.begin() + static_cast<std::ptrdiff_t>(std::min(candidates.size(), max_hot_keys));
    std::partial_sort(candidates.begin(), last, candidates.end(), [](const auto* a, const auto* b) {
        return a->records != b->records ? a->records > b->records
                                        : base::as_text(a->prefix) < base::as_text(b->prefix);
    });

    std::vector<KeyStatistics> keys;
    for (auto it = candidates.begin(); it != last; ++it) keys.push_back(**it);
    return keys;
}

TopicStatistics TopicAnalyzer::statistics() const {
    TopicStatistics result;
    std::int64_t largest = 0;
    for (const auto& [index, partition] : partitions_) {
        result.partitions.push_back(partition);
        result.records += partition.records;
        largest = std::max(largest, partition.records);
    }
    if (result.records > 0) {
        result.skew = static_cast<double>(largest) * static_cast<double>(partitions_.size()) /
                      static_cast<double>(result.records);
    }

    result.keys = key_sizes_.statistics();
    result.values = value_sizes_.statistics();

    result.distinct_keys = std::min(static_cast<std::int64_t>(sampled_keys_.size()) << sample_bits_,
                                    result.records - result.keys.nulls);
    result.distinct_keys_exact = sample_bits_ == 0;
    result.hot_keys = hot_keys();
    result.hot_key_error = decrements_;
    return result;
}

} // namespace api
