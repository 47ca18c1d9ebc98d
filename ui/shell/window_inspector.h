#pragma once
// The inspector for the panes of PaneArea::inspector, which open beside any page. A pane exists only while it
// is shown. UI thread.

#include "ui/core/panes/pane_registry.h"
#include "ui/core/widgets/inspector.h"

#include <QPointer>

namespace ui {

class WindowInspector : public Inspector {
    Q_OBJECT
public:
    WindowInspector(const PaneRegistry& registry, QWidget* parent);

    /// Closes the inspector if the cluster changes. `cluster` may be null.
    void setCluster(ClusterContext* cluster);
    /// Opens the pane and gives it the focus.
    Q_INVOKABLE void reveal(const QString& pane);
    /// The id of the open pane, or an empty string.
    QString currentPane() const { return isHidden() ? QString() : pane_; }

private:
    const PaneRegistry& registry_;
    ClusterContext* cluster_ = nullptr;
    QString pane_;
    QPointer<Page> page_;
};

} // namespace ui
