#include "ui/cluster/canvas/group_panel.h"

#include "ui/cluster/canvas/canvas_painting.h"
#include "ui/core/models/application_text.h"
#include "ui/core/panes/page_parts.h"
#include "ui/core/style/theme.h"
#include "ui/core/widgets/elided_label.h"
#include "ui/core/widgets/layouts.h"
#include "ui/core/widgets/search_popup.h"

#include <QKeyEvent>
#include <QPainter>
#include <QPushButton>
#include <algorithm>
#include <utility>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

constexpr int group_panel_padding = 6;
// At scale 1.
constexpr int member_card_height = 66;
constexpr int group_footer_height = 30;

} // namespace

GroupPanel::GroupPanel(QWidget* parent)
    : QWidget(parent), placeholder_(makeNote({}, this, style::Text::caption)), footer_(new QWidget(this)) {
    setObjectName(u"groupPanel"_s);
    placeholder_->setAlignment(Qt::AlignCenter);
    buildFooter();
}

int GroupPanel::preferredHeight() {
    return group_panel_padding + qRound((member_card_height + group_footer_height) * canvasScale());
}

void GroupPanel::buildFooter() {
    name_ = new ElidedLabel(Qt::ElideMiddle, footer_);
    style::styleLabel(name_, style::Text::strong);
    status_ = makeSummary(footer_, style::Text::caption);

    moreButton_ = makeLinkButton({}, "moreMembers", footer_, [this] { listMembers(); });
    addButton_ = makeLinkButton(tr("Add member"), "addMember", footer_, [this] {
        if (group_.modelGenerator) emit actionRequested(MemberAction::add, *group_.modelGenerator);
    });
    addButton_->setToolTip(tr("Start another load generator in this group, which then rebalances."));

    QPushButton* details =
        makeLinkButton(tr("Details"), "groupDetails", footer_, [this] { emit pageRequested(); });
    details->setToolTip(tr("Show its lag, and who read which partition."));
    QPushButton* close =
        makeLinkButton(tr("Close"), "closeGroup", footer_, [this] { emit closeRequested(); });
    setFocusProxy(close);

    QHBoxLayout* row = beginRow(footer_, 6);
    row->addWidget(name_);
    row->addWidget(status_, 1);
    for (QPushButton* button : {moreButton_, addButton_, details, close}) row->addWidget(button);
}

void GroupPanel::setGroup(CanvasGroup group) {
    if (group == group_) return;
    if (group.client.name != group_.client.name) first_ = 0;

    group_ = std::move(group);
    describeGroup();
    place();
}

void GroupPanel::describeGroup() {
    const CanvasClient& client = group_.client;
    const QString name = clientTitle(client.name);
    if (const QString title = tr("Members of %1").arg(name); title != accessibleName())
        setAccessibleName(title);
    setAccessibleDescription(client.status);

    name_->setText(client.showsCommits ? QString(u"▲ "_s + name) : name);
    status_->setText(client.status);
    footer_->setToolTip(plainToolTip(client.cause));

    addButton_->setVisible(group_.modelGenerator && !group_.isPast);
    const QString none = group_.isEmpty ? tr("It has no members.") : tr("Its members are not known.");
    setOptionalText(placeholder_, group_.members.empty() ? none : QString());
    update();
}

std::vector<std::int32_t> GroupPanel::markedPartitions() const {
    // The pointer comes before the focus.
    auto card = std::ranges::find_if(cards_, &QWidget::underMouse);
    if (card == cards_.end()) card = std::ranges::find_if(cards_, &QWidget::hasFocus);
    return card == cards_.end() ? std::vector<std::int32_t>() : (*card)->member().partitions;
}

QRect GroupPanel::cardArea() const {
    return {group_panel_padding, group_panel_padding, width() - 2 * group_panel_padding,
            qRound(member_card_height * canvasScale())};
}

void GroupPanel::place() {
    constexpr int gap = 6;
    const QRect area = cardArea();
    const int count = static_cast<int>(group_.members.size());
    const int shown = std::min(count, std::max(1, (area.width() + gap) / qRound(122 * canvasScale())));
    first_ = std::min(first_, count - shown);

    while (std::ssize(cards_) < shown) addCard();
    while (std::ssize(cards_) > shown) {
        cards_.back()->hide();
        cards_.back()->deleteLater();
        cards_.pop_back();
    }

    const int step = std::min((area.width() + gap) / std::max(1, shown), qRound(220 * canvasScale()));
    QRect cell(area.left() + (area.width() + gap - shown * step) / 2, area.top(), step - gap, area.height());
    for (std::size_t i = 0; i < cards_.size(); ++i) {
        cards_[i]->setMember(group_.members[static_cast<std::size_t>(first_) + i], group_.isPast);
        cards_[i]->setGeometry(cell);
        cell.translate(step, 0);
    }

    placeholder_->setGeometry(area);
    footer_->setGeometry(area.left() + 6, area.bottom() + 1, area.width() - 6, height() - area.bottom() - 2);
    describeOverflow();
    emit changed();
}

void GroupPanel::addCard() {
    auto* card = new MemberCard(this);
    connect(card, &MemberCard::actionRequested, this, &GroupPanel::actionRequested);
    connect(card, &NodeCard::menuRequested, this,
            [this, card](const QPoint& at) { emit menuRequested(card->member(), at); });
    connect(card, &AttentiveCard::attentionChanged, this, &GroupPanel::changed, Qt::QueuedConnection);

    // A new widget would come last in the whole window.
    QWidget* previous = cards_.empty() ? focusProxy() : cards_.back()->findChildren<QWidget*>().last();
    for (QWidget* stop : QWidgetList{card} + card->findChildren<QWidget*>())
        setTabOrder(std::exchange(previous, stop), stop);

    card->show();
    cards_.push_back(card);
}

void GroupPanel::describeOverflow() {
    const auto shownIdle =
        std::ranges::count_if(cards_, [](const MemberCard* card) { return card->member().isIdle; });
    const auto idle = std::ranges::count_if(group_.members, &CanvasMember::isIdle) - shownIdle;
    const std::size_t hidden = group_.members.size() - cards_.size();

    const QString more = tr("%n more", nullptr, format::plural(hidden));
    moreButton_->setText(idle == 0 ? more : tr("%1, %2 idle").arg(more).arg(idle));
    moreButton_->setVisible(hidden > 0);
}

void GroupPanel::listMembers() {
    SearchPopup::Items items;
    for (const CanvasMember& member : group_.members)
        items.append({member.name + u": "_s + memberDescription(member), member.name});

    auto* popup = new SearchPopup(tr("Filter members"), items, moreButton_);
    connect(popup, &SearchPopup::chosen, this, [this](const QVariant& name) {
        const auto member = std::ranges::find(group_.members, name.toString(), &CanvasMember::name);
        if (member == group_.members.end()) return; // It has left meanwhile.

        const auto index = static_cast<int>(member - group_.members.begin());
        first_ = index;
        place();
        cards_[static_cast<std::size_t>(index - first_)]->setFocus(Qt::OtherFocusReason);
    });
    popup->open({});
}

void GroupPanel::paintEvent(QPaintEvent*) {
    const style::Colors& c = style::colors();
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(group_.client.alert ? group_.client.alert->shape : c.line);
    painter.setBrush(group_.isPast ? c.window : c.raised);
    painter.drawRoundedRect(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5), 8, 8);
}

void GroupPanel::keyPressEvent(QKeyEvent* event) {
    if (event->key() == Qt::Key_Escape) return emit closeRequested();
    QWidget::keyPressEvent(event);
}

} // namespace ui
