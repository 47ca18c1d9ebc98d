#pragma once
// The Listeners tab: enables and disables listeners, validates the plan against MSK's rules and describes the
// effect on connected clients. UI thread.

#include "ui/core/panes/cluster_context.h"

#include <QWidget>

class QCheckBox;
class QLabel;
class QPushButton;

namespace ui {

class Banner;
class ListenerForm;

/// The message for a violated rule, such as "SCRAM requires TLS."
QString ruleText(api::ListenerRule rule);

class ListenersTab : public QWidget {
    Q_OBJECT
public:
    explicit ListenersTab(ClusterContext& cluster, QWidget* parent = nullptr);

private:
    QWidget* buildRules();
    void refresh();
    void showProgress();
    /// Describes how applying the plan affects clients.
    QString consequence() const;
    void apply(const api::ListenerPlan& plan, bool offerBack);

    ClusterContext& cluster_;
    std::optional<api::ListenerPlan> pendingPlan_; ///< Empty if there are no pending changes.
    ListenerForm* form_ = nullptr;
    Banner* banner_ = nullptr;
    QLabel* rules_ = nullptr;
    QLabel* impactLabel_ = nullptr;
    QCheckBox* enforceMskRules_ = nullptr;
    QPushButton* fixForMsk_ = nullptr;
    QPushButton* discard_ = nullptr;
    QPushButton* apply_ = nullptr;
    bool applying_ = false;
};

} // namespace ui
