#pragma once
// The members of the group that is open on the canvas, with their partitions. UI thread.

#include "ui/cluster/canvas/canvas_clients.h"

#include <QString>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace ui {

struct CanvasMember {
    QString name;
    std::string clientId;
    std::vector<std::int32_t> partitions; ///< Of the chosen topic, sorted.
    std::set<std::int32_t> leaders;       ///< The reachable leaders of its partitions on the canvas.
    QString summary;                      ///< Stands in for `partitions` if that is empty.
    bool isIdle = false;                  ///< It has no partition, although no rebalance is under way.
    QString note;                         ///< Something unusual, such as "paused".
    const style::StateColors* alert = nullptr;

    std::optional<std::int32_t> loadGenerator; ///< Set while that can be stopped or slowed down.
    bool isSlow = false;

    bool operator==(const CanvasMember&) const = default;
};

struct CanvasGroup {
    CanvasClient client;
    std::vector<CanvasMember> members; ///< Sorted by name, within readers and others if there are many.
    std::optional<std::int32_t> modelGenerator; ///< The load generator after which a new member is made.
    bool isEmpty = false;                       ///< It is known to have no members.
    bool isPast = false;

    bool operator==(const CanvasGroup&) const = default;
};

/// `client` is the group's entry in canvasClientsOf().
CanvasGroup canvasGroupOf(const ClientSources& sources, const CanvasClient& client);

/// "Partitions 0, 3", or the summary; and the note.
QString memberDescription(const CanvasMember& member);

} // namespace ui
