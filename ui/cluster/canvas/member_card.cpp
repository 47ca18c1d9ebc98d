#include "ui/cluster/canvas/member_card.h"

#include "ui/cluster/canvas/canvas_painting.h"
#include "ui/core/panes/page_parts.h"
#include "ui/core/style/format.h"
#include "ui/core/style/tabular.h"
#include "ui/core/style/theme.h"

#include <QPainter>
#include <QPushButton>
#include <algorithm>
#include <utility>

namespace ui {

using namespace Qt::StringLiterals;

MemberCard::MemberCard(QWidget* parent) : AttentiveCard(parent) {
    stopButton_ = makeLinkButton(tr("Stop"), "stopMember", this, [this] { request(MemberAction::stop); });
    stopButton_->setToolTip(tr("Commit and leave the group, which then rebalances."));
    speedButton_ = makeLinkButton({}, "memberSpeed", this, [this] {
        request(member_.isSlow ? MemberAction::fullSpeed : MemberAction::slowDown);
    });
    speedButton_->setToolTip(tr("Change the time that it takes for each record. It keeps its partitions."));

    for (QPushButton* button : {stopButton_, speedButton_}) {
        button->setStyleSheet(u"QPushButton { padding: 0 2px; }"_s); // Both must fit on the narrowest card.
        button->hide();
    }
}

void MemberCard::request(MemberAction action) {
    if (member_.loadGenerator) emit actionRequested(action, *member_.loadGenerator);
}

void MemberCard::setMember(const CanvasMember& member, bool isPast) {
    for (QPushButton* button : {stopButton_, speedButton_})
        button->setVisible(member.loadGenerator && !isPast);
    if (member == member_) return;
    member_ = member;

    // A screen reader repeats a name each time that it is set.
    if (const QString name = tr("Member %1").arg(member.name); name != accessibleName()) {
        setAccessibleName(name);
        stopButton_->setAccessibleName(tr("Stop %1").arg(member.name));
    }
    setAccessibleDescription(memberDescription(member));

    QStringList lines{accessibleName(), accessibleDescription()};
    if (member.isIdle) lines << tr("It has no partition, and takes over when another member leaves.");
    setToolTip(plainToolTip(lines.join(u'\n')));

    speedButton_->setText(member.isSlow ? tr("Full speed") : tr("Slow down"));
    placeButtons();
    update();
}

void MemberCard::setMarkedPartition(std::optional<std::int32_t> partition) {
    const bool isMarked = partition && std::ranges::binary_search(member_.partitions, *partition);
    if (std::exchange(isMarked_, isMarked) != isMarked) update();
}

QRect MemberCard::line(int index) const {
    const int lineHeight = (height() - 4) / 3;
    return {9, 2 + index * lineHeight, width() - 18, lineHeight};
}

void MemberCard::placeButtons() {
    const QRect row = line(2).adjusted(-3, 0, 7, 0);
    const int stopWidth = stopButton_->sizeHint().width();
    stopButton_->setGeometry(row.left(), row.top(), stopWidth, row.height());

    const int speedWidth = std::min(speedButton_->sizeHint().width(), row.width() - stopWidth);
    speedButton_->setGeometry(row.left() + stopWidth, row.top(), speedWidth, row.height());
}

void MemberCard::paintName(QPainter& painter) const {
    const style::Colors& c = style::colors();

    QRect rest = line(0);
    painter.setFont(style::font(style::Text::caption));
    const qreal noteWidth = drawFitting(painter, rest.adjusted(rest.width() / 3, 0, 0, 0), Qt::AlignRight,
                                        {member_.note}, member_.alert ? member_.alert->text : c.warning.text);
    if (noteWidth > 0) rest.setRight(rest.right() - qRound(noteWidth) - 6);

    painter.setFont(style::font(style::Text::strong));
    painter.setPen(member_.isIdle ? c.textMuted : c.text);
    painter.drawText(rest, Qt::AlignVCenter,
                     painter.fontMetrics().elidedText(member_.name, Qt::ElideMiddle, rest.width()));
}

/// The last chip stands for those that do not fit.
void MemberCard::paintPartitions(QPainter& painter) const {
    constexpr int gap = 3;
    const style::Colors& c = style::colors();
    const QRect row = line(1).adjusted(0, 1, 0, -1);
    const std::vector<std::int32_t>& partitions = member_.partitions;

    painter.setFont(style::font(style::Text::caption));
    if (partitions.empty()) {
        drawFitting(painter, row, Qt::AlignLeft, {member_.summary}, c.textMuted);
        return;
    }

    const auto chipWidthFor = [&](const QString& text) {
        return std::max(row.height(), qRound(style::tabularWidth(painter.font(), text)) + 6);
    };
    const int step = chipWidthFor(format::id(partitions.back())) + gap;
    const int count = static_cast<int>(partitions.size());
    const int overflowWidth = chipWidthFor(u"+%1"_s.arg(count));
    const int shown = count * step - gap <= row.width() ? count : (row.width() - overflowWidth) / step;

    QRectF chip(row.left(), row.top(), step - gap, row.height());
    for (int index = 0; index < shown; ++index) {
        const std::int32_t partition = partitions[static_cast<std::size_t>(index)];
        drawCanvasReplica(painter, chip, {.partition = partition, .state = api::ReplicaState::leader});
        chip.translate(step, 0);
    }

    chip.setWidth(overflowWidth);
    if (shown < count) drawFitting(painter, chip, Qt::AlignLeft, {u"+%1"_s.arg(count - shown)}, c.textMuted);
}

void MemberCard::paintEvent(QPaintEvent*) {
    const style::Colors& c = style::colors();
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);

    QPen outline(member_.alert ? member_.alert->shape : isMarked_ ? c.accentLine : c.line);
    if (member_.isIdle && !member_.alert) outline = QPen(c.textFaint, 1, Qt::DashLine);
    painter.setPen(outline);
    painter.setBrush(member_.isIdle ? QBrush() : QBrush(isMarked_ ? c.accentTint : c.surface));
    painter.drawRoundedRect(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5), 6, 6);

    paintName(painter);
    paintPartitions(painter);
    drawFocus(painter);
}

} // namespace ui
