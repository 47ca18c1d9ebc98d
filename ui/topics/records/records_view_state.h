#pragma once
// Everything that a RecordsTab needs to come back as it was. Plain values and pure functions; any thread.

#include "api/commands/record_commands.h"
#include "base/json/members.h"
#include "base/uuid.h"
#include "profile/profile.h"

#include <QMap>
#include <QStringList>
#include <set>

namespace ui {

/// The fields of the scan bar.
struct ScanInput {
    enum Start { newest, oldest, oldestByTime, fromOffset, fromTime };
    static constexpr int defaultPageSize = 500, maxPageSize = 100'000;

    Start start = newest;
    QString offset, startTime, endTime; ///< Texts, because they may be invalid.
    int pageSize = defaultPageSize;
    std::set<std::int32_t> partitions; ///< Empty means all.
    QString filter;
    std::optional<std::vector<base::Byte>> key; ///< Only records with exactly this key.
    bool latestPerKey = false;
    bool operator==(const ScanInput&) const = default;
};

/// Options for transactions and batches.
struct RecordReadOptions {
    bool control = false;     ///< Show control records.
    bool markAborted = false; ///< Include aborted and open transactions, and mark them.
    bool batches = false;     ///< Draw lines between batches.
    bool operator==(const RecordReadOptions&) const = default;
};

/// The choices of the View menu.
struct RecordDisplay {
    QString keyFormat, valueFormat; ///< As for serde::Decoder::from_spec().
    QStringList columns;            ///< The added columns, as for serde::RecordColumn::parse().
    RecordReadOptions readOptions;
    bool utc = false;
    bool operator==(const RecordDisplay&) const = default;
};

/// What the user has changed about the columns, by RecordsModel::columnName(). The rest is automatic.
struct RecordColumnLayout {
    QStringList order;
    QMap<QString, int> widths; ///< In pixels.
    QMap<QString, bool> visibility;
    QString sortedBy; ///< Empty for the order of the scan.
    bool isDescending = false;
    bool operator==(const RecordColumnLayout&) const = default;
};

/// Identifies a record within its topic.
struct RecordAddress {
    std::int32_t partition = 0;
    std::int64_t offset = 0;
    bool operator==(const RecordAddress&) const = default;
};

/// Which page of a scan is shown.
struct ScanPaging {
    using Cursor = std::vector<api::RecordPosition>;

    std::optional<base::TopicId> topicId; ///< The topic in which the offsets are valid.
    std::vector<Cursor> starts;           ///< Of each page from the second to the current one.
    Cursor firstEnds;                     ///< With `starts`: the end offsets that the first page saw.
    bool operator==(const ScanPaging&) const = default;
};

/// What the user has chosen in the TopicOverview.
struct OverviewState {
    std::string splitBy; ///< The field that colors the histogram, if any.
    profile::SummaryQuery summary{.by = {"hour"}};
    bool showsSummary = false;
    bool operator==(const OverviewState&) const = default;
};

enum class TailState { off, live, paused };

struct RecordsViewState {
    ScanInput scan;
    RecordDisplay display;
    RecordColumnLayout layout;
    ScanPaging paging;
    OverviewState overview;
    std::optional<RecordAddress> selection;
    TailState tail = TailState::off;
    bool isProducing = false; ///< Whether the Produce panel is open.
    int tablePercent = 0;     ///< The table's share of the splitter, or 0 until the user moves it.
    int detailTab = 0;        ///< The index of the detail's current tab.
    bool operator==(const RecordsViewState&) const = default;
};

base::JsonObject toJson(const RecordsViewState& state);
/// A member that is missing or invalid gets its default.
RecordsViewState recordsViewStateFromJson(const base::JsonObject& json);
/// Removes the filter and the key, which may quote records.
RecordsViewState withoutRecordContent(RecordsViewState state);

} // namespace ui
