#pragma once
// Counts how often each value of a field occurs. Private to engine/profile; one thread at a time.
//
// The counts are exact until shrink() is called. A value that was seen once costs only its hash, so that a
// million IDs take 18 MB. shrink() forgets the rare values, as in lossy counting (Manku and Motwani,
// "Approximate frequency counts over data streams", 2002), and a HyperLogLog sketch (Flajolet et al., 2007)
// then estimates how many there were.

#include "profile/hashing.h"

namespace profile {

class ValueCounter {
public:
    /// Counts a value that has an entry, and returns the number that it was added with. Otherwise it returns
    /// null, and the caller must add() it.
    const double* count_again(std::uint64_t hash) {
        const auto found = counted_.find(hash);
        if (found == counted_.end()) return nullptr;
        ++found->second.count;
        return &found->second.number;
    }
    /// `value` has the shown_part() of the text whose hash this is. `number` spares parsing it again.
    void add(std::uint64_t hash, TypedText value, bool is_cut, double number);

    /// The most memory that is needed while `more` values are added.
    std::size_t peak_bytes(std::size_t more) const;
    void shrink();

    /// No count is too high, or too low by more than this.
    std::int64_t count_error() const { return count_error_; }
    std::int64_t distinct() const;
    /// The number of values that are known to repeat.
    std::int64_t repeated() const;
    std::vector<ValueCount> most_frequent(std::size_t limit) const;

private:
    /// The texts are elsewhere, so that more entries fit in the processor's cache.
    struct Entry {
        std::int64_t count = 0;
        double number = 0;
        std::uint32_t text_at = 0;
        std::uint16_t text_size = 0;
        ValueType type = ValueType::null;
        bool is_cut = false;
    };

    TypedText value_of(const Entry& entry) const {
        return {entry.type, {texts_.data() + entry.text_at, entry.text_size}};
    }
    void add_to_sketch(std::uint64_t hash);

    HashSet seen_;
    HashMap<Entry> counted_; ///< The values that were seen twice, and the first few as examples.
    std::string texts_;
    std::int64_t count_error_ = 0;
    std::vector<std::uint8_t> sketch_; ///< Empty until shrink().
};

/// Keeps all items up to a limit, and then a random half, a quarter and so on.
template <class Item, std::size_t limit>
class Sample {
public:
    void add(const Item& item) {
        if (halvings_ > 0 && (next_random() & (weight() - 1)) != 0) return;
        items_.push_back(item);
        if (items_.size() <= limit) return;

        ++halvings_;
        std::erase_if(items_, [this](const Item&) { return (next_random() & 1U) != 0; });
    }

    /// Their order may be changed.
    std::vector<Item>& items() { return items_; }
    std::size_t bytes() const { return items_.capacity() * sizeof(Item); }
    /// The number of added items that each kept one stands for.
    std::uint64_t weight() const { return std::uint64_t{1} << halvings_; }

private:
    std::uint64_t next_random() { return combine_hashes(++draws_, 0); }

    std::vector<Item> items_;
    unsigned halvings_ = 0;
    std::uint64_t draws_ = 0;
};

} // namespace profile
