#include "ui/applications/groups/assignment_timeline.h"

#include "ui/core/models/group_text.h"
#include "ui/core/models/partition_text.h"
#include "ui/core/style/colors.h"
#include "ui/core/style/format.h"
#include "ui/core/style/theme.h"

#include <QHelpEvent>
#include <QKeyEvent>
#include <QPainter>
#include <QScrollBar>
#include <QTextDocument>
#include <QToolTip>

#include <algorithm>
#include <array>
#include <numeric>
#include <ranges>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

constexpr int timelineGap = 8;
/// A pause of a few milliseconds must still be seen.
constexpr qreal minPauseWidth = 3;

QColor memberColor(std::size_t member) {
    constexpr std::array colorIndexes{0, 1, 2, 4, 5, 6}; // The others are grey.
    QColor color = style::seriesColor(colorIndexes[member % colorIndexes.size()]);
    color.setAlphaF(0.3F);
    return color;
}

QString timelineClock(qint64 timeMs) {
    return format::clockTime(timeMs).chopped(4);
}

} // namespace

AssignmentTimeline::AssignmentTimeline(const api::AssignmentHistory& history, LagText lagText,
                                       QWidget* parent)
    : QAbstractScrollArea(parent), history_(history), lagText_(std::move(lagText)) {
    setFrameShape(QFrame::NoFrame);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setAccessibleName(tr("Who read which partition"));
    setAccessibleDescription(tr("Left and Right choose a rebalance."));
    viewport()->setAutoFillBackground(false);
}

void AssignmentTimeline::reload() {
    std::map<std::string_view, int> clientIdUses;
    for (const auto& member : history_.members()) ++clientIdUses[member.client_id];
    memberNames_.clear();
    for (const auto& member : history_.members()) {
        memberNames_ << memberName(member.client_id, member.id, member.instance,
                                   clientIdUses[member.client_id] < 2);
    }

    rows_.clear();
    QString longest;
    for (const Row& row : history_.partitions()) {
        rows_.push_back(&row);
        if (QString name = partitionName(row.first); name.size() > longest.size()) longest = std::move(name);
    }
    nameWidth_ = fontMetrics().horizontalAdvance(longest) + fontMetrics().averageCharWidth();

    if (chosen_ >= history_.rebalances().size()) choose(std::nullopt);
    updateLayout();
}

void AssignmentTimeline::setTimes(qint64 fromMs, qint64 untilMs) {
    fromMs_ = fromMs;
    untilMs_ = std::max(untilMs, fromMs + 1);
    viewport()->update();
}

void AssignmentTimeline::choose(std::optional<std::size_t> rebalance) {
    if (std::exchange(chosen_, rebalance) == rebalance) return;
    viewport()->update();
    emit chosenChanged();
}

// ---- Geometry

void AssignmentTimeline::updateLayout() {
    const int line = fontMetrics().height();
    const int names = std::min(nameWidth_, viewport()->width() / 4) + timelineGap;
    const int lags = fontMetrics().horizontalAdvance(format::number(88'888'888)) + timelineGap;
    plot_ = QRectF(viewport()->rect()).adjusted(names, line + timelineGap, -lags, -line - 4);

    const int height = std::max(0, static_cast<int>(plot_.height()));
    const int rows = std::max(1, static_cast<int>(rows_.size()));
    rowHeight_ = std::clamp(height / rows, line + 5, 3 * line);
    plot_.setHeight(std::min(height, rows * rowHeight_));

    verticalScrollBar()->setRange(0, std::max(0, rows * rowHeight_ - height));
    verticalScrollBar()->setPageStep(height);
    verticalScrollBar()->setSingleStep(rowHeight_);
    viewport()->update();
}

void AssignmentTimeline::resizeEvent(QResizeEvent*) {
    updateLayout();
}

qreal AssignmentTimeline::xOf(qint64 timeMs) const {
    const auto elapsed = static_cast<qreal>(std::clamp(timeMs, fromMs_, untilMs_) - fromMs_);
    return plot_.left() + plot_.width() * elapsed / static_cast<qreal>(untilMs_ - fromMs_);
}

QPoint AssignmentTimeline::pointOf(std::size_t row, qint64 timeMs) const {
    const qreal y = plot_.top() + (static_cast<qreal>(row) + 0.5) * rowHeight_ - verticalScrollBar()->value();
    return QPointF(xOf(timeMs), y).toPoint();
}

QRectF AssignmentTimeline::frameOf(const api::AssignmentHistory::Rebalance& rebalance) const {
    return QRectF(QPointF(xOf(rebalance.from_ms), plot_.top()),
                  QPointF(xOf(rebalance.until_ms), plot_.bottom()))
        .adjusted(-4, -1, 4, 1);
}

/// The nearest one, because its label is much wider than it is.
std::optional<std::size_t> AssignmentTimeline::rebalanceAt(qreal x) const {
    std::optional<std::size_t> nearest;
    qreal least = 60;
    for (const auto& [index, rebalance] : history_.rebalances() | std::views::enumerate) {
        const QRectF frame = frameOf(rebalance);
        const qreal distance = std::max({frame.left() - x, x - frame.right(), 0.0});
        if (rebalance.until_ms < fromMs_ || distance > least) continue;
        least = distance;
        nearest = static_cast<std::size_t>(index);
    }
    return nearest;
}

// ---- Painting

void AssignmentTimeline::paintEvent(QPaintEvent*) {
    QPainter painter(viewport());
    painter.setPen(style::colors().textMuted);
    if (rows_.empty()) {
        return painter.drawText(viewport()->rect(), Qt::AlignCenter,
                                tr("No member has been assigned a partition."));
    }
    painter.drawText(viewport()->rect(), Qt::AlignRight | Qt::AlignTop, tr("Lag"));

    painter.setClipRect(QRectF(0, plot_.top(), viewport()->width(), plot_.height()));
    const int scrolled = verticalScrollBar()->value();
    for (int row = scrolled / rowHeight_; std::cmp_less(row, rows_.size()); ++row) {
        const qreal top = plot_.top() + row * rowHeight_ - scrolled;
        if (top >= plot_.bottom()) break;
        paintRow(painter, *rows_[static_cast<std::size_t>(row)], top);
    }

    painter.setClipping(false);
    painter.setFont(style::font(style::Text::caption));
    paintRebalances(painter);
    paintTimes(painter);
}

void AssignmentTimeline::paintRow(QPainter& painter, const Row& row, qreal top) const {
    const style::Colors& c = style::colors();
    const QFontMetrics metrics = fontMetrics();
    const auto& [partition, changes] = row;
    const qreal margin = std::max(2, rowHeight_ / 7);
    const QRectF line(0, top + margin, viewport()->width(), rowHeight_ - 2 * margin);

    painter.setPen(c.text);
    const int nameWidth = static_cast<int>(plot_.left()) - timelineGap;
    painter.drawText(line, Qt::AlignVCenter,
                     metrics.elidedText(partitionName(partition), Qt::ElideMiddle, nameWidth));
    painter.drawText(line, Qt::AlignVCenter | Qt::AlignRight, lagText_(partition));

    qreal left = plot_.left();
    for (std::size_t i = 0; i < changes.size(); ++i) {
        const qint64 untilMs = i + 1 < changes.size() ? changes[i + 1].from_ms : untilMs_;
        const std::optional<std::size_t> member = changes[i].member;
        if (untilMs <= fromMs_) continue;

        const bool isPause = !member && i > 0;
        const qreal right =
            std::min(plot_.right(), std::max(xOf(untilMs), left + (isPause ? minPauseWidth : 0)));
        const QRectF bar(left, line.top(), right - left, line.height());
        left = std::max(left, right);
        if (isPause) painter.fillRect(bar, QBrush(c.textMuted, Qt::BDiagPattern));
        if (!member || bar.width() <= 0) continue;

        painter.fillRect(bar, memberColor(*member));
        const QRectF room = bar.adjusted(timelineGap, 0, -2, 0);
        if (room.width() < 4 * metrics.averageCharWidth()) continue;
        const QString& name = memberNames_[static_cast<qsizetype>(*member)];
        painter.drawText(room, Qt::AlignVCenter,
                         metrics.elidedText(name, Qt::ElideLeft, static_cast<int>(room.width())));
    }
}

/// The chosen one is labelled first, and then the longest ones, as far as there is room.
void AssignmentTimeline::paintRebalances(QPainter& painter) const {
    const style::Colors& c = style::colors();
    const QFontMetrics metrics = painter.fontMetrics();
    std::vector<QRectF> labels;

    const auto paint = [&](const api::AssignmentHistory::Rebalance& rebalance, const QColor& color) {
        const qreal x = xOf(rebalance.until_ms);
        painter.fillRect(QRectF(x - 1, plot_.top() - 6, 2, 6), color);

        const auto overlaps = [&](const QRectF& box) {
            return std::ranges::any_of(labels, [&](const QRectF& other) { return other.intersects(box); });
        };
        if (overlaps(QRectF(x, 0, 1, 1))) return;

        const QString text =
            metrics.elidedText(rebalanceReason(rebalance.event), Qt::ElideRight,
                               std::min(40 * metrics.averageCharWidth(), static_cast<int>(plot_.width())));
        const qreal width = metrics.horizontalAdvance(text) + 2;
        const QRectF box(std::max(0.0, std::min(x - width / 2, plot_.right() - width)), 0, width,
                         metrics.height());
        if (overlaps(box)) return;

        painter.setPen(color);
        painter.drawText(box, Qt::AlignCenter, text);
        labels.push_back(box.adjusted(-timelineGap, 0, timelineGap, 0));
    };

    const auto& all = history_.rebalances();
    const auto* chosen = chosen_ && all[*chosen_].until_ms >= fromMs_ ? &all[*chosen_] : nullptr;
    if (chosen) paint(*chosen, c.accent);

    std::multimap<qint64, const api::AssignmentHistory::Rebalance*, std::greater<>> byLength;
    for (const auto& rebalance : all | std::views::reverse) {
        if (&rebalance != chosen && rebalance.until_ms >= fromMs_)
            byLength.emplace(rebalance.until_ms - rebalance.from_ms, &rebalance);
    }
    for (const auto& [length, rebalance] : byLength) paint(*rebalance, c.textMuted);
    if (!chosen) return;

    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(QPen(c.accent, 2));
    painter.drawRoundedRect(frameOf(*chosen), 4, 4);
}

void AssignmentTimeline::paintTimes(QPainter& painter) const {
    const QRectF row(plot_.left(), plot_.bottom() + 4, plot_.width(), painter.fontMetrics().height());
    painter.setPen(style::colors().textMuted);
    painter.drawText(row, Qt::AlignLeft, timelineClock(fromMs_));
    painter.drawText(row, Qt::AlignHCenter, timelineClock(std::midpoint(fromMs_, untilMs_)));
    painter.drawText(row, Qt::AlignRight, timelineClock(untilMs_));
}

// ---- Input

QString AssignmentTimeline::toolTipAt(const QPoint& point) const {
    if (!plot_.contains(point)) return {};
    const auto row =
        static_cast<std::size_t>((point.y() - plot_.top() + verticalScrollBar()->value()) / rowHeight_);
    if (row >= rows_.size()) return {};

    const auto& [partition, changes] = *rows_[row];
    const qreal share = (point.x() - plot_.left()) / plot_.width();
    const qint64 timeMs = fromMs_ + qRound64(share * static_cast<qreal>(untilMs_ - fromMs_));
    const auto next = std::ranges::upper_bound(changes, timeMs, {}, &api::AssignmentHistory::Change::from_ms);
    const auto& [sinceMs, member] = *std::prev(next);

    QStringList lines{u"%1: %2"_s.arg(
        partitionName(partition), member ? memberNames_[static_cast<qsizetype>(*member)] : tr("no reader"))};
    if (sinceMs > 0) lines << tr("From %1").arg(format::timeWithDate(sinceMs, untilMs_));
    if (next != changes.end()) lines << tr("Until %1").arg(format::timeWithDate(next->from_ms, untilMs_));
    return lines.join(u'\n');
}

bool AssignmentTimeline::viewportEvent(QEvent* event) {
    if (event->type() != QEvent::ToolTip) return QAbstractScrollArea::viewportEvent(event);

    const auto* help = static_cast<QHelpEvent*>(event);
    const QString text = toolTipAt(help->pos());
    QToolTip::showText(help->globalPos(), text.isEmpty() ? text : Qt::convertFromPlainText(text), viewport());
    return true;
}

void AssignmentTimeline::mousePressEvent(QMouseEvent* event) {
    if (event->button() == Qt::LeftButton) choose(rebalanceAt(event->position().x()));
}

void AssignmentTimeline::keyPressEvent(QKeyEvent* event) {
    const std::size_t count = history_.rebalances().size();
    const bool steps = event->key() == Qt::Key_Left || event->key() == Qt::Key_Right;
    if (event->key() == Qt::Key_Escape && chosen_) return choose(std::nullopt);
    if (!steps || count == 0) return QAbstractScrollArea::keyPressEvent(event);

    if (!chosen_)
        choose(count - 1);
    else if (event->key() == Qt::Key_Left)
        choose(std::max<std::size_t>(*chosen_, 1) - 1);
    else
        choose(std::min(*chosen_ + 1, count - 1));
}

} // namespace ui
