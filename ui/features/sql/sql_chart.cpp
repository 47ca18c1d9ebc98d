#include "ui/features/sql/sql_chart.h"

#include "ui/core/panes/page_parts.h"
#include "ui/features/migration/dialog_parts.h"

#include <QBarCategoryAxis>
#include <QBarSeries>
#include <QBarSet>
#include <QChartView>
#include <QDateTimeAxis>
#include <QGraphicsLayout>
#include <QLineSeries>
#include <QPolygonF>
#include <QValueAxis>
#include <algorithm>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

QValueAxis* sqlValueAxis(double from, double to) {
    auto* axis = new QValueAxis;
    const double margin = std::max(std::abs(to) * 1e-6, from == to ? 1 : (to - from) / 100);
    axis->setRange(from == 0 ? 0 : from - margin, to + margin);
    axis->setLabelFormat(u"%.8g"_s);
    axis->setTickCount(4);
    axis->applyNiceNumbers();
    return axis;
}

QAbstractAxis* sqlTimeAxis(double fromMs, double toMs) {
    const auto time = [](double ms) {
        return QDateTime::fromMSecsSinceEpoch(qRound64(std::clamp(ms, -1e14, 1e14)));
    };
    const double margin = fromMs == toMs ? 2000 : 0;
    auto* axis = new QDateTimeAxis;
    axis->setRange(time(fromMs - margin), time(toMs + margin));
    axis->setFormat(axis->min().date() == axis->max().date() ? u"HH:mm:ss"_s : u"MM-dd HH:mm"_s);
    return axis;
}

// Qt Charts takes labels as HTML, and these come from records.
void addSqlBars(QChart& chart, const QMap<QString, double>& bars) {
    auto* values = new QBarSet({});
    values->append(bars.values());
    values->setColor(style::azColors(0).line);
    values->setBorderColor(Qt::transparent);
    auto* series = new QBarSeries;
    series->append(values);
    chart.addSeries(series);
    auto* names = new QBarCategoryAxis;
    for (const QString& name : bars.keys()) names->append(name.toHtmlEscaped() + u' ');
    chart.addAxis(names, Qt::AlignBottom);
    const auto [low, high] = std::minmax_element(bars.begin(), bars.end());
    chart.addAxis(sqlValueAxis(std::min(0.0, *low), std::max(0.0, *high)), Qt::AlignLeft);
}

void addSqlLines(QChart& chart, const SqlChartData& content) {
    QPolygonF all;
    int index = 0;
    for (auto it = content.lines.begin(); it != content.lines.end(); ++it, ++index) {
        auto* line = new QLineSeries;
        line->setName(it.key().toHtmlEscaped());
        line->replace(*it);
        line->setPen({style::azColors(index).line, 1.5, index < 4 ? Qt::SolidLine : Qt::DashLine});
        line->setPointsVisible(it->size() < 40);
        line->setMarkerSize(3);
        chart.addSeries(line);
        all += *it;
    }
    const QRectF bounds = all.boundingRect();
    chart.addAxis(content.isTime ? sqlTimeAxis(bounds.left(), bounds.right())
                                 : sqlValueAxis(bounds.left(), bounds.right()),
                  Qt::AlignBottom);
    chart.addAxis(sqlValueAxis(bounds.top(), bounds.bottom()), Qt::AlignLeft);
}

QChart* makeSqlChart(const SqlChartData& content) {
    const style::Colors& c = style::colors();
    auto* chart = new QChart;
    chart->setBackgroundVisible(false);
    chart->layout()->setContentsMargins(0, 0, 0, 0);
    chart->setMargins({0, 4, 4, 0});
    if (!content.bars.isEmpty()) addSqlBars(*chart, content.bars);
    if (!content.lines.isEmpty()) addSqlLines(*chart, content);
    for (QAbstractAxis* axis : chart->axes()) {
        axis->setLabelsFont(style::font(style::Text::caption));
        axis->setLabelsColor(c.textMuted);
        axis->setLinePenColor(c.line);
        axis->setGridLineColor(c.lineSoft);
        axis->setTruncateLabels(axis->type() == QAbstractAxis::AxisTypeBarCategory);
        for (QAbstractSeries* series : chart->series()) series->attachAxis(axis);
    }
    chart->legend()->setVisible(content.lines.size() > 1);
    chart->legend()->setAlignment(Qt::AlignRight);
    chart->legend()->setMarkerShape(QLegend::MarkerShapeFromSeries);
    chart->legend()->setLabelColor(c.text);
    return chart;
}

} // namespace

SqlChart::SqlChart(const SqlResultModel& result, QWidget* parent)
    : QWidget(parent), result_(result), x_(new Choice(tr("X axis"), {}, this)),
      y_(new Choice(tr("Y axis"), {}, this)), series_(new Choice(tr("Series"), {}, this)) {
    QVBoxLayout* column = beginTab(this, lineOf({new QLabel(u"X"_s, this), x_, new QLabel(u"Y"_s, this), y_,
                                                 new QLabel(tr("Series"), this), series_},
                                                {}));
    column->addWidget(note_ = makePlainLabel("sqlChartNote", style::Tone::muted, this));
    column->addWidget(view_ = new QChartView(this), 1);
    view_->setAccessibleName(tr("Chart"));
    view_->setRenderHint(QPainter::Antialiasing);
    view_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    redrawTimer_.setSingleShot(true);
    connect(&redrawTimer_, &QTimer::timeout, this, &SqlChart::redraw);
    connect(&style::Theme::instance(), &style::Theme::changed, this, &SqlChart::redraw);
    for (Choice* choice : {x_, y_, series_})
        connect(choice, &Choice::changed, this, [this] { redrawTimer_.start(0); });
    connect(&result, &SqlResultModel::modelReset, this, &SqlChart::offerColumns);
    connect(&result, &SqlResultModel::rowsInserted, this, [this] {
        if (!redrawTimer_.isActive()) redrawTimer_.start(500);
    });
    offerColumns();
}

void SqlChart::showEvent(QShowEvent*) {
    redraw();
}

void SqlChart::offerColumns() {
    Choice::Items all, numeric;
    for (const api::SqlColumn& column : result_.columns()) {
        all.emplaceBack(qt(column.name), static_cast<int>(all.size()));
        if (isNumericSqlColumn(column)) numeric << all.back();
    }
    const Choice::Items none{{tr("None"), -1}};
    x_->setItems(Choice::Items{{tr("Row number"), -1}} + all);
    y_->setItems(numeric.isEmpty() ? none : numeric);
    series_->setItems(none + all);
    const SqlChartColumns suggested = suggestSqlChart(result_.columns());
    x_->choose(suggested.x);
    y_->choose(suggested.y);
    series_->choose(suggested.series);
    redrawTimer_.start(0);
}

void SqlChart::redraw() {
    if (!isVisible()) return;
    const SqlChartData content = sqlChartData(result_, {x_->number(), y_->number(), series_->number()});
    QString note;
    if (content.truncated) note = tr("The chart shows only the most recent series and points.");
    if (content.bars.isEmpty() && content.lines.isEmpty())
        note = tr("A chart needs rows with a numeric column.");
    setOptionalText(note_, note);
    series_->setEnabled(content.bars.isEmpty());
    const std::unique_ptr<QChart> previous(view_->chart());
    view_->setChart(makeSqlChart(content));
    view_->setBackgroundBrush(style::colors().surface);
}

} // namespace ui
