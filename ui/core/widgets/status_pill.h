#pragma once
// The one way to show a state: a dot and a word on a tinted background. The colors must refer into
// style::colors(), as the results of stateColors() do. A model asks for one with pillCell() or pillRole. UI
// thread.

#include "ui/core/models/lines_model.h"

#include <QLabel>
#include <QStyledItemDelegate>

namespace ui {

/// Draws items with a pillRole as pills, and all others as usual. It is DataTable's default delegate.
class PillDelegate : public QStyledItemDelegate {
    Q_OBJECT
public:
    using QStyledItemDelegate::QStyledItemDelegate;
    void paint(QPainter* painter, const QStyleOptionViewItem& option,
               const QModelIndex& index) const override;
    QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override;
};

/// A pill as a label. It is hidden while its text is empty.
class StatusPill : public QLabel {
    Q_OBJECT
public:
    explicit StatusPill(QWidget* parent);
    void set(const QString& text, const style::StateColors& colors);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    const style::StateColors* colors_ = &style::colors().neutral;
};

} // namespace ui
