#pragma once
// Dialog that sets the quotas of a user, client ID or IP address. An empty field means no limit. UI thread.

#include "api/commands/quota_commands.h"
#include "ui/core/panes/cluster_context.h"

#include <QDialog>
#include <map>

class QComboBox;
class QLabel;
class QLineEdit;
class QPushButton;

namespace ui {

class QuotaDialog : public QDialog {
    Q_OBJECT
public:
    /// If `before` has no entity, the dialog asks for one.
    QuotaDialog(ClusterContext& cluster, api::Quota before, QWidget* parent = nullptr);

private:
    enum Kind { client, user, clientOfUser, address };

    QWidget* buildEntityFields();
    QWidget* buildLimits();
    void updateForm();
    Kind kind() const;
    api::ClientQuotaEntity owner() const;
    /// The changed limits, or nullopt if a field is invalid.
    std::optional<std::map<std::string, std::optional<double>>> changes() const;
    void save();
    void submit(const api::AlterQuota& command);

    ClusterContext& cluster_;
    api::Quota original_;
    QComboBox* entityType_ = nullptr;
    QLineEdit* user_ = nullptr;
    QLineEdit* name_ = nullptr;
    struct Field {
        QLabel* title = nullptr;
        QLineEdit* line = nullptr;
    };
    std::map<std::string, Field> fields_; ///< Keyed by Kafka's quota key.
    QLabel* note_ = nullptr;
    QPushButton* save_ = nullptr;
};

} // namespace ui
