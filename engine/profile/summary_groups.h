#pragma once
// Aggregates the rows of a summary. Private to engine/profile; one thread at a time.

#include "profile/summary_rows.h"

#include <deque>

namespace profile {

class SummaryGroups {
public:
    explicit SummaryGroups(SummaryQuery query);

    /// Fails if the groups exceed a limit. Nothing may be added after that.
    base::Result<> add(const SummaryRows& rows);
    /// The most memory that the last add() may have needed.
    std::size_t bytes() const { return bytes_; }
    /// Sets the rows, `groups` and `is_rounded`.
    Summary summary() const;

private:
    struct Accumulator {
        Decimal number;
        std::int64_t count = 0;
    };

    std::uint32_t group_of(const SummaryRows& rows, std::size_t row);
    void accumulate(const SummaryRows::Operand& operand, std::uint32_t group);
    TypedText cell(std::size_t group, std::size_t column, std::string& storage) const;

    SummaryQuery query_;
    HashMap<std::uint32_t> groups_;
    Table keys_;
    std::deque<std::int64_t> records_;
    std::deque<Accumulator> accumulators_; ///< One for each group and measure.
    HashSet distinct_;                     ///< Of a value, combined with the index of its accumulator.
    std::vector<std::uint32_t> group_of_row_;
    std::size_t bytes_ = 0;
};

} // namespace profile
