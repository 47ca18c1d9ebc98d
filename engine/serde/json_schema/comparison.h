#pragma once
// Decides whether a reader's schema accepts what a writer's schema allows, keyword by keyword, with the
// verdicts of Confluent's STRICT policy. One thread. Private to engine/serde.
// Source: "JSON Schema compatibility rules" in Confluent's documentation.

#include "serde/json_schema/term.h"
#include "serde/json_schema/wording.h"
#include "serde/schema/schema.h"

namespace serde::json_schema {

/// Walks two schemas. The rules run silently to get the verdict on a pair of terms, and run again with paths
/// and messages only for a pair that fails.
class Comparison {
public:
    explicit Comparison(Direction direction) : direction_(direction) {}
    std::vector<Incompatibility> run(const Subschema& reader, const Subschema& writer);

    // For the rules:
    Budget& budget() { return budget_; }
    Term term(const Subschema* schema) { return Term::of(*schema, budget_); }
    /// Returns the verdict without reporting anything.
    bool reads(const Term& reader, const Term& writer);
    /// Reports why the pair fails, if it does. `step` extends the current path, and may be empty.
    void require(const Term& reader, const Term& writer, std::string_view step);
    void report(std::string_view rule, std::string_view step, const Wording& wording,
                std::string_view first = {}, std::string_view second = {});

private:
    struct Verdict {
        bool compatible = true;
        bool reused = false;
        bool explained = false;
    };
    using Verdicts = std::map<std::pair<Term, Term>, Verdict>;

    std::string path_to(std::string_view step) const;

    Direction direction_;
    Budget budget_{3'000'000};
    Verdicts verdicts_;
    std::vector<Verdicts::iterator> compatible_; ///< In the order in which they were decided.
    Verdict* deciding_ = nullptr;                ///< Null while explaining.
    std::string path_ = "#";
    std::vector<Incompatibility> found_;
};

} // namespace serde::json_schema
