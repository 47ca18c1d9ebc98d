#include "profile/field_statistics.h"

#include "profile/conditions.h"
#include "serde/time_text.h"

#include <algorithm>
#include <cmath>
#include <fmt/ranges.h>

namespace profile {
namespace {

/// Whether chance cannot explain that all `occurrences` miss a part of the timeline with `sampled` moments.
bool is_significant_gap(std::ptrdiff_t sampled, std::int64_t occurrences, const Timeline& timeline) {
    constexpr double max_probability = 1e-6;
    constexpr std::ptrdiff_t sampling_noise = 5;
    if (timeline.weight > 1) sampled -= sampling_noise;
    if (sampled <= 1) return false;

    const double share = static_cast<double>(sampled) / static_cast<double>(timeline.moments.size());
    return std::pow(1 - share, static_cast<double>(occurrences)) < max_probability;
}

bool starts_late(Moment first, std::int64_t occurrences, const Timeline& timeline) {
    const auto earlier = std::ranges::lower_bound(timeline.moments, first) - timeline.moments.begin();
    return is_significant_gap(earlier, occurrences, timeline);
}

bool ends_early(Moment last, std::int64_t occurrences, const Timeline& timeline) {
    const auto later = timeline.moments.end() - std::ranges::upper_bound(timeline.moments, last);
    return is_significant_gap(later, occurrences, timeline);
}

std::int64_t time_or_unknown(Moment moment) {
    return is_valid_time(moment.time_ms) ? moment.time_ms : -1;
}

bool is_type_of_data(ValueType type) {
    return type != ValueType::null && type != ValueType::undecodable;
}

} // namespace

void FieldStatistics::add(const FieldColumn& column, std::span<const Moment> moments) {
    has_children_ = has_children_ || column.has_children;
    const char* text = column.texts.data();
    std::uint32_t last_record = std::numeric_limits<std::uint32_t>::max();

    for (const FieldColumn::Entry& entry : column.entries) {
        if (std::exchange(last_record, entry.record) != entry.record) ++records_;

        Occurrences& seen = by_type_[static_cast<std::size_t>(entry.type)];
        const Moment& moment = moments[entry.record];
        ++seen.count;
        if (moment.time_ms <= seen.first.time_ms) seen.first = std::min(seen.first, moment);
        if (moment.time_ms >= seen.last.time_ms) seen.last = std::max(seen.last, moment);

        if (!is_scalar(entry.type)) continue;

        const std::string_view value(std::exchange(text, text + entry.size), entry.size);
        const double* const known = values_.count_again(entry.hash);
        const double number = known ? *known : add_value(entry, value);
        if (std::isnan(number)) continue;

        ++number_count_;
        numbers_.add(number);
    }
}

double FieldStatistics::add_value(const FieldColumn::Entry& entry, std::string_view text) {
    const auto number = entry.is_cut ? std::nullopt : Decimal::parse(text);
    const double rounded = number ? number->to_double() : std::numeric_limits<double>::quiet_NaN();
    values_.add(entry.hash, {entry.type, text}, entry.is_cut, rounded);
    if (!number) return rounded;

    if (number_count_ == 0 || *number < min_) min_ = *number;
    if (number_count_ == 0 || *number > max_) max_ = *number;
    has_fractions_ = has_fractions_ || number->has_fraction();
    has_long_numbers_ = has_long_numbers_ || !number->fits_double();
    return rounded;
}

std::size_t FieldStatistics::peak_bytes(std::size_t more) const {
    return sizeof *this + path_.size() + values_.peak_bytes(more) + numbers_.bytes();
}

bool FieldStatistics::is_worth_listing() const {
    const auto types = std::ranges::count_if(by_type_, [](const Occurrences& it) { return it.count > 0; });
    if (types != 1) return types > 1;

    const bool is_container = occurrences(ValueType::object).count + occurrences(ValueType::array).count > 0;
    return !(is_container && has_children_) && !(path_ == "key" && occurrences(ValueType::null).count > 0);
}

NumberRange FieldStatistics::number_range() {
    NumberRange range{min_.text(), max_.text()};
    range.are_percentiles_exact = numbers_.weight() == 1 && !has_long_numbers_;

    std::vector<double>& numbers = numbers_.items();
    auto from = numbers.begin();
    for (const int percent : percentiles) {
        const auto at = numbers.begin() + (std::ssize(numbers) * percent + 99) / 100 - 1;
        std::nth_element(std::exchange(from, at), at, numbers.end());

        // Rounding to a double can leave the range.
        const Decimal number = Decimal::parse(fmt::format("{}", *at)).value();
        range.percentiles.push_back(std::clamp(number, min_, max_).text());
    }
    return range;
}

bool FieldStatistics::looks_like_time(const Field& field) const {
    // Milliseconds from 2001 to 2096.
    if (field.numbers) return min_.to_double() >= 1e12 && max_.to_double() < 4e12;

    const auto is_date = [](const ValueCount& it) {
        return serde::parse_date_time(it.value.text, 0).has_value();
    };
    return !field.top.empty() && std::ranges::all_of(field.top, is_date);
}

/// The other type is the one that came last, or the rarest if they have all been there from the start.
std::optional<Mark> FieldStatistics::type_mark(const Field& field, const Timeline& timeline) const {
    std::vector<ValueType> types;
    for (const TypeCount& it : field.types)
        if (is_type_of_data(it.type)) types.push_back(it.type);
    if (types.size() < 2) return {};

    ValueType other = std::ranges::max(types, {}, [this](ValueType it) { return occurrences(it).first; });
    if (!starts_late(occurrences(other).first, occurrences(other).count, timeline)) other = types.back();

    const Occurrences& seen = occurrences(other);
    return Mark{Mark::Kind::mixed_types, time_or_unknown(seen.first), seen.count, other,
                type_condition(path_, other)};
}

/// Null counts as absent, because that is how Avro writes an optional field.
void FieldStatistics::add_presence_marks(Field& field, const Timeline& timeline) const {
    Occurrences all;
    for (const TypeCount& it : field.types) {
        if (it.type == ValueType::null) continue;
        const Occurrences& seen = occurrences(it.type);
        all = {all.count + seen.count, std::min(all.first, seen.first), std::max(all.last, seen.last)};
    }

    const std::int64_t records = std::min(all.count, records_);
    if (records > 0 && starts_late(all.first, records, timeline)) {
        field.marks.push_back({.kind = Mark::Kind::appeared,
                               .time_ms = time_or_unknown(all.first),
                               .filter = path_ + " != null"});
    }
    if (records == 0 || !ends_early(all.last, records, timeline)) return;

    Mark mark{
        .kind = Mark::Kind::disappeared, .time_ms = time_or_unknown(all.last), .filter = path_ + " == null"};
    if (mark.time_ms >= 0) mark.filter += " && timestamp >= " + timeline.zone.text(mark.time_ms);
    field.marks.push_back(std::move(mark));
}

std::optional<Mark> FieldStatistics::repeat_mark(const Field& field) const {
    // Amounts and times coincide by chance.
    const bool may_be_id = !has_fractions_ && !field.is_time && path_ != "size" && path_ != "partition";
    const bool is_almost_unique = field.distinct * 10 >= field.scalars * 9;
    const std::int64_t repeated = may_be_id && is_almost_unique ? values_.repeated() : 0;
    if (repeated == 0) return {};

    std::vector<std::string> conditions;
    const auto named = static_cast<std::size_t>(std::min(repeated, Mark::max_filter_values));
    for (const ValueCount& it : values_.most_frequent(named))
        conditions.push_back(value_condition(path_, it.value));
    return Mark{.kind = Mark::Kind::repeats,
                .count = repeated,
                .filter = fmt::to_string(fmt::join(conditions, " || "))};
}

Field FieldStatistics::describe(const Timeline& timeline) {
    Field field{.path = path_, .records = records_};
    for (std::size_t type = 0; type < by_type_.size(); ++type) {
        if (by_type_[type].count > 0) {
            field.types.push_back({static_cast<ValueType>(type), by_type_[type].count});
        }
    }
    std::ranges::stable_sort(field.types, std::greater(), &TypeCount::count);

    for (const ValueType type : {ValueType::boolean, ValueType::number, ValueType::string})
        field.scalars += occurrences(type).count;
    field.distinct = std::min(values_.distinct(), field.scalars);
    field.top = values_.most_frequent(max_top_values);
    field.count_error = values_.count_error();

    const bool is_numeric = occurrences(ValueType::number).count > 0 || number_count_ == field.scalars;
    if (is_numeric && number_count_ > 0) field.numbers = number_range();
    field.is_time = looks_like_time(field);

    if (auto mark = type_mark(field, timeline)) field.marks.push_back(std::move(*mark));
    add_presence_marks(field, timeline);
    if (auto mark = repeat_mark(field)) field.marks.push_back(std::move(*mark));
    return field;
}

} // namespace profile
