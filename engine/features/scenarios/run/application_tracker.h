#pragma once
// Sums up the application's requests over a series of scenarios: its progress, groups, members and
// transactions. Times are those of the journal. It does no I/O; use it from one thread.
// Source: decision 0173.

#include "features/scenarios/api/activity.h"
#include "features/scenarios/verdict/history.h"

#include <deque>

namespace scenarios {

/// Something that the application has done without an error.
enum class Progress {
    worked,     ///< It wrote an output topic, or without one read its input, or without one used any topic.
    fetched,    ///< It received records of its input, or without one of any topic.
    wrote,      ///< It wrote to any topic.
    committed,  ///< It advanced an offset. In a transaction, this counts when the transaction commits.
    transacted, ///< It committed a transaction.
    joined,     ///< It completed a rebalance.
    logged_in,
};

/// The application's reading of its input, or else any of its traffic.
struct MainTraffic {
    std::string client_id;
    double bytes_rate = 0; ///< Per second, over the last few seconds in which it had traffic.
};

/// Where no process can be identified, as in a container, all requests count for every instance.
class ApplicationTracker {
public:
    explicit ApplicationTracker(ApplicationSpec spec) : spec_(std::move(spec)) {}

    void add(const History::Request& request);
    void add_process(int instance, std::int32_t process);
    void forget_processes(int instance) { processes_.erase(instance); }
    /// Reports the topics that are assigned to the members of one of groups().
    void add_assignment(const std::string& group, const std::vector<std::string>& topics);

    /// When the request arrived. So one that a dead process left behind is older than its death.
    std::optional<double> last(Progress progress, std::optional<int> instance) const;
    std::vector<std::int32_t> processes(std::optional<int> instance) const;
    std::set<std::string> member_ids(int instance) const;
    std::set<std::string> static_member_ids(int instance) const {
        return ids_of(static_member_ids_, instance);
    }
    std::set<std::string> transactional_ids(int instance) const {
        return ids_of(transactional_ids_, instance);
    }
    const std::set<std::string>& client_ids() const { return client_ids_; }
    MainTraffic main_traffic() const;

    const std::set<std::string>& groups() const { return groups_; }
    /// The groups in which it reads the topic. With an input topic, no other one has any.
    std::set<std::string> groups_of(const std::string& topic) const;
    std::set<std::string> consumed_topics() const;
    const std::set<std::string>& written_topics() const { return written_topics_; }

    /// The instance's members or transactions are overdue unless they send a request after `time`. That
    /// includes those that are only learnt of later, from a request that was still under way.
    void expire_members(int instance, double time) { member_deadlines_[instance] = time; }
    void expire_transactions(int instance, double time) { transaction_deadlines_[instance] = time; }
    /// Calls `send` with the command that ends each overdue one, and forgets it if that returns true.
    /// Where no process can be identified, it first gives those of the living instances time for a request.
    void take_overdue(double now, const std::function<bool(api::Command)>& send);

private:
    using Owner = std::optional<int>; ///< An instance.
    using OwnedIds = std::set<std::pair<Owner, std::string>>;

    struct LastRequest {
        Owner owner{};
        double time = 0;
    };
    struct Member {
        LastRequest last{};
        std::int32_t epoch = -1;
    };
    struct Producer {
        LastRequest last{};
        api::ExpireTransaction expiry{};
    };

    // These get the actions that had no error.
    void observe(const History::Request& request, const api::activity::Fetch& fetch);
    void observe(const History::Request& request, const api::activity::Produce& produce);
    void observe(const History::Request& request, const api::activity::Commit& commit);
    void observe(const History::Request& request, const api::activity::OffsetFetch& fetched);
    void observe(const History::Request& request, const api::activity::Membership& membership);
    void observe(const History::Request& request, const api::activity::Transaction& transaction);
    void observe(const History::Request& request, const api::activity::Login& login);
    void observe(const History::Request&, const auto&) {}

    void note_progress(const History::Request& request, Progress progress);
    void note_traffic(const History::Request& request, std::int64_t bytes);
    Member& note_member(const History::Request& request, const std::string& group, const std::string& id);
    void note_producer(const History::Request& request, api::ExpireTransaction producer);

    bool belongs_to(Owner owner, int instance) const { return owner == instance || !knows_instances_; }
    bool is_overdue(const LastRequest& last, const std::map<int, double>& deadlines, double now) const;
    std::set<std::string> ids_of(const OwnedIds& ids, int instance) const;

    ApplicationSpec spec_;
    bool knows_instances_ = false;
    std::map<int, std::set<std::int32_t>> processes_;
    std::map<std::pair<Progress, Owner>, double> progress_;
    OwnedIds static_member_ids_, transactional_ids_;

    std::set<std::string> client_ids_, groups_, fetched_topics_, written_topics_;
    std::map<std::string, std::set<std::string>> groups_by_topic_;
    /// By group, topic and partition.
    std::map<std::tuple<std::string, std::string, std::int32_t>, std::int64_t> offsets_;
    std::set<std::int64_t> committing_producers_; ///< Their open transactions advance an offset.

    std::string main_client_;
    std::deque<std::pair<double, std::int64_t>> recent_bytes_; ///< Pairs of a time and a size.

    std::map<std::pair<std::string, std::string>, Member> members_; ///< By group and member ID.
    std::map<std::string, Producer> producers_;                     ///< By transactional ID.
    std::map<int, double> member_deadlines_, transaction_deadlines_;
};

} // namespace scenarios
