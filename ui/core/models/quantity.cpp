#include "ui/core/models/quantity.h"

#include "base/quantity.h"

#include <QCoreApplication>
#include <QRegularExpression>
#include <cmath>
#include <limits>
#include <span>

namespace ui {
namespace {

struct Unit {
    const char* written; ///< The displayed spelling, before translation.
    qint64 factor;
};

constexpr Unit durations[] = {
    {"ms", 1},
    {"s", 1000},
    {QT_TRANSLATE_NOOP("Quantity", "min"), 60'000},
    {QT_TRANSLATE_NOOP("Quantity", "h"), 3'600'000},
    {QT_TRANSLATE_NOOP("Quantity", "days"), 86'400'000},
    {QT_TRANSLATE_NOOP("Quantity", "weeks"), 604'800'000},
};
constexpr const char* one_day = QT_TRANSLATE_NOOP("Quantity", "day");
constexpr Unit sizes[] = {
    {"B", 1}, {"KiB", 1LL << 10}, {"MiB", 1LL << 20}, {"GiB", 1LL << 30}, {"TiB", 1LL << 40},
};
// Traffic is counted in powers of ten.
constexpr Unit rates[] = {
    {"B/s", 1},
    {"kB/s", 1000},
    {"MB/s", 1'000'000},
    {"GB/s", 1'000'000'000},
};

std::span<const Unit> unitsOf(Quantity kind) {
    switch (kind) {
    case Quantity::duration:
        return durations;
    case Quantity::bytes:
        return sizes;
    case Quantity::byteRate:
        return rates;
    case Quantity::number:
        break;
    }
    return {};
}

QString translatedUnit(const char* word) {
    return QCoreApplication::translate("Quantity", word);
}

/// Replaces a translated unit with its English spelling.
QString englishUnit(const QString& typed) {
    for (const Unit& unit : durations) {
        if (translatedUnit(unit.written).toLower() == typed.toLower())
            return QString::fromLatin1(unit.written);
    }
    return typed;
}

} // namespace

std::optional<qint64> parseQuantity(Quantity kind, const QString& text) {
    const QString plain = text.simplified();
    if (kind != Quantity::number && (plain.compare(QLatin1String("unlimited"), Qt::CaseInsensitive) == 0 ||
                                     plain.compare(unlimitedText(), Qt::CaseInsensitive) == 0))
        return -1;

    // The window groups digits with spaces.
    const QString compact = QString(plain).remove(u' ');
    bool isNumber = false;
    if (const qint64 number = compact.toLongLong(&isNumber); isNumber) return number;

    static const QRegularExpression letter(QStringLiteral("\\p{L}"));
    const qsizetype unit = compact.indexOf(letter);
    if (unit < 0 || kind == Quantity::number) return std::nullopt;

    const std::string english = (compact.left(unit) + englishUnit(compact.mid(unit))).toStdString();
    const auto value =
        kind == Quantity::duration ? base::parse_duration_ms(english) : base::parse_bytes(english);
    return value ? std::optional<qint64>(std::llround(*value)) : std::nullopt;
}

QString quantityText(Quantity kind, qint64 value) {
    if (kind == Quantity::number) return QString::number(value);
    if (value < 0) return unlimitedText();

    if (value > qint64{1} << 53) return QString::number(value); // With a unit, it would be parsed inexactly.

    const bool time = kind == Quantity::duration;
    const std::span<const Unit> units = unitsOf(kind);

    // Use the largest unit that is exact. Weeks are parsed but not displayed, because "14 days" is clearer.
    const Unit* best = &units[0];
    for (std::size_t i = 1; i < units.size() - (time ? 1 : 0); ++i) {
        const qint64 divisor = !time || i >= 3 ? 2 : 1; // Allow values such as 1.5 for hours, days and sizes.
        if (value >= units[i].factor && value % (units[i].factor / divisor) == 0) best = &units[i];
    }

    const qint64 whole = value / best->factor;
    const bool half = value % best->factor != 0;
    const bool oneDay = time && whole == 1 && !half && best == &durations[4];
    return QString::number(whole) + (half ? QStringLiteral(".5 ") : QStringLiteral(" ")) +
           translatedUnit(oneDay ? one_day : best->written);
}

QString unlimitedText() {
    return QCoreApplication::translate("Quantity", "unlimited");
}

} // namespace ui
