#pragma once
// Everything that was observed during one scenario. Times are seconds since it began, and an instance is an
// index from 0. Values; any thread. Source: decision 0177.

#include "api/events/client_activity.h"
#include "api/events/group_events.h"
#include "api/events/security_events.h"
#include "features/scenarios/api/result.h"
#include "features/scenarios/api/scenario.h"
#include "features/scenarios/audit/comparison/findings.h"

#include <set>

namespace scenarios {

struct Period {
    double start = 0, end = 0;

    double length() const { return end - start; }
    bool contains(double time) const { return start <= time && time <= end; }
    bool overlaps(const Period& other) const { return start <= other.end && other.start <= end; }
};

struct History {
    /// A request of the application, with its times on the history's clock.
    struct Request : api::activity::Entry {
        std::optional<int> instance{}; ///< Unset if the runner did not start its process.
    };

    struct InstanceEvent {
        enum class Kind {
            started,
            killed,     ///< By the scenario, also after an ignored SIGTERM.
            terminated, ///< The scenario sent SIGTERM.
            stopped,    ///< It ended after SIGTERM, or the scenario gave up on an extra instance.
            frozen,
            thawed,
            exited, ///< It ended by itself.
        };
        double time = 0;
        int instance = 0;
        Kind kind = Kind::started;
        std::optional<CrashStep::Moment> moment{}; ///< For a kill that hit its aim.
        Text how{};                                ///< For `exited`, such as "exited with code 1".
        std::string last_output{};                 ///< For `exited`.
    };

    /// A fault of the cluster. A broker that is down for a rolling restart is `node_stopped`.
    struct Fault {
        api::FaultRow fault{};
        double start = 0;
        std::optional<double> end{};
    };

    /// Something else that the scenario did to the application.
    struct Intervention {
        enum class Kind {
            held_requests, ///< A breakpoint.
            forced_rebalance,
            quota,
            expired_credentials,
            added_partitions,
            deleted_records,
        };
        Kind kind = Kind::held_requests;
        Period period{};
        std::int32_t partition = 0; ///< For `added_partitions`.
    };

    /// An unusual record in the input.
    struct BadRecord {
        double time = 0; ///< Just before it was written.
        BadRecordStep::Kind kind = BadRecordStep::Kind::corrupt;
        std::int32_t partition = 0;
        std::int64_t offset = 0;
    };

    struct Rebalance {
        double time = 0; ///< When the rebalance ended.
        api::GroupRebalanced event{};
    };

    struct Denial {
        double time = 0;
        api::AccessRefused event{};
    };

    /// Records that a replica dropped, as in api::RecordLoss.
    struct Loss {
        double time = 0;
        std::string topic{};
        std::int32_t partition = 0;
        std::int64_t committed = 0, uncommitted = 0;
    };

    struct Topic {
        std::int32_t replication_factor = 0, min_insync_replicas = 0;
        bool unclean_leader_election = false;
    };

    /// A wait for the application to process records.
    struct Wait {
        Text step{};
        Period period{};
        bool timed_out = false;
        bool is_connected = true, is_throttled = false; ///< The state when the wait ended.
        /// After a timeout: an instance that was running but no longer working, while another one was.
        std::optional<int> stopped_instance{};
    };

    /// The final wait for the application's groups to commit all input.
    struct Recovery {
        Period period{};
        std::int64_t lag = 0;      ///< The lag when the wait ended.
        bool is_advancing = false; ///< The lag was still falling.
    };

    struct CommandCheck {
        Text name{};
        State state = State::skipped;
        Text detail{};
    };

    // The options of the run.
    ApplicationSpec application;
    Checks checks;
    bool has_command = false;

    // What the cluster saw.
    std::vector<Request> requests;
    std::vector<Fault> faults;
    std::vector<Rebalance> rebalances;       ///< Those of other applications' groups are ignored.
    std::set<std::string> earlier_assignors; ///< Those of its groups in the run's earlier scenarios.
    std::vector<Denial> denials;             ///< The denials of clients that may be the application's.
    std::vector<Loss> losses;
    std::map<std::string, Topic> topics;
    std::vector<Sample> samples;
    std::string other_writer; ///< The ID of another application's client that wrote to an output topic.
    std::vector<Period> gaps; ///< Requests or events of these periods may be missing.

    // What the runner did and found.
    Period steps; ///< From the first step until the input stopped.
    double end = 0;
    std::vector<InstanceEvent> instances; ///< In the order of time. An instance may run from the start.
    std::vector<Intervention> interventions;
    std::vector<BadRecord> bad_records;
    std::vector<Wait> waits;
    std::optional<Recovery> recovery; ///< Unset if the application commits no offsets to Kafka.
    std::optional<Findings> findings; ///< Unset if no records were compared.
    std::vector<CommandCheck> commands;
    std::vector<Text> not_covered;
    Text incomplete; ///< Why the run ended early. Then a check can fail, but none can pass.
};

} // namespace scenarios
