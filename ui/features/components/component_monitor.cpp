#include "ui/features/components/component_monitor.h"

#include "ui/core/style/format.h"

#include <QJsonArray>
#include <algorithm>
#include <chrono>

namespace ui {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

ComponentStatus::Process parseComponentProcess(const QJsonValue& json) {
    using State = ComponentStatus::Process::State;
    const QString state = json["state"_L1].toString();
    return {.state = state == "RUNNING"_L1       ? State::running
                     : state == "BACKING_OFF"_L1 ? State::backingOff
                                                 : State::starting,
            .pid = json["pid"_L1].toInteger(),
            .restarts = json["restarts"_L1].toInteger(),
            .memoryBytes = json["memoryBytes"_L1].toInteger(),
            .cpuCores = json["cpuCores"_L1].toDouble(),
            .lastError = json["lastError"_L1].toString()};
}

ComponentStatus parseComponent(const QJsonValue& json) {
    using State = ComponentStatus::State;
    const QString state = json["state"_L1].toString();
    ComponentStatus component{.name = json["name"_L1].toString(),
                              .program = json["program"_L1].toString(),
                              .version = json["version"_L1].toString(),
                              .licence = json["licence"_L1].toString(),
                              .summary = json["summary"_L1].toString(),
                              .downloadBytes = json["downloadBytes"_L1].toInteger(),
                              .installedBytes = json["installedBytes"_L1].toInteger(),
                              .state = state == "INSTALLED"_L1    ? State::installed
                                       : state == "INSTALLING"_L1 ? State::installing
                                                                  : State::notInstalled,
                              .step = json["step"_L1].toString(),
                              .fraction = json["fraction"_L1].toDouble(),
                              .error = json["error"_L1].toString()};
    if (json["process"_L1].isObject()) component.process = parseComponentProcess(json["process"_L1]);
    return component;
}

std::chrono::milliseconds componentPollInterval(const std::vector<ComponentStatus>& components) {
    if (std::ranges::count(components, ComponentStatus::State::installing, &ComponentStatus::state) > 0)
        return 250ms;
    const bool anyRuns = std::ranges::any_of(components, [](const auto& it) { return bool(it.process); });
    return anyRuns ? 2s : 5s;
}

} // namespace

ComponentMonitor& ComponentMonitor::of(AccountLink& account) {
    auto* monitor = account.findChild<ComponentMonitor*>(QString(), Qt::FindDirectChildrenOnly);
    return monitor ? *monitor : *new ComponentMonitor(account);
}

ComponentMonitor::ComponentMonitor(AccountLink& account) : QObject(&account), account_(account) {
    timer_.setSingleShot(true);
    connect(&timer_, &QTimer::timeout, this, &ComponentMonitor::refresh);
    connect(&account, &AccountLink::opened, this, [this] { timer_.start(0); });
    if (account.isOpen()) timer_.start(0);
}

const ComponentStatus* ComponentMonitor::find(const QString& name) const {
    const auto found = std::ranges::find(components_, name, &ComponentStatus::name);
    return found == components_.end() ? nullptr : &*found;
}

QString ComponentMonitor::usageText() const {
    QStringList parts;
    for (const ComponentStatus& component : components_) {
        if (!component.process) continue;
        const double cores = component.process->cpuCores;
        if (component.process->state == ComponentStatus::Process::State::running)
            parts << tr("%1 %2, %3 core")
                         .arg(component.name, format::bytes(component.process->memoryBytes),
                              QString::number(cores, 'f', cores < 0.1 ? 2 : 1));
        else
            parts << component.name + u": "_s + stateText(component);
    }
    return parts.join(u" · "_s);
}

void ComponentMonitor::refresh() {
    const int sequence = ++pollSequence_;
    const auto listed = [this, sequence](const QJsonObject& response) {
        if (sequence != pollSequence_) return;
        std::vector<ComponentStatus> components;
        for (const QJsonValue it : response["components"_L1].toArray())
            components.push_back(parseComponent(it));
        onPolled(std::move(components), {});
    };
    account_.call(u"riparium:ListComponents"_s, {}, this, listed, [this, sequence](const QString& why) {
        if (sequence == pollSequence_) onPolled({}, why);
    });
    timer_.stop();
}

void ComponentMonitor::onPolled(std::vector<ComponentStatus> components, const QString& failure) {
    components_ = std::move(components);
    failure_ = failure;
    if (account_.isOpen()) timer_.start(componentPollInterval(components_));
    emit updated();
}

QString stateText(const ComponentStatus& component) {
    if (component.state == ComponentStatus::State::installing)
        return ComponentMonitor::tr("Installing, %1").arg(format::percent(component.fraction));
    if (component.state == ComponentStatus::State::notInstalled)
        return component.error.isEmpty() ? ComponentMonitor::tr("Not installed")
                                         : ComponentMonitor::tr("Installation failed");
    if (!component.process) return ComponentMonitor::tr("Installed");
    switch (component.process->state) {
    case ComponentStatus::Process::State::starting:
        return ComponentMonitor::tr("Starting");
    case ComponentStatus::Process::State::backingOff:
        return ComponentMonitor::tr("Waiting to restart");
    case ComponentStatus::Process::State::running:
        break;
    }
    return ComponentMonitor::tr("Running");
}

} // namespace ui
