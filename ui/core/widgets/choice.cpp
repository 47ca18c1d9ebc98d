#include "ui/core/widgets/choice.h"

namespace ui {

Choice::Choice(const QString& name, const Items& items, QWidget* parent) : QComboBox(parent) {
    setAccessibleName(name);
    setToolTip(name);
    setSizeAdjustPolicy(AdjustToContents);
    setMaxVisibleItems(20);
    setItems(items);
    connect(this, &QComboBox::currentIndexChanged, this, &Choice::changed);
}

Choice::Items Choice::numbered(const QStringList& texts) {
    Items items;
    for (const QString& text : texts) items.emplaceBack(text, static_cast<int>(items.size()));
    return items;
}

void Choice::setItems(const Items& items) {
    if (items == items_) return;

    const QVariant before = currentData();
    {
        const QSignalBlocker quiet(this);
        clear();
        for (const auto& [text, value] : items_ = items) addItem(text, value);
        choose(before);
    }

    if (currentData() != before) emit changed();
}

void Choice::choose(const QVariant& value) {
    if (const int index = findData(value); index >= 0) setCurrentIndex(index);
}

QSize Choice::minimumSizeHint() const {
    return sizeHint().boundedTo({fontMetrics().averageCharWidth() * 18, QWIDGETSIZE_MAX});
}

QSize Choice::sizeHint() const {
    return QComboBox::sizeHint().boundedTo({fontMetrics().averageCharWidth() * 36, QWIDGETSIZE_MAX});
}

} // namespace ui
