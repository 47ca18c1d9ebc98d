#pragma once
// The row of a topic's views (Records, Partitions and so on), with the topic's summary and a menu of related
// pages. Views that do not fit move into that menu. The owner fills each view's page. UI thread.

#include "ui/core/panes/cluster_context.h"

#include <QTabWidget>

class QLabel;
class QMenu;

namespace ui {

class TopicViews : public QTabWidget {
    Q_OBJECT
public:
    enum View { records, partitions, configuration, consumers, storage, analysis, acls };
    /// The names of the views in locations and in the workspace file, in the order of View.
    static const QStringList& names();

    TopicViews(ClusterContext& cluster, QString topic, QWidget* parent);

    void setUnsavedConfigs(std::size_t unsaved);

protected:
    void showEvent(QShowEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    /// QTabWidget would draw a piece of the tab bar's base line behind the corner widget.
    void paintEvent(QPaintEvent*) override {}

private:
    void refresh();
    void showSummary(const api::TopicRow& row);
    void showCounts(const api::TopicRow& row);
    void fitWidth();
    void fillMoreMenu(QMenu& menu);

    ClusterContext& cluster_;
    QString topic_;
    std::size_t unsavedConfigs_ = 0;
    QLabel* summary_ = nullptr;
    QWidget* moves_ = nullptr;
    QWidget* more_ = nullptr;
};

} // namespace ui
