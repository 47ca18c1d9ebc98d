#pragma once
// The state machine of a lab. It does no I/O itself. It blocks; use it from one thread.
// Source: decision 0172.
//
// Each step goes through: setup, prediction, task, measurements, pause. The quiz follows the last step.
// Only a passing check ends a task, whoever did it and with whatever tool. Progress is saved at that moment.

#include "features/scenarios/api/lab.h"
#include "features/scenarios/api/lab_events.h"
#include "features/scenarios/labs/lab_progress.h"

namespace scenarios {

class LabEnvironment {
public:
    enum class Mode {
        probe,    ///< One attempt, even if the step has `until`.
        await,    ///< Attempts until one succeeds, even if it has none.
        prepare,  ///< As written.
        solution, ///< As written, for the student. The cluster reports the clients of this mode only.
    };

    virtual ~LabEnvironment() = default;

    /// Returns the step's value. It fails soon after `should_continue` returns false.
    virtual base::Result<std::string, Text> run(const Step& step, Mode mode,
                                                const std::function<bool()>& should_continue) = 0;
    /// `name` is in the working folder. The result is empty if it does not exist.
    virtual std::string read_file(const std::string& name) = 0;
};

class LabStudent {
public:
    virtual ~LabStudent() = default;

    virtual void send(const LabEvent& event) = 0;
    /// Waits for at most `limit`.
    virtual std::optional<LabRequest> receive(base::Duration limit) = 0;
    /// Unlike `quit`, this overtakes earlier requests.
    virtual bool is_gone() const = 0;
    virtual void save(const LabProgress& progress) = 0;
};

class LabSession {
public:
    using Outcome = base::Result<void, Text>;

    LabSession(const Lab& lab, LabEnvironment& environment, LabStudent& student)
        : lab_(lab), environment_(environment), student_(student) {}

    /// Repeats the steps that are done, and teaches the others. Leaving is not an error.
    Outcome teach(LabProgress progress);
    /// Fails unless each check fails before its solution and passes after it, and no mistake is found before
    /// the student has acted. It sends each step and its measurements.
    Outcome verify();
    bool has_left() const { return has_quit_ || student_.is_gone(); }

private:
    using Mode = LabEnvironment::Mode;

    bool should_continue();
    std::optional<LabRequest> take_request(base::Duration limit);

    Outcome run_all(const std::vector<Step>& steps, Mode mode);
    std::optional<std::string> probe(const Step& step);
    bool is_done(const LabStep& step);
    LabAttemptJudged judge_attempt(const LabStep& step);

    Outcome prepare(const LabStep& step);
    Outcome restore(const LabStep& step, int index);
    Outcome teach_step(const LabStep& step, LabProgress& progress);
    void wait_for_task(const LabStep& step, LabAttemptJudged untouched);
    bool solve(const LabStep& step);
    Outcome measure(const LabStep& step);

    void run_quiz();
    /// Returns the choice, or 0 if the student leaves.
    int ask(const LabQuestion& question, bool is_quiz);
    void explain(const LabQuestion& question, int choice);
    void wait_for_next();

    const Lab& lab_;
    LabEnvironment& environment_;
    LabStudent& student_;

    std::optional<LabRequest> pending_; ///< It arrived during a command.
    bool has_quit_ = false;
    bool is_task_open_ = false; ///< If so, a probe gives way to a request, and its result is void.
};

} // namespace scenarios
