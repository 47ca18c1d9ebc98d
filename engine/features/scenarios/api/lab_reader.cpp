#include "features/scenarios/api/lab_reader.h"

#include "base/shell.h"
#include "base/text.h"
#include "features/scenarios/api/step_file.h"
#include "services/components/catalogue.h"

namespace scenarios {

namespace {

using serde::DocumentField;

LabQuestion read_lab_question(const DocumentField& field) {
    field.expect_keys({"question", "choices", "answer", "explanation"});
    LabQuestion question{read_text(field["question"]), read_text(field["explanation"]),
                         read_each(field["choices"], read_text)};

    if (question.choices.size() < 2 || question.choices.size() > 9)
        field["choices"].fail("a question has 2 to 9 choices.");
    question.answer = static_cast<int>(field["answer"].integer(1, std::ssize(question.choices)));
    return question;
}

Step read_lab_action(const DocumentField& field) {
    Step step = read_step(field);

    const auto* heal = std::get_if<HealStep>(&step.action);
    const bool is_supported = std::holds_alternative<CommandStep>(step.action) ||
                              std::holds_alternative<WaitStep>(step.action) ||
                              std::holds_alternative<FaultStep>(step.action) || (heal && heal->id.empty());
    if (!is_supported)
        field.fail("a lab has no application. Use run, shell, background, wait, fault or heal: all.");
    if (step.times != 1) field["times"].fail("a lab runs each step once.");
    return step;
}

LabComparison read_lab_comparison(const DocumentField& field) {
    return {read_text(field["label"]), read_text(field["wanted"]),
            read_check_command(field, {"label", "wanted"})};
}

LabMistake read_lab_mistake(const DocumentField& field) {
    return {read_text(field["say"]), read_check_command(field, {"say"})};
}

LabMeasurement read_lab_measurement(const DocumentField& field) {
    return {read_text(field["label"]), field["unit"] ? read_text(field["unit"]) : Text(),
            read_check_command(field, {"label", "unit"})};
}

std::string checked_lab_file_name(const DocumentField& field, std::string name) {
    if (name.empty() || name.starts_with('.') || name.find('/') != name.npos)
        field.fail("a file name must not contain a slash or start with a dot.");
    return name;
}

LabStep read_lab_step(const DocumentField& field) {
    field.expect_keys({"title", "text", "task", "hint", "commands", "page", "paste", "cluster", "setup",
                       "predict", "check", "compare", "mistakes", "solution", "measure"});

    LabStep step;
    step.title = read_text(field["title"]);
    step.text = read_text(field["text"]);
    step.task = read_text(field["task"]);
    step.hint = read_text(field["hint"]);

    if (field["page"]) step.page = field["page"].text();
    if (const auto file = field["paste"]) step.paste = checked_lab_file_name(file, file.text());
    if (const auto link = field["cluster"]) step.cluster = checked_lab_file_name(link, link.text());
    if (field["predict"]) step.prediction = read_lab_question(field["predict"]);

    step.setup = read_each(field["setup"], read_lab_action);
    step.check = read_each(field["check"], [](const DocumentField& it) { return read_check_command(it); });
    step.solution = read_each(field["solution"], read_lab_action);
    if (step.check.empty() || step.solution.empty())
        field.fail("a step of a lab needs a check and a solution.");

    step.commands = read_each(field["commands"], [](const DocumentField& it) { return it.text(); });
    if (!field["commands"]) step.commands = terminal_commands(step.solution);

    step.comparisons = read_each(field["compare"], read_lab_comparison);
    step.mistakes = read_each(field["mistakes"], read_lab_mistake);
    step.measurements = read_each(field["measure"], read_lab_measurement);
    return step;
}

void read_lab_needs(const DocumentField& root, Lab& lab) {
    const auto is_true = [](const DocumentField& it) { return it && it.boolean(); };
    const DocumentField field = root["lab"];

    lab.has_aws = is_true(field["aws"]);
    lab.has_iam_listener = root["iam"] || is_true(root["listeners"]["iam"]);
    lab.needs_postgresql = is_true(field["postgresql"]);

    lab.components = read_each(field["components"], [](const DocumentField& it) {
        if (!components::find_component(it.text()))
            it.fail("no component has this name. See 'ripariumctl components list'.");
        return it.text();
    });

    // The window offers to install these, so a file must not name a path or Maven coordinates.
    lab.plugins = read_each(field["plugins"], [](const DocumentField& it) {
        if (it.text().find_first_of("/:.") != std::string::npos)
            it.fail("a name from 'ripariumctl connect plugin list' is expected here.");
        return it.text();
    });
}

} // namespace

Lab read_lab(const serde::DocumentField& root) {
    const DocumentField field = root["lab"];
    field.expect_keys(
        {"title", "summary", "minutes", "components", "plugins", "postgresql", "aws", "files", "questions"});
    for (const char* key : {"checks", "application", "needs"})
        if (root[key]) root[key].fail("only a scenario has this key. Remove it, or remove lab.");
    // --connect would approve them unseen.
    if (root["connectors"]) root["connectors"].fail("a lab creates its connectors in a step.");

    Lab lab;
    lab.title = read_text(field["title"]);
    lab.summary = read_text(field["summary"]);
    lab.minutes = field["minutes"].integer(1, 600);
    read_lab_needs(root, lab);

    if (field["files"]) {
        for (const DocumentField& file : field["files"].members())
            lab.files[checked_lab_file_name(file, file.key())] = file.text(true);
    }

    lab.steps = read_each(root["steps"], read_lab_step);
    if (lab.steps.empty()) root["steps"].fail("a lab needs at least one step.");
    lab.questions = read_each(field["questions"], read_lab_question);
    return lab;
}

std::vector<Step> all_steps(const Lab& lab) {
    std::vector<Step> all;
    for (const LabStep& step : lab.steps) {
        for (const auto* steps : {&step.setup, &step.check, &step.solution})
            all.insert(all.end(), steps->begin(), steps->end());

        for (const LabComparison& it : step.comparisons) all.push_back(it.command);
        for (const LabMistake& it : step.mistakes) all.push_back(it.command);
        for (const LabMeasurement& it : step.measurements) all.push_back(it.command);
    }
    return all;
}

std::vector<std::string> terminal_commands(const std::vector<Step>& steps) {
    std::vector<std::string> lines;
    for (const Step& step : steps) {
        const auto* it = std::get_if<CommandStep>(&step.action);
        if (!it || it->condition.filter) continue;

        std::string& line = lines.emplace_back();
        if (!it->input.empty()) line = "printf %s " + base::shell_quoted(it->input) + " | ";
        if (it->kind == CommandStep::Kind::run && !it->command.starts_with("ripariumctl "))
            line += "ripariumctl ";
        line += base::trimmed(it->command);
        if (it->kind == CommandStep::Kind::background) line += " &";
    }
    return lines;
}

} // namespace scenarios
