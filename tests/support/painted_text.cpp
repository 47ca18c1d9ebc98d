#include "support/painted_text.h"

#include <QAbstractItemView>
#include <QAbstractScrollArea>
#include <QAbstractSpinBox>
#include <QHeaderView>
#include <QLineEdit>
#include <QPaintEngine>
#include <QPainter>
#include <QPlainTextEdit>
#include <QRegularExpression>
#include <QScrollBar>
#include <QTextEdit>
#include <functional>

using namespace Qt::StringLiterals;

namespace support {
namespace {

/// A paint engine that reports text and draws nothing.
class TextCaptureEngine : public QPaintEngine {
public:
    using TextCallback =
        std::function<void(const QString& text, const QFont& font, const QRectF& place, const QRectF& clip)>;
    explicit TextCaptureEngine(TextCallback callback)
        : QPaintEngine(AllFeatures), callback_(std::move(callback)) {}

    bool begin(QPaintDevice*) override { return true; }
    bool end() override { return true; }
    void updateState(const QPaintEngineState&) override {}
    void drawPixmap(const QRectF&, const QPixmap&, const QRectF&) override {}
    void drawTiledPixmap(const QRectF&, const QPixmap&, const QPointF&) override {}
    void drawImage(const QRectF&, const QImage&, const QRectF&, Qt::ImageConversionFlags) override {}
    void drawPath(const QPainterPath&) override {}
    void drawPolygon(const QPointF*, int, PolygonDrawMode) override {}
    void drawPolygon(const QPoint*, int, PolygonDrawMode) override {}
    void drawEllipse(const QRectF&) override {}
    void drawLines(const QLineF*, int) override {}
    void drawRects(const QRectF*, int) override {}
    void drawPoints(const QPointF*, int) override {}
    void drawTextItem(const QPointF& at, const QTextItem& item) override {
        const QTransform& map = painter()->transform();
        const qreal tall = QFontMetricsF(item.font(), paintDevice()).capHeight();
        const QRectF place(at.x(), at.y() - tall, item.width(), tall);
        const QRectF clip = painter()->hasClipping() ? map.mapRect(painter()->clipBoundingRect()) : QRectF();
        callback_(item.text(), item.font(), map.mapRect(place), clip);
    }
    Type type() const override { return User; }

private:
    TextCallback callback_;
};

/// A paint device with the size and resolution of the widget that it replaces.
class TextCaptureDevice : public QPaintDevice {
public:
    TextCaptureDevice(const QWidget& of, TextCaptureEngine& listener) : widget_(of), engine_(listener) {}
    QPaintEngine* paintEngine() const override { return &engine_; }

protected:
    int metric(PaintDeviceMetric metric) const override {
        switch (metric) {
        case PdmWidth:
            return widget_.width();
        case PdmHeight:
            return widget_.height();
        case PdmWidthMM:
            return widget_.widthMM();
        case PdmHeightMM:
            return widget_.heightMM();
        case PdmDepth:
            return 32;
        case PdmDpiX:
        case PdmPhysicalDpiX:
            return widget_.logicalDpiX();
        case PdmDpiY:
        case PdmPhysicalDpiY:
            return widget_.logicalDpiY();
        case PdmDevicePixelRatio:
            return 1;
        case PdmDevicePixelRatioScaled:
            return static_cast<int>(devicePixelRatioFScale());
        default:
            return 0;
        }
    }

private:
    const QWidget& widget_;
    TextCaptureEngine& engine_;
};

constexpr qreal unbounded_extent = 1e6;

void widen(QRectF& rect, Qt::Orientation orientation) {
    if (orientation == Qt::Horizontal)
        rect.adjust(-unbounded_extent, 0, unbounded_extent, 0);
    else
        rect.adjust(0, -unbounded_extent, 0, unbounded_extent);
}

bool hasScrollRange(const QScrollBar* bar) {
    return bar->maximum() > bar->minimum();
}

/// The area of `widget` that is visible now or after scrolling, in `window` coordinates.
QRectF reachableAreaOf(const QWidget& widget, const QWidget& window) {
    QRectF room(-unbounded_extent, -unbounded_extent, 2 * unbounded_extent, 2 * unbounded_extent);
    bool across = true, down = true; // True until an ancestor scrolls in that direction.

    for (const QWidget* at = &widget; at; at = at->parentWidget()) {
        if (const auto* area = qobject_cast<const QAbstractScrollArea*>(at->parentWidget());
            area && area->viewport() == at) {
            // A header scrolls with its table.
            if (qobject_cast<const QHeaderView*>(area)) {
                if (const auto* table = qobject_cast<const QAbstractScrollArea*>(area->parentWidget()))
                    area = table;
            }
            across = across && !hasScrollRange(area->horizontalScrollBar());
            down = down && !hasScrollRange(area->verticalScrollBar());
        }

        QRectF own(at->mapTo(&window, QPoint()), at->size());
        if (!across) widen(own, Qt::Horizontal);
        if (!down) widen(own, Qt::Vertical);
        room &= own;
        if (at == &window) break;
    }

    return room;
}

bool isTextInputWidget(const QWidget& widget) {
    if (qobject_cast<const QLineEdit*>(&widget))
        return !qobject_cast<QAbstractSpinBox*>(widget.parentWidget());
    const QWidget* parent = widget.parentWidget();
    return qobject_cast<const QPlainTextEdit*>(parent) || qobject_cast<const QTextEdit*>(parent);
}

QString nameOf(const QWidget& widget) {
    QStringList names;
    for (const QWidget* at = &widget; at && names.size() < 3; at = at->parentWidget()) {
        names.prepend(QString::fromLatin1(at->metaObject()->className()) +
                      (at->objectName().isEmpty() ? QString() : u'#' + at->objectName()));
    }
    return names.join(u'/');
}

/// Returns an empty string if the text is readable.
QString clippingProblem(const PaintedText& it) {
    constexpr qreal overhang_tolerance = 1.5; // Glyphs slightly overhang their box.
    static const QRegularExpression cutNumber(u"^[\\d\\s.,:−-]+…$"_s);

    if (it.place.left() < it.room.left() - overhang_tolerance) return u"its beginning is cut"_s;
    if (it.place.right() > it.room.right() + overhang_tolerance) return u"its end is cut"_s;
    if (it.place.top() < it.room.top() - overhang_tolerance ||
        it.place.bottom() > it.room.bottom() + overhang_tolerance)
        return u"it is cut above or below"_s;

    const bool inCell = qobject_cast<const QAbstractItemView*>(it.widget->parentWidget());
    if (inCell && cutNumber.match(it.text).hasMatch()) return u"a number without its end"_s;
    return {};
}

/// Detects overlapping texts in one widget. Views are exempt, since they paint scrolled-out items too.
bool isCovered(const PaintedText& it, const PaintedText& by) {
    constexpr qreal overlap_tolerance = 2;
    if (it.widget != by.widget || it.text == by.text) return false;
    const QRectF both = it.place & by.place;
    return both.width() > overlap_tolerance && both.height() > overlap_tolerance;
}

} // namespace

std::vector<PaintedText> paintedTexts(QWidget& window) {
    std::vector<PaintedText> texts;
    QList<QWidget*> all = window.findChildren<QWidget*>();
    all.prepend(&window);

    for (QWidget* widget : all) {
        if (!widget->isVisibleTo(&window) || widget->size().isEmpty()) continue;
        if (widget != &window && widget->isWindow()) continue;

        const QPointF origin = widget->mapTo(&window, QPoint());
        const QRectF room = reachableAreaOf(*widget, window);

        TextCaptureEngine listener(
            [&](const QString& text, const QFont& font, const QRectF& place, const QRectF& clip) {
                if (text.trimmed().isEmpty()) return;
                const QRectF held = clip.isNull() ? room : room & clip.translated(origin);
                texts.push_back({widget, text, font, place.translated(origin), held});
            });
        TextCaptureDevice capture(*widget, listener);
        widget->render(&capture, {}, {}, QWidget::RenderFlags());
    }

    return texts;
}

QStringList unreadableTexts(QWidget& window) {
    QStringList problems;
    const std::vector<PaintedText> texts = paintedTexts(window);

    for (std::size_t i = 0; i < texts.size(); ++i) {
        const PaintedText& it = texts[i];
        if (isTextInputWidget(*it.widget)) continue;

        QString why = clippingProblem(it);
        for (std::size_t by = i + 1; by < texts.size() && texts[by].widget == it.widget; ++by)
            if (isCovered(it, texts[by])) why = u"“%1” is written over it"_s.arg(texts[by].text);
        if (!why.isEmpty()) problems << u"“%1” in %2: %3"_s.arg(it.text, nameOf(*it.widget), why);
    }

    return problems;
}

} // namespace support
