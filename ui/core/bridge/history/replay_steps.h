#pragma once
// Merges a cluster's events into the steps of a replay: all elections after a kill are one step. UI thread.
// Source: decision 0159.

#include "ui/core/bridge/history/recorded_rows.h"

#include <deque>
#include <set>

namespace ui {

struct ReplayStep {
    enum class Kind {
        other, ///< One event that is never merged.
        fault,
        faultLifted,
        brokerState,
        brokersAdded,
        brokersRemoved,
        failover,  ///< Brokers that were fenced or shut down lost their leaderships and left their ISRs.
        elections, ///< For any other reason.
        isrShrank,
        isrGrew,
        recordsLost,
        reassignment,
        topicsCreated,
        topicsDeleted,
        rebalance,
        gap, ///< Events were dropped.
    };

    std::uint64_t id = 0;
    Kind kind = Kind::other;
    Moment first = 0;
    Moment last = 0;  ///< The recorded state at this moment is the one that the step describes.
    api::Event event; ///< The first one.
    int events = 0;
    /// Distinct partitions. Like the canvas, they leave out the topics that were hidden at the time.
    int elected = 0, leaderless = 0, partitions = 0;
    std::set<std::int32_t> brokers; ///< Those that failed, changed their state, or joined or left an ISR.
    /// The faults that started or were lifted, or else those that explain the step.
    std::map<api::FaultKey, api::FaultRow> faults;
    bool hasOtherCause = false; ///< `faults` does not explain one of the brokers.
    bool isShutdown = false;    ///< A failover that the brokers requested.
};

class ReplaySteps {
public:
    static constexpr std::size_t max_steps = 2'000;

    /// Ordered by `last`.
    const std::deque<ReplayStep>& all() const { return steps_; }

    /// Adds an event that `rows` has just recorded. Returns the ID of its step, or 0 if it has none.
    std::uint64_t add(const api::Event& event, Moment moment, const RecordedRows& rows);
    void addGap(Moment moment);
    void forgetBefore(Moment moment);
    void shift(Moment by);

private:
    struct Classified;
    struct Classifier;

    /// A step's sentence stays true only as long as the cluster keeps moving in the same direction.
    enum class Trend { neutral, failing, recovering, intervention };
    /// What is needed while more events may join a step.
    struct OpenStep {
        std::uint64_t id = 0;
        Trend trend = Trend::neutral;
        std::set<api::PartitionKey> elected, leaderless, partitions;
    };

    void closeContradicted(const Classified& event);
    bool resume(const OpenStep& open, Moment moment);
    ReplayStep& begin(ReplayStep::Kind kind, Moment moment);
    static void count(const api::EventBody& event, OpenStep& open, ReplayStep& step);

    std::deque<ReplayStep> steps_;
    std::map<std::pair<ReplayStep::Kind, int>, OpenStep> open_; ///< By kind and Classified::variant.
    std::uint64_t lastId_ = 0;
};

} // namespace ui
