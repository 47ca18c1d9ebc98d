// How a consumer group or a client is doing, as a list or a headline shows it.
#pragma once

#include "ui/core/models/lines_model.h"
#include "ui/core/style/colors.h"
#include "ui/core/style/theme.h"

namespace ui {

struct ApplicationStatus {
    /// In the order of the list.
    enum class Level { failing, degraded, unknown, normal, inactive };

    Level level = Level::normal;
    QString label;                          ///< A word or two.
    QString cause, remedy;                  ///< Either may be empty.
    style::Tone tone = style::Tone::normal; ///< Of the label as a headline.

    bool isProblem() const { return level <= Level::degraded; }
    const style::StateColors& colors() const;
    /// A pill for a problem, and otherwise plain text.
    LineCell cell() const;
};

} // namespace ui
