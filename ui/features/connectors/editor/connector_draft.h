#pragma once
// The configuration that the editor's tabs share, with its definition and validation errors. It holds typed
// passwords, so it is never stored and ends with the editor. UI thread.

#include "features/kafka_connect/api/connector_commands.h"
#include "ui/core/panes/latest_request.h"

#include <QObject>
#include <QStringList>

namespace ui {

class ConnectorDraft : public QObject {
    Q_OBJECT
public:
    /// `existing` has no name for a new connector.
    ConnectorDraft(ClusterContext& cluster, const api::ConnectorStatus& existing, QObject* parent);

    bool isNew() const { return existing_.name.empty(); }
    api::ConnectorRef ref() const;
    const api::ConnectProperties& config() const { return config_; }
    /// Neither validates. An existing connector keeps its name.
    void setConfig(api::ConnectProperties config);
    void setValue(const std::string& key, const QString& value);

    /// Plugins log in to their server to validate, so call this only when the user has finished a value.
    void validate();
    bool isValidating() const { return validating_; }
    /// The definition from the last validation, followed by the keys that only the configuration has.
    std::vector<api::ConnectorConfigKey> keys() const;
    /// The keys that had errors in the last validation.
    QStringList invalidKeys() const;
    const std::vector<std::string>& notices() const { return validation_.notices; }
    /// Why the last validation or the list of plugins failed, or an empty string.
    const QString& failure() const { return failure_; }
    const std::vector<api::ConnectPlugin>& plugins() const { return plugins_; }

signals:
    void pluginsLoaded();
    /// The connector's class changed, so the previous definition no longer applies.
    void classChanged();
    /// Emitted by setConfig(), and when a validation starts or ends.
    void changed();
    void validated();

private:
    void addSuggestions(api::ConnectorConfigKey& key) const;

    ClusterContext& cluster_;
    api::ConnectorRef existing_;
    api::ConnectProperties config_;
    std::vector<api::ConnectPlugin> plugins_;
    api::ConnectorValidationResponse validation_;
    LatestRequest request_;
    bool validating_ = false;
    QString failure_;
};

} // namespace ui
