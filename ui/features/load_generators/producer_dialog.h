#pragma once
// Starts a load generator that produces sample orders to a topic. UI thread.

#include "ui/core/panes/cluster_context.h"

#include <QDialog>

class QComboBox;
class QLabel;
class QLineEdit;
class QPushButton;
class QSpinBox;

namespace ui {

class ProducerDialog : public QDialog {
    Q_OBJECT
public:
    explicit ProducerDialog(ClusterContext& cluster, QWidget* parent = nullptr);

    api::StartLoadGenerators command() const;

private:
    void buildComboBoxes();
    void check();
    void start();

    ClusterContext& cluster_;
    QLineEdit* name_ = nullptr;
    QComboBox* topic_ = nullptr;
    QComboBox* subject_ = nullptr;
    QSpinBox* rate_ = nullptr;
    QSpinBox* recordSize_ = nullptr;
    QSpinBox* keyCount_ = nullptr;
    QComboBox* delivery_ = nullptr; ///< The delivery guarantee and acks setting.
    QComboBox* compression_ = nullptr;
    QSpinBox* deliveryTimeout_ = nullptr; ///< seconds
    QLabel* errorLabel_ = nullptr;
    QPushButton* start_ = nullptr;
};

} // namespace ui
