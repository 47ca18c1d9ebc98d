#pragma once
// The editor for the layout of a new or stopped cluster: AZ columns with a card per broker. Brokers are added
// and removed with buttons and moved by drag and drop, or by keyboard and context menu. UI thread.

#include "ui/shell/new_cluster/layout_draft.h"

#include <QWidget>
#include <vector>

class QGridLayout;
class QLabel;
class QPushButton;

namespace ui {

/// One broker of the draft. Delete removes it; Ctrl+Left and Ctrl+Right move it.
class DraftCard : public QWidget {
    Q_OBJECT
public:
    /// `place` is the broker's index in the AZ. A compact card has one line, and its details in the tooltip.
    DraftCard(LayoutDraft& draft, int az, int place, bool isCompact, QWidget* parent);
    int id() const { return id_; }
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override { return {72, sizeHint().height()}; }

protected:
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void contextMenuEvent(QContextMenuEvent* event) override;

private:
    LayoutDraft& draft_;
    int id_ = 0;
    int az_;
    bool isCompact_;
    QString details_;
    QPoint pressPosition_;
};

class DraftColumn : public QWidget {
    Q_OBJECT
public:
    DraftColumn(LayoutDraft& draft, int az, QWidget* parent = nullptr);
    /// Shows the AZ as the draft has it now.
    void rebuild();

    static constexpr auto mime = "application/x-riparium-broker";

protected:
    void paintEvent(QPaintEvent* event) override;
    void dragEnterEvent(QDragEnterEvent* event) override;
    void dragLeaveEvent(QDragLeaveEvent* event) override;
    void dropEvent(QDropEvent* event) override;

private:
    void rebuildCards();

    LayoutDraft& draft_;
    int az_;
    QLabel* title_ = nullptr;
    QLabel* subnet_ = nullptr;
    QGridLayout* cards_ = nullptr;
    QPushButton* addButton_ = nullptr;
    QLabel* hint_ = nullptr; ///< Shown while a broker is dragged over the column.
    QLabel* errorLabel_ = nullptr;
    QLabel* controllers_ = nullptr;
};

class DraftCanvas : public QWidget {
    Q_OBJECT
public:
    explicit DraftCanvas(LayoutDraft& draft, QWidget* parent = nullptr);

private:
    void rebuild();

    LayoutDraft& draft_;
    std::vector<api::AzLayout> shown_;
    std::vector<DraftColumn*> columns_;
};

} // namespace ui
