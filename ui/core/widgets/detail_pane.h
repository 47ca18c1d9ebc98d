#pragma once
// The card beside or below a list that shows the selected item. Its header has the item's name, its state, a
// summary and its actions. makeSplitter() joins it to the list. UI thread.

#include "ui/core/widgets/card.h"
#include "ui/core/widgets/status_pill.h"

#include <QBoxLayout>

namespace ui {

class DetailPane : public Card {
    Q_OBJECT
public:
    explicit DetailPane(QWidget* parent);

    /// Both are elided if they do not fit.
    void setHeading(const QString& name, const QString& summary = {});
    /// An empty `text` hides the pill.
    void setStatus(const QString& text, const style::StateColors& colors) { pill_->set(text, colors); }
    /// Appends right-aligned widgets to the header.
    void addActions(std::initializer_list<QWidget*> actions);

private:
    QHBoxLayout* heading_;
    QLabel* name_;
    StatusPill* pill_;
    QLabel* summary_;
};

} // namespace ui
