#include "ui/core/models/lines_model.h"
#include "ui/core/style/format.h"

#include <QTextDocument>
#include <algorithm>
#include <set>

namespace ui {

LineCell countCell(std::optional<qint64> value, const QString& toolTip) {
    const qint64 count = value.value_or(-1);
    return {count < 0 ? QString(format::none) : format::number(count), count, toolTip};
}

LineCell idCell(std::optional<qint64> value, const QString& toolTip) {
    const qint64 id = value.value_or(-1);
    return {id < 0 ? QString(format::none) : format::id(id), id, toolTip};
}

LineCell pillCell(const QString& text, const style::StateColors& colors, const QString& toolTip) {
    return {.text = text, .toolTip = toolTip, .pill = &colors};
}

Line::Line(RowKey rowKey) : key(std::move(rowKey)) {}

LineCell& Line::operator[](ColumnId column) {
    const auto index = static_cast<std::size_t>(column.index);
    if (index >= cells_.size()) cells_.resize(index + 1);
    return cells_[index];
}

const LineCell& Line::operator[](ColumnId column) const {
    static const LineCell empty;
    const auto index = static_cast<std::size_t>(column.index);
    return index < cells_.size() ? cells_[index] : empty;
}

bool Line::hasSameCells(const Line& other) const {
    return cells_ == other.cells_;
}

RowKey rowKeyAt(const QModelIndex& index) {
    return index.data(LinesModel::keyRole).value<RowKey>();
}

LinesModel::LinesModel(std::vector<Column> columns, QObject* parent)
    : QAbstractTableModel(parent), columns_(std::move(columns)) {}

void LinesModel::removeGone(const std::vector<Line>& lines) {
    // Most updates only change cells or append rows.
    const auto firstDifference = std::ranges::mismatch(lines_, lines, {}, &Line::key, &Line::key);
    if (firstDifference.in1 == lines_.end()) return;

    std::set<RowKey> keys;
    for (const Line& line : lines) keys.insert(line.key);
    for (int row = rowCount() - 1; row >= 0; --row) {
        const int last = row;
        while (row >= 0 && !keys.contains(lines_[static_cast<std::size_t>(row)].key)) --row;
        if (row == last) continue;
        beginRemoveRows({}, row + 1, last);
        lines_.erase(lines_.begin() + (row + 1), lines_.begin() + (last + 1));
        endRemoveRows();
    }
}

void LinesModel::set(std::vector<Line> lines) {
    if (lines_.empty() || lines.empty()) {
        if (lines_.empty() && lines.empty()) return;

        beginResetModel();
        lines_ = std::move(lines);
        endResetModel();
        return;
    }

    removeGone(lines);
    for (std::size_t i = 0; i < lines.size(); ++i) {
        const int row = static_cast<int>(i);
        if (i == lines_.size()) {
            beginInsertRows({}, row, static_cast<int>(lines.size()) - 1);
            std::move(lines.begin() + row, lines.end(), std::back_inserter(lines_));
            return endInsertRows();
        }

        if (lines_[i].key != lines[i].key) {
            beginInsertRows({}, row, row);
            lines_.insert(lines_.begin() + row, std::move(lines[i]));
            endInsertRows();
        } else if (!lines_[i].hasSameCells(lines[i])) {
            lines_[i] = std::move(lines[i]);
            emit dataChanged(index(row, firstColumn), index(row, columnCount() - 1));
        }
    }

    if (lines_.size() == lines.size()) return;
    // Rows that moved were inserted above; remove their old copies.
    beginRemoveRows({}, static_cast<int>(lines.size()), rowCount() - 1);
    lines_.erase(lines_.begin() + std::ssize(lines), lines_.end());
    endRemoveRows();
}

int LinesModel::rowCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : static_cast<int>(lines_.size());
}

int LinesModel::columnCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : static_cast<int>(columns_.size());
}

QVariant LinesModel::alignment(int column) const {
    const bool isNumber = columns_[static_cast<std::size_t>(column)].isNumber;
    return QVariant::fromValue(Qt::Alignment((isNumber ? Qt::AlignRight : Qt::AlignLeft) | Qt::AlignVCenter));
}

QVariant LinesModel::data(const QModelIndex& index, int role) const {
    if (!index.isValid() || index.row() >= rowCount()) return {};

    const Line& line = lines_[static_cast<std::size_t>(index.row())];
    const LineCell& cell = line[columns_.at(static_cast<std::size_t>(index.column())).id];

    switch (role) {
    case Qt::DisplayRole:
        return cell.text;
    case Qt::ForegroundRole:
        return cell.isBad ? QVariant(style::colors().bad.text) : QVariant();
    case Qt::ToolTipRole: // Qt would render a name that contains a tag as HTML.
        return Qt::mightBeRichText(cell.toolTip) ? Qt::convertFromPlainText(cell.toolTip) : cell.toolTip;
    case Qt::TextAlignmentRole:
        return alignment(index.column());
    case pillRole:
        return cell.pill && !cell.text.isEmpty() ? pillValue(*cell.pill) : QVariant();
    case sortRole:
        return cell.order.isValid() ? cell.order : QVariant(cell.text);
    case keyRole:
        return QVariant::fromValue(line.key);
    }
    return {};
}

QVariant LinesModel::headerData(int section, Qt::Orientation orientation, int role) const {
    if (orientation != Qt::Horizontal || section >= columnCount()) return {};
    if (role == Qt::TextAlignmentRole) return alignment(section);
    return role == Qt::DisplayRole ? QVariant(columns_[static_cast<std::size_t>(section)].title) : QVariant();
}

} // namespace ui
