#pragma once
// A map from offsets to values, stored as runs of equal values, so that a million records in the same state
// cost as much as one. Not thread-safe.

#include "base/types.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <utility>

namespace shares {

template <class T>
class OffsetRuns {
public:
    struct Run {
        base::Offset last; ///< Inclusive.
        T value;
    };
    using Map = std::map<base::Offset, Run>; ///< Keyed by first offset. Runs never overlap.
    using Iterator = typename Map::iterator;

    const Map& map() const { return runs_; }
    Iterator begin() { return runs_.begin(); }
    Iterator end() { return runs_.end(); }
    bool empty() const { return runs_.empty(); }
    void clear() { runs_.clear(); }

    /// Returns the first run that begins at or after `offset`. A run that spans `offset` is split there.
    Iterator from(base::Offset offset) {
        const auto next = runs_.lower_bound(offset);
        if (next == runs_.begin()) return next;
        const auto before = std::prev(next);
        if (before->second.last < offset) return next;
        Run tail = before->second;
        before->second.last = offset - 1;
        return runs_.emplace_hint(next, offset, std::move(tail));
    }

    /// Calls `visit(first, run)` for each run in [first, last], after splitting runs at both ends.
    template <class Visit>
    void for_each_in_range(base::Offset first, base::Offset last, Visit visit) {
        if (last < first) return;
        const auto stop = from(last + 1);
        for (auto at = from(first); at != stop; ++at) visit(at->first, at->second);
    }

    /// Overwrites the range with `value`.
    void put(base::Offset first, base::Offset last, T value) {
        const auto stop = from(last + 1);
        runs_.erase(from(first), stop);
        runs_.insert_or_assign(first, Run{last, std::move(value)});
    }

    void erase_before(base::Offset offset) { runs_.erase(runs_.begin(), from(offset)); }
    void erase_from(base::Offset offset) { runs_.erase(from(offset), runs_.end()); }

    /// Merges adjacent runs that have the same value.
    void join() {
        for (auto at = runs_.begin(); at != runs_.end();) {
            const auto next = std::next(at);
            if (next == runs_.end()) return;

            if (next->first == at->second.last + 1 && next->second.value == at->second.value) {
                at->second.last = next->second.last;
                runs_.erase(next);
            } else {
                at = next;
            }
        }
    }

private:
    Map runs_;
};

} // namespace shares
