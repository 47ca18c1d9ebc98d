#pragma once
// Editor for the configuration of any api::ConfigResource. The broker validates pending edits, which
// are saved together and can be undone. UI thread.

#include "ui/core/configuration/config_model.h"
#include "ui/core/panes/page_parts.h"

class QListWidget;

namespace ui {

class ConfigValueEditor;

class ConfigEditor : public QWidget {
    Q_OBJECT
public:
    ConfigEditor(ClusterContext& cluster, api::ConfigResource owner, QWidget* parent = nullptr);

    ConfigModel& model() { return model_; }
    /// Reloads the configuration and keeps pending edits.
    void load();
    /// Shows the pending changes and saves them after confirmation.
    void review();
    /// Filters the table by this key, and selects it once the entries are loaded.
    void showKey(const QString& key);

protected:
    void showEvent(QShowEvent* event) override;

private:
    QLayout* buildBar();
    QLayout* buildTable();
    QWidget* buildFoot();
    void fillCategories();
    void refresh();
    void refreshSaveButton();
    void selectPendingKey();
    void describeCurrent();
    void showEmptyState();
    /// Asks the broker to validate the changes without applying them.
    void check();
    /// Calls `then`, after a confirmation in production, or if remote segments or schemas would be deleted.
    /// A change that endangers the schemas in `_schemas` is confirmed on every cluster.
    void confirmIfDestructive(const ConfigModel::Changes& changes, std::function<void()> then);
    void save();
    void onEvents(const std::vector<api::Event>& events);
    void onAvailabilityChanged();
    /// Why the configuration is unavailable. Empty if it is available.
    QString unavailableReason() const;
    /// A warning about changes that are valid but risky.
    QString warning() const;
    QString saveDisabledReason() const;
    /// The selected index in the source model. Invalid if there is none.
    QModelIndex current() const;

    ClusterContext& cluster_;
    api::ConfigResource resource_;
    ConfigModel model_;
    ConfigFilter filter_;
    QLineEdit* filterEdit_ = nullptr;
    QListWidget* categories_ = nullptr;
    DataTable* table_ = nullptr;
    EmptyState* emptyState_ = nullptr;
    QLabel* documentation_ = nullptr;
    ConfigValueEditor* valueEditor_ = nullptr;
    QLabel* errorLabel_ = nullptr;
    QLabel* status_ = nullptr;
    QPushButton* undoButton_ = nullptr;
    QPushButton* discardButton_ = nullptr;
    QPushButton* saveButton_ = nullptr;
    std::optional<qint64> savedChange_; ///< The ID of the last save in the list of changes.
    QString keyToSelect_;               ///< The key to select once the entries are loaded.
    QString unavailableReason_;         ///< The last result of unavailableReason().
    QString brokerError_;               ///< The broker's error from the last response.
    int requestSequence_ = 0;           ///< Sequence number that identifies stale validations.
    bool saving_ = false;
};

} // namespace ui
