#pragma once
// Writes an application's input during all scenarios of a run. It has its own thread, and an idempotent
// producer for each partition, so that a failed broker delays only its own partitions. Call it from the
// session's thread. Source: decision 0177.

#include "api/session_client.h"
#include "features/scenarios/api/steps.h"
#include "features/scenarios/audit/comparison/findings.h"
#include "serde/templates/record_template.h"

namespace scenarios {

class FeedWriter;

/// The client.id of the feed. It is also the transactional.id of an aborted record.
inline constexpr const char* feed_client_id = "scenario-input";

struct FeedOptions {
    std::string topic{};
    std::string id_field = "$.order_id";
    std::int64_t rate = 100;                        ///< Records per second.
    std::string template_name{}, value_subject{};   ///< As in api::ProducerPlan.
    std::vector<serde::RecordTemplate> templates{}; ///< They hide those of the cluster.
    std::int64_t first_id = 1;                      ///< See Auditor::first_free_id().
};

class InputFeed {
public:
    /// The feed starts paused. It fails if the topic, the template or its schema is missing.
    /// `should_continue` is called during each wait, which fails if it returns false.
    static base::Result<std::unique_ptr<InputFeed>, Text>
    open(api::SessionClient& session, const FeedOptions& options, std::function<bool()> should_continue);
    /// Discards what is not yet sent.
    ~InputFeed();

    void resume();
    /// Returns when all records are acknowledged.
    base::Result<void, Text> pause(base::Duration limit = std::chrono::minutes(2));

    /// Writes `count` more records, in one batch for each partition, also while paused. It waits for their
    /// acknowledgement unless `limit` is zero. An added partition gets a share of the steady input after its
    /// first burst, and no key moves there.
    base::Result<void, Text> burst(std::int64_t count, std::optional<std::int32_t> partition = {},
                                   base::Duration limit = std::chrono::minutes(2));
    /// Derives the record from the topic's newest, so it also suits input from another source. The Auditor
    /// recognizes it by a header, and expects no output for it.
    base::Result<RecordPlace, Text> write_bad(BadRecordStep::Kind kind);

    /// Why a record was last given up, such as a missing ACL. Empty if none was.
    Text last_error() const;

private:
    InputFeed(api::SessionClient& session, const FeedOptions& options, std::function<bool()> should_continue);
    base::Result<void, Text> wait_for_acknowledgements(base::Duration limit);

    api::SessionClient& session_;
    std::string topic_;
    std::int64_t rate_;
    std::function<bool()> should_continue_;
    std::unique_ptr<FeedWriter> writer_;
};

} // namespace scenarios
