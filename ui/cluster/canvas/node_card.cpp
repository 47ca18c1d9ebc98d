#include "ui/cluster/canvas/node_card.h"

#include "ui/cluster/canvas/canvas_painting.h"
#include "ui/core/style/format.h"
#include "ui/core/style/state_labels.h"
#include "ui/core/style/tabular.h"
#include "ui/core/style/theme.h"

#include <QAccessibleWidget>
#include <QContextMenuEvent>
#include <QKeyEvent>
#include <QPainter>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

QAccessibleInterface* accessibleCanvasPart(const QString& className, QObject* object) {
    auto* widget = qobject_cast<QWidget*>(object);
    if (className == "ui::NodeCard"_L1) return new QAccessibleWidget(widget, QAccessible::Button);

    const bool isGroup = className == "ui::AzCanvas"_L1 || className == "ui::AzColumn"_L1 ||
                         className == "ui::LinkBand"_L1 || className == "ui::GroupPanel"_L1;
    return isGroup ? new QAccessibleWidget(widget, QAccessible::Grouping) : nullptr;
}

} // namespace

NodeCard::NodeCard(QWidget* parent) : QWidget(parent) {
    QAccessible::installFactory(accessibleCanvasPart);
    setFocusPolicy(Qt::StrongFocus);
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

void NodeCard::mousePressEvent(QMouseEvent* event) {
    if (event->button() == Qt::LeftButton) emit activated();
}

void NodeCard::drawFocus(QPainter& painter) const {
    if (!hasFocus()) return;
    painter.setPen(QPen(style::colors().accentLine, 2));
    painter.setBrush(Qt::NoBrush);
    painter.drawRoundedRect(QRectF(rect()).adjusted(1, 1, -1, -1), 6, 6);
}

ControllerCard::ControllerCard(QWidget* parent) : NodeCard(parent) {}

bool ControllerCard::isResponsive() const {
    return row_.state == api::NodeState::online && !azCutOff_ && !row_.frozen;
}

void ControllerCard::setRow(const api::ControllerRow& row, bool cut) {
    row_ = row;
    azCutOff_ = cut;

    const QString name = tr("Controller %1, %2").arg(row.id).arg(message());
    QStringList lines{name, qt(row.address), tr("It keeps the cluster's metadata log.")};
    if (row.az.empty()) lines << tr("Kafka does not report a controller's rack.");
    lines.removeAll(QString());
    setToolTip(plainToolTip(lines.join(u'\n')));

    if (name == accessibleName()) return;
    setAccessibleName(name);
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

void ControllerCard::paintEvent(QPaintEvent*) {
    const style::Colors& c = style::colors();
    const bool isExpected = row_.state != api::NodeState::offline || azCutOff_ || row_.frozen;
    const bool hasFailed = isExpected && !isResponsive() && row_.state != api::NodeState::starting;
    const bool isActive = isResponsive() && row_.active;

    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(hasFailed ? c.bad.shape : c.line);
    painter.setBrush(c.surface);
    painter.drawRoundedRect(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5), 6, 6);

    // The role matters more than the word "Controller".
    painter.setFont(style::font(style::Text::caption));
    const QRectF inside = QRectF(rect()).adjusted(9, 0, -8, 0);
    const QString role = message().section(u" · "_s, 0, 0);
    const QRectF nameArea = inside.adjusted(0, 0, -style::tabularWidth(painter.font(), role) - 6, 0);
    const Wordings name{tr("Controller %1").arg(row_.id), format::id(row_.id)};
    const qreal nameWidth = drawFitting(painter, nameArea, Qt::AlignLeft, name, c.text);

    const QColor color = isActive ? c.text : hasFailed ? c.bad.text : c.textMuted;
    drawFitting(painter, inside.adjusted(nameWidth + 5, 0, 0, 0), Qt::AlignRight, {role}, color);
    drawFocus(painter);
}

} // namespace ui
