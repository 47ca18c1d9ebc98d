#pragma once
// A bounded history of one cluster: its events in order, including the saved ones, and its states of the last
// 30 minutes for a Replay. Times are milliseconds since 1970. UI thread. Source: decision 0159.

#include "ui/core/bridge/history/recorded_logs.h"
#include "ui/core/bridge/history/replay_steps.h"
#include "ui/core/bridge/session_bridge.h"

#include <deque>
#include <memory>

namespace ui {

class RecordedClients;

class History : public QObject {
    Q_OBJECT
public:
    static constexpr std::size_t max_events = 20'000;
    static constexpr qint64 keep_ms = 30 * 60'000;
    /// With more row versions than this, the recording is shorter than keep_ms.
    static constexpr std::size_t max_versions = 250'000;

    /// Where an event is in the recording.
    struct EventPosition {
        Moment moment = 0;      ///< 0 if it happened before the cluster was opened.
        std::uint64_t step = 0; ///< The ID of its step, or 0.
    };
    /// The bytes produced per second, until the next sample. Unset if that is not known.
    struct Throughput {
        qint64 timeMs = 0;
        std::optional<double> bytesIn;
    };
    /// A time in which a fault was active. On an external cluster: in which a broker was down.
    struct FaultPeriod {
        qint64 fromMs = 0;
        std::optional<qint64> untilMs;
    };

    /// Returns the bridge's instance, which is created on first use and owned by the bridge.
    static History& of(SessionBridge& bridge);
    ~History() override;

    /// Oldest first. `firstNumber` is the sequence number of the first retained event.
    const std::deque<api::Event>& events() const { return events_; }
    quint64 firstNumber() const { return firstEventNumber_; }
    /// The number of events that the engine dropped because the window was too slow.
    quint64 dropped() const { return dropped_; }
    /// Empty if the event is no longer retained.
    EventPosition positionOf(quint64 number) const;
    /// Whether the session replayed the event from before the cluster was opened.
    bool isReplayed(quint64 number) const { return positionOf(number).moment == 0; }

    /// The recording reaches from start() to the present.
    Moment start() const { return checkpoints_.front().moment; }
    Moment present() const;
    /// Updates `past` to the rows at `moment`, or at the nearest recorded one.
    void seek(PastRows& past, Moment moment) const;
    const RecordedClients& clients() const { return *clients_; }
    const std::deque<ReplayStep>& steps() const { return steps_.all(); }
    const std::deque<Throughput>& throughput() const { return throughput_; }
    const std::deque<FaultPeriod>& faultPeriods() const { return faultPeriods_; }

    /// The logs of this topic are recorded even if it is not among the busiest.
    void setShownTopic(std::string topic) { shownTopic_ = std::move(topic); }

    /// If the wall clock was set back to `nowMs`, moves the recording back as far, because its moments are
    /// times of day. It runs before anything is recorded.
    void followClock(qint64 nowMs);

signals:
    void shifted();
    /// `count` events were appended. The oldest events may have been removed.
    void appended(int count);

private:
    /// A moment at which the recording can be cut off.
    struct Checkpoint {
        Moment moment = 0;
        std::size_t versions = 0; ///< RecordedRows::added() at that moment.
    };
    /// The rows that the current drain or its events have touched.
    struct Touched {
        bool topics = false;
        bool allPartitions = false;
        std::vector<api::PartitionKey> partitions;
    };

    explicit History(SessionBridge& bridge);
    Moment nextMoment(qint64 timeMs);
    void touch(const std::vector<api::PartitionKey>& keys);
    void onEvents(const std::vector<api::Event>& events, quint64 dropped);
    EventPosition record(const api::Event& event);
    void keep(const api::Event& event, const EventPosition& position);
    void onDrained();
    void recordTouchedRows();
    void recordFaultPeriod(bool isFaulty);
    void sample();
    void prune();

    SessionBridge& bridge_;
    const qint64 openedMs_;

    std::deque<api::Event> events_;
    std::deque<EventPosition> positions_; ///< One for each event.
    quint64 firstEventNumber_ = 0;
    quint64 dropped_ = 0;

    RecordedRows rows_;
    RecordedLogs logs_;
    std::unique_ptr<RecordedClients> clients_;
    std::string shownTopic_;
    ReplaySteps steps_;
    std::deque<Throughput> throughput_;
    std::deque<FaultPeriod> faultPeriods_;
    std::deque<Checkpoint> checkpoints_; ///< Never empty.
    Moment latest_ = 0;                  ///< Everything that is recorded later has a later moment.
    Touched touched_;
    std::vector<api::Event> earlyEvents_; ///< New topics whose rows have not arrived yet.
    bool hasRows_ = false;
    QTimer sampleTimer_;
};

} // namespace ui
