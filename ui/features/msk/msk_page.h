// The Amazon MSK page: the cluster as the MSK console shows it, with its
// operations, configurations, secrets and tags, and export. UI thread.
#pragma once

#include "aws/types/kafka.h"
#include "ui/features/msk/account_page.h"

class QFormLayout;

namespace ui {

class ConfigurationsTab;
class CopyField;
class ScramSecretsTab;

class MskPage : public AccountPage {
    Q_OBJECT
public:
    explicit MskPage(ClusterContext& cluster, QWidget* parent = nullptr);
    /// The path names a tab, such as {"export"}.
    void open(const QStringList& path) override;

private:
    void refresh() override;
    QWidget* buildSummary();
    QWidget* buildOperations();
    QWidget* buildTags();
    QWidget* buildExport();
    void showCluster();
    void showCopyFields(const aws::kafka::GetBootstrapBrokers::Response& brokers);
    void showOperations(const aws::kafka::ListClusterOperations::Response& response);
    void editMonitoringLevel();
    void addTag();
    void removeTag();
    void exportText();

    QString endpoint_;
    aws::kafka::Cluster clusterInfo_;
    DetailPane* header_;
    QLabel* stateReason_;
    QFormLayout* copyForm_;
    std::map<QString, CopyField*> copyFields_; ///< By label.
    std::map<QString, QLabel*> facts_;         ///< By path in the DescribeClusterV2 response.
    QTabWidget* tabs_;
    CopyField* exported_;
    TableCard *operations_, *tags_;
    ConfigurationsTab* configurations_;
    ScramSecretsTab* secrets_;
    QPushButton *monitoring_, *removeTag_, *save_;
    QLabel* exportNote_;
    Choice* exportFormat_;
};

} // namespace ui
