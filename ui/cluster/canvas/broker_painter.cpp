#include "ui/cluster/canvas/broker_painter.h"

#include "ui/cluster/canvas/canvas_painting.h"
#include "ui/cluster/canvas/log_painting.h"
#include "ui/core/models/count_text.h"
#include "ui/core/style/format.h"
#include "ui/core/style/tabular.h"
#include "ui/core/style/theme.h"
#include "ui/core/widgets/painting.h"
#include "ui/core/widgets/replica_chips.h"

#include <QCoreApplication>
#include <numeric>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

struct BrokerCardText {
    Q_DECLARE_TR_FUNCTIONS(ui::BrokerCardText)
};

constexpr int canvas_chip_gap = 3;

/// The parts of a card. Those that its density lacks are empty.
struct CardAreas {
    QRectF title, bar, replicas;
};

CardAreas cardAreas(const BrokerCardContents& card, QSize size) {
    const qreal scale = canvasScale();
    const bool hasChips = !card.broker.topic.isEmpty();

    if (card.density <= CardDensity::rich) {
        const QRectF title(12, 2, size.width() - 24, card_header_height * scale - 2);
        const QRectF bar(title.bottomLeft(),
                         QSizeF(title.width(), card.density == CardDensity::rich ? 22 * scale : 0));
        return {title, bar, QRectF(bar.bottomLeft(), QPointF(bar.right(), size.height() - 4))};
    }

    CardAreas areas;
    if (card.density == CardDensity::compact) {
        const QRectF inside(9, 2, size.width() - 17, size.height() - 4);
        const qreal textWidth = hasChips ? std::min(inside.width() * 0.58, 190 * scale) : inside.width();
        const qreal line = std::min(inside.height() / 2, 19 * scale);
        areas.title = QRectF(inside.left(), inside.center().y() - line, textWidth, line);
        areas.bar = areas.title.translated(0, line);
        areas.replicas = inside.adjusted(textWidth + 4, 0, 0, 0);
        return areas;
    }

    const QRectF inside(6, 2, size.width() - 11, size.height() - 4);
    const auto digits = static_cast<qreal>(std::max<qsizetype>(3, format::id(card.broker.id).size()));
    const qreal wordWidth = size.width() > 230 * scale ? 52 : 0;
    areas.title = inside;
    areas.title.setWidth((14 + wordWidth + 9.2 * digits) * scale);
    areas.bar = areas.replicas = inside.adjusted(areas.title.width() + 2, 0, 0, 0);
    return areas;
}

class BrokerCardPainter {
public:
    BrokerCardPainter(QPainter& painter, const BrokerCardContents& card, QSize size)
        : painter_(painter), card_(card), broker_(card.broker), frame_(QPointF(), size),
          areas_(cardAreas(card, size)), notes_(cardNotes(card)) {
        if (!broker_.isOnline) notes_.insert(notes_.begin(), {{broker_.state}, broker_.stateColors});
    }

    void paint() {
        if (card_.marks.drop == CardMarks::Drop::refused && !card_.marks.isUnderDrag)
            painter_.setOpacity(0.45);
        paintFrame();

        if (card_.density == CardDensity::logs) paintLogs();
        if (card_.density == CardDensity::rich) paintRich();
        if (card_.density == CardDensity::compact) paintCompact();
        if (card_.density == CardDensity::line) paintLine();

        painter_.setOpacity(1);
        paintChips();
    }

private:
    bool hasFailed() const { return broker_.stateColors == &c_.bad; }

    void paintFrame() {
        const CardMarks& marks = card_.marks;
        QPen outline(hasFailed() ? c_.bad.shape : c_.line, 1);
        QColor fill = hasFailed() && card_.density > CardDensity::rich ? c_.bad.tint : c_.surface;

        if (broker_.membership != CanvasBroker::Membership::stays) fill.setAlphaF(0.45F);
        if (broker_.membership == CanvasBroker::Membership::joins) outline = QPen(c_.accent, 1, Qt::DashLine);
        if (marks.isSelected) {
            outline.setColor(c_.accentLine);
            if (!hasFailed()) fill = c_.accentTint;
        }

        const bool isAllowed = marks.drop == CardMarks::Drop::allowed;
        if (isAllowed) outline.setColor(c_.ok.shape);
        if (marks.isUnderDrag) {
            const style::StateColors& verdict = isAllowed ? c_.ok : c_.bad;
            outline = QPen(verdict.shape, 2);
            fill = verdict.tint;
        }

        const qreal inset = outline.widthF() / 2;
        painter_.setPen(outline);
        painter_.setBrush(fill);
        painter_.drawRoundedRect(frame_.adjusted(inset, inset, -inset, -inset), 6, 6);

        if (broker_.copied) {
            drawMeter(painter_, {6, frame_.bottom() - 3, frame_.width() - 12, 2}, *broker_.copied,
                      c_.info.shape);
        }
    }

    /// Returns the space that is left in `rect`.
    QRectF paintName(const QRectF& rect) {
        const bool stays = broker_.membership == CanvasBroker::Membership::stays;
        const QString id = format::id(broker_.id);
        const QString full = BrokerCardText::tr("Broker %1").arg(id);

        painter_.setFont(style::font(style::Text::strong));
        const qreal width =
            drawFitting(painter_, rect, Qt::AlignLeft, {full, id}, stays ? c_.text : c_.textMuted);
        if (broker_.membership == CanvasBroker::Membership::leaves)
            painter_.drawLine(QLineF(rect.left(), rect.center().y(), rect.left() + width, rect.center().y()));

        painter_.setFont(style::font(style::Text::caption));
        return rect.adjusted(width + 6, 0, 0, 0);
    }

    /// A cross for a failed broker, and a ring for any other that is not online.
    QRectF paintStateAndName() {
        const QRectF mark(areas_.title.left(), areas_.title.center().y() - 3.5, 7, 7);
        const QColor& color = broker_.stateColors->shape;
        painter_.setPen(QPen(color, 1.5));
        painter_.setBrush(Qt::NoBrush);
        if (hasFailed()) {
            painter_.drawLine(mark.topLeft(), mark.bottomRight());
            painter_.drawLine(mark.topRight(), mark.bottomLeft());
        } else if (!broker_.isOnline) {
            painter_.drawEllipse(mark);
        }
        return paintName(areas_.title.adjusted(13, 0, 0, 0));
    }

    /// Draws the notes that fit, and returns whether there was one.
    bool paintNotes(QRectF rect, Qt::Alignment side) {
        bool isPainted = false;
        for (const BrokerNote& note : notes_) {
            const qreal width = drawFitting(painter_, rect, side, note.text, note.colors->text);
            if (width <= 0) break;

            isPainted = true;
            rect = side == Qt::AlignLeft ? rect.adjusted(width + 10, 0, 0, 0)
                                         : rect.adjusted(0, 0, -width - 10, 0);
        }
        return isPainted;
    }

    void paintMeter(const QRectF& meter) {
        const BrokerBar& bar = broker_.bar;
        const QColor color = bar.alert ? bar.alert->shape : broker_.isOnline ? c_.accent : c_.textFaint;
        drawMeter(painter_, meter, bar.now.value_or(0), color);
        if (!bar.after) return;

        const int x = qRound(meter.left() + (meter.width() - 2) * *bar.after);
        painter_.fillRect(QRectF(x, meter.top() - 3, 2, meter.height() + 6), c_.text);
    }

    /// The meter's length does not depend on the text, so that the bars of all cards can be compared.
    void paintBar(const QRectF& rect) {
        const qreal textShare = card_.density == CardDensity::rich ? 0.66 : 0.56;
        const qreal textWidth = std::min(rect.width() * textShare, 160 * canvasScale());
        QRectF text = rect;
        if (textWidth >= 72 * canvasScale()) {
            paintMeter({rect.left(), qRound(rect.center().y()) - 3.0, rect.width() - textWidth - 6, 6});
            text.setLeft(rect.right() - textWidth);
        } else {
            // The figure needs the whole width for its label.
            paintMeter({rect.left(), rect.bottom() - 2, rect.width(), 2});
            text.translate(0, -2);
        }

        const bool prefersNotes = card_.density == CardDensity::line && !broker_.bar.after;
        if (prefersNotes && paintNotes(text, Qt::AlignRight)) return;

        const bool isBesideChips = card_.density == CardDensity::compact && !broker_.topic.isEmpty();
        drawFitting(painter_, text, isBesideChips ? Qt::AlignLeft : Qt::AlignRight, broker_.bar.text,
                    broker_.bar.after ? c_.text : c_.textMuted);
    }

    void paintLine() {
        paintStateAndName();
        if (broker_.topic.isEmpty()) return paintBar(areas_.bar);

        // The chips come first. The bar keeps a third of their area if they leave it free.
        QRectF free = areas_.bar;
        if (!card_.places.chips.empty()) free.setRight(card_.places.chips.front().left() - 4);
        const qreal meterWidth = areas_.bar.width() / 3;
        if (!paintNotes(free, Qt::AlignLeft) && free.width() >= meterWidth)
            paintMeter({free.left(), qRound(free.center().y()) - 3.0, meterWidth, 6});
    }

    void paintCompact() {
        const QRectF rest = paintStateAndName();
        paintBar(areas_.bar);

        if (!broker_.topic.isEmpty())
            paintNotes(rest, Qt::AlignLeft);
        else if (!paintNotes(rest, Qt::AlignRight) && broker_.isOnline) {
            drawFitting(painter_, rest, Qt::AlignRight, {BrokerCardText::tr("%1 in").arg(broker_.bytesIn)},
                        c_.textMuted);
        }
    }

    Wordings leadershipText() const {
        if (broker_.topic.isEmpty()) {
            return broker_.counts ? Wordings{leaderCountText({shownCount(broker_.counts->leaders), 0})}
                                  : Wordings();
        }

        const auto led =
            std::ranges::count(broker_.replicas, api::ReplicaState::leader, &CanvasReplica::state);
        const auto planned =
            std::ranges::count(broker_.replicas, CanvasReplica::Move::arriving, &CanvasReplica::move);
        const auto held = std::ssize(broker_.replicas) - planned;
        return {held == 0 ? BrokerCardText::tr("No replica")
                          : BrokerCardText::tr("Leads %1 of %2").arg(led).arg(held)};
    }

    void paintHeader() {
        const QRectF rest = paintName(areas_.title);
        if (!paintNotes(rest, Qt::AlignRight))
            drawFitting(painter_, rest, Qt::AlignRight, leadershipText(), c_.textMuted);
    }

    void paintLogs() {
        paintHeader();

        for (std::size_t i = 0; i < card_.places.rows.size(); ++i) {
            const CanvasReplica& replica = broker_.replicas[i];
            QRectF row = card_.places.rows[i];
            if (card_.marks.isMarked(replica.partition)) {
                painter_.setPen(Qt::NoPen);
                painter_.setBrush(c_.accentTint);
                painter_.drawRoundedRect(row, 6, 6);
            }

            const bool isPlanned = replica.move == CanvasReplica::Move::arriving;
            row.setLeft(card_.places.chips[i].right() + 10);
            drawReplicaLog(painter_, row.adjusted(0, 0, -8, 0),
                           isPlanned ? BrokerCardText::tr("Planned") : replicaRoleText(replica.state),
                           replica.state, replica.log);
        }
    }

    void paintRich() {
        paintHeader();
        paintBar(areas_.bar);
        if (broker_.topic.isEmpty()) paintReplicaSummary(areas_.replicas);
    }

    /// Draws one square per replica if they fit, and otherwise a proportional sample.
    void paintReplicaSummary(const QRectF& rect) {
        constexpr int side = 12, step = 16;
        const std::array<int, 4>& counts = broker_.replicaStates;
        const int total = std::accumulate(counts.begin(), counts.end(), 0);
        const QRectF legendLine(rect.topLeft(), QSizeF(rect.width(), 22 * canvasScale()));
        const int columns = std::max(1, static_cast<int>(rect.width()) / step);
        const int fitting =
            columns * std::clamp(static_cast<int>(rect.bottom() - legendLine.bottom()) / step, 1, 12);
        const auto kinds =
            static_cast<int>(std::ranges::count_if(counts, [](int count) { return count > 0; }));
        const std::array names{BrokerCardText::tr("■ %1 leading"), BrokerCardText::tr("□ %1 in sync"),
                               BrokerCardText::tr("▨ %1 out of sync"), BrokerCardText::tr("☒ %1 offline")};

        QStringList legend;
        const QRectF first(legendLine.bottomLeft(), QSizeF(side, side));
        int drawn = 0;
        for (std::size_t state = 0; state < counts.size(); ++state) {
            if (counts[state] == 0) continue;
            legend << names[state].arg(format::number(counts[state]));

            const int shown =
                total <= fitting ? counts[state] : 1 + counts[state] * (fitting - kinds) / total;
            for (int i = 0; i < shown; ++i) {
                const QRectF square = first.translated(QPoint(drawn % columns, drawn / columns) * step);
                drawReplicaCell(painter_, square, static_cast<api::ReplicaState>(state), c_.accent);
                ++drawn;
            }
        }

        if (legend.isEmpty()) return;
        drawFitting(painter_, legendLine, Qt::AlignLeft, {legend.join(u"  "_s), legend.last()}, c_.textMuted);
    }

    void paintRing(const QRectF& chip, const QColor& color) {
        painter_.setPen(QPen(color, 1.5));
        painter_.setBrush(Qt::NoBrush);
        painter_.drawRoundedRect(chip.adjusted(-1.75, -1.75, 1.75, 1.75), 6, 6);
    }

    /// Outlines the replica's chip, or the one that stands for it, if it is marked or has just been elected.
    void paintMark(const QRectF& chip, const CanvasReplica& replica) {
        if (card_.marks.isMarked(replica.partition) && card_.density != CardDensity::logs)
            paintRing(chip, c_.text);
        else if (card_.elections.partitions.contains(replica.partition))
            paintRing(chip, c_.accent);
    }

    void paintChips() {
        const ChipPlaces& places = card_.places;
        for (std::size_t i = 0; i < places.chips.size(); ++i) {
            const CanvasReplica& replica = broker_.replicas[places.first + i];
            drawCanvasReplica(painter_, places.chips[i], replica);
            paintMark(places.chips[i], replica);
        }
        if (!places.overflow.isEmpty()) paintOverflow();
    }

    void paintOverflow() {
        const ChipPlaces& places = card_.places;
        const QRectF chip = places.overflow;

        bool hidesLeader = false;
        const CanvasReplica* notable = nullptr;
        for (std::size_t i = 0; i < broker_.replicas.size(); ++i) {
            if (i >= places.first && i < places.first + places.chips.size()) continue;

            const CanvasReplica& replica = broker_.replicas[i];
            hidesLeader |= replica.state == api::ReplicaState::leader;
            const bool isFirstElected = !notable && card_.elections.partitions.contains(replica.partition);
            if (isFirstElected || card_.marks.isMarked(replica.partition)) notable = &replica;
        }

        painter_.setPen(Qt::NoPen);
        painter_.setBrush(c_.track);
        painter_.drawRoundedRect(chip, 4, 4);
        if (hidesLeader) painter_.fillRect(chip.adjusted(3, chip.height() - 2, -3, 0), c_.accent);

        const QString hidden = u"+%1"_s.arg(broker_.replicas.size() - places.chips.size());
        drawFitting(painter_, chip, Qt::AlignHCenter, {hidden, u"…"_s}, c_.text);
        if (notable) paintMark(chip, *notable);
    }

    QPainter& painter_;
    const BrokerCardContents& card_;
    const CanvasBroker& broker_;
    const QRectF frame_;
    const CardAreas areas_;
    const style::Colors& c_ = style::colors();
    std::vector<BrokerNote> notes_;
};

ChipPlaces placeLogRows(const QRect& area, int count, int rowsPerCard, int chipWidth) {
    const int rowHeight = std::min(area.height() / std::max(count, rowsPerCard), qRound(60 * canvasScale()));
    const int side = std::min(rowHeight - 3, qRound(24 * canvasScale()));

    ChipPlaces places;
    for (int i = 0; i < count; ++i) {
        const int top = area.top() + i * rowHeight;
        places.rows.emplace_back(area.left() - 8, top, area.width() + 16, rowHeight);
        places.chips.emplace_back(area.left(), top + (rowHeight - side) / 2, std::max(side, chipWidth), side);
    }
    return places;
}

} // namespace

ChipPlaces placeChips(const BrokerCardContents& card, QSize size, std::optional<std::int32_t> revealed) {
    const std::vector<CanvasReplica>& replicas = card.broker.replicas;
    if (replicas.empty()) return {};

    const QRect area = cardAreas(card, size).replicas.toRect();
    const int side = qRound(20 * canvasScale());
    const qreal widestText =
        style::tabularWidth(style::font(style::Text::caption), format::id(replicas.back().partition));
    const int chipWidth = std::max(side, qRound(widestText) + 5);
    const int count = static_cast<int>(replicas.size());
    if (card.density == CardDensity::logs) return placeLogRows(area, count, card.logRows, chipWidth);

    const int columns = std::max(2, (area.width() + canvas_chip_gap) / (chipWidth + canvas_chip_gap));

    // Chips get lower if that makes room for more rows.
    const int room = area.height() + canvas_chip_gap;
    const int mostRows = std::max(1, room / (side * 7 / 10 + canvas_chip_gap));
    const int rows = std::min((count + columns - 1) / columns, mostRows);
    const int chipHeight = std::min(side, room / rows - canvas_chip_gap);
    const int cells = std::min(count, rows * columns);

    const QSize step(chipWidth + canvas_chip_gap, chipHeight + canvas_chip_gap);
    const int usedWidth = std::min(cells, columns) * step.width() - canvas_chip_gap;
    const int left = card.density == CardDensity::rich ? area.left() : area.right() + 1 - usedWidth;
    const int spare = room - rows * step.height();
    const int top = area.top() + (card.density == CardDensity::rich ? std::min(spare, 4) : spare / 2);

    ChipPlaces places;
    for (int i = 0; i < cells; ++i) {
        places.chips.emplace_back(left + i % columns * step.width(), top + i / columns * step.height(),
                                  chipWidth, chipHeight);
    }
    if (cells == count) return places;

    places.overflow = places.chips.back().adjusted(-1, 0, 4, 0); // Room for the plus sign.
    places.chips.pop_back();

    const std::size_t shown = places.chips.size();
    places.first = std::min(card.places.first, replicas.size() - shown);
    if (const CanvasReplica* replica = revealed ? card.broker.findReplica(*revealed) : nullptr) {
        const auto index = static_cast<std::size_t>(replica - replicas.data());
        places.first = std::clamp(places.first, index - std::min(index, shown - 1), index);
    }
    return places;
}

std::vector<BrokerNote> cardNotes(const BrokerCardContents& card) {
    std::vector<BrokerNote> notes = card.broker.notes;
    const int gained = card.elections.gained;
    if (gained == 0) return notes;

    const QString change = (gained > 0 ? u"+"_s : QString()) + format::number(gained);
    notes.push_back({{BrokerCardText::tr("%1 leader(s)", nullptr, std::abs(gained)).arg(change), change},
                     &style::colors().info});
    return notes;
}

void paintBrokerCard(QPainter& painter, const BrokerCardContents& card, QSize size) {
    BrokerCardPainter(painter, card, size).paint();
}

} // namespace ui
