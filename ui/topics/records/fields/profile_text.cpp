#include "ui/topics/records/fields/profile_text.h"

#include "ui/core/bridge/clock.h"
#include "ui/core/models/record_text.h"
#include "ui/core/style/format.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QLocale>
#include <QTimeZone>
#include <numeric>
#include <ranges>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

struct ProfileText {
    Q_DECLARE_TR_FUNCTIONS(ui::ProfileText)
};

/// Times of today are told apart by the minute, and others by the day.
QString markTime(qint64 timeMs, bool utc) {
    if (timeMs < 0) return format::none;
    const bool isToday = format::sameDay(timeMs, wallMs(), utc);
    return isToday ? format::clockTime(timeMs, utc).left(5) : steppedTime(timeMs, profile::day_ms, utc);
}

QString markNote(const profile::Field& field, const profile::Mark& mark, bool utc) {
    const auto isData = [](const profile::TypeCount& it) {
        return it.type != serde::ValueType::null && it.type != serde::ValueType::undecodable;
    };

    switch (mark.kind) {
    case profile::Mark::Kind::mixed_types:
        return ProfileText::tr("%1 types since %2")
            .arg(std::ranges::count_if(field.types, isData))
            .arg(markTime(mark.time_ms, utc));
    case profile::Mark::Kind::appeared:
        return ProfileText::tr("since %1").arg(markTime(mark.time_ms, utc));
    case profile::Mark::Kind::disappeared:
        return ProfileText::tr("until %1").arg(markTime(mark.time_ms, utc));
    default:
        return ProfileText::tr("%1 repeated")
            .arg(format::number(mark.count) + (field.count_error > 0 ? "+"_L1 : ""_L1));
    }
}

QString distinctText(const profile::Field& field) {
    const QString number = field.count_error > 0
                               ? u'≈' + format::shortNumber(static_cast<double>(field.distinct))
                               : format::number(field.distinct);
    return ProfileText::tr("%1 value(s)", nullptr, format::plural(field.distinct)).arg(number);
}

} // namespace

QString fieldTitle(std::string_view path) {
    if (const auto step = base::parse_enum<qsizetype>(profile::time_steps, path)) {
        return QStringList{
            ProfileText::tr("Second"), ProfileText::tr("Minute"), ProfileText::tr("Hour"),
            ProfileText::tr("Day"),    ProfileText::tr("Week"),   ProfileText::tr("Month")}[*step];
    }

    // A member must not look like the record's own key or size.
    const std::string_view member = path.starts_with("$.") ? path.substr(2) : path;
    const std::string_view root = member.substr(0, member.find_first_of(".["));
    const bool isAmbiguous =
        std::ranges::contains(std::array{"key", "value", "headers", "partition", "size"}, root);
    return path == "$" ? u"value"_s : cellText(base::as_bytes(isAmbiguous ? path : member));
}

QString measureTitle(const profile::Measure& measure) {
    const QStringList titles{ProfileText::tr("Distinct %1"), ProfileText::tr("Sum of %1"),
                             ProfileText::tr("Minimum of %1"), ProfileText::tr("Mean of %1"),
                             ProfileText::tr("Maximum of %1")};
    return titles[static_cast<qsizetype>(measure.kind)].arg(fieldTitle(measure.field));
}

QString valueText(profile::TypedText value) {
    if (value.type == serde::ValueType::null) return u"null"_s;
    return value.text.empty() ? u"\"\""_s : cellText(base::as_bytes(value.text), profile::max_value_bytes);
}

QString groupedNumber(std::string_view number) {
    QString text = qt(number);
    const qsizetype start = text.startsWith(u'-') ? 1 : 0;
    for (auto at = static_cast<qsizetype>(std::min(number.find_first_of(".e"), number.size())) - 3;
         at > start; at -= 3)
        text.insert(at, format::thinSpace);
    return text;
}

QString shareText(std::int64_t part, std::int64_t whole) {
    constexpr double almostAll = 0.995;
    const double share = static_cast<double>(part) / static_cast<double>(std::max<std::int64_t>(1, whole));
    return part < whole && share >= almostAll ? u"> "_s + format::percent(0.99) : format::percent(share);
}

QString steppedTime(qint64 timeMs, qint64 stepMs, bool utc) {
    const QDateTime local = QDateTime::fromMSecsSinceEpoch(timeMs);
    const QDateTime time = utc ? local.toUTC() : local;
    const bool isThisYear = time.date().year() == QDateTime::fromMSecsSinceEpoch(wallMs()).date().year();

    QString pattern = isThisYear ? u"d MMM"_s : u"d MMM yyyy"_s;
    if (stepMs < profile::day_ms) pattern += " HH:mm"_L1;
    if (stepMs < profile::minute_ms) pattern += ":ss"_L1;
    if (stepMs < profile::second_ms) pattern += ".zzz"_L1;
    return QLocale().toString(time, pattern);
}

QString fieldNote(const profile::Field& field, std::int64_t matches, bool utc) {
    if (!field.marks.empty()) return markNote(field, field.marks.front(), utc);

    const auto isNull = [](const profile::TypeCount& it) { return it.type == serde::ValueType::null; };
    const auto nulls = std::ranges::find_if(field.types, isNull);
    const auto data = std::ranges::find_if_not(field.types, isNull);
    const QString type =
        field.is_time ? u"time"_s : qt(name((data == field.types.end() ? nulls : data)->type));

    constexpr std::int64_t fewValues = 100;
    if (field.records < matches)
        return ProfileText::tr("%1 · in %2").arg(type, shareText(field.records, matches));
    if (nulls != field.types.end() && data != field.types.end())
        return ProfileText::tr("%1 or null").arg(type);
    return field.distinct > 0 && field.distinct < fewValues ? type + u" · "_s + distinctText(field) : type;
}

QString markText(const profile::Mark& mark, bool utc) {
    const QString time =
        mark.time_ms < 0 ? QString(format::none) : steppedTime(mark.time_ms, profile::second_ms, utc);
    switch (mark.kind) {
    case profile::Mark::Kind::mixed_types:
        return ProfileText::tr("First %1: %2").arg(qt(name(mark.type)), time);
    case profile::Mark::Kind::appeared:
        return ProfileText::tr("First seen %1").arg(time);
    case profile::Mark::Kind::disappeared:
        return ProfileText::tr("Last seen %1").arg(time);
    default:
        return ProfileText::tr("%1 value(s) in several records", nullptr, format::plural(mark.count))
            .arg(format::number(mark.count));
    }
}

QStringList fieldFacts(const profile::Field& field, std::int64_t matches) {
    QString presence = ProfileText::tr("In %1 of the records").arg(shareText(field.records, matches));
    if (field.distinct > 0) presence += u" · "_s + distinctText(field);

    QStringList facts{presence};
    if (!field.numbers || field.distinct < 2) return facts;

    facts << ProfileText::tr("From %1 to %2")
                 .arg(groupedNumber(field.numbers->min), groupedNumber(field.numbers->max));
    QStringList percentiles;
    for (const auto& [percent, value] : std::views::zip(profile::percentiles, field.numbers->percentiles)) {
        const QString sign = field.numbers->are_percentiles_exact ? QString() : u"≈"_s;
        percentiles << u"p%1 %2"_s.arg(percent).arg(sign + groupedNumber(value));
    }
    return facts << percentiles.join(u" · "_s);
}

QString estimateHelp(const profile::Field& field) {
    QStringList lines;
    if (field.count_error > 0) {
        lines << ProfileText::tr(
                     "There are too many values to count exactly. Their number is within %1 %, each count "
                     "is too low by at most %2, and repeats can be missed.")
                     .arg(profile::distinct_error_percent)
                     .arg(format::number(field.count_error));
    }
    if (field.numbers && !field.numbers->are_percentiles_exact)
        lines << ProfileText::tr("The percentiles are estimates, and within one percentile.");
    return lines.join(u'\n');
}

QString topicSizeText(const api::ProfileResponse::Coverage& coverage) {
    return ProfileText::tr("about %1 record(s) (%2)", nullptr, format::plural(coverage.records))
        .arg(format::shortNumber(static_cast<double>(coverage.records)), format::bytes(coverage.bytes));
}

QString coverageText(const ProfileReader::Progress& progress, bool isFiltered, bool utc) {
    const profile::Result& result = *progress.result;
    QStringList parts{isFiltered
                          ? ProfileText::tr("of %1 record(s) match", nullptr, format::plural(result.records))
                                .arg(format::number(result.records))
                          : ProfileText::tr("record(s)", nullptr, format::plural(result.records))};

    const qint64 planned = progress.coverage.records - progress.coverage.unsampled;
    const QString share = shareText(std::min(planned - 1, planned - progress.coverage.unread), planned);
    if (progress.isReading)
        parts << ProfileText::tr("so far, %1 read").arg(share);
    else if (!progress.isComplete)
        parts << ProfileText::tr("incomplete: reading has stopped");

    if (progress.isSample())
        parts << ProfileText::tr("sampled from %1").arg(topicSizeText(progress.coverage));
    if ((progress.isSample() || !progress.isComplete) && result.first_ms >= 0) {
        parts << ProfileText::tr("%1 to %2")
                     .arg(steppedTime(result.first_ms, profile::minute_ms, utc),
                          steppedTime(result.last_ms, profile::minute_ms, utc));
    }

    const std::vector<std::int64_t>& bars = result.histogram.counts;
    if (const qint64 untimed = result.matches - std::reduce(bars.begin(), bars.end()); untimed > 0)
        parts << ProfileText::tr("%1 without a timestamp").arg(format::number(untimed));
    return parts.join(u" · "_s);
}

} // namespace ui
