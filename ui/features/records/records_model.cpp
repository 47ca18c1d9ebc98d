#include "ui/features/records/records_model.h"

#include "ui/core/models/column_id.h"
#include "ui/core/models/record_text.h"
#include "ui/core/style/colors.h"
#include "ui/core/style/format.h"
#include "ui/core/style/theme.h"
#include "ui/features/records/format_text.h"

#include <QDateTime>
#include <algorithm>
#include <limits>
#include <numeric>

namespace ui {
namespace {

bool lessBytes(const std::optional<base::Buffer>& a, const std::optional<base::Buffer>& b) {
    if (!a || !b) return !a && b;
    return base::as_text(a->bytes()) < base::as_text(b->bytes());
}

bool isBefore(const api::Record& a, const api::Record& b, int column) {
    switch (column) {
    case RecordsModel::partition:
        return std::pair(a.partition, a.offset) < std::pair(b.partition, b.offset);
    case RecordsModel::offset:
        return std::pair(a.offset, a.partition) < std::pair(b.offset, b.partition);
    case RecordsModel::key:
        return lessBytes(a.key, b.key);
    case RecordsModel::value:
        return lessBytes(a.value, b.value);
    case RecordsModel::size:
        return a.size < b.size;
    default:
        return std::tuple(a.timestamp_ms, a.partition, a.offset) <
               std::tuple(b.timestamp_ms, b.partition, b.offset);
    }
}

constexpr qsizetype maxCachedTexts = 4000; // Cache size.

bool isNumber(int column) {
    return column == RecordsModel::partition || column == RecordsModel::offset ||
           column == RecordsModel::size;
}

} // namespace

RecordsModel::RecordsModel(int capacity, QObject* parent)
    : QAbstractTableModel(parent), capacity_(capacity) {}

void RecordsModel::start(Order order) {
    beginResetModel();
    ring_.clear();
    textCache_.clear();
    order_ = order;
    dropped_ = 0;
    earliest_ = std::numeric_limits<qint64>::max();
    latest_ = -1;
    endResetModel();
}

void RecordsModel::append(const std::vector<api::Record>& page) {
    for (const api::Record& record : page) {
        if (record.timestamp_ms < 0) continue;
        earliest_ = std::min<qint64>(earliest_, record.timestamp_ms);
        latest_ = std::max<qint64>(latest_, record.timestamp_ms);
    }

    // Skip the records that would be dropped immediately.
    const auto skip = page.size() > static_cast<std::size_t>(capacity_)
                          ? page.size() - static_cast<std::size_t>(capacity_)
                          : 0;
    dropped_ += static_cast<qint64>(skip);
    for (std::size_t at = skip; at < page.size(); at += run)
        insertRecordRange(&page[at], static_cast<int>(std::min<std::size_t>(run, page.size() - at)));
}

void RecordsModel::insertRecordRange(const api::Record* from, int count) {
    const int excess = static_cast<int>(ring_.size()) + count - capacity_;
    if (excess > 0) dropOldest(excess);
    const int first = order_ == Order::newestFirst ? 0 : static_cast<int>(ring_.size());
    beginInsertRows({}, first, first + count - 1);
    ring_.insert(ring_.end(), from, from + count);
    endInsertRows();
}

void RecordsModel::dropOldest(int count) {
    count = std::min(count, static_cast<int>(ring_.size()));
    if (count == 0) return;
    const int first = order_ == Order::newestFirst ? static_cast<int>(ring_.size()) - count : 0;
    beginRemoveRows({}, first, first + count - 1);
    ring_.erase(ring_.begin(), ring_.begin() + count);
    dropped_ += count;
    endRemoveRows();
}

bool RecordsModel::needsDates() const {
    if (latest_ < 0) return false;
    const qint64 now = QDateTime::currentMSecsSinceEpoch();
    return !format::sameDay(earliest_, now) || !format::sameDay(latest_, now);
}

int RecordsModel::find(int partitionWanted, qint64 offsetWanted) const {
    for (int row = 0; row < rowCount(); ++row)
        if (record(row).partition == partitionWanted && record(row).offset == offsetWanted) return row;
    return -1;
}

int RecordsModel::rowCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : static_cast<int>(ring_.size());
}
int RecordsModel::columnCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : columns + static_cast<int>(fields_.size());
}

void RecordsModel::clearTextCache() {
    textCache_.clear();
    if (!ring_.empty()) emit dataChanged(index(0, key), index(rowCount() - 1, columnCount() - 1));
}

void RecordsModel::setDecoder(RecordDecoder decoder) {
    decoder_ = std::move(decoder);
    clearTextCache();
}

void RecordsModel::setFields(const QStringList& paths) {
    const auto resize = [this](const QStringList& to) {
        fields_ = to;
        paths_.clear();
        for (const QString& path : fields_) paths_.push_back(serde::JsonPath::parse(path.toStdString()));
        textCache_.clear();
    };

    if (!fields_.isEmpty()) {
        beginRemoveColumns({}, columns, columnCount() - 1);
        resize({});
        endRemoveColumns();
    }
    if (paths.isEmpty()) return;

    beginInsertColumns({}, columns, columns + static_cast<int>(paths.size()) - 1);
    resize(paths);
    endInsertColumns();
}

void RecordsModel::showBatches(bool shown) {
    showBatches_ = shown;
    if (!ring_.empty()) emit dataChanged(index(0, firstColumn), index(rowCount() - 1, columnCount() - 1));
}

const RecordsModel::Texts& RecordsModel::texts(const api::Record& record) const {
    const std::pair<int, qint64> place(record.partition, record.offset);
    if (const auto found = textCache_.constFind(place); found != textCache_.constEnd()) return *found;
    if (textCache_.size() >= maxCachedTexts) textCache_.clear();
    return *textCache_.insert(place, decode(record));
}

RecordsModel::Texts RecordsModel::decode(const api::Record& record) const {
    constexpr std::size_t keyLimit = 200, valueLimit = 400, fieldLimit = 200;

    Texts texts;
    texts.key = record.key ? decodedCell(decoder_.decode(record, serde::RecordPart::key, keyLimit),
                                         record.key->bytes(), keyLimit)
                           : tr("null");
    texts.value = record.value ? decodedCell(decoder_.decode(record, serde::RecordPart::value, valueLimit),
                                             record.value->bytes(), valueLimit)
                               : tr("null");
    texts.keyMismatch = mismatchText(decoder_, record, serde::RecordPart::key);
    texts.valueMismatch = mismatchText(decoder_, record, serde::RecordPart::value);

    if (paths_.empty()) return texts;
    const auto tree = decoder_.decode(record, serde::RecordPart::value).tree();
    for (const auto& path : paths_) {
        const auto node = tree && path ? path->find(*tree) : std::nullopt;
        texts.fields << (node ? cellText(base::as_bytes(scalar_of(*tree, *node).text), fieldLimit)
                              : QString());
    }
    return texts;
}

QString RecordsModel::mismatch(const api::Record& record, int column) const {
    return column == key     ? texts(record).keyMismatch
           : column == value ? texts(record).valueMismatch
                             : QString();
}

std::pair<QString, RecordsModel::BadgeKind> RecordsModel::badge(const api::Record& record, int column) const {
    using enum api::TransactionStatus;
    if (column == value && !record.control.empty())
        return {qt(record.control), record.control == "COMMIT" ? okBadge : badBadge};
    if (column == value && record.transaction_status == aborted) return {tr("aborted"), badBadge};
    // The record's own transaction may already have ended.
    if (column == value && record.transaction_status == pending) return {tr("past LSO"), warningBadge};
    return {mismatch(record, column).isEmpty() ? QString() : tr("wrong format"), badBadge};
}

/// The rows of one batch may be interleaved with records from other partitions.
bool RecordsModel::beginsBatch(int row) const {
    if (!showBatches_) return false;
    constexpr int farthest = 200;
    for (int above = row - 1; above >= std::max(0, row - farthest); --above) {
        if (record(above).partition == record(row).partition)
            return record(above).batch_offset != record(row).batch_offset;
    }
    return false;
}

QString RecordsModel::text(const api::Record& record, int column) const {
    switch (column) {
    case time:
        if (record.timestamp_ms < 0) return format::none;
        return needsDates() ? format::dateTime(record.timestamp_ms) : format::clockTime(record.timestamp_ms);
    case partition:
        return QString::number(record.partition);
    case offset:
        return format::id(record.offset);
    case key:
        return record.control.empty() ? texts(record).key : QString();
    case value:
        return record.control.empty() ? texts(record).value
                                      : tr("transaction marker of producer %1").arg(record.producer_id);
    case size:
        return format::bytes(record.size);
    }
    return texts(record).fields.value(column - columns);
}

QString RecordsModel::toolTip(const api::Record& record, int column) const {
    switch (column) {
    case time: {
        if (record.timestamp_ms < 0) return tr("This record carries no timestamp.");
        const QString kind = record.log_append_time ? tr("LogAppendTime: set by the broker")
                                                    : tr("CreateTime: set by the producer");
        return format::absoluteTime(record.timestamp_ms) + QLatin1Char('\n') + kind;
    }
    case key:
        return record.key ? QString() : tr("No key: the producer chose the partition freely.");
    case value:
        if (record.transaction_status == api::TransactionStatus::aborted)
            return tr("Its transaction was aborted: read_committed consumers never see it.");
        if (record.transaction_status == api::TransactionStatus::pending)
            return tr("At or after the last stable offset: read_committed consumers do not see it yet.");
        return record.value
                   ? QString()
                   : tr("No value. In a compacted topic that is a tombstone, which deletes its key.");
    case size:
        return tr("%1 byte(s) before compression", nullptr, format::plural(record.size))
            .arg(format::number(record.size));
    }
    return {};
}

QVariant RecordsModel::data(const QModelIndex& index, int role) const {
    if (!index.isValid() || index.row() >= rowCount()) return {};

    const api::Record& item = record(index.row());
    const int column = index.column();
    const bool plain = item.control.empty();
    const bool null = plain && ((column == key && !item.key) || (column == value && !item.value));

    switch (role) {
    case Qt::DisplayRole:
        return text(item, column);
    case Qt::AccessibleTextRole:
        return null ? tr("null") : text(item, column);
    case Qt::ToolTipRole:
    case Qt::AccessibleDescriptionRole:
        return QStringList{mismatch(item, column), toolTip(item, column)}.join(u'\n').trimmed();
    case Qt::TextAlignmentRole:
        return QVariant::fromValue(
            Qt::Alignment((isNumber(column) ? Qt::AlignRight : Qt::AlignLeft) | Qt::AlignVCenter));
    case Qt::FontRole:
        return style::font(style::Text::mono);
    case Qt::ForegroundRole:
        if (!plain || item.transaction_status == api::TransactionStatus::aborted || column == size)
            return style::colors().textMuted;
        return null ? style::colors().warning.text : QVariant();
    case nullRole:
        return null;
    case noteRole:
        return null && column == value && item.key ? tr("tombstone") : QString();
    case badgeRole:
        return badge(item, column).first;
    case badgeKindRole:
        return badge(item, column).second;
    case batchRole:
        return beginsBatch(index.row());
    }
    return {};
}

QVariant RecordsModel::headerData(int section, Qt::Orientation orientation, int role) const {
    if (orientation != Qt::Horizontal) return {};

    if (role == Qt::TextAlignmentRole) {
        return QVariant::fromValue(
            Qt::Alignment((isNumber(section) ? Qt::AlignRight : Qt::AlignLeft) | Qt::AlignVCenter));
    }
    if (role == Qt::ToolTipRole && section == partition) return tr("Partition");

    if (role != Qt::DisplayRole) return {};
    switch (section) {
    case time:
        return tr("Time");
    case partition:
        return tr("P", "short for partition, a narrow column");
    case offset:
        return tr("Offset");
    case key:
        return tr("Key");
    case value:
        return tr("Value");
    case size:
        return tr("Size");
    }
    return fields_.value(section - columns);
}

/// Decodes a field of all records once, for sorting. Empty if the column is not a field.
std::vector<serde::Scalar> RecordsModel::fieldValues(int field) const {
    std::vector<serde::Scalar> all;
    if (field < 0 || !paths_[static_cast<std::size_t>(field)]) return all;
    for (const api::Record& record : ring_) {
        const auto tree = decoder_.decode(record, serde::RecordPart::value).tree();
        const auto node = tree ? paths_[static_cast<std::size_t>(field)]->find(*tree) : std::nullopt;
        all.push_back(node ? scalar_of(*tree, *node) : serde::Scalar());
    }
    return all;
}

void RecordsModel::sort(int column, Qt::SortOrder order) {
    if (column < 0 || column >= columnCount() || ring_.empty()) return;

    // `order` refers to rows. The buffer is reversed when the newest record is on top.
    const bool reversed = (order == Qt::DescendingOrder) != (order_ == Order::newestFirst);
    std::vector<std::size_t> from(ring_.size());
    std::iota(from.begin(), from.end(), std::size_t{0});

    const std::vector<serde::Scalar> fields = fieldValues(column - columns);
    std::stable_sort(from.begin(), from.end(), [&](std::size_t a, std::size_t b) {
        if (reversed) std::swap(a, b);
        if (fields.empty()) return isBefore(ring_[a], ring_[b], column);
        if (fields[a].kind != fields[b].kind) return fields[a].kind < fields[b].kind;
        return compare(fields[a], fields[b]) < 0;
    });

    emit layoutAboutToBeChanged({}, VerticalSortHint);
    std::vector<int> rowAfter(ring_.size());
    std::deque<api::Record> sorted;
    for (std::size_t to = 0; to < from.size(); ++to) {
        rowAfter[from[to]] = static_cast<int>(to);
        sorted.push_back(std::move(ring_[from[to]]));
    }

    const QModelIndexList before = persistentIndexList();
    QModelIndexList after;
    for (const QModelIndex& index : before) {
        const int to = rowAfter[ringIndex(index.row())];
        after << createIndex(order_ == Order::newestFirst ? rowCount() - 1 - to : to, index.column());
    }

    ring_ = std::move(sorted);
    changePersistentIndexList(before, after);
    emit layoutChanged({}, VerticalSortHint);
}

} // namespace ui
