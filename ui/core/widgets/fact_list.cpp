#include "ui/core/widgets/fact_list.h"

#include "ui/core/widgets/layouts.h"

#include <QGridLayout>

namespace ui {

FactList::FactList(QWidget* parent) : QWidget(parent), grid_(new QGridLayout(this)) {
    grid_->setContentsMargins(0, 0, 0, 0);
    grid_->setSpacing(8);
    grid_->setColumnStretch(1, 1);
}

void FactList::set(const Facts& facts) {
    facts_ = facts;
    facts_.removeIf([](const auto& fact) { return fact.second.isEmpty(); });
    setVisible(!facts_.isEmpty());

    for (int row = grid_->count() / 2; row < facts_.size(); ++row) {
        auto* name = new ElidedLabel(Qt::ElideMiddle, this);
        style::setTone(name, style::Tone::muted);
        grid_->addWidget(name, row, 0);

        auto* value = new ElidedLabel(Qt::ElideMiddle, this);
        value->setTextInteractionFlags(Qt::TextSelectableByMouse);
        grid_->addWidget(value, row, 1, Qt::AlignRight);
    }

    const auto label = [this](int row, int column) {
        return static_cast<QLabel*>(grid_->itemAtPosition(row, column)->widget());
    };
    for (int row = 0; row < grid_->count() / 2; ++row) {
        setOptionalText(label(row, 0), facts_.value(row).first);
        setOptionalText(label(row, 1), facts_.value(row).second);
    }
}

} // namespace ui
