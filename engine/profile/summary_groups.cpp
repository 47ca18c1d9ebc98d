#include "profile/summary_groups.h"

#include <algorithm>
#include <fmt/format.h>

namespace profile {

SummaryGroups::SummaryGroups(SummaryQuery query) : query_(std::move(query)) {
    keys_.width = std::max<std::size_t>(1, query_.by.size());
    if (!query_.by.empty()) return;

    // As in SQL, a total has its row even without records.
    groups_.emplace(SummaryRows::Row().hash, 0);
    records_.push_back(0);
    accumulators_.resize(query_.measures.size());
}

std::uint32_t SummaryGroups::group_of(const SummaryRows& rows, std::size_t row) {
    const auto next_group = static_cast<std::uint32_t>(records_.size());
    const auto [entry, is_new] = groups_.try_emplace(rows.rows()[row].hash, next_group);
    if (!is_new) return entry->second;

    for (std::size_t column = 0; column < query_.by.size(); ++column)
        keys_.add(rows.keys().cell(row, column));
    records_.push_back(0);
    accumulators_.resize(records_.size() * query_.measures.size());
    return next_group;
}

void SummaryGroups::accumulate(const SummaryRows::Operand& operand, std::uint32_t group) {
    const std::size_t index = group * query_.measures.size() + operand.measure;
    Accumulator& total = accumulators_[index];

    switch (query_.measures[operand.measure].kind) {
    case Measure::Kind::distinct:
        if (!distinct_.insert(combine_hashes(index, operand.hash)).second) return;
        break;
    case Measure::Kind::sum:
    case Measure::Kind::mean:
        total.number += operand.number;
        break;
    case Measure::Kind::min:
        if (total.count == 0 || operand.number < total.number) total.number = operand.number;
        break;
    case Measure::Kind::max:
        if (total.count == 0 || operand.number > total.number) total.number = operand.number;
        break;
    }
    ++total.count;
}

base::Result<> SummaryGroups::add(const SummaryRows& rows) {
    // The keys count twice, because the result has a copy.
    bytes_ = peak_bytes(groups_, rows.rows().size()) + 2 * keys_.bytes() +
             records_.size() * sizeof(std::int64_t) + accumulators_.size() * sizeof(Accumulator) +
             peak_bytes(distinct_, distinct_.empty() ? 0 : rows.operands().size());

    group_of_row_.clear();
    for (std::size_t row = 0; row < rows.rows().size() && bytes_ <= max_summary_bytes; ++row) {
        group_of_row_.push_back(group_of(rows, row));
        if (rows.rows()[row].is_first_of_record) ++records_[group_of_row_.back()];
    }

    if (bytes_ > max_summary_bytes || records_.size() > max_groups) {
        return base::Error(
            base::ErrorCategory::invalid_argument,
            fmt::format("There are too many different values. The limit is {} million groups, and "
                        "{} MiB for the groups and their distinct values. Add a filter, or choose a "
                        "shorter time.",
                        max_groups / 1'000'000, max_summary_bytes >> 20U));
    }

    for (const SummaryRows::Operand& operand : rows.operands())
        accumulate(operand, group_of_row_[operand.row]);
    return {};
}

TypedText SummaryGroups::cell(std::size_t group, std::size_t column, std::string& storage) const {
    const std::size_t key_count = query_.by.size();
    if (column < key_count) return keys_.cell(group, column);
    if (column == key_count) return {ValueType::number, storage = std::to_string(records_[group])};

    const std::size_t measure = column - key_count - 1;
    const Measure::Kind kind = query_.measures[measure].kind;
    const Accumulator& total = accumulators_[group * query_.measures.size() + measure];
    if (kind == Measure::Kind::distinct) return {ValueType::number, storage = std::to_string(total.count)};
    if (total.count == 0) return {ValueType::null};

    const Decimal number = kind == Measure::Kind::mean ? total.number.divided_by(total.count) : total.number;
    return {ValueType::number, storage = number.text()};
}

Summary SummaryGroups::summary() const {
    const std::size_t width = query_.by.size() + 1 + query_.measures.size();
    const auto read = std::bind_front(&SummaryGroups::cell, this);

    return {.rows = sorted_table(records_.size(), width, read, query_.row_order(), query_.max_rows),
            .groups = std::ssize(records_),
            .is_rounded = std::ranges::any_of(accumulators_, &Decimal::is_rounded, &Accumulator::number)};
}

} // namespace profile
