#pragma once
// Colors by role, for the light and dark themes. AZs have identity colors, and badges have state colors.
// Color is always accompanied by text or a shape. Minimum contrast: 4.5:1 for text, 3:1 for shapes. UI
// thread.

#include <QColor>
#include <array>
#include <string>

namespace ui::style {

/// One AZ's colors: `line` for bars and borders, `tint` for the background and `text` for its name.
struct AzColors {
    QColor line, tint, text;
};

/// A state badge's colors: `shape` for dots and bars, `tint` for the background and `text` for the label.
struct StateColors {
    QColor shape, tint, text;
};

struct Colors {
    bool dark = false;
    QColor window;     ///< The background behind cards.
    QColor menuBar;    ///< menu bar
    QColor surface;    ///< cards, lists, fields
    QColor raised;     ///< hovered rows, code, read-only fields
    QColor line;       ///< borders of cards and fields
    QColor lineSoft;   ///< separators inside a card
    QColor track;      ///< the empty part of a bar
    QColor text;       ///< Body text.
    QColor textMuted;  ///< captions, secondary text
    QColor textFaint;  ///< placeholders, disabled
    QColor accent;     ///< links, the selected item's text, focus
    QColor accentTint; ///< background of the selected item
    QColor accentLine; ///< border of the selected item
    QColor primary;    ///< background of the default button
    QColor primaryHover;
    QColor onPrimary;  ///< text on `primary`
    QColor controller; ///< a controller's bar
    StateColors ok, warning, bad, info, neutral;
    std::array<AzColors, 4> az; ///< Navy, violet, teal and slate. Red, amber and green mean state.
};

/// The colors of the current theme. A reference into them stays valid, and follows a change of theme.
const Colors& colors();
const Colors& lightColors();
const Colors& darkColors();
/// Called only by Theme.
void setColors(const Colors& colors);

/// The colors of the AZ at `index`. They repeat after seriesColorCount AZs.
const AzColors& azColors(int index);
inline constexpr int seriesColorCount = 8;
/// The color of a line in a chart. It is that of the AZ at `index`.
QColor seriesColor(int index);
/// "a" is 0, "b" is 1. Longer names use their last character, so an AZ's color is stable.
int azIndex(const std::string& name);

} // namespace ui::style
