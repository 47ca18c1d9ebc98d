// A lasting item of a page's menu. A PageTarget can name it like a button. UI thread.
#pragma once

#include <QAction>
#include <QWidget>

#include <functional>

namespace ui {

/// `name` is the object name.
inline QAction* makeMenuItem(const QString& text, const char* name, QWidget* page,
                             std::function<void()> run) {
    auto* item = new QAction(text, page);
    item->setObjectName(QLatin1StringView(name));
    QObject::connect(item, &QAction::triggered, page, std::move(run));
    return item;
}

/// As enableUnless() for a widget.
inline void enableItemUnless(QAction* item, const QString& reason, const QString& help = {}) {
    item->setEnabled(reason.isEmpty());
    item->setToolTip(reason.isEmpty() ? help : reason);
}

} // namespace ui
