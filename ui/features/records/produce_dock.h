#pragma once
// The Produce tab of the bottom panel. It keeps its fields after sending, and shows the target partition
// before a send and the offset after it. Ctrl+Enter sends. UI thread.

#include "api/commands/record_commands.h"
#include "ui/core/panes/cluster_context.h"
#include "ui/core/panes/page.h"

#include <QElapsedTimer>
#include <QTimer>
#include <optional>

class QCheckBox;
class QComboBox;
class QLabel;
class QProgressBar;
class QPushButton;
class QScrollArea;
class QSpinBox;
class QVBoxLayout;

namespace ui {

class PairTable;
class PayloadEdit;
class TimeEdit;

class ProduceDock : public Page {
    Q_OBJECT
public:
    /// Repeated records are submitted in chunks of this size, so that Stop can interrupt.
    static constexpr int chunkSize = 500;

    explicit ProduceDock(ClusterContext& cluster, QWidget* parent = nullptr);

    void setTopic(const QString& topic);
    QString topic() const;
    /// Fills every field from the record.
    void loadRecord(const api::ProduceRecord& record);
    /// The command that Send would submit, before it is split into chunks.
    api::ProduceRecord command() const;
    void send();
    void stop();

private:
    QLayout* buildDestination();
    QLayout* buildProducerSettings();
    QLayout* buildFields();
    void keepDraft();
    void buildFoot(QVBoxLayout* column);
    void buildResult(QVBoxLayout* column);
    void fillTopics();
    void fillPartitions();
    /// Why the record cannot be sent. Empty if it can.
    QString problem() const;
    void refresh();
    void refreshDestination();
    void startSending();
    void sendChunk();
    void onResponse(const api::ResponseBody& response);
    /// `mayBeWritten` means that the leader may have appended the record despite the error.
    void fail(const api::Failed& failed, bool mayBeWritten);
    /// Describes what a slow produce request is waiting for.
    QString waitReasonText() const;
    void showWaiting();
    void showMessage(const QString& head, const QString& note);
    void finish();
    int partitionCount() const;

    ClusterContext& cluster_;
    QComboBox* topic_ = nullptr;
    PayloadEdit* key_ = nullptr;
    QLabel* destination_ = nullptr;
    PayloadEdit* value_ = nullptr;
    PairTable* headers_ = nullptr;
    QComboBox* partition_ = nullptr;
    QComboBox* compression_ = nullptr;
    QComboBox* acks_ = nullptr;
    QCheckBox* useTimestamp_ = nullptr;
    TimeEdit* time_ = nullptr;
    QSpinBox* repeat_ = nullptr;
    QPushButton* send_ = nullptr;
    QPushButton* stop_ = nullptr;
    QProgressBar* progress_ = nullptr;
    QLabel* result_ = nullptr;
    QLabel* resultNote_ = nullptr;

    api::ProduceRecord activeCommand_;
    bool isConfirmed_ = false; ///< The user has typed a name for the current send.
    int recordsToSend_ = 0;    ///< Records in the current send; 0 if idle.
    int recordsSent_ = 0;      ///< Records sent in earlier chunks.
    bool stopping_ = false;
    QElapsedTimer sinceSend_;
    QTimer waitTimer_;           ///< Fires every second while there is no response.
    std::size_t topicCount_ = 0; ///< The topic count when the list was filled.
    std::optional<api::ProduceResponse> lastResponse_;
};

} // namespace ui
