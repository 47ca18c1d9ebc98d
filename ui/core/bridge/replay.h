#pragma once
// Which moment of a cluster's History the canvas shows: the present, or a time in the past. UI thread.
// Source: decision 0159.

#include "ui/core/bridge/history.h"

#include <QElapsedTimer>

namespace ui {

class Replay : public QObject {
    Q_OBJECT
public:
    /// Returns the bridge's instance, which is created on first use and owned by the bridge.
    static Replay& of(SessionBridge& bridge);
    /// The disabledReason() of the bridge's instance, if it has one.
    static QString disabledReasonOf(const SessionBridge& bridge);
    /// Calls goLive() on the bridge's instance, if it has one. Call it before the user changes the cluster.
    static void leave(const SessionBridge& bridge);

    const History& history() const { return history_; }
    bool isLive() const { return !position_; }
    /// The bridge's rows while live, and otherwise those of RecordedRows. Valid until the next changed().
    const api::RowStore& rows() const { return isLive() ? bridge_.rows() : past_.rows; }
    Moment moment() const { return position_ ? *position_ : history_.present(); }
    /// The wall time that rows() describes.
    qint64 timeMs() const { return moment() / moments_per_ms; }
    /// The step that ends at the shown moment, or else is under way, or else came last. Unset while live.
    const std::optional<ReplayStep>& step() const { return step_; }
    /// Why the cluster cannot be changed now; empty while live.
    QString disabledReason() const;

    // These pause the playback.
    void goLive();
    void seek(Moment moment);
    bool canStepBack() const { return previousStep() != nullptr; }
    void stepBack();
    /// After the last step comes the present.
    void stepForward();
    /// Whether the state at the event with this number in the History is recorded.
    bool canShowEvent(quint64 number) const;
    void showEvent(quint64 number);

    /// Plays up to the present, and skips the time in which nothing happens. While live, it starts just
    /// before the last incident. In slow motion, it holds each step for long enough to read its sentence.
    void play();
    void pause();
    bool isPlaying() const { return frameTimer_.isActive(); }
    /// 1 is real time.
    double speed() const { return speed_; }
    void setSpeed(double speed);
    /// Plays one frame that lasts `elapsedMs` of real time.
    void advance(qint64 elapsedMs);

signals:
    /// Another moment is shown. While live, the bridge's signals report changes instead.
    void changed();
    void liveChanged(bool isLive);
    /// isPlaying() or speed() has changed.
    void playbackChanged();

private:
    explicit Replay(SessionBridge& bridge);
    const ReplayStep* previousStep() const;
    const ReplayStep* nextStep() const;
    std::optional<ReplayStep> stepAt(Moment moment) const;
    Moment lastIncident() const;
    Moment playedIn(qint64 realMs) const;
    void show(Moment moment, std::optional<ReplayStep> step);
    void announceLiveChanged();

    SessionBridge& bridge_;
    History& history_;
    std::optional<Moment> position_; ///< Unset while live.
    PastRows past_;
    std::optional<ReplayStep> step_; ///< A copy, because later events can extend the original.

    double speed_ = 0.1;
    qint64 holdMs_ = 0; ///< The real time for which the playback stays at this step.
    QTimer frameTimer_;
    QElapsedTimer frameClock_;
};

} // namespace ui
