#include "ui/cluster/canvas/canvas_members.h"

#include "analysis/reach.h"
#include "ui/core/models/application_text.h"
#include "ui/core/models/group_text.h"
#include "ui/core/style/format.h"
#include "ui/core/style/state_labels.h"

#include <QCoreApplication>
#include <algorithm>
#include <map>
#include <ranges>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

struct CanvasMemberText {
    Q_DECLARE_TR_FUNCTIONS(ui::CanvasMemberText)
};

class CanvasGroupBuilder {
public:
    CanvasGroupBuilder(const ClientSources& sources, const CanvasClient& client)
        : sources_(sources), reach_(sources.rows), group_{.client = client, .isPast = !sources.states} {}

    CanvasGroup build() {
        if (const api::GroupRow* row = sources_.findGroup(group_.client.name)) addMembers(*row);

        for (const auto& [key, generator] : sources_.rows.load_generators) {
            const auto* plan = std::get_if<api::ConsumerPlan>(&generator.plan);
            if (plan && plan->group == group_.client.name) addGenerator(generator, *plan);
        }

        // The length comes first, so that worker-10 follows worker-9.
        std::ranges::stable_sort(group_.members, {},
                                 [](const CanvasMember& it) { return std::pair(it.name.size(), it.name); });

        // In a small group, each member keeps its place. A large one does not fit, so its readers come first.
        constexpr std::size_t max_small_group = 8;
        if (group_.members.size() > max_small_group) {
            std::ranges::stable_partition(group_.members,
                                          [](const CanvasMember& it) { return !it.leaders.empty(); });
        }
        return std::move(group_);
    }

private:
    void addMembers(const api::GroupRow& row) {
        group_.isEmpty = row.members == 0;

        std::map<std::string, int> clientIdUses;
        for (const api::GroupMember& member : row.assignments) ++clientIdUses[member.client_id];

        for (const api::GroupMember& member : row.assignments) {
            CanvasMember& added = group_.members.emplace_back();
            const bool isUnique = clientIdUses[member.client_id] == 1;
            added.name = memberName(member.client_id, member.id, member.instance, isUnique);
            added.clientId = member.client_id;

            addPartitions(added, member);
            summarize(added, member, row.state == "Stable");
            addProblem(added);
        }
    }

    void addPartitions(CanvasMember& added, const api::GroupMember& member) const {
        for (const api::GroupMember::Partition& assigned : member.partitions) {
            if (assigned.topic == sources_.topic)
                added.partitions.push_back(assigned.partition);
            else if (!sources_.topic.empty())
                continue;

            const auto row = sources_.rows.partitions.find({assigned.topic, assigned.partition});
            const std::int32_t leader = row == sources_.rows.partitions.end() ? -1 : row->second.leader;
            if (leader >= 0 && reach_.is_reachable(leader)) added.leaders.insert(leader);
        }
        std::ranges::sort(added.partitions);
    }

    void summarize(CanvasMember& added, const api::GroupMember& member, bool isStable) const {
        const int count = format::plural(member.partitions.size());
        added.isIdle = count == 0 && isStable;

        if (count == 0)
            added.summary = isStable ? CanvasMemberText::tr("Idle") : CanvasMemberText::tr("Rebalancing");
        else if (sources_.topic.empty())
            added.summary = CanvasMemberText::tr("%n partition(s)", nullptr, count);
        else if (added.partitions.empty())
            added.summary = CanvasMemberText::tr("Reads other topics");
    }

    void addProblem(CanvasMember& added) const {
        const auto problem = sources_.activity.problems.find({added.clientId, group_.client.name});
        if (problem == sources_.activity.problems.end()) return;
        if (problem->second.cause == api::ClientCause::lag_growing) return; // That is the group's state.

        added.note = textOf(problem->second).label;
        added.alert = &stateColors(problem->second.state);
    }

    void addGenerator(const api::LoadGeneratorRow& generator, const api::ConsumerPlan& plan) {
        using State = api::LoadGeneratorState;
        const bool isActive = generator.state < State::stopping;

        // A new member should not inherit the slowness of another.
        if (!group_.modelGenerator || plan.delay_ms < modelDelayMs_) {
            group_.modelGenerator = generator.id;
            modelDelayMs_ = plan.delay_ms;
        }

        auto member = std::ranges::find(group_.members, generator.name, &CanvasMember::clientId);
        if (member == group_.members.end()) {
            // It has its card at once, although joining takes a few seconds.
            if (generator.state != State::starting) return;
            member = group_.members.insert(member, {.name = qt(generator.name),
                                                    .clientId = generator.name,
                                                    .summary = CanvasMemberText::tr("Joining")});
        }

        if (isActive) member->loadGenerator = generator.id;
        member->isSlow = plan.delay_ms > 0;
        if (generator.state > State::running)
            member->note = displayName(generator.state);
        else if (member->isSlow && member->note.isEmpty())
            member->note = CanvasMemberText::tr("slow");
        if (generator.state > State::stopped) member->alert = &style::colors().bad;
    }

    const ClientSources& sources_;
    const api::Reach reach_;
    CanvasGroup group_;
    std::int32_t modelDelayMs_ = 0;
};

} // namespace

CanvasGroup canvasGroupOf(const ClientSources& sources, const CanvasClient& client) {
    return CanvasGroupBuilder(sources, client).build();
}

QString memberDescription(const CanvasMember& member) {
    constexpr std::ptrdiff_t max_listed = 24;

    QStringList numbers;
    for (const std::int32_t partition : member.partitions | std::views::take(max_listed))
        numbers << format::id(partition);
    if (std::ssize(member.partitions) > max_listed) numbers << u"…"_s;

    const QString assignment =
        numbers.isEmpty()
            ? member.summary
            : CanvasMemberText::tr("Partition(s) %1", nullptr, format::plural(member.partitions.size()))
                  .arg(numbers.join(u", "_s));
    return member.note.isEmpty() ? assignment : QString(assignment + u" · "_s + member.note);
}

} // namespace ui
