#include "app/ctl/scenarios/report.h"

#include "app/ctl/output.h"
#include "app/ctl/scenarios/step_runner.h"
#include "base/text.h"
#include "base/utf8.h"

#include <boost/json.hpp>
#include <cmath>
#include <fmt/format.h>

namespace ctl {

namespace {

constexpr const char* report_style =
    "\n"
    ":root { "
    "color-scheme: light dark; --line: #8884; --passed: #187a3c; --failed: #c62828; --invalid: #9a5b00; "
    "--input: #1565c0; }\n"
    "@media (prefers-color-scheme: dark) { :root { "
    "--passed: #5fd38a; --failed: #ff8a80; --invalid: #ffc266; --input: #7ab8ff; } }\n"
    "body { "
    "font: 15px/1.5 system-ui, sans-serif; max-width: 60rem; margin: 2rem auto; padding: 0 1rem; "
    "overflow-wrap: anywhere; }\n"
    "h2 { margin-top: 2rem; } aside > * { margin: .5rem 0; } pre { font-size: 13px; } "
    "time { white-space: nowrap; } nav a { margin-right: 1rem; white-space: nowrap; }\n"
    "table { border-collapse: collapse; width: 100%; } "
    "td { border-top: 1px solid var(--line); padding: .3rem .5rem; vertical-align: top; }\n"
    "td:first-child { width: 4.5rem; white-space: nowrap; } td, pre, p { white-space: pre-wrap; }\n"
    "aside { "
    "border-left: 4px solid var(--failed); background: #8881; padding: .1rem 1rem; margin: 1rem 0; }\n"
    ".passed, .output { color: var(--passed); } .failed, .fault { color: var(--failed); } "
    ".invalid, .lag { color: var(--invalid); }\n"
    ".input { color: var(--input); } .skipped { color: GrayText; }\n"
    "svg { width: 100%; font-size: 12px; fill: currentColor; } line { stroke: var(--line); }\n"
    "polyline { fill: none; stroke: currentColor; stroke-width: 1.5; }\n";

/// Escapes for XML and HTML, and replaces what XML 1.0 forbids.
std::string markup(std::string_view text) {
    const std::string valid = printable_lines(base::as_utf8(text));

    std::string out;
    for (std::string_view rest = valid; !rest.empty();) {
        const char32_t c = base::take_utf8(rest);
        if (c < 0x80 && c != '<' && c != '>' && c != '&' && c != '"')
            out += static_cast<char>(c);
        else
            out += fmt::format("&#{};", c == 0xFFFE || c == 0xFFFF ? 0xFFFDU : static_cast<unsigned>(c));
    }
    return out;
}

std::string indented_lines(const std::string& text) {
    std::string out;
    for (const std::string& line : base::split(base::trimmed(text), '\n')) out += "           " + line + '\n';
    return out;
}

std::string failure_text(const CheckResult& check) {
    return std::string(base::trimmed(check.detail)) +
           (check.record.empty() ? "" : "\nFirst bad record: " + check.record) +
           (check.advice.empty() ? "" : "\nLikely cause: " + check.advice);
}

/// The smallest of 1, 2, 5, 10, 20 and so on that is at least `value`.
double round_scale(double value) {
    const double power = std::pow(10, std::floor(std::log10(std::max(value, 1.0))));
    return power * (value <= power ? 1 : value <= 2 * power ? 2 : value <= 5 * power ? 5 : 10);
}

/// Throughput, lag and one row for each fault, above one time axis. The vertical scale is the square root,
/// because the burst after a fault would otherwise make the normal rate look like zero.
std::string timeline_chart(const ScenarioResult& result) {
    constexpr double left = 60, width = 870, plot_height = 110, faults_top = 300, row_height = 26;
    using Series = std::pair<const char*, double ScenarioResult::Sample::*>;
    const auto x = [&](double time) { return left + width * time / std::max(result.seconds, 1.0); };
    const double bottom = faults_top + row_height * static_cast<double>(result.faults.size()) + 8;

    std::string svg =
        fmt::format("<svg viewBox='0 0 960 {}' role='img' aria-label='Throughput, lag and faults over time'>",
                    bottom + 24);
    for (double time = 0; time <= result.seconds; time += round_scale(result.seconds / 12)) {
        svg += fmt::format("<line x1='{0:.1f}' x2='{0:.1f}' y1='26' y2='{1}'/><text x='{0:.1f}' y='{2}' "
                           "text-anchor='middle'>{3} s</text>",
                           x(time), bottom, bottom + 16, time);
    }

    const auto plot = [&](double zero, const char* title, const std::vector<Series>& all) {
        double top = 10;
        for (const auto& [name, value] : all)
            for (const auto& sample : result.samples) top = std::max(top, round_scale(sample.*value));

        svg += fmt::format("<text x='{}' y='{}'>{}</text>", left + 4, zero - plot_height - 8, title);
        for (const double share : {0.0, 0.1, 0.5, 1.0}) {
            svg += fmt::format("<line x1='{0}' x2='{1}' y1='{2}' y2='{2}'/><text x='{0}' y='{2}' dx='-6' "
                               "dy='4' text-anchor='end'>{3:.0f}</text>",
                               left, left + width, zero - std::sqrt(share) * plot_height, share * top);
        }

        for (const auto& [name, value] : all) {
            svg += fmt::format("<polyline class='{}' points='", name);
            for (const auto& sample : result.samples) {
                svg += fmt::format("{:.1f},{:.1f} ", x(sample.time),
                                   zero - plot_height * std::sqrt(sample.*value / top));
            }
            svg += "'/>";
        }
    };

    plot(136, "Records per second: <tspan class='input'>input</tspan>, <tspan class='output'>output</tspan>",
         {{"input", &ScenarioResult::Sample::input_rate}, {"output", &ScenarioResult::Sample::output_rate}});
    plot(286, "Lag in records", {{"lag", &ScenarioResult::Sample::lag}});

    double y = faults_top;
    for (const ScenarioResult::Fault& fault : result.faults) {
        const double from = x(fault.start), to = std::max(from + 3, x(fault.end.value_or(result.seconds)));
        const bool is_late = from > left + width / 2;
        svg += fmt::format("<rect class='fault' x='{:.1f}' y='{}' width='{:.1f}' height='6'/><text "
                           "x='{:.1f}' y='{}' text-anchor='{}'>{}</text>",
                           from, y + 15, to - from, is_late ? to : from, y + 11, is_late ? "end" : "start",
                           markup(fault.name));
        y += row_height;
    }

    return svg + "</svg>\n";
}

std::string html_section(const ScenarioResult& result) {
    std::string html = fmt::format("<h2 id=\"{0}\">{0}: <span class='{1}'>{1}</span></h2>\n<p>{2}</p>\n",
                                   markup(result.name), state_name(result.state), markup(result.description));
    for (const std::string& note : {result.reason, result.warning})
        if (!note.empty()) html += "<p class='invalid'>" + markup(note) + "</p>\n";
    if (result.checks.empty()) return html;

    std::string checks, steps, last_cause;
    for (const CheckResult& check : result.checks) {
        const bool has_failed = check.state == ScenarioState::failed;
        checks += fmt::format("<tr><td class='{0}'>{0}<td>{1}<td>{2}</tr>\n", state_name(check.state),
                              markup(check.title), has_failed ? "" : markup(check.detail));

        if (!has_failed) continue;
        html += fmt::format("<aside><h3>Failed: {}</h3><p>{}</p>", markup(check.title), markup(check.detail));

        std::string cause;
        if (!check.advice.empty()) cause += "<p><b>Likely cause.</b> " + markup(check.advice) + "</p>";
        if (!check.record.empty()) cause += "<b>First bad record</b><pre>" + markup(check.record) + "</pre>";
        if (std::exchange(last_cause, cause) != cause) html += cause;

        html += "</aside>\n";
    }

    for (const ScenarioResult::Step& step : result.steps) {
        steps += fmt::format("<tr><td class='{0}'>{0}<td>{1}<td>{2}<td>{3}</tr>\n", state_name(step.state),
                             markup(step.name),
                             step.state == ScenarioState::skipped
                                 ? ""
                                 : fmt::format("<time>{:.1f} to {:.1f} s</time>", step.start, step.end),
                             markup(step.detail));
    }
    return html + timeline_chart(result) + "<h3>Checks</h3><table>\n" + checks +
           "</table>\n<h3>Steps</h3><table>\n" + steps + "</table>\n";
}

} // namespace

void print_start(const Invocation& call, const ScenarioResult& result) {
    base::JsonArray steps;
    for (const ScenarioResult::Step& step : result.steps) steps.emplace_back(step.name);

    print_event(call, "scenario",
                {{"name", result.name},
                 {"description", result.description},
                 {"warning", result.warning},
                 {"steps", steps}},
                fmt::format("Scenario {}. {}\n{}", result.name, result.description,
                            result.warning.empty() ? "" : "Warning: " + result.warning + '\n'));
}

void print_sample(const Invocation& call, const ScenarioResult::Sample& sample) {
    print_event(call, "sample",
                {{"seconds", sample.time},
                 {"input_rate", sample.input_rate},
                 {"output_rate", sample.output_rate},
                 {"lag", sample.lag}},
                "");
}

void print_step(const Invocation& call, std::size_t index, const ScenarioResult::Step& step) {
    print_event(
        call, "step",
        {{"index", index},
         {"state", state_name(step.state)},
         {"detail", step.detail},
         {"seconds", step.end - step.start}},
        fmt::format("  {:>7}  {}\n{}",
                    step.state == ScenarioState::skipped ? "skipped" : fmt::format("{:.1f} s", step.end),
                    step.name, indented_lines(step.detail)));
}

void print_check(const Invocation& call, const CheckResult& check) {
    const bool has_failed = check.state == ScenarioState::failed;
    print_event(call, "check",
                {{"name", check.name},
                 {"title", check.title},
                 {"state", state_name(check.state)},
                 {"detail", check.detail},
                 {"advice", check.advice},
                 {"record", check.record}},
                has_failed
                    ? fmt::format("   FAILED  {}\n{}", check.title, indented_lines(failure_text(check)))
                    : fmt::format("  {:>7}  {}. {}\n", state_name(check.state), check.title, check.detail));
}

void print_verdict(const Invocation& call, const ScenarioResult& result) {
    print_event(call, "verdict",
                {{"name", result.name},
                 {"state", state_name(result.state)},
                 {"reason", result.reason},
                 {"seconds", result.seconds}},
                fmt::format("{}: {} after {:.0f} s. {}\n\n", result.name, state_name(result.state),
                            result.seconds, result.reason));
}

std::string junit_report(const std::vector<ScenarioResult>& results) {
    std::string xml = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites>\n";
    for (const ScenarioResult& result : results) {
        std::vector<CheckResult> cases = result.checks;
        if (!result.reason.empty())
            cases.push_back({"valid", "The run is valid", result.state, result.reason});

        const auto count = [&](ScenarioState state) {
            return std::ranges::count(cases, state, &CheckResult::state);
        };
        xml += fmt::format("  <testsuite name=\"{}\" tests=\"{}\" failures=\"{}\" errors=\"{}\" "
                           "skipped=\"{}\" time=\"{:.3f}\">\n",
                           markup(result.name), cases.size(), count(ScenarioState::failed),
                           count(ScenarioState::invalid), count(ScenarioState::skipped), result.seconds);

        for (const CheckResult& check : cases) {
            xml += fmt::format("    <testcase classname=\"{}\" name=\"{}\">", markup(result.name),
                               markup(check.title));
            const char* const element =
                std::array{"skipped", "", "error", "failure"}.at(static_cast<std::size_t>(check.state));
            if (check.state != ScenarioState::passed) {
                xml += fmt::format("<{0} message=\"{1}\">{2}</{0}>", element, markup(check.detail),
                                   markup(failure_text(check)));
            }
            xml += "</testcase>\n";
        }

        xml += "  </testsuite>\n";
    }
    return xml + "</testsuites>\n";
}

std::string html_report(const std::vector<ScenarioResult>& results, ScenarioState verdict,
                        const std::string& kept_folder) {
    std::string html = fmt::format("<!DOCTYPE html>\n<html lang='en'><meta charset='utf-8'><meta "
                                   "name='viewport' content='width=device-width'>\n"
                                   "<title>Scenario report: {0}</title><style>{1}</style>\n<h1>Scenario "
                                   "report: <span class='{0}'>{0}</span></h1>\n<nav>",
                                   state_name(verdict), report_style);

    if (results.size() > 1) {
        for (const ScenarioResult& result : results) {
            html += fmt::format("<a class='{1}' href=\"#{0}\">{0}: {1}</a> ", markup(result.name),
                                state_name(result.state));
        }
    }
    html += "</nav>\n";

    if (!kept_folder.empty())
        html += "<p>To inspect the cluster, run <code>riparium " + markup(kept_folder) + "</code></p>\n";
    for (const ScenarioResult& result : results) html += html_section(result);
    return html + "</html>\n";
}

} // namespace ctl
