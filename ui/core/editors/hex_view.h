#pragma once
// A hex dump with offset, hex and text columns. It paints only the visible lines, so a 100 MB record
// scrolls smoothly. Ctrl+C copies the selection as hex, and Ctrl+Shift+C copies it as text. UI
// thread.

#include "base/bytes.h"

#include <QAbstractScrollArea>

namespace ui {

class HexView : public QAbstractScrollArea {
    Q_OBJECT
public:
    explicit HexView(QWidget* parent = nullptr);

    /// Shares the buffer; no bytes are copied.
    void setBytes(base::Buffer bytes);
    qint64 lineCount() const;
    /// One line as it is painted: "00000010  7b 22 6f … |{"o…|".
    QString line(qint64 index) const;

    /// The selected bytes as a half-open range, which is empty if nothing is selected.
    std::pair<qint64, qint64> selection() const;
    void select(qint64 from, qint64 to);
    /// The selected bytes, or all bytes if nothing is selected.
    QString selectedHex() const;
    QString selectedText() const;
    /// Selects the next occurrence of the bytes, wrapping around. Returns false if there is none.
    bool find(base::Bytes wanted);

    QSize sizeHint() const override;

public slots:
    /// Handles Edit > Copy while the view has the focus.
    void copy();

signals:
    void byteClicked(qint64 at);

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void changeEvent(QEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    struct Geometry {
        int charWidth, lineHeight, hexAt, textAt, width;
    };
    Geometry geometry() const { return geometryFor(perLine_); }
    Geometry geometryFor(int bytesPerLine) const;
    int offsetDigits() const;
    void fitLines();
    void ensureVisible(qint64 at);
    void moveCursor(qint64 to, bool extend);
    /// The index of the byte nearest to the point, or -1 if there is no data.
    qint64 byteAt(const QPoint& point) const;
    qint64 size() const { return static_cast<qint64>(bytes_.size()); }
    void paintLine(QPainter& painter, const Geometry& g, qint64 index, int y) const;

    static constexpr int maxPerLine = 16, minPerLine = 4;

    base::Buffer bytes_;
    int perLine_ = maxPerLine; ///< Bytes in a line. A narrow view has fewer.
    qint64 anchor_ = 0;
    qint64 cursor_ = 0; ///< While `selecting_`, the selection spans anchor_ to cursor_, inclusive.
    bool selecting_ = false;
};

} // namespace ui
