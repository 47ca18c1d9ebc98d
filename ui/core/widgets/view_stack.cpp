#include "ui/core/widgets/view_stack.h"

namespace ui {

ViewStack::ViewStack(const char* name, QWidget* parent)
    : QStackedWidget(parent), choice_(new Choice(tr("View"), {}, parent)) {
    setObjectName(QLatin1StringView(name));
    connect(choice_, &Choice::changed, this, [this] { setCurrentIndex(choice_->number()); });
    connect(this, &QStackedWidget::currentChanged, choice_, &Choice::choose);
}

void ViewStack::addView(QWidget* view, const QString& title) {
    addWidget(view);
    views_.push_back({title});
    listViews();
}

void ViewStack::setOffered(QWidget* view, bool isOffered) {
    views_[indexOf(view)].isOffered = isOffered;
    listViews();
}

void ViewStack::listViews() {
    Choice::Items items;
    for (int index = 0; index < views_.size(); ++index)
        if (views_[index].isOffered) items.emplaceBack(views_[index].title, index);

    choice_->setItems(items);
}

} // namespace ui
