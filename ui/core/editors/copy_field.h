#pragma once
// A read-only line or block of text with a Copy button. Selecting with the mouse also gives the exact text.
// UI thread.

#include <QFrame>

class QLineEdit;
class QPlainTextEdit;
class QPushButton;

namespace ui {

class CopyField : public QFrame {
    Q_OBJECT
public:
    enum class Lines { one, many };
    /// `what` names the text for the screen reader and the button's tooltip: "bootstrap servers".
    CopyField(const QString& what, Lines lines, QWidget* parent = nullptr);

    void setText(const QString& text);
    const QString& text() const { return text_; }
    void copy();

private:
    void updateButton();

    QString text_;
    QLineEdit* lineEdit_ = nullptr;
    QPlainTextEdit* textEdit_ = nullptr;
    QPushButton* button_ = nullptr;
    bool copied_ = false;
};

} // namespace ui
