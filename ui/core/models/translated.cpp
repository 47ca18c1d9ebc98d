#include "ui/core/models/translated.h"

#include "ui/core/bridge/internal_items.h"
#include "ui/core/style/format.h"

#include <QCoreApplication>

namespace ui {

namespace {

QString formattedValue(api::Text::Kind kind, const std::string& digits) {
    const qint64 value = qt(digits).toLongLong();
    switch (kind) {
    case api::Text::Kind::number:
        return format::number(value);
    case api::Text::Kind::bytes:
        return format::bytes(value);
    case api::Text::Kind::duration:
        return format::durationMs(value);
    case api::Text::Kind::time:
        return format::dateTime(value).section(u':', 0, 1);
    default:
        return readableName(digits);
    }
}

} // namespace

QString translated(const api::Text& text) {
    const auto lookUp = [](const std::string& source, int count) {
        return QCoreApplication::translate(api::translation_context, source.c_str(), nullptr, count)
            .toStdString();
    };
    const auto formatValue = [](api::Text::Kind kind, const std::string& value) {
        return formattedValue(kind, value).toStdString();
    };
    return qt(text.translated(lookUp, formatValue));
}

} // namespace ui
