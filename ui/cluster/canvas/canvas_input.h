#pragma once
// Handles the mouse and the keys on the brokers' cards: the selection, the current replica and dragging.
// The cards together are one tab stop, and the arrow keys move among them. UI thread.

#include "ui/cluster/canvas/replica_drag.h"

#include <QTimer>

namespace ui {

class CanvasInput : public QObject {
    Q_OBJECT
public:
    explicit CanvasInput(AzCanvas& canvas);

    /// Without a check, nothing can be dragged.
    void setMoveCheck(MoveCheck check) { moveCheck_ = std::move(check); }
    bool isDragging() const { return drag_ != nullptr; }

    void select(std::set<std::int32_t> brokers);
    /// Clears the selection at the user's request.
    void dismiss();
    const std::set<std::int32_t>& selection() const { return selection_; }
    /// Marks the partition's replicas, and brings their chips into view.
    void setCurrentPartition(std::optional<std::int32_t> partition);
    std::optional<std::int32_t> currentPartition() const { return current_; }
    /// The partition under the pointer, or else the current one.
    std::optional<std::int32_t> markedPartition() const { return hovered_ ? hovered_ : current_; }

    /// Marks the replicas of a member's partitions, which are sorted.
    void markMemberPartitions(std::vector<std::int32_t> partitions);

    /// The canvas calls this when another topic is chosen.
    void forgetPartition();
    /// The canvas calls this when its cards have changed.
    void revalidate();

signals:
    void brokersMenu(const std::vector<std::int32_t>& brokers, const QPoint& globalPos);
    void brokerActivated(std::int32_t broker);
    void removalRequested(const std::vector<std::int32_t>& brokers);
    void additionRequested(const std::string& az);

    void replicaMenu(const api::PartitionKey& key, std::int32_t broker, const QPoint& globalPos);
    void replicaActivated(const api::PartitionKey& key);
    void replicaDropped(const api::PartitionKey& key, std::int32_t from, std::int32_t to);
    /// The user has yet to name the target.
    void moveRequested(const api::PartitionKey& key, std::int32_t from);
    void leaderRequested(const api::PartitionKey& key, std::int32_t broker);

    void dismissed();
    void marksChanged();
    void dragEnded();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void press(BrokerCard& card, const QMouseEvent& event);
    void move(BrokerCard& card, const QMouseEvent& event);
    void release(BrokerCard& card, const QMouseEvent& event);
    void endDrag();

    bool pressKey(BrokerCard& card, const QKeyEvent& event);
    bool pressEditKey(BrokerCard& card, int key);
    void pressArrow(BrokerCard& card, const QPoint& direction, Qt::KeyboardModifiers modifiers);
    bool stepAlongChips(const BrokerCard& card, int step);

    void toggle(std::int32_t broker);
    void selectUpTo(const BrokerCard& card);
    std::vector<std::int32_t> brokersFor(const BrokerCard& card) const;
    std::optional<api::PartitionKey> currentReplica(const BrokerCard& card) const;
    void activate(const BrokerCard& card);
    void openMenu(BrokerCard& card, std::optional<QPoint> pointer);
    void listReplicas(BrokerCard& card);
    void applyMarks();

    AzCanvas& canvas_;
    MoveCheck moveCheck_;
    std::set<std::int32_t> selection_;
    std::int32_t anchor_ = -1;                      ///< The broker from which Shift extends the selection.
    std::int32_t tabStop_ = -1;                     ///< The broker that last had the focus.
    std::optional<std::int32_t> current_, hovered_; ///< Partitions of the chosen topic.
    std::vector<std::int32_t> memberPartitions_;
    std::optional<QPoint> pressedAt_; ///< Set while the button is held on a chip.
    bool isPlainClick_ = false;       ///< It takes effect on release, because a drag may still follow.
    std::unique_ptr<ReplicaDrag> drag_;
    QTimer scrollTimer_;
};

} // namespace ui
