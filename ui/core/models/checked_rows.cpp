#include "ui/core/models/checked_rows.h"

#include "ui/core/models/lines_model.h"

#include <QAbstractItemView>
#include <QShortcut>

namespace ui {

CheckedRows::CheckedRows(QAbstractItemModel& source, bool checkedByDefault)
    : checkedByDefault_(checkedByDefault) {
    QIdentityProxyModel::setSourceModel(&source);
}

void CheckedRows::setChecked(const std::vector<RowKey>& keys, bool checked) {
    for (const RowKey& key : keys) {
        if (checked == checkedByDefault_)
            toggledKeys_.erase(key);
        else
            toggledKeys_.insert(key);
    }

    if (rowCount() > 0)
        emit dataChanged(index(0, firstColumn), index(rowCount() - 1, firstColumn), {Qt::CheckStateRole});
    emit checksChanged();
}

void CheckedRows::setAll(bool checked) {
    std::vector<RowKey> keys;
    for (int row = 0; row < rowCount(); ++row) keys.push_back(rowKeyAt(index(row, firstColumn)));
    setChecked(keys, checked);
}

void CheckedRows::checkOnly(const std::vector<RowKey>& keys) {
    checkedByDefault_ = false;
    toggledKeys_.clear();
    setChecked(keys, true);
}

void CheckedRows::toggleOnSpace(QAbstractItemView& view) {
    auto* space = new QShortcut(Qt::Key_Space, &view);
    space->setContext(Qt::WidgetShortcut);

    connect(space, &QShortcut::activated, this, [this, &view] {
        QModelIndexList rows = view.selectionModel()->selectedRows();
        if (rows.isEmpty() && view.currentIndex().isValid()) rows << view.currentIndex();

        std::vector<RowKey> keys;
        for (const QModelIndex& row : std::as_const(rows)) keys.push_back(rowKeyAt(row));
        if (!keys.empty()) setChecked(keys, !isChecked(keys.front()));
    });
}

Qt::ItemFlags CheckedRows::flags(const QModelIndex& index) const {
    return QIdentityProxyModel::flags(index).setFlag(Qt::ItemIsUserCheckable, index.column() == firstColumn);
}

QVariant CheckedRows::data(const QModelIndex& index, int role) const {
    if (role != Qt::CheckStateRole || index.column() != firstColumn)
        return QIdentityProxyModel::data(index, role);
    return static_cast<int>(isChecked(rowKeyAt(index)) ? Qt::Checked : Qt::Unchecked);
}

bool CheckedRows::setData(const QModelIndex& index, const QVariant& value, int role) {
    if (role != Qt::CheckStateRole || index.column() != firstColumn) return false;
    setChecked({rowKeyAt(index)}, value.toInt() == Qt::Checked);
    return true;
}

} // namespace ui
