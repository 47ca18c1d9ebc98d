#include "ui/features/sql/sql_result_table.h"

#include <QAction>
#include <QClipboard>
#include <QGuiApplication>
#include <QHeaderView>
#include <QScrollBar>
#include <algorithm>

namespace ui {

using namespace Qt::StringLiterals;

SqlResultTable::SqlResultTable(SqlResultModel& result, QWidget* parent)
    : DataTable({}, parent), result_(result) {
    setObjectName(u"sqlResult"_s);
    setAccessibleName(tr("Result"));
    setUp(&result, {}, true);
    horizontalHeader()->setSectionsMovable(false);
    horizontalHeader()->setResizeContentsPrecision(20);
    setContextMenuPolicy(Qt::ActionsContextMenu);
    addAction(tr("Copy"), this, &SqlResultTable::copySelection);
    connect(this, &DataTable::copyRequested, this, &SqlResultTable::copySelection);
    QScrollBar* bar = verticalScrollBar();
    connect(bar, &QScrollBar::actionTriggered, this,
            [this, bar] { follows_ = bar->sliderPosition() == bar->maximum(); });
    connect(selectionModel(), &QItemSelectionModel::selectionChanged, this, [this] { follows_ = false; });
    connect(horizontalHeader(), &QHeaderView::sortIndicatorChanged, this,
            [this](int column, Qt::SortOrder order) {
                follows_ = column == 0 && order == Qt::AscendingOrder;
                scrollToTop();
            });
}

void SqlResultTable::start(const std::vector<api::SqlColumn>& columns) {
    result_.start(columns);
    sortByColumn(0, Qt::AscendingOrder);
    resizeColumnsToContents();
    follows_ = true;
}

void SqlResultTable::append(const std::vector<api::SqlResultRow>& rows) {
    constexpr int measured_rows = 100;
    const std::int64_t before = result_.received();
    result_.append(rows);
    if (follows_ && before > 0) scrollToBottom();
    if (before < measured_rows) widenColumns();
    fit(0, SqlResultModel::rowLabel(result_.received(),
                                    std::ranges::any_of(rows, &api::SqlResultRow::tombstone)));
}

void SqlResultTable::widenColumns() {
    const int limit = 60 * fontMetrics().averageCharWidth();
    for (int column = 1; column < result_.columnCount(); ++column)
        setColumnWidth(column,
                       std::max(columnWidth(column), std::min(limit, sizeHintForColumn(column) + 16)));
}

void SqlResultTable::copySelection() {
    QMap<int, QString> lines;
    for (const QItemSelectionRange& range : selectionModel()->selection())
        for (int row = range.top(); row <= range.bottom(); ++row) lines[row] = result_.tabSeparated(row);
    if (!lines.isEmpty()) QGuiApplication::clipboard()->setText(lines.values().join(u'\n'));
}

} // namespace ui
