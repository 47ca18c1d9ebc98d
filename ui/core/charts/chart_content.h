// Decides which series a chart asks for, and turns the response into named, coloured lines with a caption
// that says what they include and omit. No I/O; UI thread.
#pragma once

#include "api/commands/metric_commands.h"
#include "api/rows/row_store.h"
#include "ui/core/models/metric_text.h"
#include "ui/core/widgets/time_chart.h"

namespace ui {

/// What a chart by broker shows.
enum class BrokerView { azs, top, all };
inline constexpr int topBrokerCount = 5;

/// Whether a line for each broker would be hard to read.
bool hasManyBrokers(const api::RowStore& rows);
/// Whether each live broker has an AZ, and the AZs are few enough for a chart. If not, `azs` acts as `top`.
bool canChartAzs(const api::RowStore& rows);
/// Sets the limit and the AZs of the request.
void applyBrokerView(api::ReadSeries& request, BrokerView view, const api::RowStore& rows);

/// A round step that gives a range at most 90 points. Both are in seconds.
int chartStep(int span);

/// Whether the selected series add up to one figure that is true.
bool hasCurrentValue(const api::Selection& what);
/// Asks for the last seconds of all series of a chart, including those that it omits.
api::ReadSeries currentValueRequest(api::ReadSeries ofChart);
/// Aggregates the response into one figure: the average of a rate, the peak of a time or percentage whose
/// chart shows peaks, or else the latest sample. A dash if it is unknown, and a lower bound if it is a sum
/// that lacks a broker or a group of `rows`.
QString currentValueText(const api::ReadSeries& request, const api::SeriesResponse& current,
                         const api::RowStore& rows);

/// The content without faults. A line that may have any colour has -1.
/// With `current`, the response to currentValueRequest(), each line ends at its current value.
/// REQUIRES: the response has a series.
TimeChart::Content chartContent(const api::ReadSeries& request, api::SeriesResponse response,
                                const api::RowStore& rows, const api::SeriesResponse* current = nullptr);

} // namespace ui
