#include "ui/core/editors/open_editors.h"

#include <QApplication>
#include <QPointer>
#include <QPushButton>
#include <QShortcut>

namespace ui {

void commitOpenEditor(const QWidget& form) {
    const QPointer<QWidget> editor = QApplication::focusWidget();
    if (!editor || !form.isAncestorOf(editor) || qobject_cast<QAbstractButton*>(editor)) return;
    const QPointer<QWidget> parent = editor->parentWidget();
    editor->clearFocus();
    if (QWidget* next = editor && editor->isVisible() ? editor : parent) next->setFocus(Qt::OtherFocusReason);
}

void addSubmitShortcut(QWidget& form, const std::function<void()>& submit) {
    auto* shortcut = new QShortcut(&form);
    shortcut->setKeys({QKeySequence(Qt::CTRL | Qt::Key_Return), QKeySequence(Qt::CTRL | Qt::Key_Enter)});
    shortcut->setContext(Qt::WidgetWithChildrenShortcut);
    QObject::connect(shortcut, &QShortcut::activated, &form, [&form, submit] {
        commitOpenEditor(form);
        submit();
    });
}

void commitBeforeButtons(QWidget& form) {
    for (QPushButton* button : form.findChildren<QPushButton*>())
        QObject::connect(button, &QPushButton::pressed, &form, [&form] { commitOpenEditor(form); });
}

} // namespace ui
