#pragma once
// Follows a cluster through a series of scenarios. It builds the History of each from the brokers' journal,
// the rows and the events, reports what the application has done, and aims faults at it. Times are seconds
// since begin(). It blocks briefly; use it from the session's thread. Source: decision 0173.

#include "api/commands/wire_commands.h"
#include "features/scenarios/run/application_tracker.h"
#include "features/scenarios/run/cluster_tracker.h"

#include <functional>

namespace api {
class SessionClient;
}

namespace scenarios {

struct RecorderSetup {
    ApplicationSpec application{};
    /// The IDs of clients that are not the application's, unless their process is one of its instances.
    std::vector<std::string> other_clients{};
    /// The instance of a process. Empty without a command: load generators then count as the application.
    std::function<std::optional<int>(int)> instance_of{};
};

class HistoryRecorder {
public:
    using Offsets = std::map<std::int32_t, std::int64_t>; ///< By partition.

    /// `session` must receive rows, and outlive it. The recorder takes all its events.
    HistoryRecorder(api::SessionClient& session, RecorderSetup setup);
    /// Ends the journal and its breakpoints.
    ~HistoryRecorder();
    HistoryRecorder(const HistoryRecorder&) = delete;
    HistoryRecorder& operator=(const HistoryRecorder&) = delete;

    /// Starts an empty history at time 0. What it knows about the application's clients and groups stays.
    /// Call it before the application first starts, and before all other methods.
    base::Result<> begin();
    /// Updates the rows and the history, at most ten times a second unless `now` is set. Returns false if the
    /// cluster has stopped.
    bool poll(bool now = false);
    /// Polls, and completes the history for the verdict.
    void finish();

    double seconds() const;
    History& history() { return history_; }

    // ---- The application, as of the last poll. Without `instance`, all of it counts.

    /// When it last did so. The time is negative if that was in an earlier scenario.
    std::optional<double> last(Progress progress, std::optional<int> instance = {}) const;
    bool has_worked_since(double time, std::optional<int> instance = {}) const;
    /// The processes of the instance that have connected since it was last reported dead.
    std::vector<std::int32_t> processes(int instance) const { return application_.processes(instance); }
    /// The IDs that it has had in its groups. Some of those members may have left.
    std::set<std::string> member_ids(int instance) const { return application_.member_ids(instance); }
    /// Its group.instance.id and transactional.id values.
    std::set<std::string> static_member_ids(int instance) const {
        return application_.static_member_ids(instance);
    }
    std::set<std::string> transactional_ids(int instance) const {
        return application_.transactional_ids(instance);
    }
    MainTraffic main_traffic() const { return application_.main_traffic(); }
    /// Its connected clients. This asks the cluster.
    std::vector<api::Client> clients();

    /// The groups that it has joined or committed to.
    std::set<std::string> groups() const { return application_.groups(); }
    /// The topics that it has read in a group.
    std::set<std::string> consumed_topics() const { return application_.consumed_topics(); }
    std::set<std::string> written_topics() const { return application_.written_topics(); }
    /// The records before `ends` that its groups have not committed. A partition without a commit counts from
    /// its end at begin().
    std::int64_t lag(const std::string& topic, const Offsets& ends) const;
    /// The high watermarks in the rows, which are a moment old.
    Offsets ends_of(const std::string& topic) const;
    /// Describes a fault rule of this scenario that no request has triggered. Empty if there is none.
    std::string unused_rule() const;

    // ---- Breakpoints. They end by themselves after 15 seconds without a poll.

    struct Hit {
        std::int32_t process = 0;
        std::optional<int> instance{};
        double time = 0;
    };

    /// Without `processes`, it is for the whole application, but not for the cluster's other clients.
    base::Result<std::uint64_t> add_breakpoint(api::activity::Breakpoint breakpoint);
    /// Returns the breakpoint's first hit within milliseconds of it, or nothing after `limit`. It also polls.
    std::optional<Hit> wait_for_hit(std::uint64_t breakpoint, std::chrono::milliseconds limit);
    /// Removes the breakpoint. `disposition` is for the requests that hit it. In the same step, all other
    /// requests of `killed_instance` are discarded, also those that other breakpoints hold.
    base::Result<> release(std::uint64_t breakpoint, api::activity::Disposition disposition,
                           std::optional<int> killed_instance = {});

    // ---- Shortcuts for timeouts. While a coordinator is unavailable, later polls try again.

    /// Removes the members of a dead or frozen instance from their groups, as their session timeouts would.
    /// Call it before the instance starts again.
    void expire_members(int instance);
    /// Likewise, aborts its open transactions.
    void expire_transactions(int instance);
    /// Makes the members of the application's classic groups rejoin.
    base::Result<> rebalance_groups();
    /// Closes the application's connections, so that its clients log in and load their metadata again.
    base::Result<> disconnect_clients();

private:
    struct ArmedBreakpoint {
        std::optional<Hit> first_hit{};
        std::size_t intervention = 0; ///< Its index in the history, once it was hit.
    };

    base::Result<> start_journal();
    /// Polls, after waiting up to `wait` for a hit.
    void update(std::chrono::milliseconds wait);
    base::Result<> read_journal(std::chrono::milliseconds wait);
    std::optional<int> instance_of(std::int32_t process);
    bool is_application(const std::string& client_id) const;
    void record_request(api::activity::Entry entry);
    void record_hit(const api::activity::BreakpointHit& hit);
    void record_events();
    void record_gap();
    void record_rules();
    void record_topic_settings();
    void take_sample();
    void send_expiries();

    api::SessionClient& session_;
    RecorderSetup setup_;
    ApplicationTracker application_;
    std::uint64_t lease_ = 0;
    std::uint64_t events_dropped_ = 0;
    bool is_running_ = true;

    // begin() resets these.
    History history_;
    std::optional<ClusterTracker> cluster_;
    double origin_ = 0; ///< Time 0 on the journal's clock.
    double polled_at_ = 0, sampled_at_ = 0;
    std::size_t recorded_actions_ = 0;
    std::map<std::int32_t, std::optional<int>> instances_; ///< By process.
    std::map<std::uint64_t, ArmedBreakpoint> breakpoints_;
    std::map<api::FaultKey, api::RuleStatus> rules_;
};

} // namespace scenarios
