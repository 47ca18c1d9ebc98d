#include "ui/shell/bottom_panel.h"

#include "ui/core/bridge/health.h"
#include "ui/core/bridge/history.h"
#include "ui/core/bridge/internal_items.h"
#include "ui/core/models/event_text.h"
#include "ui/core/style/icons.h"
#include "ui/core/style/theme.h"
#include "ui/core/widgets/banner.h"
#include "ui/core/widgets/elided_label.h"

#include <QDateTime>
#include <QEvent>
#include <QSettings>
#include <QSplitter>
#include <QStackedWidget>
#include <QTabBar>
#include <QToolButton>
#include <QVBoxLayout>
#include <algorithm>
#include <utility>

namespace ui {

using namespace Qt::StringLiterals;

BottomPanel::BottomPanel(const PaneRegistry& registry, QSplitter& splitter)
    : QFrame(&splitter), splitter_(splitter), panes_(registry.panes(PaneArea::panel)) {
    setObjectName(u"bottomPanel"_s);
    setProperty("bar", u"bottom"_s);
    header_ = buildHeader();

    stack_ = new QStackedWidget(this);
    // The contents scroll, so their size hints must not take height from the page.
    stack_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    stack_->setMinimumHeight(fontMetrics().height() * 5);

    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(12, 0, 12, 0);
    column->setSpacing(0);
    column->addWidget(header_);
    column->addWidget(stack_, 1);
    setFocusProxy(tabs_);

    splitter_.addWidget(this);
    splitter_.setChildrenCollapsible(false);
    splitter_.setStretchFactor(0, 1);

    splitter_.installEventFilter(this);
    tabs_->installEventFilter(this);
    for (Banner* banner : splitter_.widget(0)->findChildren<Banner*>(Qt::FindDirectChildrenOnly))
        banner->installEventFilter(this);
    // The panel gets back the height that it gave to a tall page.
    for (auto* pages : splitter_.widget(0)->findChildren<QStackedWidget*>(Qt::FindDirectChildrenOnly)) {
        connect(pages, &QStackedWidget::currentChanged, this, &BottomPanel::applyHeight,
                Qt::QueuedConnection);
    }

    const QSettings stored;
    userHeight_ = std::max(0, stored.value("panel/height"_L1).toInt());
    tabs_->setCurrentIndex(std::max(0, indexOf(stored.value("panel/tab"_L1).toString())));

    connect(&splitter_, &QSplitter::splitterMoved, this, [this] {
        if (!expanded_) return;
        userHeight_ = splitter_.sizes().back();
        save();
    });
    connect(tabs_, &QTabBar::currentChanged, this, &BottomPanel::onTabSelected);
    connect(tabs_, &QTabBar::tabBarClicked, this, [this](int tab) {
        if (tab == tabs_->currentIndex()) toggle();
    });
    connect(toggleButton_, &QToolButton::clicked, this, &BottomPanel::toggle);
    connect(&style::Theme::instance(), &style::Theme::changed, this, &BottomPanel::refreshTabs);

    setExpanded(stored.value("panel/expanded"_L1).toBool());
}

QWidget* BottomPanel::buildHeader() {
    auto* header = new QWidget(this);

    tabs_ = new QTabBar(header);
    tabs_->setObjectName(u"panelTabs"_s);
    tabs_->setAccessibleName(tr("Bottom panel"));
    tabs_->setExpanding(false);
    tabs_->setUsesScrollButtons(false);
    for (const PaneInfo* pane : panes_) tabs_->addTab(pane->title);

    latestEventLabel_ = new ElidedLabel(header);
    latestEventLabel_->setObjectName(u"latestEvent"_s);
    latestEventLabel_->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
    style::styleLabel(latestEventLabel_, style::Text::caption, style::Tone::muted);

    toggleButton_ = new QToolButton(header);
    toggleButton_->setObjectName(u"togglePanel"_s);
    toggleButton_->setIconSize({12, 12});

    auto* row = new QHBoxLayout(header);
    row->setContentsMargins(4, 0, 0, 0);
    row->addWidget(tabs_);
    row->addWidget(latestEventLabel_, 1);
    row->addWidget(toggleButton_);
    header->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    return header;
}

int BottomPanel::indexOf(const QString& pane) const {
    const auto found = std::ranges::find(panes_, pane, &PaneInfo::id);
    return found == panes_.end() ? -1 : static_cast<int>(found - panes_.begin());
}

QString BottomPanel::currentPane() const {
    return tabs_->currentIndex() < 0 ? QString()
                                     : panes_[static_cast<std::size_t>(tabs_->currentIndex())]->id;
}

Page* BottomPanel::content(int tab) {
    if (tab < 0 || !cluster_) return nullptr;

    const PaneInfo& pane = *panes_[static_cast<std::size_t>(tab)];
    Page*& page = contents_[{cluster_->key(), tab}];
    if (page) return page;

    page = pane.create(cluster_.data(), stack_);
    page->setAccessibleName(pane.title);
    page->setContentsMargins(0, 4, 0, 4);
    stack_->addWidget(page);

    connect(page, &Page::needsHeightChanged, this, &BottomPanel::applyHeight);
    return page;
}

void BottomPanel::setCluster(ClusterContext* cluster) {
    if (cluster_ == cluster) return;

    if (cluster_) {
        cluster_->bridge().disconnect(this);
        Health::of(cluster_->bridge()).disconnect(this);
        History::of(cluster_->bridge()).disconnect(this);
    }

    cluster_ = cluster;
    if (cluster_) {
        SessionBridge& bridge = cluster_->bridge();
        connect(&bridge, &SessionBridge::clusterChanged, this, &BottomPanel::refreshTabs);
        connect(&bridge, &SessionBridge::clusterChanged, this, &BottomPanel::refreshLatestEvent);
        connect(&Health::of(bridge), &Health::changed, this, &BottomPanel::refreshTabs);
        connect(&History::of(bridge), &History::appended, this, &BottomPanel::refreshLatestEvent);
    }

    for (int tab = 0; cluster_ && tab < tabs_->count(); ++tab)
        if (panes_[static_cast<std::size_t>(tab)]->isCreatedEarly) content(tab);
    setExpanded(expanded_);
    refreshLatestEvent();
}

void BottomPanel::removeCluster(const QString& cluster) {
    if (cluster_ && cluster_->key() == cluster) setCluster(nullptr);
    std::erase_if(contents_, [&](const auto& entry) {
        if (entry.first.first != cluster) return false;
        delete entry.second;
        return true;
    });
}

void BottomPanel::onTabSelected() {
    setExpanded(true);
    save();
}

void BottomPanel::reveal(const QString& pane, const QStringList& path) {
    const int tab = indexOf(pane);
    Page* page = content(tab);
    if (!page) return;
    tabs_->setCurrentIndex(tab);
    onTabSelected();
    if (!path.isEmpty()) page->open(path);
    page->takeFocus();
}

bool BottomPanel::find() {
    return stack_->isVisible() && isAncestorOf(window()->focusWidget()) &&
           content(tabs_->currentIndex())->find();
}

void BottomPanel::toggle() {
    setExpanded(!expanded_);
    save();
}

void BottomPanel::reset() {
    userHeight_ = 0;
    setExpanded(false);
    save();
}

void BottomPanel::setExpanded(bool expanded) {
    expanded_ = expanded;

    Page* page = expanded ? content(tabs_->currentIndex()) : nullptr;
    if (page) stack_->setCurrentWidget(page);

    if (!page && stack_->isAncestorOf(window()->focusWidget())) emit focusReleased();
    stack_->setVisible(page != nullptr);
    setVisible(!cluster_.isNull());

    style::setStyleProperty(tabs_, "collapsed", !page);
    refreshTabs();
    applyHeight();
}

bool BottomPanel::needsHeight() const {
    const auto* page = qobject_cast<const Page*>(stack_->currentWidget());
    return page && page->needsHeight();
}

void BottomPanel::applyHeight() {
    const int collapsed = header_->sizeHint().height() + 1; // The top border is 1 px.
    const bool open = !stack_->isHidden();

    setMaximumHeight(open ? QWIDGETSIZE_MAX : collapsed);
    splitter_.widget(0)->setHidden(open && needsHeight());
    layout()->activate();

    const int total = splitter_.height() - splitter_.handleWidth();
    // The default leaves ten records visible in a window that is 700 px high.
    const int preferred = userHeight_ > 0 ? userHeight_ : total * 3 / 10;
    const int wanted = open ? std::min(preferred, total * 3 / 4) : collapsed;
    splitter_.setSizes({total - wanted, wanted});
    splitter_.handle(1)->setEnabled(open);
}

bool BottomPanel::eventFilter(QObject* watched, QEvent* event) {
    if (watched == &splitter_ && event->type() == QEvent::Resize) applyHeight();
    if (watched == tabs_ && event->type() == QEvent::Leave)
        QMetaObject::invokeMethod(this, &BottomPanel::refreshTabs, Qt::QueuedConnection);

    // The window's messages appear in the page area, which an enlarged panel hides.
    const bool showsMessage = event->type() == QEvent::ShowToParent && qobject_cast<Banner*>(watched);
    if (showsMessage && splitter_.widget(0)->isHidden() && expanded_) toggle();
    return QFrame::eventFilter(watched, event);
}

void BottomPanel::refreshTabs() {
    const QSignalBlocker blocker(tabs_);
    // A count changes the width of its tab, which would move the tabs after it.
    const int hovered = tabs_->underMouse() ? tabs_->tabAt(tabs_->mapFromGlobal(QCursor::pos())) : -1;

    for (int tab = 0; tab < tabs_->count(); ++tab) {
        const PaneInfo& pane = *panes_[static_cast<std::size_t>(tab)];
        const QString count = cluster_ && pane.count ? pane.count(*cluster_) : QString();
        const QString text = count.isEmpty() ? pane.title : pane.title + u' ' + count;

        // Each setter lays the whole bar out again, so it is called only for a change.
        const QColor color = style::colors().bad.text;
        if (tab >= hovered && (tabs_->tabText(tab) != text || tabs_->tabData(tab) != color)) {
            tabs_->setTabText(tab, text);
            tabs_->setTabIcon(tab, count.isEmpty() ? QIcon() : style::icon(pane.icon, color));
            tabs_->setTabData(tab, color);
        }

        // Without a cluster the panel is hidden, and it keeps its tab for the next cluster.
        const bool available = !cluster_ || pane.appliesTo(*cluster_);
        if (tabs_->isTabVisible(tab) != available) tabs_->setTabVisible(tab, available);
    }

    toggleButton_->setIcon(style::icon(expanded_ ? u"chevron-down"_s : u"chevron-up"_s));
    toggleButton_->setAccessibleName(expanded_ ? tr("Collapse the panel") : tr("Expand the panel"));
    toggleButton_->setToolTip(toggleButton_->accessibleName() + u" (Ctrl+J)"_s);
}

void BottomPanel::refreshLatestEvent() {
    if (!cluster_) return latestEventLabel_->clear();
    const auto& events = History::of(cluster_->bridge()).events();
    const auto event = std::find_if_not(events.rbegin(), events.rend(), isEventHidden);
    if (event == events.rend()) return latestEventLabel_->clear();
    latestEventLabel_->setText(QDateTime::fromMSecsSinceEpoch(event->time_ms).toString(u"HH:mm:ss  "_s) +
                               eventMessage(*event));
}

void BottomPanel::save() const {
    QSettings stored;
    stored.setValue("panel/expanded"_L1, expanded_);
    stored.setValue("panel/tab"_L1, currentPane());
    stored.setValue("panel/height"_L1, userHeight_);
}

} // namespace ui
