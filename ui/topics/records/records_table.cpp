#include "ui/topics/records/records_table.h"

#include "ui/core/panes/dialogs.h"
#include "ui/topics/records/record_delegate.h"
#include "ui/topics/records/record_view_menu.h"
#include "ui/topics/records/records_model.h"

#include <QHeaderView>
#include <QMenu>
#include <QScrollBar>
#include <algorithm>

namespace ui {
namespace {

/// Keeps each partition in offset order, and merges partitions by their highest timestamp so far.
std::vector<api::Record> dataRecordsInLogOrder(std::vector<const api::Record*> records) {
    std::ranges::sort(records, {}, &api::Record::offset);

    std::map<std::int32_t, std::int64_t> reachedMs;
    std::multimap<std::int64_t, const api::Record*> merged;
    for (const api::Record* record : records) {
        std::int64_t& reached = reachedMs[record->partition];
        reached = std::max(reached, record->timestamp_ms);
        if (record->control.empty()) merged.emplace(reached, record);
    }

    std::vector<api::Record> ordered;
    for (const auto& [timeMs, record] : merged) ordered.push_back(*record);
    return ordered;
}

} // namespace

RecordsTable::RecordsTable(RecordsModel& records, TopicViewSettings& settings, QWidget* parent)
    : DataTable({}, parent), records_(records), settings_(settings),
      delegate_(new RecordCellDelegate(records, this)) {
    // Qt would make the neighbour of an evicted row current. This runs first, because it is connected first.
    connect(&records_, &RecordsModel::rowsAboutToBeRemoved, this,
            [this](const QModelIndex&, int first, int last) {
                if (currentRow() >= first && currentRow() <= last) selectionModel()->clear();
            });

    QHeaderView* header = horizontalHeader();
    const auto clearSorting = [header] { header->setSortIndicator(noColumn, Qt::DescendingOrder); };
    clearSorting();
    setUp(&records_, true);
    header->setSortIndicatorClearable(true);

    setAccessibleName(tr("Records"));
    setSelectionMode(ExtendedSelection);
    verticalHeader()->setDefaultSectionSize(fontMetrics().height() + 6);

    header->setContextMenuPolicy(Qt::CustomContextMenu);
    connect(header, &QWidget::customContextMenuRequested, this, &RecordsTable::showHeaderMenu);
    connect(this, &DataTable::headerReleased, this, &RecordsTable::rememberLayout);
    connect(header, &QHeaderView::sectionClicked, this, &RecordsTable::rememberSorting);

    connect(&records_, &RecordsModel::rowsInserted, this, clearSorting);
    connect(&records_, &RecordsModel::modelReset, this, clearSorting);
    connect(&records_, &RecordsModel::modelReset, this, &RecordsTable::scrollToTop);
    connect(&records_, &RecordsModel::deadLettersFound, this, &RecordsTable::applyVisibility);
    connect(&records_, &RecordsModel::rowsInserted, this,
            [this](const QModelIndex&, int first, int last) { keepScrollPosition(first, last - first + 1); });

    connect(&ageTimer_, &QTimer::timeout, this, [this] {
        viewport()->update(columnViewportPosition(RecordsModel::age), 0, columnWidth(RecordsModel::age),
                           height());
    });
    ageTimer_.setTimerType(Qt::VeryCoarseTimer);
    ageTimer_.start(std::chrono::seconds(1));

    followSettings();
}

void RecordsTable::followSettings() {
    const auto follow = [this](auto signal, auto apply) {
        connect(&settings_, signal, this, apply);
        apply();
    };

    const auto decodeAgain = [this] { records_.setDecoder(settings_.recordDecoder()); };
    follow(&TopicViewSettings::decodersChanged, decodeAgain);
    follow(&TopicViewSettings::schemasChanged, decodeAgain);
    follow(&TopicViewSettings::utcChanged, [this] { records_.setUtc(settings_.isUtc()); });
    follow(&TopicViewSettings::readOptionsChanged,
           [this] { records_.showBatches(settings_.readOptions().batches); });
    follow(&TopicViewSettings::columnsChanged, [this] {
        records_.setFields(settings_.columns());
        applyLayout();
    });
}

void RecordsTable::setSearch(const api::ScanRecords& scan) {
    delegate_->setSearch(scan);
}

void RecordsTable::setColumnLayout(RecordColumnLayout layout) {
    layout_ = std::move(layout);
    applyLayout();
    emit columnLayoutChanged();
}

void RecordsTable::applyLayout() {
    QStringList names;
    for (int column = 0; column < records_.columnCount(); ++column) {
        names << records_.columnName(column);
        setItemDelegateForColumn(column, delegate_);
        setUserWidth(column, layout_.widths.value(names.last()));
    }

    // An added column starts before the value.
    QStringList order = layout_.order + names.first(RecordsModel::columns);
    for (const QString& name : std::as_const(names))
        if (!order.contains(name)) order.insert(order.indexOf(names[RecordsModel::value]), name);
    order.removeDuplicates();
    order.removeIf([&](const QString& name) { return !names.contains(name); });

    QHeaderView* header = horizontalHeader();
    for (int place = 0; place < order.size(); ++place)
        header->moveSection(header->visualIndex(static_cast<int>(names.indexOf(order[place]))), place);
    applyVisibility();
    applySorting();
}

void RecordsTable::applySorting() {
    int sorted = noColumn;
    for (int column = 0; column < records_.columnCount(); ++column)
        if (records_.columnName(column) == layout_.sortedBy && !isColumnHidden(column)) sorted = column;

    // The header does not signal that the sorted column was removed.
    if (sorted == noColumn) records_.sort(noColumn, Qt::AscendingOrder);
    horizontalHeader()->setSortIndicator(sorted,
                                         layout_.isDescending ? Qt::DescendingOrder : Qt::AscendingOrder);
}

void RecordsTable::rememberSorting() {
    const int column = horizontalHeader()->sortIndicatorSection();
    layout_.sortedBy = column < 0 ? QString() : records_.columnName(column);
    layout_.isDescending = horizontalHeader()->sortIndicatorOrder() == Qt::DescendingOrder;
    emit columnLayoutChanged();
}

void RecordsTable::applyVisibility() {
    for (int column = 0; column < records_.columnCount(); ++column) {
        setColumnHidden(column,
                        !layout_.visibility.value(records_.columnName(column), isShownByDefault(column)));
    }
    records_.setValueHidden(isColumnHidden(RecordsModel::value));
    setStretchColumn(isColumnHidden(RecordsModel::value) ? RecordsModel::error : RecordsModel::value);
}

bool RecordsTable::isShownByDefault(int column) const {
    // Otherwise the detail, which narrows the table, would end the sorting.
    if (records_.columnName(column) == layout_.sortedBy) return true;

    // Widths are in digits. The other columns give way, so that the contents of the records get real room.
    constexpr int fieldWidth = 12, deadLetterWidth = 48;
    const int fields = records_.columnCount() - RecordsModel::columns;
    const int taken = fields * fieldWidth + (records_.hasDeadLetters() ? deadLetterWidth : 0);
    const int room = width() / fontMetrics().horizontalAdvance(u'0') - taken;

    if (settings_.replacesValue() && !records_.hasDeadLetters()) {
        constexpr int ageAndKeyWidth = 24, timeWidth = 44, positionWidth = 60;
        if (column == RecordsModel::value) return false;
        if (column >= RecordsModel::columns + 2 && settings_.hasSuggestedColumns())
            return room + (records_.columnCount() - 1 - column) * fieldWidth >= ageAndKeyWidth;
        if (column == RecordsModel::age || column == RecordsModel::time)
            return (room >= timeWidth) == (column == RecordsModel::time);
        if (column == RecordsModel::partition || column == RecordsModel::offset) return room >= positionWidth;
    }

    switch (column) {
    case RecordsModel::from:
        return records_.hasDeadLetters() && room >= 24;
    case RecordsModel::error:
        return records_.hasDeadLetters();
    case RecordsModel::value:
        return taken == 0 || room >= 36;
    case RecordsModel::partition:
    case RecordsModel::offset:
        return room >= 80;
    case RecordsModel::time:
        return room >= 100;
    case RecordsModel::size:
        return room >= 130;
    }
    return true;
}

void RecordsTable::rememberLayout() {
    layout_.order.clear();
    for (int place = 0; place < records_.columnCount(); ++place) {
        const int column = horizontalHeader()->logicalIndex(place);
        layout_.order << records_.columnName(column);
        if (userWidth(column) > 0) layout_.widths[layout_.order.last()] = userWidth(column);
    }
    emit columnLayoutChanged();
}

QStringList RecordsTable::shownColumns() const {
    QStringList names;
    for (int place = 0; place < records_.columnCount(); ++place) {
        const int column = horizontalHeader()->logicalIndex(place);
        if (!isColumnHidden(column)) names << records_.columnName(column);
    }
    return names;
}

void RecordsTable::fillColumnMenu(QMenu& menu) {
    for (int column = 0; column < RecordsModel::columns; ++column) {
        QAction* action = menu.addAction(records_.columnTitle(column), this, [this, column](bool shown) {
            layout_.visibility[records_.columnName(column)] = shown;
            applyVisibility();
            emit columnLayoutChanged();
        });
        action->setCheckable(true);
        action->setChecked(!isColumnHidden(column));
        action->setEnabled(isColumnHidden(column) || shownColumns().size() > 1);
    }

    menu.addSeparator();
    menu.addAction(tr("Reset the layout"), this, [this] { setColumnLayout({}); });
}

void RecordsTable::showHeaderMenu(const QPoint& at) {
    const int column = horizontalHeader()->logicalIndexAt(at);
    auto* menu = new QMenu(this);

    fillColumnMenu(*menu->addMenu(tr("Columns")));
    menu->addAction(tr("Add a column…"), this, [this] { promptForColumn(&settings_, window()); });
    if (column >= RecordsModel::columns) {
        menu->addAction(tr("Remove this column"), this,
                        [this, name = records_.columnName(column)] { settings_.removeColumn(name); });
    }

    if (column == RecordsModel::key || column == RecordsModel::value) {
        const auto part = column == RecordsModel::key ? TopicViewSettings::key : TopicViewSettings::value;
        fillFormatMenu(menu->addMenu(tr("Decoding format")), &settings_, part, window());
    }
    popUp(menu, horizontalHeader()->mapToGlobal(at));
}

void RecordsTable::resizeEvent(QResizeEvent* event) {
    applyVisibility();
    DataTable::resizeEvent(event);
}

void RecordsTable::keepScrollPosition(int first, int count) {
    // At the top, follow the newest records. Otherwise keep the visible rows in place.
    QScrollBar* bar = verticalScrollBar();
    if (first != 0 || bar->value() == 0) return;

    bar->setMaximum(bar->maximum() + count);
    bar->setValue(bar->value() + count);
}

const api::Record* RecordsTable::currentRecord() const {
    const QItemSelection selection = selectionModel()->selection();
    const bool isOutside = !selection.isEmpty() && !selection.contains(currentIndex());
    const int row = isOutside ? selection.first().top() : currentRow();
    return row >= 0 && row < records_.rowCount() ? &records_.record(row) : nullptr;
}

int RecordsTable::selectedCount() const {
    int count = 0;
    for (const QItemSelectionRange& range : selectionModel()->selection())
        if (range.left() == firstColumn) count += range.height();
    return count;
}

std::vector<api::Record> RecordsTable::selectedRecords() const {
    std::set<const api::Record*> selected;
    for (const QItemSelectionRange& range : selectionModel()->selection()) {
        for (int row = range.top(); range.isValid() && row <= range.bottom(); ++row)
            selected.insert(&records_.record(row));
    }
    return dataRecordsInLogOrder({selected.begin(), selected.end()});
}

std::vector<api::Record> RecordsTable::allRecords() const {
    std::vector<const api::Record*> all;
    for (int row = 0; row < records_.rowCount(); ++row) all.push_back(&records_.record(row));
    return dataRecordsInLogOrder(std::move(all));
}

bool RecordsTable::selectRecord(const RecordAddress& address) {
    const int row = records_.find(address.partition, address.offset);
    if (row < 0) return false;

    // selectRow() would extend the selection while Ctrl is held, as it is after Ctrl+Enter.
    const QModelIndex cell = records_.index(row, std::max(firstColumn, columnAt(0)));
    selectionModel()->setCurrentIndex(cell, QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
    return true;
}

} // namespace ui
