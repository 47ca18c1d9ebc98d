#pragma once
// The toolbar of the Records tab: one row with the start position, the filter and Live. The other options are
// below it, and are visible while they restrict the result or the user asks for them.
// Selections apply immediately, and typed text on Enter. It does not run scans itself. UI thread.

#include "api/commands/command.h"
#include "api/commands/record_commands.h"
#include "serde/filter.h"
#include "ui/topics/records/topic_view_settings.h"

#include <QTimer>
#include <QWidget>
#include <set>

class QAction;
class QCheckBox;
class QComboBox;
class QHBoxLayout;
class QLabel;
class QLineEdit;
class QMenu;
class QPushButton;
class QSpinBox;

namespace ui {

class FieldCompleter;
class TimeEdit;

class ScanBar : public QWidget {
    Q_OBJECT
public:
    enum class State { idle, reading, live, paused };

    /// `reading` holds the topic's formats, isolation level and saved filters.
    explicit ScanBar(TopicViewSettings* reading, QWidget* parent = nullptr);

    /// Hides the partitions and the live tail, and labels the other controls for a search.
    void enableMultiTopicMode();
    /// These add a control of the owner to the row.
    void prependControl(QWidget* control);
    void appendControl(QWidget* control);

    /// The command for Read. The caller sets `topic`.
    api::ScanRecords command() const;
    /// Why command() is invalid. Empty if it is valid.
    QString inputProblem() const;
    /// The same, or why records cannot be read at all.
    QString problem() const { return disabledReason_.isEmpty() ? inputProblem() : disabledReason_; }
    /// A description of the filter. Empty if there is none.
    QString filterDescription() const;

    ScanInput input() const;
    /// Like the other setters, it requests no scan.
    void setInput(const ScanInput& input);
    /// Whether a live tail can continue command(): it reads the newest records, without an end.
    bool describesTail() const;
    /// Changes the fields so that it can.
    void prepareTail();
    /// Parses the filter again, which updates relative times such as "now-1h".
    void parseFilter();

    /// Does what Enter does. A live tail stays live if the fields allow that.
    void requestScan();
    /// Does what the Live button does.
    void toggleLive();

    void setState(State state);
    bool isTailing() const { return state_ == State::live || state_ == State::paused; }
    /// Why records cannot be read. Empty if they can.
    void setReason(const QString& reason);
    void setPartitions(int count);
    void choosePartitions(const std::set<std::int32_t>& partitions);
    const std::set<std::int32_t>& partitions() const { return selectedPartitions_; }
    /// Offers the paths of these fields while a filter is typed.
    void setFields(std::shared_ptr<const profile::Result> fields);
    /// The filter as it was typed.
    QString filterText() const;
    void setFilter(const QString& text);
    void focusFilter();
    /// Switches to "From offset" and puts the cursor into the field (Ctrl+L).
    void focusOffset();

    /// Parses a list such as "0, 3-5". Returns nullopt if it is malformed or a number reaches `count`.
    static std::optional<std::set<std::int32_t>> parsePartitions(const QString& text, int count);
    static QString partitionsText(const std::set<std::int32_t>& partitions);

protected:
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
    void buildStart();
    void buildOptions();
    /// Adds a field to the options, in a parent widget that also has its label.
    QLabel* addOption(const QString& label, QWidget* field);
    void buildFilter();
    void buildButtons();
    void fillMenu(QMenu& menu);
    void fillFilters();
    void refresh();
    void refreshOptions();
    void refreshIcons();
    void showTimeZone();
    /// Requests a scan after a short delay, so that rapid changes cause only one.
    void scheduleScan();

    QHBoxLayout* row_ = nullptr;
    QComboBox* start_ = nullptr;
    QWidget* options_ = nullptr;
    QSpinBox* count_ = nullptr;
    QLineEdit* offset_ = nullptr;
    TimeEdit* time_ = nullptr;
    TimeEdit* endTime_ = nullptr;
    QLabel* timeLabel_ = nullptr;
    QLabel* endTimeLabel_ = nullptr;
    QLabel* countLabel_ = nullptr;
    QCheckBox* latestPerKey_ = nullptr;
    QPushButton* showOptions_ = nullptr;
    QPushButton* partitionsButton_ = nullptr;
    QPushButton* keyChip_ = nullptr;
    QLineEdit* filter_ = nullptr;
    FieldCompleter* completer_ = nullptr;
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
    bool isMultiTopic_ = false;
    QString disabledReason_;
    int partitionCount_ = 0;
    std::set<std::int32_t> selectedPartitions_;  ///< Empty means all.
    std::optional<std::vector<base::Byte>> key_; ///< The key to search for.
};

} // namespace ui
