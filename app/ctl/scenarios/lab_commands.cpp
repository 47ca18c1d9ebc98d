// ripariumctl lab list, run and verify. The window shows a lab by running `lab run -o json` (decision 0141).

#include "app/ctl/blocking_session.h"
#include "app/ctl/commands/run.h"
#include "app/ctl/output.h"
#include "app/ctl/quantities.h"
#include "app/ctl/scenarios/step_runner.h"
#include "app/ctl/table.h"
#include "base/shell.h"
#include "base/text.h"
#include "platform/descriptor.h"
#include "platform/private_files.h"
#include "platform/process.h"
#include "platform/spawn.h"
#include "services/components/installer.h"
#include "session/local/security/approval_store.h"
#include "session/local/topology/address_registry.h"

#include <boost/json.hpp>
#include <fmt/format.h>
#include <fmt/ranges.h>

namespace ctl {

namespace fs = std::filesystem;

namespace {

struct LabProgress {
    std::int64_t steps_done = 0;
    std::int64_t score = -1; ///< The correct answers when the lab was last finished, or -1.
};

/// A file's progress starts again when its commands change.
fs::path progress_file(const Scenario& lab) {
    const auto approval = approval_of(lab);
    const fs::path state = local::AddressRegistry::default_path().parent_path();
    return state.empty()
               ? state
               : state / "labs" / ((approval ? local::ApprovalStore::id_of(*approval) : lab.name) + ".json");
}

LabProgress load_progress(const Scenario& lab) {
    const auto text = platform::read_private_file(progress_file(lab));
    const base::JsonObject json = base::parse_object(text ? *text : "").value_or(base::JsonObject());
    return {std::clamp<std::int64_t>(base::number_at(json, "steps_done"), 0, std::ssize(lab.lab->steps)),
            base::number_at(json, "score", -1)};
}

void save_progress(const Scenario& lab, const LabProgress& progress) {
    std::error_code error;
    fs::create_directories(progress_file(lab).parent_path(), error);
    const auto saved = platform::write_private_file(
        progress_file(lab),
        base::json_text({{"steps_done", progress.steps_done}, {"score", progress.score}}));
    if (!saved) report_failure("Your progress was not saved. " + saved.error().detail);
}

std::string language_of(const Invocation& call) {
    const char* const locale = std::getenv("LANG");
    return call.value("--language").value_or(locale ? locale : "").substr(0, 2);
}

std::string translated(const Invocation& call, const LabText& text) {
    const auto found = text.find(language_of(call));
    std::string markdown(base::trimmed(found != text.end() ? found->second : text.at("en")));
    for (std::size_t at = 0; !call.wants_json() && (at = markdown.find("**", at)) != markdown.npos;)
        markdown.erase(at, 2);
    return markdown;
}

std::vector<std::string> missing_components(const Lab& lab) {
    std::vector<std::string> missing = lab.components;
    std::erase_if(missing, [](const std::string& name) {
        return components::is_installed(*components::find_component(name),
                                        components::default_cache_folder());
    });
    return missing;
}

/// The commands that a student would type.
std::string solution_text(const LabStep& step) {
    std::string text;
    for (const ScenarioStep& it : step.solution) {
        if (it.kind == ScenarioStep::Kind::wait || it.condition.filter) continue;

        if (!it.input.empty()) text += "printf %s " + base::shell_quoted(it.input) + " | ";
        if (it.kind == ScenarioStep::Kind::run && !it.command.starts_with("ripariumctl "))
            text += "ripariumctl ";
        text += std::string(base::trimmed(it.command)) +
                (it.kind == ScenarioStep::Kind::background ? " &\n" : "\n");
    }
    return text;
}

/// Starts the cluster and its load, and writes the working folder with env.sh for the student's terminal.
base::Result<StartedCluster> start_lab_cluster(const Scenario& scenario) {
    if (const auto missing = missing_components(*scenario.lab); !missing.empty()) {
        return base::Error(
            base::ErrorCategory::not_found,
            fmt::format("This lab needs downloads. Install them first:\n  ripariumctl components install {}",
                        fmt::join(missing, "\n  ripariumctl components install ")));
    }
    const platform::Descriptor built_in = platform::memory_file(scenario.text);
    std::vector<std::string> words{"run", "--file",
                                   scenario.file.empty() ? platform::descriptor_path(built_in.get())
                                                         : scenario.file.string()};
    words.insert(words.end(), scenario.lab->options.begin(), scenario.lab->options.end());
    auto before = platform::current_environment();
    auto cluster = start_temporary_cluster(parse_command_line(words).call, is_interrupted);
    if (!cluster) return cluster;

    const fs::path folder = fs::path(cluster->data_dir) / "lab";
    std::string script = fmt::format(
        "cd {}\nPATH={}:$PATH\nunset {} AWS_PROFILE AWS_SESSION_TOKEN\n", base::shell_quoted(folder.string()),
        base::shell_quoted(platform::executable_path().parent_path().string()), context_variable);
    for (const auto& [name, value] : platform::current_environment()) {
        if (const auto old = before.extract(name); !old || old.mapped() != value)
            script += fmt::format("export {}={}\n", name, base::shell_quoted(value));
    }
    for (const auto& [name, value] : before) script += "unset " + base::shell_quoted(name) + '\n';

    auto files = scenario.lab->files;
    files["env.sh"] = script;
    base::Result<> done = platform::make_private_folder(folder);
    for (const auto& [name, content] : files)
        if (done) done = platform::write_private_file(folder / name, content);
    if (!done) return done.error();

    BlockingSession session({cluster->data_dir, std::nullopt}, BlockingSession::Rows::without,
                            std::chrono::seconds(30));
    if (scenario.load) {
        for (const api::StartLoadGenerators& command : *scenario.load)
            if (const auto started = session.request(command); !started) return started.error();
    }
    return cluster;
}

/// One sitting of a lab. It reads the student's replies as lines of standard input, whose end leaves the lab.
class LabSession {
public:
    LabSession(const Invocation& call, const Scenario& scenario, const std::string& data_dir)
        : call_(call), scenario_(scenario), lab_(*scenario.lab), data_dir_(data_dir),
          steps_(data_dir, data_dir + "/lab", [this] { return goes_on(); }) {}

    base::Result<> teach();
    /// Fails unless each check fails before its solution, and passes after it.
    base::Result<> verify();
    bool has_left() const { return has_left_ || is_interrupted(); }

private:
    std::string text(const LabText& texts) const { return translated(call_, texts); }
    /// Formats the runner's own text in the lab's language.
    std::string prompt(const char* english, const char* vietnamese, const auto&... arguments) const {
        return fmt::format(fmt::runtime(language_of(call_) == "vi" ? vietnamese : english), arguments...);
    }
    bool goes_on();
    /// Returns nullopt after `limit`, or if the student leaves.
    std::optional<std::string> read_reply(base::Duration limit = std::chrono::days(365));
    base::Result<> run_all(const ScenarioSteps& steps, bool repeats = false);
    bool is_done(const LabStep& step);
    std::size_t ask(const LabQuestion& question, const char* kind);
    void explain(const LabQuestion& question, std::size_t choice);
    base::Result<> measure(const LabStep& step);
    void wait_for_task(const LabStep& step);
    base::Result<> teach_step(const LabStep& step, LabProgress& progress);
    void wait_for_next();

    const Invocation& call_;
    const Scenario& scenario_;
    const Lab& lab_;
    std::string data_dir_, input_;
    bool reads_input_ = false, has_left_ = false, is_checking_ = false;
    StepRunner steps_;
};

bool LabSession::goes_on() {
    if (reads_input_ && input_.size() < 65536 && platform::wait_readable(platform::standard_input, 0) > 0) {
        char chunk[256];
        const std::ptrdiff_t size = platform::read_some(platform::standard_input, chunk, sizeof chunk);
        reads_input_ = size > 0;
        input_ += size > 0 ? std::string_view(chunk, static_cast<std::size_t>(size))
                  : input_.empty() || input_.ends_with('\n') ? "quit\n"
                                                             : "\nquit\n";
    }

    has_left_ |= input_.starts_with("quit\n");
    return !has_left() && !(is_checking_ && (input_.starts_with("show\n") || input_.starts_with("hint\n")));
}

std::optional<std::string> LabSession::read_reply(base::Duration limit) {
    if (!steps_.wait_until(limit, [this] { return input_.find('\n') != std::string::npos; }))
        return std::nullopt;
    const std::string line = input_.substr(0, input_.find('\n') + 1);
    input_.erase(0, line.size());
    return std::string(base::trimmed(line));
}

base::Result<> LabSession::run_all(const ScenarioSteps& steps, bool repeats) {
    for (ScenarioStep step : steps) {
        step.condition.repeats |= repeats;
        if (const auto done = steps_.run(step); !done)
            return base::Error(done.error(), step.name + ": " + done.error().detail);
    }
    return {};
}

/// A slow check gives way to the student's reply.
bool LabSession::is_done(const LabStep& step) {
    is_checking_ = true;
    const bool done = std::ranges::all_of(
        step.check, [this](const ScenarioStep& it) { return steps_.attempt(it, it.time).has_value(); });
    is_checking_ = false;
    return done;
}

/// Returns the choice from 1, or 0 if the student leaves.
std::size_t LabSession::ask(const LabQuestion& question, const char* kind) {
    base::JsonArray choices;
    std::string lines = '\n' + text(question.text) + '\n';
    for (const LabText& choice : question.choices) {
        choices.emplace_back(text(choice));
        lines += fmt::format("  {}. {}\n", choices.size(), text(choice));
    }

    while (!has_left()) {
        print_event(call_, "question", {{"kind", kind}, {"text", text(question.text)}, {"choices", choices}},
                    lines + prompt("Type the number of your answer.\n", "Hãy nhập số của câu trả lời.\n"));
        const auto choice = static_cast<std::size_t>(integer(read_reply().value_or("")).value_or(0));
        if (choice >= 1 && choice <= choices.size()) return choice;
    }
    return 0;
}

void LabSession::explain(const LabQuestion& question, std::size_t choice) {
    const std::string answer = text(question.choices[question.answer - 1]),
                      explanation = text(question.explanation);
    print_event(call_, "answer",
                {{"correct", choice == question.answer},
                 {"chosen", text(question.choices[choice - 1])},
                 {"answer", answer},
                 {"explanation", explanation}},
                fmt::format("{}: {}\n{}\n",
                            choice == question.answer
                                ? prompt("You were right", "Chính xác")
                                : prompt("Not quite. The answer is", "Chưa đúng. Đáp án là"),
                            answer, explanation));
}

base::Result<> LabSession::measure(const LabStep& step) {
    for (const auto& [label, command] : step.measurements) {
        const auto value = steps_.run(command);
        if (!value) return base::Error(value.error(), text(label) + ": " + value.error().detail);
        print_event(call_, "measurement", {{"label", text(label)}, {"value", *value}},
                    fmt::format("  {}: {}\n", text(label), *value));
    }
    return {};
}

void LabSession::wait_for_task(const LabStep& step) {
    print_event(
        call_, "task",
        {{"text", text(step.task)}, {"hint", text(step.hint)}, {"solution", solution_text(step)}},
        prompt("\nTask: {}\nThe lab goes on when that is done. Type hint for the commands, show to run them, "
               "or quit.\n",
               "\nNhiệm vụ: {}\nBài sẽ tiếp tục khi bạn làm xong. Bạn có thể nhập hint, show hoặc quit.\n",
               text(step.task)));

    while (!has_left() && !is_done(step)) {
        const auto reply = read_reply(std::chrono::milliseconds(700));
        if (reply == "hint") {
            print_event(call_, "hint", {{"text", text(step.hint)}},
                        prompt("Hint: ", "Gợi ý: ") + text(step.hint) + '\n');
        }

        if (reply != "show") continue;
        print_event(call_, "solving", {}, solution_text(step));

        // The student may have done a part already, so a command may fail and the task still get done.
        base::Result<> done;
        for (const ScenarioStep& command : step.solution)
            if (const auto result = run_all({command}); done) done = result;
        if (done) done = run_all(step.check, true);
        if (done || has_left() || is_done(step)) return;

        print_event(call_, "problem", {{"text", done.error().detail}},
                    done.error().detail + prompt("\nTo reset this step, type quit and start the lab again.\n",
                                                 "\nĐể làm lại bước này, hãy nhập quit rồi chạy lại bài.\n"));
    }
}

void LabSession::wait_for_next() {
    if (has_left()) return;
    print_event(call_, "pause", {}, prompt("Press Enter to continue.\n", "Nhấn Enter để tiếp tục.\n"));
    while (read_reply() == "show") {
    } // It was meant for the task, which was done in the meantime.
}

base::Result<> LabSession::teach_step(const LabStep& step, LabProgress& progress) {
    print_event(call_, "step",
                {{"index", progress.steps_done},
                 {"title", text(step.title)},
                 {"text", text(step.text)},
                 {"page", step.page}},
                prompt("\nStep {} of {}: {}\n\n{}\n", "\nBước {}/{}: {}\n\n{}\n", progress.steps_done + 1,
                       lab_.steps.size(), text(step.title), text(step.text)));
    if (const auto prepared = run_all(step.setup); !prepared) return prepared;

    const std::size_t prediction = step.prediction ? ask(*step.prediction, "prediction") : 0;
    if (!has_left()) wait_for_task(step);
    if (has_left()) return {};

    ++progress.steps_done;
    save_progress(scenario_, progress);
    print_event(call_, "done", {}, prompt("\nDone.\n", "\nXong.\n"));

    if (const auto measured = measure(step); !measured && !has_left())
        print_event(call_, "problem", {{"text", measured.error().detail}}, measured.error().detail + '\n');
    if (step.prediction) explain(*step.prediction, prediction);
    wait_for_next();
    return {};
}

/// Faults and load generators do not outlive a cluster, so a lab resumes by repeating the solutions on a new
/// one.
base::Result<> LabSession::teach() {
    reads_input_ = true;
    LabProgress progress = load_progress(scenario_);
    if (call_.has("--restart")) progress.steps_done = 0;

    const std::string script = data_dir_ + "/lab/env.sh";
    print_event(call_, "lab",
                {{"title", text(lab_.title)},
                 {"steps", lab_.steps.size()},
                 {"questions", lab_.questions.size()},
                 {"data_dir", data_dir_},
                 {"script", script}},
                prompt("{}\n{}\n\nDo the tasks in a second terminal. Prepare it with:\n  . {}\n",
                       "{}\n{}\n\nHãy làm các nhiệm vụ trong một terminal khác. Chuẩn bị nó bằng:\n  . {}\n",
                       text(lab_.title), text(lab_.summary), base::shell_quoted(script)));

    for (std::int64_t index = 0; const LabStep& step : lab_.steps) {
        base::Result<> done;
        if (index++ < progress.steps_done) {
            print_event(call_, "restoring", {{"index", index - 1}},
                        prompt("Restoring step {}.\n", "Đang khôi phục bước {}.\n", index));
            for (const ScenarioSteps* steps : {&step.setup, &step.solution, &step.check})
                if (done) done = run_all(*steps, steps == &step.check);
        } else {
            done = teach_step(step, progress);
        }
        if (!done || has_left()) return done;
    }

    progress = {0, 0};
    for (const LabQuestion& question : lab_.questions) {
        const std::size_t choice = ask(question, "quiz");
        if (choice == 0) return {};

        progress.score += choice == question.answer;
        explain(question, choice);
        wait_for_next();
    }

    save_progress(scenario_, progress);
    print_event(call_, "finished", {{"score", progress.score}},
                prompt("\nThe lab is finished. You answered {} of {} questions correctly.\n",
                       "\nBài thực hành đã xong. Bạn trả lời đúng {}/{} câu.\n", progress.score,
                       lab_.questions.size()));
    return {};
}

base::Result<> LabSession::verify() {
    for (const LabStep& step : lab_.steps) {
        print(text(step.title) + '\n');

        base::Result<> done = run_all(step.setup);
        if (done && is_done(step))
            done = base::Error(base::ErrorCategory::aborted, "The check passes before the solution has run.");
        if (done) done = run_all(step.solution);
        if (done) done = run_all(step.check, true);
        if (done) done = measure(step);
        if (!done) return done;
    }
    return {};
}

int lab_run(const Invocation& call) {
    const auto scenario = find_scenario("labs", call.arguments[0]);
    if (const auto approved = scenario ? require_approval(call, *scenario) : scenario.error(); !approved)
        return report_failure(approved.error().detail);

    catch_interrupts();
    const auto cluster = start_lab_cluster(*scenario);
    if (!cluster) return report_failure(cluster.error().detail);

    LabSession session(call, *scenario, cluster->data_dir);
    const bool teaches = call.command_name == "lab run";
    const auto done = teaches ? session.teach() : session.verify();

    if (teaches && session.has_left()) return report_done("Run the lab again to resume it.");
    return done ? 0 : report_failure(done.error().detail);
}

int lab_list(const Invocation& call) {
    std::vector<Scenario> labs =
        call.arguments.empty() ? built_in_scenarios("labs") : std::vector<Scenario>();
    for (const std::string& name : call.arguments) {
        const auto found = find_scenario("labs", name);
        if (!found) return report_failure(found.error().detail);
        labs.push_back(*found);
    }

    Table table{"NAME", "MINUTES", "PROGRESS", "TITLE", "NEEDS"};
    base::JsonArray all;
    for (const Scenario& scenario : labs) {
        const Lab& lab = *scenario.lab;
        const LabProgress progress = load_progress(scenario);

        table.row({scenario.name, std::to_string(lab.minutes),
                   progress.steps_done > 0 ? fmt::format("{} of {}", progress.steps_done, lab.steps.size())
                   : progress.score >= 0   ? "finished"
                                           : "new",
                   translated(call, lab.title), fmt::to_string(fmt::join(missing_components(lab), ", "))});

        all.push_back({{"name", scenario.name},
                       {"title", translated(call, lab.title)},
                       {"summary", translated(call, lab.summary)},
                       {"minutes", lab.minutes},
                       {"steps", lab.steps.size()},
                       {"steps_done", progress.steps_done},
                       {"questions", lab.questions.size()},
                       {"score", progress.score},
                       {"components", base::array_of(lab.components)},
                       {"missing_components", base::array_of(missing_components(lab))}});
    }

    return call.wants_json() ? print_json(all) : print(table.text());
}

} // namespace

Commands lab_commands() {
    const Option language{"--language", "CODE",
                          "Show the lab's text in this language, e.g. vi (default: that of $LANG, or en)"};
    const Option approve{"--yes", "", "Run the commands of a lab file without a stored approval"};

    return {
        {section::scenarios,
         "lab list",
         "[LAB...]",
         "List the labs and your progress",
         Target::no_cluster,
         lab_list,
         {language, output_option},
         "  ripariumctl lab ls"},

        {section::scenarios,
         "lab run",
         "LAB",
         "Start or resume a lab",
         Target::no_cluster,
         lab_run,
         {{"--restart", "", "Start from the first step"}, language, approve, line_output_option},
         "LAB is a built-in name or a file. "
         "The lab starts its own cluster, and deletes it when you leave. "
         "A task is checked by the cluster's state, so you can use any tool.\n"
         "  ripariumctl lab run keys"},

        {section::scenarios,
         "lab verify",
         "LAB",
         "Test that each check fails before its solution and passes after it",
         Target::no_cluster,
         lab_run,
         {approve},
         "  ripariumctl lab verify my-lab.yaml"},
    };
}

} // namespace ctl
