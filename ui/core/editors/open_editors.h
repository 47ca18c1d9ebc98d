#pragma once
// Commits input that is still being edited before a form is submitted. Cell editors, spin boxes and input
// methods hand over their text when they lose the focus, and a keyboard shortcut does not move the focus. UI
// thread.

#include <functional>

class QWidget;

namespace ui {

/// Commits the editor that has the focus, if it is inside `form`. The focus stays there, or returns to the
/// item view if a cell editor was closed.
void commitOpenEditor(const QWidget& form);

/// Makes Ctrl+Return and Ctrl+Enter anywhere inside `form` commit the open editor and then call `submit`.
void addSubmitShortcut(QWidget& form, const std::function<void()>& submit);

/// Makes each push button that `form` has now commit the open editor before it emits clicked(). This covers
/// a default button that Enter activates.
void commitBeforeButtons(QWidget& form);

} // namespace ui
