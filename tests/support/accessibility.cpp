#include "support/accessibility.h"

#include <QAbstractButton>
#include <QAbstractItemView>
#include <QAccessible>
#include <QButtonGroup>
#include <QLabel>
#include <QPlainTextEdit>
#include <QTextEdit>
#include <algorithm>

namespace support {

using namespace Qt::StringLiterals;

namespace {

bool inheritsAny(const QWidget& widget, std::initializer_list<const char*> classes) {
    return std::ranges::any_of(classes, [&](const char* name) { return widget.inherits(name); });
}

bool isControl(const QWidget& widget) {
    if (inheritsAny(widget, {"QAbstractButton", "QAbstractItemView", "QAbstractSpinBox", "QComboBox",
                             "QLineEdit", "QPlainTextEdit", "QSlider", "QTabBar", "QTextEdit"}))
        return true;
    // A widget that paints itself is a control if it takes the focus.
    return (widget.focusPolicy() & Qt::TabFocus) && !widget.focusProxy() &&
           !inheritsAny(widget, {"QLabel", "QScrollArea", "QTabWidget"});
}

/// Whether it belongs to another control, as the clear button of a field or the header of a table does.
bool isPartOfControl(const QWidget& widget) {
    for (const QWidget* parent = widget.parentWidget(); parent; parent = parent->parentWidget()) {
        if (inheritsAny(*parent, {"QAbstractItemView", "QAbstractSpinBox", "QComboBox", "QLineEdit",
                                  "QMenuBar", "QTabBar"}))
            return true;
    }
    return false;
}

bool hasName(QWidget& widget) {
    if (widget.inherits("QTabBar")) return true; // Each tab is read by its text.
    // Qt reports the current text of a combo box as its name.
    if (widget.inherits("QComboBox")) {
        return !widget.accessibleName().isEmpty() ||
               std::ranges::any_of(widget.window()->findChildren<QLabel*>(),
                                   [&](const QLabel* label) { return label->buddy() == &widget; });
    }
    const QString name = QAccessible::queryAccessibleInterface(&widget)->text(QAccessible::Name);
    return std::ranges::any_of(name, [](QChar letter) { return letter.isLetterOrNumber(); });
}

/// The arrow keys move among exclusive buttons, so one of them must take the focus.
bool isReachable(const QWidget& widget) {
    const auto* view = qobject_cast<const QAbstractItemView*>(&widget);
    if (view && !view->indexAt({20, 10}).isValid()) return true; // It is empty.
    const auto takesTab = [](const QWidget* it) { return (it->focusPolicy() & Qt::TabFocus) != 0; };
    const auto* button = qobject_cast<const QAbstractButton*>(&widget);
    if (widget.window()->inherits("ui::CommandPalette")) return true; // Its field passes keys to its list.
    if (button && button->group()) return std::ranges::any_of(button->group()->buttons(), takesTab);
    return takesTab(&widget) || (button && button->autoExclusive());
}

bool keepsTab(const QWidget& widget) {
    if (const auto* view = qobject_cast<const QAbstractItemView*>(&widget)) return view->tabKeyNavigation();
    if (const auto* edit = qobject_cast<const QPlainTextEdit*>(&widget))
        return !edit->isReadOnly() && !edit->tabChangesFocus();
    const auto* edit = qobject_cast<const QTextEdit*>(&widget);
    return edit && !edit->isReadOnly() && !edit->tabChangesFocus();
}

QString describe(const QWidget& widget) {
    const QWidget* owner = widget.parentWidget();
    while (owner->parentWidget() && owner->metaObject()->className()[0] == 'Q') owner = owner->parentWidget();
    return u"%1 '%2' in %3"_s.arg(QLatin1StringView(widget.metaObject()->className()),
                                  widget.objectName() + widget.accessibleName() +
                                      widget.property("text").toString(),
                                  QLatin1StringView(owner->metaObject()->className()));
}

} // namespace

QStringList inaccessibleControls(QWidget& window) {
    QStringList defects;
    for (QWidget* widget : window.findChildren<QWidget*>()) {
        if (!widget->isVisible() || widget->window() != &window || !isControl(*widget) ||
            isPartOfControl(*widget))
            continue;

        if (!hasName(*widget)) defects << describe(*widget) + u" has no accessible name"_s;
        if (!isReachable(*widget)) defects << describe(*widget) + u" cannot be reached with Tab"_s;
        if (keepsTab(*widget)) defects << describe(*widget) + u" cannot be left with Tab"_s;
    }

    return defects;
}

} // namespace support
