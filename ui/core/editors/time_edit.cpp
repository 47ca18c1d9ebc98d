#include "ui/core/editors/time_edit.h"

#include "ui/core/bridge/clock.h"
#include "ui/core/style/theme.h"

#include <QRegularExpression>
#include <QTimeZone>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

/// Parses a time zone suffix such as "Z", "UTC" or "+02:00".
std::optional<QTimeZone> zoneOf(const QString& text) {
    if (text == "Z"_L1 || text == "UTC"_L1) return QTimeZone::utc();
    const int hours = text.mid(1, 2).toInt(), minutes = text.right(2).toInt();
    const int seconds = (hours * 60 + minutes) * 60;
    const QTimeZone zone(text.startsWith(u'-') ? -seconds : seconds);
    if (!zone.isValid()) return std::nullopt;
    return zone;
}

} // namespace

TimeEdit::TimeEdit(QWidget* parent) : QLineEdit(parent) {
    setPlaceholderText(u"2026-11-21 10:42:18.930"_s);
    setToolTip(help());
    connect(this, &QLineEdit::textChanged, this, &TimeEdit::updateValidity);
}

QString TimeEdit::help() {
    return tr("A time such as 2026-11-21 10:42:18.930, 10:42, 2026-11-21T08:42Z, or milliseconds since 1970");
}

std::optional<qint64> TimeEdit::parse(const QString& typed, const QDateTime& now) {
    static const QRegularExpression number(u"^\\d{5,18}$"_s);
    static const QRegularExpression form(
        u"^(?:(\\d{4})-(\\d{1,2})-(\\d{1,2}))?(?:(?:^|[ T])(\\d{1,2}):(\\d{2})"
        "(?::(\\d{2})(?:[.,](\\d{1,3}))?)?)? ?(Z|UTC|[+-]\\d{2}:?\\d{2})?$"_s);

    const QString text = typed.simplified();
    if (number.match(text).hasMatch()) return text.toLongLong();

    const QRegularExpressionMatch match = form.match(text);
    const bool dated = !match.captured(1).isEmpty(), timed = !match.captured(4).isEmpty();
    if (!match.hasMatch() || (!dated && !timed)) return std::nullopt;

    const auto zone = match.captured(8).isEmpty() ? now.timeZone() : zoneOf(match.captured(8));
    if (!zone) return std::nullopt;

    const auto part = [&](int index) { return match.captured(index).toInt(); };
    const QDate day = dated ? QDate(part(1), part(2), part(3)) : now.toTimeZone(*zone).date();
    const QTime time =
        timed ? QTime(part(4), part(5), part(6), match.captured(7).leftJustified(3, u'0').toInt())
              : QTime(0, 0);
    if (!day.isValid() || !time.isValid()) return std::nullopt;
    return QDateTime(day, time, *zone).toMSecsSinceEpoch();
}

std::optional<qint64> TimeEdit::timeMs() const {
    return parse(text(), QDateTime::fromMSecsSinceEpoch(wallMs(), zone_));
}

void TimeEdit::setTimeMs(qint64 timeMs) {
    const QDateTime time = QDateTime::fromMSecsSinceEpoch(timeMs, zone_);
    setText(time.toString(timeMs % 1000 == 0 ? u"yyyy-MM-dd HH:mm:ss"_s : u"yyyy-MM-dd HH:mm:ss.zzz"_s));
    setCursorPosition(0);
}

void TimeEdit::setUtc(bool utc) {
    const std::optional<qint64> time = timeMs();
    zone_ = utc ? Qt::UTC : Qt::LocalTime;
    if (time) setTimeMs(*time);
}

void TimeEdit::updateValidity() {
    style::setStyleProperty(this, "invalid", !text().isEmpty() && !timeMs());
}

} // namespace ui
