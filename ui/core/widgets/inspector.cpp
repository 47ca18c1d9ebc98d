#include "ui/core/widgets/inspector.h"

#include "ui/core/style/icons.h"
#include "ui/core/widgets/layouts.h"
#include "ui/core/widgets/wrap_layout.h"

#include <QBoxLayout>
#include <QKeyEvent>
#include <QToolButton>
#include <algorithm>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

class InspectorArea : public QWidget {
public:
    InspectorArea(QWidget* content, QWidget* inspector, InspectorWidth width)
        : QWidget(content->parentWidget()), content_(content), inspector_(inspector),
          handle_(new QWidget(this)), width_(width) {
        setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Expanding);
        content_->setParent(this);
        const bool isOpen = !inspector_->isHidden();
        inspector_->setParent(this);
        inspector_->setVisible(isOpen);
        inspector_->installEventFilter(this);

        handle_->setCursor(Qt::SplitHCursor);
        handle_->installEventFilter(this);
        handle_->raise();
    }

    QSize minimumSizeHint() const override { return content_->minimumSizeHint(); }
    QSize sizeHint() const override { return content_->sizeHint(); }

protected:
    bool event(QEvent* event) override {
        if (event->type() == QEvent::LayoutRequest) updateGeometry();
        if (event->type() == QEvent::LayoutRequest || event->type() == QEvent::Resize) arrange();
        return QWidget::event(event);
    }

    bool eventFilter(QObject* watched, QEvent* event) override {
        const QEvent::Type type = event->type();
        if (watched == inspector_ && (type == QEvent::ShowToParent || type == QEvent::HideToParent))
            arrange();

        if (watched == handle_ && type == QEvent::MouseMove) {
            const QPoint pointer = handle_->mapToParent(static_cast<QMouseEvent*>(event)->pos());
            draggedWidth_ = std::max(narrowWidth(), width() - pointer.x() - gap / 2);
            arrange();
        }
        return watched == handle_ && type == QEvent::MouseButtonPress;
    }

private:
    static constexpr int gap = 12;

    int narrowWidth() const { return 19 * fontMetrics().height(); }

    int inspectorWidth() const {
        const int standard = width_ == InspectorWidth::wide
                                 ? std::max(narrowWidth() * 3 / 2, width() * 45 / 100)
                                 : narrowWidth();
        return std::min(draggedWidth_ > 0 ? draggedWidth_ : standard, width() - gap);
    }

    void arrange() {
        handle_->setVisible(!inspector_->isHidden());
        if (inspector_->isHidden()) return content_->setGeometry(rect());

        const int left = width() - inspectorWidth();
        const int leastContent = std::min(content_->minimumSizeHint().width(), width());
        content_->setGeometry(0, 0, std::max(left - gap, leastContent), height());
        handle_->setGeometry(left - gap, 0, gap, height());
        inspector_->setGeometry(left, 0, width() - left, height());
    }

    QWidget* content_;
    QWidget* inspector_;
    QWidget* handle_;
    InspectorWidth width_;
    int draggedWidth_ = 0; ///< 0 until the user has dragged the gap.
};

QToolButton* makeCloseButton(Inspector* inspector) {
    auto* button = new QToolButton(inspector);
    button->setObjectName(u"closeInspector"_s);
    button->setAccessibleName(Inspector::tr("Close"));
    button->setToolTip(Inspector::tr("Close (Esc)"));
    QObject::connect(button, &QToolButton::clicked, inspector, &Inspector::dismiss);

    const auto setIcon = [button] { button->setIcon(style::icon(u"close"_s)); };
    QObject::connect(&style::Theme::instance(), &style::Theme::changed, button, setIcon);
    setIcon();
    return button;
}

} // namespace

Inspector::Inspector(QWidget* parent)
    : Card(parent), name_(new ElidedLabel(Qt::ElideMiddle, this)), pill_(new StatusPill(this)),
      summary_(makeNote({}, this)), actions_(new WrapLayout) {
    style::styleLabel(name_, style::Text::title);
    auto* heading = new QHBoxLayout;
    heading->addWidget(name_);
    heading->addStretch();
    setFocusProxy(makeCloseButton(this));
    heading->addWidget(focusProxy());

    auto* content = new QWidget(this);
    content_ = beginColumn(content);
    actions_->alignRowsLeft();
    summary_->hide();

    QVBoxLayout* column = Card::body();
    column->addLayout(heading);
    column->addWidget(pill_, 0, Qt::AlignLeft);
    column->addWidget(summary_);
    column->addWidget(makeScrollArea(content, this), 1);
    column->addLayout(actions_);
    hide();
}

void Inspector::setHeading(const QString& name, const QString& summary) {
    setAccessibleName(name);
    name_->setText(name);
    setOptionalText(summary_, summary);
}

void Inspector::addActions(std::initializer_list<QWidget*> actions) {
    for (QWidget* action : actions) actions_->addWidget(action);
}

void Inspector::dismiss() {
    hide();
    emit closed();
}

void Inspector::showEvent(QShowEvent* event) {
    Card::showEvent(event);

    for (Inspector* other : window()->findChildren<Inspector*>()) {
        const bool isRelated = other->isAncestorOf(this) || isAncestorOf(other);
        if (!isRelated && other->isVisible() && other->window() == window()) other->dismiss();
    }
}

void Inspector::keyPressEvent(QKeyEvent* event) {
    if (event->key() == Qt::Key_Escape) return dismiss();
    Card::keyPressEvent(event);
}

QWidget* withInspector(QWidget* content, QWidget* inspector, InspectorWidth width) {
    return new InspectorArea(content, inspector, width);
}

} // namespace ui
