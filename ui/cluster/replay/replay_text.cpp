#include "ui/cluster/replay/replay_text.h"

#include "ui/core/bridge/internal_items.h"

#include <QCoreApplication>
#include <QStringList>

namespace ui {
namespace {

class ReplayText {
    Q_DECLARE_TR_FUNCTIONS(ui::ReplayText)
    using Kind = ReplayStep::Kind;

public:
    ReplayText(const ReplayStep& step, bool isExternal)
        : step_(step), isExternal_(isExternal), brokerCount_(static_cast<int>(step.brokers.size())) {}

    QString sentence() const {
        switch (step_.kind) {
        case Kind::brokerState:
            return brokerStateSentence();
        case Kind::failover:
            return failoverSentence();
        case Kind::elections:
            return withReason(effects(), electionReason());
        case Kind::isrShrank:
            return isrShrankSentence();
        case Kind::isrGrew:
            return tr("%1 caught up and joined the ISR of %n partition(s)", nullptr, step_.partitions)
                .arg(brokers());
        case Kind::gap:
            return tr("More happened than could be recorded, so only the result is shown");
        case Kind::other:
            if (!isExplained()) return eventMessage(step_.event);
            return tr("%1, so the quorum elected controller %2")
                .arg(faults())
                .arg(first<api::ControllerElected>().controller);
        default:
            return step_.events == 1 ? eventMessage(step_.event) : mergedSentence();
        }
    }

    QString label() const {
        switch (step_.kind) {
        case Kind::brokerState:
            return brokerState();
        case Kind::failover:
        case Kind::elections:
        case Kind::isrShrank:
            if (step_.leaderless > 0) return tr("%n partition(s) offline", nullptr, step_.leaderless);
            return step_.elected > 0 ? tr("%n election(s)", nullptr, step_.elected) : effects();
        case Kind::isrGrew:
            return tr("%1 caught up").arg(brokers());
        case Kind::recordsLost:
            return tr("Records lost");
        case Kind::gap:
            return tr("Events missing");
        case Kind::other:
            return std::holds_alternative<api::ControllerElected>(step_.event.body) ? tr("New controller")
                                                                                    : sentence();
        case Kind::faultLifted:
            return sentence();
        case Kind::rebalance:
            return step_.events > 1
                       ? tr("%n rebalance(s)", nullptr, step_.events)
                       : tr("Rebalance of %1").arg(readableName(first<api::GroupRebalanced>().group));
        default:
            return mergedSentence();
        }
    }

private:
    template <class Body>
    const Body& first() const {
        return std::get<Body>(step_.event.body);
    }

    /// The subject of a sentence.
    QString brokers() const {
        constexpr int max_listed = 4;
        if (brokerCount_ > max_listed) return tr("%n broker(s)", nullptr, brokerCount_);

        const QString ids = brokerList({step_.brokers.begin(), step_.brokers.end()});
        return brokerCount_ == 1 ? tr("Broker %1").arg(ids) : tr("Brokers %1").arg(ids);
    }

    bool isExplained() const { return !step_.faults.empty() && !step_.hasOtherCause; }

    QString faults() const {
        const api::FaultRow& oldest = step_.faults.begin()->second;
        const int count = static_cast<int>(step_.faults.size());
        if (count == 1) return faultMessage(oldest);

        const auto areAll = [&](api::FaultKind kind) {
            return std::ranges::all_of(step_.faults, [&](const auto& it) { return it.second.kind == kind; });
        };
        if (areAll(api::FaultKind::power_lost)) return tr("%n node(s) lost power", nullptr, count);
        if (areAll(api::FaultKind::node_killed)) return tr("%n node(s) were killed", nullptr, count);
        return tr("%1 (and %n more fault(s))", nullptr, count - 1).arg(faultMessage(oldest));
    }

    QString effects() const {
        QStringList parts;
        if (step_.leaderless > 0) parts << tr("%n partition(s) went offline", nullptr, step_.leaderless);
        if (step_.elected > 0) parts << tr("%n partition(s) got a new leader", nullptr, step_.elected);
        if (step_.partitions > 0) parts << tr("%n ISR(s) shrank", nullptr, step_.partitions);

        const QString last = parts.takeLast();
        return parts.isEmpty() ? last : tr("%1 and %2").arg(parts.join(QStringLiteral(", ")), last);
    }

    QString brokerState() const {
        switch (first<api::BrokerStateChanged>().state) {
        case api::NodeState::offline:
            return tr("%1 went offline").arg(brokers());
        case api::NodeState::starting:
            return tr("%1 started").arg(brokers());
        case api::NodeState::fenced:
            return tr("%1 got fenced").arg(brokers());
        case api::NodeState::online:
            return tr("%1 came online").arg(brokers());
        case api::NodeState::stopping:
            return tr("%1 began to shut down").arg(brokers());
        }
        return {};
    }

    QString brokerStateSentence() const {
        const auto& event = first<api::BrokerStateChanged>();
        if (isExternal_ && event.state != api::NodeState::online)
            return withReason(brokerState(), tr("Kafka does not report why"));

        const bool hasReason = brokerCount_ == 1 && event.state != api::NodeState::stopping;
        const QString reason = hasReason ? reasonText(event.reason, event.session_ms) : QString();
        if (event.state != api::NodeState::fenced || !isExplained()) return withReason(brokerState(), reason);

        if (brokerCount_ > 1)
            return tr("%1, so the controller fenced %n broker(s)", nullptr, brokerCount_).arg(faults());
        if (step_.faults.begin()->second.node)
            return withReason(tr("%1, so the controller fenced the broker").arg(faults()), reason);
        return withReason(tr("%1, so the controller fenced broker %2").arg(faults()).arg(event.broker),
                          reason);
    }

    QString failoverSentence() const {
        if (brokerCount_ == 0) return effects();
        if (isExternal_) return tr("%1 left the cluster, and %2").arg(brokers(), effects());

        const QString cause = step_.isShutdown ? tr("%1 began to shut down").arg(brokers())
                              : isExplained()  ? faults()
                                               : tr("%1 got fenced").arg(brokers());
        return tr("%1, so %2").arg(cause, effects());
    }

    QString electionReason() const {
        using Reason = api::LeaderChangeReason;
        const Reason reason = first<api::LeaderChanged>().reason;
        if (!isExternal_) return reasonText(reason);

        if (reason == Reason::preferred_election) return tr("the preferred replica leads again");
        return reason == Reason::broker_returned ? tr("there was none before")
                                                 : tr("Kafka does not report why");
    }

    QString isrShrankSentence() const {
        if (isExplained()) return tr("%1, so %2").arg(faults(), effects());

        const QString left =
            tr("%1 left the ISR of %n partition(s)", nullptr, step_.partitions).arg(brokers());
        return withReason(left, isExternal_ ? tr("Kafka does not report why")
                                            : reasonText(first<api::IsrChanged>().reason));
    }

    QString reassignments() const {
        switch (first<api::ReassignmentChanged>().step) {
        case api::ReassignmentStep::started:
            return tr("%n reassignment(s) started", nullptr, step_.partitions);
        case api::ReassignmentStep::completed:
            return tr("%n reassignment(s) completed", nullptr, step_.partitions);
        case api::ReassignmentStep::cancelled:
            return tr("%n reassignment(s) were cancelled", nullptr, step_.partitions);
        }
        return {};
    }

    QString mergedSentence() const {
        switch (step_.kind) {
        case Kind::fault:
            return faults();
        case Kind::faultLifted:
            return tr("%n fault(s) were undone", nullptr, step_.events);
        case Kind::brokersAdded:
            return tr("%1 joined the cluster").arg(brokers());
        case Kind::brokersRemoved:
            return tr("%n broker(s) were removed", nullptr, brokerCount_);
        case Kind::recordsLost:
            return tr("%n partition(s) lost acknowledged records, which the new leader did not have", nullptr,
                      step_.partitions);
        case Kind::reassignment:
            return reassignments();
        case Kind::rebalance:
            return tr("%1 (and %n more rebalance(s))", nullptr, step_.events - 1)
                .arg(eventMessage(step_.event));
        case Kind::topicsCreated:
            return tr("%n topic(s) were created", nullptr, step_.events);
        case Kind::topicsDeleted:
            return tr("%n topic(s) were deleted", nullptr, step_.events);
        default:
            return eventMessage(step_.event);
        }
    }

    const ReplayStep& step_;
    bool isExternal_;
    int brokerCount_;
};

} // namespace

QString replaySentence(const ReplayStep& step, bool isExternal) {
    return ReplayText(step, isExternal).sentence();
}

QString replayLabel(const ReplayStep& step) {
    return ReplayText(step, false).label();
}

EventSeverity replaySeverity(const ReplayStep& step) {
    if (step.leaderless > 0) return EventSeverity::bad;
    if (step.kind == ReplayStep::Kind::gap) return EventSeverity::warning;
    if (step.kind == ReplayStep::Kind::failover)
        return step.isShutdown ? EventSeverity::news : EventSeverity::warning;
    return severityOf(step.event);
}

} // namespace ui
