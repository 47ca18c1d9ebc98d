#include "ui/features/sql/sql_editor.h"

#include "ui/core/models/column_id.h"
#include "ui/core/style/colors.h"
#include "ui/core/style/format.h"
#include "ui/core/style/theme.h"

#include <QAbstractItemView>
#include <QCompleter>
#include <QStandardItemModel>
#include <QSyntaxHighlighter>
#include <QTimer>
#include <algorithm>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

QColor sqlTokenColor(api::SqlToken::Kind kind) {
    using Kind = api::SqlToken::Kind;
    const style::Colors& c = style::colors();
    if (kind == Kind::keyword) return c.az[0].text;
    if (kind == Kind::number || kind == Kind::variable) return c.az[1].text;
    if (kind == Kind::string) return c.az[2].text;
    if (kind == Kind::type) return c.az[3].text;
    return kind == Kind::comment ? c.textMuted : c.text;
}

class SqlHighlighter : public QSyntaxHighlighter {
public:
    using QSyntaxHighlighter::QSyntaxHighlighter;

protected:
    /// A block's state is the first character of the token that it leaves open, or 0.
    void highlightBlock(const QString& text) override {
        constexpr int max_highlighted_length = 2000;

        const int open = previousBlockState();
        std::string line;
        if (open > 0) line = {static_cast<char>(open), '*', ' '};
        int position = -static_cast<int>(line.size());
        line += text.toStdString();

        std::size_t offset = 0;
        setCurrentBlockState(0);
        for (const api::SqlToken& token : api::sql_tokens(line)) {
            const int start = std::max(0, position);
            position += static_cast<int>(qt(line.substr(offset, token.end() - offset)).size());
            offset = token.end();

            if (start < max_highlighted_length) setFormat(start, position - start, sqlTokenColor(token.kind));
            if (!token.closed) setCurrentBlockState(token.text.front());
        }
    }
};

} // namespace

SqlEditor::SqlEditor(Completer complete, QWidget* parent)
    : CodeEdit(Mode::edit, tr("SQL statements"), parent), complete_(std::move(complete)),
      candidates_(new QStandardItemModel(this)), popup_(new QCompleter(candidates_, this)) {
    setObjectName(u"sqlEditor"_s);
    setPlaceholderText(tr("Ctrl+Enter runs a statement. Ctrl+Space completes a word."));
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);

    auto* highlighter = new SqlHighlighter(document());
    connect(&style::Theme::instance(), &style::Theme::changed, highlighter, &QSyntaxHighlighter::rehighlight);
    connect(document(), &QTextDocument::contentsChange, this, [this] { markError(0, 0); });

    popup_->setWidget(this);
    popup_->popup()->setFont(font());
    popup_->popup()->setProperty("popup", true);
    connect(popup_, qOverload<const QModelIndex&>(&QCompleter::activated), this,
            &SqlEditor::insertCompletion);
}

std::size_t SqlEditor::byteOffset(int position) const {
    return code().left(position).toStdString().size();
}

QTextCursor SqlEditor::selectBytes(std::size_t from, std::size_t to) const {
    const std::string script = code().toStdString();
    QTextCursor range(document());
    range.setPosition(static_cast<int>(qt(script.substr(0, from)).size()));
    range.setPosition(static_cast<int>(qt(script.substr(0, to)).size()), QTextCursor::KeepAnchor);
    return range;
}

std::vector<api::SqlStatement> SqlEditor::currentStatements() const {
    const std::string script = code().toStdString();
    const std::size_t from = byteOffset(textCursor().selectionStart());

    if (textCursor().hasSelection()) {
        auto selected = api::split_sql(script.substr(from, byteOffset(textCursor().selectionEnd()) - from));
        for (api::SqlStatement& it : selected) it.offset += from;
        return selected;
    }

    std::vector<api::SqlStatement> current;
    const std::size_t lineStart = byteOffset(textCursor().block().position());
    for (const api::SqlStatement& it : api::split_sql(script)) {
        const bool startsCursorLine =
            it.start.line == textCursor().blockNumber() + 1 &&
            (current.empty() || current[0].offset + current[0].text.size() <= lineStart);
        if (current.empty() || it.offset <= from || startsCursorLine) current = {it};
    }

    return current;
}

void SqlEditor::insertStatements(QTextCursor at, const QString& text) {
    const int start = at.selectionStart();
    at.insertText(text);
    if (api::split_sql(text.toStdString()).size() > 1) {
        const int end = at.position();
        at.setPosition(start);
        at.setPosition(end, QTextCursor::KeepAnchor);
    }

    setTextCursor(at);
    setFocus();
}

void SqlEditor::appendStatements(const QString& text) {
    const auto before = api::split_sql(code().toStdString());
    if (!before.empty() && !before.back().terminated) {
        const std::size_t end = before.back().offset + before.back().text.size();
        selectBytes(end, end).insertText(u";"_s);
    }
    moveCursor(QTextCursor::End);
    if (!document()->isEmpty()) insertPlainText(code().endsWith(u'\n') ? u"\n"_s : u"\n\n"_s);
    insertStatements(textCursor(), text);
}

std::optional<std::size_t> SqlEditor::offsetOf(const api::SqlStatement& statement) const {
    const std::string script = code().toStdString();
    if (script.find(statement.text, statement.offset) == statement.offset) return statement.offset;
    for (const api::SqlStatement& it : api::split_sql(script))
        if (it.text == statement.text) return it.offset;
    return std::nullopt;
}

std::optional<api::SqlPosition> SqlEditor::positionOf(const api::SqlStatement& statement,
                                                      const api::SqlError& error) const {
    const auto start = offsetOf(statement);
    if (!start) return std::nullopt;
    return api::sql_position_at(code().toStdString(),
                                *start + api::sql_offset_at(statement.text, {error.line, error.column}));
}

void SqlEditor::showError(const api::SqlStatement& statement, const api::SqlError& error) {
    const auto position = positionOf(statement, error);
    if (!position) return;

    const std::size_t offset = api::sql_offset_at(code().toStdString(), *position);
    const QTextCursor at = selectBytes(offset, offset);
    const QString before = at.block().text().left(at.positionInBlock());

    markError(at.blockNumber() + 1, static_cast<int>(before.toUtf8().size()) + 1);
    setTextCursor(at);
    // The error banner is about to make the editor shorter.
    QTimer::singleShot(0, this, &SqlEditor::ensureCursorVisible);
}

void SqlEditor::replaceStatement(const api::SqlStatement& statement, const QString& text) {
    const QString terminated = text.trimmed().endsWith(u';') ? text : text + u';';
    const auto start = offsetOf(statement);
    if (!start) return appendStatements(terminated);
    insertStatements(selectBytes(*start, *start + statement.text.size()), terminated);
}

void SqlEditor::keyPressEvent(QKeyEvent* event) {
    QAbstractItemView* list = popup_->popup();
    const int key = event->key();

    if (key == Qt::Key_Space && event->modifiers() == Qt::ControlModifier) return showCompletions(true);
    if ((key == Qt::Key_Return || key == Qt::Key_Enter) && event->modifiers().testFlag(Qt::ControlModifier)) {
        list->hide();
        return emit runRequested(event->modifiers().testFlag(Qt::ShiftModifier));
    }
    if (key == Qt::Key_Shift) return CodeEdit::keyPressEvent(event);

    if (list->isVisible()) {
        // Enter still breaks the line unless the user has chosen a candidate.
        const QModelIndex chosen = list->currentIndex();
        if (key == Qt::Key_Tab || (key == Qt::Key_Return && chosen.isValid()))
            return insertCompletion(chosen.isValid() ? chosen : candidates_->index(0, firstColumn));
    }

    CodeEdit::keyPressEvent(event);
    const QString typed = event->text();
    const bool continuesWord = !typed.isEmpty() && (typed.back().isLetterOrNumber() || typed.back() == u'_');
    continuesWord ? showCompletions(false) : list->hide();
}

bool SqlEditor::focusNextPrevChild(bool next) {
    return !popup_->popup()->isVisible() && CodeEdit::focusNextPrevChild(next);
}

void SqlEditor::showCompletions(bool requested) {
    constexpr int max_candidates = 200;

    const std::size_t offset = byteOffset(textCursor().position());
    const api::SqlCompletion found = complete_(code().toStdString(), offset);
    QAbstractItemView* list = popup_->popup();
    if (found.candidates.empty() || (!requested && !list->isVisible() && offset - found.offset < 2))
        return list->hide();

    completedWord_ = selectBytes(found.offset, offset);
    candidates_->clear();
    for (const api::SqlCandidate& it : found.candidates) {
        auto* item = new QStandardItem(qt(it.text).leftJustified(18) + u"  "_s + qt(it.detail).left(60));
        item->setData(qt(it.text), Qt::UserRole);
        candidates_->appendRow(item);
        if (candidates_->rowCount() == max_candidates) break;
    }

    QRect area = cursorRect(selectBytes(found.offset, found.offset)).translated(viewport()->pos());
    area.setWidth(list->sizeHintForColumn(firstColumn) + 24);
    popup_->complete(area);
    list->setCurrentIndex(requested ? list->model()->index(0, firstColumn) : QModelIndex());
}

void SqlEditor::insertCompletion(const QModelIndex& candidate) {
    completedWord_.insertText(candidate.data(Qt::UserRole).toString());
    popup_->popup()->hide();
}

} // namespace ui
