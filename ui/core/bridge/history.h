#pragma once
// A bounded history of one cluster: its events in order, including the saved ones, and enough row changes to
// reconstruct its state at any time in the last 30 minutes. UI thread.

#include "ui/core/bridge/session_bridge.h"

#include <deque>

namespace ui {

class History : public QObject {
    Q_OBJECT
public:
    static constexpr std::size_t max_events = 20'000;
    static constexpr qint64 keep_ms = 30 * 60'000;
    /// The maximum number of rows in all frames. Older frames are merged into the base snapshot.
    static constexpr std::size_t max_rows = 200'000;

    /// Returns the bridge's instance, which is created on first use and owned by the bridge.
    static History& of(SessionBridge& bridge);

    /// Oldest first. `firstNumber` is the sequence number of the first retained event.
    const std::deque<api::Event>& events() const { return events_; }
    quint64 firstNumber() const { return firstEventNumber_; }
    /// The number of events that the engine dropped because the window was too slow.
    quint64 dropped() const { return dropped_; }
    /// When the event with this sequence number was received. Pass it to at() to see the resulting state.
    qint64 receivedMs(quint64 number) const;
    /// Whether the event was replayed from before the cluster was opened. at() knows nothing about that time.
    bool isReplayed(quint64 number) const { return receivedMs(number) == 0; }
    /// Returns null if no leader change is known.
    const api::Event* lastLeaderChange(const api::PartitionKey& key) const;

    /// The time range that at() can reconstruct.
    std::pair<qint64, qint64> range() const { return {baseMs_, lastFrameMs_}; }
    /// The rows at `timeMs`: brokers, controllers, AZs, links, faults, and partition leaders and ISRs.
    api::RowStore at(qint64 timeMs) const;

signals:
    /// `count` events were appended. The oldest events may have been removed.
    void appended(int count);

private:
    struct Frame {
        qint64 timeMs = 0;
        std::optional<api::ClusterRow> cluster;
        std::vector<api::AzRow> azs;
        std::vector<api::BrokerRow> brokers;
        std::vector<api::ControllerRow> controllers;
        std::vector<api::LinkRow> links;
        std::vector<api::FaultRow> faults;
        bool faultsReplaced = false;
        std::vector<api::PartitionRow> partitions;
        std::vector<api::PartitionKey> gonePartitions;
        std::size_t rows() const;
    };

    explicit History(SessionBridge& bridge);
    void onEvents(const std::vector<api::Event>& events, quint64 dropped);
    void record();
    bool changed(Frame& frame) const;
    static void apply(const Frame& frame, api::RowStore& rows);
    void pruneOldFrames();

    SessionBridge& bridge_;
    qint64 drainTimeMs();
    std::deque<api::Event> events_;
    std::deque<qint64> receivedAt_; ///< The receive time of each event, or 0 if it was replayed.
    qint64 currentDrainMs_ = 0;     ///< The time of the drain being recorded, or 0.
    quint64 firstEventNumber_ = 0;
    quint64 dropped_ = 0;
    std::map<api::PartitionKey, api::Event> leaderChanges_;
    api::RowStore baseSnapshot_;     ///< The rows at baseMs_.
    api::RowStore lastRecordedRows_; ///< The rows of the newest frame.
    std::deque<Frame> frames_;
    std::vector<api::PartitionKey> pendingChangedKeys_, pendingRemovedKeys_;
    std::size_t recordedRows_ = 0;
    qint64 baseMs_ = 0;
    qint64 lastFrameMs_ = 0;
    QTimer timer_;
};

} // namespace ui
