#include "ui/core/style/colors.h"

namespace ui::style {
namespace {

QColor rgb(QRgb value) {
    return QColor::fromRgb(value);
}

Colors makeLight() {
    Colors c;
    c.window = rgb(0xf5f6f8);
    c.menuBar = rgb(0xfbfbfc);
    c.surface = rgb(0xffffff);
    c.raised = rgb(0xeef1f5);
    c.line = rgb(0xd7dce3);
    c.lineSoft = rgb(0xe7eaef);
    c.track = rgb(0xeceff3);

    c.text = rgb(0x1f2733);
    c.textMuted = rgb(0x5c6675);
    c.textFaint = rgb(0x98a2b3);

    c.accent = rgb(0x2563a8);
    c.accentTint = rgb(0xe3edf8);
    c.accentLine = rgb(0x2563a8);
    c.primary = rgb(0x2563a8);
    c.primaryHover = rgb(0x1e5591);
    c.onPrimary = rgb(0xffffff);
    c.controller = rgb(0x475467);

    c.ok = {rgb(0x2b8a5a), rgb(0xe7f4ec), rgb(0x1f7047)};
    c.warning = {rgb(0xb7791f), rgb(0xfdf1dc), rgb(0x8a5a12)};
    c.bad = {rgb(0xc0392b), rgb(0xfdecea), rgb(0xb03024)};
    c.info = {rgb(0x2563a8), rgb(0xe3edf8), rgb(0x2563a8)};
    c.neutral = {rgb(0x98a2b3), rgb(0xeef1f5), rgb(0x5c6675)};

    c.az = {AzColors{rgb(0x1d4f91), rgb(0xe8f2f9), rgb(0x1d4f91)},
            AzColors{rgb(0xa865cc), rgb(0xf4ecf9), rgb(0x7f3fa3)},
            AzColors{rgb(0x0f93a1), rgb(0xe4f4f6), rgb(0x0a6b75)},
            AzColors{rgb(0x596273), rgb(0xeef1f5), rgb(0x596273)}};
    return c;
}

Colors makeDark() {
    Colors c;
    c.dark = true;
    c.window = rgb(0x14181f);
    c.menuBar = rgb(0x181d25);
    c.surface = rgb(0x1b2029);
    c.raised = rgb(0x262d38);
    c.line = rgb(0x323a47);
    c.lineSoft = rgb(0x262d38);
    c.track = rgb(0x2a323e);

    c.text = rgb(0xe6eaf0);
    c.textMuted = rgb(0x93a0b4);
    c.textFaint = rgb(0x6b7789);

    c.accent = rgb(0x6ea8e8);
    c.accentTint = rgb(0x22344d);
    c.accentLine = rgb(0x4a7fbd);
    c.primary = rgb(0x2f6db5);
    c.primaryHover = rgb(0x3a7bc6);
    c.onPrimary = rgb(0xffffff);
    c.controller = rgb(0x7b889b);

    c.ok = {rgb(0x5cc795), rgb(0x1d3a2d), rgb(0x5cc795)};
    c.warning = {rgb(0xe0ab54), rgb(0x3d3220), rgb(0xe0ab54)};
    c.bad = {rgb(0xef8377), rgb(0x42251f), rgb(0xef8377)};
    c.info = {rgb(0x6ea8e8), rgb(0x22344d), rgb(0x6ea8e8)};
    c.neutral = {rgb(0x93a0b4), rgb(0x262d38), rgb(0x93a0b4)};

    c.az = {AzColors{rgb(0x5b96e8), rgb(0x17242f), rgb(0x5b96e8)},
            AzColors{rgb(0xd3a3ee), rgb(0x241d2e), rgb(0xd3a3ee)},
            AzColors{rgb(0x4fd0dc), rgb(0x15272b), rgb(0x4fd0dc)},
            AzColors{rgb(0xa9b3c2), rgb(0x222831), rgb(0xa9b3c2)}};
    return c;
}

Colors& currentColors() {
    static Colors current = lightColors();
    return current;
}

} // namespace

const Colors& lightColors() {
    static const Colors light = makeLight();
    return light;
}

const Colors& darkColors() {
    static const Colors dark = makeDark();
    return dark;
}

const Colors& colors() {
    return currentColors();
}

void setColors(const Colors& colors) {
    currentColors() = colors;
}

const AzColors& azColors(int index) {
    // Magenta, sky blue, indigo and the color of text follow the four in Colors.
    static const std::array onLight{AzColors{rgb(0xb5368f), rgb(0xfaebf5), rgb(0x9c2a7a)},
                                    AzColors{rgb(0x3f8ae0), rgb(0xeaf3fd), rgb(0x1f66b8)},
                                    AzColors{rgb(0x5a32b0), rgb(0xefebfa), rgb(0x5a32b0)},
                                    AzColors{rgb(0x1f2733), rgb(0xe7eaef), rgb(0x1f2733)}};
    static const std::array onDark{AzColors{rgb(0xf08cd0), rgb(0x2d1c29), rgb(0xf08cd0)},
                                   AzColors{rgb(0xa9d1ff), rgb(0x1c2836), rgb(0xa9d1ff)},
                                   AzColors{rgb(0x9580f5), rgb(0x201d35), rgb(0xa593f7)},
                                   AzColors{rgb(0xe6eaf0), rgb(0x262d38), rgb(0xe6eaf0)}};

    const auto place = static_cast<std::size_t>(index < 0 ? 0 : index % seriesColorCount);
    const Colors& c = colors();
    return place < c.az.size() ? c.az[place] : (c.dark ? onDark : onLight)[place - c.az.size()];
}

QColor seriesColor(int index) {
    return azColors(index).line;
}

int azIndex(const std::string& name) {
    if (name.empty()) return 0;
    const char last = name.back();
    if (last >= 'a' && last <= 'z') return last - 'a';
    if (last >= 'A' && last <= 'Z') return last - 'A';
    if (last >= '1' && last <= '9') return last - '1';
    return 0;
}

} // namespace ui::style
