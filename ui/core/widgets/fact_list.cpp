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

    for (int row = grid_->count() / 2; row < facts.size(); ++row) {
        auto* name = new ElidedLabel(Qt::ElideMiddle, this);
        style::setTone(name, style::Tone::muted);
        grid_->addWidget(name, row, 0);
        grid_->addWidget(new ElidedLabel(Qt::ElideMiddle, this), row, 1, Qt::AlignRight);
    }

    const auto label = [this](int row, int column) {
        return static_cast<QLabel*>(grid_->itemAtPosition(row, column)->widget());
    };
    for (int row = 0; row < grid_->count() / 2; ++row) {
        setOptionalText(label(row, 0), facts.value(row).first);
        setOptionalText(label(row, 1), facts.value(row).second);
    }
}

} // namespace ui
