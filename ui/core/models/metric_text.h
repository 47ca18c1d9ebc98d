// Display text for metrics, alarms and fault rules. UI thread.
#pragma once

#include "api/commands/wire_commands.h"
#include "metrics/catalogue.h"

#include <QStringList>

namespace ui {

/// "1.2 MB/s", "0.4 ms", "85 %".
QString metricText(metrics::Unit unit, double value);
QString metricText(const std::string& metric, double value);
/// "Broker 2", "orders-3". Empty if the series has no dimensions.
QString seriesName(const api::Series& series);
/// The names of the statistics, indexed by api::Statistic.
QStringList statisticLabels();
/// "CpuIdle < 40 % for 5 min".
QString conditionText(const api::Alarm& alarm);
QString alarmMessage(const api::AlarmChanged& event);
/// "Produce of orders: NOT_ENOUGH_REPLICAS, one in 10".
QString ruleText(const api::FaultRule& rule);

} // namespace ui
