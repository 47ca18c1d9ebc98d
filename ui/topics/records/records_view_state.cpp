#include "ui/topics/records/records_view_state.h"

#include "ui/core/style/format.h"

#include <algorithm>
#include <array>
#include <limits>
#include <span>

namespace ui {
namespace {

constexpr std::array scanStartNames{"newestByTime", "oldest", "oldestByTime", "offset", "time"};
constexpr std::array tailStateNames{"off", "live", "paused"};

/// An unknown name gives the first enumerator.
template <class Enum>
Enum enumeratorNamed(std::span<const char* const> names, const std::string& name) {
    const auto found = std::find(names.begin(), names.end(), name);
    return static_cast<Enum>(found == names.end() ? 0 : found - names.begin());
}

int clampedToInt(std::int64_t number, int least, int most = std::numeric_limits<int>::max()) {
    return static_cast<int>(std::clamp<std::int64_t>(number, least, most));
}

base::JsonArray columnNamesToJson(const QStringList& names) {
    base::JsonArray json;
    for (const QString& name : names) json.emplace_back(name.toStdString());
    return json;
}

base::JsonArray scanCursorToJson(const ScanPaging::Cursor& cursor) {
    base::JsonArray json;
    for (const api::RecordPosition& position : cursor) {
        json.push_back(base::JsonObject{{"partition", position.partition},
                                        {"offset", position.offset},
                                        {"time", position.time_ms},
                                        {"leaderEpoch", position.leader_epoch}});
    }
    return json;
}

ScanPaging::Cursor scanCursorFromJson(const base::JsonArray& json) {
    ScanPaging::Cursor cursor;
    for (const base::Json& entry : json) {
        const base::JsonObject* position = entry.if_object();
        if (!position) continue;

        cursor.push_back({.partition = clampedToInt(base::number_at(*position, "partition"), -1),
                          .offset = base::number_at(*position, "offset"),
                          .time_ms = base::number_at(*position, "time", -1),
                          .leader_epoch = clampedToInt(base::number_at(*position, "leaderEpoch", -1), -1)});
    }
    return cursor;
}

base::JsonObject scanInputToJson(const ScanInput& input) {
    base::JsonObject json{{"start", scanStartNames[input.start]},
                          {"offset", input.offset.toStdString()},
                          {"startTime", input.startTime.toStdString()},
                          {"endTime", input.endTime.toStdString()},
                          {"pageSize", input.pageSize},
                          {"filter", input.filter.toStdString()},
                          {"latestPerKey", input.latestPerKey}};

    json["partitions"] = base::JsonArray(input.partitions.begin(), input.partitions.end());
    if (input.key) {
        const QByteArray key = QByteArray::fromStdString(std::string(base::as_text(*input.key)));
        json["keyBase64"] = key.toBase64().toStdString();
    }
    return json;
}

ScanInput scanInputFromJson(const base::JsonObject& json) {
    ScanInput input;
    input.start = enumeratorNamed<ScanInput::Start>(scanStartNames, base::text_at(json, "start"));
    input.offset = qt(base::text_at(json, "offset"));
    input.startTime = qt(base::text_at(json, "startTime"));
    input.endTime = qt(base::text_at(json, "endTime"));
    input.pageSize =
        clampedToInt(base::number_at(json, "pageSize", input.pageSize), 1, ScanInput::maxPageSize);
    input.filter = qt(base::text_at(json, "filter"));
    input.latestPerKey = base::flag_at(json, "latestPerKey");

    for (const base::Json& partition : base::array_at(json, "partitions"))
        if (partition.is_int64()) input.partitions.insert(clampedToInt(partition.get_int64(), 0));
    if (json.contains("keyBase64")) {
        const QByteArray key =
            QByteArray::fromBase64(QByteArray::fromStdString(base::text_at(json, "keyBase64")));
        input.key.emplace(key.begin(), key.end());
    }
    return input;
}

base::JsonObject recordDisplayToJson(const RecordDisplay& display) {
    return {{"keyFormat", display.keyFormat.toStdString()},
            {"valueFormat", display.valueFormat.toStdString()},
            {"columns", columnNamesToJson(display.columns)},
            {"control", display.readOptions.control},
            {"markAborted", display.readOptions.markAborted},
            {"batches", display.readOptions.batches},
            {"utc", display.utc}};
}

RecordDisplay recordDisplayFromJson(const base::JsonObject& json) {
    return {.keyFormat = qt(base::text_at(json, "keyFormat")),
            .valueFormat = qt(base::text_at(json, "valueFormat")),
            .columns = toStringList(base::texts_at(json, "columns")),
            .readOptions = {.control = base::flag_at(json, "control"),
                            .markAborted =
                                base::flag_at(json, "markAborted") && !base::flag_at(json, "committed"),
                            .batches = base::flag_at(json, "batches")},
            .utc = base::flag_at(json, "utc")};
}

base::JsonObject columnLayoutToJson(const RecordColumnLayout& layout) {
    base::JsonObject widths, visibility;
    for (const auto [name, width] : layout.widths.asKeyValueRange()) widths[name.toStdString()] = width;
    for (const auto [name, shown] : layout.visibility.asKeyValueRange())
        visibility[name.toStdString()] = shown;

    return {{"order", columnNamesToJson(layout.order)},
            {"widths", widths},
            {"visibility", visibility},
            {"sortedBy", layout.sortedBy.toStdString()},
            {"descending", layout.isDescending}};
}

RecordColumnLayout columnLayoutFromJson(const base::JsonObject& json) {
    constexpr int maxWidth = 10'000;

    RecordColumnLayout layout{.order = toStringList(base::texts_at(json, "order")),
                              .sortedBy = qt(base::text_at(json, "sortedBy")),
                              .isDescending = base::flag_at(json, "descending")};
    for (const auto& [name, width] : base::object_at(json, "widths"))
        if (width.is_int64()) layout.widths[qt(name)] = clampedToInt(width.get_int64(), 0, maxWidth);
    for (const auto& [name, shown] : base::object_at(json, "visibility"))
        if (shown.is_bool()) layout.visibility[qt(name)] = shown.get_bool();
    return layout;
}

base::JsonObject scanPagingToJson(const ScanPaging& paging) {
    base::JsonArray starts;
    for (const ScanPaging::Cursor& start : paging.starts) starts.push_back(scanCursorToJson(start));

    return {{"topicId", paging.topicId ? paging.topicId->text() : std::string()},
            {"starts", starts},
            {"firstEnds", scanCursorToJson(paging.firstEnds)}};
}

ScanPaging scanPagingFromJson(const base::JsonObject& json) {
    ScanPaging paging{.topicId = base::Uuid::parse(base::text_at(json, "topicId")),
                      .firstEnds = scanCursorFromJson(base::array_at(json, "firstEnds"))};
    for (const base::Json& start : base::array_at(json, "starts"))
        if (start.is_array()) paging.starts.push_back(scanCursorFromJson(start.get_array()));
    return paging;
}

base::JsonObject overviewToJson(const OverviewState& overview) {
    const profile::SummaryQuery& summary = overview.summary;
    base::JsonArray measures;
    for (const profile::Measure& measure : summary.measures) {
        measures.push_back(
            base::JsonObject{{"kind", base::name_of_enum(profile::Measure::kind_names, measure.kind)},
                             {"field", measure.field}});
    }

    base::JsonObject json{{"splitBy", overview.splitBy},
                          {"showsSummary", overview.showsSummary},
                          {"by", base::JsonArray(summary.by.begin(), summary.by.end())},
                          {"measures", measures}};
    if (summary.order)
        json["order"] = {{"column", summary.order->column}, {"descending", summary.order->is_descending}};
    return json;
}

OverviewState overviewFromJson(const base::JsonObject& json) {
    constexpr std::size_t maxColumns = 32;

    OverviewState overview{.splitBy = base::text_at(json, "splitBy"),
                           .showsSummary = base::flag_at(json, "showsSummary")};
    profile::SummaryQuery& summary = overview.summary;
    if (json.contains("by")) summary.by = base::texts_at(json, "by");
    summary.by.resize(std::min(summary.by.size(), maxColumns));

    for (const base::Json& entry : base::array_at(json, "measures")) {
        const base::JsonObject* measure = entry.if_object();
        if (!measure || summary.measures.size() == maxColumns) continue;
        const auto kind = base::parse_enum<profile::Measure::Kind>(profile::Measure::kind_names,
                                                                   base::text_at(*measure, "kind"));
        if (kind) summary.measures.push_back({*kind, base::text_at(*measure, "field")});
    }

    if (const std::int64_t column = base::number_at(json, "order.column", -1); column >= 0)
        summary.order = {static_cast<std::size_t>(column), base::flag_at(json, "order.descending")};
    return overview;
}

} // namespace

base::JsonObject toJson(const RecordsViewState& state) {
    base::JsonObject json{{"scan", scanInputToJson(state.scan)},
                          {"display", recordDisplayToJson(state.display)},
                          {"layout", columnLayoutToJson(state.layout)},
                          {"paging", scanPagingToJson(state.paging)},
                          {"overview", overviewToJson(state.overview)},
                          {"tail", tailStateNames[static_cast<std::size_t>(state.tail)]},
                          {"producing", state.isProducing},
                          {"tablePercent", state.tablePercent},
                          {"detailTab", state.detailTab}};

    if (const auto& selection = state.selection)
        json["selection"] = {{"partition", selection->partition}, {"offset", selection->offset}};
    return json;
}

RecordsViewState recordsViewStateFromJson(const base::JsonObject& json) {
    RecordsViewState state{.scan = scanInputFromJson(base::object_at(json, "scan")),
                           .display = recordDisplayFromJson(base::object_at(json, "display")),
                           .layout = columnLayoutFromJson(base::object_at(json, "layout")),
                           .paging = scanPagingFromJson(base::object_at(json, "paging")),
                           .overview = overviewFromJson(base::object_at(json, "overview")),
                           .tail = enumeratorNamed<TailState>(tailStateNames, base::text_at(json, "tail")),
                           .isProducing = base::flag_at(json, "producing")};
    state.tablePercent = clampedToInt(base::number_at(json, "tablePercent", state.tablePercent), 0, 99);
    state.detailTab = clampedToInt(base::number_at(json, "detailTab"), 0);

    // The pages of this start were in log order, and their cursors have no time.
    if (base::text_at(json, "scan.start") == "newest") state.paging = {.topicId = state.paging.topicId};

    if (const std::int64_t offset = base::number_at(json, "selection.offset", -1); offset >= 0)
        state.selection = {clampedToInt(base::number_at(json, "selection.partition"), 0), offset};
    return state;
}

RecordsViewState withoutRecordContent(RecordsViewState state) {
    // The pages of a search are not those of the whole topic.
    if (state.scan.key || !state.scan.filter.isEmpty()) state.paging = {.topicId = state.paging.topicId};

    state.scan.filter.clear();
    state.scan.key.reset();
    return state;
}

} // namespace ui
