#include "ui/topics/records/fields/match_histogram.h"

#include "ui/core/style/colors.h"
#include "ui/core/style/format.h"
#include "ui/core/style/theme.h"
#include "ui/topics/records/fields/profile_text.h"

#include <QHelpEvent>
#include <QPainter>
#include <QTextDocument>
#include <QToolTip>
#include <ranges>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

constexpr int histogramGap = 6;

QFontMetrics histogramMetrics() {
    return QFontMetrics(style::font(style::Text::caption));
}

/// Rounds up to two significant digits, of which the second is 0 or 5.
std::int64_t roundedAxisTop(std::int64_t highest) {
    std::int64_t unit = 1;
    while (highest > unit * 100) unit *= 10;
    if (highest > 10) unit *= 5;
    return std::max<std::int64_t>(1, (highest + unit - 1) / unit * unit);
}

} // namespace

MatchHistogram::MatchHistogram(QWidget* parent) : QWidget(parent) {
    setMouseTracking(true);
    setCursor(Qt::CrossCursor);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    setAccessibleName(tr("Matches over time"));
}

QSize MatchHistogram::sizeHint() const {
    return {0, 9 * histogramMetrics().lineSpacing()};
}

void MatchHistogram::setHistogram(profile::Histogram histogram, bool utc) {
    histogram_ = std::move(histogram);
    utc_ = utc;

    const auto isFree = [this](const std::optional<profile::Value>& owner) {
        return !owner ||
               !std::ranges::contains(histogram_.series, *owner, &profile::Histogram::Series::value);
    };
    for (const profile::Histogram::Series& series : histogram_.series) {
        if (std::ranges::contains(colorOwners_, std::optional(series.value))) continue;
        if (const auto free = std::ranges::find_if(colorOwners_, isFree); free != colorOwners_.end())
            *free = series.value;
    }

    axisTop_ = histogram_.counts.empty() ? 1 : roundedAxisTop(std::ranges::max(histogram_.counts));
    update();
}

QRectF MatchHistogram::plotArea() const {
    const QFontMetrics metrics = histogramMetrics();
    const int top = histogram_.series.empty() ? metrics.height() / 2 : metrics.height() + histogramGap;
    return QRectF(rect()).adjusted(metrics.horizontalAdvance(u"888 k"_s) + histogramGap, top, 0,
                                   -metrics.height() - 2);
}

QRectF MatchHistogram::barArea(std::size_t bar) const {
    return barArea(bar, plotArea());
}

QRectF MatchHistogram::barArea(std::size_t bar, const QRectF& plot) const {
    constexpr std::size_t minSlots = 30; // A few bars would otherwise be as wide as the chart.
    const qreal width = plot.width() / static_cast<qreal>(std::max(histogram_.bars.size(), minSlots));
    return {plot.left() + width * static_cast<qreal>(bar), plot.top(), width, plot.height()};
}

std::size_t MatchHistogram::barAt(qreal x) const {
    const QRectF first = barArea(0);
    const auto bar =
        static_cast<std::size_t>(std::max(0.0, (x - first.left()) / std::max(0.01, first.width())));
    return std::min(bar, histogram_.bars.size() - 1);
}

qint64 MatchHistogram::stepMs() const {
    // A day can have 23 hours.
    const qint64 length = histogram_.bars.front().to_ms - histogram_.bars.front().from_ms;
    return length + length / 10;
}

std::vector<MatchHistogram::Layer> MatchHistogram::layers() const {
    static constexpr std::array<int, profile::Histogram::max_series> colorIndexes{0, 1, 2, 4,
                                                                                  5}; // 3 is grey.

    std::vector<Layer> all;
    std::vector<std::int64_t> rest = histogram_.counts;
    for (const auto& [owner, color] : std::views::zip(colorOwners_, colorIndexes)) {
        const auto series = std::ranges::find(histogram_.series, owner,
                                              [](const auto& it) { return std::optional(it.value); });
        if (series == histogram_.series.end()) continue;

        all.push_back({valueText(series->value.view()), style::seriesColor(color), series->counts});
        std::ranges::transform(rest, series->counts, rest.begin(), std::minus());
    }

    if (all.empty())
        all.push_back({tr("Records"), style::colors().accent, rest});
    else if (std::ranges::max(rest) > 0)
        all.push_back({tr("Other"), style::colors().textFaint, rest});
    return all;
}

void MatchHistogram::paintEvent(QPaintEvent*) {
    if (histogram_.bars.empty()) return;

    const style::Colors& c = style::colors();
    const QRectF plot = plotArea();
    const int lineHeight = histogramMetrics().height();
    QPainter painter(this);
    painter.setFont(style::font(style::Text::caption));
    if (!isEnabled()) painter.setOpacity(0.4);

    for (const auto& [y, count] :
         {std::pair(plot.top(), axisTop_), std::pair(plot.bottom(), std::int64_t{0})}) {
        painter.fillRect(QRectF(plot.left(), y, plot.width(), 1), c.line);
        painter.setPen(c.textMuted);
        painter.drawText(QRectF(0, y - lineHeight / 2.0, plot.left() - histogramGap, lineHeight),
                         format::shortNumber(static_cast<double>(count)), QTextOption(Qt::AlignRight));
    }

    const std::vector<Layer> shown = layers();
    const auto pointed = pointerX_ ? std::optional(histogram_.bars[barAt(*pointerX_)]) : std::nullopt;
    for (std::size_t bar = 0; bar < histogram_.bars.size(); ++bar) {
        const QRectF area = barArea(bar, plot);
        const qint64 ms = histogram_.bars[bar].from_ms;
        const auto other = pressedBar_ ? pressedBar_ : pointed;
        if (pointed && ms >= std::min(pointed->from_ms, other->from_ms) &&
            ms < std::max(pointed->to_ms, other->to_ms))
            painter.fillRect(area, c.accentTint);

        // A single record stays visible.
        const auto total = static_cast<qreal>(histogram_.counts[bar]);
        const qreal height = std::max(2.0, area.height() * total / static_cast<qreal>(axisTop_));
        qreal bottom = area.bottom();
        for (const Layer& layer : shown) {
            if (layer.counts[bar] == 0) continue;
            const qreal part = height * static_cast<qreal>(layer.counts[bar]) / total;
            bottom -= part;
            painter.fillRect(QRectF(area.left(), bottom, std::max(1.0, area.width() - 1), part), layer.color);
        }
    }

    if (!histogram_.series.empty()) paintLegend(painter, shown);
    paintTimes(painter);
}

void MatchHistogram::paintLegend(QPainter& painter, const std::vector<Layer>& shown) const {
    constexpr int swatch = 8;
    const QFontMetrics metrics = histogramMetrics();
    const int maxWidth =
        static_cast<int>(plotArea().width()) / static_cast<int>(shown.size()) - swatch - 3 * histogramGap;

    int right = width();
    painter.setPen(style::colors().text);
    for (const Layer& layer : shown | std::views::reverse) {
        const QString title = metrics.elidedText(layer.title, Qt::ElideMiddle, maxWidth);
        const int left = right - metrics.horizontalAdvance(title);
        painter.drawText(left, metrics.ascent(), title);
        painter.fillRect(left - swatch - 4, (metrics.height() - swatch) / 2, swatch, swatch, layer.color);
        right = left - swatch - 3 * histogramGap;
    }
}

/// Labels every so many bars. Where there are several days, the labels start at a midnight.
void MatchHistogram::paintTimes(QPainter& painter) const {
    const QFontMetrics metrics = histogramMetrics();
    const std::vector<profile::TimeSpan>& bars = histogram_.bars;
    const bool showsDays = bars.back().to_ms - bars.front().from_ms > 3 * profile::day_ms;
    const qint64 precisionMs = showsDays ? profile::day_ms : stepMs();

    painter.setPen(style::colors().textMuted);
    const QRectF plot = plotArea();
    qreal freeFrom = 0;
    for (std::size_t bar = 0; bar < bars.size(); ++bar) {
        const qreal left = barArea(bar, plot).left();
        if (left < freeFrom) continue;
        if (showsDays && format::sameDay(bars[bar].from_ms - 1, bars[bar].from_ms, utc_)) continue;

        const QString label = steppedTime(bars[bar].from_ms, precisionMs, utc_);
        if (left + metrics.horizontalAdvance(label) > width()) return;
        painter.drawText(QPointF(left, height() - metrics.descent()), label);
        freeFrom = left + metrics.horizontalAdvance(label) + 4 * histogramGap;
    }
}

bool MatchHistogram::event(QEvent* event) {
    if (event->type() != QEvent::ToolTip || histogram_.bars.empty()) return QWidget::event(event);

    const auto* help = static_cast<QHelpEvent*>(event);
    const std::size_t bar = barAt(help->pos().x());
    const profile::TimeSpan span = histogram_.bars[bar];

    QStringList lines{
        tr("%1 to %2")
            .arg(steppedTime(span.from_ms, stepMs(), utc_), steppedTime(span.to_ms, stepMs(), utc_))};
    for (const Layer& layer : layers()) lines << layer.title + u": "_s + format::number(layer.counts[bar]);
    lines << tr("Click or drag to narrow the time");
    QToolTip::showText(help->globalPos(), Qt::convertFromPlainText(lines.join(u'\n')), this,
                       barArea(bar).toRect());
    return true;
}

void MatchHistogram::mousePressEvent(QMouseEvent* event) {
    if (event->button() == Qt::LeftButton && !histogram_.bars.empty())
        pressedBar_ = histogram_.bars[barAt(event->position().x())];
    mouseMoveEvent(event);
}

void MatchHistogram::mouseMoveEvent(QMouseEvent* event) {
    pointerX_ = event->position().x();
    update();
}

void MatchHistogram::mouseReleaseEvent(QMouseEvent* event) {
    const auto first = std::exchange(pressedBar_, std::nullopt);
    if (!first || histogram_.bars.empty()) return;

    const profile::TimeSpan last = histogram_.bars[barAt(event->position().x())];
    emit timesChosen(std::max<qint64>(0, std::min(first->from_ms, last.from_ms)),
                     std::max(first->to_ms, last.to_ms) - 1);
}

void MatchHistogram::leaveEvent(QEvent*) {
    pointerX_.reset();
    update();
}

} // namespace ui
