#include "features/scenarios/audit/auditor.h"

#include "features/scenarios/audit/comparison/record_content.h"
#include "features/scenarios/audit/comparison/tally.h"
#include "features/scenarios/audit/comparison/used_ids.h"
#include "features/scenarios/audit/topic_reader.h"
#include "serde/filter.h"

#include <algorithm>
#include <thread>

namespace scenarios {

struct Auditor::State {
    using Outcome = base::Result<void, Text>;

    /// How far a topic has been read.
    struct Cursor {
        PartitionOffsets next;
        std::size_t partitions = 0;
    };
    /// The regular inputs from `from` to `to` are of another kind.
    struct Exemption {
        InputKind kind = InputKind::regular;
        PartitionOffsets from{}, to{};
    };

    State(api::SessionClient& session, ApplicationSpec spec, Lister lister, std::function<bool()> condition)
        : application(std::move(spec)), list(std::move(lister)), should_continue(std::move(condition)),
          reader(session, should_continue), destinations(destinations_of(application)),
          tally(counts() ? make_count_tally(application) : make_id_tally(application)) {
        if (!application.where.empty())
            filter = std::get<serde::Filter>(serde::Filter::parse(application.where));
    }

    bool counts() const { return !application.count_field.empty(); }
    bool wait(base::Duration time) const;
    InputKind kind_of(const TopicReader::Record& record) const;
    Outcome note_earlier_runs();
    Outcome read_listing(Tally::Listing listing);
    Outcome read_input_topic(Exemption exemption);
    Outcome read_inputs(Exemption exemption);
    Outcome read_output_topics();
    base::Result<Findings, Text> compare();
    void describe(Findings& findings);
    void advance(bool is_settled);

    const ApplicationSpec application;
    Lister list;
    std::function<bool()> should_continue;
    TopicReader reader;
    std::vector<Destination> destinations;
    std::unique_ptr<Tally> tally;
    std::optional<serde::Filter> filter;

    UsedIds used_ids;
    std::map<std::string, Cursor> cursors; ///< By topic.
    bool is_open = false, has_begun = false;
    bool has_all_inputs = false;       ///< The current scenario's inputs have been read.
    bool has_open_transaction = false; ///< The last read of the output topics found one.
};

bool Auditor::State::wait(base::Duration time) const {
    const base::Instant end = std::chrono::steady_clock::now() + time;
    while (should_continue()) {
        if (std::chrono::steady_clock::now() >= end) return true;
        std::this_thread::sleep_for(std::chrono::milliseconds(50));
    }
    return false;
}

InputKind Auditor::State::kind_of(const TopicReader::Record& record) const {
    if (record.is_aborted) return InputKind::aborted;

    for (const auto& [name, value] : record.fields.headers) {
        if (name != bad_record_header) continue;

        const std::string_view kind = value ? base::as_text(*value) : "";
        return kind == "corrupt" || kind == "unknown-schema" ? InputKind::corrupt : InputKind::bad;
    }
    return filter && !filter->matches(record.fields) ? InputKind::filtered : InputKind::regular;
}

Auditor::State::Outcome Auditor::State::read_input_topic(Exemption exemption) {
    if (application.input_topic.empty()) return {};
    const bool is_compared =
        application.has_outputs() && application.list_inputs.empty() && (is_open || counts());
    const RecordField id_field = RecordField::parse(application.id_field);

    Cursor& cursor = cursors[application.input_topic];
    const auto progress =
        reader.read(application.input_topic, cursor.next, [&](const TopicReader::Record& it) {
            const serde::RecordFields& record = it.fields;
            if (!is_open)
                for (const std::string& id : RecordContent(record).values(id_field)) used_ids.add(id);
            if (!is_compared) return;

            const InputKind kind = kind_of(it);
            const bool is_exempt = record.offset >= exemption.from[record.partition] &&
                                   record.offset < exemption.to[record.partition];
            tally->add_input(record, kind == InputKind::regular && is_exempt ? exemption.kind : kind);
        });
    if (!progress) return progress.error();

    if (is_compared) tally->add_unknown_inputs(progress->deleted + progress->compacted);
    return {};
}

/// A command that fails quickly is repeated, because the application may have locked its database.
Auditor::State::Outcome Auditor::State::read_listing(Tally::Listing listing) {
    const std::string& command =
        listing == Tally::Listing::inputs ? application.list_inputs : application.list_outputs;
    if (command.empty()) return {};

    const base::Instant last_start = std::chrono::steady_clock::now() + std::chrono::seconds(2);
    for (;;) {
        tally->start_listing(listing);
        const Outcome listed =
            list(command, [&](std::string_view line) { return tally->add_line(listing, line); });
        if (listed || std::chrono::steady_clock::now() > last_start || !wait(std::chrono::milliseconds(400)))
            return listed;
    }
}

Auditor::State::Outcome Auditor::State::read_inputs(Exemption exemption) {
    if (!application.list_inputs.empty()) return read_listing(Tally::Listing::inputs);
    return read_input_topic(std::move(exemption));
}

Auditor::State::Outcome Auditor::State::read_output_topics() {
    has_open_transaction = false;
    for (std::size_t i = 0; i < destinations.size(); ++i) {
        Destination& destination = destinations[i];
        if (destination.topic.empty()) continue;

        Cursor& cursor = cursors[destination.topic];
        const auto progress = reader.read(destination.topic, cursor.next, [&](const TopicReader::Record& it) {
            if (!it.is_aborted) tally->add_output(it.fields, static_cast<std::uint16_t>(i), it.producer);
        });
        if (!progress) return progress.error();
        if (progress->deleted > 0 && has_begun) {
            return Text("Records of %1 were deleted before they could be compared. Raise its retention.",
                        destination.topic);
        }

        destination.compacted += progress->compacted;
        destination.has_new_partitions |= cursor.partitions > 0 && cursor.partitions != progress->partitions;
        cursor.partitions = progress->partitions;
        has_open_transaction |= progress->has_open_transaction;
    }
    return {};
}

Auditor::State::Outcome Auditor::State::note_earlier_runs() {
    if (const auto read = read_input_topic({}); !read) return read;

    // The command may fail, because the application has not yet created its table. It may not hang.
    if (!application.list_outputs.empty()) {
        const base::Instant deadline = std::chrono::steady_clock::now() + std::chrono::minutes(1);
        const Outcome listed = list(application.list_outputs, [this](std::string_view line) {
            used_ids.add(line);
            (void)tally->add_line(Tally::Listing::outputs, line); // The first comparison reports a bad line.
            return Outcome();
        });
        if (!listed && std::chrono::steady_clock::now() > deadline) return listed;
    }
    if (counts()) return read_output_topics();

    for (const Destination& destination : destinations) {
        if (destination.topic.empty()) continue;
        const auto ends = reader.end_offsets(destination.topic);
        if (!ends) return ends.error();
        cursors[destination.topic].next = *ends;
    }
    return {};
}

base::Result<Findings, Text> Auditor::State::compare() {
    Outcome read = std::exchange(has_all_inputs, true) ? Outcome() : read_inputs({});
    if (read) read = read_output_topics();
    if (read) read = read_listing(Tally::Listing::outputs);
    if (!read) return read.error();
    return tally->compare(destinations);
}

void Auditor::State::describe(Findings& findings) {
    for (Violations* violations : findings.all_violations()) {
        if (violations->samples.empty()) continue;
        Violation& first = violations->samples.front();

        std::optional<RecordPlace> shown = first.input;
        if (!first.outputs.empty() && violations != &findings.missing)
            shown = violations == &findings.reordered ? first.outputs.front() : first.outputs.back();
        if (shown) first.description = Text::join({first.description, reader.describe(*shown)}, "\n");
    }
}

void Auditor::State::advance(bool is_settled) {
    tally->advance(is_settled);
    destinations = destinations_of(application);
    has_all_inputs = false;
}

Auditor::Auditor(api::SessionClient& session, ApplicationSpec application, Lister list,
                 std::function<bool()> should_continue)
    : state_(std::make_unique<State>(session, std::move(application), std::move(list),
                                     std::move(should_continue))) {}

Auditor::~Auditor() = default;

base::Result<void, Text> Auditor::open() {
    if (const auto noted = state_->note_earlier_runs(); !noted) return noted;
    state_->advance(true);
    state_->is_open = true;
    return {};
}

std::int64_t Auditor::first_free_id(int job, int jobs) const {
    base::Rng rng = base::Rng::from_system(); // A repeated seed must not repeat the IDs.
    return state_->used_ids.first_free(job, jobs, rng);
}

base::Result<void, Text> Auditor::begin(const std::optional<PartitionOffsets>& first_compared) {
    const bool is_first = !std::exchange(state_->has_begun, true);
    const State::Exemption unread{.kind = InputKind::unread,
                                  .to = first_compared.value_or(PartitionOffsets())};

    auto read = state_->read_output_topics();
    if (read) read = state_->read_inputs(unread);
    if (read && !is_first) read = state_->read_listing(Tally::Listing::outputs);

    if (is_first) state_->tally->end_warm_up();
    if (!first_compared) state_->advance(false);
    return read;
}

base::Result<void, Text> Auditor::expect_deletion(const PartitionOffsets& committed,
                                                  const PartitionOffsets& end) {
    return state_->read_input_topic({InputKind::deleted, committed, end});
}

base::Result<Findings, Text> Auditor::compare() {
    auto found = state_->compare();
    if (found) state_->describe(*found);
    return found;
}

base::Result<Findings, Text> Auditor::await_outputs(base::Duration quiet, base::Duration limit) {
    // An open transaction hides later outputs until it times out, by default after a minute.
    constexpr int open_transaction_factor = 6;

    const base::Instant deadline = std::chrono::steady_clock::now() + limit;
    base::Instant improved_at;
    for (std::int64_t fewest = INT64_MAX;;) {
        const base::Instant now = std::chrono::steady_clock::now();
        auto found = state_->compare();
        if (!found) return found;

        const bool has_improved = found->awaited() < fewest;
        if (has_improved) improved_at = now;
        found->is_advancing = has_improved && fewest != INT64_MAX && now > deadline;
        fewest = std::min(fewest, found->awaited());

        const base::Duration idle_timeout =
            state_->has_open_transaction ? quiet * open_transaction_factor : quiet;
        if (found->is_complete() || found->inputs == 0 || found->is_advancing ||
            now >= improved_at + idle_timeout) {
            if (!found->mismatch.empty()) return found->mismatch;
            state_->describe(*found);
            return found;
        }
        if (!state_->wait(std::chrono::milliseconds(500)))
            return Text("The run ended before the records were compared.");
    }
}

void Auditor::advance() {
    state_->advance(state_->has_all_inputs);
}

base::Result<PartitionOffsets, Text> Auditor::end_offsets(const std::string& topic) {
    if (topic.empty()) return {};
    return state_->reader.end_offsets(topic);
}

base::Result<PartitionOffsets, Text> Auditor::record_ends(const std::string& topic) {
    if (topic.empty()) return {};
    return state_->reader.record_ends(topic);
}

} // namespace scenarios
