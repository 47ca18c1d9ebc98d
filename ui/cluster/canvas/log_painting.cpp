#include "ui/cluster/canvas/log_painting.h"

#include "ui/cluster/canvas/canvas_painting.h"
#include "ui/core/style/format.h"
#include "ui/core/style/tabular.h"
#include "ui/core/style/theme.h"

#include <QCoreApplication>
#include <QPainter>
#include <algorithm>

namespace ui {

namespace {

struct LogPainting {
    Q_DECLARE_TR_FUNCTIONS(ui::LogPainting)
};

/// A tail of a few records must still be visible, so the bars leave this much room for it.
constexpr qreal least_tail_width = 10;

qreal logPosition(const QRectF& track, const ReplicaLog& log, std::int64_t offset) {
    const double part = static_cast<double>(std::clamp(offset, log.from, log.to) - log.from) /
                        static_cast<double>(log.to - log.from);
    return track.left() + (track.width() - least_tail_width) * part;
}

QColor logColor(api::ReplicaState state) {
    const style::Colors& c = style::colors();
    if (state > api::ReplicaState::in_sync) return c.textFaint;

    QColor color = c.accent;
    if (state == api::ReplicaState::in_sync) color.setAlphaF(0.45F);
    return color;
}

void drawDivergentTail(QPainter& painter, const QRectF& track, const ReplicaLog& log) {
    QRectF tail = track;
    tail.setLeft(logPosition(track, log, log.end));
    tail.setRight(std::max(logPosition(track, log, log.end + log.divergent), tail.left() + least_tail_width));

    painter.save();
    painter.setClipRect(tail, Qt::IntersectClip);
    painter.setPen(QPen(style::colors().bad.shape, 1.5));
    for (qreal x = tail.left() - tail.height(); x < tail.right(); x += 4)
        painter.drawLine(QLineF(x, tail.bottom(), x + tail.height(), tail.top()));
    painter.restore();
}

void drawLeaderMarks(QPainter& painter, const QRectF& track, const ReplicaLog& log) {
    painter.setBrush(style::colors().text);
    painter.drawRect(QRectF(qRound(logPosition(track, log, log.highWatermark)) - 1, track.top() - 2, 2,
                            track.height() + 4));
    if (!log.committed) return;

    // A commit before the shown range points to the left.
    const QPolygonF up({{0, 0}, {-4, 5}, {4, 5}});
    const QPolygonF left({{0, 2.5}, {6, -0.5}, {6, 5.5}});
    const QPointF tip(logPosition(track, log, *log.committed), track.bottom() + 2);
    painter.drawPolygon((*log.committed < log.from ? left : up).translated(tip));
}

/// Consumers cannot read these records yet, and a failover can still remove them.
void drawUncommittedRecords(QPainter& painter, const QRectF& track, const ReplicaLog& log,
                            const QColor& color) {
    constexpr qreal least_width = 5;

    QRectF records = track;
    records.setLeft(logPosition(track, log, log.highWatermark));
    records.setRight(std::max(logPosition(track, log, log.end), records.left() + least_width));

    painter.setPen(QPen(color, 1));
    painter.setBrush(style::colors().surface);
    painter.drawRect(records.adjusted(0, 0.5, 0, -0.5));
    painter.setPen(Qt::NoPen);
}

/// Only the last known position of an offline replica is drawn, and its log may go on after that.
void drawLogBar(QPainter& painter, const QRectF& track, api::ReplicaState state,
                const std::optional<ReplicaLog>& log) {
    const style::Colors& c = style::colors();
    const bool isEndKnown = log && state != api::ReplicaState::offline;
    painter.setPen(isEndKnown ? QPen(Qt::NoPen) : QPen(c.textFaint, 1, Qt::DotLine));
    painter.setBrush(isEndKnown ? QBrush(c.track) : QBrush());
    painter.drawRoundedRect(track, 3, 3);
    if (!log) return;

    QRectF committed = track;
    committed.setRight(logPosition(track, *log, std::min(log->end, log->highWatermark)));
    painter.setPen(Qt::NoPen);
    painter.setBrush(logColor(state));
    painter.drawRoundedRect(committed, 3, 3);

    if (log->end > log->highWatermark) drawUncommittedRecords(painter, track, *log, logColor(state));
    if (log->divergent > 0) drawDivergentTail(painter, track, *log);
    if (state == api::ReplicaState::leader) drawLeaderMarks(painter, track, *log);
}

/// An ordinary distance gets no figure, which would change all the time.
bool isOrdinaryDistance(const ReplicaLog& log, std::int64_t records) {
    constexpr std::int64_t ordinary_share = 50; // Up to a fiftieth of the bar.
    return records <= (log.to - log.from) / ordinary_share;
}

Wordings highWatermarkFigure(const ReplicaLog& log) {
    const QString offset = format::id(log.highWatermark);
    const QString full = LogPainting::tr("high watermark %1").arg(offset);
    const QString brief = LogPainting::tr("HW %1").arg(offset);

    const std::int64_t beyond = log.end - log.highWatermark;
    if (isOrdinaryDistance(log, beyond)) return {full, brief};

    const QString records = format::shortNumber(static_cast<double>(beyond));
    const QString both = LogPainting::tr("%1 · %2 beyond");
    return {both.arg(full, records), both.arg(brief, records), brief};
}

Wordings logFigure(api::ReplicaState state, const ReplicaLog& log) {
    if (state == api::ReplicaState::leader) return highWatermarkFigure(log);
    if (log.divergent > 0) return {truncationText(log.divergent)};
    if (state == api::ReplicaState::in_sync && isOrdinaryDistance(log, log.behind)) return {};
    return {behindText(log)};
}

} // namespace

void drawReplicaLog(QPainter& painter, const QRectF& rect, const QString& title, api::ReplicaState state,
                    const std::optional<ReplicaLog>& log) {
    const style::Colors& c = style::colors();
    const qreal scale = canvasScale();
    const bool hasTwoLines = rect.height() >= two_line_log_height * scale;

    QRectF track(rect.left(), qRound(rect.center().y()) + 1, rect.width(), 8);
    QRectF text(rect.left(), track.top() - 18 * scale, rect.width(), 16 * scale);
    if (!hasTwoLines) {
        const qreal textWidth = rect.width() >= 150 * scale ? 84 * scale : 0;
        track.adjust(0, -6, -textWidth, -6);
        text = rect.adjusted(track.width() + 4, 0, 0, 0);
    }
    drawLogBar(painter, track, state, log);

    painter.setFont(style::font(style::Text::caption));
    const QColor figureColor = state > api::ReplicaState::in_sync ? c.warning.text : c.textMuted;

    // A wording that leaves room for the title is preferred.
    Wordings figure = log ? logFigure(state, *log) : Wordings();
    const qreal besideTitle = text.width() - style::tabularWidth(painter.font(), title) - 6;
    while (figure.size() > 1 && style::tabularWidth(painter.font(), figure.first()) > besideTitle)
        figure.removeFirst();

    const qreal used = drawFitting(painter, text, Qt::AlignRight, figure, figureColor);
    if (!hasTwoLines && used > 0) return;

    text.setRight(text.right() - (used > 0 ? used + 4 : 0));
    drawFitting(painter, text, hasTwoLines ? Qt::AlignLeft : Qt::AlignRight,
                {title, title.section(u',', 0, 0)},
                state == api::ReplicaState::leader ? c.text : c.textMuted);
}

} // namespace ui
