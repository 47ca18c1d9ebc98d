#pragma once
// The Records tab of a topic: paged reading, search and live tail, with a detail view below. A notice appears
// whenever the table does not match the scan bar. UI thread.

#include "ui/core/panes/cluster_context.h"
#include "ui/features/records/records_model.h"
#include "ui/features/records/scan_bar.h"
#include "ui/features/records/subject_watch.h"
#include "ui/features/records/topic_snapshot.h"

#include <QElapsedTimer>
#include <QTime>
#include <map>
#include <optional>

class QSplitter;
class QStackedWidget;

namespace ui {

class DataTable;
class EmptyState;
class RecordDetail;
class ResultLine;
class TimeStrip;

class RecordsTab : public QWidget {
    Q_OBJECT
public:
    RecordsTab(ClusterContext& cluster, QString topic, QWidget* parent = nullptr);
    ~RecordsTab() override;

    /// Cancels the current scan and reads the first page for the scan bar's settings.
    void read();
    void nextPage();
    void previousPage();
    void tail();
    void pause(bool paused);
    void stop();
    /// Reads the partition from this offset and selects the record.
    void goTo(int partition, qint64 offset);
    /// Searches all partitions for the records with this key.
    void showKey(const std::vector<base::Byte>& key);
    /// Reads only this partition, from the scan bar's start position.
    void showPartition(int partition);
    /// Handles Ctrl+F: searches the detail view if it has the focus, or else focuses the filter.
    bool find();

    RecordsModel& model() { return model_; }
    TopicViewSettings& viewSettings() { return viewSettings_; }

protected:
    void showEvent(QShowEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    using Place = std::vector<api::RecordPosition>;

    void buildTable();
    void connectDisplaySettings();
    void watchSubject(SubjectWatch& watch, serde::RecordPart part);
    void showColumns();
    void showHeaderMenu(const QPoint& at);
    void addKeys();
    void connectBridge();
    void readPage();
    /// Runs the current scan again if the topic has changed since. The selected record stays selected,
    /// unless it was the newest.
    void rereadIfOutdated();
    /// Cancels the scan and clears the table. `problem` says why the scan bar's request is invalid.
    void rejectRequest(const QString& problem);
    /// Whether the scan bar's settings differ from those of the scan shown in the table.
    bool isEdited() const;
    TopicSnapshot snapshot() const;
    void start(api::ScanRecords scan, RecordsModel::Order order);
    void onResponse(const api::ResponseBody& response);
    void onPage(const api::RecordsResponse& page);
    void refresh();
    void refreshNotice();
    void refreshPages();
    void refreshResend();
    bool isFiltered() const;
    void refreshEmpty();
    QString statusText() const;
    /// The topic's record count, as last reported by the engine.
    qint64 records() const;
    bool showsNewest() const;
    /// The number of records written since the scan that this page would show.
    qint64 newRecords() const;
    const api::Record* current() const;
    void showCurrent();
    void showMenu(const QPoint& at);
    void copy();
    void resend();
    void resendSelected(const QList<int>& rows);
    /// The selected rows, from top to bottom.
    QList<int> selectedRows() const;
    void findKey();
    void exportRecords();
    void write(const QString& path, bool asCsv);
    void keepScrollPosition(int first, int count);

    ClusterContext& cluster_;
    QString topic_;
    TopicSnapshot scanSnapshot_; ///< The topic's state when the displayed scan began.
    QTime scannedAt_;
    QString scannedFilter_;    ///< A description of that scan's filter.
    QString rejectReason_;     ///< Why the last request was rejected, or empty.
    bool interrupted_ = false; ///< Whether the cluster stopped after that scan.
    TopicViewSettings viewSettings_;
    SubjectWatch keySubject_{cluster_.bridge(), serde::RecordPart::key, nullptr};
    SubjectWatch valueSubject_{cluster_.bridge(), serde::RecordPart::value, nullptr};
    RecordsModel model_;
    ScanBar* scanBar_ = nullptr;
    TimeStrip* histogram_ = nullptr;
    ResultLine* statusLine_ = nullptr;
    QStackedWidget* stack_ = nullptr;
    DataTable* table_ = nullptr;
    EmptyState* empty_ = nullptr;
    QSplitter* splitter_ = nullptr;
    RecordDetail* detail_ = nullptr;

    std::optional<api::RequestId> scanId_;
    std::uint64_t generation_ = 0; ///< Identifies responses to cancelled scans.
    ScanBar::State state_ = ScanBar::State::idle;
    api::ScanRecords request_;               ///< The scan shown in the table, without paging.
    std::vector<Place> pageStarts_{Place()}; ///< The start of each page up to the current one.
    api::RecordsResponse lastResponse_;      ///< The last response, without its records.
    QString failure_;
    QElapsedTimer scanTimer_;
    qint64 elapsedMs_ = 0;
    bool started_ = false;
    std::optional<std::pair<int, qint64>> recordToSelect_; ///< The record to select when it arrives.
};

} // namespace ui
