#pragma once
// A topic's views (Records, Partitions and so on). In place of a tab bar, it has a header with the topic's
// summary and a menu of the views and related pages. The owner fills each view's page. UI thread.
#include "ui/core/panes/cluster_context.h"

#include <QTabWidget>

class QLabel;
class QMenu;
class QPushButton;

namespace ui {

class TopicViews : public QTabWidget {
    Q_OBJECT
public:
    enum View { records, partitions, configuration, consumers, storage, acls };
    /// The names of the views in locations and in the workspace file, in the order of View.
    static const QStringList& names();

    TopicViews(ClusterContext& cluster, QString topic, QWidget* parent);

    /// Hidden until the owner puts it in a layout.
    QWidget& header() { return *header_; }
    void setUnsavedConfigs(std::size_t unsaved);

protected:
    void showEvent(QShowEvent* event) override;

private:
    void refresh();
    void showSummary(const api::TopicRow& row);
    QStringList warnings() const;
    void fillViewsMenu(QMenu& menu);

    ClusterContext& cluster_;
    QString topic_;
    std::size_t unsavedConfigs_ = 0;
    QLabel* summary_ = nullptr;
    QWidget* header_ = nullptr;
    QPushButton* chooser_ = nullptr;
};

} // namespace ui
