#pragma once
// The page of a topic: a summary line and the Records, Partitions, Configuration, Consumers, Storage and
// Analysis tabs. The page is reused, and its tabs are recreated for each topic. UI thread.

#include "ui/core/panes/page.h"
#include "ui/core/panes/page_parts.h"

#include <QHash>

class QStackedWidget;

namespace ui {

class ConfigEditor;
class OngoingMovesLink;
class PartitionsTab;
class RecordsTab;

class TopicPane : public Page {
    Q_OBJECT
public:
    explicit TopicPane(ClusterContext& cluster, QWidget* parent = nullptr);

    /// {name}, {name, tab} or {name, "records", partition, offset}.
    void open(const QStringList& path) override;
    bool find() override;

    RecordsTab* records() { return records_; }
    ConfigEditor* config() { return config_; }
    PartitionsTab* partitions() { return partitions_; }

private:
    enum Tab { recordsTab, partitionsTab, configTab, consumersTab, storageTab, analysisTab };

    void showTopic(const QString& name);
    void refresh();
    QString summaryText(const api::TopicRow& row) const;
    const api::TopicRow* row() const;

    ClusterContext& cluster_;
    QString topic_;
    QLabel* name_ = nullptr;
    QLabel* summaryLabel_ = nullptr;
    OngoingMovesLink* moves_ = nullptr;
    QPushButton* produce_ = nullptr;
    QStackedWidget* stack_ = nullptr;
    QTabWidget* tabs_ = nullptr;
    EmptyState* notFoundState_ = nullptr;
    RecordsTab* records_ = nullptr;
    PartitionsTab* partitions_ = nullptr;
    ConfigEditor* config_ = nullptr;
    QHash<QString, ConfigEditor*> unsavedEditors_; ///< Editors with unsaved changes, by topic.
};

} // namespace ui
