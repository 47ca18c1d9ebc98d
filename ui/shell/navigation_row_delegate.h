#pragma once
// Paints a row of the sidebar or the command palette: an icon and a title with trailing
// text at the right. UI thread.

#include <QStyledItemDelegate>

namespace ui {

class NavigationRowDelegate : public QStyledItemDelegate {
    Q_OBJECT
public:
    /// A row that is no wider shows only its icon.
    static constexpr int icon_only_width = 52;

    enum Role {
        trailing = Qt::UserRole + 20,
        iconName, ///< As in style::icon().

    };
    using QStyledItemDelegate::QStyledItemDelegate;
    void paint(QPainter* painter, const QStyleOptionViewItem& option,
               const QModelIndex& index) const override;
    QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override;
};

} // namespace ui
