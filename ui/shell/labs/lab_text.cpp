#include "ui/shell/labs/lab_text.h"

#include "ui/core/style/theme.h"

#include <QAbstractTextDocumentLayout>
#include <QMimeData>
#include <QRegularExpression>
#include <QTextBlock>
#include <QTextDocumentFragment>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

constexpr QChar word_joiner(0x2060);

/// Prevents a line break after the dashes of an option, which a student would type as a space.
QString withUnbrokenOptions(QString text) {
    static const QRegularExpression dashes(uR"(([ `]--?)(?=\w))"_s);
    return text.replace(dashes, uR"(\1)"_s + word_joiner);
}

class LabTextView : public QTextEdit {
public:
    using QTextEdit::QTextEdit;

protected:
    QMimeData* createMimeDataFromSelection() const override {
        auto* copied = new QMimeData;
        copied->setText(textCursor().selection().toPlainText().remove(word_joiner));
        return copied;
    }
};

QTextEdit* showLabDocument(QTextDocument* document, style::Text role, QWidget* parent) {
    auto* view = new LabTextView(parent);
    document->setParent(view);
    document->setDocumentMargin(0);
    document->setIndentWidth(20);

    view->setStyleSheet(u"QTextEdit { background: transparent; border: none; padding: 0; }"_s);
    view->setDocument(document);
    view->setFont(style::font(role));
    view->setAccessibleName(document->toPlainText().left(80));

    view->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    view->setTabChangesFocus(true);
    view->setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    view->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    view->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);

    const auto fit = [view](const QSizeF& size) { view->setFixedHeight(size.toSize().height() + 1); };
    QObject::connect(document->documentLayout(), &QAbstractTextDocumentLayout::documentSizeChanged, view,
                     fit);
    fit(document->size());
    return view;
}

void restyleLabBlock(const QTextBlock& block) {
    QTextCursor cursor(block);

    QTextBlockFormat paragraph = block.blockFormat();
    const bool isCode = paragraph.hasProperty(QTextFormat::BlockCodeLanguage);
    paragraph.setLineHeight(2, QTextBlockFormat::LineDistanceHeight);
    paragraph.setNonBreakableLines(false);
    if (!block.next().isValid()) paragraph.setBottomMargin(0);
    cursor.setBlockFormat(paragraph);

    for (const QTextLayout::FormatRange& range : block.textFormats()) {
        cursor.setPosition(block.position() + range.start);
        cursor.setPosition(cursor.position() + range.length, QTextCursor::KeepAnchor);

        // The new format keeps only the emphasis, which drops the targets of images and links.
        QTextCharFormat format;
        if (isCode || range.format.fontFixedPitch() || range.format.hasProperty(QTextFormat::FontFamilies))
            format.setFont(style::font(style::Text::mono));
        if (range.format.fontWeight() > QFont::Normal) format.setFontWeight(QFont::DemiBold);
        format.setFontItalic(range.format.fontItalic());

        if (range.format.isImageFormat())
            cursor.insertText(QString(range.length, u' '), format);
        else
            cursor.setCharFormat(format);
    }
}

} // namespace

QTextEdit* makeLabMarkdown(const QString& markdown, QWidget* parent) {
    auto* document = new QTextDocument; // It has no layout yet, so it loads no image.
    document->setMarkdown(withUnbrokenOptions(markdown),
                          {QTextDocument::MarkdownDialectCommonMark, QTextDocument::MarkdownNoHTML});
    for (QTextBlock block = document->begin(); block.isValid(); block = block.next()) restyleLabBlock(block);
    return showLabDocument(document, style::Text::body, parent);
}

QTextEdit* makeLabCode(const QString& code, QWidget* parent) {
    return showLabDocument(new QTextDocument(withUnbrokenOptions(code)), style::Text::mono, parent);
}

} // namespace ui
