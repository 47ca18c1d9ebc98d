#include "features/scenarios/audit/comparison/comparison.h"

#include "features/scenarios/audit/comparison/fan_out.h"
#include "features/scenarios/audit/comparison/key_order.h"
#include "features/scenarios/audit/comparison/violation_sampler.h"

#include <algorithm>
#include <ranges>
#include <set>
#include <unordered_map>

namespace scenarios {
namespace {

/// Outputs this close together come from one pass over their input. A restart takes longer.
constexpr std::int64_t one_pass_ms = 250;

std::size_t largest_pass_of(const OutputRange& outputs) {
    std::vector<std::pair<std::uint32_t, std::int64_t>> writes;
    for (const LedgerOutput& it : outputs) writes.emplace_back(it.producer, it.timestamp_ms);
    std::ranges::sort(writes);

    std::size_t largest = 0;
    for (std::size_t first = 0, last = 0; last < writes.size(); ++last) {
        const std::pair start(writes[last].first, writes[last].second - one_pass_ms);
        while (writes[first] < start) ++first;
        largest = std::max(largest, last - first + 1);
    }
    return largest;
}

OutputShape shape_of_outputs(const LedgerEntry& entry, const OutputRange& outputs) {
    if (outputs.size() == 1) return {entry.input->items, 1, 1, 1, 1, 1, 1, entry.input->is_warm_up};

    const LedgerOutput& first = *std::ranges::min_element(outputs, {}, &LedgerOutput::timestamp_ms);
    std::set<std::pair<std::uint16_t, std::uint32_t>> exact, stable, first_exact, first_stable;
    for (const LedgerOutput& it : outputs) {
        exact.emplace(it.destination, it.exact);
        stable.emplace(it.destination, it.stable);

        if (it.producer != first.producer || it.timestamp_ms - one_pass_ms > first.timestamp_ms) continue;
        first_exact.emplace(it.destination, it.exact);
        first_stable.emplace(it.destination, it.stable);
    }

    const auto narrow = [](std::size_t count) {
        return static_cast<std::uint16_t>(std::min<std::size_t>(count, UINT16_MAX));
    };
    return {.items = entry.input->items,
            .records = narrow(outputs.size()),
            .exact = narrow(exact.size()),
            .stable = narrow(stable.size()),
            .first_exact = narrow(first_exact.size()),
            .first_stable = narrow(first_stable.size()),
            .largest_pass = narrow(largest_pass_of(outputs)),
            .is_warm_up = entry.input->is_warm_up};
}

/// Prefers two records with the same content.
std::pair<LedgerOutput, LedgerOutput> original_and_copy(const OutputRange& outputs) {
    std::vector<LedgerOutput> by_time(outputs.begin(), outputs.end());
    std::ranges::stable_sort(by_time, {}, &LedgerOutput::timestamp_ms);

    std::map<std::pair<std::uint16_t, std::uint32_t>, LedgerOutput> originals;
    for (const LedgerOutput& it : by_time) {
        const auto [original, is_first] = originals.try_emplace({it.destination, it.stable}, it);
        if (!is_first && it.is_new) return {original->second, it};
    }
    return {by_time.front(), by_time.back()};
}

/// Finds the inputs that have too few or too many outputs.
class DeliveryComparison {
public:
    explicit DeliveryComparison(const LedgerIndex& index) : index_(index), ledger_(index.ledger) {}

    Findings run() {
        learn_fan_outs();
        if (!ledger_.varying_outputs) learn_routing();
        learn_compaction();

        for (const LedgerEntry& entry : index_.entries) {
            if (entry.needs_output()) check_presence(entry);
            if (entry.copies > 0)
                check_duplicates(entry);
            else if (entry.input->is_new && entry.has_output())
                aborted_.add(index_.violation(entry, {index_.outputs_of(entry).front()}));
        }

        if (ledger_.varying_outputs) {
            findings_.not_covered.push_back(
                Text("The number of outputs varies, so the loss of a part would not show."));
        } else if (ledger_.source != Ledger::Source::outputs) {
            findings_.has_unexplained_variation = has_unexplained_variation() || may_lack_listed_rows();
        }

        findings_.missing = missing_.result();
        mark_overtaken(findings_.missing);
        findings_.duplicated = duplicated_.result();
        findings_.aborted = aborted_.result();
        findings_.dead_lettered = dead_lettered_.result();
        return findings_;
    }

private:
    /// One destination, or all together.
    using Scope = std::optional<std::uint16_t>;

    static bool is_typical(const LedgerEntry& entry) {
        return entry.copies == 1 && entry.input->role == LedgerInput::Role::required;
    }
    bool reaches(const LedgerEntry& entry, Scope scope) const {
        return !index_.outputs_of(entry, scope).empty();
    }

    void learn_fan_outs() {
        if (ledger_.outputs_per_input) return learn_fan_out(std::nullopt);
        for (std::size_t i = 0; i < ledger_.destinations.size(); ++i)
            if (!ledger_.destinations[i].is_dead_letter) learn_fan_out(static_cast<std::uint16_t>(i));
    }

    void learn_fan_out(Scope scope) {
        std::vector<OutputShape> shapes;
        shapes.reserve(index_.entries.size());
        for (const LedgerEntry& entry : index_.entries) {
            const OutputRange outputs = index_.outputs_of(entry, scope);
            if (is_typical(entry) && !outputs.empty()) shapes.push_back(shape_of_outputs(entry, outputs));
        }

        const FanOut fan_out(shapes, ledger_.outputs_per_input, ledger_.varying_outputs);
        fan_outs_.emplace(scope, fan_out);
        if (!scope) return;

        const std::string& topic = ledger_.destinations[*scope].topic;
        const std::string name = topic.empty() ? "--list-outputs" : topic;
        if (shapes.empty()) findings_.not_covered.push_back(Text("No input has an output in %1.", name));
    }

    void learn_routing() {
        for (const Scope from : std::views::keys(fan_outs_)) {
            for (const Scope to : std::views::keys(fan_outs_)) {
                if (from == to) continue;

                RuleEvidence evidence;
                for (const LedgerEntry& entry : index_.entries) {
                    if (entry.copies > 0 && reaches(entry, from)) {
                        evidence.add(reaches(entry, to), entry.input->is_warm_up);
                    }
                }
                if (evidence.holds()) implied_.emplace_back(from, to);
            }
        }
    }

    void learn_compaction() {
        for (const Destination& destination : ledger_.destinations) compacted_ += destination.compacted;
        if (compacted_ == 0) return;

        for (const LedgerEntry& entry : index_.entries) {
            if (!entry.has_output()) continue;
            last_with_output_[entry.input->key] = &entry;
            keeps_keys_ &=
                index_.outputs_of(entry).front().key == static_cast<std::uint32_t>(entry.input->key);
        }
    }

    /// Compaction never removes the last record of a key.
    bool may_be_compacted(const LedgerEntry& entry) const {
        if (findings_.excused >= compacted_) return false;
        const auto last = last_with_output_.find(entry.input->key);
        return !keeps_keys_ || (last != last_with_output_.end() && last->second >= &entry);
    }

    bool has_all_outputs(const LedgerEntry& entry) const {
        if (ledger_.source == Ledger::Source::outputs) return true;

        for (const auto& [from, to] : implied_)
            if (reaches(entry, from) && !reaches(entry, to)) return false;
        for (const auto& [scope, fan_out] : fan_outs_) {
            const OutputRange outputs = index_.outputs_of(entry, scope);
            if (!outputs.empty() && fan_out.lacks_part(shape_of_outputs(entry, outputs))) return false;
        }
        return entry.has_output();
    }

    /// Whether the inputs that break no rule still differ in how many topics they reach, or in an irregular
    /// fan-out. A total that is constant, or that follows the items, explains both.
    bool has_unexplained_variation() const {
        const bool is_irregular = std::ranges::any_of(std::views::values(fan_outs_), &FanOut::is_irregular);
        if (!is_irregular && fan_outs_.size() == 1) return false;

        std::set<std::int64_t> topic_counts, totals;
        bool follows_items = true;
        for (const LedgerEntry& entry : index_.entries) {
            if (!entry.needs_output() || !is_typical(entry) || entry.has_dead_letter() ||
                !has_all_outputs(entry))
                continue;

            std::int64_t topics = 0, total = 0;
            for (const auto& [scope, fan_out] : fan_outs_) {
                if (!reaches(entry, scope)) continue;
                ++topics;
                total += fan_out.expected(shape_of_outputs(entry, index_.outputs_of(entry, scope)));
            }

            topic_counts.insert(topics);
            totals.insert(total);
            follows_items &= total == entry.input->items;
        }
        return (is_irregular || topic_counts.size() > 1) && totals.size() > 1 && !follows_items;
    }

    /// The rows of a listing have no content, so a fan-out looks like duplicates. It is one if the inputs
    /// before and after the faults all have several rows. An input with fewer may then have lost some.
    bool may_lack_listed_rows() const {
        constexpr std::size_t margin = 20;

        const auto listing = std::ranges::find(ledger_.destinations, "", &Destination::topic);
        if (listing == ledger_.destinations.end() || ledger_.outputs_per_input) return false;
        const auto scope = static_cast<std::uint16_t>(listing - ledger_.destinations.begin());

        std::vector<std::size_t> rows;
        for (const LedgerEntry& entry : index_.entries) {
            if (entry.needs_output() && is_typical(entry) && reaches(entry, scope))
                rows.push_back(index_.outputs_of(entry, scope).size());
        }
        if (rows.size() < 2 * margin) return false;

        const std::span<const std::size_t> all(rows);
        const std::size_t usual =
            std::min(std::ranges::min(all.first(margin)), std::ranges::min(all.last(margin)));
        return std::ranges::min(all) < usual;
    }

    void check_presence(const LedgerEntry& entry) {
        ++findings_.inputs;
        findings_.outputs += std::ssize(index_.outputs_of(entry));
        if (has_all_outputs(entry)) return;

        if (entry.has_dead_letter()) {
            dead_lettered_.add(index_.violation(entry, {ledger_.outputs[entry.first_dead_letter]}));
        } else if (may_be_compacted(entry)) {
            --findings_.inputs;
            ++findings_.excused;
        } else if (entry.has_output()) {
            ++findings_.incomplete;
            missing_.add(index_.violation(entry, {index_.outputs_of(entry).front()}));
        } else {
            missing_.add(index_.violation(entry));
        }
    }

    void mark_overtaken(Violations& missing) const {
        if (missing.count == 0) return;

        PartitionOffsets reached;
        for (const LedgerEntry& entry : index_.entries) {
            if (!entry.has_output()) continue;
            std::int64_t& offset = reached[entry.input->partition];
            offset = std::max(offset, entry.input->offset);
        }

        for (Violation& it : missing.samples)
            it.is_overtaken = it.input->offset < reached[it.input->partition];
    }

    /// A new copy of an earlier input's output counts too.
    void check_duplicates(const LedgerEntry& entry) {
        for (const auto& [scope, fan_out] : fan_outs_) {
            const OutputRange outputs = index_.outputs_of(entry, scope);
            if (outputs.size() < 2) continue;

            const std::int64_t allowed = fan_out.originals(shape_of_outputs(entry, outputs)) * entry.copies;
            const std::int64_t added = std::ranges::count_if(outputs, &LedgerOutput::is_new);
            const std::int64_t surplus = std::min<std::int64_t>(std::ssize(outputs) - allowed, added);
            if (surplus <= 0) continue;

            const auto [original, copy] = original_and_copy(outputs);
            duplicated_.add(index_.violation(entry, {original, copy}), surplus);
        }
    }

    const LedgerIndex& index_;
    const Ledger& ledger_;

    std::map<Scope, FanOut> fan_outs_;
    std::vector<std::pair<Scope, Scope>> implied_; ///< An input that reaches the first must reach the second.
    std::int64_t compacted_ = 0;
    bool keeps_keys_ = true;
    std::unordered_map<std::uint64_t, const LedgerEntry*> last_with_output_; ///< By key.

    Findings findings_;
    ViolationSampler missing_, duplicated_, aborted_, dead_lettered_;
};

} // namespace

Comparison compare_ledger(Ledger& ledger) {
    LedgerIndex index(ledger);
    Comparison result{.findings = DeliveryComparison(index).run(),
                      .repeated_inputs = index.repeated_inputs,
                      .has_match = std::ranges::any_of(index.entries, &LedgerEntry::has_output)};

    compare_key_order(std::move(index), result.findings);
    return result;
}

} // namespace scenarios
