#pragma once
// Fills a RecordsModel with one page of a scan, or with a live tail. UI thread.
//
// The request, the page and the tail state say what the user wants, and outlast any one scan. reconcile()
// starts a scan whenever one is due and possible, so a restored tab, a restarted cluster and a re-created
// topic all take the same path. At most one scan runs, and the responses of earlier ones are ignored.
//
// A tail first reads the newest page, and then follows the log from that page's end offsets. Its cursor
// advances with each record, so it continues after a failure without a gap or a duplicate.

#include "ui/core/panes/cluster_context.h"
#include "ui/topics/records/records_view_state.h"
#include "ui/topics/records/topic_snapshot.h"

#include <QElapsedTimer>

namespace ui {

class RecordsModel;
class TopicViewSettings;

class RecordReader : public QObject {
    Q_OBJECT
public:
    /// What is known about the scan whose records the model has.
    struct Progress {
        api::RecordsResponse response; ///< The last one, without its records.
        qint64 startedMs = 0;          ///< Since 1970, or 0 if nothing was read.
        qint64 elapsedMs = 0;
        QString failure;
        QString rejection;        ///< See reject().
        bool isFollowing = false; ///< The scan is, or was, the second step of a tail.
        /// What the earlier scans of this tail have left out. Their rows are still in the table.
        QStringList earlierProblems;

        /// Why records may be missing, apart from `failure`.
        QStringList omissions() const;
    };

    RecordReader(ClusterContext& cluster, const QString& topic, RecordsModel& model,
                 TopicViewSettings& settings);
    ~RecordReader() override;

    /// Reads the first page, or starts a tail. REQUIRES: a tail's request starts from the newest records.
    void read(api::ScanRecords request, TailState tail = TailState::off);
    /// Like read(), but only a live tail starts before the table is visible.
    void restore(api::ScanRecords request, TailState tail, ScanPaging paging);
    /// Clears the model, because the user's request is invalid.
    void reject(const QString& problem);
    /// Reads the page again, after the running scan. It does not affect a tail.
    void reread();
    void nextPage();
    void previousPage();
    void pause(bool paused);
    /// Ends the scan or the tail, and keeps its records.
    void stop();
    /// When the table becomes visible, an outdated page is read again, unless it is a search.
    void setVisible(bool visible);

    const api::ScanRecords& request() const { return request_; }
    const ScanPaging& paging() const { return paging_; }
    const Progress& progress() const { return progress_; }
    TailState tailState() const { return tail_; }
    bool isScanning() const { return scanId_.has_value(); }
    bool isFiltered() const { return !request_.contains.empty() || request_.key || request_.where; }
    /// Whether new records would be on this page.
    bool showsEndOfLog() const;
    /// Why nothing can be read now. Empty if it can.
    QString unavailableReason() const;
    /// The number of records that were written since the scan, if they would be on this page.
    qint64 newRecords() const;
    bool wereRecordsDeleted() const;
    /// The number of requested partitions that have no leader.
    int offlinePartitions() const;
    /// Whether a value is shown as hex for lack of its schema. One record of each response is checked.
    bool lacksSchema() const { return undecoded_ && lacksSchema(*undecoded_); }
    TopicSnapshot snapshot() const;

signals:
    void changed();
    /// The same page is read again when its records may have changed.
    void pageStarted(bool isSamePage);
    /// The model is about to be cleared, for other records or for the same page.
    void aboutToClear(bool isSamePage);
    void recordsAdded();
    /// A page is complete, and no newer version of it is due.
    void pageFinished();
    void topicRecreated();

private:
    /// What must be read as soon as that is possible.
    enum class Due { nothing, otherPage, samePage };

    bool lacksSchema(const api::Record& record) const;
    void reconcile();
    void resetIfRecreated();
    void turnPage();
    void startPage();
    void startFollowing();
    void submit(api::ScanRecords scan);
    void abandonScan();
    void clearModel(bool isSamePage);
    void onPage(const api::RecordsResponse& page);
    void addRecords(const api::RecordsResponse& page);
    void onFinished(const api::RecordsResponse& page);

    ClusterContext& cluster_;
    const std::string topic_;
    RecordsModel& model_;
    TopicViewSettings& settings_;

    api::ScanRecords request_; ///< Without paging.
    ScanPaging paging_;
    TailState tail_ = TailState::off;
    Due due_ = Due::nothing;
    bool isVisible_ = false;

    std::optional<api::RequestId> scanId_;
    std::uint64_t generation_ = 0; ///< Identifies the responses of the current scan.
    bool hasOldRows_ = false;      ///< They stay until the same page has arrived again, to avoid flicker.
    Progress progress_;
    std::optional<api::Record> undecoded_; ///< See lacksSchema().
    TopicSnapshot scanSnapshot_;           ///< The topic when the page was requested.
    QElapsedTimer scanTimer_;

    /// The next offset of each partition. Unset until the tail has read the newest page.
    std::optional<std::map<std::int32_t, api::RecordPosition>> tailCursor_;
    QTimer statusTimer_;
    QTimer retryTimer_;
    int failedAttempts_ = 0;
};

} // namespace ui
