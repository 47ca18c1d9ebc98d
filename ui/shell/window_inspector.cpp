#include "ui/shell/window_inspector.h"

#include <QBoxLayout>
#include <utility>

namespace ui {

WindowInspector::WindowInspector(const PaneRegistry& registry, QWidget* parent)
    : Inspector(parent), registry_(registry) {
    setObjectName(QStringLiteral("windowInspector"));

    // One of the pane's own links may have opened another inspector.
    connect(this, &Inspector::closed, this, [this] {
        if (page_) page_->deleteLater();
    });
}

void WindowInspector::setCluster(ClusterContext* cluster) {
    if (std::exchange(cluster_, cluster) == cluster) return;

    hide();
    delete page_;
}

void WindowInspector::reveal(const QString& pane) {
    const PaneInfo* info = registry_.pane(pane);
    if (!info || !cluster_) return;

    if (currentPane() != pane) {
        delete page_;
        pane_ = pane;
        page_ = info->create(cluster_, this);
        page_->setAccessibleName(info->title);
        body()->addWidget(page_);
        setHeading(info->title);
    }

    show();
    page_->takeFocus();
}

} // namespace ui
