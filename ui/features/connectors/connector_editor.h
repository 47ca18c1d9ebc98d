#pragma once
// The dialog that creates or reconfigures a connector. UI thread.

#include "features/kafka_connect/api/connector_status.h"
#include "ui/core/panes/cluster_context.h"

#include <QDialog>
#include <QLabel>
#include <QLineEdit>
#include <QTabWidget>

namespace ui {

class Banner;
class Choice;
class ConfigTextTab;
class ConnectorDraft;
class SettingsForm;

class ConnectorEditor : public QDialog {
    Q_OBJECT
public:
    /// If `className` is empty, the user chooses the class. Shows the connector once it is created.
    static void start(ClusterContext& cluster, QWidget* owner, const std::string& className = {});
    /// With a `key`, the form starts with a search for it.
    static void edit(ClusterContext& cluster, QWidget* owner, const api::ConnectorStatus& connector,
                     const QString& key = {});

protected:
    /// Enter only validates a field. Ctrl+Enter saves.
    void keyPressEvent(QKeyEvent* event) override;

private:
    ConnectorEditor(ClusterContext& cluster, const api::ConnectorStatus& existing, QWidget* parent);
    QWidget* buildIdentity();
    void buildTabs();
    void chooseClass(const std::string& className);
    void showIdentity();
    void refresh();
    void save();
    void onValidated();
    void onSaved(const QString& failure);

    enum class Step { editing, validating, saving };
    ClusterContext& cluster_;
    api::ConnectorStatus existing_;
    ConnectorDraft* draft_;
    Step step_ = Step::editing;
    QString proposedName_; ///< It follows the class until the user changes it.
    QWidget* identity_;
    Choice* class_;
    QLineEdit* name_;
    QTabWidget* tabs_;
    SettingsForm* form_;
    ConfigTextTab* text_;
    QLabel *notices_, *status_;
    Banner* banner_;
    QPushButton* save_;
};

} // namespace ui
