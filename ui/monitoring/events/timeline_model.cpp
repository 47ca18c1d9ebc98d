#include "ui/monitoring/events/timeline_model.h"

#include "analysis/text/denial_text.h"
#include "api/change_text.h"
#include "ui/core/bridge/clock.h"
#include "ui/core/bridge/internal_items.h"
#include "ui/core/models/column_id.h"
#include "ui/core/models/event_text.h"
#include "ui/core/models/partition_text.h"
#include "ui/core/models/security_text.h"
#include "ui/core/models/translated.h"
#include "ui/core/style/colors.h"
#include "ui/core/style/format.h"

#include <QCoreApplication>
#include <algorithm>
#include <utility>

namespace ui {
namespace {

using namespace Qt::StringLiterals;

/// Elections and ISR changes interleave in a burst, so search this many recent rows for a match.
constexpr std::size_t merge_window_rows = 12;

struct Timeline {
    Q_DECLARE_TR_FUNCTIONS(ui::Timeline)
};

template <class... Ts>
struct Overloaded : Ts... {
    using Ts::operator()...;
};
template <class... Ts>
Overloaded(Ts...) -> Overloaded<Ts...>;

std::optional<api::PartitionKey> partitionOf(const api::Event& event) {
    return std::visit(
        [](const auto& it) -> std::optional<api::PartitionKey> {
            if constexpr (requires {
                              it.topic;
                              it.partition;
                          })
                return api::PartitionKey{it.topic, it.partition};
            return std::nullopt;
        },
        event.body);
}

bool isIsrExpansion(const api::IsrChanged& it) {
    return it.after.size() > it.before.size();
}

/// Whether two events can be merged into one row.
bool areSimilar(const api::Event& a, const api::Event& b) {
    if (a.body.index() != b.body.index()) return false;
    return std::visit(
        Overloaded{
            [&](const api::LeaderChanged& x) {
                const auto& y = std::get<api::LeaderChanged>(b.body);
                return x.reason == y.reason && x.from == y.from && (x.to < 0) == (y.to < 0);
            },
            [&](const api::IsrChanged& x) {
                const auto& y = std::get<api::IsrChanged>(b.body);
                return x.reason == y.reason && isIsrExpansion(x) == isIsrExpansion(y);
            },
            [&](const api::ReplicaTruncated& x) {
                return x.broker == std::get<api::ReplicaTruncated>(b.body).broker;
            },
            [&](const api::RecordsLost& x) { return x.broker == std::get<api::RecordsLost>(b.body).broker; },
            [&](const api::ReassignmentChanged& x) {
                return x.step == std::get<api::ReassignmentChanged>(b.body).step;
            },
            [&](const api::BrokerConfigChanged& x) {
                const auto& y = std::get<api::BrokerConfigChanged>(b.body);
                return x.broker && y.broker && x.key == y.key && x.value == y.value;
            },
            [&](const api::GroupCoordinatorLoaded& x) {
                return x.coordinator == std::get<api::GroupCoordinatorLoaded>(b.body).coordinator;
            },
            [&](const api::AccessRefused& x) {
                const auto& y = std::get<api::AccessRefused>(b.body);
                return x.cause == y.cause &&
                       translated(api::denied_client_text(x)) == translated(api::denied_client_text(y)) &&
                       x.resource == y.resource;
            },
            [](const api::TopicCreated&) { return true; },
            [](const api::TopicDeleted&) { return true; },
            [](const auto&) { return false; },
        },
        a.body);
}

QString list(const std::set<std::int32_t>& ids) {
    return brokerList({ids.begin(), ids.end()});
}

QString mergedMessage(const TimelineGroup& group) {
    const QString n = format::number(group.count);
    return std::visit(
        Overloaded{
            [&](const api::LeaderChanged& it) {
                if (it.to < 0) {
                    return withReason(Timeline::tr("%1 partition(s) lost their leader", nullptr,
                                                   format::plural(group.count))
                                          .arg(n),
                                      reasonText(it.reason, it.from));
                }
                if (it.from < 0) {
                    return withReason(Timeline::tr("%1 partition(s) are led by broker %2", nullptr,
                                                   format::plural(group.count))
                                          .arg(n, list(group.to)),
                                      reasonText(it.reason));
                }
                return withReason(
                    Timeline::tr("%1 leader(s) moved %2 → %3", nullptr, format::plural(group.count))
                        .arg(n)
                        .arg(it.from)
                        .arg(list(group.to)),
                    reasonText(it.reason, it.from));
            },
            [&](const api::IsrChanged& it) {
                const QString verb =
                    isIsrExpansion(it)
                        ? Timeline::tr("ISR of %1 partition(s) grew", nullptr, format::plural(group.count))
                              .arg(n)
                        : Timeline::tr("ISR of %1 partition(s) shrank", nullptr, format::plural(group.count))
                              .arg(n);
                const auto& sizes = group.partitionsBySize;
                const QString size =
                    sizes.size() == 1 ? Timeline::tr("%1 to %2").arg(verb).arg(sizes.begin()->first) : verb;
                return withReason(size, reasonText(it.reason));
            },
            [&](const api::ReplicaTruncated& it) {
                return Timeline::tr("Broker %1 truncated %2 replica(s) to match their leaders", nullptr,
                                    format::plural(group.count))
                    .arg(it.broker)
                    .arg(n);
            },
            [&](const api::RecordsLost& it) {
                return Timeline::
                    tr("%1 partition(s) lost %2 acknowledged records: broker %3 became leader without them",
                       nullptr, format::plural(group.count))
                        .arg(n, format::number(group.records))
                        .arg(it.broker);
            },
            [&](const api::ReassignmentChanged& it) {
                switch (it.step) {
                case api::ReassignmentStep::started:
                    return Timeline::tr("Reassignment of %1 partition(s) started", nullptr,
                                        format::plural(group.count))
                        .arg(n);
                case api::ReassignmentStep::completed:
                    return Timeline::tr("Reassignment of %1 partition(s) completed", nullptr,
                                        format::plural(group.count))
                        .arg(n);
                case api::ReassignmentStep::cancelled:
                    return Timeline::tr("Reassignment of %1 partition(s) was cancelled", nullptr,
                                        format::plural(group.count))
                        .arg(n);
                }
                return QString();
            },
            [&](const api::BrokerConfigChanged& it) {
                return it.value
                           ? Timeline::tr("%1 broker(s): %2 is now %3", nullptr, format::plural(group.count))
                                 .arg(n, qt(it.key), qt(*it.value))
                           : Timeline::tr("%1 broker(s): %2 is back to its default", nullptr,
                                          format::plural(group.count))
                                 .arg(n, qt(it.key));
            },
            [&](const api::GroupCoordinatorLoaded& it) {
                return Timeline::tr("Broker %1 became the coordinator of %2 group(s)", nullptr,
                                    format::plural(group.count))
                    .arg(it.coordinator)
                    .arg(n);
            },
            [&](const api::TopicCreated&) {
                return Timeline::tr("%1 topic(s) were created", nullptr, format::plural(group.count)).arg(n);
            },
            [&](const api::TopicDeleted&) {
                return Timeline::tr("%1 topic(s) were deleted", nullptr, format::plural(group.count)).arg(n);
            },
            [&](const auto&) { return eventMessage(group.event); },
        },
        group.event.body);
}

QString faultObject(const api::FaultRow& fault) {
    return fault.node         ? nodeName(*fault.node)
           : fault.az.empty() ? QString()
                              : Timeline::tr("AZ %1").arg(qt(fault.az));
}

QString changeMessage(const api::Change& change) {
    const QString message =
        translated(api::Text::join({api::change_title(change), api::values_text(change)}, " · "));
    const bool isPlain = change.outcome == api::ChangeOutcome::succeeded && change.undone_by == 0;
    return isPlain ? message : u"%1 (%2)"_s.arg(message, translated(api::outcome_text(change)));
}

/// The topic or group that the row leads to, or an empty string.
QString changeObject(const api::Change& change) {
    if (change.action == "ResetGroup" && !change.subjects.empty()) return qt(change.subjects.front());

    const bool isOfTopic = change.config_owner && change.config_owner->kind == api::ConfigResource::topic;
    return isOfTopic ? qt(change.config_owner->name) : QString();
}

} // namespace

TimelineKind kindOf(const api::Event& event) {
    return std::visit(Overloaded{
                          [](const api::FaultStarted&) { return TimelineKind::faults; },
                          [](const api::FaultLifted&) { return TimelineKind::faults; },
                          [](const api::ClusterStateChanged&) { return TimelineKind::nodes; },
                          [](const api::BrokerStateChanged&) { return TimelineKind::nodes; },
                          [](const api::ControllerElected&) { return TimelineKind::nodes; },
                          [](const api::LogDirFailed&) { return TimelineKind::nodes; },
                          [](const api::BrokerRecovery&) { return TimelineKind::nodes; },
                          [](const api::BrokerAdded&) { return TimelineKind::nodes; },
                          [](const api::BrokerRemoved&) { return TimelineKind::nodes; },
                          [](const api::StartupFindingReported&) { return TimelineKind::nodes; },
                          [](const api::LeaderChanged&) { return TimelineKind::elections; },
                          [](const api::IsrChanged&) { return TimelineKind::isr; },
                          [](const api::ReplicaTruncated&) { return TimelineKind::isr; },
                          [](const api::RecordsLost&) { return TimelineKind::isr; },
                          [](const api::ReassignmentChanged&) { return TimelineKind::moves; },
                          [](const api::MaintenanceChanged&) { return TimelineKind::moves; },
                          [](const api::LoadGeneratorChanged& it) {
                              return it.state == api::LoadGeneratorState::killed ? TimelineKind::faults
                                                                                 : TimelineKind::settings;
                          },
                          [](const api::GroupRebalanced&) { return TimelineKind::groups; },
                          [](const api::GroupCoordinatorLoaded&) { return TimelineKind::groups; },
                          [](const api::AlarmChanged&) { return TimelineKind::faults; },
                          [](const api::AccessRefused&) { return TimelineKind::access; },
                          [](const auto&) { return TimelineKind::settings; },
                      },
                      event.body);
}

QString displayName(TimelineKind kind) {
    switch (kind) {
    case TimelineKind::faults:
        return Timeline::tr("Faults");
    case TimelineKind::nodes:
        return Timeline::tr("Nodes");
    case TimelineKind::elections:
        return Timeline::tr("Leaders");
    case TimelineKind::isr:
        return Timeline::tr("ISR");
    case TimelineKind::moves:
        return Timeline::tr("Moves");
    case TimelineKind::groups:
        return Timeline::tr("Groups");
    case TimelineKind::access:
        return Timeline::tr("Access");
    case TimelineKind::settings:
        return Timeline::tr("Settings");
    case TimelineKind::changes:
        return Timeline::tr("My changes");
    }
    return {};
}

EventSeverity TimelineGroup::severity() const {
    if (!change) return severityOf(event);

    const bool isFine =
        change->outcome == api::ChangeOutcome::succeeded || change->outcome == api::ChangeOutcome::started;
    return isFine ? EventSeverity::news : EventSeverity::warning;
}

QString TimelineGroup::message() const {
    if (change) return changeMessage(*change);
    return count == 1 ? eventMessage(event) : mergedMessage(*this);
}

QString TimelineGroup::object() const {
    if (change) return changeObject(*change);
    if (const auto* refused = std::get_if<api::AccessRefused>(&event.body))
        return translated(api::denied_client_text(*refused));
    if (count > 1 && !partitions.empty())
        return Timeline::tr("%1 partition(s)", nullptr, format::plural(count)).arg(format::number(count));
    if (!partitions.empty()) return partitionName(partitions.front());

    if (count > 1 && kind == TimelineKind::settings &&
        std::holds_alternative<api::BrokerConfigChanged>(event.body))
        return Timeline::tr("%1 broker(s)", nullptr, format::plural(count)).arg(format::number(count));
    if (count > 1 && kind == TimelineKind::groups)
        return Timeline::tr("%1 group(s)", nullptr, format::plural(count)).arg(format::number(count));
    if (count > 1)
        return Timeline::tr("%1 topic(s)", nullptr, format::plural(count)).arg(format::number(count));

    return std::visit(
        [](const auto& it) -> QString {
            if constexpr (requires { it.fault.key; })
                return faultObject(it.fault);
            else if constexpr (requires { it.group; })
                return readableName(it.group);
            else if constexpr (requires { it.controller; })
                return Timeline::tr("Controller %1").arg(it.controller);
            else if constexpr (requires { it.topic; })
                return readableName(it.topic);
            else if constexpr (requires { it.broker + 1; })
                return Timeline::tr("Broker %1").arg(it.broker);
            return QString();
        },
        event.body);
}

void TimelineGroup::add(const api::Event& next) {
    if (const auto* isr = std::get_if<api::IsrChanged>(&next.body)) return addIsr(*isr);
    if (const auto* moved = std::get_if<api::LeaderChanged>(&next.body)) to.insert(moved->to);
    if (const auto* lost = std::get_if<api::RecordsLost>(&next.body)) records += lost->records;
    ++count;
    if (const auto key = partitionOf(next); key && partitions.size() < max_objects)
        partitions.push_back(*key);
}

/// An ISR changes several times as replicas catch up, so count each partition once.
void TimelineGroup::addIsr(const api::IsrChanged& isr) {
    const int size = static_cast<int>(isr.after.size());
    const api::PartitionKey key{isr.topic, isr.partition};
    const auto [known, fresh] = isrSizes.try_emplace(key, size);

    if (fresh) {
        ++count;
        if (partitions.size() < max_objects) partitions.push_back(key);
    } else {
        const auto before = partitionsBySize.find(std::exchange(known->second, size));
        if (--before->second == 0) partitionsBySize.erase(before);
        if (count == 1) std::get<api::IsrChanged>(event.body).after = isr.after;
    }
    ++partitionsBySize[size];
}

TimelineModel::TimelineModel(SessionBridge& bridge, QObject* parent)
    : QAbstractTableModel(parent), history_(History::of(bridge)), changes_(ChangeList::of(bridge)) {
    connect(&changes_, &ChangeList::changed, this, &TimelineModel::updateChanges);
    connect(&history_, &History::appended, this, &TimelineModel::onEventsAppended);

    const auto load = [this] {
        beginResetModel();
        groups_.clear();
        endResetModel();
        onEventsAppended(static_cast<int>(history_.events().size()));
        updateChanges();
    };

    connect(&InternalItems::instance(), &InternalItems::changed, this, load);
    load();
}

void TimelineModel::onEventsAppended(int count) {
    const auto& eventList = history_.events();
    const std::size_t fresh = std::min(static_cast<std::size_t>(count), eventList.size());
    for (std::size_t i = eventList.size() - fresh; i < eventList.size(); ++i)
        add(history_.firstNumber() + i, eventList[i]);
}

TimelineGroup* TimelineModel::findSimilarGroup(const api::Event& event) {
    // A denied client keeps trying, and would otherwise push everything else out of view.
    constexpr qint64 denial_merge_window_ms = 60'000;
    const bool isDenial = std::holds_alternative<api::AccessRefused>(event.body);

    const std::size_t end = groups_.size();
    for (std::size_t i = 0; i < std::min(merge_window_rows, end); ++i) {
        TimelineGroup& group = groups_[end - 1 - i];
        if (event.time_ms - group.lastMs > (isDenial ? denial_merge_window_ms : merge_window_ms)) continue;
        if (!group.change && areSimilar(group.event, event)) return &group;
    }
    return nullptr;
}

void TimelineModel::add(quint64 number, const api::Event& event) {
    if (isEventHidden(event)) return;

    TimelineGroup* into = findSimilarGroup(event);
    const bool fresh = !into;
    if (fresh) {
        // The changes stay, because a failover has thousands of events.
        const auto oldest = std::ranges::find_if(groups_, [](const TimelineGroup& it) { return !it.change; });
        if (groups_.size() >= max_groups && oldest != groups_.end()) {
            const auto row = static_cast<int>(oldest - groups_.begin());
            beginRemoveRows({}, row, row);
            groups_.erase(oldest);
            endRemoveRows();
        }

        const int row = static_cast<int>(groups_.size());
        beginInsertRows({}, row, row);

        TimelineGroup made;
        made.first = made.last = number;
        made.timeMs = made.lastMs = event.time_ms;
        made.kind = kindOf(event);
        made.event = event;
        groups_.push_back(std::move(made));
        into = &groups_.back();
    }

    into->last = number;
    into->lastMs = std::max<qint64>(into->lastMs, event.time_ms);
    into->add(event);

    if (fresh) return endInsertRows();
    for (int row = rowCount() - 1; row >= 0; --row) {
        if (&groups_[static_cast<std::size_t>(row)] != into) continue;
        emit dataChanged(index(row, firstColumn), index(row, columns - 1));
        return;
    }
}

void TimelineModel::updateChanges() {
    std::map<std::pair<qint64, qint64>, const api::Change*> unlisted;
    for (const api::Change& change : changes_.changes()) unlisted[{change.id, change.time_ms}] = &change;

    for (int row = rowCount() - 1; row >= 0; --row) {
        std::optional<api::Change>& shown = groups_[static_cast<std::size_t>(row)].change;
        if (!shown) continue;

        const auto current = unlisted.extract({shown->id, shown->time_ms});
        if (!current) {
            beginRemoveRows({}, row, row);
            groups_.erase(groups_.begin() + row);
            endRemoveRows();
        } else if (const api::Change& now = *current.mapped(); now.outcome != shown->outcome ||
                                                               now.undone_by != shown->undone_by ||
                                                               now.error != shown->error) {
            shown = now;
            emit dataChanged(index(row, firstColumn), index(row, columns - 1));
        }
    }

    for (const auto& [key, change] : unlisted) insertChange(*change);
}

/// A change precedes the events that it causes in the same millisecond.
void TimelineModel::insertChange(const api::Change& change) {
    const auto isLater = [&](const TimelineGroup& it) {
        return it.change ? it.change->id > change.id : it.timeMs >= change.time_ms;
    };
    int row = rowCount();
    while (row > 0 && isLater(group(row - 1))) --row;

    TimelineGroup made;
    made.timeMs = made.lastMs = change.time_ms;
    made.count = 1;
    made.kind = TimelineKind::changes;
    made.change = change;

    beginInsertRows({}, row, row);
    groups_.insert(groups_.begin() + row, std::move(made));
    endInsertRows();
}

int TimelineModel::rowCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : static_cast<int>(groups_.size());
}
int TimelineModel::columnCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : columns;
}

QVariant TimelineModel::data(const QModelIndex& index, int role) const {
    if (!index.isValid()) return {};

    const TimelineGroup& it = groups_[static_cast<std::size_t>(index.row())];
    switch (role) {
    case Qt::DisplayRole:
        if (index.column() == time) return format::timeWithDate(it.timeMs, wallMs());
        return index.column() == what ? it.message() : it.object();
    case Qt::ToolTipRole: {
        if (index.column() == time) return format::absoluteTime(it.timeMs);
        if (it.count == 1) return it.message();

        QStringList names;
        for (const api::PartitionKey& key : it.partitions) names << partitionName(key);
        if (it.count > static_cast<int>(it.partitions.size())) names << u"…"_s;
        return names.join(u", "_s);
    }
    case Qt::ForegroundRole:
        if (index.column() == object) return style::colors().accent;
        if (index.column() == time) return style::colors().textMuted;
        return {};
    case kindRole:
        return static_cast<int>(it.kind);
    case severityRole:
        return static_cast<int>(it.severity());
    }
    return {};
}

QVariant TimelineModel::headerData(int section, Qt::Orientation orientation, int role) const {
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole) return {};
    return section == time ? tr("Time") : section == what ? tr("Event") : tr("Resource");
}

TimelineFilter::TimelineFilter(TimelineModel& model, QObject* parent)
    : QSortFilterProxyModel(parent), model_(model) {
    setSourceModel(&model_);
}

void TimelineFilter::setText(const QString& text) {
    words_ = text.split(u' ', Qt::SkipEmptyParts);
    invalidateRowsFilter();
}

void TimelineFilter::setKinds(std::set<TimelineKind> kinds) {
    kinds_ = std::move(kinds);
    invalidateRowsFilter();
}

bool TimelineFilter::filterAcceptsRow(int row, const QModelIndex&) const {
    const TimelineGroup& it = model_.group(row);
    if (!kinds_.empty() && !kinds_.contains(it.kind)) return false;
    if (words_.isEmpty()) return true;
    QString searchText = it.message() + u' ' + it.object();
    for (const api::PartitionKey& key : it.partitions) searchText += u' ' + partitionName(key);
    return std::all_of(words_.begin(), words_.end(),
                       [&](const QString& word) { return searchText.contains(word, Qt::CaseInsensitive); });
}

} // namespace ui
