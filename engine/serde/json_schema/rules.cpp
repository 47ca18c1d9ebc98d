#include "serde/json_schema/rules.h"

#include <fmt/format.h>

namespace serde::json_schema {
namespace {

/// Compares two combinations. Every branch of the shorter one needs a compatible branch of its own in the
/// other, which is a bipartite matching (Kuhn's algorithm).
class CombinationRules {
public:
    CombinationRules(Comparison& comparison, const Term& reader, const Term& writer)
        : comparison_(comparison), reader_(reader), writer_(writer),
          readers_(reader.branches(comparison.budget())), writers_(writer.branches(comparison.budget())),
          partners_(readers_.size()), visited_(readers_.size()) {}

    void apply() {
        if (!keywords_agree()) {
            return comparison_.report("COMBINED_TYPE_CHANGED", "", wording::changed, reader_.name(),
                                      writer_.name());
        }

        std::vector<std::size_t> spare_writers, spare_readers;
        for (std::size_t w = 0; w < writers_.size(); ++w)
            if (!assign(w, w + 1)) spare_writers.push_back(w);
        for (std::size_t r = 0; r < readers_.size(); ++r)
            if (!partners_[r]) spare_readers.push_back(r);

        if (writer_.is_union() && writers_.size() > readers_.size())
            comparison_.report("SUM_TYPE_NARROWED", "", wording::branch, writers_[spare_writers[0]].name());
        else if (!reader_.is_union() && readers_.size() > writers_.size())
            comparison_.report("PRODUCT_TYPE_EXTENDED", "", wording::part, readers_[spare_readers[0]].name());
        else if (!spare_writers.empty() && !spare_readers.empty())
            report_changed(spare_readers, spare_writers[0]);
    }

private:
    bool keywords_agree() const {
        if (reader_.kind == writer_.kind || reader_.kind == Term::Kind::any_of) return true;
        // The keyword of a single branch has no meaning, so it can count as the other side's.
        if (writers_.size() == 1) return reader_.is_union() || readers_.size() == 1;
        return readers_.size() == 1 && !writer_.is_union();
    }

    bool assign(std::size_t w, std::size_t round) {
        const Budget::Level level(comparison_.budget());
        for (std::size_t i = 0; i < readers_.size(); ++i) {
            const std::size_t r = (w + i) % readers_.size(); // Branches usually keep their positions.
            if (!comparison_.reads(readers_[r], writers_[w]) || visited_[r] == round) continue;

            visited_[r] = round;
            if (partners_[r] && !assign(*partners_[r], round)) continue;
            partners_[r] = w;
            return true;
        }
        return false;
    }

    /// Also explains the difference to the branch that is probably the edited one.
    void report_changed(const std::vector<std::size_t>& spare_readers, std::size_t w) {
        for (const std::size_t r : spare_readers) {
            if (!readers_[r].has_kind_of(writers_[w])) continue;
            comparison_.require(readers_[r], writers_[w],
                                writer_.implicit ? "" : fmt::format("{}/{}", writer_.name(), w));
            break;
        }

        const bool is_union = reader_.is_union();
        comparison_.report("COMBINED_TYPE_SUBSCHEMAS_CHANGED", "", is_union ? wording::branch : wording::part,
                           (is_union ? writers_[w] : readers_[spare_readers[0]]).name());
    }

    Comparison& comparison_;
    Term reader_, writer_;
    std::vector<Term> readers_, writers_;
    std::vector<std::optional<std::size_t>> partners_; ///< The writer's branch for each of the reader's.
    std::vector<std::size_t> visited_;                 ///< The last round that tried each of them.
};

/// For terms of different kinds: one alternative of the reader, or one constraint of the writer, is enough.
bool reads_other_kind(Comparison& comparison, const Term& reader, const Term& writer) {
    if (reader.schema->is_connect_bytes && writer.schema->is_connect_bytes) return true;
    if (!reader.is_combination() && !writer.is_combination()) return false;
    const auto readers = reader.branches(comparison.budget()), writers = writer.branches(comparison.budget());
    if ((readers.size() > 1 && !reader.is_union()) || (writers.size() > 1 && writer.is_union())) return false;
    for (const Term& r : readers) {
        for (const Term& w : writers)
            if (comparison.reads(r, w)) return true;
    }
    return false;
}

void compare_values(Comparison& comparison, std::string_view keyword, const StringSet& reader,
                    const StringSet& writer) {
    const std::string* lost = nullptr;
    std::size_t shared = 0;
    for (const std::string& value : writer) {
        comparison.budget().spend_on(value);
        if (reader.contains(value))
            ++shared;
        else
            lost = &value;
    }

    if (lost) {
        comparison.report(shared == reader.size() ? "ENUM_ARRAY_NARROWED" : "ENUM_ARRAY_CHANGED", keyword,
                          wording::value, *lost);
    }
}

} // namespace

void apply_rules(Comparison& comparison, const Term& reader, const Term& writer) {
    using enum Term::Kind;
    if (reader.kind == anything || writer.kind == nothing) return;

    if (reader.is_combination() && writer.is_combination())
        return CombinationRules(comparison, reader, writer).apply();
    if (!reader.has_kind_of(writer)) {
        if (!reads_other_kind(comparison, reader, writer))
            comparison.report("TYPE_CHANGED", "", wording::type, reader.name(), writer.name());
        return;
    }

    const Subschema &r = *reader.schema, &w = *writer.schema;
    if (reader.kind == enumeration) compare_values(comparison, "enum", *r.enumeration, *w.enumeration);
    if (reader.kind == constant) compare_values(comparison, "const", *r.constant, *w.constant);
    if (reader.kind == negation && !comparison.reads(comparison.term(w.negated), comparison.term(r.negated)))
        comparison.report("NOT_TYPE_EXTENDED", "not", wording::part, "not");

    if (reader.kind != typed) return;
    if (reader.type == Type::integer && writer.type == Type::number)
        comparison.report("TYPE_NARROWED", "", wording::type, reader.name(), writer.name());
    apply_type_rules(comparison, reader.type == Type::integer ? Type::number : reader.type, r, w);
}

} // namespace serde::json_schema
