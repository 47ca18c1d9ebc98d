#pragma once
// A checkable pill that shows a count and filters by its label: "33 at min ISR". UI thread.

#include "ui/core/style/colors.h"

#include <QAbstractButton>

namespace ui {

class FilterChip : public QAbstractButton {
    Q_OBJECT
public:
    /// `colors` is called at paint time, so that the chip follows the theme.
    using ColorLookup = const style::StateColors& (*)(int key);
    FilterChip(const QString& word, int key, ColorLookup colors, QWidget* parent = nullptr);

    int key() const { return key_; }
    /// `figure` replaces the number in the caption, as in "15 + 51".
    void setCount(qint64 count, const QString& figure = {});
    QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    QString caption() const;
    QString label_, figure_;
    int key_;
    ColorLookup colors_;
    qint64 count_ = 0;
};

} // namespace ui
