#include "ui/core/widgets/filter_chip.h"

#include "ui/core/style/format.h"
#include "ui/core/style/tabular.h"
#include "ui/core/style/theme.h"

#include <QPainter>

namespace ui {
namespace {

QFont filterFont() {
    QFont font = style::font(style::Text::caption);
    font.setWeight(QFont::Medium);
    return font;
}

} // namespace

FilterChip::FilterChip(const QString& word, int key, ColorLookup colors, QWidget* parent)
    : QAbstractButton(parent), label_(word), key_(key), colors_(colors) {
    setCheckable(true);
    setCursor(Qt::PointingHandCursor);
    setAttribute(Qt::WA_Hover);
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    setFocusPolicy(Qt::StrongFocus);
    setCount(0);
}

QString FilterChip::caption() const {
    return figure_ + QChar(u' ') + label_;
}

void FilterChip::setCount(qint64 count, const QString& figure) {
    const QString before = caption();
    count_ = count;
    figure_ = figure.isEmpty() ? format::number(count) : figure;

    setAccessibleName(caption());
    setToolTip(isChecked() ? tr("Clear this filter") : tr("Show only these"));
    if (caption() != before) updateGeometry();
    update();
}

QSize FilterChip::sizeHint() const {
    const QFontMetricsF metrics(filterFont());
    return {qRound(style::tabularWidth(filterFont(), caption()) + 24), qRound(metrics.height() + 8)};
}

void FilterChip::paintEvent(QPaintEvent*) {
    const style::Colors& c = style::colors();
    const style::StateColors& colors = count_ > 0 ? colors_(key_) : c.neutral;

    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);

    const QRectF pill = QRectF(rect()).adjusted(1, 1, -1, -1);
    const bool marked = isChecked() || underMouse() || hasFocus();
    painter.setPen(marked ? QPen(isChecked() ? colors.shape : c.textFaint, isChecked() ? 1.8 : 1)
                          : Qt::NoPen);
    if (hasFocus()) painter.setPen(QPen(c.accentLine, 1.8));
    painter.setBrush(colors.tint);
    painter.drawRoundedRect(pill, pill.height() / 2, pill.height() / 2);

    painter.setFont(filterFont());
    painter.setPen(colors.text);
    style::drawTabular(painter, pill, Qt::AlignHCenter, caption());
}

} // namespace ui
