#include "ui/core/models/quantity.h"

#include <QCoreApplication>
#include <QRegularExpression>
#include <cmath>
#include <limits>
#include <span>

namespace ui {
namespace {

struct Unit {
    const char* written; ///< The displayed spelling, before translation.
    const char* names;   ///< Other accepted spellings, in lower case and separated by spaces.
    qint64 factor;
};

constexpr Unit durations[] = {
    {"ms", "millisecond milliseconds", 1},
    {"s", "sec second seconds", 1000},
    {QT_TRANSLATE_NOOP("Quantity", "min"), "m minute minutes", 60'000},
    {QT_TRANSLATE_NOOP("Quantity", "h"), "hour hours", 3'600'000},
    {QT_TRANSLATE_NOOP("Quantity", "days"), "d day", 86'400'000},
    {QT_TRANSLATE_NOOP("Quantity", "weeks"), "w week", 604'800'000},
};
constexpr const char* one_day = QT_TRANSLATE_NOOP("Quantity", "day");
// Sizes are powers of two, even when the user types GB.
constexpr Unit sizes[] = {
    {"B", "byte bytes", 1},         {"KiB", "kb kib k", 1LL << 10}, {"MiB", "mb mib m", 1LL << 20},
    {"GiB", "gb gib g", 1LL << 30}, {"TiB", "tb tib t", 1LL << 40},
};
// Traffic is counted in powers of ten.
constexpr Unit rates[] = {
    {"B/s", "b", 1},
    {"kB/s", "kb k", 1000},
    {"MB/s", "mb m", 1'000'000},
    {"GB/s", "gb g", 1'000'000'000},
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

const Unit* findUnitByName(Quantity kind, const QString& typed) {
    const QString name = typed.toLower();
    for (const Unit& unit : unitsOf(kind)) {
        const bool written =
            translatedUnit(unit.written).toLower() == name || QString::fromLatin1(unit.written).toLower() == name;
        if (written || QString::fromLatin1(unit.names).split(QLatin1Char(' ')).contains(name)) return &unit;
    }
    return nullptr;
}

} // namespace

std::optional<qint64> parseQuantity(Quantity kind, const QString& text) {
    const QString plain = text.simplified();
    if (kind != Quantity::number && (plain.compare(QLatin1String("unlimited"), Qt::CaseInsensitive) == 0 ||
                                     plain.compare(unlimitedText(), Qt::CaseInsensitive) == 0))
        return -1;

    static const QRegularExpression form(QStringLiteral("^(-?[0-9][0-9 ]*)(?:[.]([0-9]+))? *([\\p{L}/]*)$"));
    const auto match = form.match(plain);
    if (!match.hasMatch()) return std::nullopt;

    QString whole = match.captured(1);
    whole.remove(QLatin1Char(' '));
    bool ok = false;
    const qint64 number = whole.toLongLong(&ok);
    if (!ok) return std::nullopt;

    const QString fraction = match.captured(2);
    const QString name = match.captured(3);
    if (name.isEmpty()) return fraction.isEmpty() ? std::optional(number) : std::nullopt;

    const Unit* unit = kind == Quantity::number ? nullptr : findUnitByName(kind, name);
    if (!unit || number < 0 || number > std::numeric_limits<qint64>::max() / unit->factor - 1)
        return std::nullopt;

    const double part = fraction.isEmpty() ? 0.0 : (QStringLiteral("0.") + fraction).toDouble();
    return number * unit->factor + std::llround(part * static_cast<double>(unit->factor));
}

QString quantityText(Quantity kind, qint64 value) {
    if (kind == Quantity::number) return QString::number(value);
    if (value < 0) return unlimitedText();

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
