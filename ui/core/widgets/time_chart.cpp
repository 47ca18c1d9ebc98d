#include "ui/core/widgets/time_chart.h"

#include "ui/core/bridge/clock.h"
#include "ui/core/style/colors.h"
#include "ui/core/style/format.h"
#include "ui/core/style/tabular.h"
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

#include <QAccessibleWidget>
#include <QScopedValueRollback>
#include <cmath>
#include <ranges>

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
double roundedDecimal(double value) {
    const double power = std::pow(10, std::floor(std::log10(value)));
    for (const double times : {1, 2, 4, 6, 8})
        if (value <= times * power) return times * power;
    return 10 * power;
}

/// Rounds up so that the result and its half are whole numbers of one unit.
double roundedSeconds(double seconds) {
    constexpr double minute = 60, hour = 60 * minute, day = 24 * hour;
    if (seconds <= minute) return roundedDecimal(seconds);

    for (const double round : {2 * minute, 4 * minute, 10 * minute, 20 * minute, 40 * minute, hour, 2 * hour,
                               4 * hour, 8 * hour, 12 * hour, day})
        if (seconds <= round) return round;
    return roundedDecimal(seconds / day) * day;
}

double roundedAxisMaximum(double value, const TimeChart::Scale& scale) {
    if (scale.binary) return std::exp2(std::ceil(std::log2(value)));
    if (scale.unitSeconds > 0) return roundedSeconds(value * scale.unitSeconds) / scale.unitSeconds;
    return roundedDecimal(value);
}

QFontMetrics captionMetrics() {
    return QFontMetrics(style::font(style::Text::caption));
}

/// Its value is the current one, or those at the crosshair.
class AccessibleTimeChart : public QAccessibleWidget {
public:
    explicit AccessibleTimeChart(TimeChart* chart) : QAccessibleWidget(chart, QAccessible::Chart) {}

    static QAccessibleInterface* create(const QString&, QObject* target) {
        auto* chart = qobject_cast<TimeChart*>(target);
        return chart ? new AccessibleTimeChart(chart) : nullptr;
    }

    QString text(QAccessible::Text kind) const override {
        if (kind != QAccessible::Value) return QAccessibleWidget::text(kind);

        const auto* chart = static_cast<const TimeChart*>(widget());
        if (!chart->crosshair() && !chart->value().isEmpty()) return chart->value();
        if (chart->content().timeseries.empty()) return {};

        const CursorReadout readout = chart->readout();
        QStringList parts{readout.time};
        for (const CursorReadout::Row& row : readout.rows) parts << row.name + u' ' + row.value;
        return (parts + readout.notes).join(u", "_s);
    }
};

} // namespace

TimeChart::TimeChart(const QString& title, Scale scale, QWidget* parent)
    : QWidget(parent), title_(title), scale_(std::move(scale)) {
    QAccessible::installFactory(&AccessibleTimeChart::create); // Qt ignores a repeated call.
    setAccessibleName(title);
    setMouseTracking(true);
    setFocusPolicy(Qt::StrongFocus);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Expanding);
    connect(&style::Theme::instance(), &style::Theme::changed, this, &TimeChart::redraw);
}

TimeChart::~TimeChart() = default;

QSize TimeChart::minimumSizeHint() const {
    return {fontMetrics().averageCharWidth() * 24, fontMetrics().height() * 13};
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

    const QString widestValue = scale_.unitSeconds >= 1 ? scale_.text(58 * 60 + 58) : u"888 MB/s"_s;
    QStringList descriptions;
    legendEntryWidth_ = 1;
    for (const TimeSeries& series : content_.timeseries) {
        descriptions << series.name + u' ' + valueOf(series);
        legendEntryWidth_ = std::max(legendEntryWidth_,
                                     legendGap + seriesRowWidth(captionMetrics(), series.name, widestValue));
    }

    redraw();
    if (const auto outlier = peak()) descriptions << tr("Peak %1").arg(scale_.text(*outlier));
    if (!content_.caption.isEmpty()) descriptions << content_.caption;
    setAccessibleDescription(descriptions.isEmpty() ? content_.emptyReason : descriptions.join(u", "_s));

    // The lines have scrolled under a pointer that rests.
    if (pointerX_ && leadsCrosshair_ && !content_.timeseries.empty()) moveCrosshair(timeAt(*pointerX_));
}

void TimeChart::setValue(const QString& value) {
    const QString before = std::exchange(value_, value);
    if (before.isEmpty() != value.isEmpty()) return redraw();
    if (before != value) update(valueRow());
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
    const bool isKnown = std::ranges::count(content_.timeseries, series, &TimeSeries::name) > 0;
    isolatedSeries_ = isKnown ? series : QString();
    redraw();
}

void TimeChart::redraw() {
    highest_.clear();
    for (const TimeSeries& series : content_.timeseries) {
        if (!isDrawn(series)) continue;

        highest_.resize(series.values.size(), -HUGE_VAL);
        for (std::size_t i = 0; i < highest_.size(); ++i)
            if (std::isfinite(series.values[i])) highest_[i] = std::max(highest_[i], series.values[i]);
    }

    const double needed = std::max({scale_.least, threshold_.value_or(0), highestWithoutOutliers(highest_)});
    axisTop_ = roundedAxisMaximum(needed, scale_);

    background_ = {};
    update();
}

std::optional<double> TimeChart::peak() const {
    const double highest = highest_.empty() ? 0 : std::ranges::max(highest_);
    return highest > axisTop_ ? std::optional(highest) : std::nullopt;
}

// ---- geometry

QRect TimeChart::titleBar() const {
    return {0, 0, width(), fontMetrics().height() + chartInset};
}

int TimeChart::legendColumns() const {
    return std::max(content_.timeseries.size() > 2 ? 2 : 1, (width() - chartInset) / legendEntryWidth_);
}

int TimeChart::legendRows() const {
    if (!content_.hasLegend) return 0;

    const int wanted = (static_cast<int>(content_.timeseries.size()) + legendColumns() - 1) / legendColumns();
    const int allowed = std::max(2, height() / 6 / captionMetrics().height());
    return std::min(wanted, allowed);
}

std::size_t TimeChart::legendSize() const {
    if (!content_.hasLegend) return 0;

    const int cells = legendRows() * legendColumns();
    // The last cell counts the series that do not fit.
    return std::ssize(content_.timeseries) <= cells ? content_.timeseries.size()
                                                    : static_cast<std::size_t>(cells - 1);
}

QRectF TimeChart::plot() const {
    const QFontMetrics small = captionMetrics();
    const int linesBelow = 1 + legendRows();
    return QRectF(rect()).adjusted(chartInset + small.horizontalAdvance(u"888 MB/s"_s),
                                   valueRow().bottom() + small.height() + 2, -chartInset,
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

QRect TimeChart::valueRow() const {
    const int figure = value_.isEmpty() ? 0 : QFontMetrics(style::font(style::Text::display)).height();
    const int caption = content_.caption.isEmpty() ? 0 : captionMetrics().height();
    return {chartInset, titleBar().height(), width() - 2 * chartInset, std::max(figure, caption)};
}

double TimeChart::yOf(double value) const {
    const QRectF area = plot();
    return area.bottom() - area.height() * std::min(value / axisTop_, 1.0);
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

    const bool isCurrent = content_.currentTime && crosshair_.value_or(until()) == until();
    const qint64 time = isCurrent ? *content_.currentTime : crosshair_.value_or(until());
    CursorReadout result{format::timeWithDate(time * 1000, wallMs()).chopped(4)};
    for (const TimeSeries* series : drawn)
        result.rows.push_back({chartSeriesPen(series->colour), series->name, valueOf(*series)});

    result.notes = content_.notes;
    if (!isCurrent && !content_.stepNote.isEmpty()) result.notes.prepend(content_.stepNote);

    const auto fault = std::ranges::find_if(content_.faults, [&](const ChartFault& it) {
        return it.fromMs < (time + content_.step) * 1000 && it.untilMs >= time * 1000;
    });
    if (fault != content_.faults.end()) result.notes << fault->text;

    const auto isInStep = [&](const ChartMark& mark) {
        return mark.timeMs >= time * 1000 && mark.timeMs < (time + content_.step) * 1000;
    };
    constexpr int maxMarkNotes = 3;
    for (const ChartMark& mark :
         content_.marks | std::views::filter(isInStep) | std::views::take(maxMarkNotes))
        result.notes << mark.text;
    return result;
}

// ---- drawing

void TimeChart::draw(QPainter& painter) {
    // An exported picture lacks the dashboard's legend.
    const bool hasNamedLines =
        !content_.timeseries.empty() && content_.timeseries[0].colour != totalSeriesColour;
    const QScopedValueRollback ownLegend(content_.hasLegend, hasNamedLines);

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

    drawFaults(painter);
    drawMarks(painter);
    drawValueAxis(painter);
    drawTimeAxis(painter);

    if (threshold_) {
        const double y = yOf(*threshold_);
        painter.setPen(QPen(c.bad.shape, 1, Qt::DashLine));
        painter.drawLine(QLineF(plot().left(), y, plot().right(), y));
    }

    painter.setRenderHint(QPainter::Antialiasing);
    drawSeries(painter);
    drawOutliers(painter);
}

void TimeChart::drawValueAxis(QPainter& painter) const {
    const style::Colors& c = style::colors();
    const QRectF area = plot();

    for (const double value : {0.0, axisTop_ / 2, axisTop_}) {
        const double y = yOf(value);
        painter.setPen(value > 0 ? c.lineSoft : c.line);
        painter.drawLine(QLineF(area.left(), y, area.right(), y));

        painter.setPen(c.textMuted);
        painter.drawText(QRectF(0, y - 20, area.left() - 6, 40), Qt::AlignRight | Qt::AlignVCenter,
                         value > 0 ? scale_.text(value) : u"0"_s);
    }
}

void TimeChart::drawFaults(QPainter& painter) const {
    constexpr double leastWidth = 3;
    const QRectF area = plot();

    for (const ChartFault& fault : content_.faults) {
        // A step is drawn at its start, so the shade begins with the first step that the fault affects.
        const qint64 from = fault.fromMs / 1000 / content_.step * content_.step;
        const double left = std::min(xOf(static_cast<double>(from)), area.right() - leastWidth);
        const double right = std::max(xOf(static_cast<double>(fault.untilMs) / 1000), left + leastWidth);

        const QRectF shade(left, area.top(), right - left, area.height());
        painter.fillRect(shade & area, style::colors().bad.tint);
    }
}

void TimeChart::drawMarks(QPainter& painter) const {
    const QRectF area = plot();
    painter.setPen(QPen(style::colors().textMuted, 1, Qt::DashLine));

    for (const ChartMark& mark : content_.marks) {
        const qint64 time = mark.timeMs / 1000 / content_.step * content_.step;
        const double x = std::min(xOf(static_cast<double>(time)), area.right());
        if (x >= area.left()) painter.drawLine(QLineF(x, area.top(), x, area.bottom()));
    }
}

/// Each value above the axis gets a triangle, and the highest also its figure.
void TimeChart::drawOutliers(QPainter& painter) const {
    const std::optional<double> outlier = peak();
    if (!outlier) return;

    const auto xOfStep = [this](qint64 step) {
        return xOf(static_cast<double>(content_.from + step * content_.step));
    };
    const double base = plot().top() - 3;
    const double peakX = xOfStep(std::ranges::max_element(highest_) - highest_.begin());

    const QString text = scale_.text(*outlier);
    QRectF label(peakX + 7, 0, captionMetrics().horizontalAdvance(text) + 2, captionMetrics().height());
    label.moveBottom(base + 3);
    if (label.right() > width() - 4) label.moveRight(peakX - 7);
    painter.setPen(style::colors().text);
    painter.drawText(label, Qt::AlignCenter, text);

    painter.setPen(Qt::NoPen);
    painter.setBrush(style::colors().text);
    for (qint64 step = 0; const double value : highest_) {
        const double x = xOfStep(step++);
        const QPolygonF triangle({QPointF(x - 4, base), QPointF(x + 4, base), QPointF(x, base - 7)});
        if (value > axisTop_ && !label.intersects(triangle.boundingRect())) painter.drawPolygon(triangle);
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

void TimeChart::drawSeries(QPainter& painter) {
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
                                   area.bottom() -
                                       area.height() * std::min(series.values[i] / axisTop_, 1.0));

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

        painter.setBrush(chartSeriesPen(series.colour).color());
        painter.drawEllipse(QPointF(x + 0.5, yOf(value)), 3.5, 3.5);
    }

    // In the other charts, a complete legend already has all values.
    if (!leadsCrosshair_ && legendSize() == content_.timeseries.size()) return;

    CursorReadout values = readout();
    if (!leadsCrosshair_) values.notes.clear();
    const int top = std::min(qRound(area.top()), std::max(4, height() - 9 * captionMetrics().height()));
    drawCursorReadout(painter, rect().adjusted(4, top, -4, -4), qRound(x), values);
}

void TimeChart::drawHeading(QPainter& painter) const {
    const style::Colors& c = style::colors();
    const QRect head = titleBar().adjusted(chartInset, chartInset / 2, -chartInset - reservedWidth_, 0);
    painter.setFont(style::font(style::Text::body));
    painter.setPen(c.textMuted);
    painter.drawText(head, Qt::AlignVCenter,
                     painter.fontMetrics().elidedText(title_, Qt::ElideRight, head.width()));
    if (content_.timeseries.empty()) return;

    painter.setFont(style::font(style::Text::display));
    painter.setPen(c.text);
    style::drawTabular(painter, valueRow(), Qt::AlignLeft, value_);

    const int valueWidth = qRound(style::tabularWidth(painter.font(), value_));
    const QRect rest = valueRow().adjusted(valueWidth + chartInset, 0, 0, 0);
    painter.setFont(style::font(style::Text::caption));
    painter.setPen(c.textMuted);
    painter.drawText(rest, Qt::AlignRight | Qt::AlignVCenter,
                     captionMetrics().elidedText(content_.caption, Qt::ElideRight, rest.width()));
}

void TimeChart::drawOverlay(QPainter& painter) const {
    drawHeading(painter);
    if (content_.timeseries.empty()) return;

    if (content_.hasLegend) drawLegend(painter);
    if (crosshair_ && *crosshair_ >= content_.from && *crosshair_ <= until()) drawCrosshair(painter);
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

        QAccessibleValueChangeEvent moved(
            this, QAccessible::queryAccessibleInterface(this)->text(QAccessible::Value));
        QAccessible::updateAccessibility(&moved);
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
    if (content_.timeseries.empty() || at.y() <= valueRow().bottom())
        return QString(toolTip() + u'\n' + content_.caption).trimmed();
    if (at.y() <= plot().bottom() + 4) return {};

    return tr("Click a name to isolate its series (Space). Drag over the chart to zoom.");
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
