#include "ui/core/editors/copy_field.h"

#include "ui/core/style/icons.h"
#include "ui/core/style/theme.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QHBoxLayout>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QTimer>
#include <chrono>

namespace ui {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

CopyField::CopyField(const QString& what, Lines lines, QWidget* parent) : QFrame(parent) {
    setProperty("card", u"code"_s);

    button_ = new QPushButton(this);
    button_->setToolTip(tr("Copy the %1").arg(what));
    button_->setAccessibleName(button_->toolTip());

    QWidget* text = nullptr;
    if (lines == Lines::one) {
        text = lineEdit_ = new QLineEdit(this);
        lineEdit_->setReadOnly(true);
        style::setKind(button_, "quiet"_L1);

        // A small font lets three bootstrap addresses fit beside the cluster diagram.
        QFont small = style::font(style::Text::mono);
        small.setPointSizeF(style::font(style::Text::caption).pointSizeF() * 0.97);
        lineEdit_->setFont(small);
    } else {
        text = textEdit_ = new QPlainTextEdit(this);
        textEdit_->setReadOnly(true);
        textEdit_->setFont(style::font(style::Text::mono));
        textEdit_->setLineWrapMode(QPlainTextEdit::NoWrap);
        textEdit_->setTabChangesFocus(true);
    }

    text->setAccessibleName(what);

    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(2, 4, 4, 4);
    row->addWidget(text, 1);
    row->addWidget(button_, 0, lines == Lines::one ? Qt::AlignVCenter : Qt::AlignTop);

    connect(button_, &QPushButton::clicked, this, &CopyField::copy);
    connect(&style::Theme::instance(), &style::Theme::changed, this, &CopyField::updateButton);
    updateButton();
}

void CopyField::setText(const QString& text) {
    if (text_ == text) return;
    text_ = text;
    if (lineEdit_) {
        lineEdit_->setText(text);
        lineEdit_->setCursorPosition(0);
    } else {
        textEdit_->setPlainText(text);
    }
}

void CopyField::copy() {
    QGuiApplication::clipboard()->setText(text_);
    copied_ = true;
    updateButton();
    QTimer::singleShot(1500ms, this, [this] {
        copied_ = false;
        updateButton();
    });
}

void CopyField::updateButton() {
    // A single-line field shows only the icon, to save space.
    button_->setText(lineEdit_ ? QString() : copied_ ? tr("Copied") : tr("Copy"));
    button_->setIcon(style::icon(copied_ ? u"check"_s : u"copy"_s));
}

} // namespace ui
