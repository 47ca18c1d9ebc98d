// The AWS account page: the emulation settings that all clusters share, and the AWS-only IDs that were
// substituted in API calls. UI thread.
#pragma once

#include "ui/features/msk/account_page.h"

class QCheckBox;

namespace ui {

class AwsAccountPage : public AccountPage {
    Q_OBJECT
public:
    explicit AwsAccountPage(ClusterContext& cluster, QWidget* parent = nullptr);

private:
    void refresh() override;
    void showAccount(const aws::riparium::Account& account);

    std::map<QString, QCheckBox*> checkBoxes_; ///< By the setting's name.
    TableCard* warnings_ = nullptr;
};

} // namespace ui
