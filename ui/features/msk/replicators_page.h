// The MSK Replicator page: the account's replicators with their state and lag, and the details of the
// selected one. UI thread.
#pragma once

#include "ui/features/msk/account_page.h"

class QLabel;

namespace ui {

/// Reads the latest value of a replicator's MessageLag metric. `done` is not called after an error.
void readReplicatorLag(AccountLink& account, const QString& name, QObject* context,
                       std::function<void(std::optional<qint64>)> done);

class ReplicatorsPage : public AccountPage {
    Q_OBJECT
public:
    explicit ReplicatorsPage(ClusterContext& cluster, QWidget* parent = nullptr);

private:
    struct Replicator {
        QJsonObject description;   ///< From DescribeReplicator; empty until loaded.
        std::optional<qint64> lag; ///< The latest value of the MessageLag metric.
    };

    void refresh() override;
    /// Calls a List operation for all its pages, and passes the items under `key` to `done`.
    void listAll(const QString& operation, const QString& key, std::function<void(const QJsonArray&)> done,
                 const QString& token = {}, QJsonArray items = {});
    void describe(const QString& replicatorArn, const QString& name);
    void showList();
    void showSelected();
    const Replicator* selected() const;
    void confirmDelete();

    std::map<QString, Replicator> replicators_; ///< By ARN.
    QJsonArray clusters_;                       ///< From ListClustersV2.
    QString createdArn_;                        ///< Selected as soon as it is listed.
    TableCard *list_, *details_;
    QLabel* stateReason_;
    QPushButton *create_, *edit_, *delete_;
};

} // namespace ui
