#include "ui/core/models/translated.h"

#include <QCoreApplication>

namespace ui {

QString translated(const api::Text& text) {
    const auto lookUp = [](const std::string& source, int count) {
        return QCoreApplication::translate(api::translation_context, source.c_str(), nullptr, count)
            .toStdString();
    };
    return QString::fromStdString(text.translated(lookUp));
}

} // namespace ui
