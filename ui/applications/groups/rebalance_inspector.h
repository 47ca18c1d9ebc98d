#pragma once
// The cause and the cost of one rebalance. UI thread.

#include "analysis/assignment_history.h"
#include "ui/core/widgets/inspector.h"

class QPushButton;

namespace ui {

class FactList;

class RebalanceInspector : public Inspector {
    Q_OBJECT
public:
    explicit RebalanceInspector(QWidget* parent);

    /// `refetched` is unset if it is not known.
    void set(const api::AssignmentHistory::Rebalance& rebalance, std::optional<std::int64_t> refetched,
             bool canReplay);

signals:
    void replayRequested();

private:
    QLabel* causes_;
    FactList* facts_;
    QLabel* note_;
    QPushButton* replay_;
};

} // namespace ui
