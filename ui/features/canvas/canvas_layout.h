#pragma once
// Arranges the canvas. The result depends only on the numbers of nodes and the available size, never on their
// state, so nothing moves during a fault. Lengths are pixels. Pure; any thread. Source: decision 0158.

#include <QRect>
#include <vector>

namespace ui {

/// From the most detailed card to the smallest.
enum class CardDensity {
    rich,    ///< With sparklines and a summary of the replicas.
    compact, ///< Two lines.
    line,    ///< One line.
};

struct CanvasRequest {
    struct Az {
        int brokers = 0;
        int controllers = 0;
    };

    std::vector<Az> azs;
    int racklessControllers = 0;
    QSize available;
    double scale = 1; ///< The size of the font, relative to the default.
    int idDigits = 2; ///< The length of the longest broker ID.
};

struct CanvasLayout {
    struct Az {
        QRect frame;
        std::vector<QRect> brokers; ///< Relative to `frame`, like `controllers`.
        std::vector<QRect> controllers;
    };

    CardDensity density = CardDensity::rich;
    std::vector<Az> azs;
    std::vector<QRect> racklessControllers;
    int height = 0; ///< Exceeds the available height only if even the smallest cards do not fit.
};

/// The height of an AZ's title row at scale 1.
inline constexpr int az_header_height = 30;

/// Chooses the most detailed cards that fit. An AZ may get several lanes of cards, and many AZs wrap.
CanvasLayout layOutCanvas(const CanvasRequest& request);

} // namespace ui
