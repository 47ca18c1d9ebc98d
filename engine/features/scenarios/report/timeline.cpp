#include "features/scenarios/report/timeline.h"

#include "analysis/json_names.h"
#include "base/enum_names.h"
#include "features/scenarios/api/step_file.h"
#include "features/scenarios/report/request_text.h"
#include "features/scenarios/verdict/history.h"

#include <algorithm>
#include <cmath>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <set>

namespace scenarios {

namespace {

class TimelineWriter {
public:
    TimelineWriter(const History& history, const ScenarioResult& result)
        : history_(history), result_(result) {
        add_steps();
        add_faults();
        add_instances();
        add_rebalances();
        add_cluster_observations();
        if (history.findings) add_findings(*history.findings);
        add_checks();
        add_requests();
    }

    std::string text(std::size_t max_lines) {
        std::ranges::stable_sort(lines_, {}, &Line::rank);
        for (std::size_t i = max_lines; i < lines_.size(); ++i) lines_[i].is_kept = false;
        std::ranges::stable_sort(lines_, {}, &Line::time);

        std::string out;
        for (auto line = lines_.begin(); line != lines_.end();) {
            const auto kept = std::find_if(line, lines_.end(), [](const Line& it) { return it.is_kept; });
            if (kept != line) out += fmt::format("      ...  {} left out\n", kept - line);
            if (kept == lines_.end()) break;

            out += text_of(*kept);
            line = kept + 1;
        }
        return out;
    }

private:
    struct Line {
        double time = 0;
        std::string source{}, text{};
        const History::Request* request = nullptr; ///< Replaces `text`, because many are never shown.
        double rank = -1;                          ///< The lines with the lowest are kept.
        bool is_kept = true;
    };

    static std::string text_of(const Line& line) {
        constexpr std::size_t max_line_size = 1000;
        std::string text = line.request ? request_text(*line.request) : line.text;
        if (text.size() > max_line_size) text = text.substr(0, max_line_size) + "...";

        std::ranges::replace(text, '\n', ' ');
        return fmt::format("{:9.3f}  {:<11}  {}\n", line.time, line.source, text);
    }

    static std::string source_of(std::optional<int> instance) {
        return instance ? fmt::format("instance {}", *instance + 1) : "application";
    }

    void add(double time, std::string source, std::string text) {
        lines_.push_back({time, std::move(source), std::move(text)});
    }

    void add_period(const Period& period, const char* source, const std::string& text) {
        add(period.start, source, fmt::format("{} (until {:.3f})", text, period.end));
    }

    void add_steps() {
        for (const StepResult& step : result_.steps) {
            if (step.end == 0) continue; // The run never reached it.
            add(step.start, "step", step.name.english());
            add(step.end, "step",
                Text::join({Text::verbatim(state_name(step.state)), step.detail}, ": ").english());
        }

        for (const History::Wait& wait : history_.waits)
            add_period(wait.period, "wait", (wait.timed_out ? "timed out: " : "") + wait.step.english());
        if (const auto& recovery = history_.recovery) {
            add_period(recovery->period, "wait",
                       fmt::format("recovery, with a final lag of {}", recovery->lag));
        }
        if (!history_.incomplete.empty()) add(history_.end, "incomplete", history_.incomplete.english());
    }

    void add_faults() {
        for (const History::Fault& it : history_.faults) {
            const std::string text = action_text(FaultStep{it.fault});
            add(it.start, "injected", text);
            if (it.end) add(*it.end, "healed", text);
        }

        constexpr const char* kinds[] = {"held requests",       "forced rebalance", "quota",
                                         "expired credentials", "added partitions", "deleted records"};
        for (const History::Intervention& it : history_.interventions)
            add_period(it.period, "injected", base::name_of_enum(kinds, it.kind));

        for (const History::BadRecord& it : history_.bad_records) {
            add(it.time, "injected",
                fmt::format("{} at {}-{} offset={}", action_text(BadRecordStep{it.kind}),
                            history_.application.input_topic, it.partition, it.offset));
        }
    }

    void add_instances() {
        constexpr const char* kinds[] = {"started", "killed", "got SIGTERM", "stopped",
                                         "frozen",  "thawed", "exited"};
        for (const History::InstanceEvent& it : history_.instances) {
            std::string text = it.how.empty() ? base::name_of_enum(kinds, it.kind) : it.how.english();
            if (it.moment) text += " by " + action_text(CrashStep{*it.moment});
            add(it.time, source_of(it.instance), text);
        }
    }

    void add_rebalances() {
        for (const History::Rebalance& it : history_.rebalances) {
            std::string text = fmt::format("group={} generation={} pause_ms={}", it.event.group,
                                           it.event.generation, it.event.pause_ms);
            for (const api::RebalanceParticipant& member : it.event.members) {
                text += fmt::format("; {} cause={}", member.member, api::json_name(member.cause));
                for (const auto& [topic, partitions] : member.after)
                    text += fmt::format(" {}-{}", topic, fmt::join(partitions, ","));
            }
            add(it.time, "rebalance", text);
        }
    }

    void add_cluster_observations() {
        for (const auto& [name, topic] : history_.topics) {
            add(0, "topic",
                fmt::format(
                    "{} replication.factor={} min.insync.replicas={} unclean.leader.election.enable={}", name,
                    topic.replication_factor, topic.min_insync_replicas, topic.unclean_leader_election));
        }

        for (const History::Denial& it : history_.denials) {
            add(it.time, "denied",
                fmt::format("broker {}, client {}: {} {} {}", it.event.broker, it.event.client_id,
                            api::json_name(it.event.cause), it.event.api, it.event.detail));
        }
        for (const History::Loss& it : history_.losses) {
            add(it.time, "truncated",
                fmt::format("{}-{} committed={} uncommitted={}", it.topic, it.partition, it.committed,
                            it.uncommitted));
        }

        for (const Period& gap : history_.gaps) add_period(gap, "gap", "observations may be missing");
    }

    void add_violations(const char* kind, const Violations& found) {
        constexpr std::size_t max_examples = 20;
        const auto place_text = [](const RecordPlace& it) {
            return fmt::format("{}-{} offset={}", it.topic, it.partition, it.offset);
        };

        if (found.count > 0) add(history_.end, "audit", fmt::format("{}={}", kind, found.count));
        for (std::size_t i = 0; i < std::min(max_examples, found.samples.size()); ++i) {
            const Violation& sample = found.samples[i];
            std::string text =
                sample.input ? "input " + place_text(*sample.input) : sample.description.english();
            for (const RecordPlace& output : sample.outputs) text += " output " + place_text(output);
            if (!text.empty()) add(history_.end, "audit", fmt::format("{}: {}", kind, text));
        }
    }

    void add_findings(const Findings& found) {
        add(history_.end, "audit",
            fmt::format("inputs={} outputs={} excused={}", found.inputs, found.outputs, found.excused));

        add_violations("missing", found.missing);
        add_violations("duplicated", found.duplicated);
        add_violations("aborted", found.aborted);

        add_violations("reordered", found.reordered);
        add_violations("spread", found.spread);
        add_violations("unkeyed", found.unkeyed);

        add_violations("dead_lettered", found.dead_lettered);
        add_violations("dropped", found.dropped);
        add_violations("undercounted", found.undercounted);
        add_violations("overcounted", found.overcounted);
    }

    void add_checks() {
        std::set<std::pair<double, std::string>> shown; // Several checks can share a story.
        for (const CheckResult& check : result_.checks) {
            for (const Observation& line : check.story) {
                const std::string sentence = line.text.english();
                if (shown.emplace(line.time, sentence).second) add(line.time, "story", sentence);
            }
            add(check.time.value_or(history_.end), "check",
                fmt::format("{} {}. {}", check.name, state_name(check.state), check.detail.english()));
        }
    }

    /// The times of what went wrong, or else those of the faults.
    std::vector<double> notable_times() const {
        std::vector<double> times;
        for (const CheckResult& check : result_.checks) {
            if (check.time) times.push_back(*check.time);
            for (const Observation& line : check.story) times.push_back(line.time);
        }

        if (times.empty())
            for (const ChartMark& mark : result_.marks) times.push_back(mark.start);
        return times;
    }

    /// A request ranks by its distance from a notable time. One that failed counts as much nearer.
    void add_requests() {
        constexpr double failure_weight = 100;
        const std::vector<double> notable = notable_times();
        const auto has_error = [](const api::activity::Action& it) {
            return it.error != kafka::ErrorCode::none;
        };

        for (const History::Request& request : history_.requests) {
            double distance = history_.end;
            for (const double time : notable)
                distance = std::min(distance, std::abs(request.handled_at - time));

            const bool has_failed = request.outcome != api::activity::Outcome::completed ||
                                    std::ranges::any_of(request.actions, has_error);
            lines_.push_back({.time = request.handled_at,
                              .source = source_of(request.instance),
                              .request = &request,
                              .rank = has_failed ? distance / failure_weight : distance});
        }
    }

    const History& history_;
    const ScenarioResult& result_;
    std::vector<Line> lines_;
};

} // namespace

std::string timeline_of(const History& history, const ScenarioResult& result, std::size_t max_lines) {
    return TimelineWriter(history, result).text(max_lines);
}

} // namespace scenarios
