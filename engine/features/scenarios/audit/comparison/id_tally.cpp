// The tally that follows each input by its ID.

#include "features/scenarios/audit/comparison/comparison.h"
#include "features/scenarios/audit/comparison/record_content.h"
#include "features/scenarios/audit/comparison/tally.h"
#include "features/scenarios/audit/comparison/violation_sampler.h"

#include <algorithm>
#include <unordered_map>
#include <unordered_set>

namespace scenarios {
namespace {

std::uint64_t hash_of_payload(const std::optional<base::Bytes>& bytes) {
    return bytes ? std::hash<std::string_view>()(base::as_text(*bytes)) | 1U : 0;
}

/// A message or a row with several columns is not plain.
bool is_plain_id(std::string_view text) {
    constexpr std::size_t max_id_bytes = 200;
    const auto separates = [](unsigned char c) {
        return c <= ' ' || c == ',' || c == '|' || c == '<' || c == '{';
    };
    return text.size() <= max_id_bytes && std::ranges::none_of(text, separates);
}

class IdTally final : public Tally {
public:
    explicit IdTally(const ApplicationSpec& application)
        : application_(application),
          output_field_name_(application.output_id_field.empty() ? application.id_field
                                                                 : application.output_id_field),
          input_field_(RecordField::parse(application.id_field)),
          output_field_(RecordField::parse(output_field_name_)) {
        ledger_.destinations = destinations_of(application);
        ledger_.outputs_per_input = application.outputs_per_input;
        ledger_.varying_outputs = application.varying_outputs;

        if (!application.list_inputs.empty())
            ledger_.source = Ledger::Source::listing;
        else if (application.input_topic.empty())
            ledger_.source = Ledger::Source::outputs;
        else
            ledger_.input_topic = application.input_topic;
    }

    void add_input(const serde::RecordFields& record, InputKind kind) override;
    void add_unknown_inputs(std::int64_t count) override { unknown_ += count; }
    void add_output(const serde::RecordFields& record, std::uint16_t destination,
                    std::uint32_t producer) override;
    void start_listing(Listing listing) override;
    base::Result<void, Text> add_line(Listing listing, std::string_view line) override;
    void end_warm_up() override {
        for (LedgerInput& input : ledger_.inputs) input.is_warm_up = true;
    }
    Findings compare(const std::vector<Destination>& destinations) override;
    void advance(bool is_settled) override;

private:
    /// How often the listings of inputs have an ID.
    struct Occurrences {
        std::uint32_t added = 0, in_last_listing = 0;
    };

    /// An unreadable input or a dead letter, with the hashes of its value and of its ID. A missing one is 0.
    struct HashedRecord {
        RecordPlace place;
        std::uint64_t value = 0, id = 0;
    };

    std::uint16_t listing_destination() const {
        return static_cast<std::uint16_t>(application_.output_topics.size());
    }
    std::vector<std::string> dead_letter_ids(const RecordContent& content) const;
    base::Result<void, Text> add_listed_input(std::string_view id);
    void excuse_deleted_keys();
    void mark_earlier_rows();
    Violations dropped_records() const;
    std::int64_t inputs_with_stale_rows() const;
    Text mismatch_of(const Comparison& comparison) const;
    void remove_input_places(Violations& violations) const;

    const ApplicationSpec application_;
    const std::string output_field_name_;
    const RecordField input_field_, output_field_;
    Ledger ledger_;

    bool has_plain_ids_ = true;
    std::string input_example_, output_example_;
    std::deque<std::string> listed_inputs_; ///< By LedgerInput::offset.
    std::unordered_map<std::uint64_t, Occurrences> occurrences_;
    std::vector<std::uint64_t> earlier_rows_; ///< The sorted IDs of the listed outputs at the last advance().
    std::vector<std::uint64_t> stale_rows_;   ///< The same before the first input.

    std::unordered_set<std::int64_t>
        earlier_unreadable_ms_; ///< The timestamps of those of earlier scenarios.

    // These are about the current scenario.
    std::int64_t unknown_ = 0, deleted_ = 0, without_id_ = 0;
    /// The offsets of tombstones, by key and partition.
    std::map<std::pair<std::uint64_t, std::int32_t>, std::int64_t> tombstones_;
    std::vector<HashedRecord> unreadable_, dead_letters_;
    std::unordered_set<std::uint64_t> values_without_id_; ///< Filled only if there is a dead letter topic.
};

void IdTally::add_input(const serde::RecordFields& record, InputKind kind) {
    using Role = LedgerInput::Role;
    const RecordContent content(record);
    LedgerInput input{.key = hash_of_payload(record.key),
                      .offset = record.offset,
                      .timestamp_ms = record.timestamp_ms,
                      .partition = record.partition,
                      .items = static_cast<std::uint16_t>(content.item_count())};

    if (kind != InputKind::regular || !record.value) input.role = Role::optional;
    if (kind == InputKind::aborted) input.role = Role::aborted;
    if (kind == InputKind::deleted) ++deleted_;

    const bool deletes_key = record.key && !record.value && kind != InputKind::aborted;
    if (deletes_key) tombstones_[{input.key, input.partition}] = input.offset;

    const std::vector<std::string> ids = content.values(input_field_);
    for (const std::string& id : ids) {
        input.id = hash_of_id(id);
        ledger_.inputs.push_back(input);
        if (input.role != Role::required) continue;

        has_plain_ids_ &= is_plain_id(id);
        input_example_ = id;
    }

    const bool lacks_id = ids.empty() && record.value;
    if (lacks_id && kind == InputKind::regular) ++without_id_;
    if (application_.dead_letter_topic.empty()) return;

    const std::uint64_t value = hash_of_payload(record.value);
    if (lacks_id) values_without_id_.insert(value);
    if (kind == InputKind::corrupt) {
        const RecordPlace place{ledger_.input_topic, record.partition, record.offset, record.timestamp_ms};
        unreadable_.push_back({place, value, input.id});
    }
}

std::vector<std::string> IdTally::dead_letter_ids(const RecordContent& content) const {
    std::vector<std::string> ids = content.values(input_field_);
    if (ids.empty()) ids = content.wrapped_values(input_field_);
    if (ids.empty() && output_field_.part == RecordField::Part::value) ids = content.values(output_field_);
    return ids;
}

void IdTally::add_output(const serde::RecordFields& record, std::uint16_t destination,
                         std::uint32_t producer) {
    const RecordContent content(record);
    const bool is_dead_letter = ledger_.destinations[destination].is_dead_letter;
    const auto ids = is_dead_letter ? dead_letter_ids(content) : content.values(output_field_);
    if (is_dead_letter) {
        dead_letters_.push_back({{.timestamp_ms = record.timestamp_ms},
                                 hash_of_payload(record.value),
                                 ids.empty() ? 0 : hash_of_id(ids.front())});
    }

    const Fingerprints prints = content.fingerprints();
    for (const std::string& id : ids) {
        const std::uint64_t hash = hash_of_id(id);
        ledger_.outputs.push_back({.id = hash,
                                   .offset = record.offset,
                                   .timestamp_ms = record.timestamp_ms,
                                   .key = static_cast<std::uint32_t>(hash_of_payload(record.key)),
                                   .exact = prints.exact,
                                   .stable = prints.stable,
                                   .producer = producer,
                                   .partition = record.partition,
                                   .destination = destination});

        if (!is_dead_letter) output_example_ = id;
        if (ledger_.source == Ledger::Source::outputs)
            ledger_.inputs.push_back({.id = hash, .timestamp_ms = record.timestamp_ms});
    }
}

void IdTally::start_listing(Listing listing) {
    if (listing == Listing::inputs) {
        for (auto& [id, occurrences] : occurrences_) occurrences.in_last_listing = 0;
        return;
    }
    std::erase_if(ledger_.outputs,
                  [this](const LedgerOutput& it) { return it.destination == listing_destination(); });
}

base::Result<void, Text> IdTally::add_line(Listing listing, std::string_view line) {
    if (line.size() > 2 && line.starts_with('"') && line.ends_with('"'))
        line = line.substr(1, line.size() - 2);
    if (has_plain_ids_ && !is_plain_id(line))
        return Text("Each line must be one ID, but one is: %1", line.substr(0, 200));
    if (listing == Listing::inputs) return add_listed_input(line);

    ledger_.outputs.push_back({.id = hash_of_id(line), .destination = listing_destination()});
    output_example_ = line;
    return {};
}

base::Result<void, Text> IdTally::add_listed_input(std::string_view id) {
    // A heading or a message would count as a lost record.
    if (!input_example_.empty() && whole_number(id).has_value() != whole_number(input_example_).has_value() &&
        id.size() != input_example_.size())
        return Text("Each line must be one ID, but %1 and %2 are not of one kind.", input_example_, id);
    input_example_ = id;

    Occurrences& occurrences = occurrences_[hash_of_id(id)];
    if (++occurrences.in_last_listing <= occurrences.added) return {};

    ++occurrences.added;
    ledger_.inputs.push_back({.id = hash_of_id(id), .offset = std::ssize(listed_inputs_)});
    listed_inputs_.emplace_back(id);
    return {};
}

/// A tombstone may rightly delete the rows of its key.
void IdTally::excuse_deleted_keys() {
    for (LedgerInput& input : ledger_.inputs) {
        const auto tombstone = tombstones_.find({input.key, input.partition});
        if (tombstone == tombstones_.end() || tombstone->second < input.offset) continue;
        if (input.role == LedgerInput::Role::required) input.role = LedgerInput::Role::optional;
    }
}

/// Otherwise each later scenario would report the same duplicates.
void IdTally::mark_earlier_rows() {
    std::ranges::sort(ledger_.outputs, {}, &LedgerOutput::id);

    auto earlier = earlier_rows_.begin();
    for (LedgerOutput& output : ledger_.outputs) {
        if (output.destination != listing_destination()) continue;
        earlier = std::lower_bound(earlier, earlier_rows_.end(), output.id);
        output.is_new = earlier == earlier_rows_.end() || *earlier != output.id;
        if (!output.is_new) ++earlier;
    }
}

/// A dead letter has the value or the ID of its input. One that has those of no input is an envelope, and can
/// stand for any earlier input. Newer inputs are matched first, because they have fewer candidates.
/// A timestamp before that of all these inputs is an event time, and says nothing about the order,
/// unless it is that of an earlier scenario's input.
Violations IdTally::dropped_records() const {
    if (unreadable_.empty()) return {};

    std::unordered_set<std::uint64_t> input_ids;
    for (const LedgerInput& input : ledger_.inputs) input_ids.insert(input.id);

    std::vector<HashedRecord> inputs = unreadable_, unmatched = dead_letters_;
    std::ranges::sort(inputs, std::greater(), [](const HashedRecord& it) { return it.place.timestamp_ms; });

    const std::int64_t first_ms = inputs.back().place.timestamp_ms;
    ViolationSampler dropped;
    for (const HashedRecord& input : inputs) {
        const auto letter = std::ranges::find_if(unmatched, [&](const HashedRecord& it) {
            const bool is_envelope = !input_ids.contains(it.id) && !values_without_id_.contains(it.value);
            const bool is_its_own = it.value == input.value || (it.id != 0 && it.id == input.id);
            if (it.place.timestamp_ms < first_ms)
                return is_its_own && !earlier_unreadable_ms_.contains(it.place.timestamp_ms);
            return it.place.timestamp_ms >= input.place.timestamp_ms && (is_envelope || is_its_own);
        });

        if (letter == unmatched.end())
            dropped.add({input.place});
        else
            unmatched.erase(letter);
    }
    return dropped.result();
}

std::int64_t IdTally::inputs_with_stale_rows() const {
    return std::ranges::count_if(ledger_.inputs, [this](const LedgerInput& it) {
        return it.is_new && std::ranges::binary_search(stale_rows_, it.id);
    });
}

Text IdTally::mismatch_of(const Comparison& comparison) const {
    if (ledger_.source == Ledger::Source::outputs) return {};

    // The warm-up alone says nothing about the faults.
    const bool has_later_input = std::ranges::any_of(ledger_.inputs, [](const LedgerInput& it) {
        return it.is_new && !it.is_warm_up && it.role == LedgerInput::Role::required;
    });
    const std::int64_t inputs = has_later_input ? comparison.findings.inputs + comparison.repeated_inputs : 0;

    if (inputs == 0 && ledger_.source == Ledger::Source::listing)
        return Text("The command %1 listed no new ID.", application_.list_inputs);
    if (inputs == 0 && !application_.where.empty()) {
        return Text("No new record matches %1 and has the field %2. Correct --where or --id-field.",
                    application_.where, application_.id_field);
    }
    if (inputs == 0) {
        return Text(
            "No new record of %1 has the field %2. Name the field that identifies a record with --id-field.",
            application_.input_topic, application_.id_field);
    }

    const std::int64_t tolerated = std::max<std::int64_t>(3, inputs / 50);
    if (inputs_with_stale_rows() > tolerated) {
        return Text("The command %1 listed the IDs of new inputs before the run, which could hide a loss. "
                    "Delete the old rows first.",
                    application_.list_outputs);
    }
    if (comparison.repeated_inputs > tolerated) {
        return Text("%1 of %2 inputs repeat the %3 of another, which could hide a loss. Name a unique field "
                    "with --id-field.",
                    comparison.repeated_inputs, inputs, application_.id_field);
    }

    if (comparison.has_match) return {};
    if (application_.output_topics.empty() && output_example_.empty())
        return Text("The command %1 listed no new ID.", application_.list_outputs);
    if (application_.output_topics.empty()) {
        return Text("The command %1 listed no ID of an input, such as %2. Its last line is: %3",
                    application_.list_outputs, input_example_, output_example_);
    }
    if (output_example_.empty()) {
        return Text("No new record of %1 has the field %2. Name the field that identifies a record with "
                    "--id-field or --output-id-field.",
                    application_.output_topics.front(), output_field_name_);
    }
    return Text("No output has the ID of an input. An input has %1, and an output has %2. Correct --id-field "
                "or --output-id-field.",
                input_example_.substr(0, 200), output_example_.substr(0, 200));
}

void IdTally::remove_input_places(Violations& violations) const {
    if (ledger_.source == Ledger::Source::listing && !violations.samples.empty()) {
        Violation& first = violations.samples.front();
        first.description = Text("ID: %1", listed_inputs_[static_cast<std::size_t>(first.input->offset)]);
    }
    for (Violation& sample : violations.samples) sample.input.reset();
}

Findings IdTally::compare(const std::vector<Destination>& destinations) {
    ledger_.destinations = destinations;
    if (!application_.list_outputs.empty()) {
        excuse_deleted_keys();
        mark_earlier_rows();
    }

    const Comparison comparison = compare_ledger(ledger_);
    Findings found = comparison.findings;
    found.excused += unknown_ + deleted_;
    found.deleted_on_purpose = deleted_;
    found.dropped = dropped_records();
    found.mismatch = mismatch_of(comparison);

    if (found.excused > 0) {
        found.not_covered.push_back(Text::plural(
            found.excused, "%n input was not compared, because records were deleted or compacted.",
            "%n inputs were not compared, because records were deleted or compacted."));
    }
    if (comparison.repeated_inputs > 0)
        found.not_covered.push_back(Text("A few inputs share an ID, so the loss of one would not show."));
    if (inputs_with_stale_rows() > 0) {
        found.not_covered.push_back(
            Text("A few inputs had a row before the run, so the loss of one would not show."));
    }
    if (without_id_ > 0) {
        found.not_covered.push_back(
            Text::plural(without_id_, "%n input lacks the field %1, and was not compared.",
                         "%n inputs lack the field %1, and were not compared.", application_.id_field));
    }
    if (ledger_.source != Ledger::Source::topic)
        for (Violations* violations : found.all_violations()) remove_input_places(*violations);
    return found;
}

void IdTally::advance(bool) {
    earlier_rows_.clear();
    for (LedgerInput& input : ledger_.inputs) input.is_new = false;
    for (LedgerOutput& output : ledger_.outputs) {
        output.is_new = false;
        if (ledger_.destinations[output.destination].topic.empty()) earlier_rows_.push_back(output.id);
    }
    std::ranges::sort(earlier_rows_);
    if (ledger_.inputs.empty()) stale_rows_ = earlier_rows_;

    unknown_ = deleted_ = without_id_ = 0;
    tombstones_.clear();
    for (const HashedRecord& input : unreadable_) earlier_unreadable_ms_.insert(input.place.timestamp_ms);
    unreadable_.clear();
    dead_letters_.clear();
    values_without_id_.clear();
}

} // namespace

std::vector<Destination> destinations_of(const ApplicationSpec& application) {
    std::vector<Destination> all;
    for (const std::string& topic : application.output_topics) all.push_back({topic});
    if (!application.list_outputs.empty()) all.emplace_back();
    if (!application.dead_letter_topic.empty()) all.push_back({application.dead_letter_topic, true});
    return all;
}

std::unique_ptr<Tally> make_id_tally(const ApplicationSpec& application) {
    return std::make_unique<IdTally>(application);
}

} // namespace scenarios
