#pragma once
// Table model of records in a bounded ring buffer. Cells are decoded when drawn, rows are inserted at most
// 500 at a time, and the oldest are dropped when the buffer is full. UI thread.

#include "api/commands/command.h"
#include "api/commands/record_commands.h"
#include "serde/filter.h"
#include "ui/features/records/record_decoder.h"

#include <QAbstractTableModel>
#include <QHash>
#include <QStringList>
#include <deque>

namespace ui {

class RecordsModel : public QAbstractTableModel {
    Q_OBJECT
public:
    /// Custom field columns follow these.
    enum Column { time, partition, offset, key, value, size, columns };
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
    static constexpr int defaultCapacity = 100'000;

    enum class Order { oldestFirst, newestFirst };

    explicit RecordsModel(int capacity = defaultCapacity, QObject* parent = nullptr);

    /// Clears the model and sets the order for new records.
    void start(Order order);
    /// Appends a page. Beyond the capacity, the oldest records are dropped.
    void append(const std::vector<api::Record>& page);
    /// Call it again when the decoder has new schemas.
    void setDecoder(RecordDecoder decoder);
    /// Sets the custom columns, as JSON paths into the value.
    void setFields(const QStringList& paths);
    void showBatches(bool shown);

    /// The number of records dropped since start().
    qint64 dropped() const { return dropped_; }

    /// The earliest and latest timestamp since start(). Without records, first > second.
    std::pair<qint64, qint64> times() const { return {earliest_, latest_}; }
    /// Whether any record is from another day, in which case all times show their date.
    bool needsDates() const;

    const api::Record& record(int row) const { return ring_[ringIndex(row)]; }
    /// The record's row, or -1.
    int find(int partition, qint64 offset) const;

    int rowCount(const QModelIndex& parent = {}) const override;
    int columnCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;
    /// Sorts the current records once. Records that arrive later are not inserted in sort order.
    void sort(int column, Qt::SortOrder order) override;

private:
    std::size_t ringIndex(int row) const {
        const auto i = static_cast<std::size_t>(row);
        return order_ == Order::newestFirst ? ring_.size() - 1 - i : i;
    }
    void insertRecordRange(const api::Record* from, int count);
    void dropOldest(int count);
    /// Cached cell texts, so that scrolling does not decode again.
    struct Texts {
        QString key, value;
        QString keyMismatch, valueMismatch; ///< See mismatchText().
        QStringList fields;
    };
    const Texts& texts(const api::Record& record) const;
    Texts decode(const api::Record& record) const;
    QString text(const api::Record& record, int column) const;
    QString toolTip(const api::Record& record, int column) const;
    QString mismatch(const api::Record& record, int column) const;
    std::pair<QString, BadgeKind> badge(const api::Record& record, int column) const;
    bool beginsBatch(int row) const;
    void clearTextCache();
    std::vector<serde::Scalar> fieldValues(int field) const;

    const int capacity_;
    Order order_ = Order::newestFirst;
    std::deque<api::Record> ring_; ///< In arrival order.
    qint64 dropped_ = 0;
    qint64 earliest_ = 0, latest_ = -1; ///< Timestamps since start().
    RecordDecoder decoder_;
    QStringList fields_;
    std::vector<std::optional<serde::JsonPath>> paths_; ///< The parsed fields_.
    bool showBatches_ = false;
    mutable QHash<std::pair<int, qint64>, Texts> textCache_; ///< by partition and offset
};

} // namespace ui
