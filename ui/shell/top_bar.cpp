#include "ui/shell/top_bar.h"

#include "ui/core/client_config/host_ports.h"
#include "ui/core/panes/page_parts.h"
#include "ui/core/style/icons.h"

#include <QToolButton>
#include <QToolTip>

namespace ui {

using namespace Qt::StringLiterals;

TopBar::TopBar(QWidget& tabs, QWidget* parent) : QFrame(parent) {
    setProperty("bar", u"top"_s);

    startButton_ = makePrimaryButton({}, "power", this, [this] { cluster_->run(u"cluster.start"_s); });
    startButton_->setToolTip(tr("Start every broker (Ctrl+R)"));
    connectButton_ = makeButton({}, "connect", this, [this] { cluster_->run(u"cluster.connect"_s); });
    connectButton_->setToolTip(tr("Show the bootstrap servers and example settings"));

    copyButton_ = new QToolButton(this);
    copyButton_->setObjectName(u"copyBootstrap"_s);
    copyButton_->setAccessibleName(tr("Copy the bootstrap servers"));
    copyButton_->setToolTip(copyButton_->accessibleName());
    connect(copyButton_, &QToolButton::clicked, this, [this] {
        cluster_->run(u"cluster.copyBootstrap"_s);

        const api::ClusterRow& row = cluster_->bridge().cluster();
        const QString text =
            tr("Copied %1").arg(bootstrapForApplications(row)) + u'\n' + missingPortsWarning(row);
        QToolTip::showText(copyButton_->mapToGlobal(copyButton_->rect().bottomLeft()), text.trimmed());
    });

    paletteButton_ = makeButton({}, "goTo", this, [this] { emit paletteClicked(); });
    paletteButton_->setAccessibleName(tr("Go to a page, a topic or an action"));
    paletteButton_->setToolTip(paletteButton_->accessibleName());

    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(16, 0, 16, 0);
    row->setSpacing(8);
    row->addWidget(&tabs, 1, Qt::AlignBottom);
    for (QWidget* button : QWidgetList{startButton_, copyButton_, connectButton_, paletteButton_})
        row->addWidget(button);

    connect(&style::Theme::instance(), &style::Theme::changed, this, &TopBar::refreshIcons);
    refreshIcons();
    refresh();
}

void TopBar::setCluster(ClusterContext* cluster) {
    if (cluster_) cluster_->bridge().disconnect(this);
    cluster_ = cluster;
    if (cluster_) connect(&cluster_->bridge(), &SessionBridge::clusterChanged, this, &TopBar::refresh);
    refresh();
}

void TopBar::refreshIcons() {
    copyButton_->setIcon(style::icon(u"copy"_s));
    paletteButton_->setIcon(style::icon(u"search"_s));
}

void TopBar::refresh() {
    const bool isNarrow = width() < 62 * fontMetrics().height();
    connectButton_->setText(isNarrow ? tr("Connect…") : tr("Connect a client…"));
    paletteButton_->setText(isNarrow ? QString() : tr("Go to…  Ctrl+K"));

    const bool hasAddresses = cluster_ && (cluster_->isRunning() || cluster_->isExternal());
    connectButton_->setVisible(hasAddresses);
    copyButton_->setVisible(hasAddresses);
    startButton_->setVisible(cluster_ && !hasAddresses);
    if (!cluster_) return;

    const api::ClusterState state = cluster_->state();
    startButton_->setText(state == api::ClusterState::starting   ? tr("Starting…")
                          : state == api::ClusterState::stopping ? tr("Stopping…")
                                                                 : tr("Start cluster"));
    startButton_->setEnabled(!cluster_->isActive() &&
                             cluster_->bridge().cluster().capabilities.local_cluster);
}

} // namespace ui
