#include "ui/topics/records/fields/figures_table.h"

#include "ui/core/bridge/run_in_pool.h"
#include "ui/core/panes/dialogs.h"
#include "ui/core/style/colors.h"
#include "ui/core/style/format.h"
#include "ui/core/widgets/cell_delegate.h"
#include "ui/topics/records/fields/profile_text.h"

#include <QDateTime>
#include <QHeaderView>
#include <QPainter>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

using FigureKind = FiguresTable::Column::Kind;
constexpr int countShareRole = Qt::UserRole;

/// The hour that repeats at the end of daylight saving time also gets its zone.
QString stepTitle(qint64 timeMs, qint64 stepMs, bool utc) {
    const QString title = steppedTime(timeMs, stepMs, utc);
    const bool repeats =
        stepMs <= profile::hour_ms && (steppedTime(timeMs - profile::hour_ms, stepMs, utc) == title ||
                                       steppedTime(timeMs + profile::hour_ms, stepMs, utc) == title);
    return repeats ? title + u' ' + QDateTime::fromMSecsSinceEpoch(timeMs).timeZoneAbbreviation() : title;
}

/// A count, followed by a bar of its share of the largest.
class CountBarDelegate : public CellDelegate {
public:
    using CellDelegate::CellDelegate;

    QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex&) const override {
        return {2 * numberWidth(option) + 3 * padding, option.rect.height()};
    }

private:
    static int numberWidth(const QStyleOptionViewItem& option) {
        return option.fontMetrics.horizontalAdvance(u"88 888 888"_s);
    }

    void paintContent(QPainter& painter, const QStyleOptionViewItem& option,
                      const QModelIndex& index) const override {
        constexpr qreal barHeight = 8;
        const QRect number(option.rect.topLeft(), QSize(numberWidth(option), option.rect.height()));
        painter.setPen(style::colors().text);
        painter.drawText(number, Qt::AlignRight | Qt::AlignVCenter, index.data().toString());

        const qreal room = option.rect.width() - number.width() - 2 * padding;
        const QRectF bar(number.right() + padding, number.center().y() - barHeight / 2 + 1,
                         std::max(2.0, room * index.data(countShareRole).toDouble()), barHeight);
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setPen(Qt::NoPen);
        painter.setOpacity(0.55);
        painter.setBrush(style::colors().accentLine);
        painter.drawRoundedRect(bar, 2, 2);
    }
};

} // namespace

class FiguresTable::Model : public QAbstractTableModel {
public:
    using QAbstractTableModel::QAbstractTableModel;

    /// With the same columns, the view keeps its position.
    void set(Rows newRows, std::vector<Column> newColumns, bool newUtc) {
        const int before = rowCount(), after = static_cast<int>(newRows->size());
        const bool resets = newColumns != columns;
        if (resets)
            beginResetModel();
        else if (after != before)
            after > before ? beginInsertRows({}, before, after - 1) : beginRemoveRows({}, after, before - 1);

        rows = std::move(newRows);
        columns = std::move(newColumns);
        utc = newUtc;
        largestCount_ = 1;
        for (std::size_t row = 0; row < rows->size() && countColumn() < columnCount(); ++row) {
            largestCount_ =
                std::max(largestCount_, rows->integer(row, static_cast<std::size_t>(countColumn())));
        }

        if (resets) return endResetModel();
        if (after != before) after > before ? endInsertRows() : endRemoveRows();
        if (after > 0) emit dataChanged(index(0, firstColumn), index(after - 1, columnCount() - 1));
    }

    int countColumn() const {
        return static_cast<int>(std::ranges::find(columns, FigureKind::count, &Column::kind) -
                                columns.begin());
    }
    int rowCount(const QModelIndex& parent = {}) const override {
        return parent.isValid() || !rows ? 0 : static_cast<int>(rows->size());
    }
    int columnCount(const QModelIndex& parent = {}) const override {
        return parent.isValid() ? 0 : static_cast<int>(columns.size());
    }

    QVariant headerData(int section, Qt::Orientation orientation, int role) const override {
        if (orientation != Qt::Horizontal || section < 0 || section >= columnCount()) return {};
        const Column& column = columns[static_cast<std::size_t>(section)];
        if (role == Qt::DisplayRole) return column.title;
        return role == Qt::TextAlignmentRole ? alignmentOf(column) : QVariant();
    }

    QVariant data(const QModelIndex& index, int role) const override {
        if (!index.isValid() || index.row() >= rowCount()) return {};
        const auto row = static_cast<std::size_t>(index.row()), at = static_cast<std::size_t>(index.column());
        const Column& column = columns[at];
        const profile::TypedText cell = rows->cell(row, at);
        const bool isNull = cell.type == serde::ValueType::null;

        if (role == Qt::TextAlignmentRole) return alignmentOf(column);
        if (role == Qt::ForegroundRole && isNull) return style::colors().textMuted;
        if (role == countShareRole)
            return static_cast<double>(rows->integer(row, at)) / static_cast<double>(largestCount_);
        if (role != Qt::DisplayRole) return {};

        if (column.kind == FigureKind::value) return valueText(cell);
        if (isNull) return QString(format::none);
        return column.kind == FigureKind::time ? stepTitle(rows->integer(row, at), column.stepMs, utc)
                                               : groupedNumber(cell.text);
    }

    Rows rows;
    std::vector<Column> columns;
    bool utc = false;

private:
    static QVariant alignmentOf(const Column& column) {
        return QVariant::fromValue((column.kind == FigureKind::figure ? Qt::AlignRight : Qt::AlignLeft) |
                                   Qt::AlignVCenter);
    }

    std::int64_t largestCount_ = 1;
};

FiguresTable::FiguresTable(QWidget* parent) : DataTable({}, parent), model_(new Model(this)) {
    setUp(model_, true);
    verticalHeader()->setDefaultSectionSize(fontMetrics().height() + 6);

    connect(horizontalHeader(), &QHeaderView::sectionClicked, this, [this](int section) {
        const auto column = static_cast<std::size_t>(section);
        const FigureKind kind = model_->columns[column].kind;
        const bool startsLargest = kind == FigureKind::count || kind == FigureKind::figure;
        emit orderRequested({column, column == order_.column ? !order_.is_descending : startsLargest});
    });
}

const FiguresTable::Rows& FiguresTable::rows() const {
    return model_->rows;
}

void FiguresTable::setRows(Rows rows, std::vector<Column> columns, profile::RowOrder order, bool utc) {
    order_ = order;
    horizontalHeader()->setSortIndicator(static_cast<int>(order.column),
                                         order.is_descending ? Qt::DescendingOrder : Qt::AscendingOrder);
    if (rows == model_->rows && columns == model_->columns && utc == model_->utc) return;

    const int oldCountColumn = model_->countColumn();
    model_->set(std::move(rows), std::move(columns), utc);

    QAbstractItemDelegate* bars = itemDelegateForColumn(oldCountColumn);
    setItemDelegateForColumn(oldCountColumn, nullptr);
    setItemDelegateForColumn(model_->countColumn(), bars ? bars : new CountBarDelegate(this));
    enum Numbered : int {}; // The columns are not known at compile time.
    setStretchColumn(
        Numbered{model_->countColumn() < model_->columnCount() ? model_->countColumn() : firstColumn});
}

void FiguresTable::exportRows(const QString& name, profile::TableWriter writer) {
    const QString jsonFilter = tr("JSON lines (*.jsonl)");
    const auto write = [this, jsonFilter, rows = rows(), writer](const QString& path, const QString& filter) {
        const bool isJson = path.endsWith(".jsonl"_L1) || (filter == jsonFilter && !path.endsWith(".csv"_L1));
        const auto work = [=] {
            std::string text = isJson ? std::string() : writer.csv_heading();
            for (std::size_t row = 0; row < rows->size(); ++row)
                text += isJson ? writer.json(*rows, row) + '\n' : writer.csv_line(*rows, row);
            return savePrivately(path, QByteArray::fromStdString(text));
        };

        runInPool(work, this, [this, path](const QString& error) {
            if (!error.isEmpty())
                showMessageBox(window(), tr("Export"), tr("Could not write %1: %2").arg(path, error));
        });
    };
    promptSavePath(this, tr("Export"), name + ".csv"_L1, {tr("Comma-separated values (*.csv)"), jsonFilter},
                   write);
}

} // namespace ui
