#pragma once
// Controls for filtering a list: a text field and a segmented button group. UI thread.

#include <QList>
#include <QString>
#include <utility>

class QBoxLayout;
class QButtonGroup;
class QLineEdit;
class QWidget;

namespace ui {

/// Creates a filter field of limited width. `name` is the accessible name.
QLineEdit* makeFilterLine(const QString& placeholder, const QString& name, QWidget* parent);

/// Appends one exclusive button per id to `row`, with `checked` selected.
QButtonGroup* addSegments(QBoxLayout& row, const QList<std::pair<int, QString>>& buttons, int checked,
                          QWidget* parent);

} // namespace ui
