#pragma once
// Building blocks of the tabs of the connector widgets. UI thread.

#include <QBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QScrollArea>
#include <QTabWidget>
#include <functional>

namespace ui {

QTabWidget* makeTabs(const char* name, QWidget* parent);
/// Creates the tab's layout, which starts with the row `tools` unless that is null.
QVBoxLayout* beginTab(QWidget* tab, QLayout* tools = nullptr);
/// Creates the transparent content of a scroll area, and returns its layout.
QVBoxLayout* beginScrolling(QScrollArea* area);
QPushButton* makeLinkButton(const QString& text, const char* name, QWidget* parent,
                            std::function<void()> pressed);
/// Hides the label while its text is empty.
void setOptionalText(QLabel* label, const QString& text);

} // namespace ui
