#include "ui/core/bridge/replay.h"

namespace ui {
namespace {

// All in real time.
constexpr qint64 replay_reading_ms = 1'500;
constexpr qint64 replay_max_idle_ms = 3'000;
constexpr qint64 replay_lead_in_ms = 700;

} // namespace

Replay& Replay::of(SessionBridge& bridge) {
    if (auto* found = bridge.findChild<Replay*>(QString(), Qt::FindDirectChildrenOnly)) return *found;
    return *new Replay(bridge);
}

QString Replay::disabledReasonOf(const SessionBridge& bridge) {
    const auto* found = bridge.findChild<Replay*>(QString(), Qt::FindDirectChildrenOnly);
    return found ? found->disabledReason() : QString();
}

void Replay::leave(const SessionBridge& bridge) {
    if (auto* found = bridge.findChild<Replay*>(QString(), Qt::FindDirectChildrenOnly)) found->goLive();
}

Replay::Replay(SessionBridge& bridge) : QObject(&bridge), bridge_(bridge), history_(History::of(bridge)) {
    frameTimer_.setInterval(40);
    connect(&frameTimer_, &QTimer::timeout, this, [this] { advance(frameClock_.restart()); });

    connect(&history_, &History::shifted, this, [this] {
        goLive();
        past_ = {};
    });
}

QString Replay::disabledReason() const {
    return isLive() ? QString() : tr("The canvas shows the past. Click “Go live” to make changes.");
}

// ---- Moving

void Replay::show(Moment moment, std::optional<ReplayStep> step) {
    const bool wasLive = isLive();
    position_ = moment;
    step_ = std::move(step);
    history_.seek(past_, moment);

    if (wasLive) announceLiveChanged();
    emit changed();
}

void Replay::announceLiveChanged() {
    emit liveChanged(isLive());
    emit bridge_.clusterChanged(); // Menus and buttons then read their disabled reasons again.
}

void Replay::goLive() {
    pause();
    if (isLive()) return;

    position_.reset();
    step_.reset();
    announceLiveChanged();
    emit changed();
}

void Replay::seek(Moment moment) {
    pause();
    const Moment recorded = std::clamp(moment, history_.start(), history_.present());
    show(recorded, stepAt(recorded));
}

std::optional<ReplayStep> Replay::stepAt(Moment moment) const {
    const auto& steps = history_.steps();
    const auto next = std::ranges::lower_bound(steps, moment, {}, &ReplayStep::last);
    if (next != steps.end() && next->first <= moment) return *next;
    if (next == steps.begin()) return std::nullopt;
    return *std::prev(next);
}

const ReplayStep* Replay::previousStep() const {
    const auto& steps = history_.steps();
    const auto current =
        isLive() ? steps.end() : std::ranges::lower_bound(steps, *position_, {}, &ReplayStep::last);
    return current == steps.begin() ? nullptr : &*std::prev(current);
}

const ReplayStep* Replay::nextStep() const {
    const auto& steps = history_.steps();
    const auto next = std::ranges::upper_bound(steps, moment(), {}, &ReplayStep::last);
    return next == steps.end() ? nullptr : &*next;
}

void Replay::stepBack() {
    if (const ReplayStep* previous = previousStep()) seek(previous->last);
}

void Replay::stepForward() {
    const ReplayStep* next = nextStep();
    if (!next) return goLive();
    seek(next->last);
}

bool Replay::canShowEvent(quint64 number) const {
    return history_.positionOf(number).moment >= history_.start();
}

void Replay::showEvent(quint64 number) {
    if (!canShowEvent(number)) return;

    const History::EventPosition position = history_.positionOf(number);
    const auto merged = std::ranges::find(history_.steps(), position.step, &ReplayStep::id);

    // A later rebalance of the same step may have changed the assignment again.
    const bool isOwnStep = merged == history_.steps().end() ||
                           (merged->kind == ReplayStep::Kind::rebalance && merged->events > 1);
    if (!isOwnStep) return seek(merged->last);

    ReplayStep single;
    single.first = single.last = position.moment;
    single.event = history_.events()[number - history_.firstNumber()];
    single.events = 1;

    pause();
    show(position.moment, std::move(single));
}

// ---- Playing

Moment Replay::playedIn(qint64 realMs) const {
    return static_cast<Moment>(speed_ * static_cast<double>(realMs * moments_per_ms));
}

/// The start of the last steps that follow each other closely, or of the fault that they belong to.
Moment Replay::lastIncident() const {
    constexpr Moment max_pause = 15'000 * moments_per_ms;
    const auto& steps = history_.steps();

    Moment start = steps.back().first;
    for (auto step = steps.rbegin(); step != steps.rend() && start - step->last <= max_pause; ++step)
        start = std::min(start, step->first);
    if (history_.faultPeriods().empty()) return start;

    const History::FaultPeriod& fault = history_.faultPeriods().back();
    const bool isOver = fault.untilMs && *fault.untilMs * moments_per_ms < start - max_pause;
    return isOver ? start : fault.fromMs * moments_per_ms;
}

void Replay::play() {
    if (isPlaying() || history_.steps().empty()) return;
    if (isLive()) seek(lastIncident() - playedIn(replay_lead_in_ms));

    holdMs_ = 0;
    frameClock_.start();
    frameTimer_.start();
    emit playbackChanged();
}

void Replay::pause() {
    if (!isPlaying()) return;
    frameTimer_.stop();
    emit playbackChanged();
}

void Replay::setSpeed(double speed) {
    if (std::exchange(speed_, speed) != speed) emit playbackChanged();
}

void Replay::advance(qint64 elapsedMs) {
    holdMs_ -= elapsedMs;
    if (holdMs_ > 0) return;

    const ReplayStep* next = nextStep();
    if (!next) return goLive();

    Moment target = std::max(moment(), history_.start()) + playedIn(elapsedMs);
    if (next->first - target > playedIn(replay_max_idle_ms))
        target = next->first - playedIn(replay_lead_in_ms);

    // Every step gets at least one frame.
    if (target >= next->last) {
        target = next->last;
        const bool isLast = next == &history_.steps().back();
        holdMs_ = speed_ < 1 || isLast ? replay_reading_ms : 0;
    }
    show(target, stepAt(target));
}

} // namespace ui
