#pragma once
// What surrounds a topic's table of records: the fields beside it, the number and the histogram of the
// matches above it, and the summary in its place. One profile of the scan bar's selection feeds them all. A
// hidden overview starts no profile. UI thread.

#include "ui/topics/records/fields/profile_reader.h"
#include "ui/topics/records/records_view_state.h"

#include <QWidget>

class QLabel;
class QPushButton;

namespace ui {

class FieldsPanel;
class MatchHistogram;
class SummaryChips;
class SummaryView;
class TopicViewSettings;

class TopicOverview : public QWidget {
    Q_OBJECT
public:
    /// Takes ownership of `records`, which has the table.
    TopicOverview(ClusterContext& cluster, TopicViewSettings& settings, QWidget* records, QWidget* parent);

    const OverviewState& state() const { return state_; }
    void setState(OverviewState state);

    /// Profiles these records, unless it has already. `filter` describes their conditions.
    void select(const api::ScanRecords& selection, bool follows, const QString& filter);
    /// The next select() reads again, even if it has the same selection.
    void invalidate() { isOutdated_ = true; }
    /// The same if reading again is cheap. Otherwise the figures say how old they are.
    void invalidateIfSmall();
    void clear();
    void pause(bool paused) { reader_.pause(paused); }
    /// Keeps the figures so far.
    void stop();
    bool isReading() const { return reader_.progress().isReading; }

    /// What shares the room of the table. The fields fold away for it, unless the user has asked for them.
    enum class Neighbour { none, detail, producePanel, below };
    void setNeighbour(Neighbour neighbour);
    /// Why the figures may lack records.
    QStringList problems() const;
    bool hasSummaryRows() const;
    void exportSummary();

signals:
    /// The state or isReading() may have changed.
    void changed();
    void fieldsFound(const ui::ProfileResult& fields);
    /// The condition should be added to the filter.
    void conditionChosen(const QString& condition);
    /// The same, to look at those records and then come back.
    void recordsRequested(const QString& condition);
    /// The records that meet this condition alone are wanted, in the same way.
    void searchRequested(const QString& condition);
    void timesChosen(qint64 fromMs, qint64 untilMs);
    void allTimesRequested();

protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    QWidget* buildMatches();
    QWidget* buildSwitch();
    void connectFields();
    void edit(const std::function<void(OverviewState&)>& change);
    void toggleGroup(const std::string& path);
    void showMark(const profile::Field& field, const profile::Mark& mark);

    /// Starts a profile if the current one does not have what is shown.
    void reconcile();
    api::ProfileTopic wantedProfile() const;
    void onProgress();
    void refresh();
    void refreshMatches();
    void arrange();

    ClusterContext& cluster_;
    TopicViewSettings& settings_;
    ProfileReader reader_{cluster_};
    OverviewState state_;

    std::optional<api::ScanRecords> selection_;
    QString filter_;
    bool follows_ = false;
    bool isOutdated_ = false; ///< The selection must be read again.
    bool isStopped_ = false;  ///< By the user. Only a change reads again.
    bool isStale_ = false;    ///< The topic has changed, but reading it again is left to the user.
    bool readsAll_ = false;

    /// Outlasts the profiles that only the summary or the histogram needs, and the start of any other.
    ProfileResult fields_;
    bool areFieldsComplete_ = false;
    ProfileResult shownCounts_;
    Neighbour neighbour_ = Neighbour::none;
    std::optional<bool> wantsFields_;

    QWidget* records_;
    FieldsPanel* fieldsPanel_ = nullptr;
    QWidget* matches_ = nullptr;
    QLabel *matchCount_ = nullptr, *coverage_ = nullptr;
    QPushButton *undecodable_ = nullptr, *readAll_ = nullptr, *allTimes_ = nullptr, *split_ = nullptr;
    MatchHistogram* histogram_ = nullptr;
    QWidget* switch_ = nullptr;
    QPushButton *showFields_ = nullptr, *showRecords_ = nullptr, *showSummary_ = nullptr;
    SummaryChips* chips_ = nullptr;
    SummaryView* summary_ = nullptr;
};

} // namespace ui
