#include "ui/cluster/replay/replay_axis.h"

#include "ui/cluster/replay/replay_text.h"
#include "ui/core/style/format.h"
#include "ui/core/style/theme.h"

#include <QMouseEvent>
#include <QPainter>
#include <QPainterPath>
#include <QToolTip>
#include <cmath>

namespace ui {
namespace {

constexpr qreal replay_mark_width = 11;
constexpr Moment min_replay_range = 50 * moments_per_ms;

/// A cause ranks above its effects.
int replayLabelRank(const ReplayStep& step) {
    using Kind = ReplayStep::Kind;
    if (step.kind == Kind::fault || step.kind == Kind::recordsLost) return 4;
    if (step.kind == Kind::failover || step.kind == Kind::faultLifted) return 3;
    if (step.kind == Kind::brokersAdded || step.kind == Kind::brokersRemoved) return 2;
    return step.kind == Kind::brokerState || step.kind == Kind::rebalance ? 0 : 1;
}

/// The row of labels under the axis. A label that finds no free place is left out.
class ReplayLabelRow {
public:
    ReplayLabelRow(QPainter& painter, const QRectF& row) : painter_(painter), row_(row) {}

    /// `prefersLeft` leaves room for a neighbor on the right.
    void add(const QString& label, qreal x, bool prefersLeft) {
        const QFontMetricsF metrics(painter_.font());
        const QString text = metrics.elidedText(label, Qt::ElideRight, 36 * metrics.averageCharWidth());
        const qreal width = metrics.horizontalAdvance(text) + 2;
        if (width > row_.width()) return;

        for (const qreal left : {prefersLeft ? x - width : x - width / 2, x, x - width}) {
            const QRectF box(std::clamp(left, row_.left(), row_.right() - width), row_.top(), width,
                             row_.height());
            if (std::ranges::any_of(taken_, [&](const QRectF& other) { return other.intersects(box); }))
                continue;

            painter_.drawText(box, Qt::AlignCenter, text);
            taken_.push_back(box.adjusted(-10, 0, 10, 0));
            return;
        }
    }

private:
    QPainter& painter_;
    QRectF row_;
    std::vector<QRectF> taken_;
};

} // namespace

ReplayAxis::ReplayAxis(Replay& replay, QWidget* parent) : QWidget(parent), replay_(replay) {
    setFocusPolicy(Qt::StrongFocus);
    setCursor(Qt::PointingHandCursor);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    setAccessibleName(tr("Time axis of the replay"));
    setAccessibleDescription(tr("Left and Right step through the events, Space plays, + and − zoom, and End "
                                "returns to the present."));

    connect(&replay_, &Replay::changed, this, &ReplayAxis::followCursor);
    connect(&style::Theme::instance(), &style::Theme::changed, this, &ReplayAxis::refresh);
    setRange(0, replay_.history().present());
}

QSize ReplayAxis::sizeHint() const {
    return {200, 29 + QFontMetrics(style::font(style::Text::caption)).height()};
}

// ---- Geometry

QRectF ReplayAxis::plot() const {
    return {6, 1, std::max(width() - 12.0, 1.0), 23};
}

qreal ReplayAxis::xOf(Moment moment) const {
    return plot().left() +
           plot().width() * static_cast<double>(moment - from_) / static_cast<double>(length_);
}

Moment ReplayAxis::momentAt(qreal x) const {
    const double fraction = std::clamp((x - plot().left()) / plot().width(), 0.0, 1.0);
    return from_ + static_cast<Moment>(fraction * static_cast<double>(length_));
}

/// Limits the range to the recording.
void ReplayAxis::setRange(Moment from, Moment length) {
    const Moment start = replay_.history().start();
    const Moment recorded = std::max(replay_.history().present() - start, min_replay_range);
    length_ = std::clamp(length, min_replay_range, recorded);
    from_ = std::clamp(from, start, start + recorded - length_);

    background_ = {};
    update();

    const bool isZoomed = length_ < recorded;
    if (std::exchange(isZoomed_, isZoomed) != isZoomed) emit zoomChanged();
}

void ReplayAxis::refresh() {
    const Moment present = replay_.history().present();
    if (replay_.isLive()) setRange(present, isZoomed_ ? length_ : present);

    background_ = {};
    update();
}

void ReplayAxis::zoomAround(Moment center, double factor) {
    const auto length = static_cast<double>(length_);
    const double fraction = static_cast<double>(center - from_) / length;
    const double zoomed = std::max(length * factor, static_cast<double>(min_replay_range));
    setRange(center - static_cast<Moment>(fraction * zoomed), static_cast<Moment>(zoomed));
}

void ReplayAxis::followCursor() {
    const Moment cursor = replay_.moment();
    const bool isInRange = cursor >= from_ && cursor <= from_ + length_;

    if (replay_.isLive() || (!isInRange && !isZoomed_))
        setRange(0, replay_.history().present());
    else if (!isInRange)
        setRange(cursor - length_ / 2, length_);
    update();
}

std::vector<ReplayAxis::Mark> ReplayAxis::marks() const {
    std::vector<Mark> found;
    for (const ReplayStep& step : replay_.history().steps()) {
        if (step.last < from_ || step.last > from_ + length_) continue;

        const qreal x = xOf(step.last);
        if (found.empty() || x - found.back().x >= replay_mark_width) found.push_back({x, {}, &step});

        Mark& mark = found.back();
        mark.steps.push_back(&step);
        if (replayLabelRank(step) > replayLabelRank(*mark.main)) mark.main = &step;
    }
    return found;
}

std::optional<ReplayAxis::Mark> ReplayAxis::markAt(const QPointF& point) const {
    for (const Mark& mark : marks())
        if (std::abs(mark.x - point.x()) <= replay_mark_width / 2) return mark;
    return std::nullopt;
}

// ---- Painting

void ReplayAxis::paintEvent(QPaintEvent*) {
    const QSize pixels = size() * devicePixelRatioF();
    if (background_.size() != pixels) {
        background_ = QPixmap(pixels);
        background_.setDevicePixelRatio(devicePixelRatioF());
        background_.fill(style::colors().surface);

        QPainter painter(&background_);
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setFont(style::font(style::Text::caption));
        paintFaults(painter);
        paintThroughput(painter);
        paintMarks(painter);
    }

    QPainter painter(this);
    painter.drawPixmap(0, 0, background_);
    paintCursor(painter);
}

void ReplayAxis::paintFaults(QPainter& painter) const {
    const QRectF area = plot();
    for (const History::FaultPeriod& period : replay_.history().faultPeriods()) {
        const qreal left = xOf(period.fromMs * moments_per_ms);
        const qreal right = period.untilMs ? xOf(*period.untilMs * moments_per_ms) : area.right();
        const QRectF shade(left, area.top(), std::max(right - left, 2.0), area.height());
        painter.fillRect(shade & area, style::colors().bad.tint);
    }

    painter.fillRect(QRectF(area.left(), area.bottom(), area.width(), 1), style::colors().line);
}

void ReplayAxis::paintThroughput(QPainter& painter) const {
    const auto& samples = replay_.history().throughput();
    double peak = 1;
    for (const History::Throughput& sample : samples) peak = std::max(peak, sample.bytesIn.value_or(0));

    const QRectF area = plot();
    QPainterPath line;
    bool isConnected = false;
    for (auto sample = samples.begin(); sample != samples.end(); ++sample) {
        const auto next = std::next(sample);
        const qreal left = std::max(xOf(sample->timeMs * moments_per_ms), area.left());
        const qreal right =
            next == samples.end() ? area.right() : std::min(xOf(next->timeMs * moments_per_ms), area.right());

        const bool wasConnected = std::exchange(isConnected, sample->bytesIn && left <= right);
        if (!isConnected) continue;

        const qreal y = area.bottom() - 1 - (area.height() - 3) * *sample->bytesIn / peak;
        if (!wasConnected) line.moveTo(left, y);
        line.lineTo(left, y);
        line.lineTo(right, y);
    }

    // Qt draws a cosmetic line many times faster than a wider one.
    painter.strokePath(line, QPen(style::colors().info.shape, 0));

    if (!line.isEmpty() || !replay_.rows().cluster.external) return;
    painter.setPen(style::colors().textMuted);
    painter.drawText(area, Qt::AlignLeft | Qt::AlignTop, tr("Throughput is not known"));
}

void ReplayAxis::paintMarks(QPainter& painter) const {
    std::vector<Mark> all = marks();
    painter.setPen(QPen(style::colors().surface, 1));
    for (const Mark& mark : all) {
        const qreal radius = mark.steps.size() > 1 ? 5 : 4;
        painter.setBrush(colorsOf(replaySeverity(*mark.main)).shape);
        const QPointF center(mark.x, plot().bottom() + 0.5);
        if (mark.main->kind == ReplayStep::Kind::rebalance)
            painter.drawPolygon(QPolygonF({{0, -6}, {6, 0}, {0, 6}, {-6, 0}}).translated(center));
        else
            painter.drawEllipse(center, radius, radius);
    }

    const qreal top = plot().bottom() + 5;
    ReplayLabelRow labels(painter, QRectF(0, top, width(), height() - top));
    painter.setPen(style::colors().textMuted);

    std::ranges::stable_sort(all, std::greater(),
                             [](const Mark& mark) { return replayLabelRank(*mark.main); });
    for (const Mark& mark : all) {
        const auto followsClosely = [&](const Mark& other) {
            return other.x > mark.x && other.x < mark.x + 80;
        };
        const QString label = replayLabel(*mark.main);
        labels.add(label, mark.x, std::ranges::any_of(all, followsClosely));
    }

    const bool needsMilliseconds = isZoomed_ && length_ < 10'000 * moments_per_ms;
    for (const Moment end : {from_, from_ + length_}) {
        labels.add(format::clockTime(end / moments_per_ms).chopped(needsMilliseconds ? 0 : 4), xOf(end),
                   false);
    }
}

void ReplayAxis::paintCursor(QPainter& painter) const {
    const style::Colors& colors = style::colors();
    const QRectF area = plot();
    const qreal x = replay_.isLive() ? area.right() : xOf(replay_.moment());
    if (x < 0 || x > width()) return;

    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    painter.setBrush(hasFocus() ? colors.accent : colors.text);
    painter.drawRect(QRectF(std::round(x) - 1, 0, 2, area.bottom() + 4));
    painter.drawRoundedRect(QRectF(std::round(x) - 4, 0, 8, hasFocus() ? 10 : 6), 2, 2);
}

// ---- Input

QString ReplayAxis::toolTipAt(const QPoint& point) const {
    constexpr qsizetype max_lines = 10;
    const auto line = [](Moment moment, const QString& text) -> QString {
        return format::clockTime(moment / moments_per_ms) + QStringLiteral("  ") + text.toHtmlEscaped();
    };

    QStringList lines;
    if (const auto mark = markAt(point)) {
        for (const ReplayStep* step : mark->steps)
            lines << line(step->last, replaySentence(*step, replay_.rows().cluster.external.has_value()));
        if (lines.size() > max_lines) lines = lines.first(max_lines) << QStringLiteral("…");
    } else {
        const Moment moment = momentAt(point.x());
        const auto& samples = replay_.history().throughput();
        const auto next =
            std::ranges::upper_bound(samples, moment / moments_per_ms, {}, &History::Throughput::timeMs);

        const bool isKnown = next != samples.begin() && std::prev(next)->bytesIn;
        lines << line(moment, isKnown ? tr("Bytes in: %1").arg(format::byteRate(*std::prev(next)->bytesIn))
                                      : tr("Throughput is not known"));
    }
    return QStringLiteral("<p style='white-space:pre'>%1</p>").arg(lines.join(u'\n'));
}

bool ReplayAxis::event(QEvent* event) {
    if (event->type() != QEvent::ToolTip) return QWidget::event(event);

    const auto* help = static_cast<QHelpEvent*>(event);
    QToolTip::showText(help->globalPos(), toolTipAt(help->pos()), this);
    return true;
}

void ReplayAxis::mousePressEvent(QMouseEvent* event) {
    if (event->button() != Qt::LeftButton) return;

    const auto mark = markAt(event->position());
    pressedMarkX_ = mark ? std::optional(event->position().x()) : std::nullopt;
    replay_.seek(mark ? mark->main->last : momentAt(event->position().x()));
}

void ReplayAxis::mouseMoveEvent(QMouseEvent* event) {
    const qreal x = event->position().x();
    if (!event->buttons().testFlag(Qt::LeftButton)) return;
    if (pressedMarkX_ && std::abs(x - *pressedMarkX_) < replay_mark_width / 2) return;

    pressedMarkX_.reset();
    replay_.seek(momentAt(x));
}

void ReplayAxis::mouseReleaseEvent(QMouseEvent* event) {
    const bool isAtPresent = !isZoomed_ && !pressedMarkX_ && event->position().x() >= plot().right();
    if (event->button() == Qt::LeftButton && isAtPresent) replay_.goLive();
}

void ReplayAxis::wheelEvent(QWheelEvent* event) {
    if (event->angleDelta().isNull()) return; // A touchpad reports the start and the end of a gesture.

    const QPointF notches = QPointF(event->angleDelta()) / 120;
    const bool pans =
        std::abs(notches.x()) > std::abs(notches.y()) || event->modifiers().testFlag(Qt::ShiftModifier);

    if (!pans) {
        // While live, the axis ends at the present.
        const Moment center = replay_.isLive() ? replay_.moment() : momentAt(event->position().x());
        zoomAround(center, std::pow(0.6, std::clamp(notches.y(), -5.0, 5.0)));
    } else if (isZoomed_ && !replay_.isLive()) {
        const double distance = (notches.x() + notches.y()) * static_cast<double>(length_) / 10;
        setRange(from_ - static_cast<Moment>(distance), length_);
    }
}

void ReplayAxis::keyPressEvent(QKeyEvent* event) {
    const bool nudges = event->modifiers().testFlag(Qt::ShiftModifier);
    const Moment nudge = length_ / 100;

    switch (event->key()) {
    case Qt::Key_Left:
        return nudges ? replay_.seek(replay_.moment() - nudge) : replay_.stepBack();
    case Qt::Key_Right:
        return nudges && !replay_.isLive() ? replay_.seek(replay_.moment() + nudge) : replay_.stepForward();
    case Qt::Key_Space:
        return replay_.isPlaying() ? replay_.pause() : replay_.play();
    case Qt::Key_Home:
        return replay_.seek(0);
    case Qt::Key_End:
    case Qt::Key_Escape:
        return replay_.goLive();
    case Qt::Key_Plus:
    case Qt::Key_Equal:
        return zoom(0.25);
    case Qt::Key_Minus:
        return zoom(4);
    default:
        QWidget::keyPressEvent(event);
    }
}

} // namespace ui
