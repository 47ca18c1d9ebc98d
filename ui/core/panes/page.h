#pragma once
// Base class of central pages and inspector panes. A page is created when it is first shown and lives until
// its cluster closes. UI thread.

#include <QStringList>
#include <QWidget>

namespace ui {

class Page : public QWidget {
    Q_OBJECT
public:
    using QWidget::QWidget;

    /// Called when the navigator goes to this page, or when only the path changes.
    virtual void open(const QStringList& path) { Q_UNUSED(path); }
    /// Handles Edit > Find (Ctrl+F) by focusing the first visible FilterEdit. Returns false if there is none.
    virtual bool find();
    /// Moves the keyboard focus to the focus proxy, or else to the topmost tab bar or item view. A button
    /// never gets it, because a stray Space would press it.
    virtual void takeFocus();
};

} // namespace ui
