#include "ui/cluster/canvas/client_row.h"

#include "ui/cluster/canvas/canvas_painting.h"
#include "ui/core/models/application_text.h"
#include "ui/core/models/event_text.h"
#include "ui/core/panes/page_parts.h"
#include "ui/core/widgets/painting.h"

#include <QEvent>
#include <QPainter>
#include <algorithm>

namespace ui {

using namespace Qt::StringLiterals;

QString ClientCard::kindText() const {
    if (client_.kind == CanvasClient::Kind::group) return tr("Consumer group");
    return client_.kind == CanvasClient::Kind::producer ? tr("Producer") : tr("Consumer");
}

void ClientCard::setClient(const CanvasClient& client) {
    if (client == client_) return;
    client_ = client;

    QStringList details{client.status, client.cause};
    if (!client.brokers.empty()) {
        details << tr("Uses broker(s) %1", nullptr, format::plural(client.brokers.size()))
                       .arg(brokerList({client.brokers.begin(), client.brokers.end()}));
    }
    if (client.showsCommits) details << tr("A triangle on a log marks this group's committed offset.");
    if (client.kind == CanvasClient::Kind::group) details << tr("Click to see its members.");
    details.removeAll(QString());

    // A screen reader repeats a name each time that it is set.
    if (const QString name = kindText() + u' ' + clientTitle(client.name); name != accessibleName())
        setAccessibleName(name);
    setAccessibleDescription(details.join(u", "_s));
    setToolTip(plainToolTip(accessibleName() + u'\n' + details.join(u'\n')));
    update();
}

bool AttentiveCard::event(QEvent* event) {
    const QEvent::Type type = event->type();
    if (type == QEvent::Enter || type == QEvent::Leave || type == QEvent::FocusIn || type == QEvent::FocusOut)
        emit attentionChanged();
    return NodeCard::event(event);
}

void ClientCard::paintEvent(QPaintEvent*) {
    const style::Colors& c = style::colors();
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    drawCard(painter, rect(), {}, client_.alert ? client_.alert->shape : QColor());

    const QRect line(12, 3, width() - 24, height() / 2 - 3);
    const QString mark = client_.showsCommits ? u"▲ "_s : QString();
    painter.setFont(style::font(style::Text::strong));
    painter.setPen(c.text);
    const QString name =
        painter.fontMetrics().elidedText(mark + clientTitle(client_.name), Qt::ElideMiddle, line.width());
    painter.drawText(line, Qt::AlignVCenter, name);

    const QRect rest = line.adjusted(painter.fontMetrics().horizontalAdvance(name) + 8, 0, 0, 0);
    painter.setFont(style::font(style::Text::caption));
    drawFitting(painter, rest, Qt::AlignRight, {kindText()}, c.textMuted);

    const Wordings status{
        client_.status, painter.fontMetrics().elidedText(client_.status, Qt::ElideRight, line.width() - 12)};
    drawFitting(painter, line.translated(0, line.height()), Qt::AlignLeft, status,
                client_.alert ? client_.alert->text : c.textMuted);
    drawFocus(painter);
}

ClientRow::ClientRow(QWidget* parent)
    : QWidget(parent), placeholder_(makeNote({}, this, style::Text::caption)),
      moreButton_(makeLinkButton({}, "moreClients", this, [this] { emit moreRequested(); })) {
    placeholder_->setAlignment(Qt::AlignCenter);
    moreButton_->hide();
}

void ClientRow::setClients(std::vector<CanvasClient> clients, const QString& placeholder) {
    setOptionalText(placeholder_, clients.empty() ? placeholder : QString());
    if (clients == clients_) return;

    clients_ = std::move(clients);
    place();
}

void ClientRow::place() {
    constexpr int gap = 8;
    const int fitting = std::clamp(width() / qRound(170 * canvasScale()), 2, max_client_cards);
    const int count = static_cast<int>(clients_.size());
    const int shown = count <= fitting ? count : fitting - 1;

    while (std::ssize(cards_) < shown) addCard();
    while (std::ssize(cards_) > shown) {
        cards_.back()->hide();
        cards_.back()->deleteLater();
        cards_.pop_back();
    }

    const int cells = std::clamp(count, 1, fitting);
    const int step = std::min((width() + gap) / cells, qRound(260 * canvasScale()));
    QRect cell((width() + gap - cells * step) / 2, 0, step - gap, height());
    for (std::size_t i = 0; i < cards_.size(); ++i) {
        cards_[i]->setClient(clients_[i]);
        cards_[i]->setGeometry(cell);
        cell.translate(step, 0);
    }

    placeholder_->setGeometry(rect());
    moreButton_->setGeometry(cell);
    describeOverflow();
    emit changed();
}

void ClientRow::addCard() {
    auto* card = new ClientCard(this);
    card->setCursor(Qt::PointingHandCursor);
    connect(card, &NodeCard::menuRequested, this,
            [this, card](const QPoint& at) { emit menuRequested(card->client(), at); });
    connect(card, &NodeCard::activated, this, [this, card] { emit activated(card->client()); });
    connect(card, &ClientCard::attentionChanged, this, &ClientRow::changed, Qt::QueuedConnection);

    card->show();
    cards_.push_back(card);
}

void ClientRow::describeOverflow() {
    const auto others = std::span(clients_).subspan(cards_.size());
    const auto unhealthy =
        std::ranges::count_if(others, [](const CanvasClient& it) { return it.alert != nullptr; });

    const QString more = tr("%n more", nullptr, format::plural(others.size()));
    moreButton_->setText(unhealthy == 0 ? more : tr("%1, %2 unhealthy").arg(more).arg(unhealthy));
    moreButton_->setVisible(!others.empty());
}

} // namespace ui
