#pragma once
// The Configuration page for all brokers (path {}) or one broker (path {"2"}). UI thread.

#include "ui/core/panes/page.h"
#include "ui/core/panes/page_parts.h"

#include <map>

class QStackedWidget;

namespace ui {

class ConfigEditor;

class ConfigurationPage : public Page {
    Q_OBJECT
public:
    explicit ConfigurationPage(ClusterContext& cluster, QWidget* parent = nullptr);

    void open(const QStringList& path) override;
    QStringList crumbs(const QStringList& path) const override;

private:
    void listBrokers();
    void showResourceEditor(const QString& broker);

    ClusterContext& cluster_;
    Choice* brokerCombo_ = nullptr;
    QStackedWidget* stack_ = nullptr;
    std::map<QString, ConfigEditor*> editors_; ///< By broker. Kept to preserve unsaved edits.
};

} // namespace ui
