#include "support/printing.h"

#include <boost/core/demangle.hpp>

#include <QLocale>

#include <memory>

namespace support::printing {

std::string of_text(std::string_view text) {
    std::string quoted = "\"";
    for (const char character : text) {
        if (character == '\n') {
            quoted += "\\n";
        } else if (static_cast<unsigned char>(character) < ' ') {
            quoted += "\\x" + QByteArray(1, character).toHex().toStdString();
        } else {
            quoted += character;
        }
    }

    return quoted + '"';
}

std::string of_number(double number) {
    return QByteArray::number(number, 'g', QLocale::FloatingPointShortest).toStdString();
}

std::string of_address(const volatile void* address) {
    if (!address) return "nullptr";
    return "0x" + QByteArray::number(reinterpret_cast<quintptr>(address), 16).toStdString();
}

std::string of_seconds(double seconds) {
    return of_number(seconds) + " s";
}

std::string of_error_code(kafka::ErrorCode code) {
    return std::string(kafka::name(code));
}

std::string of_type(const std::type_info& type) {
    return "<" + boost::core::demangle(type.name()) + ">";
}

std::string of_qt_text(char* text, const std::type_info& type) {
    const std::unique_ptr<char[]> owned(text);
    return owned ? owned.get() : of_type(type);
}

std::string of_enumerator(std::string_view signature, long long value) {
    // The signature ends in "{Color::red, Color::green, (Color)2}]". Clang writes angle brackets.
    signature.remove_suffix(2);
    const QByteArray arguments = QByteArrayView(signature).toByteArray();
    const QByteArray argument = arguments.split(',').value(value);

    const QByteArray name = argument.mid(argument.lastIndexOf(':') + 1);
    const bool is_named = argument.contains(':') && !name.contains(')');
    return is_named ? name.toStdString() : std::to_string(value);
}

} // namespace support::printing
