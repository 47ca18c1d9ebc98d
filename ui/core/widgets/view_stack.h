// Several views of one item, with a combo box that chooses among them. It fits where tabs would not, such as
// in an inspector. UI thread.
#pragma once

#include "ui/core/widgets/choice.h"

#include <QStackedWidget>

namespace ui {

class ViewStack : public QStackedWidget {
    Q_OBJECT
public:
    /// `name` is the object name.
    ViewStack(const char* name, QWidget* parent);

    /// The caller adds it to a layout.
    Choice* choice() { return choice_; }

    void addView(QWidget* view, const QString& title);
    /// If the current view is withdrawn, the first offered one is shown.
    void setOffered(QWidget* view, bool isOffered);

private:
    struct View {
        QString title;
        bool isOffered = true;
    };

    void listViews();

    Choice* choice_;
    QList<View> views_;
};

} // namespace ui
