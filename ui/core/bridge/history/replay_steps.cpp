#include "ui/core/bridge/history/replay_steps.h"

#include "ui/core/bridge/internal_items.h"

namespace ui {
namespace {

/// A step ends after this long without one of its events, or when it is this old.
constexpr Moment max_step_pause = 1'000 * moments_per_ms;
constexpr Moment max_step_length = 10'000 * moments_per_ms;

std::vector<std::int32_t> brokersOnlyIn(std::vector<std::int32_t> brokers,
                                        const std::vector<std::int32_t>& other) {
    std::erase_if(brokers, [&](std::int32_t id) { return std::ranges::count(other, id) > 0; });
    return brokers;
}

bool isAboutHiddenTopic(const api::EventBody& event) {
    const auto isHidden = [](const auto& body) {
        if constexpr (requires { std::string_view(body.topic); })
            return isTopicHidden(body.topic);
        else
            return false;
    };
    return !std::holds_alternative<api::RecordsLost>(event) && std::visit(isHidden, event);
}

} // namespace

struct ReplaySteps::Classified {
    ReplayStep::Kind kind = ReplayStep::Kind::other;
    int variant = 0; ///< Only events of the same kind and variant are merged.
    Trend trend = Trend::neutral;
    std::vector<std::int32_t> brokers{};
    std::optional<api::FaultRow> fault{};
};

/// Returns nothing for an event that changes nothing on the canvas, or that another step describes.
struct ReplaySteps::Classifier {
    using Kind = ReplayStep::Kind;
    using Result = std::optional<Classified>;
    static constexpr int fenced = 0, shutdown = 1; ///< The variants of a failover.

    const RecordedRows& rows;

    template <class Other>
    Result operator()(const Other&) const {
        return std::nullopt;
    }

    Result operator()(const api::ClusterStateChanged& event) const {
        if (event.state == api::ClusterState::starting || event.state == api::ClusterState::stopping)
            return {};
        return Classified{Kind::other, 0, Trend::intervention};
    }

    Result operator()(const api::FaultStarted& event) const {
        return Classified{
            Kind::fault, static_cast<int>(event.fault.kind), Trend::intervention, {}, event.fault};
    }

    Result operator()(const api::FaultLifted& event) const {
        const api::FaultRow& fault = event.fault;
        const bool isOfBroker = fault.node && fault.node->kind == api::NodeKind::broker;
        if (isOfBroker && api::stops_node(fault.kind)) return {};
        return Classified{Kind::faultLifted, 0, Trend::intervention, {}, fault};
    }

    Result operator()(const api::BrokerStateChanged& event) const {
        using State = api::NodeState;
        const auto fault = rows.faultOf({api::NodeKind::broker, event.broker});
        if (event.state == State::offline && fault && api::stops_node(fault->kind)) return {};
        if (event.state == State::fenced && event.reason == api::StateReason::shutting_down) return {};

        const bool returns = event.state == State::starting || event.state == State::online;
        const Trend trend = returns ? Trend::recovering : Trend::failing;
        return Classified{Kind::brokerState, static_cast<int>(event.state), trend, {event.broker}};
    }

    Result operator()(const api::LeaderChanged& event) const {
        using Reason = api::LeaderChangeReason;
        if (event.reason == Reason::reassignment && event.to >= 0) return {};
        if (event.reason == Reason::broker_shutdown)
            return Classified{Kind::failover, shutdown, Trend::failing, {event.from}};
        if (event.reason == Reason::broker_fenced)
            return Classified{Kind::failover, fenced, Trend::failing, {event.from}};

        const Trend trend = event.reason == Reason::unknown ? Trend::neutral : Trend::recovering;
        return Classified{Kind::elections, static_cast<int>(event.reason), trend};
    }

    Result operator()(const api::IsrChanged& event) const {
        using Reason = api::IsrChangeReason;
        if (event.reason == Reason::reassignment || event.reason == Reason::unclean_election) return {};

        const std::vector<std::int32_t> left = brokersOnlyIn(event.before, event.after);
        if (left.empty())
            return Classified{Kind::isrGrew, 0, Trend::recovering, brokersOnlyIn(event.after, event.before)};
        if (event.reason == Reason::broker_shutdown)
            return Classified{Kind::failover, shutdown, Trend::failing, left};
        if (event.reason == Reason::broker_fenced)
            return Classified{Kind::failover, fenced, Trend::failing, left};
        return Classified{Kind::isrShrank, static_cast<int>(event.reason), Trend::failing, left};
    }

    Result operator()(const api::ReassignmentChanged& event) const {
        return Classified{Kind::reassignment, static_cast<int>(event.step)};
    }
    Result operator()(const api::BrokerAdded& event) const {
        return Classified{Kind::brokersAdded, 0, Trend::recovering, {event.broker}};
    }
    Result operator()(const api::BrokerRemoved& event) const {
        return Classified{Kind::brokersRemoved, 0, Trend::failing, {event.broker}};
    }
    Result operator()(const api::TopicCreated&) const { return Classified{Kind::topicsCreated}; }
    Result operator()(const api::TopicDeleted&) const {
        return Classified{Kind::topicsDeleted, 0, Trend::intervention};
    }
    Result operator()(const api::RecordsLost&) const { return Classified{Kind::recordsLost}; }
    Result operator()(const api::GroupRebalanced& event) const {
        return isGroupHidden(event.group) ? Result() : Classified{Kind::rebalance};
    }
    Result operator()(const api::PartitionsAdded&) const { return Classified(); }
    Result operator()(const api::ControllerElected&) const {
        return Classified{.fault = rows.faultOf({api::NodeKind::controller, rows.formerController()})};
    }
};

std::uint64_t ReplaySteps::add(const api::Event& event, Moment moment, const RecordedRows& rows) {
    // A start or a stop of the whole cluster is one step.
    if (!rows.isRunning() && !std::holds_alternative<api::ClusterStateChanged>(event.body)) return 0;

    const std::optional<Classified> classified = std::visit(Classifier{rows}, event.body);
    if (!classified) return 0;
    closeContradicted(*classified);

    OpenStep& open = open_[{classified->kind, classified->variant}];
    const bool continues = classified->kind != ReplayStep::Kind::other && resume(open, moment);
    if (isAboutHiddenTopic(event.body)) return 0;

    if (!continues) {
        begin(classified->kind, moment).event = event;
        open = {lastId_, classified->trend, {}, {}, {}};
    }

    ReplayStep& step = steps_.back();
    count(event.body, open, step);
    step.isShutdown = step.kind == ReplayStep::Kind::failover && classified->variant == Classifier::shutdown;
    if (classified->fault) step.faults[classified->fault->key] = *classified->fault;

    for (const std::int32_t broker : classified->brokers) {
        if (broker < 0 || !step.brokers.insert(broker).second || classified->trend != Trend::failing)
            continue;

        const auto cause = rows.faultOf({api::NodeKind::broker, broker});
        if (cause) step.faults[cause->key] = *cause;
        step.hasOtherCause |= !cause;
    }
    return step.id;
}

void ReplaySteps::closeContradicted(const Classified& event) {
    std::erase_if(open_, [&](const auto& entry) {
        if (entry.first == std::pair(event.kind, event.variant)) return false;

        const Trend trend = entry.second.trend;
        if (trend == Trend::intervention || event.trend == Trend::intervention) return true;
        return trend != event.trend && trend != Trend::neutral && event.trend != Trend::neutral;
    });
}

/// Makes the step the last one, and extends it to `moment`. Returns false if it is over.
bool ReplaySteps::resume(const OpenStep& open, Moment moment) {
    for (auto step = steps_.rbegin(); step != steps_.rend() && moment - step->last <= max_step_pause;
         ++step) {
        if (step->id != open.id) continue;
        if (moment - step->first > max_step_length) return false;

        step->last = moment;
        std::rotate(std::prev(step.base()), step.base(), steps_.end());
        return true;
    }
    return false;
}

ReplayStep& ReplaySteps::begin(ReplayStep::Kind kind, Moment moment) {
    if (steps_.size() == max_steps) steps_.pop_front();

    ReplayStep& step = steps_.emplace_back();
    step.id = ++lastId_;
    step.kind = kind;
    step.first = step.last = moment;
    return step;
}

void ReplaySteps::count(const api::EventBody& event, OpenStep& open, ReplayStep& step) {
    const auto addPartition = [&](const auto& body) {
        if constexpr (requires { api::PartitionKey{body.topic, body.partition}; })
            open.partitions.insert({body.topic, body.partition});
    };

    if (const auto* election = std::get_if<api::LeaderChanged>(&event)) {
        // Only a partition's last election counts.
        const api::PartitionKey key{election->topic, election->partition};
        (election->to < 0 ? open.elected : open.leaderless).erase(key);
        (election->to < 0 ? open.leaderless : open.elected).insert(key);
    } else {
        std::visit(addPartition, event);
    }

    ++step.events;
    step.elected = static_cast<int>(open.elected.size());
    step.leaderless = static_cast<int>(open.leaderless.size());
    step.partitions = static_cast<int>(open.partitions.size());
}

void ReplaySteps::addGap(Moment moment) {
    open_.clear();
    begin(ReplayStep::Kind::gap, moment);
}

void ReplaySteps::shift(Moment by) {
    for (ReplayStep& step : steps_) {
        step.first += by;
        step.last += by;
    }
}

void ReplaySteps::forgetBefore(Moment moment) {
    while (!steps_.empty() && steps_.front().last < moment) steps_.pop_front();
}

} // namespace ui
