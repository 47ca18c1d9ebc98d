#pragma once
// Reads an application's inputs and outputs from topics and listing commands, and compares them. One auditor
// serves all scenarios of a run. It blocks; use it from the session's thread while no fault is active. An
// error makes the run invalid. Source: decision 0177.
//
// The order of calls: open(), the warm-up, begin(), and for each scenario its steps, await_outputs() and
// advance().

#include "api/session_client.h"
#include "base/clock.h"
#include "features/scenarios/api/application.h"
#include "features/scenarios/audit/comparison/findings.h"

namespace scenarios {

class Auditor {
public:
    using LineSink = std::function<base::Result<void, Text>(std::string_view line)>;
    /// See CommandRunner::list().
    using Lister = std::function<base::Result<void, Text>(const std::string& command, const LineSink&)>;

    /// `should_continue` is called during long calls, which fail if it returns false.
    /// REQUIRES: the fields and the filter of `application` are valid.
    Auditor(api::SessionClient& session, ApplicationSpec application, Lister list,
            std::function<bool()> should_continue);
    ~Auditor();

    /// Notes what earlier runs have left. Call it before the application and the feed start.
    base::Result<void, Text> open();
    /// An ID above those that open() has seen. Each of the parallel `jobs`, from 0, has its own range.
    std::int64_t first_free_id(int job = 0, int jobs = 1) const;

    /// Ends a warm-up. Its inputs need outputs from the offsets `first_compared` on. Without these, none
    /// does, but a count includes them all.
    base::Result<void, Text> begin(const std::optional<PartitionOffsets>& first_compared = {});
    /// Call it before the inputs below `end` are deleted. Those below `committed` still need their outputs.
    /// Inputs that are deleted without this call are all excused.
    base::Result<void, Text> expect_deletion(const PartitionOffsets& committed, const PartitionOffsets& end);

    /// Compares what has arrived. The first call after begin() or advance() fixes the set of inputs.
    /// REQUIRES: the application has outputs. Without inputs, they are compared with each other.
    base::Result<Findings, Text> compare();
    /// Repeats compare() until the findings are complete, or have not improved for `quiet`, because outputs
    /// can follow their commits. An improvement after `limit` also ends it. A mismatch is an error.
    base::Result<Findings, Text> await_outputs(base::Duration quiet, base::Duration limit);
    /// Later findings leave out what has been compared.
    void advance();

    /// These two return nothing for an empty name.
    base::Result<PartitionOffsets, Text> end_offsets(const std::string& topic);
    /// The offsets after the last committed records. A consumer need not commit past a transaction marker.
    base::Result<PartitionOffsets, Text> record_ends(const std::string& topic);

private:
    struct State;
    std::unique_ptr<State> state_;
};

} // namespace scenarios
