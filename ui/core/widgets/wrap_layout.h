#pragma once
// A flow layout: widgets wrap onto further rows. UI thread.

#include <QLayout>
#include <vector>

namespace ui {

class WrapLayout : public QLayout {
    Q_OBJECT
public:
    explicit WrapLayout(QWidget* parent = nullptr);
    ~WrapLayout() override;

    /// Rows are right-aligned by default.
    void alignRowsLeft() { alignsLeft_ = true; }

    void addItem(QLayoutItem* item) override { items_.push_back(item); }
    int count() const override { return static_cast<int>(items_.size()); }
    QLayoutItem* itemAt(int index) const override;
    QLayoutItem* takeAt(int index) override;

    Qt::Orientations expandingDirections() const override { return {}; }
    bool hasHeightForWidth() const override { return true; }
    int heightForWidth(int width) const override { return arrange({0, 0, width, 0}, false); }
    /// The size with all widgets in one row.
    QSize sizeHint() const override;
    QSize minimumSize() const override;
    void setGeometry(const QRect& rect) override;

private:
    /// Returns the total height. With `place`, also positions the widgets.
    int arrange(const QRect& rect, bool place) const;

    std::vector<QLayoutItem*> items_;
    bool alignsLeft_ = false;
};

} // namespace ui
