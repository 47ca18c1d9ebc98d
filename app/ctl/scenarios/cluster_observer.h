#pragma once
// Follows a cluster during a scenario: finds the application among its clients, and records traffic, faults,
// rebalances and losses. It blocks briefly; use it from the session's thread.

#include "api/commands/traffic_commands.h"
#include "api/commands/wire_commands.h"
#include "app/ctl/blocking_session.h"
#include "app/ctl/scenarios/topic_reader.h"
#include "app/ctl/scenarios/verdict.h"

#include <set>

namespace ctl {

class ClusterObserver {
public:
    /// All arguments must outlive it. It adds to `evidence`, and to the samples and faults of `result`.
    ClusterObserver(BlockingSession& session, const ApplicationTopics& topics, ScenarioEvidence& evidence,
                    ScenarioResult& result);

    /// Updates the rows and the evidence, at most ten times a second unless `now` is set. Returns false if
    /// the cluster has stopped.
    bool poll(bool now = false);
    double seconds() const;

    /// Traffic is sampled, so a record of a former process can count for nearly this long.
    static constexpr std::chrono::milliseconds traffic_delay{3500};
    /// Whether the application writes its output, or else reads its input, or else uses any topic.
    bool is_working() const { return is_working_; }
    /// Like is_working(), but only records after `time` count.
    bool has_worked_since(double time) const {
        return is_working_ && std::chrono::duration<double>(polled_at_ - time) > traffic_delay;
    }
    /// Reports that the application has a new process, whose client IDs can differ.
    void on_restart() { restarted_at_ = seconds(); }
    /// The application's connected clients.
    std::vector<api::Client> clients();
    /// The application's reading of its input, or else any of its traffic.
    const api::TopicTraffic& main_traffic() const { return main_traffic_; }
    /// The topics that the application has read in a group.
    std::set<std::string> consumed_topics() const;
    /// The records before `ends` that its groups have not committed. A partition without a commit counts from
    /// its end at the start of the scenario.
    std::int64_t lag(const std::string& topic, const PartitionOffsets& ends);
    /// The high watermarks in the rows, which are a moment old.
    PartitionOffsets ends_of(const std::string& topic) const;
    /// Describes a fault rule of this scenario that no request has triggered. Empty if there is none.
    std::string unused_rule() const;

private:
    bool is_application(const std::string& client_id) const;
    void record_traffic(const api::TopicTraffic& traffic);
    void record_event(const api::Event& event);
    void expire_denial(const std::vector<api::TopicTraffic>& traffic);
    void record_faults();
    void record_losses();
    void take_sample();

    BlockingSession& session_;
    const ApplicationTopics& topics_;
    ScenarioEvidence& evidence_;
    ScenarioResult& result_;
    base::Instant start_ = std::chrono::steady_clock::now();
    api::RowStore rows_at_start_;
    double polled_at_ = -1, sampled_at_ = 0, denied_at_ = 0;
    bool is_working_ = false, has_worked_ = false, is_running_ = true;
    std::optional<double> restarted_at_;     ///< Unset once the new process works.
    std::set<std::string> denied_strangers_; ///< Client IDs whose denials are not the application's.
    std::vector<api::GroupOffset> offsets_at_denial_;
    api::TopicTraffic main_traffic_;
    std::map<std::string, std::set<std::string>> topics_by_group_;
    std::map<api::FaultKey, std::size_t> open_faults_; ///< Indexes in the result.
    std::map<api::FaultKey, api::RuleStatus> rules_;
};

} // namespace ctl
