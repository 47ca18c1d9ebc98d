#include "ui/applications/groups/application_status.h"

namespace ui {

const style::StateColors& ApplicationStatus::colors() const {
    if (level == Level::failing) return style::colors().bad;
    return level == Level::degraded ? style::colors().warning : style::colors().neutral;
}

LineCell ApplicationStatus::cell() const {
    return {.text = label, .toolTip = cause, .pill = isProblem() ? &colors() : nullptr};
}

} // namespace ui
