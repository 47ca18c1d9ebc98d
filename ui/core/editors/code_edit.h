#pragma once
// Shows or edits source text, with line numbers and an error mark. Subclasses add highlighting. UI thread.

#include <QEvent>
#include <QKeyEvent>
#include <QPlainTextEdit>
#include <QString>
#include <QTextBlock>
#include <QTextCursor>
#include <QWidget>
#include <functional>

namespace ui {

class CodeEdit : public QPlainTextEdit {
public:
    /// `diff` tints the lines that start with + or -, and has no line numbers.
    enum class Mode { view, edit, diff };
    CodeEdit(Mode mode, const QString& accessibleName, QWidget* parent);

    /// Keeps the scroll position and the selection if the text is unchanged.
    void setCode(const QString& text);
    /// Unlike toPlainText(), it keeps no-break spaces.
    QString code() const;
    /// Marks a position, counted from 1 in lines and bytes of UTF-8. Line 0 removes the mark.
    void markError(int line, int byteColumn);
    void goToError();

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void placeGutter();
    void forVisibleLines(const std::function<void(const QTextBlock&, const QRectF&)>& visit) const;

    Mode mode_;
    QWidget* gutter_;
    QTextCursor error_;
};

} // namespace ui
