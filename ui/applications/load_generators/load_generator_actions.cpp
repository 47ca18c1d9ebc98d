#include "ui/applications/load_generators/load_generator_actions.h"

#include "ui/applications/load_generators/sample.h"
#include "ui/applications/load_generators/start_dialog.h"
#include "ui/core/panes/dialogs.h"
#include "ui/core/panes/page_actions.h"
#include "ui/core/panes/reasons.h"
#include "ui/core/style/format.h"

#include <QCoreApplication>
#include <QRegularExpression>
#include <algorithm>

namespace ui {
namespace {

using namespace Qt::StringLiterals;
using api::LoadGeneratorAction;
using api::LoadGeneratorState;

struct LoadGeneratorText {
    Q_DECLARE_TR_FUNCTIONS(ui::LoadGeneratorText)
};

ActionInfo makeGeneratorAction(const api::LoadGeneratorRow& row, api::Command command, int group,
                               const QString& id, const QString& verb, const QString& disabledReason) {
    ActionInfo made;
    const QString name = qt(row.name);
    made.id = u"application.%1.%2"_s.arg(id).arg(row.id);
    made.title = LoadGeneratorText::tr("%1: %2").arg(name, verb);
    made.shortTitle = verb;
    made.submenu = name;
    made.group = group;

    made.disabledReason = [disabledReason](const ClusterContext*) { return disabledReason; };
    made.run = [command = std::move(command)](ClusterContext* cluster, QWidget* window) {
        submitOrReport(*cluster, command, window);
    };
    return made;
}

void addMemberActions(std::vector<ActionInfo>& all, const ClusterContext& cluster,
                      const api::LoadGeneratorRow& row, const api::ConsumerPlan& plan,
                      const QString& disabledReason) {
    constexpr std::int32_t firstDelayMs = 100, maxDelayMs = 60'000;
    const auto setDelay = [&](std::int32_t delayMs) {
        return api::ControlLoadGenerator{row.id, LoadGeneratorAction::set_delay, delayMs};
    };

    all.push_back(makeGeneratorAction(row, setDelay(std::clamp(4 * plan.delay_ms, firstDelayMs, maxDelayMs)),
                                      2, u"slow_down"_s, LoadGeneratorText::tr("Slow down"), disabledReason));
    all.push_back(makeGeneratorAction(
        row, setDelay(0), 2, u"full_speed"_s, LoadGeneratorText::tr("Full speed"),
        plan.delay_ms == 0 ? LoadGeneratorText::tr("It has no processing time.") : disabledReason));

    static const QRegularExpression number(u"-\\d+$"_s);
    const api::StartLoadGenerators another{qt(row.name).remove(number).toStdString(), plan};
    all.push_back(makeGeneratorAction(row, another, 2, u"add_member"_s, LoadGeneratorText::tr("Add member"),
                                      produceDisabledReason(cluster)));
}

} // namespace

std::vector<ActionInfo> loadGeneratorActions(const ClusterContext& cluster,
                                             const api::LoadGeneratorRow& row) {
    const bool ended = api::has_ended(row.state);
    const QString over = ended ? LoadGeneratorText::tr("The load generator has ended.") : QString();
    const bool stopping = row.state == LoadGeneratorState::stopping;
    const QString stops = stopping ? LoadGeneratorText::tr("The load generator is stopping.") : over;
    const QString lives =
        ended ? QString()
              : LoadGeneratorText::tr("The load generator is still running. Stop or kill it first.");
    const QString again = ended ? produceDisabledReason(cluster) : lives;

    std::vector<ActionInfo> all;
    const auto add = [&](LoadGeneratorAction action, int group, const QString& id, const QString& verb,
                         const QString& disabledReason) {
        all.push_back(makeGeneratorAction(row, api::ControlLoadGenerator{row.id, action}, group, id, verb,
                                          disabledReason));
    };

    if (row.state == LoadGeneratorState::paused)
        add(LoadGeneratorAction::resume, 0, u"resume"_s, LoadGeneratorText::tr("Resume"), {});
    else
        add(LoadGeneratorAction::pause, 0, u"pause"_s, LoadGeneratorText::tr("Pause"), stops);
    add(LoadGeneratorAction::stop, 0, u"stop"_s, LoadGeneratorText::tr("Stop"), stops);
    add(LoadGeneratorAction::kill, 0, u"kill"_s, LoadGeneratorText::tr("Kill (kill -9)"), over);
    add(LoadGeneratorAction::start, 1, u"start"_s, LoadGeneratorText::tr("Start again"), again);
    add(LoadGeneratorAction::forget, 1, u"forget"_s, LoadGeneratorText::tr("Remove"), lives);
    if (const auto* plan = std::get_if<api::ConsumerPlan>(&row.plan))
        addMemberActions(all, cluster, row, *plan, stops);
    return all;
}

void addLoadGeneratorActions(PaneRegistry& registry) {
    const auto disabledReason = [](const ClusterContext* cluster) { return produceDisabledReason(*cluster); };

    registry.add(ActionInfo{.id = u"application.produce"_s,
                            .title = LoadGeneratorText::tr("Start a producer…"),
                            .menu = u"data"_s,
                            .group = 1,
                            .icon = u"send"_s,
                            .disabledReason = disabledReason,
                            .run = promptStartProducer});

    registry.add(ActionInfo{.id = u"application.consume"_s,
                            .title = LoadGeneratorText::tr("Start consumers…"),
                            .menu = u"data"_s,
                            .group = 1,
                            .icon = u"groups"_s,
                            .disabledReason = disabledReason,
                            .run = promptStartConsumers});

    registry.add(ActionInfo{
        .id = u"application.sample"_s,
        .title = LoadGeneratorText::tr("Load sample"),
        .menu = u"data"_s,
        .group = 1,
        .icon = u"play"_s,
        .disabledReason = [](const ClusterContext* cluster) { return sampleDisabledReason(*cluster); },
        .run = [](ClusterContext* cluster, QWidget* window) { loadSample(*cluster, window); }});

    registry.add(ActionSource{[](const ClusterContext& cluster) {
        std::vector<ActionInfo> all;
        for (const auto& [key, row] : cluster.bridge().applications())
            for (ActionInfo& action : loadGeneratorActions(cluster, row)) all.push_back(std::move(action));
        return all;
    }});
}

} // namespace ui
