#pragma once
// The one way to show a state: a dot and a word on a tinted background. The colors must refer into
// style::colors(), as the results of stateColors() do. In a TableCard, use pillCell(). UI thread.

#include "ui/core/style/colors.h"

#include <QLabel>
#include <QStyledItemDelegate>

namespace ui {

/// An item whose value for this role is a pillValue() is drawn as a pill with its display text.
inline constexpr int pillRole = Qt::UserRole + 100;
/// Optional muted text after the pill.
inline constexpr int pillNoteRole = Qt::UserRole + 101;
QVariant pillValue(const style::StateColors& colors);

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
