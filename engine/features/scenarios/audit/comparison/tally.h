#pragma once
// A tally takes the records and the listed lines of a run, and compares them. It does no I/O; one thread.

#include "base/result.h"
#include "features/scenarios/api/application.h"
#include "features/scenarios/audit/comparison/findings.h"
#include "features/scenarios/audit/comparison/ledger.h"
#include "serde/record_fields.h"

namespace scenarios {

enum class InputKind {
    regular,
    unread,   ///< The application started after it.
    filtered, ///< It does not match `where`.
    deleted,  ///< It may have been deleted before the application read it.
    bad,      ///< A scenario wrote it, and the application may skip it.
    corrupt,  ///< Like `bad`, but its value cannot be decoded, so it belongs in the dead letter topic.
    aborted,
};

/// The output topics, the listing and the dead letter topic, as far as the application has them.
std::vector<Destination> destinations_of(const ApplicationSpec& application);

class Tally {
public:
    virtual ~Tally() = default;

    /// Add each partition's records in order.
    virtual void add_input(const serde::RecordFields& record, InputKind kind) = 0;
    /// Inputs were deleted or compacted before they could be added.
    virtual void add_unknown_inputs(std::int64_t count) = 0;
    /// See LedgerOutput for the numbers.
    virtual void add_output(const serde::RecordFields& record, std::uint16_t destination,
                            std::uint32_t producer) = 0;

    /// Each listing is complete, so it repeats the lines of the last. An error says what is wrong with a
    /// line.
    enum class Listing { inputs, outputs };
    virtual void start_listing(Listing listing) = 0;
    virtual base::Result<void, Text> add_line(Listing listing, std::string_view line) = 0;

    /// The inputs so far came before the first fault.
    virtual void end_warm_up() {}
    /// The caller adds the contents of records to the descriptions.
    virtual Findings compare(const std::vector<Destination>& destinations) = 0;
    /// Later findings leave out what has been added. `is_settled` if no more outputs of it are expected.
    virtual void advance(bool is_settled) = 0;
};

/// Follows each input by its ID.
std::unique_ptr<Tally> make_id_tally(const ApplicationSpec& application);
/// Compares the last count of each key with the number of its inputs. It needs the topics from their start.
std::unique_ptr<Tally> make_count_tally(const ApplicationSpec& application);

} // namespace scenarios
