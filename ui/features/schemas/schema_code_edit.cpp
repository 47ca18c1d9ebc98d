#include "ui/features/schemas/schema_code_edit.h"

#include "ui/core/style/colors.h"
#include "ui/core/style/theme.h"

#include <QKeySequence>
#include <QPainter>
#include <QRegularExpression>
#include <QRegularExpressionMatch>
#include <QSyntaxHighlighter>
#include <QTextEdit>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

class SchemaHighlighter : public QSyntaxHighlighter {
public:
    using QSyntaxHighlighter::QSyntaxHighlighter;

protected:
    void highlightBlock(const QString& text) override {
        static const QRegularExpression token(
            uR"re((//.*|/\*.*?\*/)|(/\*.*)|("(?:[^"\\]|\\.)*+"(?=\s*:))|("(?:[^"\\]|\\.)*+"?)|)re"
            uR"re((-?\b\d[\w.]*|\b(?:true|false|null)\b)|\b(syntax|edition|package|import|option|message|enum|)re"
            uR"re(oneof|map|repeated|optional|required|reserved|extend|service|rpc|returns|string|bytes|bool|)re"
            uR"re(float|double|(?:[su]?int|s?fixed)(?:32|64))\b)re"_s);
        constexpr int open_comment = 2; // The capture group, and the state of a line that ends in a comment.
        constexpr int max_highlighted_length = 2000;
        const style::Colors& c = style::colors();
        const QColor byGroup[] = {c.textMuted,  c.textMuted,  c.az[0].text,
                                  c.az[2].text, c.az[1].text, c.az[3].text};
        const QString prefix = previousBlockState() == open_comment ? u"/*"_s : QString();
        const QString line = prefix + text.left(max_highlighted_length);
        setCurrentBlockState(0);
        for (const QRegularExpressionMatch& match : token.globalMatch(line)) {
            const int start = std::max(0, static_cast<int>(match.capturedStart() - prefix.size()));
            const int end = static_cast<int>(match.capturedEnd() - prefix.size());
            setFormat(start, end - start, byGroup[match.lastCapturedIndex() - 1]);
            if (match.lastCapturedIndex() == open_comment) setCurrentBlockState(open_comment);
        }
    }
};

} // namespace

SchemaCodeEdit::SchemaCodeEdit(Mode mode, const QString& accessibleName, QWidget* parent)
    : QPlainTextEdit(parent), mode_(mode), gutter_(new QWidget(this)) {
    setAccessibleName(accessibleName);
    setFont(style::font(style::Text::mono));
    setTabChangesFocus(true);
    if (mode != Mode::edit) setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    auto* highlighter = new SchemaHighlighter(document());
    connect(&style::Theme::instance(), &style::Theme::changed, highlighter, &QSyntaxHighlighter::rehighlight);
    gutter_->setProperty("ground", u"none"_s);
    gutter_->installEventFilter(this);
    connect(this, &QPlainTextEdit::blockCountChanged, this, &SchemaCodeEdit::placeGutter);
    connect(this, &QPlainTextEdit::updateRequest, gutter_, [this] { gutter_->update(); });
}

void SchemaCodeEdit::setCode(const QString& text) {
    if (text != code()) setPlainText(text);
}

QString SchemaCodeEdit::code() const {
    return document()->toRawText().replace(QChar::ParagraphSeparator, u'\n');
}

void SchemaCodeEdit::markError(int line, int byteColumn) {
    const QTextBlock block = document()->findBlockByNumber(line - 1);
    error_ = {};
    viewport()->update();
    if (line <= 0 || !block.isValid()) return setExtraSelections({});
    const auto column = QString::fromUtf8(block.text().toUtf8().left(std::max(1, byteColumn) - 1)).size();
    error_ = QTextCursor(block);
    error_.setPosition(block.position() + std::min(static_cast<int>(column), block.length() - 1));
    QTextEdit::ExtraSelection mark{error_, {}};
    mark.cursor.movePosition(error_.atBlockEnd() ? QTextCursor::PreviousCharacter
                                                 : QTextCursor::NextCharacter,
                             QTextCursor::KeepAnchor);
    mark.format.setBackground(style::colors().bad.text);
    mark.format.setForeground(style::colors().surface);
    setExtraSelections({mark});
}

void SchemaCodeEdit::goToError() {
    if (!error_.isNull()) setTextCursor(error_);
    setFocus();
}

void SchemaCodeEdit::forVisibleLines(
    const std::function<void(const QTextBlock&, const QRectF&)>& visit) const {
    for (QTextBlock block = firstVisibleBlock(); block.isValid(); block = block.next()) {
        const QRectF area = blockBoundingGeometry(block).translated(contentOffset());
        if (area.top() > viewport()->height()) break;
        visit(block, area);
    }
}

void SchemaCodeEdit::paintEvent(QPaintEvent* event) {
    QPainter painter(viewport());
    forVisibleLines([&](const QTextBlock& block, const QRectF& area) {
        const QChar sign = mode_ == Mode::diff ? document()->characterAt(block.position()) : QChar();
        if (sign == u'+') painter.fillRect(area, style::colors().ok.tint);
        if (sign == u'-' || block == error_.block()) painter.fillRect(area, style::colors().bad.tint);
    });
    painter.end();
    QPlainTextEdit::paintEvent(event);
}

bool SchemaCodeEdit::eventFilter(QObject* watched, QEvent* event) {
    if (watched != gutter_ || event->type() != QEvent::Paint)
        return QPlainTextEdit::eventFilter(watched, event);
    QPainter painter(gutter_);
    painter.setFont(font());
    painter.setPen(style::colors().textMuted);
    forVisibleLines([&](const QTextBlock& block, const QRectF& area) {
        const QRectF cell(0, area.top(), gutter_->width() - 8, fontMetrics().height());
        if (cell.bottom() <= gutter_->height())
            painter.drawText(cell, Qt::AlignRight, QString::number(block.blockNumber() + 1));
    });
    return true;
}

void SchemaCodeEdit::placeGutter() {
    const int margin =
        mode_ == Mode::diff
            ? 0
            : fontMetrics().horizontalAdvance(QString::number(std::max(10, blockCount()))) + 10;
    if (viewportMargins().left() != margin) setViewportMargins(margin, 0, 0, 0);
    gutter_->setGeometry(viewport()->x() - margin, viewport()->y(), margin, viewport()->height());
}

void SchemaCodeEdit::resizeEvent(QResizeEvent* event) {
    QPlainTextEdit::resizeEvent(event);
    placeGutter();
}

void SchemaCodeEdit::keyPressEvent(QKeyEvent* event) {
    const bool breaksLine = event->matches(QKeySequence::InsertParagraphSeparator) ||
                            event->matches(QKeySequence::InsertLineSeparator);
    if (isReadOnly() || !breaksLine) return QPlainTextEdit::keyPressEvent(event);
    const QString line = textCursor().block().text().left(textCursor().positionInBlock());
    qsizetype indent = 0;
    while (indent < line.size() && line[indent].isSpace()) ++indent;
    insertPlainText(u'\n' + line.left(indent));
    ensureCursorVisible();
}

} // namespace ui
