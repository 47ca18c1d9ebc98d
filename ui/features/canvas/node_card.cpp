#include "ui/features/canvas/node_card.h"

#include "api/analysis/figures.h"
#include "ui/core/style/format.h"
#include "ui/core/style/state_labels.h"
#include "ui/core/style/tabular.h"
#include "ui/core/style/theme.h"
#include "ui/core/widgets/painting.h"
#include "ui/core/widgets/replica_chips.h"

#include <QContextMenuEvent>
#include <QKeyEvent>
#include <QPainter>
#include <cmath>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

constexpr qreal left_inset = 18;
constexpr qreal right_inset = 14;
constexpr qreal top_inset = 12;
constexpr qreal spark_height = 18;
constexpr qreal row_gap = 6;
constexpr qreal square_side = 12;

// The host part of "127.10.1.1:9092". The port is the same for all brokers and is shown in the tooltip.
QString host(const std::string& address) {
    const QString text = QString::fromStdString(address);
    return text.section(u':', 0, 0);
}

std::optional<double> rateIf(bool isMeasured, double rate) {
    return isMeasured ? std::optional(rate) : std::nullopt;
}

QString cardRateText(std::optional<double> rate) {
    return rate ? format::byteRate(*rate) : QString(format::none);
}

} // namespace

NodeCard::NodeCard(QWidget* parent) : QWidget(parent) {
    setFocusPolicy(Qt::StrongFocus);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
}

void NodeCard::contextMenuEvent(QContextMenuEvent* event) {
    const bool byKey = event->reason() == QContextMenuEvent::Keyboard;
    emit menuRequested(byKey ? mapToGlobal(QPoint(24, height() / 2)) : event->globalPos());
}

void NodeCard::keyPressEvent(QKeyEvent* event) {
    if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter) return emit activated();
    if (event->key() == Qt::Key_Space) return emit menuRequested(mapToGlobal(QPoint(24, height() / 2)));
    QWidget::keyPressEvent(event);
}

void NodeCard::mouseDoubleClickEvent(QMouseEvent*) {
    emit activated();
}

void NodeCard::drawFocus(QPainter& painter) const {
    if (!hasFocus()) return;
    painter.setPen(QPen(style::colors().accentLine, 2));
    painter.setBrush(Qt::NoBrush);
    painter.drawRoundedRect(QRectF(rect()).adjusted(1, 1, -1, -1), 8, 8);
}

BrokerCard::BrokerCard(QWidget* parent) : NodeCard(parent) {}

void BrokerCard::setRow(const api::BrokerRow& row, bool cut) {
    row_ = row;
    azCutOff_ = cut;
    describe();
    update();
}

bool BrokerCard::isUnreachable() const {
    return row_.state != api::NodeState::offline && (row_.frozen || azCutOff_);
}

QString BrokerCard::stateLabel() const {
    if (recovery_ && !azCutOff_) {
        if (recovery_->step == api::RecoveryStep::catching_up)
            return recovery_->new_volume ? tr("refilling") : tr("catching up");
        return recovery_->step == api::RecoveryStep::replacing ? tr("replacing") : tr("awaits replacement");
    }
    if (!isUnreachable() || (azCutOff_ && row_.state == api::NodeState::fenced))
        return displayName(row_.state);
    return row_.frozen ? tr("frozen") : tr("unreachable");
}

void BrokerCard::setReplicas(BrokerReplicas replicas) {
    if (replicas == replicas_) return;
    const bool first = replicas_.total() == 0;
    replicas_ = std::move(replicas);
    if (first != (replicas_.total() == 0)) updateGeometry();
    describe();
    update();
}

void BrokerCard::describe() {
    const QString name = tr("Broker %1").arg(row_.id);
    setAccessibleName(u"%1, %2"_s.arg(name, stateLabel()));

    const QString none(format::none);
    setAccessibleDescription(tr("in %1, out %2, leads %3, replicas %4, %5 catching up, disk %6 of %7")
                                 .arg(cardRateText(rateIf(measured_.bytesIn, row_.bytes_in_rate)),
                                      cardRateText(rateIf(measured_.bytesOut, row_.bytes_out_rate)),
                                      format::number(row_.leaders), format::number(row_.replicas),
                                      format::number(replicas_.counts[2]),
                                      measured_.diskUsed ? format::bytes(row_.disk_used) : none,
                                      row_.disk_size > 0 ? format::bytes(row_.disk_size) : none));

    const QString place =
        measured_.connections ? tr("%1 at %2\n%n connection(s)", nullptr, row_.connections) : tr("%1 at %2");
    setToolTip(place.arg(name, QString::fromStdString(row_.address)) + u'\n' +
               tr("Enter shows its partitions. The Menu key shows its actions."));
}

void BrokerCard::advance(const api::BrokerRow& now) {
    const bool moved = !bytesInSparkline_.isAllZero() || !bytesOutSparkline_.isAllZero();
    bytesInSparkline_.add(now.bytes_in_rate);
    bytesOutSparkline_.add(now.bytes_out_rate);
    if (moved || !bytesInSparkline_.isAllZero() || !bytesOutSparkline_.isAllZero()) update();
}

qreal BrokerCard::lineHeight() const {
    return QFontMetricsF(style::font(style::Text::body)).height();
}

QSize BrokerCard::sizeHint() const {
    qreal height = 2 * top_inset + lineHeight() * 2 + 2 * (spark_height + row_gap) + row_gap + 14;
    if (replicas_.total() > 0)
        height += square_side + 8 + QFontMetricsF(style::font(style::Text::caption)).height() + 4;
    return {240, qRound(height)};
}

QSize BrokerCard::minimumSizeHint() const {
    return {140, sizeHint().height()};
}

void BrokerCard::paintEvent(QPaintEvent*) {
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);

    const bool fenced = row_.state == api::NodeState::fenced || isUnreachable();
    const style::AzColors& az = style::azColors(style::azIndex(row_.az));
    drawCard(painter, rect(), az.line, fenced ? style::colors().bad.shape : QColor());

    const QRectF inside = QRectF(rect()).adjusted(left_inset, top_inset, -right_inset, -top_inset);
    const qreal line = lineHeight();
    paintCardHeader(painter, QRectF(inside.left(), inside.top(), inside.width(), line));

    qreal y = inside.top() + line + row_gap + 2;
    paintTraffic(painter, {inside.left(), y, inside.width(), spark_height}, tr("in"), bytesInSparkline_,
                 rateIf(measured_.bytesIn, row_.bytes_in_rate));
    y += spark_height + row_gap;
    paintTraffic(painter, {inside.left(), y, inside.width(), spark_height}, tr("out"), bytesOutSparkline_,
                 rateIf(measured_.bytesOut, row_.bytes_out_rate));
    y += spark_height + row_gap;

    paintCardFooter(painter, {inside.left(), y, inside.width(), line + 12});
    y += line + 12 + 8;
    if (replicas_.total() > 0)
        paintReplicas(painter, {inside.left(), y, inside.width(), inside.bottom() - y});

    drawFocus(painter);
}

void BrokerCard::paintCardHeader(QPainter& painter, const QRectF& rect) {
    const style::Colors& c = style::colors();
    const QFont strong = style::font(style::Text::strong);

    QString name = tr("Broker %1").arg(row_.id);
    const auto fits = [&] {
        return QFontMetricsF(strong).horizontalAdvance(name) + 8 + badgeWidth(stateLabel()) <= rect.width();
    };
    if (!fits()) name = QString::number(row_.id); // The state matters more than the word "Broker".

    const QString state = fits() ? stateLabel() : QString();
    const qreal badge = drawBadge(painter, rect.right(), rect.center().y(), state,
                                  isUnreachable() ? c.bad : stateColors(row_.state));

    painter.setFont(strong);
    painter.setPen(c.text);
    painter.drawText(rect, Qt::AlignLeft | Qt::AlignVCenter, name);

    const qreal used = QFontMetricsF(strong).horizontalAdvance(name) + 10;
    const QFont caption = style::font(style::Text::caption);
    const QString address = host(row_.address);
    if (used + QFontMetricsF(caption).horizontalAdvance(address) + badge + 8 > rect.width()) return;

    painter.setFont(caption);
    painter.setPen(c.textMuted);
    painter.drawText(rect.adjusted(used, 0, 0, 0), Qt::AlignLeft | Qt::AlignVCenter, address);
}

void BrokerCard::paintTraffic(QPainter& painter, const QRectF& rect, const QString& name,
                              const Sparkline& line, std::optional<double> rate) {
    const style::Colors& c = style::colors();
    const bool online = row_.state == api::NodeState::online && !isUnreachable();
    const QFont caption = style::font(style::Text::caption);
    const QFont body = style::font(style::Text::body);

    painter.setFont(caption);
    painter.setPen(c.textMuted);
    painter.drawText(rect, Qt::AlignLeft | Qt::AlignVCenter, name);

    painter.setFont(body);
    painter.setPen(online ? c.text : c.textMuted);
    style::drawTabular(painter, rect, Qt::AlignRight, cardRateText(online ? rate : std::nullopt));

    const qreal number = style::tabularWidth(body, u"888.8 MB/s"_s);
    const qreal word = std::max(QFontMetricsF(caption).horizontalAdvance(tr("in")),
                                QFontMetricsF(caption).horizontalAdvance(tr("out")));
    const QRectF place = rect.adjusted(word + 10, 1, -number - 10, -1);
    const QColor color = online ? style::azColors(style::azIndex(row_.az)).line : c.textFaint;

    painter.setPen(QPen(c.lineSoft, 1));
    painter.drawLine(QPointF(place.left(), place.bottom() + 0.5),
                     QPointF(place.right(), place.bottom() + 0.5));
    if (rate && place.width() > 24) line.paint(painter, place, color);
}

QString BrokerCard::diskText(bool isShort) const {
    if (row_.disk == api::DiskState::full) return tr("disk full");
    if (row_.volume_full) return tr("volume full");
    const bool known = measured_.diskUsed &&
                       (row_.state != api::NodeState::offline || row_.disk_used > 0 || row_.replicas > 0);
    const QString used = known ? format::bytes(row_.disk_used) : QString(format::none);
    if (row_.disk_size <= 0) return tr("disk %1").arg(used);
    return isShort ? tr("disk %1").arg(format::percent(api::disk_usage(row_)))
                   : tr("disk %1 of %2").arg(used, format::bytes(row_.disk_size));
}

void BrokerCard::paintCardFooter(QPainter& painter, const QRectF& rect) {
    const style::Colors& c = style::colors();
    const QRectF line(rect.left(), rect.top(), rect.width(), lineHeight());
    QFont leads = style::font(style::Text::caption);
    leads.setWeight(QFont::Medium);
    const QFont caption = style::font(style::Text::caption);

    // The counts are unknown before the first start.
    const bool known = row_.state != api::NodeState::offline || row_.disk_used > 0 || row_.replicas > 0;
    const QString none(format::none);
    const QString first = tr("leads %1").arg(known ? format::number(row_.leaders) : none);
    const QString second = tr("replicas %1").arg(known ? format::number(row_.replicas) : none);

    QString disk = diskText(false);
    if (style::tabularWidth(leads, first) + style::tabularWidth(caption, disk) + 10 > rect.width())
        disk = diskText(true);

    const qreal firstWidth = style::tabularWidth(leads, first);
    const qreal secondWidth = style::tabularWidth(caption, second);
    const qreal diskWidth = style::tabularWidth(caption, disk);

    painter.setFont(leads);
    painter.setPen(c.text);
    style::drawTabular(painter, line, Qt::AlignLeft, first);

    painter.setFont(caption);
    painter.setPen(c.textMuted);
    style::drawTabular(painter, line, Qt::AlignRight, disk);
    if (firstWidth + secondWidth + diskWidth + 28 < rect.width())
        style::drawTabular(painter, line.adjusted(firstWidth + 14, 0, 0, 0), Qt::AlignLeft, second);

    if (row_.disk_size <= 0) return;
    const double full = api::disk_usage(row_);
    const QColor color = full > 0.95   ? c.bad.shape
                         : full > 0.85 ? c.warning.shape
                                       : style::azColors(style::azIndex(row_.az)).line;
    drawMeter(painter, {rect.left(), line.bottom() + 6, rect.width(), 6}, full, color);
}

// Draws one square per replica if they fit on a line, and otherwise a proportional sample.
void BrokerCard::paintReplicas(QPainter& painter, const QRectF& rect) {
    const style::Colors& c = style::colors();
    using Kind = ReplicaChip::Kind;
    const QColor az = style::azColors(style::azIndex(row_.az)).line;
    const qreal step = square_side + 4;
    const auto fit = static_cast<std::size_t>(std::max(1.0, std::floor((rect.width() + 4) / step)));
    const auto total = static_cast<std::size_t>(replicas_.total());

    if (total <= std::min(fit, BrokerReplicas::max_squares)) {
        qreal x = rect.left();
        for (const Kind kind : replicas_.squares) {
            drawReplicaCell(painter, {x, rect.top(), square_side, square_side}, kind, az);
            x += step;
        }
    } else {
        // Each replica state that occurs gets one square. The rest are divided proportionally.
        qreal x = rect.left();
        std::size_t left = fit;
        for (int k = 0; k < 4; ++k) {
            const auto count = static_cast<std::size_t>(replicas_.counts[static_cast<std::size_t>(k)]);
            if (count == 0) continue;

            std::size_t shown = std::max<std::size_t>(1, (count * fit + total / 2) / total);
            shown = std::min(shown, left);
            left -= shown;
            for (std::size_t i = 0; i < shown; ++i, x += step)
                drawReplicaCell(painter, {x, rect.top(), square_side, square_side}, static_cast<Kind>(k), az);
        }
    }

    QStringList words;
    const auto add = [&](Kind kind, const QString& mark, const QString& word) {
        const int count = replicas_.counts[static_cast<std::size_t>(kind)];
        if (count > 0) words << mark + u' ' + format::number(count) + u' ' + word;
    };
    add(Kind::leader, u"■"_s, tr("lead"));
    add(Kind::in_sync, u"□"_s, tr("in sync"));
    add(Kind::catching_up, u"▨"_s, tr("catching up"));
    add(Kind::offline, u"☒"_s, tr("offline"));

    const QFont caption = style::font(style::Text::caption);
    painter.setFont(caption);
    painter.setPen(c.textMuted);
    const QString text = QFontMetricsF(caption).elidedText(words.join(u"  "_s), Qt::ElideRight, rect.width());
    style::drawTabular(
        painter, {rect.left(), rect.top() + square_side + 4, rect.width(), QFontMetricsF(caption).height()},
        Qt::AlignLeft, text);
}

ControllerCard::ControllerCard(QWidget* parent) : NodeCard(parent) {}

bool ControllerCard::isResponsive() const {
    return row_.state == api::NodeState::online && !azCutOff_ && !row_.frozen;
}

void ControllerCard::setRow(const api::ControllerRow& row, bool cut) {
    row_ = row;
    azCutOff_ = cut;
    setAccessibleName(tr("Controller %1, %2").arg(row.id).arg(message()));
    setToolTip(row.address.empty() ? tr("Controller %1: keeps the cluster's metadata log").arg(row.id)
                                   : tr("Controller %1 at %2: keeps the cluster's metadata log")
                                         .arg(row.id)
                                         .arg(QString::fromStdString(row.address)));
    update();
}

QString ControllerCard::message() const {
    using api::QuorumRole;
    if (row_.frozen) return tr("frozen");
    if (azCutOff_ && row_.state != api::NodeState::offline) return tr("unreachable");
    if (row_.state != api::NodeState::online) return displayName(row_.state);

    QStringList parts;
    bool isFollower = false;
    if (row_.active)
        parts << tr("active");
    else if (row_.role == QuorumRole::candidate || row_.role == QuorumRole::prospective)
        parts << tr("candidate");
    else if (row_.role == QuorumRole::voted || row_.role == QuorumRole::unattached ||
             row_.role == QuorumRole::resigned)
        parts << tr("no leader");
    else
        isFollower = true;

    if (isFollower)
        parts << tr("follower");
    else if (row_.epoch >= 0)
        parts << tr("epoch %1").arg(format::id(row_.epoch));
    parts << tr("log %1").arg(format::id(row_.log_end_offset));
    return parts.join(u" · "_s);
}

QSize ControllerCard::sizeHint() const {
    const QFontMetricsF metrics(style::font(style::Text::body));
    return {200, qRound(2 * top_inset - 2 + 2 * metrics.height() + 2)};
}

QSize ControllerCard::minimumSizeHint() const {
    return {130, sizeHint().height()};
}

void ControllerCard::paintEvent(QPaintEvent*) {
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);

    const style::Colors& c = style::colors();
    const bool responsive = isResponsive();
    const bool wanted = row_.state != api::NodeState::offline || azCutOff_ || row_.frozen;
    drawCard(painter, rect(), c.controller,
             !responsive && wanted && row_.state != api::NodeState::starting ? c.bad.shape : QColor());

    const QFontMetricsF metrics(style::font(style::Text::body));
    const QRectF inside = QRectF(rect()).adjusted(left_inset, top_inset - 1, -right_inset, -top_inset + 1);
    painter.setFont(style::font(style::Text::strong));
    painter.setPen(c.text);
    painter.drawText(inside, Qt::AlignLeft | Qt::AlignTop, tr("Controller %1").arg(row_.id));

    painter.setFont(style::font(style::Text::caption));
    const bool active = row_.state == api::NodeState::online && row_.active;
    painter.setPen(active && responsive                                              ? c.ok.text
                   : !responsive && row_.state != api::NodeState::starting && wanted ? c.bad.text
                                                                                     : c.textMuted);
    const QString elided =
        QFontMetricsF(painter.font()).elidedText(message(), Qt::ElideRight, inside.width());
    style::drawTabular(painter, inside.adjusted(0, metrics.height() + 2, 0, 0), Qt::AlignLeft, elided);

    drawFocus(painter);
}

} // namespace ui
