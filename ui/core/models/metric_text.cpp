#include "ui/core/models/metric_text.h"

#include "api/rows/fault_rule_text.h"
#include "base/enum_names.h"
#include "kafka/wire/api_table.h"
#include "metrics/broker_dimension.h"
#include "ui/core/bridge/internal_items.h"
#include "ui/core/models/event_text.h"
#include "ui/core/models/partition_text.h"
#include "ui/core/models/translated.h"
#include "ui/core/style/format.h"

#include <QCoreApplication>

#include <cmath>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

struct MetricText {
    Q_DECLARE_TR_FUNCTIONS(ui::MetricText)
};

} // namespace

QString metricText(metrics::Unit unit, double value) {
    using enum metrics::Unit;
    value = std::clamp(value, -1e15, 1e15);
    const QString plain = std::fabs(value) < 100 ? QString::number(std::round(value * 1000) / 1000, 'g', 3)
                          : std::fabs(value) < 100'000 ? format::number(qRound64(value))
                                                       : format::shortNumber(value);

    switch (unit) {
    case bytes:
        return format::bytes(qRound64(value));
    case bytes_per_second:
        return format::byteRate(value);
    case per_second:
        return plain + u"/s"_s;
    case percent:
        return plain + format::thinSpace + u'%';
    case milliseconds:
        return value < 1000 ? plain + format::thinSpace + u"ms"_s : metricText(seconds, value / 1000);
    case seconds:
        return value < 60 ? plain + format::thinSpace + u's'
                          : format::durationMs(qRound64(std::min(value, 1e12) * 1000));
    case count:
    case share:
        break;
    }
    return plain;
}

QString metricText(const std::string& metric, double value) {
    const metrics::Metric* known = metrics::find_metric(metric);
    return metricText(known ? known->unit : metrics::Unit::count, value);
}

QString seriesName(const api::Series& series) {
    QStringList parts;
    if (const auto id = metrics::broker_id_of(series.broker)) parts << nodeName({api::NodeKind::broker, *id});
    if (!series.group.empty()) parts << readableName(series.group).simplified();
    if (!series.topic.empty()) {
        parts << (series.partition < 0 ? readableName(series.topic)
                                       : partitionName({series.topic, series.partition}));
    }
    return parts.join(u" · "_s);
}

QStringList statisticLabels() {
    return {MetricText::tr("Average"), MetricText::tr("Sum"), MetricText::tr("Minimum"),
            MetricText::tr("Maximum")};
}

QString conditionText(const api::Alarm& alarm) {
    QString what = qt(alarm.what.metric);
    if (const QString only = seriesName({{}, alarm.what.broker, alarm.what.topic, alarm.what.group});
        !only.isEmpty())
        what += u" (%1)"_s.arg(only);
    if (alarm.statistic != api::Statistic::average)
        what.prepend(statisticLabels().value(static_cast<int>(alarm.statistic)) + u' ');

    return MetricText::tr("%1 %2 %3 for %4")
        .arg(what, qt(base::name_of_enum(metrics::comparison_words, alarm.comparison)),
             metricText(alarm.what.metric, alarm.threshold),
             format::durationMs(qint64{1000} * alarm.period_s * alarm.periods));
}

QString alarmMessage(const api::AlarmChanged& event) {
    if (!event.value && event.state == api::AlarmState::alarm)
        return MetricText::tr("Alarm %1: %2 has no data").arg(qt(event.name), qt(event.series.metric));
    if (!event.value && event.state == api::AlarmState::ok)
        return MetricText::tr("Alarm %1 is OK: %2 has no data").arg(qt(event.name), qt(event.series.metric));
    if (!event.value) return MetricText::tr("Alarm %1 has insufficient data").arg(qt(event.name));

    const QString name = seriesName(event.series),
                  what = qt(event.series.metric) + (name.isEmpty() ? QString() : u" (%1)"_s.arg(name));
    return (event.state == api::AlarmState::alarm ? MetricText::tr("Alarm %1: %2 is %3")
                                                  : MetricText::tr("Alarm %1 is OK: %2 is %3"))
        .arg(qt(event.name), what, metricText(event.series.metric, *event.value));
}

QString ruleText(const api::FaultRule& rule) {
    return translated(api::fault_rule_text(rule, wire::api_name(rule.api)));
}

} // namespace ui
