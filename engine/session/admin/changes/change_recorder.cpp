#include "session/admin/changes/change_recorder.h"

#include "api/change_text.h"
#include "api/commands/metadata_commands.h"
#include "api/commands/record_commands.h"
#include "api/commands/topic_commands.h"
#include "base/secrets/secrets.h"
#include "session/admin/admin_connection_state.h"
#include "session/admin/changes/change_values.h"

#include <algorithm>
#include <fmt/ranges.h>
#include <ranges>

namespace admin {
namespace {

/// A read that a dead broker delays must not hold up a change that may be the remedy.
constexpr std::chrono::seconds old_values_timeout{5};

struct RecordedOutcome {
    api::ChangeOutcome outcome = api::ChangeOutcome::succeeded;
    std::string error{};
};

/// The message of an error can quote a secret, a statement or a record. So it is kept only for a command
/// whose values are all recorded anyway.
std::string recorded_error(const api::Change& change, const base::Error& error) {
    const bool has_secret = std::ranges::any_of(change.values, &api::ChangedValue::is_secret);
    if (!change.values.empty() && !has_secret && change.action != "ApplyResources")
        return base::mask_secrets(error.with_name());
    return error.is_kafka_error ? std::string(kafka::name(error.code)) : "";
}

RecordedOutcome outcome_of(const api::Change& change, const api::ResponseBody& body) {
    using enum api::ChangeOutcome;

    if (const auto* error = body.get_if<api::Failed>()) {
        // A command on several items fails with the first rejection, and may have changed the others.
        const bool may_have_run = error->is(base::ErrorCategory::timed_out) ||
                                  error->is(base::ErrorCategory::network) ||
                                  error->detail == connection_closed().detail ||
                                  (change.subjects.size() > 1 && change.action != "ExecutePlan");
        return {may_have_run ? unknown : failed, recorded_error(change, *error)};
    }

    if (const auto* write = body.get_if<api::ProduceResponse>(); write && write->failure) {
        const api::ChangeOutcome without_records = write->may_be_written ? unknown : failed;
        return {write->done > 0 ? partial : without_records, recorded_error(change, *write->failure)};
    }

    const auto* items = body.get_if<api::RejectionsResponse>();
    if (!items || items->rejected.empty()) return {};

    std::vector<std::string> errors;
    for (const auto& [name, error] : items->rejected)
        errors.push_back(fmt::format("{}: {}", name, kafka::name(error.code)));
    return {errors.size() < change.subjects.size() ? partial : failed,
            fmt::to_string(fmt::join(errors, ", "))};
}

base::Error undo_refusal(const api::Change& change, const base::Error& cause) {
    return {cause, fmt::format("Cannot undo change {} ({}). {}", change.id,
                               api::change_title(change).english(), cause.detail)};
}

base::Result<> check_undo(const api::Change& change, const api::Command& undo,
                          const api::ResponseBody& present_values) {
    if (const auto* error = present_values.get_if<api::Failed>()) return undo_refusal(change, *error);

    const auto unchanged = check_unchanged(change, change_of(undo, present_values));
    if (!unchanged) return undo_refusal(change, unchanged.error());

    const auto* groups = present_values.get_if<api::GroupsResponse>();
    if (groups && !groups->groups.empty() && !groups->groups.front().members.empty()) {
        return undo_refusal(change,
                            {base::ErrorCategory::refused, "The group has members. Stop them first."});
    }
    return {};
}

bool undo_restarts_nodes(const api::UndoPlan& plan, const api::ResponseBody& present_values) {
    const auto* undo = std::get_if<api::AlterConfig>(&plan.inverse);
    const auto* configs = present_values.get_if<api::ConfigResponse>();
    return undo && configs && std::ranges::any_of(configs->entries, [&](const api::ConfigEntry& entry) {
               return entry.restarts && undo->changes.contains(entry.name);
           });
}

/// Whether a PlanUndo without an ID stops at this change. The controls of a plan belong to that plan, and
/// saving a snapshot leaves the cluster as it is.
bool is_step_of_undo(const api::Change& change) {
    constexpr std::string_view passed[] = {"PausePlan",          "ResumePlan",     "CancelPlan",
                                           "RemovePlanThrottle", "CreateSnapshot", "DeleteSnapshot"};
    return change.undoes == 0 && change.undone_by == 0 && api::may_have_effect(change) &&
           !std::ranges::contains(passed, change.action);
}

/// A new topic of the same name may have the same values by chance.
bool deletes_topic_of(const api::Change& later, const api::Change& change) {
    if (later.id < change.id || later.action != "DeleteTopics" || !api::may_have_effect(later)) return false;

    const auto is_deleted = [&](const std::string& topic) {
        return std::ranges::contains(later.subjects, topic);
    };
    if (const auto& owner = change.config_owner)
        return owner->kind == api::ConfigResource::topic && is_deleted(owner->name);
    return change.action == "ResetGroup" &&
           std::ranges::any_of(change.values, [&](const api::ChangedValue& value) {
               return is_deleted(value.key.substr(0, value.key.rfind('-')));
           });
}

base::Result<> check_replicas_unchanged(const api::ClusterPlan& revert, const api::TopicsResponse& present) {
    std::map<api::PartitionKey, std::vector<std::int32_t>> replicas;
    for (const api::TopicMetadata& topic : present.topics) {
        for (const api::PartitionMetadata& partition : topic.partitions) {
            replicas[{topic.name, partition.index}] = partition.replicas;
        }
    }

    for (const api::PartitionMove& move : revert.moves) {
        if (replicas[move.key] == move.from) continue;
        return base::Error(base::ErrorCategory::refused,
                           fmt::format("{}-{} was changed since: it is on {}, and this change left it on {}.",
                                       move.key.topic, move.key.partition, fmt::join(replicas[move.key], ","),
                                       fmt::join(move.from, ",")));
    }
    return {};
}

} // namespace

ChangeRecorder::ChangeRecorder(net::Loop& loop, const base::Clock& clock, router::Responder& responder,
                               ChangeHost host)
    : loop_(loop), clock_(clock), responder_(responder), host_(std::move(host)) {}

void ChangeRecorder::register_commands(router::CommandRouter& router) {
    router.add_immediate<api::DescribeChanges>({}, [this](api::DescribeChanges) {
        refresh();
        return log_.describe();
    });
    router.add<api::PlanUndo>({}, std::bind_front(&ChangeRecorder::plan_undo, this));
}

void ChangeRecorder::ask(api::Command query, router::Responder::Callback callback) {
    host_.dispatch(responder_.request_with_callback(std::move(callback)), std::move(query));
}

// ---- recording

void ChangeRecorder::submit(api::RequestId request_id, api::Command command) {
    // A session submits a command again that had to wait for its connection.
    if (running_.contains(request_id) || !is_recorded(command))
        return host_.dispatch(request_id, std::move(command));

    std::optional<api::Command> query = old_values_query(command);
    if (!query) return record_and_dispatch(request_id, std::move(command), {});

    // An undo cannot go on without the values, so it waits for the read's own timeout.
    auto deadline = std::make_unique<net::Timer>(loop_);
    if (command.undoes() == 0)
        deadline->set_after(old_values_timeout, [this, request_id] { end_reading(request_id, {}); });

    reading_[request_id] = {std::move(command), std::move(deadline)};
    ask(std::move(*query), std::bind_front(&ChangeRecorder::end_reading, this, request_id));
}

void ChangeRecorder::end_reading(api::RequestId request_id, const api::ResponseBody& old_values) {
    const auto reading = reading_.extract(request_id);
    if (!reading) return;

    // The services that the command needs are being stopped or destroyed.
    const auto* error = old_values.get_if<api::Failed>();
    if (error && error->detail == connection_closed().detail) return responder_.respond(request_id, *error);

    record_and_dispatch(request_id, std::move(reading.mapped().command), old_values);
}

void ChangeRecorder::record_and_dispatch(api::RequestId request_id, api::Command command,
                                         const api::ResponseBody& old_values) {
    refresh();
    api::Change change = change_of(command, old_values);

    // A plan has the assignments that it expects, and fails by itself if they have changed.
    if (const auto* run = command.get_if<api::ExecutePlan>()) {
        if (run->plan.is_revert && change_of_plan()) change.undoes = change_of_plan()->id;
    } else if (command.undoes() != 0) {
        const auto undone = change_to_undo(command.undoes());
        const auto allowed = undone ? check_undo(*undone, command, old_values) : undone.error();
        if (!allowed) return responder_.respond(request_id, allowed);
    }

    change.time_ms = clock_.wall_ms();
    running_[request_id] = {log_.add(std::move(change)), plan_id()};
    refresh();
    host_.dispatch(request_id, std::move(command));
}

void ChangeRecorder::on_response(api::RequestId request_id, const api::ResponseBody& body) {
    const auto request = running_.extract(request_id);
    if (!request) return;
    const Running& running = request.mapped();

    log_.load(host_.folder());
    if (const api::Change* change = log_.find(running.id)) {
        RecordedOutcome result = outcome_of(*change, body);

        const bool runs_plan = change->action == "ExecutePlan" || change->action == "RemoveBroker";
        const bool has_started_plan = runs_plan && plan_id() != running.earlier_plan_id && !change_of_plan();
        if (has_started_plan) result.outcome = api::ChangeOutcome::started;

        // Joined writes have several outcomes.
        const bool is_first = change->outcome == api::ChangeOutcome::unknown;
        if (!is_first && change->outcome != result.outcome) result.outcome = api::ChangeOutcome::partial;
        if (is_first || change->outcome != result.outcome)
            log_.set_outcome(running.id, result.outcome, result.error, has_started_plan ? plan_id() : 0);
    }

    const bool is_another = std::exchange(host_.row.last_change_id, running.id) != running.id;
    if (is_another) host_.publish_row();
    refresh();
}

void ChangeRecorder::refresh() {
    log_.load(host_.folder());
    record_plan_end();
    if (std::exchange(host_.row.changes_revision, log_.revision()) != log_.revision()) host_.publish_row();
}

std::int64_t ChangeRecorder::plan_id() const {
    return host_.row.plan ? host_.row.plan->started_ms : 0;
}

const api::Change* ChangeRecorder::change_of_plan() const {
    const auto found = std::ranges::find(log_.changes(), plan_id(), &api::Change::plan_id);
    return plan_id() == 0 || found == log_.changes().end() ? nullptr : &*found;
}

void ChangeRecorder::record_plan_end() {
    const api::Change* change = change_of_plan();
    if (!change || change->outcome != api::ChangeOutcome::started) return;

    const api::PlanProgress& plan = *host_.row.plan;
    if (plan.state == api::PlanState::completed) {
        log_.set_outcome(change->id, api::ChangeOutcome::succeeded, {}, 0);
    } else if (api::has_ended(plan.state)) {
        const bool has_effect =
            plan.moves_done > 0 || !plan.added_brokers.empty() || !plan.removed_brokers.empty();
        log_.set_outcome(change->id, has_effect ? api::ChangeOutcome::partial : api::ChangeOutcome::failed,
                         plan.state == api::PlanState::cancelled ? "The plan was cancelled." : plan.detail,
                         0);
    }
}

// ---- undo

base::Result<api::Change> ChangeRecorder::change_to_undo(std::int64_t id) const {
    const api::Change* change = log_.find(id);
    if (!change)
        return base::Error(base::ErrorCategory::not_found, fmt::format("No change {} is recorded.", id));

    if (const api::Text obstacle = api::undo_obstacle(*change); !obstacle.empty())
        return undo_refusal(*change, {base::ErrorCategory::refused, obstacle.english()});

    const auto deletion =
        std::ranges::find_if(log_.changes(), std::bind_back(deletes_topic_of, std::cref(*change)));
    if (deletion == log_.changes().end()) return *change;
    return undo_refusal(*change, {base::ErrorCategory::refused,
                                  fmt::format("Change {} has deleted its topic.", deletion->id)});
}

/// It never passes over a change that cannot be undone, because the user may mean that one.
base::Result<api::Change> ChangeRecorder::last_change_to_undo() const {
    auto steps = log_.changes() | std::views::reverse | std::views::filter(is_step_of_undo);
    if (steps.empty()) return base::Error(base::ErrorCategory::not_found, "There is no change to undo.");

    auto last = change_to_undo(steps.front().id);
    const auto earlier =
        std::ranges::find_if(steps, [](const api::Change& it) { return api::undo_obstacle(it).empty(); });
    if (last || earlier == steps.end()) return last;

    return base::Error(last.error(),
                       fmt::format("{} To undo change {} ({}), pass its ID.", last.error().detail,
                                   earlier->id, api::change_title(*earlier).english()));
}

void ChangeRecorder::plan_undo(api::RequestId request_id, const api::PlanUndo& command) {
    refresh();
    if (api::ResponseBody all = log_.describe(); all.is<api::Failed>())
        return responder_.respond(request_id, std::move(all));

    const auto change = command.id == 0 ? last_change_to_undo() : change_to_undo(command.id);
    if (!change) return responder_.fail(request_id, change.error());
    if (change->plan_id != 0) return plan_revert(request_id, *change);

    const auto inverse = inverse_of(*change);
    if (!inverse) return responder_.fail(request_id, undo_refusal(*change, inverse.error()));

    const api::UndoPlan plan{*change, *inverse};
    const auto respond = [this, request_id, plan](const api::ResponseBody& present_values) {
        const auto allowed = check_undo(plan.change, plan.command(), present_values);
        if (!allowed) return responder_.respond(request_id, allowed);

        if (std::holds_alternative<api::ResetGroup>(plan.inverse)) return plan_reset(request_id, plan);

        const bool restarts = undo_restarts_nodes(plan, present_values);
        responder_.respond(request_id, api::UndoPlan{plan.change, plan.inverse, restarts});
    };

    std::optional<api::Command> query = old_values_query(plan.command());
    if (!query) return respond({});
    ask(std::move(*query), respond);
}

/// A commit outside the log would leave the position to auto.offset.reset, which skips all by default.
void ChangeRecorder::plan_reset(api::RequestId request_id, const api::UndoPlan& plan) {
    const auto& reset = std::get<api::ResetGroup>(plan.inverse);
    api::PlanOffsetReset to_starts{reset.id, {api::OffsetReset::Target::earliest}};
    for (const api::GroupOffset& old : reset.offsets)
        to_starts.topics.push_back(fmt::format("{}:{}", old.topic, old.partition));

    ask(std::move(to_starts), [this, request_id, change = plan.change, reset](const api::ResponseBody& body) {
        if (const auto* error = body.get_if<api::Failed>())
            return responder_.fail(request_id, undo_refusal(change, *error));

        std::map<api::PartitionKey, std::int64_t> starts;
        for (const api::GroupOffset& start : body.get<api::OffsetResetPlan>().offsets())
            starts[{start.topic, start.partition}] = start.offset;

        api::ResetGroup inverse = reset;
        for (api::GroupOffset& old : inverse.offsets)
            old.offset = std::max(old.offset, starts[{old.topic, old.partition}]);
        responder_.respond(request_id, api::UndoPlan{change, inverse});
    });
}

void ChangeRecorder::plan_revert(api::RequestId request_id, const api::Change& change) {
    ask(api::GetRevertPlan{}, [this, request_id, change](const api::ResponseBody& body) {
        if (const auto* error = body.get_if<api::Failed>())
            return responder_.fail(request_id, undo_refusal(change, *error));
        if (change.plan_id != plan_id()) {
            const base::Error replaced(base::ErrorCategory::refused, "Only the last plan can be undone.");
            return responder_.fail(request_id, undo_refusal(change, replaced));
        }

        const api::ExecutePlan inverse{body.get<api::RevertPlanResponse>().plan, {}};
        ask(api::DescribeTopics{}, [this, request_id, change, inverse](const api::ResponseBody& topics) {
            const auto* present = topics.get_if<api::TopicsResponse>();
            const auto unchanged = present ? check_replicas_unchanged(inverse.plan, *present)
                                           : base::Error(topics.get<api::Failed>());
            if (!unchanged) return responder_.fail(request_id, undo_refusal(change, unchanged.error()));
            responder_.respond(request_id, api::UndoPlan{change, inverse});
        });
    });
}

} // namespace admin
