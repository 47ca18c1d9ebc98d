#include "ui/core/widgets/filter_bar.h"

#include "ui/core/models/column_id.h"
#include "ui/core/style/theme.h"

#include <QAbstractItemView>
#include <QBoxLayout>
#include <QButtonGroup>
#include <QDialog>
#include <QKeyEvent>
#include <QPushButton>
#include <QShortcut>

namespace ui {

using namespace Qt::StringLiterals;

FilterEdit::FilterEdit(const QString& name, QWidget* parent) : QLineEdit(parent) {
    setPlaceholderText(u"%1 (Ctrl+F)"_s.arg(name));
    setAccessibleName(name);
    setClearButtonEnabled(true);
    setMaximumWidth(320);
    // The main window's Edit > Find does not reach a dialog.
    if (qobject_cast<QDialog*>(window()))
        new QShortcut(QKeySequence::Find, this, this, &FilterEdit::activate);
}

void FilterEdit::activate() {
    setFocus(Qt::ShortcutFocusReason);
    selectAll();
}

// An empty field leaves Escape to the page or dialog.
bool FilterEdit::event(QEvent* event) {
    const bool isKey = event->type() == QEvent::KeyPress || event->type() == QEvent::ShortcutOverride;
    if (!isKey || static_cast<QKeyEvent*>(event)->key() != Qt::Key_Escape || text().isEmpty())
        return QLineEdit::event(event);
    if (event->type() == QEvent::KeyPress) clear();
    event->accept();
    return true;
}

void FilterEdit::keyPressEvent(QKeyEvent* event) {
    const bool isEnter = event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter;
    const bool usesEnter = qobject_cast<QDialog*>(window()) || receivers(SIGNAL(returnPressed())) > 0;
    if (event->key() != Qt::Key_Down && (!isEnter || usesEnter)) return QLineEdit::keyPressEvent(event);

    for (QWidget* next = nextInFocusChain(); next != this; next = next->nextInFocusChain()) {
        auto* list = qobject_cast<QAbstractItemView*>(next);
        if (!list || !list->isVisible() || !parentWidget()->isAncestorOf(list) ||
            list->window() != window() || !(list->focusPolicy() & Qt::TabFocus))
            continue;

        if (!list->selectionModel()->hasSelection())
            list->setCurrentIndex(list->model()->index(0, firstColumn));
        return list->setFocus(Qt::TabFocusReason);
    }

    QLineEdit::keyPressEvent(event);
}

QBoxLayout* filterBar(QLineEdit* filter, std::initializer_list<QWidget*> options,
                      std::initializer_list<QWidget*> actions) {
    auto* row = new QHBoxLayout;
    row->setSpacing(8);
    row->addWidget(filter, 1);
    for (QWidget* widget : options) row->addWidget(widget);
    row->addStretch();
    for (QWidget* widget : actions) row->addWidget(widget);
    return row;
}

QButtonGroup* addSegments(QBoxLayout& row, const QList<std::pair<int, QString>>& buttons, int checked,
                          QWidget* parent) {
    auto* group = new QButtonGroup(parent);
    for (const auto& [id, name] : buttons) {
        auto* button = new QPushButton(name, parent);
        style::setKind(button, "segment"_L1);
        button->setCheckable(true);
        button->setChecked(id == checked);

        group->addButton(button, id);
        row.addWidget(button);
    }

    return group;
}

} // namespace ui
