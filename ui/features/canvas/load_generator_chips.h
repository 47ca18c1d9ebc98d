#pragma once
// The load generators, shown as rows of chips above the AZs. Each chip shows its current rate, lag or state
// and has a context menu. Hidden if there are none. UI thread.

#include "api/analysis/progress.h"
#include "ui/core/style/colors.h"
#include "ui/features/canvas/node_card.h"

#include <map>

class QToolButton;

namespace ui {

class Health;

class LoadGeneratorChip : public NodeCard {
    Q_OBJECT
public:
    explicit LoadGeneratorChip(QWidget* parent = nullptr);

    /// `health` may be null.
    void setRow(const api::RowStore& rows, const api::LoadGeneratorRow& row, const Health* health);
    /// Advances the sparkline. Call it once per second.
    void advance(const api::LoadGeneratorRow& now);
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override { return sizeHint(); }

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    QString name_, statusText_;
    const style::StateColors* colors_ = &style::colors().neutral;
    Sparkline rates_;
};

class LoadGeneratorChips : public QWidget {
    Q_OBJECT
public:
    static constexpr std::size_t max_chips = 12;

    explicit LoadGeneratorChips(QWidget* parent = nullptr);

    void setRows(const api::RowStore& rows, const Health* health);
    void advance(const api::RowStore& rows);

signals:
    void menuRequested(std::int32_t application, const QPoint& globalPos);
    /// The id is -1 for the "more" button.
    void activated(std::int32_t application);

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    void place();

    std::map<std::int32_t, LoadGeneratorChip*> chips_;
    QToolButton* moreButton_ = nullptr;
};

} // namespace ui
