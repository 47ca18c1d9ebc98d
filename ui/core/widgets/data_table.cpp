#include "ui/core/widgets/data_table.h"

#include "ui/core/models/record_text.h"
#include "ui/core/style/format.h"
#include "ui/core/style/theme.h"

#include <QHeaderView>
#include <QKeyEvent>
#include <QMetaMethod>
#include <QRegularExpression>
#include <QScopedValueRollback>
#include <QSettings>
#include <algorithm>
#include <cmath>
#include <cstdlib>

namespace ui {

using namespace Qt::StringLiterals;

DataTable::DataTable(const QString& name, QWidget* parent) : QTableView(parent), name_(name) {
    setShowGrid(false);
    setWordWrap(false);
    setFrameShape(QFrame::NoFrame);
    setSelectionBehavior(SelectRows);
    setVerticalScrollMode(ScrollPerItem);
    setHorizontalScrollMode(ScrollPerPixel);
    setTabKeyNavigation(false);
    setEditTriggers(NoEditTriggers);
    verticalHeader()->hide();
    verticalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    verticalHeader()->setDefaultSectionSize(fontMetrics().height() + 12);
    verticalHeader()->setMinimumSectionSize(fontMetrics().height() + 4);
    horizontalHeader()->setHighlightSections(false);
    horizontalHeader()->setDefaultAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    horizontalHeader()->setSectionsMovable(true);
    horizontalHeader()->setMinimumSectionSize(36);
    connect(this, &QTableView::doubleClicked, this, &DataTable::rowActivated);
}

void DataTable::setUp(QAbstractItemModel* newModel, Widths widths, bool sortable) {
    setModel(newModel);
    QHeaderView* header = horizontalHeader();
    setSortingEnabled(sortable);
    header->setSortIndicatorShown(sortable);
    const double scale = fontMetrics().horizontalAdvance(u'0') / 8.0;
    for (const int width : widths) {
        const int column = static_cast<int>(columns_.size());
        const int wanted =
            std::max(static_cast<int>(std::abs(width) * scale), header->sectionSizeHint(column));
        header->resizeSection(column, wanted);
        columns_.push_back({wanted});
        if (width < 0) {
            stretchColumn_ = column;
            minStretchWidth_ = wanted;
        }
    }
    if (!name_.isEmpty()) {
        restoreColumns();
        header->viewport()->installEventFilter(this);
    }
    connect(header, &QHeaderView::sectionResized, this,
            [this](int column, int, int width) { onSectionResized(column, width); });
    if (stretchColumn_ < 0) return;
    header->setSectionResizeMode(QHeaderView::Interactive);
    header->setStretchLastSection(false);
}

void DataTable::onSectionResized(int column, int width) {
    if (distributingWidth_) return;
    if (column < static_cast<int>(columns_.size())) {
        Column& entry = columns_[static_cast<std::size_t>(column)];
        entry.preferred = width;
        entry.userSized = entry.userSized || headerPressed_;
    }
    if (column != stretchColumn_) distributeWidth();
}

// QHeaderView::Stretch is not used because it has no minimum width and would clip the column.
void DataTable::distributeWidth() {
    if (stretchColumn_ < 0 || distributingWidth_) return;
    const QScopedValueRollback busy(distributingWidth_, true);
    if (fitToContents_) resizeFixedColumns();
    QHeaderView* header = horizontalHeader();
    const int others = header->length() - header->sectionSize(stretchColumn_);
    header->resizeSection(stretchColumn_, std::max(minStretchWidth_, viewport()->width() - others));
}

void DataTable::fitTexts() {
    fitToContents_ = true;
    horizontalHeader()->setResizeContentsPrecision(0); // Measure only the visible rows.
    measureTimer_.setSingleShot(true);
    measureTimer_.setInterval(200);
    connect(&measureTimer_, &QTimer::timeout, this, [this] {
        measure();
        distributeWidth();
    });
    const auto later = [this] {
        if (isVisible() && !measureTimer_.isActive()) measureTimer_.start();
    };
    connect(model(), &QAbstractItemModel::rowsInserted, this, later);
    connect(model(), &QAbstractItemModel::dataChanged, this, later);
    connect(model(), &QAbstractItemModel::modelReset, this, later);
}

/// Measured widths only grow until the table is resized, so columns do not jitter as numbers change.
void DataTable::measure() {
    if (!fitToContents_ || !isVisible()) return;
    for (std::size_t i = 0; i < columns_.size(); ++i) {
        const int column = static_cast<int>(i);
        const int maxWidth =
            column == stretchColumn_ ? QWIDGETSIZE_MAX : 45 * fontMetrics().averageCharWidth();
        const int wanted = std::max(std::min(maxWidth, sizeHintForColumn(column) + 1),
                                    horizontalHeader()->sectionSizeHint(column));
        columns_[i].need = std::max(columns_[i].need, wanted);
    }
}

void DataTable::resizeFixedColumns() {
    int preferredTotal = 0, spare = 0;
    const auto give = [](const Column& entry) {
        return entry.userSized ? 0 : std::max(0, entry.preferred - entry.need);
    };
    for (std::size_t i = 0; i < columns_.size(); ++i) {
        if (static_cast<int>(i) == stretchColumn_) continue;
        preferredTotal += columns_[i].preferred;
        spare += give(columns_[i]);
    }
    const Column& stretch = columns_[static_cast<std::size_t>(stretchColumn_)];
    int left = viewport()->width() - preferredTotal - std::max(minStretchWidth_, stretch.need);
    const double part =
        left >= 0 || stretch.need == 0 ? 0 : std::min(1.0, -double(left) / std::max(1, spare));
    for (std::size_t i = 0; i < columns_.size(); ++i) {
        const Column& entry = columns_[i];
        if (static_cast<int>(i) == stretchColumn_) continue;
        const int given = static_cast<int>(std::ceil(give(entry) * part));
        const int taken =
            entry.userSized ? 0 : std::clamp(entry.need - entry.preferred, 0, std::max(0, left));
        left -= taken;
        horizontalHeader()->resizeSection(static_cast<int>(i), entry.preferred - given + taken);
    }
}

void DataTable::resizeEvent(QResizeEvent* event) {
    QTableView::resizeEvent(event);
    for (Column& column : columns_) column.need = 0;
    measure();
    distributeWidth();
}

void DataTable::showEvent(QShowEvent* event) {
    QTableView::showEvent(event);
    measure();
    if (fitToContents_) distributeWidth();
}

bool DataTable::eventFilter(QObject* watched, QEvent* event) {
    if (watched == horizontalHeader()->viewport()) {
        const QEvent::Type type = event->type();
        headerPressed_ =
            headerPressed_ || type == QEvent::MouseButtonPress || type == QEvent::MouseButtonDblClick;
        // The header sorts or moves only after this event, so save later.
        if (type == QEvent::MouseButtonRelease)
            QTimer::singleShot(0, this, [this] {
                headerPressed_ = false;
                saveColumns();
            });
    }
    return QTableView::eventFilter(watched, event);
}

// Saves immediately rather than on destruction, because the model may be destroyed before the table.
void DataTable::saveColumns() const {
    const QHeaderView* header = horizontalHeader();
    const int count = static_cast<int>(columns_.size());
    QStringList widths, order;
    for (const Column& column : columns_) widths << QString::number(column.userSized ? column.preferred : 0);
    for (int place = 0; place < header->count(); ++place)
        if (const int column = header->logicalIndex(place); column < count) order << QString::number(column);
    QSettings settings;
    settings.beginGroup(u"columns/"_s + name_);
    settings.setValue("widths"_L1, widths);
    settings.setValue("order"_L1, order);
    if (!isSortingEnabled() || header->sortIndicatorSection() >= count) return;
    settings.setValue("sorted"_L1, header->sortIndicatorSection());
    settings.setValue("descending"_L1, header->sortIndicatorOrder() == Qt::DescendingOrder);
}

void DataTable::restoreColumns() {
    QSettings settings;
    settings.beginGroup(u"columns/"_s + name_);
    const QStringList widths = settings.value("widths"_L1).toStringList();
    const QStringList order = settings.value("order"_L1).toStringList();
    if (widths.size() != static_cast<qsizetype>(columns_.size()) || order.size() != widths.size()) return;
    QHeaderView* header = horizontalHeader();
    for (int column = 0; column < widths.size(); ++column) {
        const int width = widths[column].toInt();
        const int from = header->visualIndex(order[column].toInt());
        if (from >= 0) header->moveSection(from, column);
        if (width <= 0) continue;
        header->resizeSection(column, width);
        columns_[static_cast<std::size_t>(column)] = {header->sectionSize(column), 0, true};
    }
    const int sorted = settings.value("sorted"_L1, -1).toInt();
    if (!isSortingEnabled() || sorted < 0 || sorted >= widths.size()) return;
    header->setSortIndicator(sorted, settings.value("descending"_L1).toBool() ? Qt::DescendingOrder
                                                                              : Qt::AscendingOrder);
}

void DataTable::fit(int column, const QString& text) {
    ensurePolished();
    QStyleOptionViewItem option;
    initViewItemOption(&option);
    option.features |= QStyleOptionViewItem::HasDisplay;
    option.text = text;
    const int wanted = style()->sizeFromContents(QStyle::CT_ItemViewItem, &option, {}, this).width() + 1;
    horizontalHeader()->resizeSection(column, std::max(wanted, columnWidth(column)));
}

void DataTable::fitFirst(int column) {
    const auto widen = [this, column] {
        const int wanted = sizeHintForIndex(model()->index(0, column)).width() + 1;
        if (wanted > columnWidth(column)) horizontalHeader()->resizeSection(column, wanted);
    };
    connect(model(), &QAbstractItemModel::rowsInserted, this, widen);
    widen();
}

void DataTable::growWithCells(int column, int characters) {
    const auto widen = [this, column, characters](const QModelIndex&, int first, int last) {
        constexpr int max_measured_rows = 50; // The number of rows measured in a large insertion.
        int wanted = columnWidth(column);
        for (int row = std::max(first, last - max_measured_rows); row <= last; ++row)
            wanted = std::max(wanted, sizeHintForIndex(model()->index(row, column)).width() + 1);
        wanted = std::min(wanted, characters * fontMetrics().averageCharWidth());
        if (wanted > columnWidth(column)) horizontalHeader()->resizeSection(column, wanted);
    };
    connect(model(), &QAbstractItemModel::rowsInserted, this, widen);
    widen({}, 0, model()->rowCount() - 1);
}

QByteArray DataTable::csv() const {
    static const QRegularExpression grouping(u"(?<=\\d)%1(?=\\d)"_s.arg(format::thinSpace));
    QByteArray all;
    for (int row = -1; row < model()->rowCount(); ++row) {
        QByteArrayList cells;
        for (int place = 0; place < model()->columnCount(); ++place) {
            const int column = horizontalHeader()->logicalIndex(place);
            const QModelIndex cell = model()->index(row, column);
            QString text = (row < 0 ? model()->headerData(column, Qt::Horizontal) : cell.data()).toString();
            if (text.isEmpty()) text = cell.data(Qt::AccessibleTextRole).toString(); // For painted cells.
            if (!isColumnHidden(column))
                cells << spreadsheetField(text.remove(grouping).replace(format::thinSpace, u' '));
        }
        all += cells.join(',') + "\r\n";
    }
    return all;
}

void DataTable::keyPressEvent(QKeyEvent* event) {
    if ((event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter) && currentIndex().isValid()) {
        // If rows cannot be activated, leave Enter to the dialog.
        event->setAccepted(isSignalConnected(QMetaMethod::fromSignal(&DataTable::rowActivated)));
        emit rowActivated(currentIndex());
        return;
    }
    if (event->matches(QKeySequence::Copy)) return copy();
    QTableView::keyPressEvent(event);
}

} // namespace ui
