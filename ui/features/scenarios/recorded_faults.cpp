#include "ui/features/scenarios/recorded_faults.h"

#include "kafka/wire/api_table.h"
#include "ui/core/style/format.h"
#include "ui/features/scenarios/ctl_process.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QRegularExpression>
#include <algorithm>
#include <map>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

/// A JSON string is also a YAML string.
QString yamlString(const QString& text) {
    return QString::fromUtf8(QJsonDocument(QJsonArray{text}).toJson(QJsonDocument::Compact))
        .mid(1)
        .chopped(1);
}

QString runStep(const QStringList& words) {
    return u"run: "_s + yamlString(quotedCommand(words));
}

QStringList ruleCommand(const api::FaultRule& rule) {
    using enum api::FaultRule::Close;
    using enum api::FaultRule::When;

    QStringList words{u"fault-rule"_s, u"add"_s, u"--api"_s, qt(wire::api_name(rule.api))};
    if (!rule.topic.empty()) words << u"--topic="_s + qt(rule.topic);
    if (!rule.client.empty()) words << u"--client-id="_s + qt(rule.client);
    if (rule.broker != 0) words << u"--broker=%1"_s.arg(rule.broker);

    if (rule.delay_ms > 0) words << u"--delay=%1ms"_s.arg(rule.delay_ms);
    if (rule.error != kafka::ErrorCode::none) words << u"--error="_s + qt(kafka::name(rule.error));
    if (rule.close != never) words << (rule.close == before_handling ? u"--close"_s : u"--drop-response"_s);

    return words << (rule.when == every ? u"--every=%1"_s
                     : rule.when == nth ? u"--nth=%1"_s
                                        : u"--percent=%1"_s)
                        .arg(rule.amount);
}

QStringList linkOptions(const api::LinkState& link) {
    QStringList words;
    if (link.cut) words << u"--cut"_s;
    if (link.latency_ms > 0) words << u"--latency=%1ms"_s.arg(link.latency_ms);
    if (link.loss > 0) words << u"--loss=%1%"_s.arg(link.loss * 100);
    if (link.bandwidth > 0) words << u"--bandwidth=%1B/s"_s.arg(link.bandwidth);
    return words;
}

struct FaultCommands {
    QStringList start, lift; ///< Empty if the command depends on other faults.
};

FaultCommands faultCommands(const api::FaultRow& fault) {
    using enum api::FaultKind;

    const api::NodeRef ref = fault.node.value_or(api::NodeRef());
    const QString node = ref.kind == api::NodeKind::broker ? u"broker"_s : u"controller"_s;
    const QString id = QString::number(ref.id), delay = u"--delay=%1ms"_s.arg(fault.disk_delay_ms);
    const QString disk = u"disk"_s, store = u"remote-store"_s;
    const QStringList start{node, u"start"_s, id}, ends{qt(fault.az), qt(fault.to_az), u"--one-way"_s};

    switch (fault.kind) {
    case node_killed:
        return {{node, u"kill"_s, id}, start};
    case node_stopped:
        return {{node, u"stop"_s, id}, start};
    case node_frozen:
        return {{node, u"freeze"_s, id}, {node, u"thaw"_s, id}};
    case volume_lost:
        return {{node, u"lose-volume"_s, id, u"--yes"_s}, start};
    case power_lost:
        return {{}, start};
    case az_cut:
        return {{u"az"_s, u"cut"_s, ends[0]}, {u"az"_s, u"heal"_s, ends[0]}};
    case link:
        return {QStringList{u"link"_s, u"set"_s} + ends + linkOptions(fault.link),
                QStringList{u"link"_s, u"heal"_s} + ends};
    case disk_slow:
        return {{disk, u"slow"_s, id, delay}, {disk, u"ok"_s, id}};
    case disk_full:
        return {{disk, u"full"_s, id}, {disk, u"ok"_s, id}};
    case remote_store_slow:
        return {{store, u"slow"_s, delay}, {store, u"ok"_s}};
    case remote_store_unavailable:
        return {{store, u"unavailable"_s}, {store, u"ok"_s}};
    case rule:
        return {ruleCommand(fault.rule), {}};
    }
    return {};
}

class FaultRecorder {
public:
    void add(const api::Event& event, const api::ClusterLayout& layout) {
        if (const auto* started = std::get_if<api::FaultStarted>(&event.body)) {
            waitUntil(event.time_ms);
            active_[started->fault.key] = started->fault.kind;

            if (started->fault.kind == api::FaultKind::power_lost)
                return losePower(*started->fault.node, layout);
            append(runStep(faultCommands(started->fault).start));
        } else if (const auto* lifted = std::get_if<api::FaultLifted>(&event.body)) {
            if (!active_.contains(lifted->fault.key)) return;
            waitUntil(event.time_ms);
            lift(lifted->fault);
        } else if (const auto* maintenance = std::get_if<api::MaintenanceChanged>(&event.body)) {
            if (maintenance->step == api::MaintenanceStep::started) {
                waitUntil(event.time_ms);
                append(u"{run: maintenance, timeout: 30min}"_s);
            }
            lastMs_ = event.time_ms; // The command waits for the restarts.
        }
    }

    QStringList finish(qint64 nowMs) {
        if (active_.empty()) return steps_;
        waitUntil(nowMs);
        return steps_ << runStep({u"heal"_s});
    }

private:
    void append(const QString& step) {
        steps_ << step;
        firstLift_ = steps_.size();
    }

    void waitUntil(qint64 timeMs) {
        constexpr qint64 same_action_ms = 200, idle_limit_ms = 30'000, step_limit_ms = 24 * 3'600'000;
        const qint64 waitMs = std::min(timeMs - lastMs_, active_.empty() ? idle_limit_ms : step_limit_ms);
        lastMs_ = timeMs;
        if (!steps_.isEmpty() && waitMs > same_action_ms)
            append(u"wait: %1s"_s.arg(qRound(double(waitMs) / 100) / 10.0));
    }

    /// One command causes a fault on each node of one AZ, or of all AZs.
    void losePower(api::NodeRef node, const api::ClusterLayout& layout) {
        if (node.kind != api::NodeKind::broker) return;

        const QString everywhere = runStep({u"power-loss"_s, u"--yes"_s});
        for (const auto& az : layout.azs) {
            if (std::ranges::none_of(az.brokers, [&](const auto& it) { return it.id == node.id; })) continue;

            const QString step = runStep({u"power-loss"_s, u"--yes"_s, qt(az.name)});
            if (steps_.isEmpty() || !steps_.last().startsWith(everywhere.chopped(1)))
                append(step);
            else if (steps_.last() != step)
                steps_.last() = everywhere;
        }
    }

    void lift(const api::FaultRow& fault) {
        active_.erase(fault.key);

        if (active_.empty()) {
            steps_.resize(firstLift_);
            append(runStep({u"heal"_s}));
        } else if (fault.kind == api::FaultKind::rule) {
            // A rule gets another ID in each run, but the same line in the list, whose first is the header.
            const auto line = 2 + std::ranges::count_if(active_, [&](const auto& it) {
                                  return it.second == fault.kind && it.first < fault.key;
                              });
            steps_ << u"shell: ripariumctl fault-rule remove "
                      u"$(ripariumctl fault-rule list | awk 'NR == %1 {print $1}')"_s.arg(line);
        } else if (const QString step = runStep(faultCommands(fault).lift); !steps_.endsWith(step)) {
            steps_ << step;
        }
    }

    QStringList steps_;
    qsizetype firstLift_ =
        0; ///< The steps from here on lift faults at the same time, so `heal` can replace them.
    std::map<api::FaultKey, api::FaultKind> active_;
    qint64 lastMs_ = 0;
};

} // namespace

QStringList recordedFaultSteps(const std::deque<api::Event>& events, const api::ClusterLayout& layout,
                               qint64 sinceMs, qint64 nowMs) {
    FaultRecorder recorder;
    for (const api::Event& event : events) {
        if (std::holds_alternative<api::ClusterStateChanged>(event.body)) recorder = {};
        if (event.time_ms > sinceMs) recorder.add(event, layout);
    }
    return recorder.finish(nowMs);
}

QString recordedScenario(const QString& dump, const QMap<QString, QString>& application,
                         const QStringList& steps) {
    // A temporary cluster would not start without the users' passwords and the connectors' approvals.
    static const QRegularExpression omitted(uR"(^(users|connectors):.*\n(( .*)?\n)*)"_s,
                                            QRegularExpression::MultilineOption);
    QString text = QString(dump).remove(omitted);

    if (!application.isEmpty()) text += "application:\n"_L1;
    for (const auto& [key, value] : application.toStdMap())
        text += u"  %1: %2\n"_s.arg(key, yamlString(value));

    return text + u"steps:\n  - %1\n  - name: Wait until the application works\n    app: await\n"_s.arg(
                      steps.join("\n  - "_L1));
}

} // namespace ui
