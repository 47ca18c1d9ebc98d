#include "ui/features/canvas/client_strip.h"

#include "analysis/progress.h"
#include "ui/core/bridge/health.h"
#include "ui/core/bridge/internal_items.h"
#include "ui/core/models/application_text.h"
#include "ui/core/style/format.h"
#include "ui/core/style/state_labels.h"
#include "ui/core/style/theme.h"
#include "ui/core/widgets/painting.h"
#include "ui/features/canvas/canvas_painting.h"

#include <QToolButton>
#include <algorithm>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

/// The lag or rate of a running load generator, and otherwise its state.
QString rateOrLagText(const api::RowStore& rows, const api::LoadGeneratorRow& row) {
    if (row.state != api::LoadGeneratorState::running) return displayName(row.state);
    const std::optional<std::int64_t> lag = api::lag_of(rows, row);
    return lag ? ClientStrip::tr("lag %1").arg(format::number(*lag)) : format::recordRate(row.rate);
}

ClientSummary summarizeGenerator(const api::RowStore& rows, std::int32_t id, const Health* health) {
    const api::LoadGeneratorRow& row = rows.load_generators.at({id});
    const bool isStuck = api::is_stuck(rows, row);
    ClientSummary summary{.clientId = row.name, .loadGenerator = id, .status = rateOrLagText(rows, row)};
    summary.colors = isStuck ? &style::colors().bad : &stateColors(row.state);
    summary.rate = api::has_ended(row.state) ? 0 : row.rate;

    // A generator that the user has paused or ended keeps that state.
    const bool isActive = row.state <= api::LoadGeneratorState::running;
    const api::Client* client = health && isActive ? health->unhealthyClient(row.name) : nullptr;
    if (client && (!isStuck || client->health.state == api::ClientState::failing)) {
        summary.colors = &stateColors(client->health.state);
        if (client->health.group.empty()) summary.status = textOf(client->health).label;
    }

    QStringList& details = summary.details;
    if (const auto* writes = std::get_if<api::ProducerPlan>(&row.plan)) {
        details << ClientStrip::tr("writes to %1, %2").arg(qt(writes->topic), format::recordRate(row.rate));
        if (row.failed > 0) {
            details << ClientStrip::tr("%1 record(s) failed", nullptr, format::plural(row.failed))
                           .arg(format::number(row.failed));
        }
    } else {
        const auto& reads = std::get<api::ConsumerPlan>(row.plan);
        details
            << ClientStrip::tr("reads for group %1, %2").arg(qt(reads.group), format::recordRate(row.rate));
        if (row.missing > 0) {
            details << ClientStrip::tr("%1 record(s) missing", nullptr, format::plural(row.missing))
                           .arg(format::number(row.missing));
        }
    }

    if (client)
        details << textOf(client->health).cause;
    else if (isStuck)
        details << ClientStrip::tr("gets no response");
    if (!row.errors.empty()) details << qt(row.errors.front().what);
    return summary;
}

/// `traffic` covers only the reachable brokers.
ClientSummary summarizeClient(const api::ClientTraffic& traffic, const api::Client* unhealthy) {
    ClientSummary summary{.clientId = traffic.client_id, .status = ClientStrip::tr("connected")};
    summary.rate = traffic.bytes_in_rate + traffic.bytes_out_rate;
    if (!traffic.software.empty()) summary.details << qt(traffic.software + ' ' + traffic.software_version);
    summary.details << ClientStrip::tr("%n connection(s)", nullptr, traffic.connections);

    const QString written = format::recordRate(traffic.records_in_rate);
    const QString read = format::byteRate(traffic.bytes_out_rate);
    if (traffic.bytes_in_rate > 0) summary.details << ClientStrip::tr("writes %1").arg(written);
    if (traffic.bytes_out_rate > 0) summary.details << ClientStrip::tr("reads %1").arg(read);

    if (unhealthy) {
        summary.colors = &stateColors(unhealthy->health.state);
        summary.status = textOf(unhealthy->health).label;
        summary.details << textOf(unhealthy->health).cause;
    } else if (summary.rate > 0) {
        summary.colors = &style::colors().ok;
        summary.status = traffic.bytes_in_rate >= traffic.bytes_out_rate ? written : read;
    }
    return summary;
}

/// Makes room for each name, or else divides the row evenly. A status changes, so it has no say.
std::vector<QRect> clientCells(const std::vector<ClientSummary>& clients, QSize row) {
    constexpr int gap = 6;
    const QFontMetrics metrics(style::font(style::Text::caption));

    for (const int besideName : {165, 115}) {
        std::vector<QRect> cells;
        int left = 0;
        for (const ClientSummary& client : clients) {
            const int width =
                metrics.horizontalAdvance(clientTitle(client.clientId)) + qRound(besideName * canvasScale());
            cells.emplace_back(left, 0, width, row.height());
            left += width + gap;
        }
        if (left - gap <= row.width()) return cells;
    }

    const int fitting = std::max(2, (row.width() + gap) / qRound(170 * canvasScale()));
    const int count = std::min(fitting, static_cast<int>(clients.size()));
    const int step = (row.width() + gap) / count;

    std::vector<QRect> cells;
    for (int i = 0; i < count; ++i) cells.emplace_back(i * step, 0, step - gap, row.height());
    return cells;
}

} // namespace

std::vector<ClientSummary> summarizeClients(const api::RowStore& rows, const Health* health) {
    const api::Reach reach(rows);
    std::map<std::string, api::ClientTraffic> traffic;
    std::set<std::string> answered;
    for (const auto& [key, broker] : rows.brokers) {
        for (const api::ClientTraffic& use : broker.clients) {
            const api::ClientTraffic idle{use.client_id, use.software, use.software_version};
            api::ClientTraffic& sum = traffic.try_emplace(use.client_id, idle).first->second;

            // A broker that is cut off keeps its sockets open, although no request arrives.
            if (!reach.is_reachable(key.id)) continue;
            answered.insert(use.client_id);
            sum.connections += use.connections;
            sum.bytes_in_rate += use.bytes_in_rate;
            sum.records_in_rate += use.records_in_rate;
            sum.bytes_out_rate += use.bytes_out_rate;
        }
    }

    std::vector<ClientSummary> clients;
    for (const auto& [key, row] : rows.load_generators) {
        clients.push_back(summarizeGenerator(rows, key.id, health));
        if (!api::has_ended(row.state)) traffic.erase(row.name);
    }

    for (const auto& [id, sum] : traffic) {
        const api::Client* unhealthy = health ? health->unhealthyClient(id) : nullptr;
        if (isClientHidden(id) && !unhealthy) continue;

        ClientSummary& client = clients.emplace_back(summarizeClient(sum, unhealthy));
        if (answered.contains(id)) continue;
        client.colors = &style::colors().bad;
        client.status = ClientStrip::tr("no response");
        client.details = {ClientStrip::tr("Its brokers are unreachable, so its requests time out.")};
    }
    return clients;
}

void ClientChip::setClient(const ClientSummary& client) {
    if (client == client_) return;
    if (client.clientId != client_.clientId) rates_.clear();
    client_ = client;

    const QString kind = client.loadGenerator ? tr("Load generator %1, %2") : tr("Client %1, %2");
    setObjectName(client.loadGenerator ? u"application.%1"_s.arg(*client.loadGenerator) : u"client"_s);
    setAccessibleName(kind.arg(clientTitle(client.clientId), client.status));
    setAccessibleDescription(client.details.join(u", "_s));
    setToolTip(plainToolTip(accessibleName() + u'\n' + client.details.join(u'\n')));
    update();
}

void ClientChip::advance() {
    if (!rates_.isAllZero()) update();
    rates_.add(client_.rate);
}

void ClientChip::paintEvent(QPaintEvent*) {
    const style::Colors& c = style::colors();
    const style::StateColors& state = *client_.colors;

    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    drawCard(painter, rect(), {}, client_.hasProblem() ? state.shape : QColor());
    painter.setPen(Qt::NoPen);
    painter.setBrush(state.shape);
    painter.drawEllipse(QPointF(12, height() / 2.0), 3.5, 3.5);

    painter.setFont(style::font(style::Text::caption));
    const QFontMetricsF metrics(painter.font());
    QRectF rest = QRectF(rect()).adjusted(21, 0, -8, 0);
    const QString status = metrics.elidedText(client_.status, Qt::ElideRight, rest.width() * 0.65);
    const qreal statusWidth =
        drawFitting(painter, rest, Qt::AlignRight, {status}, client_.hasProblem() ? state.text : c.textMuted);
    rest.adjust(0, 0, -statusWidth - 6, 0);

    const QString name = metrics.elidedText(clientTitle(client_.clientId), Qt::ElideMiddle, rest.width());
    painter.setPen(c.text);
    painter.drawText(rest, Qt::AlignLeft | Qt::AlignVCenter, name);
    rest.adjust(metrics.horizontalAdvance(name) + 8, 8, 0, -8);

    constexpr std::size_t min_sparkline_samples = 10;
    if (rest.width() > 30 && rates_.size() >= min_sparkline_samples && !rates_.isAllZero())
        rates_.paint(painter, rest, state.shape);
    drawFocus(painter);
}

ClientStrip::ClientStrip(QWidget* parent) : QWidget(parent), moreButton_(new QToolButton(this)) {
    setAccessibleName(tr("Clients"));
    setFixedHeight(qRound(26 * canvasScale()));

    moreButton_->hide();
    connect(moreButton_, &QToolButton::clicked, this, [this] {
        if (chips_.size() < clients_.size()) emit activated(ClientSummary(clients_[chips_.size()]));
    });
}

void ClientStrip::setClients(std::vector<ClientSummary> clients, const QString& placeholder) {
    if (clients == clients_ && placeholder == placeholder_) return;
    if (clients.empty() || clients_.empty()) update();

    clients_ = std::move(clients);
    placeholder_ = placeholder;
    place();
}

void ClientStrip::advance() {
    for (ClientChip* chip : chips_) chip->advance();
}

void ClientStrip::place() {
    const std::vector<QRect> cells = clientCells(clients_, size());
    const std::size_t shown = clients_.size() <= cells.size() ? clients_.size() : cells.size() - 1;
    while (chips_.size() < shown) addChip();
    while (chips_.size() > shown) {
        chips_.back()->hide();
        chips_.back()->deleteLater();
        chips_.pop_back();
    }

    for (std::size_t i = 0; i < shown; ++i) {
        chips_[i]->setClient(clients_[i]);
        chips_[i]->setGeometry(cells[i]);
    }
    if (shown < clients_.size()) moreButton_->setGeometry(cells.back());
    describeOverflow();
}

void ClientStrip::addChip() {
    auto* chip = new ClientChip(this);
    connect(chip, &NodeCard::menuRequested, this,
            [this, chip](const QPoint& at) { emit menuRequested(chip->client(), at); });
    connect(chip, &NodeCard::activated, this, [this, chip] { emit activated(chip->client()); });
    chip->show();
    chips_.push_back(chip);
}

void ClientStrip::describeOverflow() {
    constexpr qsizetype max_listed = 20;
    QStringList lines;
    int unhealthy = 0;
    for (const ClientSummary& client : std::span(clients_).subspan(chips_.size())) {
        const QString line = clientTitle(client.clientId) + u": "_s + client.status;
        lines.insert(client.hasProblem() ? unhealthy++ : lines.size(), line);
    }

    const QString more = tr("%n more", nullptr, static_cast<int>(lines.size()));
    moreButton_->setText(unhealthy == 0 ? more : tr("%1, %2 unhealthy").arg(more).arg(unhealthy));
    moreButton_->setToolTip(plainToolTip(lines.mid(0, max_listed).join(u'\n')));
    moreButton_->setVisible(!lines.isEmpty());
}

void ClientStrip::resizeEvent(QResizeEvent*) {
    place();
}

void ClientStrip::paintEvent(QPaintEvent*) {
    if (!clients_.empty()) return;

    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(QPen(style::colors().line, 1, Qt::DashLine));
    painter.drawRoundedRect(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5), 8, 8);

    painter.setFont(style::font(style::Text::caption));
    drawFitting(painter, rect().adjusted(16, 0, 0, 0), Qt::AlignLeft, {placeholder_},
                style::colors().textMuted);
}

} // namespace ui
