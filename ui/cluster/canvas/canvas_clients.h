#pragma once
// The producers and consumers on the canvas, and the brokers with which they exchange records. UI thread.

#include "api/rows/row_store.h"
#include "ui/core/bridge/history/client_watch.h"
#include "ui/core/style/colors.h"

#include <QString>
#include <set>

namespace ui {

class GroupStates;

/// The most cards in a row of clients. A group after them has no status, unless it is open.
inline constexpr int max_client_cards = 5;

struct CanvasClient {
    enum class Kind { producer, group, consumer };

    Kind kind = Kind::producer;
    std::string name; ///< A group ID, or else a client ID.
    QString status;   ///< Its rate, state or problem.
    QString cause;    ///< Explains the status.
    const style::StateColors* alert = nullptr;
    std::vector<std::int32_t> loadGenerators; ///< Those that have not been stopped.
    std::set<std::int32_t> brokers;           ///< Empty on an external cluster, whose protocol does not tell.
    bool showsCommits = false;                ///< The triangles on the logs are this group's.

    bool operator==(const CanvasClient&) const = default;
};

/// All of the same moment.
struct ClientSources {
    const api::RowStore& rows;
    const ClientActivity& activity;
    const GroupStates* states = nullptr; ///< Null in the past, for which they are not recorded.
    std::string topic{};                 ///< Empty for all topics.
    std::string openGroup{};             ///< It is listed even if it has nothing to do with the topic.

    const api::GroupRow* findGroup(const std::string& id) const;
};

/// The clients of the topic. They are sorted by kind and name, so a failing client keeps its place.
std::vector<CanvasClient> canvasClientsOf(const ClientSources& sources);

} // namespace ui
