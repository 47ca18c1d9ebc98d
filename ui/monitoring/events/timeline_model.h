#pragma once
// Table model of the events in a History and of the recorded changes. Similar events that occur together are
// merged into one row ("28 leaders moved 2 → 1, 3"). UI thread.

#include "ui/core/bridge/history.h"
#include "ui/core/changes/change_list.h"
#include "ui/core/models/event_text.h"

#include <QAbstractTableModel>
#include <QSortFilterProxyModel>
#include <map>
#include <set>

namespace ui {

enum class TimelineKind { faults, nodes, elections, isr, moves, groups, access, settings, changes };
inline constexpr int timelineKinds = 9;

TimelineKind kindOf(const api::Event& event);
/// The label of an event kind, such as "Faults", "Leaders" or "ISR".
QString displayName(TimelineKind kind);

/// One row: a single event, several similar ones, or a change.
struct TimelineGroup {
    static constexpr std::size_t max_objects = 50;
    quint64 first = 0; ///< The first event's number in History.
    quint64 last = 0;
    qint64 timeMs = 0; ///< The first event's time.
    qint64 lastMs = 0;
    int count = 0; ///< The number of events, or of distinct partitions for ISR changes.
    TimelineKind kind = TimelineKind::settings;
    api::Event event;                          ///< The first event.
    std::set<std::int32_t> to;                 ///< The new leaders.
    std::map<api::PartitionKey, int> isrSizes; ///< ISR sizes after the last change.
    std::map<int, int> partitionsBySize;       ///< Partition counts by ISR size.
    std::vector<api::PartitionKey> partitions; ///< At most max_objects.
    qint64 records = 0;                        ///< Records lost.
    std::optional<api::Change> change;         ///< If set, the row has no event.

    EventSeverity severity() const;
    QString message() const;
    /// The link text, such as "orders-3", "28 partitions" or "Broker 2". May be empty.
    QString object() const;
    /// Merges a similar event into this row.
    void add(const api::Event& event);

private:
    void addIsr(const api::IsrChanged& isr);
};

class TimelineModel : public QAbstractTableModel {
    Q_OBJECT
public:
    enum Column { time, what, object, columns };
    static constexpr std::size_t max_groups = 5'000;
    static constexpr qint64 merge_window_ms = 1'000; ///< Similar events within this interval are merged.
    static constexpr int kindRole = Qt::UserRole;
    static constexpr int severityRole = Qt::UserRole + 1;

    explicit TimelineModel(SessionBridge& bridge, QObject* parent = nullptr);

    const TimelineGroup& group(int row) const { return groups_[static_cast<std::size_t>(row)]; }

    int rowCount(const QModelIndex& parent = {}) const override;
    int columnCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

private:
    void onEventsAppended(int count);
    void add(quint64 number, const api::Event& event);
    TimelineGroup* findSimilarGroup(const api::Event& event);
    void updateChanges();
    void insertChange(const api::Change& change);

    History& history_;
    ChangeList& changes_;
    std::deque<TimelineGroup> groups_;
};

/// Filters rows by kind and by words in the message and the affected resources.
class TimelineFilter : public QSortFilterProxyModel {
    Q_OBJECT
public:
    explicit TimelineFilter(TimelineModel& model, QObject* parent = nullptr);
    void setText(const QString& text);
    /// An empty set matches all kinds.
    void setKinds(std::set<TimelineKind> kinds);

protected:
    bool filterAcceptsRow(int row, const QModelIndex& parent) const override;

private:
    TimelineModel& model_;
    QStringList words_;
    std::set<TimelineKind> kinds_;
};

} // namespace ui
