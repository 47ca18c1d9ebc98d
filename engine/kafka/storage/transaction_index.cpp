#include "kafka/storage/transaction_index.h"

#include <algorithm>

namespace storage {
namespace {

constexpr std::int16_t aborted_version = 0;
constexpr std::size_t aborted_size = 34;

/// The first entry that ends at `offset` or later.
auto first_ending_at_or_after(const std::vector<AbortedTransaction>& entries, base::Offset offset) {
    return std::ranges::lower_bound(entries, offset, {}, &AbortedTransaction::last_offset);
}

} // namespace

std::vector<AbortedTransaction> TransactionIndex::overlapping(base::Offset from, base::Offset upto) const {
    std::vector<AbortedTransaction> found;
    for (auto at = first_ending_at_or_after(entries_, from); at != entries_.end(); ++at) {
        if (at->first_offset < upto) found.push_back(*at);
        if (at->last_stable_offset >= upto) break;
    }
    return found;
}

void TransactionIndex::truncate_from_end(base::Offset end) {
    entries_.erase(first_ending_at_or_after(entries_, end), entries_.end());
}

void TransactionIndex::truncate_from_start(base::Offset start) {
    entries_.erase(entries_.begin(), first_ending_at_or_after(entries_, start));
}

void TransactionIndex::forget(base::Offset from, base::Offset upto) {
    entries_.erase(first_ending_at_or_after(entries_, from), first_ending_at_or_after(entries_, upto));
}

std::vector<base::Byte> TransactionIndex::encode(base::Offset from, base::Offset upto) const {
    const auto first = first_ending_at_or_after(entries_, from);
    const auto end = first_ending_at_or_after(entries_, upto);

    std::vector<base::Byte> file(static_cast<std::size_t>(end - first) * aborted_size);
    base::Byte* p = file.data();
    for (auto at = first; at != end; ++at, p += aborted_size) {
        base::store_be(p, aborted_version);
        base::store_be(p + 2, at->producer.value);
        base::store_be(p + 10, at->first_offset.value);
        base::store_be(p + 18, at->last_offset.value);
        base::store_be(p + 26, at->last_stable_offset.value);
    }
    return file;
}

bool TransactionIndex::load(base::Bytes file) {
    if (file.size() % aborted_size != 0) return false;

    const std::size_t before = entries_.size();
    base::Offset last = entries_.empty() ? base::Offset(-1) : entries_.back().last_offset;
    for (const base::Byte* p = file.data(); p != file.data() + file.size(); p += aborted_size) {
        const AbortedTransaction one{base::ProducerId(base::load_be<std::int64_t>(p + 2)),
                                     base::Offset(base::load_be<std::int64_t>(p + 10)),
                                     base::Offset(base::load_be<std::int64_t>(p + 18)),
                                     base::Offset(base::load_be<std::int64_t>(p + 26))};
        const bool fits = base::load_be<std::int16_t>(p) == aborted_version && one.last_offset > last &&
                          one.first_offset.value >= 0 && one.first_offset <= one.last_offset;
        if (!fits) {
            entries_.resize(before);
            return false;
        }

        entries_.push_back(one);
        last = one.last_offset;
    }
    return true;
}

} // namespace storage
