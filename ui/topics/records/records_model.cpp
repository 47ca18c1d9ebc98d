#include "ui/topics/records/records_model.h"

#include "analysis/dead_letter.h"
#include "serde/json_matches.h"
#include "ui/core/bridge/clock.h"
#include "ui/core/models/column_id.h"
#include "ui/core/models/record_text.h"
#include "ui/core/style/colors.h"
#include "ui/core/style/format.h"
#include "ui/core/style/theme.h"
#include "ui/topics/records/format_text.h"

#include <QThreadPool>
#include <algorithm>
#include <array>
#include <limits>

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
    case RecordsModel::age:
        return isBefore(b, a, RecordsModel::time);
    default:
        return std::tuple(a.timestamp_ms, a.partition, a.offset) <
               std::tuple(b.timestamp_ms, b.partition, b.offset);
    }
}

constexpr std::size_t maxCachedTexts = 500;
constexpr std::size_t maxFieldCellBytes = 200;

bool isNumber(int column) {
    return column == RecordsModel::partition || column == RecordsModel::offset ||
           column == RecordsModel::size;
}

std::size_t recordMemoryBytes(const api::Record& record) {
    constexpr std::size_t allocationOverhead = 64;

    std::size_t bytes = sizeof record;
    if (record.key) bytes += allocationOverhead + record.key->size();
    if (record.value) bytes += allocationOverhead + record.value->size();
    for (const api::Header& header : record.headers) {
        bytes += allocationOverhead + sizeof header + header.key.size() +
                 (header.value ? header.value->size() : 0);
    }
    return bytes;
}

/// Finds the values of added columns in one record. It decodes each part at most once.
class RecordFieldReader {
public:
    RecordFieldReader(const api::Record& record, const RecordDecoder& decoder)
        : record_(record), decoder_(decoder) {}

    serde::Scalar read(const serde::RecordColumn& column) {
        const Part& part = partFor(column);
        if (column.path.empty()) return part.whole;
        if (part.isCut) return {.text = RecordsModel::tr("(too large)").toStdString()};
        if (part.tree && column.path.has_wildcard())
            return {serde::ValueKind::structure, serde::matches_as_array(column.path, *part.tree)};

        const auto node = part.tree ? column.path.find(*part.tree) : std::nullopt;
        return node ? scalar_of(*part.tree, *node) : serde::Scalar();
    }

private:
    using Kind = serde::RecordColumn::Kind;
    /// Every visible row is decoded on the UI thread.
    static constexpr std::size_t maxTextBytes = 256 << 10;

    struct Part {
        serde::Scalar whole; ///< Only for a header.
        std::optional<serde::JsonTree> tree;
        bool isCut = false;
    };

    const Part& partFor(const serde::RecordColumn& column) {
        const auto [at, isNew] = parts_.try_emplace({column.kind, column.header});
        if (isNew) {
            at->second =
                column.kind == Kind::header ? decodeHeader(column.header) : decodePayload(column.kind);
        }
        return at->second;
    }

    Part decodePayload(Kind kind) const {
        const auto which = kind == Kind::key ? serde::RecordPart::key : serde::RecordPart::value;
        const serde::Decoded decoded = decoder_.decode(record_, which, maxTextBytes);
        return {.tree = decoded.tree(), .isCut = decoded.cut};
    }

    /// The last header of a name counts, as in Kafka's Headers.lastHeader().
    Part decodeHeader(const std::string& name) const {
        const auto& headers = record_.headers;
        const auto found = std::ranges::find(headers.rbegin(), headers.rend(), name, &api::Header::key);
        if (found == headers.rend()) return {};
        if (!found->value) return {.whole = {serde::ValueKind::null, "null"}};

        const serde::Decoded decoded = serde::decode_header(*found->value, maxTextBytes);
        const std::string shown = decodedCell(decoded, *found->value, maxFieldCellBytes).toStdString();
        Part part{{serde::ValueKind::text, shown}, decoded.tree(), decoded.cut};
        if (part.tree && part.tree->node(0).kind == serde::JsonKind::number)
            part.whole.kind = serde::ValueKind::number;
        return part;
    }

    const api::Record& record_;
    const RecordDecoder& decoder_;
    std::map<std::pair<Kind, std::string>, Part> parts_;
};

} // namespace

void RecordsModel::start(Order order, Capacity capacity) {
    beginResetModel();
    capacity_ = capacity;
    bytes_ = 0;
    ring_.clear();
    sorted_.clear();
    textCache_.clear();
    order_ = order;
    dropped_ = 0;
    earliest_ = std::numeric_limits<qint64>::max();
    latest_ = -1;
    endResetModel();
}

void RecordsModel::append(const std::vector<api::Record>& page) {
    sort(noColumn, Qt::AscendingOrder);

    for (const api::Record& record : page) {
        if (record.timestamp_ms < 0) continue;
        earliest_ = std::min<qint64>(earliest_, record.timestamp_ms);
        latest_ = std::max<qint64>(latest_, record.timestamp_ms);
    }

    const auto isDeadLetter = [](const api::Record& record) {
        return std::ranges::any_of(record.headers, api::is_dead_letter_header, &api::Header::key);
    };
    if (!hasDeadLetters_ && std::ranges::any_of(page, isDeadLetter)) {
        hasDeadLetters_ = true;
        emit deadLettersFound();
    }

    for (std::size_t at = 0; at < page.size(); at += run) {
        insertRecords(std::span(page).subspan(at, std::min<std::size_t>(run, page.size() - at)));
        dropExcess();
    }
}

void RecordsModel::insertRecords(std::span<const api::Record> records) {
    // A small record might still fit, but it would follow a gap.
    if (order_ == Order::oldestFirst && dropped_ > 0) {
        dropped_ += std::ssize(records);
        return;
    }

    const int first = order_ == Order::newestFirst ? 0 : rowCount();
    beginInsertRows({}, first, first + static_cast<int>(records.size()) - 1);
    ring_.insert(ring_.end(), records.begin(), records.end());
    for (const api::Record& added : records) bytes_ += recordMemoryBytes(added);
    endInsertRows();
}

void RecordsModel::dropExcess() {
    int kept = rowCount();
    while (kept > 1 && (kept > capacity_.rows || bytes_ > capacity_.bytes))
        bytes_ -= recordMemoryBytes(record(--kept));

    const int count = rowCount() - kept;
    if (count == 0) return;

    beginRemoveRows({}, kept, rowCount() - 1);
    const auto first = order_ == Order::newestFirst ? ring_.begin() : ring_.end() - count;
    auto removed = std::make_shared<std::vector<api::Record>>(std::move_iterator(first),
                                                              std::move_iterator(first + count));
    ring_.erase(first, first + count);
    dropped_ += count;
    endRemoveRows();

    // Freeing memory that another thread allocated took a fifth of the UI thread's time during a tail.
    QThreadPool::globalInstance()->start([removed] { removed->clear(); });
}

bool RecordsModel::needsDates() const {
    if (latest_ < 0) return false;
    const qint64 now = wallMs();
    return !format::sameDay(earliest_, now, utc_) || !format::sameDay(latest_, now, utc_);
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
    if (!ring_.empty()) emit dataChanged(index(0, firstColumn), index(rowCount() - 1, columnCount() - 1));
}

void RecordsModel::setDecoder(RecordDecoder decoder) {
    decoder_ = std::move(decoder);
    clearTextCache();
}

void RecordsModel::setFields(const QStringList& paths) {
    const auto resize = [this](const QStringList& to) {
        fields_.clear();
        for (const QString& path : to) fields_.push_back(*serde::RecordColumn::parse(path.toStdString()));
        textCache_.clear();
    };

    if (!fields_.empty()) {
        beginRemoveColumns({}, columns, columnCount() - 1);
        resize({});
        endRemoveColumns();
    }
    if (paths.isEmpty()) return;

    beginInsertColumns({}, columns, columns + static_cast<int>(paths.size()) - 1);
    resize(paths);
    endInsertColumns();
}

void RecordsModel::setSentBack(std::function<bool(const api::Record&)> isSentBack) {
    isSentBack_ = std::move(isSentBack);
    clearTextCache();
}

void RecordsModel::setValueHidden(bool hidden) {
    if (std::exchange(isValueHidden_, hidden) != hidden) clearTextCache();
}

void RecordsModel::showBatches(bool shown) {
    showBatches_ = shown;
    clearTextCache();
}

void RecordsModel::setUtc(bool utc) {
    utc_ = utc;
    clearTextCache();
    emit headerDataChanged(Qt::Horizontal, time, time);
}

const RecordsModel::Texts& RecordsModel::texts(const api::Record& record) const {
    const RecordIdentity identity = recordIdentity(record);
    if (const auto found = textCache_.find(identity); found != textCache_.end()) return found->second;
    if (textCache_.size() >= maxCachedTexts) textCache_.clear();
    return textCache_[identity] = decode(record);
}

RecordsModel::Texts RecordsModel::decode(const api::Record& record) const {
    constexpr std::size_t keyLimit = 200, valueLimit = 400;

    Texts texts;
    texts.key = record.key ? decodedCell(decoder_.decode(record, serde::RecordPart::key, keyLimit),
                                         record.key->bytes(), keyLimit)
                           : tr("null");
    texts.value = record.value ? decodedCell(decoder_.decode(record, serde::RecordPart::value, valueLimit),
                                             record.value->bytes(), valueLimit)
                               : tr("null");
    texts.keyMismatch = mismatchText(decoder_, record, serde::RecordPart::key);
    texts.valueMismatch = mismatchText(decoder_, record, serde::RecordPart::value);

    if (const auto deadLetter = api::parse_dead_letter(record.headers)) {
        texts.from = cellText(base::as_bytes(deadLetter->origin.text()));
        texts.error = cellText(base::as_bytes(deadLetter->error));
        texts.isSentBack = isSentBack_ && isSentBack_(record);
    }

    RecordFieldReader reader(record, decoder_);
    for (const serde::RecordColumn& field : fields_)
        texts.fields << cellText(base::as_bytes(reader.read(field).text), maxFieldCellBytes);
    return texts;
}

QString RecordsModel::mismatch(const api::Record& record, int column) const {
    return column == key     ? texts(record).keyMismatch
           : column == value ? texts(record).valueMismatch
                             : QString();
}

std::pair<QString, RecordsModel::BadgeKind> RecordsModel::badge(const api::Record& record, int column) const {
    using enum api::TransactionStatus;
    if (column == error && texts(record).isSentBack) return {tr("sent back"), okBadge};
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
    case age:
        if (record.timestamp_ms < 0) return format::none;
        return format::age(record.timestamp_ms, wallMs());
    case from:
        return texts(record).from;
    case error:
        return texts(record).error;
    case time:
        if (record.timestamp_ms < 0) return format::none;
        return needsDates() ? format::dateTime(record.timestamp_ms, utc_)
                            : format::clockTime(record.timestamp_ms, utc_);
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
    case age:
    case time: {
        if (record.timestamp_ms < 0) return tr("This record carries no timestamp.");
        const QString kind = record.log_append_time ? tr("LogAppendTime: set by the broker")
                                                    : tr("CreateTime: set by the producer");
        return format::absoluteTime(record.timestamp_ms, utc_) + QLatin1Char('\n') + kind;
    }
    case error:
        return texts(record).isSentBack ? tr("You have already sent this record back.") : QString();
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
    const bool plain = item.control.empty();
    const bool standsForValue =
        isValueHidden_ && index.column() == columns &&
        (!plain || !item.value || (role != Qt::DisplayRole && role != Qt::AccessibleTextRole));
    const int column = standsForValue ? value : index.column();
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
    if (orientation != Qt::Horizontal || section < 0 || section >= columnCount()) return {};

    if (role == Qt::TextAlignmentRole) {
        return QVariant::fromValue(
            Qt::Alignment((isNumber(section) ? Qt::AlignRight : Qt::AlignLeft) | Qt::AlignVCenter));
    }
    if (role == Qt::ToolTipRole && section == partition) return tr("Partition");

    if (role != Qt::DisplayRole) return {};
    return section == partition ? tr("P", "short for partition, a narrow column") : columnTitle(section);
}

QString RecordsModel::columnName(int column) const {
    static constexpr std::array names{"age",  "time",  "partition", "offset", "key",
                                      "from", "error", "value",     "size"};
    static_assert(names.size() == columns);

    const auto at = static_cast<std::size_t>(column);
    return at < names.size() ? qt(names[at]) : qt(fields_[at - names.size()].name);
}

QString RecordsModel::columnTitle(int column) const {
    if (column < columns) {
        const QStringList titles{tr("Age"),       utc_ ? tr("Time (UTC)") : tr("Time"),
                                 tr("Partition"), tr("Offset"),
                                 tr("Key"),       tr("From"),
                                 tr("Error"),     tr("Value"),
                                 tr("Size")};
        return titles[column];
    }

    const serde::RecordColumn& field = fields_[static_cast<std::size_t>(column - columns)];
    if (field.path.empty()) return tr("Header: %1").arg(qt(field.header));
    return qt(field.name.starts_with("$.") ? field.name.substr(2) : field.name);
}

serde::Filter::Root RecordsModel::partOf(int column) const {
    using Root = serde::Filter::Root;
    using Kind = serde::RecordColumn::Kind;

    if (column == key) return Root::key;
    if (column == value) return Root::value;
    if (column == from || column == error) return Root::header;
    if (column < columns) return Root::constant;

    const Kind kind = fields_[static_cast<std::size_t>(column - columns)].kind;
    return kind == Kind::key ? Root::key : kind == Kind::value ? Root::value : Root::header;
}

/// Decodes the column of all records once. Empty if it is sorted without decoding.
std::vector<serde::Scalar> RecordsModel::sortKeys(int column) const {
    std::vector<serde::Scalar> keys;
    for (const api::Record& record : ring_) {
        if (column >= columns) {
            keys.push_back(RecordFieldReader(record, decoder_)
                               .read(fields_[static_cast<std::size_t>(column - columns)]));
        } else if (column == from || column == error)
            keys.push_back({serde::ValueKind::text, text(record, column).toStdString()});
    }
    return keys;
}

std::vector<std::size_t> RecordsModel::sortedIndexes(int column, Qt::SortOrder order) const {
    std::vector<std::size_t> indexes;
    for (int row = 0; row < rowCount(); ++row) indexes.push_back(ringIndex(row));

    const std::vector<serde::Scalar> fields = sortKeys(column);
    std::stable_sort(indexes.begin(), indexes.end(), [&](std::size_t a, std::size_t b) {
        if (order == Qt::DescendingOrder) std::swap(a, b);
        if (fields.empty()) return isBefore(ring_[a], ring_[b], column);
        if (fields[a].kind != fields[b].kind) return fields[a].kind < fields[b].kind;
        return compare(fields[a], fields[b]) < 0;
    });
    return indexes;
}

void RecordsModel::sort(int column, Qt::SortOrder order) {
    if (column >= columnCount() || ring_.empty() || (column < 0 && sorted_.empty())) return;

    emit layoutAboutToBeChanged({}, VerticalSortHint);
    const QModelIndexList before = persistentIndexList();
    QList<std::size_t> held;
    for (const QModelIndex& cell : before) held << ringIndex(cell.row());

    sorted_ = column < 0 ? std::vector<std::size_t>() : sortedIndexes(column, order);
    std::vector<int> rowAfter(ring_.size());
    for (int row = 0; row < rowCount(); ++row) rowAfter[ringIndex(row)] = row;

    QModelIndexList after;
    for (qsizetype i = 0; i < before.size(); ++i) after << createIndex(rowAfter[held[i]], before[i].column());
    changePersistentIndexList(before, after);
    emit layoutChanged({}, VerticalSortHint);
}

} // namespace ui
