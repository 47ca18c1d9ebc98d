#include "ui/cluster/partitions/partitions_model.h"

#include "api/rows/internal.h"
#include "ui/core/bridge/data_status.h"
#include "ui/core/bridge/internal_items.h"
#include "ui/core/models/event_text.h"
#include "ui/core/models/lines_model.h"
#include "ui/core/models/partition_text.h"
#include "ui/core/style/colors.h"
#include "ui/core/style/format.h"
#include "ui/core/style/state_labels.h"

#include <algorithm>
#include <array>

namespace ui {
namespace {

using namespace Qt::StringLiterals;

/// Updates with more rows than this are coalesced.
constexpr std::size_t bulk_update_rows = 200;

bool sameProgress(const api::PartitionRow& a, const api::PartitionRow& b) {
    return std::equal(a.progress.begin(), a.progress.end(), b.progress.begin(), b.progress.end(),
                      [](const api::ReplicaProgress& x, const api::ReplicaProgress& y) {
                          return x.broker == y.broker && x.lag == y.lag &&
                                 x.behind_ms / 1000 == y.behind_ms / 1000;
                      });
}

using ChangedPartitionColumns = std::array<bool, PartitionsModel::columns>;

/// Marks the columns in which two rows differ. Returns true if there is a difference.
bool markChangedColumns(const api::PartitionRow& a, const api::PartitionRow& b,
                        ChangedPartitionColumns& touched) {
    using Model = PartitionsModel;
    bool any = false;

    const auto mark = [&](bool differs, int column) {
        if (!differs) return;
        any = touched[static_cast<std::size_t>(column)] = true;
    };

    const bool moved = a.replicas != b.replicas || a.isr != b.isr || a.leader != b.leader ||
                       a.adding != b.adding || a.removing != b.removing;
    mark(moved || !sameProgress(a, b), Model::replicas);
    mark(moved || a.min_insync_replicas != b.min_insync_replicas, Model::state);
    mark(a.leader_epoch != b.leader_epoch, Model::epoch);

    mark(a.log_start_offset != b.log_start_offset || a.offsets_unknown != b.offsets_unknown, Model::logStart);
    mark(a.high_watermark != b.high_watermark || a.offsets_unknown != b.offsets_unknown,
         Model::highWatermark);
    mark(a.log_end_offset != b.log_end_offset || a.offsets_unknown != b.offsets_unknown, Model::logEnd);
    mark(a.size != b.size || a.size_unknown != b.size_unknown, Model::size);
    return any;
}

bool isFigureColumn(int column) {
    return column >= PartitionsModel::epoch && column <= PartitionsModel::size;
}

} // namespace

PartitionsModel::PartitionsModel(SessionBridge& bridge, QString topic, QObject* parent)
    : QAbstractTableModel(parent), bridge_(bridge), topic_(topic.toStdString()) {
    connect(&bridge_, &SessionBridge::partitionsChanged, this, &PartitionsModel::merge);
    connect(&bridge_, &SessionBridge::reset, this, &PartitionsModel::load);

    connect(&bridge_, &SessionBridge::reachChanged, this, [this] {
        if (!rows_.empty()) emit dataChanged(index(0, replicas), index(rowCount() - 1, state));
    });
    connect(&bridge_, &SessionBridge::brokersChanged, this, [this] {
        // Broker state affects only the replica chips, and repainting one column is cheap.
        if (!rows_.empty())
            emit dataChanged(index(0, replicas), index(rowCount() - 1, replicas), {chipsRole});
    });

    load();
}

void PartitionsModel::load() {
    beginResetModel();
    rows_.clear();
    const auto& store = bridge_.partitions();
    for (auto at = store.lower_bound({topic_, 0}); at != store.end() && matchesTopic(at->first); ++at)
        rows_.push_back(at->second);
    endResetModel();
}

bool PartitionsModel::isHidden(const api::PartitionRow& row) const {
    return topic_.empty() && isPartitionHidden(row, bridge_.reach());
}

int PartitionsModel::rowOf(const api::PartitionKey& key) const {
    const auto at =
        std::lower_bound(rows_.begin(), rows_.end(), key,
                         [](const api::PartitionRow& r, const api::PartitionKey& k) { return r.key < k; });
    return at == rows_.end() || at->key != key ? -1 : static_cast<int>(at - rows_.begin());
}

void PartitionsModel::merge(const std::vector<api::PartitionKey>& changed,
                            const std::vector<api::PartitionKey>& gone) {
    if (gone.size() > bulk_update_rows) return load();
    if (rows_.empty()) {
        if (std::any_of(changed.begin(), changed.end(), [&](const auto& key) { return matchesTopic(key); }))
            load();
        return;
    }

    for (const api::PartitionKey& key : gone) {
        if (!matchesTopic(key) || bridge_.partitions().contains(key)) continue;
        const int row = rowOf(key);
        if (row < 0) continue;

        beginRemoveRows({}, row, row);
        rows_.erase(rows_.begin() + row);
        endRemoveRows();
    }

    if (changed.size() > bulk_update_rows && upsertAll(changed)) return;
    for (const api::PartitionKey& key : changed) {
        if (!matchesTopic(key)) continue;
        if (const auto found = bridge_.partitions().find(key); found != bridge_.partitions().end())
            upsert(found->second);
    }
}

// Applies a large update with few signals, or one reset if there are new rows. Unchanged columns are not
// signalled, because a proxy sorting by state would re-sort all rows for every produced record.
bool PartitionsModel::upsertAll(const std::vector<api::PartitionKey>& changed) {
    int top = rowCount(), bottom = -1;
    ChangedPartitionColumns touched{};

    const auto& store = bridge_.partitions();
    auto found = store.end();
    int row = -1;
    for (const api::PartitionKey& key : changed) {
        if (!matchesTopic(key)) continue;

        // Keys arrive sorted, so try the next entry first.
        if (found == store.end() || ++found == store.end() || found->first != key) found = store.find(key);
        if (found == store.end()) continue;

        if (row < 0 || ++row >= rowCount() || rows_[static_cast<std::size_t>(row)].key != key)
            row = rowOf(key);
        if (row < 0) {
            load();
            return true;
        }

        api::PartitionRow& kept = rows_[static_cast<std::size_t>(row)];
        const bool differs = markChangedColumns(kept, found->second, touched);
        kept = found->second;
        if (!differs) continue;

        top = std::min(top, row);
        bottom = std::max(bottom, row);
    }

    for (int first = 0; bottom >= 0 && first < columns; ++first) {
        if (!touched[static_cast<std::size_t>(first)]) continue;
        int last = first;
        while (last + 1 < columns && touched[static_cast<std::size_t>(last) + 1]) ++last;

        emit dataChanged(index(top, first), index(bottom, last));
        first = last;
    }

    return true;
}

void PartitionsModel::upsert(const api::PartitionRow& row) {
    const auto at =
        std::lower_bound(rows_.begin(), rows_.end(), row.key,
                         [](const api::PartitionRow& r, const api::PartitionKey& k) { return r.key < k; });
    const int place = static_cast<int>(at - rows_.begin());

    if (at == rows_.end() || at->key != row.key) {
        beginInsertRows({}, place, place);
        rows_.insert(at, row);
        endInsertRows();
        return;
    }

    ChangedPartitionColumns touched{};
    const bool any = markChangedColumns(*at, row, touched);
    *at = row;
    if (!any) return;

    const auto first = std::find(touched.begin(), touched.end(), true) - touched.begin();
    const auto last = touched.rend() - std::find(touched.rbegin(), touched.rend(), true) - 1;
    emit dataChanged(index(place, static_cast<int>(first)), index(place, static_cast<int>(last)));
}

int PartitionsModel::rowCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : static_cast<int>(rows_.size());
}
int PartitionsModel::columnCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : columns;
}

QString PartitionsModel::text(const api::PartitionRow& row, int column) const {
    const bool isOffset = column == logStart || column == highWatermark || column == logEnd;
    if ((isOffset && row.offsets_unknown) || (column == size && row.size_unknown))
        return QString(format::none);
    if (isOffset && !isKnown(bridge_.cluster(), api::DataKind::offsets)) return QString(format::none);

    switch (column) {
    case partition:
        return topic_.empty() ? partitionName(row.key) : QString::number(row.key.partition);
    case replicas:
        return brokerList(row.replicas);
    case epoch:
        return QString::number(row.leader_epoch);
    case logStart:
        return format::id(row.log_start_offset);
    case highWatermark:
        return row.leader < 0 ? QString(format::none) : format::id(row.high_watermark);
    case logEnd:
        return row.leader < 0 ? QString(format::none) : format::id(row.log_end_offset);
    case size:
        return textIfKnown(bridge_.cluster(), api::DataKind::log_sizes, format::bytes(row.size));
    case state:
        return row.replicas.empty() && row.leader >= 0 ? displayName(api::NodeState::online)
                                                       : displayName(stateOf(row));
    }
    return {};
}

QString PartitionsModel::toolTip(const api::PartitionRow& row, int column) const {
    switch (column) {
    case partition: {
        // A narrow table leaves some of these columns out.
        QStringList lines{partitionName(row.key)};
        for (const int figure : {epoch, highWatermark, logEnd, logStart, size}) {
            lines << headerData(figure, Qt::Horizontal, Qt::DisplayRole).toString() + u": "_s +
                         text(row, figure);
        }
        return lines.join(u'\n');
    }
    case state:
        if (row.replicas.empty())
            return dataUnavailableReason(bridge_.cluster(), api::DataKind::replica_lists);
        return partitionStateHelp(stateOf(row));
    case replicas: {
        QStringList lines;
        for (const ReplicaChip& chip : chipsOf(row, bridge_.brokers(), bridge_.reach()))
            lines << chip.message();
        lines << tr("ISR: %1").arg(brokerList(row.isr));
        return lines.join(u'\n');
    }
    case epoch:
        return tr("Leader epoch: increases with each leader change");
    case highWatermark:
        return tr("Consumers read up to here: every in-sync replica has the records below.");
    case logEnd:
        return tr("The offset the next record gets on the leader.");
    case logStart:
        return tr("The earliest offset that is still retained.");
    case size:
        if (row.size_unknown || !isKnown(bridge_.cluster(), api::DataKind::log_sizes))
            return dataUnavailableReason(bridge_.cluster(), api::DataKind::log_sizes);
        if (row.remote) {
            return tr("%1 byte(s) on the leader, %2 in the remote store", nullptr, format::plural(row.size))
                .arg(format::number(row.size), format::number(row.remote->size));
        }
        return tr("%1 byte(s) on the leader", nullptr, format::plural(row.size))
            .arg(format::number(row.size));
    }
    return {};
}

QVariant PartitionsModel::sortValue(const api::PartitionRow& row, int column) const {
    switch (column) {
    case state:
        return -static_cast<int>(stateOf(row)); // worst first
    case epoch:
        return row.leader_epoch;
    case logStart:
        return static_cast<qlonglong>(row.log_start_offset);
    case highWatermark:
        return static_cast<qlonglong>(row.high_watermark);
    case logEnd:
        return static_cast<qlonglong>(row.log_end_offset);
    case size:
        return static_cast<qlonglong>(row.size);
    case replicas:
        return text(row, column);
    default:
        return rowOf(row.key);
    }
}

QVariant PartitionsModel::data(const QModelIndex& index, int role) const {
    if (!index.isValid() || index.row() >= rowCount()) return {};

    const api::PartitionRow& row = rows_[static_cast<std::size_t>(index.row())];
    switch (role) {
    case Qt::DisplayRole:
        return text(row, index.column());
    case Qt::ToolTipRole:
        return toolTip(row, index.column());
    case pillRole:
        if (index.column() != state) return {};
        return pillValue(stateColors(stateOf(row)));
    case Qt::TextAlignmentRole:
        return QVariant::fromValue(Qt::Alignment(
            (isFigureColumn(index.column()) ? Qt::AlignRight : Qt::AlignLeft) | Qt::AlignVCenter));
    case Qt::AccessibleTextRole:
        if (index.column() == replicas) return toolTip(row, replicas);
        return text(row, index.column());
    case sortRole:
        return sortValue(row, index.column());
    case chipsRole:
        if (index.column() == replicas)
            return QVariant::fromValue(chipsOf(row, bridge_.brokers(), bridge_.reach()));
        return {};
    case pillNoteRole:
        return index.column() == state ? stateDetail(row, bridge_.rows(), bridge_.reach()) : QVariant();
    }
    return {};
}

QVariant PartitionsModel::headerData(int section, Qt::Orientation orientation, int role) const {
    if (orientation != Qt::Horizontal) return {};

    if (role == Qt::TextAlignmentRole) {
        return QVariant::fromValue(
            Qt::Alignment((isFigureColumn(section) ? Qt::AlignRight : Qt::AlignLeft) | Qt::AlignVCenter));
    }
    if (role == Qt::ToolTipRole && section == epoch) return tr("Leader epoch");
    if (role == Qt::ToolTipRole && section == replicas) {
        return tr("In assignment order. ★ preferred leader; filled: leader; outlined: in sync; hatched: "
                  "out of sync; dashed ✕: offline. The colour shows the AZ");
    }

    if (role != Qt::DisplayRole) return {};
    switch (section) {
    case partition:
        return tr("Partition");
    case replicas:
        return tr("Replicas");
    case epoch:
        return tr("Epoch");
    case highWatermark:
        return tr("High watermark");
    case logEnd:
        return tr("Log end");
    case logStart:
        return tr("Log start");
    case size:
        return tr("Leader size");
    case state:
        return tr("State");
    }
    return {};
}

PartitionsFilter::PartitionsFilter(PartitionsModel& model, QObject* parent)
    : QSortFilterProxyModel(parent), model_(model) {
    setSourceModel(&model_);
    setSortRole(PartitionsModel::sortRole);
    connect(&InternalItems::instance(), &InternalItems::changed, this, &PartitionsFilter::invalidate);
}

void PartitionsFilter::setText(const QString& text) {
    filterWords_ = text.split(u' ', Qt::SkipEmptyParts);
    invalidateRowsFilter();
}

void PartitionsFilter::setStates(std::set<api::PartitionState> states) {
    states_ = std::move(states);
    invalidateRowsFilter();
}

void PartitionsFilter::setTopic(const QString& topic) {
    topic_ = topic.toStdString();
    invalidateRowsFilter();
}

void PartitionsFilter::setBroker(int broker) {
    broker_ = broker;
    invalidateRowsFilter();
}

bool PartitionsFilter::filterAcceptsRow(int row, const QModelIndex&) const {
    const api::PartitionRow& it = model_.row(row);
    if (model_.isHidden(it) || (!topic_.empty() && it.key.topic != topic_)) return false;
    if (broker_ >= 0 && std::find(it.replicas.begin(), it.replicas.end(), broker_) == it.replicas.end())
        return false;

    const auto counts = [is = model_.stateOf(it)](api::PartitionState selected) {
        return api::counts_as(is, selected);
    };
    if (!states_.empty() && std::none_of(states_.begin(), states_.end(), counts)) return false;

    if (filterWords_.isEmpty()) return true;
    const QString name = partitionName(it.key);
    return std::all_of(filterWords_.begin(), filterWords_.end(),
                       [&](const QString& word) { return name.contains(word, Qt::CaseInsensitive); });
}

bool PartitionsFilter::lessThan(const QModelIndex& left, const QModelIndex& right) const {
    if (left.column() != PartitionsModel::state) return QSortFilterProxyModel::lessThan(left, right);
    // Worst state first, then by name, regardless of the previous sort order.
    const auto a = model_.stateOf(model_.row(left.row()));
    const auto b = model_.stateOf(model_.row(right.row()));
    const auto place = [this](const QModelIndex& it) {
        return std::pair(api::is_internal_topic(model_.row(it.row()).key.topic), it.row());
    };
    return a != b ? a > b : place(left) < place(right);
}

} // namespace ui
