#pragma once
// Gives a tally the records of an imaginary application, without a cluster.

#include "base/rng.h"
#include "base/uuid.h"
#include "features/scenarios/audit/comparison/tally.h"

#include <fmt/format.h>

#include <algorithm>

namespace tally_test {

using Spec = scenarios::ApplicationSpec;
using Kind = scenarios::InputKind;
using Listing = scenarios::Tally::Listing;

struct Where {
    std::optional<std::string> key = "a";
    std::int32_t partition = 0;
    std::uint16_t destination = 0;
    std::string header{};
    std::uint32_t producer = 0;
};

/// The value of a record. `more` has the elements of its only array.
inline std::string order(std::int64_t id, std::string_view more = "0") {
    return fmt::format(R"({{"order_id":{},"more":[{}]}})", id, more);
}

/// Gives the records their offsets and times. An empty value is a tombstone.
struct Run {
    enum class Inputs { known, unknown };

    explicit Run(Spec spec = {}, Inputs source = Inputs::known) {
        if (source == Inputs::known && spec.list_inputs.empty()) spec.input_topic = "orders";
        if (!spec.has_outputs()) spec.output_topics = {"invoices"};
        destinations = scenarios::destinations_of(spec);
        tally = spec.count_field.empty() ? scenarios::make_id_tally(spec) : scenarios::make_count_tally(spec);
    }

    serde::RecordFields record(std::string_view value, const Where& where, std::int64_t offset) {
        serde::RecordFields fields;
        if (where.key) fields.key = base::as_bytes(*where.key);
        if (!value.empty()) fields.value = base::as_bytes(value);
        fields.headers.emplace_back("id", base::as_bytes(where.header));
        fields.partition = where.partition;
        fields.offset = offset;
        fields.timestamp_ms = ++now_ms;
        return fields;
    }
    void input(std::string_view value, Kind kind = Kind::regular, const Where& where = {}) {
        tally->add_input(record(value, where, inputs++), kind);
    }
    void output(std::string_view value, const Where& where = {}) {
        tally->add_output(record(value, where, outputs++), where.destination, where.producer);
    }

    /// Adds inputs whose IDs are their offsets.
    void orders(int count) {
        for (int i = 0; i < count; ++i) input(order(inputs));
    }
    /// Adds different outputs of one input.
    void parts(std::int64_t id, int count, const Where& where = {}) {
        for (int part = 0; part < count; ++part) output(order(id, std::to_string(part)), where);
    }
    /// Lets so much time pass that later outputs are a replay.
    void restart() { now_ms += 5000; }

    bool list(Listing listing, const std::vector<std::string>& lines) {
        tally->start_listing(listing);
        return std::ranges::all_of(lines,
                                   [&](const auto& it) { return tally->add_line(listing, it).has_value(); });
    }
    std::string uuid() { return '"' + base::Uuid::random(rng).canonical_text() + '"'; }

    scenarios::Findings compare() { return tally->compare(destinations); }
    std::string mismatch() { return compare().mismatch.english(); }
    std::string not_covered() { return scenarios::Text::join(compare().not_covered).english(); }

    std::vector<scenarios::Destination> destinations;
    std::unique_ptr<scenarios::Tally> tally;
    std::int64_t now_ms = 1'800'000'000'000, inputs = 0, outputs = 0;
    base::Rng rng{1};
};

using Offsets = std::vector<std::int64_t>;

/// The offsets of the sampled inputs. An input without a place has -1.
inline Offsets input_offsets(const scenarios::Violations& violations) {
    Offsets offsets;
    for (const scenarios::Violation& it : violations.samples)
        offsets.push_back(it.input ? it.input->offset : -1);
    return offsets;
}

/// The offsets of the outputs of all samples.
inline Offsets output_offsets(const scenarios::Violations& violations) {
    Offsets offsets;
    for (const scenarios::Violation& it : violations.samples)
        for (const scenarios::RecordPlace& output : it.outputs) offsets.push_back(output.offset);
    return offsets;
}

} // namespace tally_test
