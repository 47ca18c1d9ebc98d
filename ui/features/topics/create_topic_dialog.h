#pragma once
// Dialog that creates a topic. It validates while the user types and shows broker errors beside the relevant
// field. On success it opens the topic's page. UI thread.

#include "api/commands/topic_commands.h"
#include "ui/core/panes/cluster_context.h"

#include <QDialog>
#include <QTimer>

class QCheckBox;
class QComboBox;
class QLabel;
class QLineEdit;
class QPushButton;
class QScrollArea;
class QSlider;
class QSpinBox;
class QVBoxLayout;

namespace ui {

class PairTable;
class QuantityEdit;
class TieringFields;

class CreateTopicDialog : public QDialog {
    Q_OBJECT
public:
    explicit CreateTopicDialog(ClusterContext& cluster, QWidget* parent = nullptr);

    /// The command that the "Create topic" button submits.
    api::CreateTopic command() const;

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void buildFields();
    void buildPartitions();
    void buildConfigs();
    void buildTiering();
    QLabel* addField(const QString& title, QWidget* field, QLayout* line = nullptr);
    /// Enlarges the dialog to fit its fields, up to the screen size.
    void growToFit();
    void check();
    /// Why the topic cannot be created yet. Empty if it can.
    QString problem() const;
    QString overridesProblem() const;
    void create();
    void onResponse(const api::ResponseBody& response);
    void showError(const api::Failed& failed);

    ClusterContext& cluster_;
    QScrollArea* fields_ = nullptr;
    QVBoxLayout* column_ = nullptr; ///< The layout inside fields_.
    QLineEdit* name_ = nullptr;
    QLabel* nameHint_ = nullptr;
    QSpinBox* partitions_ = nullptr;
    QSlider* slider_ = nullptr;
    QLabel* partitionsHint_ = nullptr;
    QSpinBox* replication_ = nullptr;
    QLabel* replicationHint_ = nullptr;
    QuantityEdit* retentionTime_ = nullptr;
    QuantityEdit* retentionSize_ = nullptr;
    QLabel* retentionHint_ = nullptr;
    QComboBox* cleanup_ = nullptr;
    QCheckBox* tiered_ = nullptr;
    TieringFields* tiering_ = nullptr;
    QuantityEdit* messageSize_ = nullptr;
    QLabel* messageHint_ = nullptr;
    PairTable* overrides_ = nullptr;
    QLabel* overridesHint_ = nullptr;
    QLabel* errorLabel_ = nullptr;
    QPushButton* create_ = nullptr;
    bool requestInFlight_ = false;
    QTimer resizeTimer_; ///< Calls growToFit() after the layout has finished.
};

} // namespace ui
