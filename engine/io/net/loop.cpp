#include "io/net/loop.h"

#include "base/assert.h"
#include "base/log.h"
#include "io/net/faults/gate_executor.h"
#include "io/net/liveness_clock.h"
#include "platform/signals.h"
#include "platform/thread.h"

#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>

#include <array>
#include <atomic>
#include <csignal>
#include <future>
#include <map>
#include <optional>
#include <thread>
#include <vector>

namespace net {
namespace {

// These limits bound the length of a turn, because responses are only sent at its end.
constexpr int max_handlers_per_turn = 256;
constexpr auto max_turn_duration = std::chrono::milliseconds(20);
constexpr std::size_t turn_end_phase_count = 3;
// The wake-up for a cancelled timer is rescheduled only if it is this close. A later one may still be useful.
constexpr auto stale_wakeup_threshold = std::chrono::milliseconds(200);

class FunctionTask final : public TurnTask {
public:
    FunctionTask(std::function<void()> fn, std::shared_ptr<Gate> gate)
        : fn_(std::move(fn)), gate_(std::move(gate)) {}
    void turn_end() override {
        const base::log::NodeScope node(gate_ ? gate_->node() : std::string_view());
        if (!gate_ || gate_->state() != Gate::State::dead) fn_();
    }

private:
    std::function<void()> fn_;
    std::shared_ptr<Gate> gate_;
};

void init_loop_thread(const std::string& name) {
    platform::set_thread_name(name);
    // Otherwise send_from_file() to a closed peer would kill the process.
    platform::block_signals({platform::sigpipe});
}

} // namespace

struct Loop::State {
    State(std::string n, std::shared_ptr<LivenessClock> clock, LivenessRole role)
        : name(std::move(n)), liveness(std::move(clock)), liveness_role(role), alarm(context) {}
    ~State() {
        for (auto& tasks : turn_end) tasks.clear(); // The tasks own sockets of `context`.
    }

    using TimerKey = std::pair<base::Instant, std::uint64_t>;

    std::string name;
    const std::shared_ptr<LivenessClock> liveness;
    const LivenessRole liveness_role;
    bool has_handler_backlog = false; ///< Handlers that were ready at the last check-in have not all run yet.
    std::atomic<std::thread::id> thread_id{};
    bool stopping = false;
    base::Instant turn_time{};
    bool turn_timed = false; ///< `turn_time` is set for this turn.
    std::array<std::vector<std::shared_ptr<TurnTask>>, turn_end_phase_count> turn_end;
    std::vector<std::shared_ptr<TurnTask>> running_tasks;
    std::map<TimerKey, Timer*> timers; ///< Ordered by latest firing time.
    std::uint64_t next_timer = 0;
    base::Instant alarm_at = base::Instant::max();

    // Declared after the members that pending handlers may reference, because it destroys those handlers.
    boost::asio::io_context context{1};
    boost::asio::steady_timer alarm;
    std::optional<boost::asio::executor_work_guard<boost::asio::io_context::executor_type>> work;
    std::thread thread;

    void thread_main();
    bool run_ready_handlers();
    base::Instant check_in(LivenessClock::Participant& participant, bool drained);
    void end_turn();
    void arm(base::Instant at);
    void set_alarm(base::Instant at);
    void fire_due_timers(base::Instant now);
    void fire_timers_with_slack();
    void on_alarm();
};

void Loop::State::thread_main() {
    init_loop_thread(name);
    std::optional<LivenessClock::Participant> participant;
    if (liveness_role == LivenessRole::participant) participant.emplace(*liveness);

    base::Instant probe_at = base::Instant::max();
    while (!stopping) {
        turn_timed = false; // The turn begins when run_one() calls its first handler.
        if (probe_at < alarm_at)
            context.run_one_until(probe_at);
        else if (context.run_one() == 0)
            break;

        const bool drained = run_ready_handlers();
        fire_timers_with_slack();
        end_turn();

        if (participant) probe_at = check_in(*participant, drained);
    }
}

/// Returns false if the turn had to end while handlers were still ready.
bool Loop::State::run_ready_handlers() {
    const base::Instant end = std::chrono::steady_clock::now() + max_turn_duration;
    for (int handlers = 1; handlers < max_handlers_per_turn; ++handlers) {
        if (context.poll_one() == 0) return true;
        if (std::chrono::steady_clock::now() > end) break;
    }
    return false;
}

/// A loop with a backlog checks in once per pass through its queue, because that is how long a message
/// waits. Returns the time by which the loop must wake to check in again.
base::Instant Loop::State::check_in(LivenessClock::Participant& participant, bool drained) {
    if (has_handler_backlog) return base::Instant::max();
    if (drained) return participant.check_in(alarm_at);
    participant.check_in_busy();
    has_handler_backlog = true;
    boost::asio::post(context, [this] { has_handler_backlog = false; });
    return base::Instant::max();
}

void Loop::State::end_turn() {
    for (std::size_t kind = 0; kind < turn_end_phase_count;) {
        if (turn_end[kind].empty()) {
            ++kind;
            continue;
        }

        running_tasks.swap(turn_end[kind]);
        for (const auto& task : running_tasks) task->turn_end();
        running_tasks.clear();
        kind = 0;
    }
}

void Loop::State::arm(base::Instant at) {
    if (at < alarm_at) set_alarm(at);
}

void Loop::State::set_alarm(base::Instant at) {
    alarm_at = at;
    alarm.expires_at(at);
    if (at == base::Instant::max()) return;
    alarm.async_wait([this](const boost::system::error_code& error) {
        if (!error) on_alarm();
    });
}

void Loop::State::on_alarm() {
    alarm_at = base::Instant::max();
    // Refresh turn_time(), or a callback could see its deadline as not reached and be rescheduled at once.
    turn_time = std::chrono::steady_clock::now();
    turn_timed = true;
    fire_due_timers(turn_time);
    if (!timers.empty()) arm(timers.begin()->first.first);
}

// Fires eligible timers while the loop is awake anyway. Also reschedules a stale wake-up. Timer::cancel()
// does not do that, because long polls cancel thousands of timers per second.
void Loop::State::fire_timers_with_slack() {
    if (timers.empty() && alarm_at == base::Instant::max()) return;
    if (!turn_timed) turn_time = std::chrono::steady_clock::now();
    turn_timed = true;
    fire_due_timers(turn_time);
    const base::Instant next = timers.empty() ? base::Instant::max() : timers.begin()->first.first;
    if (alarm_at < next && alarm_at - turn_time < stale_wakeup_threshold) set_alarm(next);
}

void Loop::State::fire_due_timers(base::Instant now) {
    const std::uint64_t last = next_timer;
    auto due = timers.begin();

    while (due != timers.end() && due->second->at_ <= now) {
        Timer& timer = *due->second;
        if (due->first.second >= last) {
            ++due; // Set during this pass, so it fires in the next one.
            continue;
        }

        timers.erase(due);
        if (timer.gate_ && !timer.gate_->is_open()) {
            timer.held_ = true;
            timer.gate_->hold_timer(timer);
            due = timers.begin();
            continue;
        }

        timer.armed_ = false;
        const std::function<void()> fn = std::move(timer.fn_);
        const std::shared_ptr<Gate> gate = timer.gate_;
        const base::log::NodeScope node(gate ? gate->node() : std::string_view());
        fn();

        due = timers.begin();
    }
}

Loop::Loop(std::string name)
    : Loop(std::move(name), std::make_shared<LivenessClock>(), LivenessRole::reader) {}
Loop::Loop(std::string name, std::shared_ptr<LivenessClock> liveness, LivenessRole role)
    : owned_(std::make_unique<State>(std::move(name), std::move(liveness), role)), state_(owned_.get()) {}
Loop::Loop(Loop& under, std::shared_ptr<Gate> gate) : state_(under.state_), gate_(std::move(gate)) {}
Loop::~Loop() {
    if (owned_) stop();
}

void Loop::start() {
    RIPARIUM_ASSERT(!state_->thread.joinable(), "a loop starts once");

    state_->stopping = false;
    state_->work.emplace(state_->context.get_executor());

    // Set the thread ID before any handler runs, so that on_loop() is always correct.
    std::promise<void> known;
    state_->thread =
        std::thread([this, ready = known.get_future(), journal = base::log::journal()]() mutable {
            base::log::set_journal(journal);
            ready.wait();
            state_->thread_main();
        });

    state_->thread_id = state_->thread.get_id();
    known.set_value();
}

void Loop::stop() {
    if (!state_->thread.joinable()) return;
    RIPARIUM_ASSERT(!on_loop(), "a loop cannot join itself");
    post([this] { state_->stopping = true; });
    state_->thread.join();
    state_->thread_id = std::thread::id{};
    state_->work.reset();
}

void Loop::post(std::function<void()> fn) {
    if (gate_) return gate_->post(std::move(fn));
    boost::asio::post(state_->context, std::move(fn));
}

void Loop::run(const std::function<void()>& fn) {
    if (is_safe_to_access()) return fn();
    // The promise is shared because the loop may still be in set_value() after the waiter returns.
    const auto done = std::make_shared<std::promise<void>>();
    boost::asio::post(state_->context, [&fn, done] {
        fn();
        done->set_value();
    });
    done->get_future().wait();
}

void Loop::at_turn_end(TurnEnd kind, std::function<void()> task) {
    if (gate_ && kind == TurnEnd::write && gate_->delay_write(task)) return;
    at_turn_end(kind, std::make_shared<FunctionTask>(std::move(task), gate_));
}

void Loop::at_turn_end(TurnEnd kind, std::shared_ptr<TurnTask> task) {
    RIPARIUM_ASSERT(is_safe_to_access(), "turn-end tasks belong to the loop's thread");
    state_->turn_end[static_cast<std::size_t>(kind)].push_back(std::move(task));
}

base::Instant Loop::turn_time() const {
    if (!state_->turn_timed) state_->turn_time = std::chrono::steady_clock::now();
    state_->turn_timed = true;
    return state_->turn_time;
}
base::Instant Loop::liveness_time() const {
    return state_->liveness->now();
}
const std::shared_ptr<LivenessClock>& Loop::liveness_clock() const {
    return state_->liveness;
}
bool Loop::on_loop() const {
    return state_->thread_id.load(std::memory_order_relaxed) == std::this_thread::get_id();
}
bool Loop::is_safe_to_access() const {
    const auto id = state_->thread_id.load(std::memory_order_relaxed);
    return id == std::this_thread::get_id() || id == std::thread::id{};
}
const std::string& Loop::name() const {
    return state_->name;
}
boost::asio::io_context& Loop::context() {
    return state_->context;
}
boost::asio::any_io_executor Loop::executor() {
    const auto plain = state_->context.get_executor();
    if (!gate_) return plain;
    return GateExecutor<boost::asio::io_context::executor_type>(plain, gate_);
}

Timer::Timer(Loop& loop) : loop_(loop.state_), gate_(loop.gate_) {}
Timer::~Timer() {
    cancel();
}

void Timer::set(base::Instant at, std::function<void()> fn, base::Duration slack) {
    cancel();
    at_ = at;
    latest_at_ = at + slack;
    sequence_ = loop_->next_timer++;
    fn_ = std::move(fn);
    armed_ = true;
    loop_->timers.emplace(Loop::State::TimerKey{latest_at_, sequence_}, this);
    loop_->arm(latest_at_);
}

void Timer::set_after(base::Duration delay, std::function<void()> fn) {
    set(std::chrono::steady_clock::now() + delay, std::move(fn));
}

void Timer::cancel() {
    if (!armed_) return;
    if (std::exchange(held_, false))
        gate_->release_timer(*this);
    else
        loop_->timers.erase({latest_at_, sequence_});
    armed_ = false;
    fn_ = nullptr;
}

void Timer::reschedule() {
    held_ = false;
    loop_->timers.emplace(Loop::State::TimerKey{latest_at_, sequence_}, this);
    loop_->arm(latest_at_);
}

} // namespace net
