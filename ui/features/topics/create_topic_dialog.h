#pragma once
// Dialog that creates a topic. It validates while the user types and shows broker errors beside the relevant
// field. On success it opens the topic's page. UI thread.

#include "api/commands/config_commands.h"
#include "api/commands/topic_commands.h"
#include "ui/core/panes/dialog_frame.h"

namespace ui {

class PairTable;
class QuantityEdit;
class TieringFields;

class CreateTopicDialog : public DialogFrame {
    Q_OBJECT
public:
    explicit CreateTopicDialog(ClusterContext& cluster, QWidget* parent = nullptr);

    void setName(const QString& name) { name_->setText(name); }
    /// The command that the "Create topic" button submits.
    api::NewTopic command() const;

private:
    void addName();
    void addPartitions();
    void addQuantities();
    void addCleanupPolicy();
    void readDefaults();
    void showDefaults(const api::ConfigResponse& broker);
    QString overridesProblem() const;
    void onResponse(const api::ResponseBody& response);

    ClusterContext& cluster_;
    QLineEdit* name_;
    QSpinBox *partitions_, *replication_;
    QuantityEdit *retentionTime_, *retentionSize_, *messageSize_;
    Choice* cleanup_;
    std::string defaultCleanup_; ///< Empty while it is unknown, so that the chosen policy is sent.
    QCheckBox* tiered_;
    TieringFields* tiering_;
    PairTable* overrides_;
};

/// Opens the dialog with the name filled in.
void promptCreateTopic(ClusterContext& cluster, const QString& name, QWidget* window);

} // namespace ui
