#pragma once
// Draws which member of a group had which partition over time, with a row for each partition. A time without
// a reader is hatched. A click, or Left and Right, chooses a rebalance. UI thread.

#include "analysis/assignment_history.h"

#include <QAbstractScrollArea>

#include <functional>

namespace ui {

class AssignmentTimeline : public QAbstractScrollArea {
    Q_OBJECT
public:
    using LagText = std::function<QString(const api::PartitionKey&)>;

    /// `history` must outlive the widget.
    AssignmentTimeline(const api::AssignmentHistory& history, LagText lagText, QWidget* parent);

    /// Call it whenever the history has changed.
    void reload();
    void setTimes(qint64 fromMs, qint64 untilMs);

    /// An index of the history's rebalances.
    void choose(std::optional<std::size_t> rebalance);
    std::optional<std::size_t> chosen() const { return chosen_; }

    /// In the viewport.
    QPoint pointOf(std::size_t row, qint64 timeMs) const;
    QString toolTipAt(const QPoint& point) const;

signals:
    void chosenChanged();

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    bool viewportEvent(QEvent* event) override;

private:
    using Row = std::pair<const api::PartitionKey, std::vector<api::AssignmentHistory::Change>>;

    void updateLayout();
    qreal xOf(qint64 timeMs) const;
    QRectF frameOf(const api::AssignmentHistory::Rebalance& rebalance) const;
    std::optional<std::size_t> rebalanceAt(qreal x) const;
    void paintRow(QPainter& painter, const Row& row, qreal top) const;
    void paintRebalances(QPainter& painter) const;
    void paintTimes(QPainter& painter) const;

    const api::AssignmentHistory& history_;
    LagText lagText_;
    std::vector<const Row*> rows_;
    QStringList memberNames_;
    int nameWidth_ = 0, rowHeight_ = 1;
    QRectF plot_; ///< The area of the bars.
    qint64 fromMs_ = 0, untilMs_ = 1;
    std::optional<std::size_t> chosen_;
};

} // namespace ui
