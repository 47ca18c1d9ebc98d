#pragma once
// Item delegate for the record table. UI thread.

#include "ui/core/widgets/cell_delegate.h"

namespace ui {

/// Draws the cell text with an optional badge before it and RecordsModel::noteRole after it.
class RecordCellDelegate : public CellDelegate {
    Q_OBJECT
public:
    using CellDelegate::CellDelegate;
    QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override;

protected:
    void paintContent(QPainter& painter, const QStyleOptionViewItem& option,
                      const QModelIndex& index) const override;
};

} // namespace ui
