#pragma once
// A setting whose value is an enumerator, which QSettings stores by name. UI thread.

#include <QSettings>
#include <algorithm>
#include <array>

namespace ui {

template <class Enum, std::size_t Size>
struct EnumSetting {
    struct Choice {
        const char* name;
        Enum value;
    };

    const char* key;
    /// The first is the default. Add new ones at the end, because a stored number is a position in this list.
    std::array<Choice, Size> choices;

    Enum get() const {
        const QString stored = QSettings().value(QLatin1StringView(key)).toString();
        for (std::size_t position = 0; position < Size; ++position) {
            if (stored == QLatin1StringView(choices[position].name) || stored == QString::number(position))
                return choices[position].value;
        }
        return choices.front().value;
    }

    void set(Enum value) const {
        const auto choice = std::ranges::find(choices, value, &Choice::value);
        if (choice != choices.end())
            QSettings().setValue(QLatin1StringView(key), QLatin1StringView(choice->name));
    }
};

} // namespace ui
