#include "ui/core/widgets/banner.h"

#include "ui/core/style/icons.h"
#include "ui/core/style/theme.h"
#include "ui/core/widgets/elided_label.h"

#include <QGuiApplication>
#include <QHBoxLayout>
#include <QLabel>
#include <QProgressBar>
#include <QPushButton>
#include <QTimer>
#include <utility>

namespace ui {

using namespace Qt::StringLiterals;

Banner::Banner(QWidget* parent, Shape shape) : QFrame(parent), shape_(shape) {
    const bool isLine = shape != Shape::wrapped;
    message_ = isLine ? new ElidedLabel(this) : new QLabel(this);
    message_->setTextFormat(Qt::PlainText); // Messages contain names that clients choose.
    message_->setWordWrap(!isLine);
    if (!isLine) message_->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    message_->setFocusPolicy(Qt::NoFocus);

    actionButton_ = new QPushButton(this);
    if (isLine) style::setKind(actionButton_, "link"_L1);

    closeButton_ = new QPushButton(this);
    style::setKind(closeButton_, "quiet"_L1);
    closeButton_->setAccessibleName(tr("Dismiss"));
    closeButton_->setToolTip(tr("Dismiss"));

    progressBar_ = new QProgressBar(this);
    progressBar_->setRange(0, 0);
    progressBar_->setTextVisible(false);
    progressBar_->setFixedWidth(96);

    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(isLine ? QMargins(10, 0, 2, 0) : QMargins(14, 8, 8, 8));
    row->setSpacing(isLine ? 4 : 12);
    row->addWidget(progressBar_);
    row->addWidget(message_, 1);
    row->addWidget(actionButton_);
    row->addWidget(closeButton_);

    connect(actionButton_, &QPushButton::clicked, this, [this] {
        if (!actionCallback_) return emit triggered();
        hide();
        std::exchange(actionCallback_, {})();
    });
    connect(closeButton_, &QPushButton::clicked, this, [this] {
        hide();
        emit dismissed();
    });

    hide();
}

void Banner::showMessage(Kind kind, const QString& message, const QString& action,
                         std::function<void()> run) {
    display(kind == Kind::bad       ? u"bad"_s
            : kind == Kind::warning ? u"warning"_s
                                    : u"info"_s,
            message, action, false);
    actionCallback_ = std::move(run);
}

void Banner::progress(const QString& message, const QString& action) {
    display(u"info"_s, message, action, true);
}

void Banner::setProblem(const QString& problem) {
    if (std::exchange(problem_, problem) == problem) return;
    problem.isEmpty() ? hide() : showMessage(Kind::warning, problem);
}

QString Banner::message() const {
    return message_->text();
}

void Banner::setVisible(bool visible) {
    constexpr int retryMs = 100;
    wantsVisible_ = visible;

    const QWidget* parent = parentWidget();
    const bool isPressed = QGuiApplication::mouseButtons() != Qt::NoButton && parent && parent->underMouse();
    if (!isPressed || visible == isVisible()) return QFrame::setVisible(visible);

    QTimer::singleShot(retryMs, this, [this] { setVisible(wantsVisible_); });
}

void Banner::display(const QString& kind, const QString& message, const QString& action, bool moving) {
    actionCallback_ = {};
    style::setStyleProperty(this, "banner", kind);
    message_->setText(message);

    actionButton_->setText(action);
    actionButton_->setVisible(!action.isEmpty());
    closeButton_->setIcon(style::icon(u"close"_s));
    closeButton_->setVisible(!moving && shape_ != Shape::lastingLine);
    progressBar_->setVisible(moving);

    setAccessibleName(message);
    show();
}

} // namespace ui
