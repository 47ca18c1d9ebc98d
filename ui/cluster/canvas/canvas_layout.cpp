#include "ui/cluster/canvas/canvas_layout.h"

#include <algorithm>
#include <span>

namespace ui {
namespace {

constexpr int canvas_az_gap = 8;

struct CardLimits {
    CardDensity density;
    int minWidth, maxWidth;
    int minHeight, maxHeight;
    int gap;
    int padding; ///< Between the cards and the frame of their AZ.
    int controllerHeight;
};

CardLimits cardLimits(CardDensity density, const CanvasRequest& request) {
    const auto scaled = [&](int length) { return qRound(length * request.scale); };
    const int longId = 8 * std::max(0, request.idDigits - 3);

    const int logsHeight = card_header_height + 20 * request.logRows + 4;
    if (density == CardDensity::logs) {
        return {density,
                scaled(160 + longId),
                scaled(720),
                scaled(logsHeight),
                scaled(std::max(logsHeight, 720)),
                8,
                8,
                scaled(26)};
    }
    if (density == CardDensity::rich)
        return {density, scaled(160 + longId), scaled(720), scaled(100), scaled(720), 8, 8, scaled(26)};
    if (density == CardDensity::compact)
        return {density, scaled(160 + longId), scaled(420), scaled(34), scaled(72), 4, 7, scaled(22)};
    return {density, scaled(121 + longId), scaled(320), scaled(20), scaled(34), 2, 5, scaled(20)};
}

int divideRoundingUp(int count, int divisor) {
    return (count + divisor - 1) / divisor;
}

/// Fills rows of `lanes` cells from left to right, starting with `firstRow`.
std::vector<QRect> gridCells(const QRect& firstRow, int count, int lanes, int gap) {
    const auto edge = [&](int lane) { return firstRow.left() + (firstRow.width() + gap) * lane / lanes; };

    std::vector<QRect> cells;
    for (int index = 0; index < count; ++index) {
        const int lane = index % lanes;
        const int top = firstRow.top() + index / lanes * (firstRow.height() + gap);
        cells.emplace_back(edge(lane), top, edge(lane + 1) - edge(lane) - gap, firstRow.height());
    }
    return cells;
}

/// The layouts of one density. `lanes` always means those of the AZ with the most brokers.
class CardArranger {
public:
    CardArranger(const CanvasRequest& request, CardDensity density)
        : request_(request), limits_(cardLimits(density, request)) {
        for (const CanvasRequest::Az& az : request.azs) mostBrokers_ = std::max(mostBrokers_, az.brokers);

        // AZs wrap only if not even the smallest cards fit side by side.
        const CardLimits smallest = cardLimits(CardDensity::line, request);
        const int narrowestAz = smallest.minWidth + 2 * smallest.padding + canvas_az_gap;
        const int fitting = std::max(1, (request.available.width() + canvas_az_gap) / narrowestAz);
        const int count = std::max(1, static_cast<int>(request.azs.size()));
        const auto perRow =
            static_cast<std::size_t>(divideRoundingUp(count, divideRoundingUp(count, fitting)));

        for (AzRow rest = request.azs; !rest.empty(); rest = rest.subspan(rows_.back().size()))
            rows_.push_back(rest.first(std::min(perRow, rest.size())));

        // In a narrow space, tall cards with fewer words show more than lines above an empty area.
        if (density <= CardDensity::rich && !isWideEnough(1)) {
            limits_.minWidth = smallest.minWidth;
            limits_.padding = smallest.padding;
        }
    }

    bool isWideEnough(int lanes) const { return narrowestCard(lanes) >= limits_.minWidth; }

    /// Uses the fewest lanes that fit, and then the tallest cards.
    CanvasLayout best() const {
        const auto fits = [&](int lanes, int cardHeight) {
            return arrange(lanes, cardHeight).height <= request_.available.height();
        };

        int lanes = 1;
        while (lanes < mostBrokers_ && isWideEnough(lanes + 1) &&
               (narrowestCard(lanes) > limits_.maxWidth || !fits(lanes, limits_.minHeight)))
            ++lanes;

        int cardHeight = limits_.minHeight;
        for (int step = 1024; step > 0; step /= 2)
            if (cardHeight + step <= limits_.maxHeight && fits(lanes, cardHeight + step)) cardHeight += step;
        return arrange(lanes, cardHeight);
    }

private:
    using AzRow = std::span<const CanvasRequest::Az>;

    int lanesOf(const CanvasRequest::Az& az, int lanes) const {
        return std::max(1, divideRoundingUp(lanes * az.brokers, mostBrokers_));
    }

    int cardWidth(AzRow row, int lanes) const {
        int allLanes = 0;
        int space = request_.available.width() + canvas_az_gap;
        for (const CanvasRequest::Az& az : row) {
            allLanes += lanesOf(az, lanes);
            space -= canvas_az_gap + 2 * limits_.padding + (lanesOf(az, lanes) - 1) * limits_.gap;
        }
        return space / allLanes;
    }

    /// All cards get this width. Even one more pixel could give a card another wording.
    int narrowestCard(int lanes) const {
        int narrowest = request_.available.width();
        for (const AzRow row : rows_) narrowest = std::min(narrowest, cardWidth(row, lanes));
        return narrowest;
    }

    std::vector<QRect> controllerCells(QPoint corner, int width, int count) const {
        const int lanes = std::max(1, std::min(count, width / qRound(150 * request_.scale)));
        return gridCells({corner, QSize(width, limits_.controllerHeight)}, count, lanes, limits_.gap);
    }

    /// The AZs of a row are equally tall, and their controllers are level.
    std::vector<CanvasLayout::Az> arrangeRow(AzRow row, int top, int lanes, int cardHeight) const {
        int cardRows = 1;
        for (const CanvasRequest::Az& az : row)
            cardRows = std::max(cardRows, divideRoundingUp(az.brokers, lanesOf(az, lanes)));

        const int header = qRound(az_header_height * request_.scale);
        const int controllersTop = header + cardRows * (cardHeight + limits_.gap);
        const int laneWidth = narrowestCard(lanes) + limits_.gap;

        std::vector<CanvasLayout::Az> placed;
        int bottom = controllersTop - limits_.gap;
        int left = 0;
        for (const CanvasRequest::Az& az : row) {
            const int ownLanes = lanesOf(az, lanes);
            const int right = left + ownLanes * laneWidth - limits_.gap + 2 * limits_.padding;

            CanvasLayout::Az& it = placed.emplace_back();
            it.frame = QRect(left, top, right - left, 0);
            const int inner = it.frame.width() - 2 * limits_.padding;
            it.brokers =
                gridCells({limits_.padding, header, inner, cardHeight}, az.brokers, ownLanes, limits_.gap);
            it.controllers = controllerCells({limits_.padding, controllersTop}, inner, az.controllers);

            if (!it.controllers.empty()) bottom = std::max(bottom, it.controllers.back().bottom() + 1);
            left = right + canvas_az_gap;
        }

        for (CanvasLayout::Az& it : placed) it.frame.setHeight(bottom + limits_.padding);
        return placed;
    }

    CanvasLayout arrange(int lanes, int cardHeight) const {
        CanvasLayout layout;
        layout.density = limits_.density;

        int top = 0;
        for (const AzRow row : rows_) {
            for (CanvasLayout::Az& az : arrangeRow(row, top, lanes, cardHeight))
                layout.azs.push_back(std::move(az));
            layout.height = layout.azs.back().frame.bottom() + 1;
            top = layout.height + canvas_az_gap;
        }

        layout.racklessControllers =
            controllerCells({0, top}, request_.available.width(), request_.racklessControllers);
        if (!layout.racklessControllers.empty())
            layout.height = layout.racklessControllers.back().bottom() + 1;
        return layout;
    }

    const CanvasRequest& request_;
    CardLimits limits_;
    int mostBrokers_ = 1;
    std::vector<AzRow> rows_;
};

} // namespace

CanvasLayout layOutCanvas(const CanvasRequest& request) {
    for (const CardDensity density : {CardDensity::logs, CardDensity::rich, CardDensity::compact}) {
        if (density == CardDensity::logs && request.logRows == 0) continue;

        const CardArranger arranger(request, density);
        if (!arranger.isWideEnough(1)) continue;

        CanvasLayout layout = arranger.best();
        if (layout.height <= request.available.height()) return layout;
    }

    return CardArranger(request, CardDensity::line).best();
}

} // namespace ui
