#pragma once
// The home page's list of the busiest topics, each with its rate and a link to the topic. UI thread.

#include "ui/core/panes/cluster_context.h"
#include "ui/core/widgets/card.h"

#include <vector>

class QPushButton;

namespace ui {

class TopTopics : public Card {
    Q_OBJECT
public:
    TopTopics(ClusterContext& cluster, QWidget* parent = nullptr);

protected:
    void leaveEvent(QEvent* event) override;

private:
    class Line;
    void refresh();

    static constexpr std::size_t max_lines = 6;
    ClusterContext& cluster_;
    std::vector<Line*> lines_;
};

} // namespace ui
