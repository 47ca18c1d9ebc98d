#include "ui/shell/top_bar.h"

#include "ui/core/panes/reasons.h"
#include "ui/core/style/colors.h"
#include "ui/core/style/icons.h"
#include "ui/core/style/theme.h"
#include "ui/core/widgets/elided_label.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QToolButton>

namespace ui {

using namespace Qt::StringLiterals;

TopBar::TopBar(Navigator& navigator, QWidget* parent) : QFrame(parent), navigator_(navigator) {
    setProperty("bar", u"top"_s);
    backButton_ = new QToolButton(this);
    forwardButton_ = new QToolButton(this);
    name_ = new ElidedLabel(Qt::ElideMiddle, this);
    breadcrumbLabel_ = new ElidedLabel(Qt::ElideMiddle, this);
    connectButton_ = new QPushButton(tr("Client config…"), this);
    whatIfButton_ = new QPushButton(tr("What if…"), this);
    whatIfButton_->setObjectName(u"whatIfButton"_s);
    startStopButton_ = new QPushButton(this);
    paletteButton_ = new QPushButton(tr("Go to…  Ctrl+K"), this);

    style::styleLabel(name_, style::Text::title);
    style::styleLabel(breadcrumbLabel_, style::Text::body, style::Tone::muted);

    backButton_->setToolTip(tr("Back (Alt+Left)"));
    backButton_->setAccessibleName(tr("Back"));
    forwardButton_->setToolTip(tr("Forward (Alt+Right)"));
    forwardButton_->setAccessibleName(tr("Forward"));
    paletteButton_->setAccessibleName(tr("Go to a page, a topic or an action"));

    connectButton_->setObjectName(u"connect"_s);
    startStopButton_->setObjectName(u"power"_s);
    paletteButton_->setObjectName(u"goTo"_s);

    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(12, 6, 16, 6);
    row->setSpacing(8);
    row->addWidget(backButton_);
    row->addWidget(forwardButton_);
    row->addSpacing(12);
    row->addWidget(name_);
    row->addWidget(breadcrumbLabel_);
    row->addStretch(1);
    row->addWidget(connectButton_);
    row->addWidget(whatIfButton_);
    row->addWidget(startStopButton_);
    row->addWidget(paletteButton_);

    connect(backButton_, &QToolButton::clicked, &navigator_, &Navigator::back);
    connect(forwardButton_, &QToolButton::clicked, &navigator_, &Navigator::forward);
    connect(connectButton_, &QPushButton::clicked, this, &TopBar::connectClicked);
    connect(whatIfButton_, &QPushButton::clicked, this, &TopBar::whatIfClicked);
    connect(paletteButton_, &QPushButton::clicked, this, &TopBar::paletteClicked);
    connect(startStopButton_, &QPushButton::clicked, this, [this] {
        if (!cluster_) return;
        if (cluster_->isActive())
            emit stopClicked();
        else
            emit startClicked();
    });

    connect(&style::Theme::instance(), &style::Theme::changed, this, &TopBar::update);
    update();
}

void TopBar::setBreadcrumb(ClusterContext* cluster, const QString& name, const QStringList& crumbs) {
    if (cluster_ != cluster) {
        if (cluster_) cluster_->bridge().disconnect(this);
        cluster_ = cluster;
        if (cluster_) connect(&cluster_->bridge(), &SessionBridge::clusterChanged, this, &TopBar::update);
    }

    name_->setText(name);
    crumbs_ = crumbs;
    update();
    fitBreadcrumb();
}

/// The cluster's name gives way to the page's, because the sidebar also shows it.
void TopBar::fitBreadcrumb() {
    const QString path = crumbs_.join(u"  ›  "_s);
    name_->show();
    breadcrumbLabel_->setText(path.isEmpty() ? path : u"›  "_s + path);
    if (!cluster_ || path.isEmpty() || layout()->sizeHint().width() <= width()) return;
    name_->hide();
    breadcrumbLabel_->setText(path);
}

void TopBar::update() {
    const style::Colors& c = style::colors();
    backButton_->setIcon(style::icon(u"back"_s, c.text));
    forwardButton_->setIcon(style::icon(u"forward"_s, c.text));
    backButton_->setEnabled(navigator_.canGoBack());
    forwardButton_->setEnabled(navigator_.canGoForward());
    paletteButton_->setIcon(style::icon(u"search"_s));

    connectButton_->setVisible(cluster_);
    startStopButton_->setVisible(cluster_ && !cluster_->isExternal());
    whatIfButton_->setVisible(cluster_);
    if (!cluster_) return;

    const bool hasAddresses = cluster_->isRunning() || cluster_->isExternal();
    connectButton_->setEnabled(hasAddresses);
    connectButton_->setToolTip(
        hasAddresses ? tr("Client configuration: bootstrap servers and example settings")
                     : tr("Start the cluster first. It has addresses only while it is running."));

    whatIfButton_->setEnabled(cluster_->isRunning());
    whatIfButton_->setToolTip(cluster_->isRunning()
                                  ? tr("Predict the effect of an AZ or node failure (Ctrl+Shift+W)")
                              : cluster_->isExternal() ? notRunningReason(*cluster_)
                                                       : tr("Start the cluster first."));

    const api::ClusterState state = cluster_->state();
    const bool active = cluster_->isActive();
    const bool moving = state == api::ClusterState::starting || state == api::ClusterState::stopping;
    startStopButton_->setText(state == api::ClusterState::starting   ? tr("Starting…")
                              : state == api::ClusterState::stopping ? tr("Stopping…")
                              : active                               ? tr("Stop cluster…")
                                                                     : tr("Start cluster"));
    style::setKind(startStopButton_, active ? ""_L1 : "primary"_L1);
    startStopButton_->setIcon(style::icon(active ? u"stop"_s : u"play"_s, active ? c.text : c.onPrimary));
    startStopButton_->setEnabled(!moving && cluster_->bridge().cluster().capabilities.local_cluster);
    startStopButton_->setToolTip(active ? tr("Stop every broker cleanly")
                                        : tr("Start every broker (Ctrl+R)"));
}

} // namespace ui
