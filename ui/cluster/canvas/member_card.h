#pragma once
// One member of the open group: its partitions as chips and, for a load generator, its buttons. UI thread.

#include "ui/cluster/canvas/canvas_members.h"
#include "ui/cluster/canvas/client_row.h"

class QPushButton;

namespace ui {

/// What a load generator's member can be told from the canvas.
enum class MemberAction { add, stop, slowDown, fullSpeed };

class MemberCard : public AttentiveCard {
    Q_OBJECT
public:
    explicit MemberCard(QWidget* parent);

    /// The past has no buttons.
    void setMember(const CanvasMember& member, bool isPast);
    const CanvasMember& member() const { return member_; }
    /// Outlines the card if the member has this partition.
    void setMarkedPartition(std::optional<std::int32_t> partition);

signals:
    void actionRequested(ui::MemberAction action, std::int32_t loadGenerator);

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent*) override { placeButtons(); }

private:
    /// The card has three.
    QRect line(int index) const;
    void request(MemberAction action);
    void placeButtons();
    void paintName(QPainter& painter) const;
    void paintPartitions(QPainter& painter) const;

    CanvasMember member_;
    bool isMarked_ = false;
    QPushButton* stopButton_;
    QPushButton* speedButton_;
};

} // namespace ui
