#include "profile/value_counter.h"

#include <algorithm>
#include <bit>
#include <cmath>
#include <ranges>

namespace profile {
namespace {

constexpr unsigned sketch_index_bits = 14; // The standard error is 1.04 / sqrt(2^14), or 0.8 %.

} // namespace

void ValueCounter::add(std::uint64_t hash, TypedText value, bool is_cut, double number) {
    const bool is_new = seen_.insert(hash).second;
    if (!sketch_.empty()) add_to_sketch(hash);
    if (is_new && counted_.size() >= max_top_values) return;

    counted_.emplace(hash, Entry{is_new ? 1 : 2, number, static_cast<std::uint32_t>(texts_.size()),
                                 static_cast<std::uint16_t>(value.text.size()), value.type, is_cut});
    texts_ += value.text;
}

void ValueCounter::add_to_sketch(std::uint64_t hash) {
    std::uint8_t& rank = sketch_[hash >> (64 - sketch_index_bits)];
    rank = std::max(rank, static_cast<std::uint8_t>(std::countl_zero(hash << sketch_index_bits | 1U) + 1));
}

std::size_t ValueCounter::peak_bytes(std::size_t more) const {
    // An ID almost never adds to `counted_`, and a field with few values adds to neither table.
    const std::size_t likely = std::min(more, seen_.size() + 1);
    return profile::peak_bytes(seen_, likely) +
           profile::peak_bytes(counted_, std::min(likely, counted_.size())) + 2 * texts_.size() +
           sketch_.size();
}

void ValueCounter::shrink() {
    if (sketch_.empty()) {
        sketch_.resize(std::size_t{1} << sketch_index_bits);
        for (const std::uint64_t hash : seen_) add_to_sketch(hash);
    }
    seen_ = HashSet();

    // Each forgotten value has at most `threshold` occurrences, and at least half of them are forgotten.
    constexpr std::size_t always_kept = 1000;
    std::int64_t threshold = 1;
    if (counted_.size() > always_kept) {
        std::vector<std::int64_t> counts;
        for (const auto& [hash, entry] : counted_) counts.push_back(entry.count);
        const auto median = counts.begin() + std::ssize(counts) / 2;
        std::ranges::nth_element(counts, median);
        threshold = *median;
    }

    HashMap<Entry> kept;
    std::string kept_texts;
    for (auto [hash, entry] : counted_) {
        if (entry.count <= threshold) continue;
        const std::string_view text = value_of(entry).text;
        entry.text_at = static_cast<std::uint32_t>(kept_texts.size());
        kept_texts += text;
        kept.emplace(hash, entry);
    }

    counted_ = std::move(kept);
    texts_.swap(kept_texts);
    count_error_ += threshold;
}

std::int64_t ValueCounter::distinct() const {
    if (sketch_.empty()) return std::ssize(seen_);

    const auto registers = static_cast<double>(sketch_.size());
    double sum = 0;
    for (const std::uint8_t rank : sketch_) sum += std::ldexp(1.0, -rank);
    const double estimate = 0.7213 / (1 + 1.079 / registers) * registers * registers / sum;

    // That estimate is too high while some registers are still empty.
    const auto empty = static_cast<double>(std::ranges::count(sketch_, 0));
    const bool is_sparse = estimate <= 3 * registers && empty > 0;
    return std::llround(is_sparse ? registers * std::log(registers / empty) : estimate);
}

std::int64_t ValueCounter::repeated() const {
    return std::ranges::count_if(counted_, [](const auto& entry) { return entry.second.count > 1; });
}

std::vector<ValueCount> ValueCounter::most_frequent(std::size_t limit) const {
    std::vector<const Entry*> top(std::min(limit, counted_.size()));
    const auto entries = counted_ | std::views::transform([](const auto& entry) { return &entry.second; });
    std::ranges::partial_sort_copy(entries, top, [this](const Entry* a, const Entry* b) {
        if (a->count != b->count) return a->count > b->count;
        const bool are_numbers = a->number < b->number || a->number > b->number;
        if (are_numbers) return a->number < b->number;
        if (std::isnan(a->number) != std::isnan(b->number)) return std::isnan(b->number);
        return value_of(*a).text < value_of(*b).text;
    });

    std::vector<ValueCount> values;
    for (const Entry* entry : top)
        values.push_back({{entry->type, std::string(value_of(*entry).text), entry->is_cut}, entry->count});
    return values;
}

} // namespace profile
