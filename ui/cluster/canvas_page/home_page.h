#pragma once
// The Canvas page. It arranges the health sentence, the canvas, its inspectors and the replay bar, and
// decides when they are refreshed. UI thread. Source: decisions 0158 and 0189.

#include "ui/cluster/canvas/canvas_state.h"
#include "ui/core/panes/cluster_context.h"
#include "ui/core/panes/page.h"
#include "ui/core/settings/setting.h"

#include <QTimer>

namespace ui {

class AzCanvas;
class CanvasToolbar;
class NodeInspector;
class PartitionInspector;
class PlanPanel;

namespace settings {
/// What the bars on the brokers' cards show.
inline const EnumSetting<BarMeasure> barMeasure("canvas/bars", {{"replicas", BarMeasure::replicas},
                                                                {"leaders", BarMeasure::leaders},
                                                                {"diskUsage", BarMeasure::diskUsage},
                                                                {"dataSize", BarMeasure::dataSize},
                                                                {"bytesIn", BarMeasure::bytesIn}});
} // namespace settings

class HomePage : public Page {
    Q_OBJECT
public:
    HomePage(ClusterContext& cluster, QWidget* parent = nullptr);

    /// {"topic", NAME} chooses a topic, or all if NAME is empty. {"topic", NAME, PARTITION} also marks a
    /// partition, and {"topic", NAME, "group", GROUP} opens a group into its members. {"plan"} opens the
    /// planned changes. An empty path keeps the choice.
    void open(const QStringList& path) override;
    /// Opens the list of topics.
    bool find() override;

protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;
    /// Watches the height of the scroll area's viewport.
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void build();
    void connectInspectors();
    void choose(const QString& topic, const std::string& group);
    void followSelection();
    void followCluster();
    void focusPolling();
    void settleTopic();
    void refreshWithin(std::chrono::milliseconds delay);
    void refresh();
    void refreshClients();

    ClusterContext& cluster_;
    /// Empty for all topics. It stays when another topic becomes busier, so that nothing moves by itself.
    std::string topic_;
    bool isTopicSettled_ = false; ///< The user has chosen it, or records have been seen to arrive.
    std::string openGroup_;       ///< Empty if none is open.

    CanvasToolbar* toolbar_ = nullptr;
    AzCanvas* canvas_ = nullptr;
    PartitionInspector* partitionInspector_ = nullptr;
    NodeInspector* nodeInspector_ = nullptr;
    PlanPanel* planPanel_ = nullptr;
    QTimer refreshTimer_;
};

} // namespace ui
