#include "ui/core/editors/code_edit.h"

#include "ui/core/style/colors.h"
#include "ui/core/style/theme.h"

#include <QKeySequence>
#include <QPainter>
#include <QTextEdit>

namespace ui {

using namespace Qt::StringLiterals;

CodeEdit::CodeEdit(Mode mode, const QString& accessibleName, QWidget* parent)
    : QPlainTextEdit(parent), mode_(mode), gutter_(new QWidget(this)) {
    setAccessibleName(accessibleName);
    setFont(style::font(style::Text::mono));
    setTabChangesFocus(true);
    if (mode != Mode::edit) setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);

    gutter_->setProperty("ground", u"none"_s);
    gutter_->installEventFilter(this);

    connect(this, &QPlainTextEdit::blockCountChanged, this, &CodeEdit::placeGutter);
    connect(this, &QPlainTextEdit::updateRequest, gutter_, [this] { gutter_->update(); });

    // Qt does not wrap the text again if the margin is first set during a resize.
    placeGutter();
}

void CodeEdit::setCode(const QString& text) {
    if (text != code()) setPlainText(text);
}

QString CodeEdit::code() const {
    return document()->toRawText().replace(QChar::ParagraphSeparator, u'\n');
}

void CodeEdit::markError(int line, int byteColumn) {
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

void CodeEdit::goToError() {
    if (!error_.isNull()) setTextCursor(error_);
    setFocus();
}

void CodeEdit::forVisibleLines(const std::function<void(const QTextBlock&, const QRectF&)>& visit) const {
    for (QTextBlock block = firstVisibleBlock(); block.isValid(); block = block.next()) {
        const QRectF area = blockBoundingGeometry(block).translated(contentOffset());
        if (area.top() > viewport()->height()) break;
        visit(block, area);
    }
}

void CodeEdit::paintEvent(QPaintEvent* event) {
    QPainter painter(viewport());
    forVisibleLines([&](const QTextBlock& block, const QRectF& area) {
        const QChar sign = mode_ == Mode::diff ? document()->characterAt(block.position()) : QChar();
        if (sign == u'+') painter.fillRect(area, style::colors().ok.tint);
        if (sign == u'-' || block == error_.block()) painter.fillRect(area, style::colors().bad.tint);
    });
    painter.end();
    QPlainTextEdit::paintEvent(event);
}

bool CodeEdit::eventFilter(QObject* watched, QEvent* event) {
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

void CodeEdit::placeGutter() {
    const int margin =
        mode_ == Mode::diff
            ? 0
            : fontMetrics().horizontalAdvance(QString::number(std::max(10, blockCount()))) + 10;
    if (viewportMargins().left() != margin) setViewportMargins(margin, 0, 0, 0);
    gutter_->setGeometry(viewport()->x() - margin, viewport()->y(), margin, viewport()->height());
}

void CodeEdit::resizeEvent(QResizeEvent* event) {
    QPlainTextEdit::resizeEvent(event);
    placeGutter();
}

void CodeEdit::keyPressEvent(QKeyEvent* event) {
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
