#pragma once
// The past values of one kind of row. Each key has its own list of versions, so the cost of a seek depends on
// the number of rows, and not on the distance. A value; any thread.

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <vector>

namespace ui {

/// A point in a History, in nanoseconds since 1970. The digits below a millisecond only order the changes.
/// Nothing exists at moment 0.
using Moment = std::int64_t;
inline constexpr Moment moments_per_ms = 1'000'000;

template <class Key, class Value>
class RowVersions {
public:
    /// Null if the row does not exist now. Valid until the next change of that row.
    const Value* latest(const Key& key) const {
        const auto found = tracks_.find(key);
        return found == tracks_.end() ? nullptr : found->second.back().get();
    }

    /// The keys of the rows that exist now.
    std::vector<Key> keys() const {
        std::vector<Key> existing;
        for (const auto& [key, track] : tracks_)
            if (track.back().value) existing.push_back(key);
        return existing;
    }

    /// REQUIRES: `moment` is not before that of an earlier call.
    void set(const Key& key, Moment moment, Value value) { append(tracks_[key], moment, std::move(value)); }
    void remove(const Key& key, Moment moment) {
        if (latest(key)) append(tracks_[key], moment, std::nullopt);
    }

    /// Makes the latest versions match `rows`, in one pass. `convert` turns a row into a value, and
    /// `isSame(value, row)` tells whether that is unnecessary.
    template <class Row, class IsSame, class Convert>
    void match(const std::map<Key, Row>& rows, Moment moment, IsSame isSame, Convert convert) {
        auto track = tracks_.begin();
        const auto skipRemoved = [&] {
            if (track->second.back().value) append(track->second, moment, std::nullopt);
            ++track;
        };

        for (const auto& [key, row] : rows) {
            while (track != tracks_.end() && track->first < key) skipRemoved();
            if (track == tracks_.end() || track->first != key)
                track = tracks_.emplace_hint(track, key, Track());

            const Value* known = track->second.empty() ? nullptr : track->second.back().get();
            if (!known || !isSame(*known, row)) append(track->second, moment, convert(row));
            ++track;
        }
        while (track != tracks_.end()) skipRemoved();
    }

    /// Turns the rows of `from` into those of `to`, by `assign(row, key, value)`.
    /// REQUIRES: `from` is 0 or not forgotten, and no version at or before it was added since.
    template <class Row, class Assign>
    void seek(std::map<Key, Row>& rows, Moment from, Moment to, Assign assign) const {
        const bool isUnchanged =
            std::ranges::upper_bound(changes_, from) == std::ranges::upper_bound(changes_, to);
        if (from != 0 && isUnchanged) return;

        auto row = rows.begin(); // It advances with the tracks that have a value at `from`.
        for (const auto& [key, track] : tracks_) {
            const Value* shown = valueAt(track, from);
            const Value* wanted = valueAt(track, to);

            if (!wanted) {
                if (shown) row = rows.erase(row);
                continue;
            }
            if (!shown) row = rows.emplace_hint(row, key, Row());
            if (shown != wanted) assign(row->second, key, *wanted);
            ++row;
        }
    }

    /// Drops the versions that no seek to `moment` or later needs.
    void forgetBefore(Moment moment) {
        for (auto& [key, track] : tracks_) {
            auto kept = std::ranges::upper_bound(track, moment, {}, &Version::since);
            if (kept != track.begin() && std::prev(kept)->value) --kept;

            track.erase(track.begin(), kept);
            if (track.capacity() > 2 * track.size()) track.shrink_to_fit();
        }
        std::erase_if(tracks_, [](const auto& entry) { return entry.second.empty(); });
        changes_.erase(changes_.begin(), std::ranges::lower_bound(changes_, moment));
    }

    /// Adds `by` to every moment.
    void shift(Moment by) {
        for (auto& [key, track] : tracks_)
            for (Version& version : track) version.since += by;
        for (Moment& change : changes_) change += by;
    }

    /// The number of versions that were ever added.
    std::size_t added() const { return added_; }

private:
    struct Version {
        Moment since = 0;
        std::optional<Value> value; ///< Unset if the row was removed.
        const Value* get() const { return value ? &*value : nullptr; }
    };
    using Track = std::vector<Version>; ///< Oldest first, and never empty.

    static const Value* valueAt(const Track& track, Moment moment) {
        if (track.back().since <= moment) return track.back().get();

        const auto later = std::ranges::upper_bound(track, moment, {}, &Version::since);
        return later == track.begin() ? nullptr : std::prev(later)->get();
    }

    void append(Track& track, Moment moment, std::optional<Value> value) {
        track.push_back({moment, std::move(value)});
        if (changes_.empty() || changes_.back() != moment) changes_.push_back(moment);
        ++added_;
    }

    std::map<Key, Track> tracks_;
    std::vector<Moment> changes_; ///< When any row changed, oldest first.
    std::size_t added_ = 0;
};

} // namespace ui
