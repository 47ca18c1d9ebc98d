#include "ui/core/widgets/detail_pane.h"

#include "ui/core/widgets/layouts.h"

namespace ui {

DetailPane::DetailPane(QWidget* parent)
    : Card(parent), heading_(new QHBoxLayout), name_(new ElidedLabel(Qt::ElideMiddle, this)),
      pill_(new StatusPill(this)), summary_(makeSummary(this)) {
    style::styleLabel(name_, style::Text::title);

    heading_->setSpacing(8);
    heading_->addWidget(name_);
    heading_->addWidget(pill_);
    heading_->addWidget(summary_, 1);

    body()->setContentsMargins(16, 10, 16, 12);
    body()->addLayout(heading_);
}

void DetailPane::setHeading(const QString& name, const QString& summary) {
    setAccessibleName(name);
    name_->setText(name);
    summary_->setText(summary);
}

void DetailPane::addActions(std::initializer_list<QWidget*> actions) {
    for (QWidget* action : actions) heading_->addWidget(action);
}

} // namespace ui
