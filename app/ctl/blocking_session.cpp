#include "app/ctl/blocking_session.h"
#include "api/commands/change_commands.h"

#include "api/commands/config_commands.h"
#include "api/commands/context_commands.h"
#include "api/commands/resource_commands.h"
#include "api/commands/session_commands.h"
#include "api/commands/topic_commands.h"
#include "api/documents/ineffective_configs.h"
#include "app/ctl/external/context_options.h"
#include "app/ctl/external/production_guard.h"
#include "app/ctl/output.h"
#include "app/ctl/progress.h"
#include "base/log.h"
#include "session/contexts/context_store.h"
#include "session/external/external_session.h"
#include "session/local/control/attach.h"
#include "session/local/control/cluster_registry.h"
#include "session/local/security/admin_connection.h"

#include <boost/core/demangle.hpp>
#include <iostream>
#include <set>
#include <thread>

namespace ctl {
namespace {

/// Returns a warning for each config that `command` sets, and that has no effect on a local cluster.
std::set<std::string> no_effect_warnings(const api::Command& command) {
    std::set<std::string> warnings;
    const auto check = [&](const std::string& key, api::ConfigUse use = api::ConfigUse::dynamic) {
        if (const auto warning = api::no_effect_warning(key, use)) warnings.insert(*warning);
    };

    if (const auto* alter = command.get_if<api::AlterConfig>()) {
        for (const auto& [key, value] : alter->changes)
            if (value) check(key, alter->at_start ? api::ConfigUse::at_start : api::ConfigUse::dynamic);
    }
    if (const auto* create = command.get_if<api::CreateTopics>()) {
        for (const api::NewTopic& topic : create->topics)
            for (const auto& [key, value] : topic.configs) check(key);
    }
    if (const auto* plan = command.get_if<api::PlanResources>(); plan && plan->resources.topics) {
        for (const api::TopicSpec& topic : *plan->resources.topics)
            for (const auto& [key, value] : topic.config) check(key);
    }

    return warnings;
}

} // namespace

BlockingSession::BlockingSession(const Invocation& call, Rows rows, Monitoring monitoring)
    : call_(&call), client_(nullptr, call.timeout) {
    const ClusterSelection selection = unwrap<UsageError>(select_cluster(call));
    open(selection, rows, monitoring);

    const bool uses_brokers = call.command->target == Command::Target::brokers;
    // Other commands need no connection, because logs and metrics are also read from a stopped cluster's
    // folder.
    const bool asks_only_registry = context_ && call.command_name.starts_with("schema ");
    if (!asks_only_registry &&
        (uses_brokers || rows == Rows::with || (context_ && monitoring != Monitoring::stored)))
        ask(api::Ping{});

    // With an expired CA, the cluster's admin client would retry until its timeout. This check fails early
    // and tells the user how to fix it.
    if (uses_brokers && !selection.data_dir.empty()) unwrap(local::load_admin_connection(selection.data_dir));

    adds_hints_ = uses_brokers && !call.has("--rolling");
}

BlockingSession::BlockingSession(const ClusterSelection& selection, Rows rows,
                                 std::chrono::milliseconds timeout)
    : client_(nullptr, timeout) {
    open(selection, rows, Monitoring::off);
}

void BlockingSession::open(const ClusterSelection& selection, Rows rows, Monitoring monitoring) {
    context_ = selection.context;
    base::log::debug("app", "Cluster: {}",
                     printable(context_ ? context_->bootstrap_servers : selection.data_dir));
    if (context_) {
        external::SessionOptions options;
        options.local_folder_of = local::data_dir_of_cluster;
        options.context = *context_;
        options.load_secrets = !context_->secret_keys.empty();
        options.polls = rows == Rows::with || monitoring == Monitoring::live;
        if (monitoring != Monitoring::off && !context_->name.empty())
            options.state_folder = contexts::ContextStore().state_folder(context_->name);
        options.is_single_command = true;
        options.client_id = command_line_client_id();

        client_.reset(external::open_session(std::move(options)));
    } else {
        client_.reset(local::attach_to(selection.data_dir, rows == Rows::with));
    }
}

api::ResponseBody BlockingSession::answer_to(api::Command command, std::string_view subject) {
    auto body = wait_for(std::move(command));
    if (!body) throw failure_of(body.error(), subject);
    return std::move(*body);
}

void BlockingSession::execute(api::Command command, const std::string& confirmation,
                              std::string_view subject) {
    answer_to(std::move(command), subject);
    report_done(confirmation);
}

void BlockingSession::execute_with_progress(api::Command command, const std::string& activity,
                                            const ProgressText& progress, const std::string& confirmation) {
    // The question must come before the progress line.
    if (call_) confirm_in_production(*call_, {command.impact()});

    const auto result = [&] {
        ProgressLine line;
        line.update(activity);
        return wait_for(std::move(command), [&] { line.update(progress ? progress(rows()) : ""); });
    }();
    if (!result) throw failure_of(result.error(), {});
    report_done(confirmation);
}

api::RequestId BlockingSession::submit_read(api::Command command, ResponseCallback on_response) {
    return client_.submit(std::move(command), std::move(on_response));
}

BlockingSession::PendingRead BlockingSession::submit(api::Command command) {
    const auto read = std::make_shared<PendingRead::element_type>();
    client_.submit(std::move(command), [read](api::ResponseBody& body) { *read = std::move(body); });
    return read;
}

BlockingSession::PendingRead BlockingSession::submit_if_allowed(api::Command command) {
    const auto allowed = approve(command);
    if (!allowed) return std::make_shared<PendingRead::element_type>(api::Failed{allowed.error()});
    return submit(std::move(command));
}

base::Result<> BlockingSession::approve(api::Command& command) const {
    const api::Impact impact = command.impact();
    if (!call_ || !context_ || impact.effect == api::Effect::reads) return {};
    if (auto allowed = check_impacts(*call_, *context_, {impact}); !allowed) return allowed;

    command.confirm();
    announce_context(*call_);
    return {};
}

base::Result<> BlockingSession::await_read(const PendingRead& read,
                                           std::optional<std::chrono::milliseconds> limit) {
    if (call_ && call_->timeout) limit = std::min(*call_->timeout, limit.value_or(*call_->timeout));
    const auto began = std::chrono::steady_clock::now();
    const auto progress = show_progress();
    while (!*read && (!limit || std::chrono::steady_clock::now() - began < *limit)) client_.update();

    if (!*read) return base::Error(base::ErrorCategory::timed_out, "The cluster did not respond in time.");
    if (const auto* failure = (*read)->get_if<api::Failed>()) return base::Error(*failure);
    return {};
}

std::unique_ptr<DelayedProgress> BlockingSession::show_progress() const {
    // A command that polls or serves has other things to print.
    if (!call_ || is_polling_ || is_interrupted_) return nullptr;
    return std::make_unique<DelayedProgress>("Waiting for the cluster");
}

void BlockingSession::deliver_responses() {
    client_.update();
}

std::vector<api::Event> BlockingSession::take_events(bool wait) {
    std::vector<api::Event> events = client_.take_events();
    // An external session keeps trying after a failure.
    while (wait && events.empty() && (context_ || rows().cluster.failure.empty())) {
        client_.update();
        events = client_.take_events();
    }

    // The session reports a lost connection with a synthetic event, which is not part of the cluster's
    // history.
    std::erase_if(events, [](const api::Event& event) {
        const auto* change = std::get_if<api::ClusterStateChanged>(&event.body);
        return change && change->state == api::ClusterState::stopped && !change->failure.empty();
    });

    return events;
}

void BlockingSession::await_rows() {
    follow_safety();
    client_.update();
    client_.take_events();
}

void BlockingSession::pause_following() {
    in_follow_mode_ = true;
    pause();
}

void BlockingSession::pause() {
    is_polling_ = true;
    client_.take_events();
    std::this_thread::sleep_for(std::chrono::milliseconds(200));
}

void BlockingSession::follow_safety() {
    if (!context_ || context_->name.empty() || context_->read_only) return;
    const auto saved = find_context(context_->name);
    if (!saved || (!saved->read_only && saved->production == context_->production)) return;

    context_->read_only = saved->read_only;
    context_->production = saved->production;
    client_.submit(api::SetSafety{saved->read_only, saved->production});
}

base::Result<api::ResponseBody> BlockingSession::wait_for(api::Command command,
                                                          const std::function<void()>& on_update) {
    const bool follows_safety = command.is<api::ApplyResources>() || is_interrupted_ != nullptr;
    if (follows_safety) follow_safety();
    if (const auto allowed = approve(command); !allowed) return allowed.error();

    if (call_ && !context_) {
        for (const std::string& warning : no_effect_warnings(command))
            std::cerr << "Warning: " << printable(warning) << '\n';
    }

    base::log::debug("app", "Request: {}", boost::core::demangle(command.type().name()));

    const bool is_external_change = context_ && command.impact().effect != api::Effect::reads;
    auto progress = show_progress();
    auto response = client_.wait_for(std::move(command), [&] {
        if (is_interrupted_ && is_interrupted_()) return false;
        if (follows_safety) follow_safety();
        if (on_update) on_update();
        return true;
    });
    progress.reset();

    // Only this process knows that it could not record the change.
    if (is_external_change && response) {
        const auto recorded = client_.wait_for(api::DescribeChanges{}, [] { return true; });
        const std::string problem =
            recorded ? recorded->get<api::ChangesResponse>().problem : recorded.error().detail;
        if (!problem.empty()) std::cerr << "Warning: " << printable(problem) << '\n';
    }
    return response;
}

Failure BlockingSession::failure_of(const base::Error& error, std::string_view subject) const {
    Failure failure = adds_hints_ ? kafka_failure(error, subject) : Failure(error.detail);
    if (in_follow_mode_ && error.is(base::ErrorCategory::unavailable)) failure.exit_code = 0;
    return failure;
}

BlockingSession::Rows rows_if_local(const Invocation& call) {
    const auto selection = select_cluster(call);
    return selection && !selection->context ? BlockingSession::Rows::with : BlockingSession::Rows::without;
}

} // namespace ctl
