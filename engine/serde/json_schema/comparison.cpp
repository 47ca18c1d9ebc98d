#include "serde/json_schema/comparison.h"

#include "serde/json_schema/rules.h"

#include <fmt/format.h>
#include <utility>

namespace serde::json_schema {

std::vector<Incompatibility> Comparison::run(const Subschema& reader, const Subschema& writer) {
    try {
        require(term(&reader), term(&writer), "");
    } catch (const Undecidable& problem) {
        if (found_.empty()) {
            found_.push_back({"SCHEMA_TOO_COMPLEX", "#/",
                              fmt::format("The schemas cannot be compared: {}.", problem.reason),
                              "Simplify the schema, or set the compatibility level to NONE."});
        }
    }
    return std::move(found_);
}

bool Comparison::reads(const Term& reader, const Term& writer) {
    const Budget::Level level(budget_);
    const auto [entry, is_new] = verdicts_.try_emplace({reader, writer});
    Verdict& verdict = entry->second;
    if (!is_new) {
        verdict.reused = true;
        return verdict.compatible;
    }

    budget_.spend(10);
    const std::size_t decided_before = compatible_.size();
    Verdict* const outer = std::exchange(deciding_, &verdict);
    apply_rules(*this, reader, writer);
    deciding_ = outer;

    if (verdict.compatible) {
        compatible_.push_back(entry);
    } else if (verdict.reused) {
        // A recursive schema assumed that this pair is compatible, so what followed from that is void.
        for (; compatible_.size() > decided_before; compatible_.pop_back())
            verdicts_.erase(compatible_.back());
    }
    return verdict.compatible;
}

void Comparison::require(const Term& reader, const Term& writer, std::string_view step) {
    if (deciding_) {
        if (deciding_->compatible && !reads(reader, writer)) deciding_->compatible = false;
        return;
    }
    if (reads(reader, writer) || std::exchange(verdicts_.at({reader, writer}).explained, true)) return;

    const Budget::Level level(budget_);
    const std::size_t size = path_.size();
    path_ = path_to(step);
    apply_rules(*this, reader, writer);
    path_.resize(size);
}

void Comparison::report(std::string_view rule, std::string_view step, const Wording& wording,
                        std::string_view first, std::string_view second) {
    budget_.spend(4);
    if (deciding_) deciding_->compatible = false;
    if (deciding_ || found_.size() == 100) return;

    const bool backward = direction_ == Direction::backward;
    const auto fill = [&](std::string_view text) {
        return fmt::format(fmt::runtime(text), backward ? "new" : "old", backward ? "old" : "new",
                           excerpt(first), excerpt(second));
    };

    const std::string path = path_to(step);
    found_.push_back({std::string(rule), path == "#" ? "#/" : path, fill(wording.message),
                      fill(backward ? wording.backward_remedy : wording.forward_remedy)});
}

std::string Comparison::path_to(std::string_view step) const {
    return step.empty() ? path_ : fmt::format("{}/{}", path_, excerpt(step));
}

} // namespace serde::json_schema
