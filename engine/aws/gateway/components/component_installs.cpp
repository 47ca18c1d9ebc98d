#include "aws/gateway/components/component_installs.h"

#include "aws/gateway/aws_gateway.h"
#include "aws/gateway/components/description.h"
#include "aws/gateway/service.h"
#include "aws/gateway/upstream/upstream.h"
#include "platform/thread.h"

#include <fmt/format.h>

namespace gateway {

void ComponentInstalls::start(const components::Component& component) {
    if (status(component).is_running) return;

    const auto publish = [this, name = component.name](InstallStatus status) {
        const std::lock_guard lock(mutex_);
        statuses_[name] = std::move(status);
    };

    publish({true, {"Starting", 0}, {}});
    threads_[component.name] = std::jthread([this, &component, publish](const std::stop_token& stop) {
        platform::set_thread_name("installer");
        const auto installed = components::install(
            component, cache, [&](const components::InstallProgress& step) { publish({true, step, {}}); },
            stop);
        publish({false, {}, installed || stop.stop_requested() ? "" : installed.error().detail});
    });
}

void ComponentInstalls::cancel(const components::Component& component) {
    threads_[component.name].request_stop();
}

InstallStatus ComponentInstalls::status(const components::Component& component) const {
    const std::lock_guard lock(mutex_);
    const auto found = statuses_.find(component.name);
    return found == statuses_.end() ? InstallStatus() : found->second;
}

namespace {

const components::Component& named_component(const std::string& name) {
    const components::Component* component = components::find_component(name);
    if (!component)
        throw_api_error("ResourceNotFoundException", fmt::format("There is no component named {}.", name));
    return *component;
}

/// Installing is the user's consent, which no AWS credentials can give.
const components::Component& component_to_change(const Call& call, const std::string& name) {
    if (!call.by_owner) {
        throw ApiError{403,
                       "AccessDeniedException",
                       "Components can be changed only in the window or with 'ripariumctl components'.",
                       {}};
    }
    return named_component(name);
}

std::shared_ptr<const components::Supervisor> supervisor_of(const Call& call,
                                                            const components::Component& component) {
    return component.name == components::aws_emulator ? call.gateway.upstream().supervisor() : nullptr;
}

aws::riparium::ComponentProcess describe_process(const components::ProcessStatus& process) {
    constexpr std::string_view states[] = {"STARTING", "RUNNING", "BACKING_OFF", "STOPPED"};
    static_assert(std::size(states) == static_cast<std::size_t>(components::ProcessState::stopped) + 1);
    return {.state = states[static_cast<std::size_t>(process.state)],
            .pid = process.pid,
            .restarts = process.restarts,
            .memory_bytes = process.memory_bytes,
            .cpu_cores = process.cpu_cores,
            .last_error = process.last_error};
}

aws::riparium::ListComponents::Response list_components(Call& call, const aws::riparium::ListComponents&) {
    const ComponentInstalls& installs = call.gateway.component_installs();
    std::vector<aws::riparium::ComponentStatus> all;

    for (const components::Component& component : components::catalogue()) {
        const InstallStatus install = installs.status(component);
        const bool installed = components::is_installed(component, installs.cache);

        aws::riparium::ComponentStatus row = describe_component(component, installed);
        if (install.is_running) row.state = "INSTALLING";
        row.step = install.progress.step;
        row.fraction = install.progress.fraction;
        row.error = installed ? "" : install.error;
        if (const auto supervisor = supervisor_of(call, component))
            row.process = describe_process(supervisor->status());
        all.push_back(std::move(row));
    }

    return {.components = std::move(all)};
}

void install_component(Call& call, const aws::riparium::InstallComponent& in) {
    call.gateway.component_installs().start(component_to_change(call, in.name));
}

void cancel_component_install(Call& call, const aws::riparium::CancelComponentInstall& in) {
    call.gateway.component_installs().cancel(component_to_change(call, in.name));
}

JsonObject remove_component(Call& call, const aws::riparium::RemoveComponent& in) {
    const components::Component& component = component_to_change(call, in.name);
    Upstream& upstream = call.gateway.upstream();

    upstream.run_in_background([&upstream, &component, cache = call.gateway.component_installs().cache,
                                self = call.shared_from_this()](const std::stop_token&) {
        if (component.name == components::aws_emulator) upstream.stop_component();
        return Upstream::Continuation([self, removed = components::remove(component, cache)] {
            self->gateway.run(self, [&](Call&) {
                if (!removed) throw_api_error("ConflictException", removed.error().detail);
                return JsonObject();
            });
        });
    });

    call.is_deferred = true;
    return {};
}

aws::riparium::GetComponentLog::Response get_component_log(Call& call,
                                                           const aws::riparium::GetComponentLog& in) {
    const auto supervisor = supervisor_of(call, named_component(in.name));
    return {.lines = supervisor ? supervisor->recent_output() : std::vector<std::string>()};
}

} // namespace

std::vector<Operation> component_operations() {
    using enum Effect;
    // None of them changes the account store.
    return {{reads, needs("riparium:ListComponents", any_resource), list_components},
            {reads, needs("riparium:InstallComponent", any_resource), install_component},
            {reads, needs("riparium:CancelComponentInstall", any_resource), cancel_component_install},
            {reads, needs("riparium:RemoveComponent", any_resource), remove_component},
            {reads, needs("riparium:GetComponentLog", any_resource), get_component_log}};
}

} // namespace gateway
