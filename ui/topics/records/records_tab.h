#pragma once
// The records of a topic: a scan bar, a table within a TopicOverview, and the record detail or the Produce
// panel beside the table, or below it in a narrow tab. It connects these parts to a RecordReader. A notice
// appears whenever the table does not match the scan bar. A hidden tab updates no widget, and reads only for
// a live tail. UI thread.

#include "ui/core/schemas/subject_watch.h"
#include "ui/topics/records/record_reader.h"
#include "ui/topics/records/records_model.h"
#include "ui/topics/records/scan_bar.h"

class QShortcut;
class QSplitter;
class QStackedWidget;

namespace ui {

class Banner;
class EmptyState;
class RecordActions;
class RecordDetail;
class RecordsTable;
class ResultLine;
class TopicOverview;

class RecordsTab : public QWidget {
    Q_OBJECT
public:
    RecordsTab(ClusterContext& cluster, QString topic, QWidget* parent = nullptr);
    ~RecordsTab() override;

    RecordsViewState state() const;
    void restore(const RecordsViewState& saved);
    TailState tailState() const { return reader_.tailState(); }

    /// Reads the first page for the scan bar's settings.
    void read() { start(TailState::off); }
    void tail() { start(TailState::live); }
    void pause(bool paused) { reader_.pause(paused); }
    /// Reads the partition from this offset and selects the record.
    void goTo(int partition, qint64 offset);
    /// Searches all partitions for the records with this key.
    void showKey(const std::vector<base::Byte>& key);
    /// Reads only this partition, from the scan bar's start position.
    void showPartition(int partition);
    void search(const QString& filter);
    /// Selects a record that was just produced, or says why the table does not have it. With a negative
    /// offset, it only brings the table up to date.
    void showSent(int partition, qint64 offset);
    /// Handles Ctrl+F: searches the detail if it has the focus, or else focuses the filter.
    bool find();
    /// Only an active tab takes F5 and Ctrl+L. Of two visible tabs, one must be inactive.
    void setActive(bool active);
    /// Turn it off while the owner itself says that the topic was created again.
    void setAnnouncesNewTopic(bool announces) { announcesNewTopic_ = announces; }

    /// Takes ownership. Call it once, at the latest in response to producePanelNeeded().
    void setProducePanel(QWidget* panel);
    void showProducePanel(bool shown = true);
    bool isProducePanelShown() const { return isProducing_; }
    /// Brings a page of the detail to the front.
    void showDetailTab(QWidget* page);

    RecordDetail& detail() { return *detail_; }
    RecordsModel& model() { return model_; }
    /// The scan that the table's records come from.
    const api::ScanRecords& request() const { return reader_.request(); }
    TopicViewSettings& viewSettings() { return viewSettings_; }
    const RecordDecoder& decoder() const { return viewSettings_.recordDecoder(); }
    bool isUtc() const { return viewSettings_.isUtc(); }
    std::vector<api::Record> selectedRecords() const;

    void exportRecords();
    /// These act on the selection, or say why they cannot.
    void editSelected();
    void sendSelectedBack();

signals:
    void stateChanged();
    void producePanelNeeded();
    void editRequested(const api::Record& record);
    void resendRequested(const std::vector<api::Record>& records);
    void sendBackRequested(const std::vector<api::Record>& records);
    /// As RecordDetail::traceRequested().
    void traceRequested(const api::Record& record, const QString& subject);

protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    void buildWidgets();
    void connectControls();
    void connectSelection();
    void connectReader();
    void connectOverview();
    void watchSubject(SubjectWatch& watch, serde::RecordPart part);
    void addKeys();

    void start(TailState wantedTail);
    void stop();
    /// Shows the records that match this filter, from the first one on, with a way back.
    void showMatches(const QString& filter);
    void showTable();
    void onAboutToClear(bool isSamePage);
    void onPageFinished();
    void selectAwaited();
    bool checkCanSend();
    void goToWithUndo(RecordAddress address);
    void reportHiddenRecord(const QString& reason);

    /// Whether the scan bar differs from the scan that the table shows.
    bool isEdited() const;
    void refresh();
    void refreshStatus();
    void refreshPlaceholder();
    bool hasRoomForBothPanels() const;
    void arrangePanels();
    void applyTablePercent();
    void restoreDetailTab();
    void revealDetail();
    void closeDetail();

    ClusterContext& cluster_;
    const QString topic_;
    TopicViewSettings viewSettings_;
    SubjectWatch keySubject_{cluster_.bridge(), serde::RecordPart::key, nullptr};
    SubjectWatch valueSubject_{cluster_.bridge(), serde::RecordPart::value, nullptr};
    RecordsModel model_;
    RecordReader reader_{cluster_, topic_, model_, viewSettings_};

    ScanBar* scanBar_ = nullptr;
    QPushButton* produce_ = nullptr;
    TopicOverview* overview_ = nullptr;
    ResultLine* statusLine_ = nullptr;
    Banner* problemBanner_ = nullptr;
    Banner* noticeBanner_ = nullptr;
    QSplitter* splitter_ = nullptr;
    QStackedWidget* stack_ = nullptr;
    RecordsTable* table_ = nullptr;
    EmptyState* empty_ = nullptr;
    QSplitter* panels_ = nullptr;
    RecordDetail* detail_ = nullptr;
    QWidget* producePanel_ = nullptr;
    RecordActions* actions_ = nullptr;
    QList<QShortcut*> windowShortcuts_;

    QString scannedFilter_; ///< A description of the reader's filter.
    bool announcesNewTopic_ = true;
    bool isProducing_ = false;
    int tablePercent_ = RecordsViewState().tablePercent;
    std::optional<int> savedDetailTab_;    ///< Waits for a record, which decides which tabs there are.
    std::optional<RecordAddress> awaited_; ///< The record to select when it arrives.
    std::optional<RecordAddress> sent_;    ///< The user is told if this record does not arrive.
    std::optional<RecordAddress> opened_;  ///< The same for the record of goTo().
    QTimer sentTimer_;                     ///< Limits the wait for `sent_` in a live tail.
    RecordsViewState announcedState_;      ///< As of the last stateChanged().
};

} // namespace ui
