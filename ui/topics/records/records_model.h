#pragma once
// Table model of records in a ring buffer that is bounded in rows and in bytes. Cells are decoded when drawn,
// and rows are inserted at most 500 at a time. When it is full, the bottom rows are dropped. UI thread.

#include "api/commands/command.h"
#include "api/commands/record_commands.h"
#include "serde/filter.h"
#include "serde/record_writer.h"
#include "ui/topics/records/record_decoder.h"

#include <QAbstractTableModel>
#include <QStringList>
#include <deque>
#include <map>
#include <span>
#include <tuple>

namespace ui {

/// Includes the leader epoch, because a live tail sees offsets again after a log truncation.
using RecordIdentity = std::tuple<std::int32_t, std::int64_t, std::int32_t>;
inline RecordIdentity recordIdentity(const api::Record& record) {
    return {record.partition, record.offset, record.leader_epoch};
}

class RecordsModel : public QAbstractTableModel {
    Q_OBJECT
public:
    /// The added columns follow these.
    enum Column { age, time, partition, offset, key, from, error, value, size, columns };
    /// True if the key or value in this cell is null.
    static constexpr int nullRole = Qt::UserRole;
    /// The muted note beside "null".
    static constexpr int noteRole = Qt::UserRole + 1;
    /// The badge before the text ("aborted", "wrong format"), and its BadgeKind.
    static constexpr int badgeRole = Qt::UserRole + 2, badgeKindRole = Qt::UserRole + 3;
    enum BadgeKind { okBadge, warningBadge, badBadge };
    /// True if batches are shown and this record starts a new batch in its partition.
    static constexpr int batchRole = Qt::UserRole + 4;
    static constexpr int run = 500;

    /// One record is kept even if it is larger.
    struct Capacity {
        int rows;
        std::size_t bytes;
    };
    static constexpr Capacity pageCapacity{100'000, 64 << 20}, tailCapacity{10'000, 16 << 20};

    enum class Order { oldestFirst, newestFirst };

    using QAbstractTableModel::QAbstractTableModel;

    /// Clears the model and sets the order for new records.
    void start(Order order, Capacity capacity = pageCapacity);
    /// The records must own their bytes, as those of a scan do. A slice would keep its whole buffer alive.
    void append(const std::vector<api::Record>& page);
    /// Call it again when the decoder has new schemas.
    void setDecoder(RecordDecoder decoder);
    /// Sets the added columns. REQUIRES: TopicViewSettings::isColumnPath() accepts them.
    void setFields(const QStringList& paths);
    /// Marks the dead letters for which `isSentBack` holds. Call it again when its results change.
    void setSentBack(std::function<bool(const api::Record&)> isSentBack);
    /// While the value is hidden, the first added column has its badge, and says that it is null.
    void setValueHidden(bool hidden);
    void showBatches(bool shown);
    void setUtc(bool utc);

    /// Identifies a column in any language: "offset", or the path of an added column.
    QString columnName(int column) const;
    QString columnTitle(int column) const;
    /// The part of a record that the column shows, or `constant` if it shows metadata.
    serde::Filter::Root partOf(int column) const;
    /// Whether the model has ever had a record with the headers of a dead letter.
    bool hasDeadLetters() const { return hasDeadLetters_; }

    /// The number of records dropped since start().
    qint64 dropped() const { return dropped_; }

    /// Whether any record is from another day, in which case all times show their date.
    bool needsDates() const;

    const api::Record& record(int row) const { return ring_[ringIndex(row)]; }
    /// The record's row, or -1.
    int find(int partition, qint64 offset) const;

    int rowCount(const QModelIndex& parent = {}) const override;
    int columnCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;
    /// Sorts the rows until the next append(). A negative column restores the order of arrival.
    void sort(int column, Qt::SortOrder order) override;

signals:
    void deadLettersFound();

private:
    std::size_t ringIndex(int row) const {
        const auto i = static_cast<std::size_t>(row);
        if (!sorted_.empty()) return sorted_[i];
        return order_ == Order::newestFirst ? ring_.size() - 1 - i : i;
    }
    void insertRecords(std::span<const api::Record> records);
    void dropExcess();

    /// Cached cell texts, so that scrolling does not decode again.
    struct Texts {
        QString key, value, from, error;
        QString keyMismatch, valueMismatch; ///< See mismatchText().
        QStringList fields;
        bool isSentBack = false;
    };
    const Texts& texts(const api::Record& record) const;
    Texts decode(const api::Record& record) const;
    QString text(const api::Record& record, int column) const;
    QString toolTip(const api::Record& record, int column) const;
    QString mismatch(const api::Record& record, int column) const;
    std::pair<QString, BadgeKind> badge(const api::Record& record, int column) const;
    bool beginsBatch(int row) const;
    void clearTextCache();
    std::vector<serde::Scalar> sortKeys(int column) const;
    std::vector<std::size_t> sortedIndexes(int column, Qt::SortOrder order) const;

    Capacity capacity_ = pageCapacity;
    Order order_ = Order::newestFirst;
    std::deque<api::Record> ring_;    ///< In arrival order.
    std::vector<std::size_t> sorted_; ///< The index in `ring_` of each row. Empty unless sorted.
    std::size_t bytes_ = 0;           ///< The memory that `ring_` uses.
    qint64 dropped_ = 0;
    qint64 earliest_ = 0, latest_ = -1; ///< Timestamps since start().
    RecordDecoder decoder_;
    std::function<bool(const api::Record&)> isSentBack_;
    std::vector<serde::RecordColumn> fields_;
    bool showBatches_ = false, utc_ = false, hasDeadLetters_ = false, isValueHidden_ = false;
    mutable std::map<RecordIdentity, Texts> textCache_;
};

} // namespace ui
