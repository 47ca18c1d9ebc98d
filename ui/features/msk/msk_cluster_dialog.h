// Dialog that creates a cluster through CreateClusterV2, with the fields and rules of the MSK console and a
// price estimate. UI thread.
#pragma once

#include "ui/core/bridge/account_link.h"

#include <QDialog>

class QCheckBox;
class QFormLayout;
class QLabel;
class QLineEdit;
class QSpinBox;

namespace ui {

class Choice;

class MskClusterDialog : public QDialog {
    Q_OBJECT
public:
    /// The dialog deletes itself when it is closed.
    MskClusterDialog(AccountLink& account, QWidget* parent);

private:
    void buildForm();
    void loadOptions();
    void updateForm();
    aws::AnyRequest request() const;
    void showMessage(const QString& problem);

    AccountLink& account_;
    QFormLayout* form_;
    QLineEdit* name_;
    Choice *clusterType_, *version_, *brokerType_, *zones_, *encryption_, *monitoring_;
    QSpinBox *brokers_, *storage_;
    QCheckBox *unauthenticated_, *iam_, *scram_, *prometheus_, *tiered_;
    QLabel *price_, *errorLabel_;
    QPushButton* create_;
};

/// Prompts for a CloudFormation, Terraform or DescribeClusterV2 file and creates the cluster that it
/// describes.
void importCluster(AccountLink& account, QWidget* window);

} // namespace ui
