// The Amazon MSK page: the cluster as the MSK console shows it with the API call for each value, its
// operations, configurations and tags, and export. UI thread.
#pragma once

#include "aws/types/kafka.h"
#include "ui/features/msk/account_page.h"

class QLabel;
class QTabWidget;

namespace ui {

class ConfigurationsTab;
class CopyField;

class MskPage : public AccountPage {
    Q_OBJECT
public:
    explicit MskPage(ClusterContext& cluster, QWidget* parent = nullptr);
    /// The path names a tab, such as {"export"}.
    void open(const QStringList& path) override;
    QStringList crumbs(const QStringList&) const override { return {}; }

private:
    void refresh() override;
    QWidget* buildSummary();
    QWidget* buildOperations();
    QWidget* buildTags();
    QWidget* buildExport();
    void showFacts(const aws::kafka::GetBootstrapBrokers::Response& brokers);
    void showCommand();
    void showOperations(const aws::kafka::ListClusterOperations::Response& response);
    void addTag();
    void removeTag();
    void exportText();

    QString endpoint_;
    aws::kafka::Cluster clusterInfo_;
    std::map<QString, QString> commands_; ///< AWS CLI commands by summary row key.
    QTabWidget* tabs_;
    CopyField *command_, *exported_;
    TableCard *summaryTable_, *operations_, *tags_;
    ConfigurationsTab* configurations_;
    QPushButton *removeTag_, *save_;
    QLabel* exportNote_;
    Choice* exportFormat_;
};

} // namespace ui
