#pragma once
// Adds a check box to the first column of a model whose rows have a LinesModel::keyRole. The checks are kept
// by key, so they survive when rows are filtered out or replaced. UI thread.

#include "ui/core/models/row_key.h"

#include <QIdentityProxyModel>
#include <set>
#include <vector>

class QAbstractItemView;

namespace ui {

class CheckedRows : public QIdentityProxyModel {
    Q_OBJECT
public:
    /// `checkedByDefault` is the state of rows that the user has not changed.
    CheckedRows(QAbstractItemModel& source, bool checkedByDefault);

    bool isChecked(const RowKey& key) const { return toggledKeys_.contains(key) != checkedByDefault_; }
    void setChecked(const std::vector<RowKey>& keys, bool checked);
    /// Checks or unchecks all rows that are currently in the source model.
    void setAll(bool checked);
    /// Unchecks all other rows, including those that are added later.
    void checkOnly(const std::vector<RowKey>& keys);
    /// Makes Space toggle the selected rows of `view`, whichever column is current.
    void toggleOnSpace(QAbstractItemView& view);

    Qt::ItemFlags flags(const QModelIndex& index) const override;
    QVariant data(const QModelIndex& index, int role) const override;
    bool setData(const QModelIndex& index, const QVariant& value, int role) override;

signals:
    void checksChanged();

private:
    bool checkedByDefault_;
    std::set<RowKey> toggledKeys_;
};

} // namespace ui
