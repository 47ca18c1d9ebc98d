#include "support/test_program.h"
#include "ui/cluster/canvas/canvas_layout.h"

#include <QRandomGenerator>

using namespace Qt::StringLiterals;

namespace {

ui::CanvasLayout canvasLayoutFor(const std::vector<int>& brokers, QSize available) {
    ui::CanvasRequest request{.available = available};
    for (const int count : brokers) request.azs.push_back({count, 1});
    return ui::layOutCanvas(request);
}

/// Returns what is wrong with the layout, or an empty string.
QString canvasLayoutDefect(const ui::CanvasRequest& request) {
    const ui::CanvasLayout layout = ui::layOutCanvas(request);
    const auto areApartIn = [](const std::vector<QRect>& rects, const QRect& bounds) {
        return std::ranges::all_of(rects, [&](const QRect& rect) {
            const auto touched =
                std::ranges::count_if(rects, [&](const QRect& it) { return it.intersects(rect); });
            return bounds.contains(rect) && touched == 1;
        });
    };

    std::vector<QRect> frames = layout.racklessControllers;
    for (std::size_t i = 0; i < request.azs.size(); ++i) {
        const ui::CanvasLayout::Az& az = layout.azs.at(i);
        frames.push_back(az.frame);

        std::vector<QRect> cards = az.brokers;
        cards.insert(cards.end(), az.controllers.begin(), az.controllers.end());
        if (std::ssize(cards) != request.azs[i].brokers + request.azs[i].controllers)
            return u"a card is missing"_s;
        if (!areApartIn(cards, {QPoint(), az.frame.size()})) return u"cards overlap or stick out"_s;

        for (const QRect& card : cards)
            if (card.width() < 110 || card.height() < 20) return u"a card is too small to read"_s;
    }

    return areApartIn(frames, {0, 0, request.available.width(), layout.height})
               ? QString()
               : u"AZs overlap or stick out"_s;
}

} // namespace

class CanvasLayoutTest : public QObject {
    Q_OBJECT
private slots:
    void cards_get_more_compact_as_the_cluster_grows() {
        const QSize available(1180, 460);
        QCOMPARE(canvasLayoutFor({1, 1, 1}, available).density, ui::CardDensity::rich);
        QCOMPARE(canvasLayoutFor({10, 10, 10}, available).density, ui::CardDensity::compact);
        QCOMPARE(canvasLayoutFor({17, 17, 17, 17, 16, 16}, available).density, ui::CardDensity::line);
    }

    void a_narrow_but_tall_canvas_keeps_its_logs() {
        for (int width = 300; width < 700; ++width) {
            const ui::CanvasRequest request{
                .azs = {{1, 1}, {1, 1}, {1, 1}}, .logRows = 3, .available = {width, 460}};
            FOR_CASE(std::to_string(width),
                     QCOMPARE(ui::layOutCanvas(request).density, ui::CardDensity::logs));
        }
    }

    void thirty_brokers_fit_however_they_are_spread() {
        for (int a = 0; a <= 30; ++a) {
            for (int b = 0; a + b <= 30; ++b) {
                QCOMPARE_LE(canvasLayoutFor({a, b, 30 - a - b}, {880, 460}).height, 460);
            }
        }
    }

    void cards_are_readable_and_apart_for_any_counts_and_size() {
        QRandomGenerator random(59);
        for (int round = 0; round < 300; ++round) {
            ui::CanvasRequest request;
            request.available = {random.bounded(400, 3800), random.bounded(2000)};
            request.racklessControllers = random.bounded(6);
            request.scale = 1 + random.bounded(3) / 2.0;
            request.idDigits = random.bounded(1, 10);

            const int most = random.bounded(2, 50);
            for (int az = random.bounded(14); az > 0; --az)
                request.azs.push_back({random.bounded(most), random.bounded(4)});
            FOR_CASE(std::to_string(round), VERIFY_EMPTY(canvasLayoutDefect(request)));
        }
    }
};

RIPARIUM_TEST(CanvasLayoutTest)
#include "canvas_layout_test.moc"
