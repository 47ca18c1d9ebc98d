#pragma once
// Dialog that resends selected records or produces records from a file, with progress and Stop. If the topic
// has a subject, the records are encoded with its schema, unless they come from that topic or the user opts
// out. UI thread.

#include "analysis/send_back_plan.h"
#include "serde/record_file.h"
#include "ui/core/panes/dialog_frame.h"
#include "ui/features/produce/sending.h"
#include "ui/features/produce/topic_sampler.h"
#include "ui/features/records/subject_watch.h"

class QProgressBar;

namespace ui {

class SendManyDialog : public DialogFrame {
    Q_OBJECT
public:
    /// Resends the given records, unless the transaction of one may be aborted.
    SendManyDialog(ClusterContext& cluster, const QString& topic, std::vector<api::Record> again,
                   api::TransactionOutcomes outcomes, QWidget* parent = nullptr);
    /// Produces from a file. `path` may be empty.
    SendManyDialog(ClusterContext& cluster, const QString& topic, const QString& path,
                   QWidget* parent = nullptr);

    /// During a send, the first call only stops it, so that the user sees how many records were written.
    void reject() override;

private:
    /// The schema of the target topic's keys or values.
    struct PartSchema {
        SubjectWatch watch;
        std::optional<base::Result<serde::Encoder>> encoder; ///< Unset until the schema is parsed.
    };

    void build(const QString& topic);
    void loadEncoder(PartSchema& part);
    void showSchemas();
    void showMismatch();
    bool returnsToPartitions() const;
    /// Shows the file's first record, or the parse error.
    void preview();
    serde::RecordFile openFile() const;
    Sending::Settings settings() const;
    QString problem() const;
    QString transactionProblem() const;
    QString schemaProblem() const;
    bool isSending() const { return job_ && !job_->isFinished(); }
    void send();
    void startJob();
    void showProgress();

    ClusterContext& cluster_;
    std::vector<api::Record> recordsToResend_;
    api::TransactionOutcomes outcomes_ = api::TransactionOutcomes::known;
    PartSchema keys_{{cluster_.bridge(), serde::RecordPart::key, this}, {}};
    PartSchema values_{{cluster_.bridge(), serde::RecordPart::value, this}, {}};
    std::vector<api::ProduceRecord> firstRecords_; ///< One chunk, with their own topics and partitions.
    TopicSampler sampler_{cluster_.bridge()};
    QLineEdit *path_ = nullptr, *key_ = nullptr;
    Choice *fileFormat_ = nullptr, *topic_ = nullptr, *partitioner_ = nullptr;
    QCheckBox *withoutSchema_ = nullptr, *keepPartitions_ = nullptr, *keepTimestamps_ = nullptr;
    QLabel *preview_ = nullptr, *result_ = nullptr;
    QProgressBar* progress_ = nullptr;
    Sending* job_ = nullptr;
};

} // namespace ui
