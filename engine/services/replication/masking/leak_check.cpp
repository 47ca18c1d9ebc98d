#include "services/replication/masking/leak_check.h"

#include "base/base64.h"
#include "base/text.h"
#include "services/replication/masking/encodings.h"
#include "services/replication/masking/value_search.h"

#include <algorithm>
#include <fmt/format.h>

namespace replication {
namespace {

constexpr std::size_t min_distinctive_bytes = 8;

/// Most fields that are merely not kept are harmless. Their short values and single words, such as the type
/// "customer", are also in other fields and in names.
bool is_distinctive(std::string_view value) {
    return value.size() >= min_distinctive_bytes &&
           base::lower_case(value).find_first_not_of("abcdefghijklmnopqrstuvwxyz_") != value.npos;
}

/// Returns the bytes that a value stands for: Avro's bytes and UUIDs are hexadecimal, and Protobuf's Base64.
std::optional<std::string> bytes_of_value(std::string_view value) {
    std::string digits(value.substr(value.starts_with("0x") ? 2 : 0));
    std::erase(digits, '-');

    std::optional<std::string> bytes = from_hex(digits);
    if (!bytes)
        if (const auto decoded = base::from_base64(value)) bytes = base::as_text(*decoded);

    const bool is_searchable = bytes && bytes->size() >= min_distinctive_bytes &&
                               bytes->find_first_not_of(bytes->front()) != bytes->npos;
    return is_searchable ? bytes : std::nullopt;
}

/// The field's name is left out if it has a masked value itself.
std::string location_text(const FieldLocation& location, ValueSearch& search) {
    if (location.field.empty() || search.search(location.field) != ValueSearch::Outcome::absent)
        return std::string(location.part);
    if (location.part == "header") return fmt::format("header '{}'", location.field);
    return fmt::format("{}field '{}'", location.is_key() ? "key " : "", location.field);
}

} // namespace

void LeakCheck::add_replaced(const FieldLocation& location, std::string value) {
    if (!value.empty()) replaced_.push_back({location, std::move(value)});
}

void LeakCheck::add_copied(const FieldLocation& location, std::string bytes, Kind kind) {
    if (!bytes.empty()) copied_.push_back({location, std::move(bytes), kind});
}

std::vector<LeakCheck::Entry> LeakCheck::searched_values() const {
    // To keep an ID or a time means that it is harmless, also if the key or another field equals it.
    std::set<std::string_view> harmless;
    for (const Entry& entry : copied_) {
        const bool is_kept_data = entry.location.treatment == Treatment::kept && entry.kind != Kind::name;
        if (is_kept_data && entry.bytes.find('@') == entry.bytes.npos) harmless.insert(entry.bytes);
    }

    std::vector<Entry> values;
    for (const Entry& entry : replaced_) {
        const bool is_named = entry.location.treatment == Treatment::masked;
        if (!is_named && (!is_distinctive(entry.bytes) || harmless.contains(entry.bytes))) continue;

        values.push_back(entry);
        if (auto bytes = bytes_of_value(entry.bytes)) values.push_back({entry.location, std::move(*bytes)});
    }
    return values;
}

std::optional<Leak> LeakCheck::find() const {
    const std::vector<Entry> values = searched_values();
    std::vector<std::string_view> texts;
    for (const Entry& value : values) texts.emplace_back(value.bytes);
    ValueSearch search(texts);

    for (const Entry& entry : copied_) {
        const ValueSearch::Outcome outcome = search.search(entry.bytes);
        if (outcome == ValueSearch::Outcome::unknown)
            return Leak{false, fmt::format("its {} is too large, too deeply encoded or too damaged to be "
                                           "searched for masked values. Mask it too",
                                           location_text(entry.location, search))};

        auto value = values.end();
        if (outcome == ValueSearch::Outcome::found)
            value = values.begin() + static_cast<std::ptrdiff_t>(search.found_value());
        else if (entry.kind == Kind::whole_key)
            value = std::ranges::find(values, entry.bytes, &Entry::bytes);
        if (value == values.end()) continue;

        const bool is_name = entry.kind == Kind::name;
        const char* next_step = entry.location.is_key() ? "Also mask @key" : "Mask both";
        if (is_name) next_step = "See \"Repeated values\" in the guide";
        const std::string holder = location_text(entry.location, search);
        const std::string source = location_text(value->location, search);
        return Leak{entry.location.is_key(),
                    fmt::format("its {}{} repeats the masked {}. {}", holder,
                                is_name ? " has a name that" : "", source, next_step)};
    }
    return std::nullopt;
}

} // namespace replication
