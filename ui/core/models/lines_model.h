#pragma once
// A table model that is repeatedly given its complete contents. It signals only the differences, so views
// keep their selection and scroll position. UI thread.

#include "ui/core/models/column_id.h"
#include "ui/core/models/row_key.h"
#include "ui/core/style/colors.h"

#include <QAbstractTableModel>
#include <optional>
#include <vector>

namespace ui {

/// An item whose value for this role is a pillValue() is drawn as a status pill with its display text.
inline constexpr int pillRole = Qt::UserRole + 100;
/// Optional muted text after the pill.
inline constexpr int pillNoteRole = Qt::UserRole + 101;
inline QVariant pillValue(const style::StateColors& colors) {
    return QVariant::fromValue(&colors);
}

/// One cell. It sorts by `order` if that is valid, otherwise by `text`.
struct LineCell {
    QString text;
    QVariant order;
    QString toolTip;
    bool isBad = false; ///< Red text, for an error message. A state is a pillCell().
    const style::StateColors* pill = nullptr;
    bool operator==(const LineCell&) const = default;
};

/// A cell with a count, whose digits are grouped. It shows a dash if the value is unknown or negative.
LineCell countCell(std::optional<qint64> value, const QString& toolTip = {});
/// The same for an offset or an ID, whose digits are not grouped.
LineCell idCell(std::optional<qint64> value, const QString& toolTip = {});

/// A state, drawn as a status pill. `colors` must refer into style::colors().
LineCell pillCell(const QString& text, const style::StateColors& colors, const QString& toolTip = {});

/// One row. A cell that was not set is empty.
class Line {
public:
    explicit Line(RowKey rowKey);

    /// The reference is valid until another cell is set.
    LineCell& operator[](ColumnId column);
    const LineCell& operator[](ColumnId column) const;
    bool hasSameCells(const Line& other) const;

    RowKey key; ///< Unique within a table.

private:
    std::vector<LineCell> cells_;
};

/// The key of a row of a LinesModel, or of a proxy for one. It is empty if `index` is invalid.
RowKey rowKeyAt(const QModelIndex& index);

class LinesModel : public QAbstractTableModel {
    Q_OBJECT
public:
    static constexpr int sortRole = Qt::UserRole;
    static constexpr int keyRole = Qt::UserRole + 1; ///< Read it with rowKeyAt().

    struct Column {
        ColumnId id;
        QString title;
        bool isNumber = false;
    };

    /// REQUIRES: `columns` lists all enumerators of one enum, in order.
    explicit LinesModel(std::vector<Column> columns, QObject* parent = nullptr);

    /// Replaces all rows. A row that changes position is removed and inserted, which deselects it.
    void set(std::vector<Line> lines);

    int rowCount(const QModelIndex& parent = {}) const override;
    int columnCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

private:
    void removeGone(const std::vector<Line>& lines);
    QVariant alignment(int column) const;

    std::vector<Column> columns_;
    std::vector<Line> lines_;
};

} // namespace ui
