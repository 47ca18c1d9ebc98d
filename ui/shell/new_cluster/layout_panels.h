#pragma once
// The side panel of the New cluster dialog. UI thread.

#include "api/rows/layout.h"
#include "ui/core/widgets/card.h"

class QLabel;
class QVBoxLayout;

namespace ui {

/// Summarizes which failures the layout tolerates.
class FaultToleranceCard : public Card {
    Q_OBJECT
public:
    explicit FaultToleranceCard(QWidget* parent = nullptr);
    /// An invalid layout gets no verdict.
    void setClusterLayout(const api::ClusterLayout& layout, bool isValid);

private:
    class Line;
    Line* brokerFailureRow_ = nullptr;
    Line* azFailureRow_ = nullptr;
    Line* processKillRow_ = nullptr;
    QLabel* topicDefaultsLabel_ = nullptr; ///< The replication defaults for new topics.
};

} // namespace ui
