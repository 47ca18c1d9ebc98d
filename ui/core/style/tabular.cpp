#include "ui/core/style/tabular.h"

#include <QCache>
#include <QStaticText>
#include <QTextLayout>
#include <algorithm>

namespace ui::style {
namespace {

/// One digit, or the text between digits. Shaping costs far more than painting, and while a figure changes
/// its pieces recur, so they are cached.
struct Piece {
    QStaticText text;
    qreal advance = 0;
    qreal inset = 0; ///< Centers a digit in the width of the widest.
    qreal ascent = 0;
};

bool isAsciiDigit(QChar c) {
    return c >= u'0' && c <= u'9';
}

Piece* shapePiece(const QFont& font, const QString& text) {
    const QFontMetricsF metrics(font);
    const qreal natural = metrics.horizontalAdvance(text);
    qreal advance = natural;
    if (isAsciiDigit(text.front())) {
        for (char16_t c = u'0'; c <= u'9'; ++c)
            advance = std::max(advance, metrics.horizontalAdvance(QChar(c)));
    }

    // A symbol from a fallback font can raise the ascent of its line.
    QTextLayout layout(text, font);
    layout.beginLayout();
    const QTextLine line = layout.createLine();
    layout.endLayout();

    auto* piece = new Piece{QStaticText(text), advance, (advance - natural) / 2, line.ascent()};
    piece->text.setTextFormat(Qt::PlainText);
    return piece;
}

template <class Visit>
void forEachPiece(const QFont& font, const QString& text, Visit visit) {
    // Never destroyed, because fonts must not outlive the application object.
    static auto& cache = *new QCache<std::pair<QFont, QString>, Piece>(4000);

    for (auto from = text.begin(); from != text.end();) {
        const auto to = isAsciiDigit(*from) ? from + 1 : std::find_if(from, text.end(), isAsciiDigit);
        const std::pair key(font, QString(from, to - from));
        Piece* piece = cache.object(key);
        if (!piece) {
            piece = shapePiece(font, key.second);
            cache.insert(key, piece);
        }

        visit(*piece);
        from = to;
    }
}

} // namespace

qreal tabularWidth(const QFont& font, const QString& text) {
    qreal width = 0;
    forEachPiece(font, text, [&](const Piece& piece) { width += piece.advance; });
    return width;
}

void drawTabular(QPainter& painter, const QRectF& rect, Qt::Alignment alignment, const QString& text) {
    const QFont font = painter.font();
    const QFontMetricsF metrics(font);

    qreal x = rect.left();
    if (alignment.testFlag(Qt::AlignRight)) x = rect.right() - tabularWidth(font, text);
    if (alignment.testFlag(Qt::AlignHCenter)) x = rect.center().x() - tabularWidth(font, text) / 2;
    const qreal baseline = rect.center().y() + (metrics.ascent() - metrics.descent()) / 2;

    forEachPiece(font, text, [&](const Piece& piece) {
        painter.drawStaticText(QPointF(x + piece.inset, baseline - piece.ascent), piece.text);
        x += piece.advance;
    });
}

} // namespace ui::style
