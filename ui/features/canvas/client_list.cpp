#include "ui/features/canvas/client_list.h"

#include "api/analysis/reach.h"
#include "ui/core/bridge/health.h"
#include "ui/core/bridge/internal_items.h"
#include "ui/core/models/problem_text.h"
#include "ui/core/style/format.h"
#include "ui/core/style/state_labels.h"
#include "ui/core/style/tabular.h"
#include "ui/core/style/theme.h"

#include <QHelpEvent>
#include <QPainter>
#include <QTextDocument>
#include <QToolTip>
#include <algorithm>
#include <set>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

constexpr qreal client_gap = 4;
constexpr qreal client_inset = 10;

qreal captionHeight() {
    return QFontMetricsF(style::font(style::Text::caption)).height();
}
qreal lineHeight() {
    return captionHeight() + 10;
}

bool isBusy(const api::ClientTraffic& client) {
    return client.bytes_in_rate + client.bytes_out_rate > 0;
}

} // namespace

ClientList::ClientList(QWidget* parent) : QWidget(parent) {
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    hide();
}

void ClientList::setRows(const api::RowStore& rows, const std::string& az, const Health* health) {
    std::map<std::pair<std::string, std::string>, api::ClientTraffic> clients;

    // A broker that is cut off keeps its sockets open, so a connection does not show that requests arrive.
    const api::Reach reach(rows);
    std::set<const api::ClientTraffic*> reachable;

    for (const auto& [key, broker] : rows.brokers) {
        if (broker.az != az) continue;
        for (const api::ClientTraffic& use : broker.clients) {
            if (isClientHidden(use.client_id) && !(health && health->unhealthyClient(use.client_id)))
                continue;

            api::ClientTraffic& sum = clients[{use.client_id, use.software}];
            const api::ClientTraffic before = sum;
            if (reach.is_reachable(broker.id)) reachable.insert(&sum);

            sum = use;
            sum.connections += before.connections;
            sum.bytes_in_rate += before.bytes_in_rate;
            sum.records_in_rate += before.records_in_rate;
            sum.bytes_out_rate += before.bytes_out_rate;
        }
    }

    std::vector<const api::ClientTraffic*> order;
    for (const auto& [name, client] : clients) order.push_back(&client);
    // Keep name order so that rows are stable, with idle clients last.
    std::ranges::stable_partition(order, [](const auto* client) { return isBusy(*client); });

    std::vector<Line> lines;
    for (const api::ClientTraffic* client : order)
        lines.push_back(describe(*client, reachable.contains(client), health));
    std::ranges::stable_sort(lines, std::greater(), [](const Line& line) {
        return std::pair(line.problem == &style::colors().bad, line.problem != nullptr);
    });

    if (lines == lines_) return;
    const bool other = std::min(lines.size(), max_lines + 1) != std::min(lines_.size(), max_lines + 1);
    lines_ = std::move(lines);

    QStringList words;
    for (const Line& line : lines_) words << line.name + u' ' + line.use;
    setAccessibleName(tr("Clients of AZ %1").arg(QString::fromStdString(az)));
    setAccessibleDescription(words.join(u", "_s));

    setVisible(!lines_.empty());
    if (other) updateGeometry();
    update();
}

ClientList::Line ClientList::describe(const api::ClientTraffic& client, bool reachable,
                                      const Health* health) {
    Line line;
    line.name = clientTitle(client.client_id);

    const QString records = format::recordRate(client.records_in_rate);
    const QString bytes = format::byteRate(client.bytes_out_rate);
    const QString in = tr("writes %1").arg(records);
    const QString out = tr("reads %1").arg(bytes);

    const bool writes = client.bytes_in_rate > 0, reads = client.bytes_out_rate > 0;
    const bool mostlyWrites = writes && client.bytes_in_rate >= client.bytes_out_rate;
    line.use = !writes && !reads ? tr("connected") : mostlyWrites ? in : out;
    line.brief = !writes && !reads ? QString() : mostlyWrites ? records : bytes;

    QStringList detail{line.name};
    if (!client.software.empty())
        detail << QString::fromStdString(client.software + ' ' + client.software_version);
    detail << tr("%n connection(s)", nullptr, client.connections);

    if (!reachable) {
        line.problem = &style::colors().bad;
        line.use = line.brief = tr("no response");
        detail << tr("Its brokers in this AZ are unreachable, so its requests time out.");
    } else if (const api::Client* unhealthy = health ? health->unhealthyClient(client.client_id) : nullptr) {
        line.problem = &stateColors(unhealthy->health.state);
        line.use = line.brief = textOf(unhealthy->health).label;
        detail << textOf(unhealthy->health).cause;
    }

    if (reachable && writes) detail << in + u", "_s + format::byteRate(client.bytes_in_rate);
    if (reachable && reads) detail << out;

    line.detail = detail.join(u'\n');
    return line;
}

QSize ClientList::sizeHint() const {
    const auto shown = static_cast<qreal>(std::min(lines_.size(), max_lines));
    qreal height = captionHeight() + 2 + shown * (lineHeight() + client_gap);
    if (lines_.size() > max_lines) height += captionHeight();
    return {200, qRound(height)};
}

QSize ClientList::minimumSizeHint() const {
    return {130, sizeHint().height()};
}

QRectF ClientList::place(std::size_t line) const {
    const qreal top =
        captionHeight() + client_gap + 2 + static_cast<qreal>(line) * (lineHeight() + client_gap);
    return {0, top - client_gap / 2, static_cast<qreal>(width()), lineHeight()};
}

void ClientList::paintEvent(QPaintEvent*) {
    const style::Colors& c = style::colors();
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);

    const QFont caption = style::font(style::Text::caption);
    const QFontMetricsF metrics(caption);
    painter.setFont(caption);
    painter.setPen(c.textMuted);
    painter.drawText(QRectF(2, 0, width(), captionHeight()), Qt::AlignLeft | Qt::AlignVCenter, tr("Clients"));

    const std::size_t shown = std::min(lines_.size(), max_lines);
    for (std::size_t i = 0; i < shown; ++i) {
        const QRectF line = place(i);
        const auto& [name, use, brief, detail, problem] = lines_[i];

        painter.setPen(QPen(problem ? problem->shape : c.line, 1));
        painter.setBrush(c.surface);
        painter.drawRoundedRect(line.adjusted(0.5, 0.5, -0.5, -0.5), 6, 6);

        const QRectF text = line.adjusted(client_inset, 0, -client_inset, 0);
        const qreal wanted = metrics.horizontalAdvance(name) + client_inset;
        const QString& usageText = wanted + style::tabularWidth(caption, use) <= text.width() ? use : brief;
        painter.setPen(problem ? problem->text : c.textMuted);
        style::drawTabular(painter, text, Qt::AlignRight | Qt::AlignVCenter, usageText);

        const qreal left = text.width() - style::tabularWidth(caption, usageText) - client_inset;
        painter.setPen(c.text);
        painter.drawText(text, Qt::AlignLeft | Qt::AlignVCenter,
                         metrics.elidedText(name, Qt::ElideMiddle, left));
    }

    if (lines_.size() <= max_lines) return;
    painter.setPen(c.textMuted);
    painter.drawText(QRectF(2, place(max_lines).top(), width(), captionHeight()), Qt::AlignLeft,
                     tr("and %n more", nullptr, static_cast<int>(lines_.size() - max_lines)));
}

bool ClientList::event(QEvent* event) {
    if (event->type() != QEvent::ToolTip) return QWidget::event(event);

    const auto* help = static_cast<QHelpEvent*>(event);
    QString text;
    for (std::size_t i = 0; i < lines_.size(); ++i) {
        const bool listed = i < max_lines;
        if (listed && place(i).contains(help->pos())) {
            text = lines_[i].detail;
            break;
        }
        if (!listed && help->pos().y() >= place(max_lines).top())
            text += (text.isEmpty() ? QString() : u"\n"_s) + lines_[i].name + u' ' + lines_[i].use;
    }

    if (Qt::mightBeRichText(text)) text = Qt::convertFromPlainText(text); // Clients choose their IDs.
    QToolTip::showText(help->globalPos(), text, this);
    return true;
}

} // namespace ui
