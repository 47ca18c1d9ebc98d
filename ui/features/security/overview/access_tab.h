#pragma once
// The Access tab: who can reach the cluster, with what rights, and the warnings about that. UI thread.

#include "ui/core/panes/page_parts.h"

namespace ui {

class AccessTab : public QWidget {
    Q_OBJECT
public:
    explicit AccessTab(ClusterContext& cluster, QWidget* parent = nullptr);

private:
    void refresh();

    ClusterContext& cluster_;
    Banner* warnings_ = nullptr;
    TableCard* entryPoints_ = nullptr;
};

} // namespace ui
