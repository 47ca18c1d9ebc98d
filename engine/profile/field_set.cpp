#include "profile/field_set.h"

#include <algorithm>
#include <fmt/format.h>

namespace profile {

FieldSet::Entry* FieldSet::entry_for(const std::string& path) {
    if (const auto found = by_path_.find(path); found != by_path_.end()) return found->second;
    if (entries_.size() < max_fields) return by_path_[path] = &entries_.emplace_back(FieldStatistics(path));

    has_more_fields_ = true;
    return nullptr;
}

/// Shrinks the largest fields until this round cannot exceed the limit.
base::Result<> FieldSet::make_room(std::size_t max_bytes) {
    std::size_t bytes = 0;
    for (const Entry& entry : entries_) bytes += entry.peak_bytes();
    if (bytes <= max_bytes) return {};

    std::vector<Entry*> largest_first;
    for (Entry& entry : entries_) largest_first.push_back(&entry);
    std::ranges::sort(largest_first, std::greater(), &Entry::peak_bytes);

    constexpr std::size_t smallest_worth_shrinking = 32 << 10;
    for (Entry* entry : largest_first) {
        if (entry->peak_bytes() < smallest_worth_shrinking) break;
        bytes -= entry->peak_bytes();
        entry->statistics.shrink();
        bytes += entry->peak_bytes();
        if (bytes <= max_bytes) return {};
    }

    return base::Error(
        base::ErrorCategory::invalid_argument,
        fmt::format("The {} fields need more than the limit of {} MiB. Add a filter, or choose a "
                    "shorter time.",
                    entries_.size(), max_bytes >> 20U));
}

base::Result<> FieldSet::add(std::span<const FieldColumns* const> workers, std::size_t max_bytes,
                             const ParallelFor& run) {
    entry_of_column_.resize(workers.size());
    std::vector<Entry*> changed;

    for (std::size_t worker = 0; worker < workers.size(); ++worker) {
        const FieldColumns& source = *workers[worker];
        std::vector<Entry*>& entries = entry_of_column_[worker];
        has_more_fields_ = has_more_fields_ || source.has_omitted_paths();
        for (const Moment& moment : source.moments()) moments_.add(moment);

        std::size_t index = 0;
        for (const FieldColumn& column : source.columns()) {
            if (index == entries.size()) entries.push_back(entry_for(column.path));
            Entry* const entry = entries[index++];
            if (!entry || column.entries.empty()) continue;

            if (entry->columns.empty()) changed.push_back(entry);
            entry->columns.emplace_back(&column, &source);
            entry->new_values += column.entries.size();
        }
    }

    if (const auto made = make_room(max_bytes); !made) return made;
    run(changed.size(), [&](std::size_t index) {
        Entry& entry = *changed[index];
        for (const auto& [column, source] : entry.columns) entry.statistics.add(*column, source->moments());
        entry.columns.clear();
        entry.new_values = 0;
    });
    return {};
}

void FieldSet::describe(Result& result, const TimeZone& zone, const ParallelFor& run) {
    std::ranges::sort(moments_.items());
    const Timeline timeline{moments_.items(), moments_.weight(), zone};

    std::vector<Field>& fields = result.fields;
    for (std::size_t position = 0; position < entries_.size(); ++position)
        if (entries_[position].statistics.is_worth_listing()) fields.push_back({.position = position});

    run(fields.size(), [&](std::size_t index) {
        const std::size_t position = fields[index].position;
        fields[index] = entries_[position].statistics.describe(timeline);
        fields[index].position = position;
    });

    // The first letters tell key, $, headers, partition and size apart.
    std::ranges::sort(fields, {}, [](const Field& field) {
        return std::pair(std::string_view("k$hps").find(field.path[0]), std::string_view(field.path));
    });
    result.has_more_fields = has_more_fields_;
}

} // namespace profile
