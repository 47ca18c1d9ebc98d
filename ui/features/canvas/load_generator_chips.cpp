#include "ui/features/canvas/load_generator_chips.h"

#include "ui/core/bridge/health.h"
#include "ui/core/models/problem_text.h"
#include "ui/core/style/format.h"
#include "ui/core/style/state_labels.h"
#include "ui/core/style/tabular.h"
#include "ui/core/style/theme.h"
#include "ui/core/widgets/painting.h"

#include <QResizeEvent>
#include <QToolButton>
#include <algorithm>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

constexpr int chip_gap_x = 10;
constexpr int chip_gap_y = 6;
constexpr int chips_bottom_margin = 10; ///< The gap between the last row and the AZs.

int captionLineHeight() {
    return qRound(QFontMetricsF(style::font(style::Text::caption)).height()) + 4;
}

/// The lag or rate of a running load generator, and otherwise its state.
QString rateOrLagText(const api::RowStore& rows, const api::LoadGeneratorRow& row) {
    if (row.state != api::LoadGeneratorState::running) return displayName(row.state);
    const std::optional<std::int64_t> lag = api::lag_of(rows, row);
    return lag ? LoadGeneratorChips::tr("lag %1").arg(format::number(*lag)) : format::recordRate(row.rate);
}

} // namespace

LoadGeneratorChip::LoadGeneratorChip(QWidget* parent) : NodeCard(parent) {}

void LoadGeneratorChip::setRow(const api::RowStore& rows, const api::LoadGeneratorRow& row,
                               const Health* health) {
    name_ = qt(row.name);
    statusText_ = rateOrLagText(rows, row);
    const bool isStuck = api::is_stuck(rows, row);
    colors_ = isStuck ? &style::colors().bad : &stateColors(row.state);

    // A generator that the user has paused or ended keeps that state.
    const bool isActive = row.state <= api::LoadGeneratorState::running;
    const api::Client* client = health && isActive ? health->unhealthyClient(row.name) : nullptr;
    if (client && (!isStuck || client->health.state == api::ClientState::failing)) {
        colors_ = &stateColors(client->health.state);
        if (client->health.group.empty()) statusText_ = textOf(client->health).label;
    }

    setAccessibleName(tr("Load generator %1, %2").arg(name_, statusText_));

    QStringList words{name_};
    if (const auto* writes = std::get_if<api::ProducerPlan>(&row.plan)) {
        words << tr("writes to %1, %2").arg(qt(writes->topic), format::recordRate(row.rate));
        if (row.failed > 0) words << tr("%1 records failed").arg(format::number(row.failed));
    } else {
        const auto& reads = std::get<api::ConsumerPlan>(row.plan);
        words << tr("reads for group %1, %2").arg(qt(reads.group), format::recordRate(row.rate));
        if (row.missing > 0) words << tr("%1 records are missing").arg(format::number(row.missing));
    }

    if (client)
        words << textOf(client->health).cause;
    else if (isStuck)
        words << tr("gets no response");
    if (!row.errors.empty()) words << qt(row.errors.front().what);

    setToolTip(words.join(u'\n'));
    setAccessibleDescription(words.mid(1).join(u", "_s));
    update();
}

void LoadGeneratorChip::advance(const api::LoadGeneratorRow& now) {
    rates_.add(api::has_ended(now.state) ? 0 : now.rate);
    update();
}

QSize LoadGeneratorChip::sizeHint() const {
    return {200, qRound(QFontMetricsF(style::font(style::Text::body)).height()) + 12};
}

void LoadGeneratorChip::paintEvent(QPaintEvent*) {
    const style::Colors& c = style::colors();
    const style::StateColors& state = *colors_;
    const bool hasProblem = colors_ == &c.bad || colors_ == &c.warning;

    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    drawCard(painter, rect(), {}, hasProblem ? state.shape : QColor());

    constexpr qreal dot = 7, side = 10;
    const QRectF inside = QRectF(rect()).adjusted(side, 0, -side, 0);
    painter.setPen(Qt::NoPen);
    painter.setBrush(state.shape);
    painter.drawEllipse(QPointF(inside.left() + dot / 2, inside.center().y()), dot / 2, dot / 2);

    const QFontMetricsF metrics(style::font(style::Text::body));
    painter.setFont(style::font(style::Text::body));
    painter.setPen(hasProblem ? state.text : c.textMuted);
    style::drawTabular(painter, inside, Qt::AlignRight | Qt::AlignVCenter, statusText_);

    QRectF rest = inside.adjusted(dot + 7, 0, -style::tabularWidth(painter.font(), statusText_) - 10, 0);
    painter.setPen(c.text);
    painter.drawText(rest, Qt::AlignLeft | Qt::AlignVCenter,
                     metrics.elidedText(name_, Qt::ElideMiddle, rest.width()));

    rest.setLeft(rest.left() + metrics.horizontalAdvance(name_) + 10);
    constexpr std::size_t min_sparkline_samples = 10; // The minimum number of samples worth drawing.
    if (rest.width() > 30 && rates_.size() >= min_sparkline_samples)
        rates_.paint(painter, rest.adjusted(0, 8, 0, -8), state.shape);

    drawFocus(painter);
}

LoadGeneratorChips::LoadGeneratorChips(QWidget* parent) : QWidget(parent) {
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    setAccessibleName(tr("Load generators"));
    moreButton_ = new QToolButton(this);
    moreButton_->hide();
    connect(moreButton_, &QToolButton::clicked, this, [this] { emit activated(-1); });
    hide();
}

void LoadGeneratorChips::setRows(const api::RowStore& rows, const Health* health) {
    std::map<std::int32_t, LoadGeneratorChip*> kept;
    for (const auto& [key, row] : rows.load_generators) {
        if (kept.size() == max_chips) break;

        LoadGeneratorChip*& chip = kept[key.id];
        if (const auto found = chips_.extract(key.id)) {
            chip = found.mapped();
        } else {
            chip = new LoadGeneratorChip(this);
            chip->setObjectName(u"application.%1"_s.arg(key.id));
            chip->show();

            connect(chip, &NodeCard::menuRequested, this,
                    [this, id = key.id](const QPoint& at) { emit menuRequested(id, at); });
            connect(chip, &NodeCard::activated, this, [this, id = key.id] { emit activated(id); });
        }

        chip->setRow(rows, row, health);
    }

    for (const auto& [id, gone] : chips_) {
        gone->hide();
        gone->deleteLater();
    }
    chips_ = std::move(kept);

    const std::size_t left = rows.load_generators.size() - chips_.size();
    moreButton_->setText(tr("%n more", nullptr, static_cast<int>(left)));
    moreButton_->setVisible(left > 0);

    setVisible(!chips_.empty());
    place();
}

/// Lays out equally wide chips, as many per row as fit.
void LoadGeneratorChips::place() {
    if (chips_.empty()) return;

    const int least = fontMetrics().averageCharWidth() * 26;
    const int shown = static_cast<int>(chips_.size()) + (moreButton_->isHidden() ? 0 : 1);
    const int columns = std::clamp((width() + chip_gap_x) / (least + chip_gap_x), 1, std::min(6, shown));
    const int wide = std::min((width() + chip_gap_x) / columns - chip_gap_x, 2 * least);
    const int high = chips_.begin()->second->sizeHint().height();

    int at = 0;
    const auto next = [&](QWidget* widget) {
        const int y = captionLineHeight() + at / columns * (high + chip_gap_y);
        widget->setGeometry(at % columns * (wide + chip_gap_x), y, wide, high);
        ++at;
    };
    for (const auto& [id, chip] : chips_) next(chip);
    if (!moreButton_->isHidden()) next(moreButton_);

    const int rows = (shown + columns - 1) / columns;
    setFixedHeight(captionLineHeight() + rows * (high + chip_gap_y) - chip_gap_y + chips_bottom_margin);
}

void LoadGeneratorChips::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    if (event->oldSize().width() != width()) place();
}

void LoadGeneratorChips::paintEvent(QPaintEvent*) {
    QPainter painter(this);
    painter.setFont(style::font(style::Text::caption));
    painter.setPen(style::colors().textMuted);
    painter.drawText(QRectF(2, 0, width(), captionLineHeight()), Qt::AlignLeft | Qt::AlignTop,
                     tr("Load generators"));
}

void LoadGeneratorChips::advance(const api::RowStore& rows) {
    for (const auto& [id, chip] : chips_) {
        if (const auto row = rows.load_generators.find({id}); row != rows.load_generators.end())
            chip->advance(row->second);
    }
}

} // namespace ui
