#pragma once
// The group that is open on the canvas. It takes the place of the consumers' row, with a card for each member
// that fits. Its height does not depend on them, so a rebalance moves no broker. UI thread.

#include "ui/cluster/canvas/canvas_members.h"
#include "ui/cluster/canvas/member_card.h"

#include <QWidget>
#include <vector>

class QLabel;
class QPushButton;

namespace ui {

class GroupPanel : public QWidget {
    Q_OBJECT
public:
    explicit GroupPanel(QWidget* parent);

    static int preferredHeight();

    void setGroup(CanvasGroup group);
    const CanvasGroup& group() const { return group_; }
    /// For as many members as fit.
    const std::vector<MemberCard*>& cards() const { return cards_; }
    /// The partitions of the member that has the user's attention.
    std::vector<std::int32_t> markedPartitions() const;

signals:
    void actionRequested(ui::MemberAction action, std::int32_t loadGenerator);
    void menuRequested(const ui::CanvasMember& member, const QPoint& globalPos);
    void pageRequested();
    void closeRequested();
    /// The cards have changed or moved, or the user points at another.
    void changed();

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent*) override { place(); }
    void keyPressEvent(QKeyEvent* event) override;

private:
    void buildFooter();
    void describeGroup();
    QRect cardArea() const;
    void place();
    void addCard();
    void describeOverflow();
    void listMembers();

    CanvasGroup group_;
    int first_ = 0; ///< The index of the member on the first card.
    std::vector<MemberCard*> cards_;
    QLabel* placeholder_;
    QWidget* footer_;
    QLabel* name_ = nullptr;
    QLabel* status_ = nullptr;
    QPushButton* moreButton_ = nullptr;
    QPushButton* addButton_ = nullptr;
};

} // namespace ui
