#pragma once
// The toolbar of the Records tab: start position, partitions, filter, and Read, Live, Pause and Stop.
// Selections apply immediately, and typed text on Enter. It does not run scans itself. UI thread.

#include "api/commands/command.h"
#include "api/commands/record_commands.h"
#include "serde/filter.h"
#include "ui/features/records/topic_view_settings.h"

#include <QTimer>
#include <QWidget>
#include <set>

class QAction;
class QComboBox;
class QHBoxLayout;
class QLineEdit;
class QMenu;
class QPushButton;
class QSpinBox;
class QStackedWidget;
class QVBoxLayout;

namespace ui {

class TimeEdit;

class ScanBar : public QWidget {
    Q_OBJECT
public:
    enum class State { idle, reading, live, paused };

    /// `reading` holds the topic's formats, isolation level and saved filters.
    explicit ScanBar(TopicViewSettings* reading, QWidget* parent = nullptr);

    /// Hides the partitions and the live tail, and labels the other controls for a search.
    void enableMultiTopicMode();

    /// The command for Read. The caller sets `topic`.
    api::ScanRecords command() const;
    /// The command for a live tail with the same filter and partitions.
    api::ScanRecords liveCommand() const;
    /// Why command() is invalid. Empty if it is valid.
    QString problem() const;
    /// Why liveCommand() is invalid. Empty if it is valid.
    QString filterProblem() const;
    /// A description of the filter. Empty if there is none.
    QString filterDescription() const;

    void setState(State state);
    bool isTailing() const { return state_ == State::live || state_ == State::paused; }
    /// Why records cannot be read. Empty if they can.
    void setReason(const QString& reason);
    void setPartitions(int count);
    void choosePartitions(const std::set<std::int32_t>& partitions);
    const std::set<std::int32_t>& partitions() const { return selectedPartitions_; }
    /// Searches all partitions from the earliest offset for this exact key. Clients use different
    /// partitioners, and the partition count may have changed.
    void searchKey(const std::vector<base::Byte>& key);
    /// Starts at this timestamp, in log order.
    void startAtTime(qint64 timeMs);
    /// The filter as it was typed.
    QString filterText() const;
    void setFilter(const QString& text);
    /// Starts at this offset of one partition, without a filter.
    void startAt(int partition, qint64 offset);
    void focusFilter();
    /// Switches to "From offset" and puts the cursor into the field (Ctrl+L).
    void focusOffset();

    /// Parses a list such as "0, 3-5". Returns nullopt if it is malformed or a number reaches `count`.
    static std::optional<std::set<std::int32_t>> parsePartitions(const QString& text, int count);
    static QString partitionsText(const std::set<std::int32_t>& partitions);

protected:
    void resizeEvent(QResizeEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

signals:
    /// Emitted when the user selects an option or presses Enter.
    void readRequested();
    void liveRequested();
    void pauseRequested(bool paused);
    void stopRequested();
    /// Emitted when the user edits a field without pressing Enter.
    void edited();

private:
    enum Start { lastWritten, firstWritten, newestByTime, oldestByTime, fromOffset, fromTime };

    void buildStart();
    void buildPartitions();
    void buildFilter();
    void buildButtons();
    void fillMenu(QMenu& menu);
    void fillFilters();
    /// Parses the filter again with the current formats.
    void readFilter();
    void refresh();
    void onStartPositionSelected();
    /// Requests a scan after a short delay, so that rapid changes cause only one.
    void scheduleScan();
    void requestScan();
    /// Places the filter beside the other fields, or below them if there is no room.
    void arrange();

    QHBoxLayout* firstRow_ = nullptr;
    QHBoxLayout* secondRow_ = nullptr;
    QComboBox* start_ = nullptr;
    QStackedWidget* startInputs_ = nullptr;
    QSpinBox* count_ = nullptr;
    QLineEdit* offset_ = nullptr;
    TimeEdit* time_ = nullptr;
    QPushButton* partitionsButton_ = nullptr;
    QPushButton* keyChip_ = nullptr;
    QLineEdit* filter_ = nullptr;
    QPushButton* read_ = nullptr;
    QPushButton* live_ = nullptr;
    QPushButton* stop_ = nullptr;
    QMenu* filtersMenu_ = nullptr;
    QAction* savedFiltersAction_ = nullptr;
    QTimer debounceTimer_;
    TopicViewSettings* viewSettings_;
    std::shared_ptr<const serde::Filter> parsedFilter_; ///< Set if the filter is an expression.
    std::optional<serde::FilterProblem> filterProblem_;

    State state_ = State::idle;
    QString disabledReason_;
    int partitionCount_ = 0;
    std::set<std::int32_t> selectedPartitions_;  ///< Empty means all.
    std::optional<std::vector<base::Byte>> key_; ///< The key to search for.
};

} // namespace ui
