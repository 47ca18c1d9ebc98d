#include "ui/core/widgets/time_chart.h"

#include "ui/core/style/colors.h"
#include "ui/core/style/format.h"
#include "ui/core/style/theme.h"
#include "ui/core/widgets/painting.h"

#include <QChart>
#include <QDateTime>
#include <QGraphicsLayout>
#include <QGraphicsScene>
#include <QKeyEvent>
#include <QLineSeries>
#include <QPainter>
#include <QToolTip>
#include <QValueAxis>

#include <cmath>

namespace ui {

using namespace Qt::StringLiterals;

struct TimeChart::Library {
    Library() {
        scene.addItem(chart);
        chart->legend()->hide();
        chart->setBackgroundVisible(false);
        chart->layout()->setContentsMargins(0, 0, 0, 0);

        chart->addAxis(x, Qt::AlignBottom);
        chart->addAxis(y, Qt::AlignLeft);

        // Hide the library's axes: their labels are rich text documents that are laid out again on every
        // change.
        for (QValueAxis* axis : {x, y}) {
            axis->setRange(0, 1);
            axis->hide();
        }
    }
    QLineSeries& line(std::size_t index) {
        if (index == lines.size()) {
            chart->addSeries(lines.emplace_back(new QLineSeries));
            lines.back()->attachAxis(x);
            lines.back()->attachAxis(y);
        }
        return *lines[index];
    }

    QGraphicsScene scene;
    QChart* chart = new QChart;
    QValueAxis *x = new QValueAxis, *y = new QValueAxis;
    std::vector<QLineSeries*> lines;
};

namespace {

constexpr int chartInset = 12, legendGap = 14;

/// Rounds up to 1, 2, 4, 6 or 8 times a power of ten.
double roundedAxisMaximum(double value, bool binary) {
    if (binary) return std::exp2(std::ceil(std::log2(value)));
    const double power = std::pow(10, std::floor(std::log10(value)));
    for (const double times : {1, 2, 4, 6, 8})
        if (value <= times * power) return times * power;
    return 10 * power;
}

QPen chartSeriesPen(int colour) {
    constexpr Qt::PenStyle dashes[] = {Qt::SolidLine, Qt::DashLine, Qt::DotLine};
    return {style::seriesColor(colour), 1.5, dashes[colour / style::seriesColorCount % 3], Qt::FlatCap,
            Qt::BevelJoin};
}

QFontMetrics captionMetrics() {
    return QFontMetrics(style::font(style::Text::caption));
}

int eventMarkerWidth() {
    return captionMetrics().horizontalAdvance(u"99+"_s) + 6;
}

} // namespace

TimeChart::TimeChart(const QString& title, Scale scale, QWidget* parent)
    : QWidget(parent), title_(title), scale_(std::move(scale)) {
    setAccessibleName(title);
    setMouseTracking(true);
    setFocusPolicy(Qt::StrongFocus);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Expanding);
    connect(&style::Theme::instance(), &style::Theme::changed, this, &TimeChart::redraw);
}

TimeChart::~TimeChart() = default;

QSize TimeChart::minimumSizeHint() const {
    return {fontMetrics().averageCharWidth() * 24, fontMetrics().height() * 15};
}

void TimeChart::setContent(Content content) {
    if (content.timeseries.empty() && content_.timeseries.empty() &&
        content.emptyReason == content_.emptyReason)
        return;

    content_ = std::move(content);
    if (std::ranges::count(content_.timeseries, isolatedSeries_, &TimeSeries::name) == 0)
        isolatedSeries_.clear();

    // A crosshair that was set by keyboard scrolls out of the plot, where it has no values.
    if (crosshair_ && *crosshair_ < content_.from) crosshair_.reset();

    QStringList descriptions;
    legendEntryWidth_ = 1;
    for (const TimeSeries& series : content_.timeseries) {
        descriptions << series.name + u' ' + valueOf(series);
        legendEntryWidth_ = std::max(
            legendEntryWidth_, legendGap + seriesRowWidth(captionMetrics(), series.name, u"888 MB/s"_s));
    }

    if (!content_.caption.isEmpty()) descriptions << content_.caption;
    setAccessibleDescription(descriptions.isEmpty() ? content_.emptyReason : descriptions.join(u", "_s));
    redraw();

    // The lines have scrolled under a pointer that rests.
    if (pointerX_ && leadsCrosshair_ && !content_.timeseries.empty()) moveCrosshair(timeAt(*pointerX_));
}

void TimeChart::setNote(const QString& note) {
    if (std::exchange(note_, note) != note) update();
}

void TimeChart::setThreshold(double value) {
    threshold_ = std::clamp(value, 0.0, 1e15);
    redraw();
}

void TimeChart::setCrosshair(std::optional<qint64> time) {
    leadsCrosshair_ = false;
    if (std::exchange(crosshair_, time) != time) update();
}

void TimeChart::moveCrosshair(std::optional<qint64> time) {
    emit crosshairMoved(time);
    leadsCrosshair_ = time.has_value();
}

void TimeChart::isolate(const QString& series) {
    isolatedSeries_ = series;
    redraw();
}

void TimeChart::redraw() {
    const double secondsPerPixel =
        static_cast<double>(until() - content_.from) / std::max(1.0, plot().width());
    eventGroups_ = mergeChartEvents(content_.events, (eventMarkerWidth() + 3) * secondsPerPixel);

    // The newest group joins the one before it until there is room for its own marker.
    if (eventGroups_.size() > 1) {
        const ChartEventGroup& newest = eventGroups_.back();
        ChartEventGroup& previous = eventGroups_[eventGroups_.size() - 2];

        if (eventMarker(previous).intersects(eventMarker(newest))) {
            previous.until = newest.until;
            previous.events.insert(previous.events.end(), newest.events.begin(), newest.events.end());
            std::ranges::stable_sort(previous.events, std::greater(), &ChartEvent::severity);
            eventGroups_.pop_back();
        }
    }

    background_ = {};
    update();
}

// ---- geometry

QRect TimeChart::titleBar() const {
    return {0, 0, width(), fontMetrics().height() + chartInset};
}

int TimeChart::legendColumns() const {
    return std::max(content_.timeseries.size() > 2 ? 2 : 1, (width() - chartInset) / legendEntryWidth_);
}

int TimeChart::legendRows() const {
    const int wanted = (static_cast<int>(content_.timeseries.size()) + legendColumns() - 1) / legendColumns();
    const int allowed = std::max(2, height() / 6 / captionMetrics().height());
    return std::min(wanted, allowed);
}

std::size_t TimeChart::legendSize() const {
    const int cells = legendRows() * legendColumns();
    // The last cell counts the series that do not fit.
    return std::ssize(content_.timeseries) <= cells ? content_.timeseries.size()
                                                    : static_cast<std::size_t>(cells - 1);
}

QRectF TimeChart::plot() const {
    const QFontMetrics small = captionMetrics();
    const int linesBelow = 1 + legendRows() + (content_.caption.isEmpty() ? 0 : 1);
    return QRectF(rect()).adjusted(chartInset + small.horizontalAdvance(u"888 MB/s "_s),
                                   titleBar().height() + small.height() + 6, -chartInset,
                                   -linesBelow * (small.height() + 2) - chartInset);
}

QRect TimeChart::legendCell(std::size_t index) const {
    const auto [row, column] = std::div(static_cast<int>(index), legendColumns());
    const int line = captionMetrics().height() + 2;
    const int entry = std::min(legendEntryWidth_, (width() - chartInset) / legendColumns());
    return {chartInset + column * entry, qRound(plot().bottom()) + 5 + (row + 1) * line, entry - legendGap,
            line};
}

QRect TimeChart::legendOf(std::size_t series) const {
    return series < legendSize() ? legendCell(series) : QRect();
}

QRectF TimeChart::eventMarker(const ChartEventGroup& group) const {
    QRectF box(xOf(group.from) + 1.5, titleBar().height() + 0.5, eventMarkerWidth(),
               captionMetrics().height());
    // The newest group can reach beyond the card.
    box.moveRight(std::min(box.right(), width() - 2.5));
    return box;
}

const ChartEventGroup* TimeChart::eventGroupAt(double time) const {
    for (const ChartEventGroup& group : eventGroups_)
        if (time >= group.from && time < group.until) return &group;
    return nullptr;
}

qint64 TimeChart::until() const {
    return content_.from +
           content_.step * std::max<qint64>(1, content_.timeseries.empty()
                                                   ? 0
                                                   : std::ssize(content_.timeseries[0].values) - 1);
}

double TimeChart::xOf(double time) const {
    const QRectF area = plot();
    return area.left() + area.width() * (time - static_cast<double>(content_.from)) /
                             static_cast<double>(until() - content_.from);
}

qint64 TimeChart::timeAt(double x) const {
    const double share = std::clamp((x - plot().left()) / std::max(1.0, plot().width()), 0.0, 1.0);
    return content_.from +
           content_.step * qRound64(share * static_cast<double>(until() - content_.from) / content_.step);
}

double TimeChart::valueAtCrosshair(const TimeSeries& series) const {
    const auto index =
        static_cast<std::size_t>((crosshair_.value_or(until()) - content_.from) / content_.step);
    return index < series.values.size() ? series.values[index] : std::nan("");
}

QString TimeChart::valueOf(const TimeSeries& series) const {
    const double value = valueAtCrosshair(series);
    return std::isnan(value) ? QString(format::none) : scale_.text(value);
}

CursorReadout TimeChart::readout() const {
    std::vector<const TimeSeries*> drawn;
    for (const TimeSeries& series : content_.timeseries)
        if (isDrawn(series)) drawn.push_back(&series);
    std::ranges::stable_sort(drawn, std::greater(), [this](const TimeSeries* series) {
        return std::fmax(valueAtCrosshair(*series), -HUGE_VAL);
    });

    const qint64 time = crosshair_.value_or(until());
    CursorReadout result{format::timeWithDate(time * 1000, QDateTime::currentMSecsSinceEpoch()).chopped(4)};
    for (const TimeSeries* series : drawn)
        result.rows.push_back({chartSeriesPen(series->colour), series->name, valueOf(*series)});

    const ChartEventGroup* group = leadsCrosshair_ ? eventGroupAt(static_cast<double>(time)) : nullptr;
    if (group) result.events = group->lines(2);
    return result;
}

// ---- drawing

void TimeChart::draw(QPainter& painter) {
    drawBackground(painter);
    drawOverlay(painter);
}

void TimeChart::paintEvent(QPaintEvent*) {
    if (const QSize pixels = size() * devicePixelRatioF(); background_.size() != pixels) {
        background_ = QPixmap(pixels);
        background_.setDevicePixelRatio(devicePixelRatioF());
        background_.fill(style::colors().window);

        QPainter painter(&background_);
        drawBackground(painter);
    }

    QPainter painter(this);
    painter.drawPixmap(0, 0, background_);
    drawOverlay(painter);
}

void TimeChart::drawBackground(QPainter& painter) {
    const style::Colors& c = style::colors();
    painter.setRenderHint(QPainter::Antialiasing);
    drawCard(painter, rect(), {}, hasFocus() ? c.accentLine : QColor());
    painter.setRenderHint(QPainter::Antialiasing, false);

    painter.setFont(style::font(style::Text::caption));
    painter.setPen(c.textMuted);
    if (content_.timeseries.empty()) {
        return painter.drawText(rect().adjusted(2 * chartInset, chartInset, -2 * chartInset, 0),
                                Qt::AlignCenter | Qt::TextWordWrap, content_.emptyReason);
    }

    double top = std::max(scale_.least, threshold_.value_or(0));
    for (const TimeSeries& series : content_.timeseries) {
        for (const double value : series.values)
            if (isDrawn(series) && std::isfinite(value)) top = std::max(top, value);
    }
    top = roundedAxisMaximum(top, scale_.binary);
    axisTop_ = top;

    const QRectF area = plot();
    // Quarters of 2, 6 or 10 would label an axis of counts with fractions.
    const bool hasQuarters = area.height() > 10 * captionMetrics().height() && std::fmod(top, 4) == 0;
    const int intervals = hasQuarters ? 4 : 2;
    for (int i = 0; i <= intervals; ++i) {
        const double share = static_cast<double>(i) / intervals;
        const double y = area.bottom() - share * area.height();

        painter.setPen(share > 0 ? c.lineSoft : c.line);
        painter.drawLine(QLineF(area.left(), y, area.right(), y));
        painter.setPen(c.textMuted);
        painter.drawText(QRectF(0, y - 20, area.left() - 6, 40), Qt::AlignRight | Qt::AlignVCenter,
                         share > 0 ? scale_.text(top * share) : u"0"_s);
    }

    drawTimeAxis(painter);

    if (threshold_) {
        const double y = area.bottom() - area.height() * *threshold_ / top;
        painter.setPen(QPen(c.bad.shape, 1, Qt::DashLine));
        painter.drawLine(QLineF(area.left(), y, area.right(), y));
    }

    painter.setRenderHint(QPainter::Antialiasing);
    drawEvents(painter);
    drawSeries(painter, top);
}

void TimeChart::drawEvents(QPainter& painter) const {
    const QRectF area = plot();
    for (const ChartEventGroup& group : eventGroups_) {
        drawChartEventGroup(painter, eventMarker(group), group);

        // A tick shows the exact time of the worst event.
        const ChartEvent& worst = group.events.front();
        const double x = std::min(xOf(worst.time), area.right());
        painter.fillRect(QRectF(x - 1, area.top() - 5, 2, 5), chartEventColor(worst));
    }
}

void TimeChart::drawTimeAxis(QPainter& painter) const {
    const QRectF area = plot();
    const int room = captionMetrics().horizontalAdvance(u"88:88:88    "_s);

    constexpr qint64 hour = 3600, day = 24 * hour;
    qint64 every = 14 * day;
    for (const qint64 round :
         std::initializer_list<qint64>{7 * day, 2 * day, day, 12 * hour, 6 * hour, 2 * hour, hour, 1800, 900,
                                       300, 120, 60, 30, 15, 5, 1})
        if (xOf(static_cast<double>(content_.from + round)) - area.left() >= room) every = round;

    const int offset = QDateTime::fromSecsSinceEpoch(until()).offsetFromUtc();
    for (qint64 time = (until() + offset) / every * every - offset; time >= content_.from; time -= every) {
        const QString text = QDateTime::fromSecsSinceEpoch(time, Qt::OffsetFromUTC, offset)
                                 .toString(every >= day  ? u"MM-dd"_s
                                           : every >= 60 ? u"HH:mm"_s
                                                         : u"HH:mm:ss"_s);
        const double x = xOf(static_cast<double>(time));
        if (x + captionMetrics().horizontalAdvance(text) / 2.0 < width() - 3) {
            painter.drawText(QRectF(x - room, area.bottom() + 4, 2 * room, 40),
                             Qt::AlignHCenter | Qt::AlignTop, text);
        }
    }
}

void TimeChart::drawSeries(QPainter& painter, double top) {
    if (!library_) library_ = std::make_unique<Library>();

    constexpr double edge = 2; // Keeps a line at 0 from being clipped.
    const QRectF area = plot(), room = area.adjusted(0, -edge, 0, edge);
    if (library_->chart->plotArea() != room) {
        library_->chart->resize(size());
        library_->chart->setPlotArea(room);
        library_->chart->layout()->activate();
    }

    // Qt draws a hairline many times faster than a wider line.
    const bool isCrowded =
        std::ssize(content_.timeseries) > style::seriesColorCount && isolatedSeries_.isEmpty();

    std::size_t used = 0;
    for (const TimeSeries& series : content_.timeseries) {
        const std::size_t count = isDrawn(series) ? series.values.size() : 0;
        QPen pen = chartSeriesPen(series.colour);
        if (isCrowded) pen.setWidth(0);

        QPolygonF piece;
        for (std::size_t i = 0; i <= count; ++i) {
            if (i < count && std::isfinite(series.values[i])) {
                const QPointF next(area.left() + area.width() * static_cast<double>(i) /
                                                     static_cast<double>(std::max<std::size_t>(1, count - 1)),
                                   area.bottom() - area.height() * series.values[i] / top);

                const auto level = [&](qsizetype back) {
                    return std::fabs(piece.end()[-back].y() - next.y()) < 0.25;
                };
                if (piece.size() >= 2 && level(1) && level(2)) piece.removeLast();
                piece << next;
                continue;
            }

            if (piece.isEmpty()) continue;

            // QLineSeries does not support gaps, and hundreds of them are slow.
            painter.setPen(pen);
            if (piece.size() == 1) {
                painter.fillRect(QRectF(piece[0] - QPointF(1.25, 1.25), QSizeF(2.5, 2.5)),
                                 painter.pen().color());
            } else if (isCrowded || used >= 24) {
                painter.drawPolyline(piece);
            } else {
                for (QPointF& point : piece) {
                    point = {(point.x() - room.left()) / room.width(),
                             (room.bottom() - point.y()) / room.height()};
                }

                QLineSeries& line = library_->line(used++);
                line.setPen(painter.pen());
                line.replace(piece);
            }

            piece.clear();
        }
    }

    for (; used < library_->lines.size(); ++used) library_->lines[used]->clear();
    library_->scene.render(&painter, room, room, Qt::IgnoreAspectRatio);
}

void TimeChart::drawLegend(QPainter& painter) const {
    const QFontMetrics small = captionMetrics();
    const std::size_t named = legendSize();
    for (std::size_t i = 0; i < named; ++i) {
        const TimeSeries& series = content_.timeseries[i];
        const QString name = series.name + u':', value = valueOf(series);
        QRect box = legendCell(i);
        box.setWidth(std::min(box.width() + legendGap / 2, seriesRowWidth(small, name, value)));

        painter.setOpacity(isDrawn(series) ? 1 : 0.4);
        drawSeriesRow(painter, box, {chartSeriesPen(series.colour), name, value});
    }

    painter.setOpacity(1);
    painter.setPen(style::colors().textMuted);
    if (named < content_.timeseries.size()) {
        painter.drawText(legendCell(named), Qt::AlignVCenter,
                         tr("%1 more").arg(content_.timeseries.size() - named));
    }

    const QRect foot = rect().adjusted(chartInset, 0, -2 * chartInset, -7);
    painter.drawText(foot, Qt::AlignBottom, small.elidedText(content_.caption, Qt::ElideRight, foot.width()));
}

void TimeChart::drawCrosshair(QPainter& painter) const {
    const QRectF area = plot();
    const double x = xOf(static_cast<double>(crosshair_.value_or(until())));
    painter.fillRect(QRectF(x, area.top(), 1, area.height()), style::colors().textMuted);

    if (dragStartTime_) {
        const QRectF span(x, area.top(), xOf(static_cast<double>(*dragStartTime_)) - x, area.height());
        return painter.fillRect(span.normalized(), QColor(128, 128, 128, 50));
    }

    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(style::colors().surface);
    for (const TimeSeries& series : content_.timeseries) {
        const double value = valueAtCrosshair(series);
        if (!isDrawn(series) || !std::isfinite(value)) continue;

        painter.setBrush(style::seriesColor(series.colour));
        painter.drawEllipse(QPointF(x + 0.5, area.bottom() - area.height() * value / axisTop_), 3.5, 3.5);
    }

    // In the other charts, a complete legend already has all values.
    if (leadsCrosshair_ || legendSize() < content_.timeseries.size())
        drawCursorReadout(painter, rect().adjusted(4, qRound(area.top()), -4, -4), qRound(x), readout());
}

void TimeChart::drawOverlay(QPainter& painter) const {
    const style::Colors& c = style::colors();
    const QRect head = titleBar().adjusted(chartInset, chartInset / 2, -chartInset - reservedWidth_, 0);

    painter.setFont(style::font(style::Text::strong));
    painter.setPen(c.text);
    painter.drawText(head, Qt::AlignVCenter,
                     painter.fontMetrics().elidedText(title_, Qt::ElideRight, head.width()));
    const int freeWidth = head.width() - painter.fontMetrics().horizontalAdvance(title_) - chartInset;

    const bool hasCrosshair =
        crosshair_ && !content_.timeseries.empty() && *crosshair_ >= content_.from && *crosshair_ <= until();
    const QString note = hasCrosshair ? readout().time : note_;
    painter.setFont(style::font(style::Text::caption));
    painter.setPen(c.textMuted);
    if (captionMetrics().horizontalAdvance(note) <= freeWidth)
        painter.drawText(head, Qt::AlignRight | Qt::AlignVCenter, note);

    drawLegend(painter);
    if (hasCrosshair) drawCrosshair(painter);
}

// ---- input

void TimeChart::mousePressEvent(QMouseEvent* event) {
    if (event->button() != Qt::LeftButton || content_.timeseries.empty()) return;
    if (plot().contains(event->position())) dragStartTime_ = timeAt(event->position().x());
    for (std::size_t i = 0; i < content_.timeseries.size(); ++i) {
        if (legendOf(i).contains(event->pos()))
            isolate(isolatedSeries_ == content_.timeseries[i].name ? QString() : content_.timeseries[i].name);
    }
}

void TimeChart::mouseMoveEvent(QMouseEvent* event) {
    const bool within = !content_.timeseries.empty() &&
                        (dragStartTime_ || plot().adjusted(-4, -4, 4, 4).contains(event->position()));
    pointerX_ = within ? std::optional(event->position().x()) : std::nullopt;
    moveCrosshair(within ? std::optional(timeAt(event->position().x())) : std::nullopt);
}

void TimeChart::mouseReleaseEvent(QMouseEvent* event) {
    const qint64 here = timeAt(event->position().x()),
                 there = std::exchange(dragStartTime_, {}).value_or(here);
    update();
    if (std::abs(here - there) >= 5 * content_.step)
        emit spanChosen(std::min(here, there), std::max(here, there));
}

void TimeChart::keyPressEvent(QKeyEvent* event) {
    const int key = event->key();
    if (key == Qt::Key_Left || key == Qt::Key_Right) {
        const int steps =
            (key == Qt::Key_Left ? -1 : 1) * (event->modifiers().testFlag(Qt::ShiftModifier) ? 10 : 1);
        pointerX_.reset();
        moveCrosshair(
            std::clamp(crosshair_.value_or(until()) + steps * content_.step, content_.from, until()));
    } else if (key == Qt::Key_Escape) {
        moveCrosshair({});
    } else if (key == Qt::Key_Space) {
        const auto now = std::ranges::find(content_.timeseries, isolatedSeries_, &TimeSeries::name);
        const auto next = now == content_.timeseries.end() ? content_.timeseries.begin() : now + 1;
        isolate(next == content_.timeseries.end() ? QString() : next->name);
    } else {
        QWidget::keyPressEvent(event);
    }
}

QString TimeChart::toolTipAt(const QPoint& at) const {
    if (content_.timeseries.empty() || titleBar().contains(at)) return toolTip();
    if (at.y() > plot().bottom() + 4) {
        const QString help = tr("Click a name to isolate its series (Space). Drag over the chart to zoom.");
        return content_.caption.isEmpty() ? help : QString(content_.caption + u'\n' + help);
    }

    // The messages contain names that clients have chosen.
    for (const ChartEventGroup& group : eventGroups_) {
        if (eventMarker(group).contains(at)) {
            return u"<p style='white-space:pre'>%1</p>"_s.arg(group.lines(16).join(u'\n').toHtmlEscaped());
        }
    }
    return {};
}

bool TimeChart::event(QEvent* event) {
    if (event->type() == QEvent::Leave) moveCrosshair({});
    if (event->type() == QEvent::FocusIn || event->type() == QEvent::FocusOut ||
        event->type() == QEvent::Resize)
        redraw();

    if (event->type() != QEvent::ToolTip) return QWidget::event(event);
    const auto* help = static_cast<QHelpEvent*>(event);
    QToolTip::showText(help->globalPos(), toolTipAt(help->pos()), this);
    return true;
}

} // namespace ui
