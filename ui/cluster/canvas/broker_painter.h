#pragma once
// Divides and paints a broker's card at each density. Coordinates are those of the card. UI thread.

#include "ui/cluster/canvas/canvas_layout.h"
#include "ui/cluster/canvas/canvas_state.h"

#include <QPainter>
#include <algorithm>
#include <set>

namespace ui {

/// How the user's input marks a card.
struct CardMarks {
    enum class Drop { none, allowed, refused };

    bool isSelected = false;
    Drop drop = Drop::none;
    bool isUnderDrag = false;
    std::optional<std::int32_t> partition;        ///< Its chip is outlined.
    std::vector<std::int32_t> memberPartitions{}; ///< Likewise; sorted.
    bool operator==(const CardMarks&) const = default;

    bool isMarked(std::int32_t number) const {
        return number == partition || std::ranges::binary_search(memberPartitions, number);
    }
};

/// The elections of the last seconds.
struct RecentElections {
    int gained = 0;                    ///< Negative if the broker has lost leaders.
    std::set<std::int32_t> partitions; ///< Those of the chosen topic that it has taken over.
};

/// Where the chips are.
struct ChipPlaces {
    std::size_t first = 0; ///< The index in CanvasBroker::replicas of the first chip.
    std::vector<QRect> chips;
    std::vector<QRect> rows; ///< At CardDensity::logs: the row of each chip and its log.
    QRect overflow;          ///< Stands for the other replicas; empty if all fit.
};

/// Everything that a card's appearance depends on.
struct BrokerCardContents {
    CanvasBroker broker;
    CardDensity density = CardDensity::rich;
    int logRows = 0; ///< As in CanvasRequest, so that the rows of all cards are level.
    CardMarks marks;
    RecentElections elections;
    ChipPlaces places;
    bool isPast = false;
};

/// Places as many chips as fit. The first stays the same unless the replica of `revealed` would be hidden.
ChipPlaces placeChips(const BrokerCardContents& card, QSize size, std::optional<std::int32_t> revealed);

/// The broker's notes, including the one about recent elections.
std::vector<BrokerNote> cardNotes(const BrokerCardContents& card);

void paintBrokerCard(QPainter& painter, const BrokerCardContents& card, QSize size);

} // namespace ui
