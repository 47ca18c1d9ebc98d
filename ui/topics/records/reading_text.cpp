#include "ui/topics/records/reading_text.h"

#include "serde/filter_hint.h"
#include "ui/core/style/format.h"
#include "ui/topics/records/format_text.h"
#include "ui/topics/records/record_reader.h"
#include "ui/topics/records/records_model.h"

#include <QCoreApplication>
#include <algorithm>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

struct ReadingText {
    Q_DECLARE_TR_FUNCTIONS(ui::ReadingText)
};

QString scannedCountText(const api::RecordsResponse& response) {
    // `total` estimates the scan's work. In a result, it would be taken for the size of the topic.
    const bool showsTotal = !response.finished && response.scanned < response.total;
    const QString scanned = format::number(response.scanned);
    if (!showsTotal) return ReadingText::tr("scanned %1").arg(scanned);
    return ReadingText::tr("scanned %1 of %2").arg(scanned, format::number(response.total));
}

} // namespace

QString filterSyntaxHint(const std::string& search) {
    const auto filter = serde::suggest_filter(search);
    return filter ? ReadingText::tr("To filter by field, write a filter such as %1").arg(qt(*filter))
                  : QString();
}

QString readingProblemText(const RecordReader& reader, const RecordsModel& model) {
    const RecordReader::Progress& progress = reader.progress();

    QStringList problems{reader.unavailableReason(), progress.failure};
    problems << progress.omissions();
    if (reader.lacksSchema()) {
        problems << ReadingText::tr("Some values are shown as hex because their schema is not available. "
                                    "Check the schema registry, and read again.");
    }
    if (model.dropped() > 0 && !progress.isFollowing && reader.tailState() == TailState::off) {
        problems
            << ReadingText::tr(
                   "This page is too large to show all of its records. Choose a page size of %1 or less.")
                   .arg(model.rowCount());
    }

    problems.removeAll(QString());
    return problems.join(u' ');
}

QString readingStatusText(const RecordReader& reader, const RecordsModel& model, bool isEdited, bool utc) {
    const RecordReader::Progress& progress = reader.progress();
    const api::RecordsResponse& response = progress.response;
    if (progress.startedMs == 0) return {};

    // The most important parts come first, because a narrow tab cuts the line.
    QStringList parts;
    if (isEdited || !reader.unavailableReason().isEmpty()) parts << ReadingText::tr("previous result");
    if (const int offline = reader.offlinePartitions(); offline > 0 && reader.tailState() == TailState::live)
        parts << ReadingText::tr("waiting for %n offline partition(s)", nullptr, offline);
    else if (!response.waiting.empty() && reader.isScanning() && reader.tailState() != TailState::paused)
        parts << ReadingText::tr("waiting for the cluster: %1").arg(qt(response.waiting));
    else if (reader.tailState() == TailState::live)
        parts << (reader.isScanning() ? ReadingText::tr("live") : ReadingText::tr("waiting to reconnect"));
    else if (reader.tailState() == TailState::paused)
        parts << ReadingText::tr("paused: nothing is read until you resume");
    else if (progress.isFollowing)
        parts << ReadingText::tr("stopped");
    else if (response.cancelled || !progress.failure.isEmpty())
        parts << ReadingText::tr("stopped before the end: there may be more");

    if (response.blocked_offsets > 0) {
        parts << ReadingText::tr("an open transaction hides up to %1 record(s)", nullptr,
                                 format::plural(response.blocked_offsets))
                     .arg(format::number(response.blocked_offsets));
    }

    if (progress.isFollowing) {
        parts << ReadingText::tr("%1 new record(s)", nullptr, format::plural(response.matched))
                     .arg(format::number(response.matched));
        if (model.dropped() > 0)
            parts << ReadingText::tr("the last %1 are kept").arg(format::number(model.rowCount()));
    }

    if (!progress.isFollowing || reader.isFiltered()) parts << scannedCountText(response);
    if (reader.request().mark_aborted) parts << u"read_uncommitted"_s;
    if (!reader.isScanning() && !progress.isFollowing) {
        parts << ReadingText::tr("as of %1")
                     .arg(format::clockTime(progress.startedMs, utc).section(u'.', 0, 0));
    }
    if (response.bytes_read > 0) {
        parts << ReadingText::tr("%1 read in %2")
                     .arg(format::bytes(response.bytes_read),
                          format::durationMs(std::max<qint64>(1, progress.elapsedMs)));
    }
    return parts.join(u" · "_s);
}

QString outdatedText(const RecordReader& reader) {
    if (reader.tailState() != TailState::off) return {};
    if (reader.progress().isFollowing) return ReadingText::tr("Live tail ended: read again");

    if (const qint64 count = reader.newRecords(); count > 0)
        return ReadingText::tr("%1 new record(s)", nullptr, format::plural(count)).arg(format::number(count));
    return reader.wereRecordsDeleted() ? ReadingText::tr("Records were deleted: read again") : QString();
}

NoRecordsText noRecordsText(const RecordReader& reader, const QString& filter) {
    const RecordReader::Progress& progress = reader.progress();
    const api::RecordsResponse& response = progress.response;

    if (const QString reason = reader.unavailableReason(); !reason.isEmpty())
        return {u"info"_s, ReadingText::tr("No records to show"), reason};
    if (!progress.rejection.isEmpty())
        return {u"warning"_s, ReadingText::tr("Nothing was read"), progress.rejection};
    if (!progress.failure.isEmpty())
        return {u"warning"_s, ReadingText::tr("The records could not be read"), progress.failure};

    if (reader.isScanning() && !progress.isFollowing)
        return {u"search"_s, ReadingText::tr("Reading…"), scannedCountText(response)};
    // A short table shows only the title, so that must not claim that nothing matches.
    if (response.undecodable > 0) {
        return {u"warning"_s, ReadingText::tr("Some records could not be searched"),
                undecodableText(response)};
    }
    if (response.blocked_offsets > 0) {
        return {
            u"info"_s, ReadingText::tr("A transaction is open"),
            ReadingText::tr("Records from its start on appear when it ends. To see them now, choose View > "
                            "All records.")};
    }
    if (response.mismatch) {
        return {u"warning"_s, ReadingText::tr("This filter cannot match"),
                problemMessage(*response.mismatch)};
    }
    if (const QString hint = filterSyntaxHint(reader.request().contains);
        !hint.isEmpty() && !response.cancelled) {
        return {u"search"_s, ReadingText::tr("No record contains this text"), hint};
    }
    if (reader.tailState() != TailState::off) {
        return {u"play"_s, ReadingText::tr("Waiting for records"),
                ReadingText::tr("They appear here as they arrive."), true};
    }
    if (response.cancelled) {
        return {u"stop"_s, ReadingText::tr("No records to show"),
                ReadingText::tr("Reading was stopped. Read again to continue.")};
    }

    if (reader.isFiltered()) {
        const QString counts =
            ReadingText::tr("0 matches in %1 scanned record(s).", nullptr, format::plural(response.scanned))
                .arg(format::number(response.scanned));
        return {u"search"_s, ReadingText::tr("No record matches %1").arg(filter), counts};
    }
    if (reader.snapshot().records > 0) {
        return {u"document"_s, ReadingText::tr("No records here"),
                ReadingText::tr("The topic has records, but none at this position with these options.")};
    }

    if (std::ranges::any_of(response.ends, [](const api::RecordPosition& end) { return end.offset > 0; })) {
        return {u"document"_s, ReadingText::tr("No records are left"),
                ReadingText::tr("All records were deleted, by retention or manually."), true};
    }
    return {u"document"_s, ReadingText::tr("No records here yet"),
            ReadingText::tr("Produce one here, or connect a producer to the cluster."), true};
}

QString outOfViewReason(const RecordReader& reader, int partition) {
    const std::vector<std::int32_t>& partitions = reader.request().partitions;

    if (!reader.progress().rejection.isEmpty()) return reader.progress().rejection;
    if (!partitions.empty() && std::ranges::count(partitions, partition) == 0)
        return ReadingText::tr("Its partition is not selected.");
    if (reader.tailState() == TailState::paused) return ReadingText::tr("The live tail is paused.");
    return reader.showsEndOfLog() ? QString() : ReadingText::tr("It is not on this page.");
}

QString notFoundReason(const RecordReader& reader) {
    if (!reader.progress().failure.isEmpty())
        return ReadingText::tr("It could not be read back: %1").arg(reader.progress().failure);
    if (reader.isFiltered()) return ReadingText::tr("It is not among the matches of the filter.");
    if (reader.request().until_ms) return ReadingText::tr("The table has an end time.");
    return ReadingText::tr("It is not on this page, or it is not committed yet.");
}

} // namespace ui
