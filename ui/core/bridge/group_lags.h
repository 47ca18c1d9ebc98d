#pragma once
// The total lag and the commit rates of each consumer group over the last few minutes. They are computed from
// the rows that the brokers report, so an idle cluster costs nothing. UI thread.

#include "analysis/commit_rates.h"
#include "ui/core/bridge/lag_history.h"

#include <QString>

namespace ui {

class GroupLags : public QObject {
    Q_OBJECT
public:
    static constexpr qint64 window_ms = 180'000;
    static constexpr qint64 interval_ms = 2'000;
    using Line = std::deque<LagPoint>;

    /// Returns the bridge's instance, which is created on first use and owned by the bridge.
    static GroupLags& of(SessionBridge& bridge);

    /// The points, oldest first, or null for an unknown group. Call update() first to extend them to now.
    const Line* find(const std::string& group) const;
    /// Extends every series to now, at most once every two seconds.
    void update();
    /// The mean lag of the newer half minus that of the older half; nullopt if the series is too short.
    static std::optional<qint64> trend(const Line& line);
    api::CommitRates& commitRates() { return commitRates_; }

private:
    explicit GroupLags(SessionBridge& bridge);
    void updateSoon();
    void extend(Line& line, qint64 lag, qint64 nowMs) const;

    SessionBridge& bridge_;
    std::map<std::string, Line> seriesByGroup_;
    std::map<std::string, std::size_t> partitionCounts_; ///< The number of partitions in each group's series.
    /// The number of offline partitions that each group's series omits.
    std::map<std::string, std::ptrdiff_t> offlineCounts_;
    api::CommitRates commitRates_;
    qint64 lastUpdateMs_ = 0;
    QTimer timer_;
};

} // namespace ui
