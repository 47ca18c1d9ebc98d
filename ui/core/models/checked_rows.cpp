#include "ui/core/models/checked_rows.h"

#include "ui/core/models/lines_model.h"

#include <QAbstractItemView>
#include <QShortcut>

namespace ui {

CheckedRows::CheckedRows(QAbstractItemModel& source, bool checkedByDefault)
    : checkedByDefault_(checkedByDefault) {
    QIdentityProxyModel::setSourceModel(&source);
}

void CheckedRows::setChecked(const QStringList& keys, bool checked) {
    for (const QString& key : keys) {
        if (checked == checkedByDefault_)
            toggledKeys_.remove(key);
        else
            toggledKeys_.insert(key);
    }
    if (rowCount() > 0) emit dataChanged(index(0, 0), index(rowCount() - 1, 0), {Qt::CheckStateRole});
    emit checksChanged();
}

void CheckedRows::setAll(bool checked) {
    QStringList keys;
    for (int row = 0; row < rowCount(); ++row) keys << index(row, 0).data(LinesModel::keyRole).toString();
    setChecked(keys, checked);
}

void CheckedRows::checkOnly(const QStringList& keys) {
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
        QStringList keys;
        for (const QModelIndex& row : std::as_const(rows)) keys << row.data(LinesModel::keyRole).toString();
        if (!keys.isEmpty()) setChecked(keys, !isChecked(keys.front()));
    });
}

Qt::ItemFlags CheckedRows::flags(const QModelIndex& index) const {
    return QIdentityProxyModel::flags(index).setFlag(Qt::ItemIsUserCheckable, index.column() == 0);
}

QVariant CheckedRows::data(const QModelIndex& index, int role) const {
    if (role != Qt::CheckStateRole || index.column() != 0) return QIdentityProxyModel::data(index, role);
    return static_cast<int>(isChecked(index.data(LinesModel::keyRole).toString()) ? Qt::Checked
                                                                                  : Qt::Unchecked);
}

bool CheckedRows::setData(const QModelIndex& index, const QVariant& value, int role) {
    if (role != Qt::CheckStateRole || index.column() != 0) return false;
    setChecked({index.data(LinesModel::keyRole).toString()}, value.toInt() == Qt::Checked);
    return true;
}

} // namespace ui
