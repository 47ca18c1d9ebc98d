// Decides whether one schema reads what another one wrote.
// Source: "Schema Resolution" in the Avro specification, and org.apache.avro.SchemaCompatibility.

#include "serde/avro/operations.h"

#include <algorithm>
#include <fmt/format.h>
#include <tuple>
#include <utility>

namespace serde::avro {
namespace {

bool is_promotable(Kind from, Kind to) {
    if (from == Kind::bytes || from == Kind::string) return to == Kind::bytes || to == Kind::string;
    return from >= Kind::int32 && from < to && to <= Kind::float64;
}

/// Whether both types count in some unit, but not in the same. Apache Avro accepts that, and reads wrong
/// values.
bool changes_unit(const Type& reader, const Type& writer) {
    if (reader.logical_type == LogicalType::none || writer.logical_type == LogicalType::none) return false;

    const auto quantity_of = [](const Type& type) {
        return type.logical_type == LogicalType::local_timestamp ? LogicalType::timestamp : type.logical_type;
    };
    return quantity_of(reader) != quantity_of(writer) || reader.scale != writer.scale;
}

class CompatibilityChecker {
public:
    CompatibilityChecker(const TypeGraph& reader, const TypeGraph& writer, Direction direction)
        : readers_(reader), writers_(writer), backward_(direction == Direction::backward),
          reader_age_(backward_ ? "new" : "old"), writer_age_(backward_ ? "old" : "new") {}

    std::vector<Incompatibility> run() {
        const TypeGraph& proposed = backward_ ? readers_ : writers_;
        path_ = simple_name(proposed[proposed.root].name());
        reads(readers_.root, writers_.root);
        if (steps_ > max_steps) {
            report("SCHEMA_TOO_COMPLEX", "The schemas are too complex to compare.",
                   "Use fewer union branches or less nesting.");
        }
        return std::move(found_);
    }

private:
    static constexpr std::size_t max_steps = 5'000'000, max_depth = 1000, max_reports = 100;

    /// Returns false, which is the verdict.
    bool report(const char* rule, std::string message, std::string remedy) {
        constexpr std::size_t max_path_bytes = 1000;
        const std::size_t end = path_.find('.', max_path_bytes);
        if (!probing_ && found_.size() < max_reports) {
            found_.push_back({rule, path_.substr(0, end) + (end == std::string::npos ? "" : "..."),
                              std::move(message), std::move(remedy)});
        }
        return false;
    }

    bool reads(TypeIndex reader, TypeIndex writer) {
        constexpr std::size_t steps_per_pair = 10; // A pair also takes memory.
        steps_ += depth_ < max_depth ? steps_per_pair : max_steps;
        if (steps_ > max_steps) return true; // run() reports it.

        // A pair counts as compatible while it is being compared, which ends the recursion.
        const auto [verdict, is_new] = verdicts_.try_emplace({reader, writer, probing_}, true);
        if (is_new) {
            ++depth_;
            verdict->second = compare(reader, writer);
            --depth_;
        }
        return verdict->second;
    }

    bool compare(TypeIndex reader_index, TypeIndex writer_index) {
        const Type &reader = readers_[reader_index], &writer = writers_[writer_index];

        if (writer.kind == Kind::union_type) {
            bool all = true;
            for (const Member& branch : writer.members) all = reads(reader_index, branch.type) && all;
            return all;
        }
        if (reader.kind == Kind::union_type) return union_reads(reader, writer_index);

        if (!matches(reader, writer)) return report_mismatch(reader, writer);
        if (changes_unit(reader, writer)) {
            return report("LOGICAL_TYPE_MISMATCH",
                          fmt::format("The {} schema has another logical type or scale than the {} one, so "
                                      "it would read wrong values.",
                                      reader_age_, writer_age_),
                          "Keep the logical type and its scale, and add a new field for the other one.");
        }
        if (reader.kind == Kind::array || reader.kind == Kind::map)
            return reads(reader.element, writer.element);
        if (reader.kind == Kind::record) return record_reads(reader, writer);
        if (reader.kind == Kind::enumeration) return enum_reads(reader, writer);

        if (reader.size == writer.size) return true;
        return report("FIXED_SIZE_MISMATCH",
                      fmt::format("The size of {} is {} in the {} schema and {} in the {} one.",
                                  reader.name(), reader.size, reader_age_, writer.size, writer_age_),
                      "Keep the size, and add a new field for the other size.");
    }

    /// Compares kinds and names, but not contents.
    bool matches(const Type& reader, const Type& writer) {
        steps_ += 1 + reader.aliases.size();
        if (reader.kind != writer.kind) return is_promotable(writer.kind, reader.kind);
        return simple_name(reader.full_name) == simple_name(writer.full_name) ||
               std::find(reader.aliases.begin(), reader.aliases.end(), writer.full_name) !=
                   reader.aliases.end();
    }

    bool report_mismatch(const Type& reader, const Type& writer) {
        if (reader.kind == writer.kind) {
            return report(
                "NAME_MISMATCH",
                fmt::format("The {} is named {} in the {} schema and {} in the {} one.", name_of(reader.kind),
                            reader.name(), reader_age_, writer.name(), writer_age_),
                backward_ ? fmt::format("Keep the name, or add \"{}\" to its aliases.", writer.name())
                          : "Keep the name.");
        }
        return report("TYPE_MISMATCH",
                      fmt::format("The {} type {} cannot read the {} type {}.", reader_age_,
                                  name_of(reader.kind), writer_age_, name_of(writer.kind)),
                      backward_
                          ? fmt::format("Keep the type, or use a union that includes {}.", writer.name())
                          : "Keep the type, and add a new field for the other type.");
    }

    bool union_reads(const Type& reader, TypeIndex writer_index) {
        const Type& writer = writers_[writer_index];
        std::size_t candidates = 0;
        for (const Member& branch : reader.members)
            if (matches(readers_[branch.type], writer)) ++candidates;

        for (const Member& branch : reader.members) {
            const Type& type = readers_[branch.type];
            if (matches(type, writer)) {
                // The cause inside the only candidate helps more than "a branch is missing".
                if (candidates == 1) return reads(branch.type, writer_index);

                const bool was_probing = std::exchange(probing_, true);
                const bool readable = reads(branch.type, writer_index);
                probing_ = was_probing;
                if (readable) return true;
            } else if (type.has_field_aliases && writer.kind == Kind::record) {
                // Java rejects an ambiguous alias even in a branch with another name.
                for (const Member& field : type.members) find_source(field, writer);
            }
        }

        return report("MISSING_UNION_BRANCH",
                      fmt::format("No branch of the {} union {} can read the {} type {}.", reader_age_,
                                  list_members(reader), writer_age_, writer.name()),
                      backward_ ? fmt::format("Add {} to the union.", writer.name())
                                : fmt::format("Put {} in a new field instead.", writer.name()));
    }

    bool record_reads(const Type& reader, const Type& writer) {
        bool all = true;
        const std::size_t path_size = path_.size();
        for (const Member& field : reader.members) {
            if (steps_ > max_steps) break;
            path_.append(".").append(field.name);
            all = field_reads(field, writer) && all;
            path_.resize(path_size);
        }

        return all;
    }

    /// Finds the writer's field by name or alias. For several matches Java throws an exception, so
    /// Confluent's registry rejects the schema whatever later union branches could read.
    std::optional<std::uint32_t> find_source(const Member& field, const Type& writer) {
        steps_ += 1 + field.aliases.size();
        auto source = writer.find_member(field.name);

        for (const std::string& alias : field.aliases) {
            const auto aliased = writer.find_member(alias);
            if (aliased && source && found_.size() < max_reports) {
                const bool was_probing = std::exchange(probing_, false);
                report("AMBIGUOUS_FIELD_ALIAS",
                       fmt::format("The {} field {} matches both {} and {} in the {} schema.", reader_age_,
                                   field.name, writer.members[*source].name, alias, writer_age_),
                       fmt::format("Remove the {} {}.", backward_ ? "alias" : "field", alias));
                probing_ = was_probing;
            }

            if (aliased) source = aliased;
        }

        return source;
    }

    bool field_reads(const Member& field, const Type& writer) {
        if (const auto source = find_source(field, writer))
            return reads(field.type, writer.members[*source].type);
        if (field.default_value) return true;
        if (probing_ || found_.size() >= max_reports) return false; // Saves formatting a message per field.

        return report(
            "READER_FIELD_MISSING_DEFAULT_VALUE",
            fmt::format("The field {} has no default in the {} schema and is missing from the {} one.",
                        field.name, reader_age_, writer_age_),
            backward_ ? "Give it a default, or add its former name to its aliases."
                      : "Keep the field, or first register a version that gives it a default.");
    }

    bool enum_reads(const Type& reader, const Type& writer) {
        if (reader.has_default_symbol) return true;

        steps_ += writer.members.size();
        Type missing;
        for (const Member& symbol : writer.members)
            if (!reader.find_member(symbol.name)) missing.members.push_back(symbol);
        if (missing.members.empty()) return true;

        return report("MISSING_ENUM_SYMBOLS",
                      fmt::format("The {} enum {} lacks the symbols {}.", reader_age_, reader.name(),
                                  list_members(missing)),
                      backward_
                          ? "Keep the symbols, or give the enum a default."
                          : "Remove the symbols, or first register a version that gives the enum a default.");
    }

    const TypeGraph& readers_;
    const TypeGraph& writers_;
    bool backward_;
    std::string_view reader_age_, writer_age_;
    bool probing_ = false; ///< Set while one of several branches is tried, whose failure is not reported.
    std::map<std::tuple<TypeIndex, TypeIndex, bool>, bool> verdicts_;
    std::size_t steps_ = 0, depth_ = 0;
    std::string path_;
    std::vector<Incompatibility> found_;
};

} // namespace

std::vector<Incompatibility> check_reads(const TypeGraph& reader, const TypeGraph& writer,
                                         Direction direction) {
    return CompatibilityChecker(reader, writer, direction).run();
}

} // namespace serde::avro
