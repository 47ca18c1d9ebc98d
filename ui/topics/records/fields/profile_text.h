#pragma once
// Display text for fields, their values and the coverage of a profile. UI thread.

#include "ui/topics/records/fields/profile_reader.h"

namespace ui {

/// "customer.country" for $.customer.country, and the translated name of a time step.
QString fieldTitle(std::string_view path);
/// "Sum of total".
QString measureTitle(const profile::Measure& measure);
/// A value on one line. An empty text is shown as "".
QString valueText(profile::TypedText value);
/// A figure of a summary or a range, with its digits grouped.
QString groupedNumber(std::string_view number);
/// A share that is rounded to 100 % only if it is all.
QString shareText(std::int64_t part, std::int64_t whole);
/// A time in a list or on an axis, as precise as `stepMs` requires: "3 May", "3 May 18:00".
QString steppedTime(qint64 timeMs, qint64 stepMs, bool utc);

/// What stands beside a field's name: its first mark, or its type and a telling figure.
QString fieldNote(const profile::Field& field, std::int64_t matches, bool utc);
/// What a mark has found.
QString markText(const profile::Mark& mark, bool utc);
/// The figures of an open field, one for each line.
QStringList fieldFacts(const profile::Field& field, std::int64_t matches);
/// Explains the estimates of a field. It is empty if there are none.
QString estimateHelp(const profile::Field& field);

/// "about 2.5 M records (548 MiB)".
QString topicSizeText(const api::ProfileResponse::Coverage& coverage);
/// Follows the number of matches: "of 300 456 records match", and what else the figures cover.
QString coverageText(const ProfileReader::Progress& progress, bool isFiltered, bool utc);

} // namespace ui
